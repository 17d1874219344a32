package pgstate

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/state"
)

// inRange selects the index entries of a state.Range.
const inRange = `i.kind = $1::bytea and i.index = $2::bytea and (i.value, i.key) >= ($3::bytea, $4::bytea) and (i.value, i.key) < ($5::bytea, $6::bytea)`

// witnessVersion is the version of the actor of a state.Witness. It is 0 without a witness.
const witnessVersion = `coalesce((select version from {schema}.load_v4($7::bytea, $8::bigint, $9::bytea) where what = 1 and $9::bytea <> ''), 0)`

// headColumns are the columns of a head.
const headColumns = witnessVersion + `, ` + pgclient.ReadPrimary

// head is what a query reads beside its entries.
type head struct {
	witness uint64
	primary pgclient.Primary
}

const (
	countEntries = lockIndex + ` select ` + headColumns + `, count(*) from {schema}.index_entries i where ` + inRange
	// findEntries has the head in each row. For an empty range, it returns one row without an entry.
	findEntries = lockIndex + `
select ` + headColumns + `, f.value, f.shard, f.key
from (select) one left join {schema}.find_v4($1::bytea, $2::bytea, $3::bytea, $4::bytea, $5::bytea, $6::bytea, $10::boolean, $11::bigint)
  with ordinality f on true
order by f.ordinality`
	// readActors looks each actor up by its key, whatever the statistics say. See step 4 in migrations/NOTES.md.
	// The first row has the head, and no entry. A statement that calls load_v4 has no parallel plan, so the order stays.
	readActors = lockIndex + `
select ` + headColumns + `, null::bytea, 0::bigint, null::bytea, 0::bigint, null::bytea, null::bytea
union all (
select 0, 0, i.value, i.shard, i.key, a.version, a.record,
  (select r.value from {schema}.actor_rows r where r.kind = i.kind and r.shard = i.shard and r.key = i.key and r.name = $10::bytea)
from (select * from {schema}.index_entries i where ` + inRange + ` order by i.value {order}, i.key {order} limit $11::bigint) i,
  lateral (select a.version, a.record from {schema}.actors a where a.kind = i.kind and a.shard = i.shard and a.key = i.key offset 0) a
order by i.value {order}, i.key {order})`
)

// acceptHead comes between the read of a query and its first result. It waits until the standbys have what the query has seen. A reader
// cannot do that, because the wait needs a write.
func (s *Store) acceptHead(ctx context.Context, h head, w *state.Witness) error {
	if !s.isReader {
		if err := s.connections.AwaitStandbys(ctx, s.tables, h.primary); err != nil {
			return err
		}
	}
	if w != nil {
		w.Report(h.witness)
	}
	return nil
}

// Find implements state.Store. It reads only the entries that it returns.
func (s *Store) Find(ctx context.Context, r state.Range) ([]state.Found, error) {
	var h head
	scan := func(rows pgx.Rows) ([]state.Found, error) { return scanFound(rows, r.Kind, &h) }
	failure := fmt.Sprintf("index %s of %s could not be read", r.Index, r.Kind)
	found, err := query(ctx, s, r.Check(), failure, scan, s.sql.find, append(rangeArgs(r), r.Descending, int64(r.Limit))...)
	if err != nil {
		return nil, err
	}
	if err := s.acceptHead(ctx, h, r.Witness); err != nil {
		return nil, fmt.Errorf("state: %s: %w", failure, err)
	}
	return found, nil
}

// readAhead is the size of a result up to which Read frees its connection before it calls yield.
const readAhead = 8 << 20

// readRange implements Store.Read with one statement. A large result arrives while yield runs, so neither side holds all of it.
// At most a quarter of the connections read at a time, because commits must not wait for slow readers.
func readRange(ctx context.Context, s *Store, r state.Range, row string, yield func(state.FoundActor) bool) error {
	if err := r.Check(); err != nil {
		return err
	}
	order := "asc"
	if r.Descending {
		order = "desc"
	}
	sql := inSchema(s.schema, strings.ReplaceAll(readActors, "{order}", order))
	accept := func(h head) error { return s.acceptHead(ctx, h, r.Witness) }
	result := &reading{kind: r.Kind, row: row, accept: accept, yield: yield, most: readAhead}
	if s.connections.Pool.Stat().MaxConns() == 1 {
		result.most = math.MaxInt // commits need the only connection, so the whole result arrives first
	}
	err := readSlowly(ctx, s, func(ctx context.Context, c *pgxpool.Conn) error {
		if result.hasYielded {
			return errors.New("the connection broke during the loop")
		}
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		return s.connections.ReadByKey(ctx, c, func(rows pgx.Rows) error {
			// The server keeps its moment while it waits for this connection, and yield may never return.
			socket := c.Conn().PgConn().Conn()
			keep := context.AfterFunc(ctx, func() { _ = socket.Close() })
			defer func() {
				if !keep() {
					_ = socket.Close() // before the pool can give it to another request
				}
			}()
			more, err := result.scan(rows)
			if !more {
				cancel() // otherwise Close would read the rest
			}
			return err
		}, sql, append(rangeArgs(r), []byte(row), int64(r.Limit))...)
	})
	if err == nil {
		err = result.acceptOnce()
	}
	if err != nil {
		return fmt.Errorf("state: the actors of %s could not be read: %w", r.Kind, err)
	}
	result.flush()
	return nil
}

// reading passes the rows of readActors on.
type reading struct {
	kind, row  string
	head       head
	accept     func(head) error
	yield      func(state.FoundActor) bool
	ahead      []state.FoundActor
	most       int // the size of ahead from which it is yielded
	hasYielded bool
}

// scan reads the rows, and leaves the last ones in ahead. It returns false if it has stopped before their end.
func (r *reading) scan(rows pgx.Rows) (more bool, err error) {
	r.ahead = nil
	for size := 0; rows.Next(); {
		var a state.FoundActor
		var value, key, row []byte
		var h head
		if err := rows.Scan(&h.witness, &h.primary, &value, &a.Actor.Shard.Number, &key, &a.Version, &a.Record, &row); err != nil {
			return false, err
		}
		if key == nil {
			r.head = h
			continue
		}
		a.Value, a.Actor.Key, a.Actor.Shard.Kind = string(value), string(key), r.kind
		if row != nil {
			a.Rows = []state.Row{{Name: r.row, Value: row}}
		}
		r.ahead = append(r.ahead, a)
		size += len(value) + len(key) + len(a.Record) + len(row) + 128
		if size <= r.most {
			continue
		}
		if err := r.acceptOnce(); err != nil {
			return false, err
		}
		if !r.flush() {
			return false, nil
		}
	}
	return true, rows.Err()
}

// acceptOnce accepts the head, unless an earlier flush has needed that.
func (r *reading) acceptOnce() error {
	if r.hasYielded {
		return nil
	}
	return r.accept(r.head)
}

// flush yields the actors in ahead. It returns false if the reader wants no more.
func (r *reading) flush() bool {
	ahead := r.ahead
	r.ahead = r.ahead[:0]
	r.hasYielded = true
	return !slices.ContainsFunc(ahead, func(a state.FoundActor) bool { return !r.yield(a) })
}

// countRange implements Store.Count.
func countRange(ctx context.Context, s *Store, r state.Range) (n int, err error) {
	if err := r.Check(); err != nil {
		return 0, err
	}
	var h head
	err = readSlowly(ctx, s, func(ctx context.Context, c *pgxpool.Conn) error {
		return s.connections.ReadByKey(ctx, c, func(rows pgx.Rows) error {
			_, err := pgx.ForEachRow(rows, []any{&h.witness, &h.primary, &n}, func() error { return nil })
			return err
		}, inSchema(s.schema, countEntries), rangeArgs(r)...)
	})
	if err == nil {
		err = s.acceptHead(ctx, h, r.Witness)
	}
	if err != nil {
		return 0, fmt.Errorf("state: index %s of %s could not be counted: %w", r.Index, r.Kind, err)
	}
	return n, nil
}

// readSlowly runs a request that can take long, when one of the connections for such requests is free.
func readSlowly(ctx context.Context, s *Store, do func(context.Context, *pgxpool.Conn) error) error {
	ctx, leave, err := s.connections.EnterSlot(ctx, s.slow, fmt.Sprintf("%d other queries still read", cap(s.slow)))
	if err != nil {
		return err
	}
	defer leave()
	return s.connections.Ask(ctx, do)
}

// rangeArgs returns the arguments of inRange, which are also the first arguments of find_v4, and those of witnessVersion.
func rangeArgs(r state.Range) []any {
	end := []byte(r.To.Value)
	if r.To == (state.Position{}) {
		end = behind(state.MaxValueBytes)
	}
	var witness state.Actor
	if r.Witness != nil {
		witness = r.Witness.Actor
	}
	return []any{[]byte(r.Kind), []byte(r.Index), []byte(r.From.Value), []byte(r.From.Key), end, []byte(r.To.Key),
		[]byte(witness.Shard.Kind), int64(witness.Shard.Number), []byte(witness.Key)}
}
