package pgstate

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/internal/loads"
)

const (
	// loadActors and loadBytes limit a statement that loads several actors.
	loadActors = 128
	loadBytes  = 4 << 20
	// loadGather is longer than a load from a server nearby. Each further statement at the same time would only take CPU time from
	// that server, and from the node.
	loadGather = time.Millisecond
	// loadLinger is how long a load goes on without a caller. pgx closes the connection of a cancelled statement, so impatient
	// callers would otherwise make a busy server start a process for each of their loads.
	loadLinger = time.Second
)

// loadOne returns the rows of load_v4 or load_v5.
const loadOne = `
select what, epoch::text, version, name, value from %s l`

// loadMany returns the rows of load_v4 or load_v5 for several actors. An actor fits if it has at most $4 bytes together with the actors before
// it. Of the others, only the fence is returned. The server knows the length of a large value without reading it.
const loadMany = `
select what, epoch::text, version, name, value, n, fits from (
  select l.*, a.n, sum(64 + coalesce(length(l.name), 0) + length(l.value)::bigint) over (order by a.n) <= $4::bigint as fits
  from unnest($1::bytea[], $2::bigint[], $3::bytea[]) with ordinality a (kind, shard, key, n),
    lateral %s l
) found where fits or what = 0`

// newLoads returns the queue of a store's loads. They use at most a quarter of the connections, because commits and seals must not
// wait for them.
func newLoads(s *Store, connections int32) *loads.Queue {
	return loads.New(loads.Config{Requests: max(1, int(connections)/4), Actors: loadActors, Gather: loadGather,
		Linger: loadLinger, One: s.loadOne, Many: s.loadMany})
}

// Load implements state.Store with one statement, which sees the database at one moment. A seal waits for running
// commits, so the holder of the fence sees every commit that was applied before its seal. Load locks nothing.
//
// Loads use at most a quarter of the connections. Those that arrive during a statement wait up to 1 ms for its end, and share the next one.
func (s *Store) Load(ctx context.Context, actor state.Actor, fence state.Fence) (state.Snapshot, error) {
	return s.loads.Load(ctx, actor, fence)
}

func (s *Store) loadOne(ctx context.Context, actor state.Actor, fence state.Fence) (state.Snapshot, error) {
	scan := func(rows pgx.Rows) (found loaded, err error) {
		var row loadedRow
		_, err = pgx.ForEachRow(rows, row.columns(), func() error { found.add(row); return nil })
		return found, err
	}
	r := s.withCut(ctx, s.sql.load, []byte(actor.Shard.Kind), int64(actor.Shard.Number), []byte(actor.Key))
	found, err := ask(ctx, s, nil, "an actor of shard "+actor.Shard.String()+" could not be loaded", scan, r)
	if err != nil {
		return state.Snapshot{}, err
	}
	return found.result(actor.Shard, fence)
}

func (s *Store) loadMany(ctx context.Context, all []*loads.Load) error {
	var actors actorColumns
	for _, l := range all {
		actors.add(l.Actor)
	}
	scan := func(rows pgx.Rows) ([]loaded, error) {
		found := make([]loaded, len(all))
		var row loadedRow
		var n int
		var fits bool
		_, err := pgx.ForEachRow(rows, append(row.columns(), &n, &fits), func() error {
			found[n-1].add(row)
			found[n-1].isCut = !fits
			return nil
		})
		return found, err
	}
	r := s.withCut(ctx, s.sql.loadMany, actors.kinds, actors.shards, actors.keys, int64(loadBytes))
	found, err := ask(ctx, s, nil, "actors could not be loaded", scan, r)
	if pgclient.Code(err) != "" {
		return loads.ErrAlone // the server works, and one actor may be the reason, such as one on a damaged page
	}
	for i := range found {
		all[i].Snapshot, all[i].Err = found[i].result(all[i].Actor.Shard, all[i].Fence)
	}
	return err
}

// actorRead has the forms of a statement that reads actors with their rows. cut leaves out rows, and needs addition 4. inline does the
// same without a function, or is empty.
type actorRead struct{ whole, cut, inline string }

// withCut returns the request for all rows, or for the state.FirstRows of ctx.
func (s *Store) withCut(ctx context.Context, read actorRead, args ...any) request {
	c := loads.CutOf(ctx)
	if c.Limit == 0 || s.lacksCollections {
		return request{sql: read.whole, args: args}
	}
	args = append(args, c.Bounds, int64(c.Limit))
	if s.inlines && read.inline != "" {
		return request{sql: read.inline, args: args, isInline: true}
	}
	return request{sql: read.cut, args: args}
}

// loadedRow is a row of load_v4.
type loadedRow struct {
	what        int
	epoch       *string
	version     *int64
	name, value []byte
}

// The values of loadedRow.what.
const (
	isFence  = 0
	isRecord = 1
	isRow    = 2
)

func (r *loadedRow) columns() []any { return []any{&r.what, &r.epoch, &r.version, &r.name, &r.value} }

// loaded is the result of load_v4 for one actor.
type loaded struct {
	// epoch is nil if the shard was never sealed.
	epoch   *string
	session []byte
	snap    state.Snapshot
	// isCut is true if the actor did not fit into the result.
	isCut bool
}

func (l *loaded) add(r loadedRow) {
	switch r.what {
	case isFence:
		l.epoch = r.epoch
		l.session = r.value
	case isRecord:
		l.snap.Version = uint64(*r.version)
		l.snap.Record = r.value
	case isRow:
		l.snap.Rows = append(l.snap.Rows, state.Row{Name: string(r.name), Value: r.value})
	}
}

// result returns the result of a load under a fence.
func (l *loaded) result(shard state.Shard, fence state.Fence) (state.Snapshot, error) {
	current, err := decodeFence(l.epoch, l.session)
	switch {
	case err != nil:
		return state.Snapshot{}, err
	case l.epoch == nil || current != fence:
		return state.Snapshot{}, &state.FencedError{Shard: shard, Current: current}
	case l.isCut:
		return state.Snapshot{}, loads.ErrAlone
	case l.snap.Version == 0:
		return state.Snapshot{}, nil // also if an administrator has deleted the record, and has left its rows
	}
	slices.SortFunc(l.snap.Rows, func(a, b state.Row) int { return strings.Compare(a.Name, b.Name) }) // loadMany promises no order
	return l.snap, nil
}
