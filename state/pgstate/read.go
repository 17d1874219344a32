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

const (
	countEntries = lockIndex + ` select ` + witnessVersion + `, count(*) from {schema}.index_entries i where ` + inRange
	// findEntries has the witness in each row. For an empty range, it returns one row without an entry.
	findEntries = lockIndex + `
select ` + witnessVersion + `, f.value, f.shard, f.key
from (select) one left join {schema}.find_v4($1::bytea, $2::bytea, $3::bytea, $4::bytea, $5::bytea, $6::bytea, $10::boolean, $11::bigint)
  with ordinality f on true
order by f.ordinality`
	// readActors looks each actor up by its key, whatever the statistics say. See step 4 in migrations/NOTES.md.
	// The first row has the witness, and no entry. A statement that calls load_v4 has no parallel plan, so the order stays.
	readActors = lockIndex + `
select ` + witnessVersion + `, null::bytea, 0::bigint, null::bytea, 0::bigint, null::bytea, null::bytea
union all (
select 0, i.value, i.shard, i.key, a.version, a.record,
  (select r.value from {schema}.actor_rows r where r.kind = i.kind and r.shard = i.shard and r.key = i.key and r.name = $10::bytea)
from (select * from {schema}.index_entries i where ` + inRange + ` order by i.value {order}, i.key {order} limit $11::bigint) i,
  lateral (select a.version, a.record from {schema}.actors a where a.kind = i.kind and a.shard = i.shard and a.key = i.key offset 0) a
order by i.value {order}, i.key {order})`
)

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
	result := &reading{kind: r.Kind, witness: r.Witness, row: row, yield: yield, most: readAhead}
	if s.connections.Pool.Stat().MaxConns() == 1 {
		result.most = math.MaxInt // commits need the only connection, so the whole result arrives first
	}
	err := readSlowly(ctx, s, func(ctx context.Context, c *pgxpool.Conn) error {
		if result.hasYielded {
			return errors.New("the connection broke during the loop")
		}
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		return pgclient.ReadByKey(ctx, c, func(rows pgx.Rows) error {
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
	if err != nil {
		return fmt.Errorf("state: the actors of %s could not be read: %w", r.Kind, err)
	}
	result.flush()
	return nil
}

// reading passes the rows of readActors on.
type reading struct {
	kind, row  string
	witness    *state.Witness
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
		var witness uint64
		if err := rows.Scan(&witness, &value, &a.Actor.Shard.Number, &key, &a.Version, &a.Record, &row); err != nil {
			return false, err
		}
		if key == nil {
			report(r.witness, witness)
			continue
		}
		a.Value, a.Actor.Key, a.Actor.Shard.Kind = string(value), string(key), r.kind
		if row != nil {
			a.Rows = []state.Row{{Name: r.row, Value: row}}
		}
		r.ahead = append(r.ahead, a)
		size += len(value) + len(key) + len(a.Record) + len(row) + 128
		if size > r.most && !r.flush() {
			return false, nil
		}
	}
	return true, rows.Err()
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
	var witness uint64
	err = readSlowly(ctx, s, func(ctx context.Context, c *pgxpool.Conn) error {
		return pgclient.ReadByKey(ctx, c, func(rows pgx.Rows) error {
			_, err := pgx.ForEachRow(rows, []any{&witness, &n}, func() error { return nil })
			return err
		}, inSchema(s.schema, countEntries), rangeArgs(r)...)
	})
	if err != nil {
		return 0, fmt.Errorf("state: index %s of %s could not be counted: %w", r.Index, r.Kind, err)
	}
	report(r.Witness, witness)
	return n, nil
}

// report reports a version to a witness, which may be nil.
func report(w *state.Witness, version uint64) {
	if w != nil {
		w.Report(version)
	}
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
