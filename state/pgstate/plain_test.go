//go:build slow

package pgstate

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/state"
)

// BenchmarkPlainSQL compares the store with the same work in plain SQL, which locks an actor's row, changes it, and
// inserts a reply. Each caller has its own actor, and in plain SQL also its own connection. One op is half a second of
// plain SQL and half a second of the store. The results are medians.
func BenchmarkPlainSQL(b *testing.B) {
	pgtest.Fsync(b)
	for _, callers := range []int{1, 16, 64} {
		b.Run(fmt.Sprintf("callers=%d", callers), func(b *testing.B) {
			plain := plainCallers(b, callers)
			store := storeCallers(b, callers)
			var sql, commits, ratios []float64
			for b.Loop() {
				sql = append(sql, rate(b, plain))
				commits = append(commits, rate(b, store))
				ratios = append(ratios, commits[len(commits)-1]/sql[len(sql)-1])
			}
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(median(sql), "sql/s")
			b.ReportMetric(median(commits), "store/s")
			b.ReportMetric(median(ratios), "store/sql")
		})
	}
}

// The sizes of an actor's record and of a reply.
const (
	recordSize = 100
	replySize  = 60
)

// plainCallers returns a function for each caller, which makes one transaction.
func plainCallers(b *testing.B, callers int) (calls []func(context.Context) error) {
	schema := newSchema(b)
	a := admin(b)
	a.exec(inSchema(schema, `create schema {schema};
		create table {schema}.actors (key bytea primary key, version bigint not null, record bytea not null)
			with (fillfactor = 80);
		create table {schema}.replies (key bytea not null, call bytea not null, reply bytea not null,
			primary key (key, call))`))
	for n := range callers {
		key := fmt.Append(nil, "key-", n)
		a.exec(inSchema(schema, "insert into {schema}.actors values ($1, 0, '')"), key)
		c := admin(b).Conn
		lock := inSchema(schema, "select version, record from {schema}.actors where key = $1 for update")
		update := inSchema(schema, "update {schema}.actors set version = $2, record = $3 where key = $1")
		insert := inSchema(schema, "insert into {schema}.replies values ($1, $2, $3)")
		calls = append(calls, func(ctx context.Context) error {
			return pgx.BeginFunc(ctx, c, func(tx pgx.Tx) error {
				var version int64
				var record []byte
				if err := tx.QueryRow(ctx, lock, key).Scan(&version, &record); err != nil {
					return err
				}
				if _, err := tx.Exec(ctx, update, key, version+1, make([]byte, recordSize)); err != nil {
					return err
				}
				_, err := tx.Exec(ctx, insert, key, fmt.Append(nil, "reply/", version), make([]byte, replySize))
				return err
			})
		})
	}
	return calls
}

// storeCallers is plainCallers with the store.
func storeCallers(b *testing.B, callers int) (calls []func(context.Context) error) {
	s := open(b, newSchema(b))
	mustSeal(b, s, older)
	for n := range callers {
		c := state.Commit{Actor: state.Actor{Shard: testShard, Key: fmt.Sprint("key-", n)}, Fence: older}
		calls = append(calls, func(ctx context.Context) error {
			c.Record = make([]byte, recordSize)
			c.Put = []state.Row{{Name: fmt.Sprint("reply/", c.Version), Value: make([]byte, replySize)}}
			err := s.Commit(ctx, []state.Commit{c})
			c.Version++
			return err
		})
	}
	return calls
}

// rate runs all callers for half a second, and returns their calls per second.
func rate(b *testing.B, callers []func(context.Context) error) float64 {
	b.Helper()
	var calls atomic.Int64
	errs := make([]error, len(callers))
	began := time.Now()
	var wg sync.WaitGroup
	for i, call := range callers {
		wg.Go(func() {
			for errs[i] == nil && time.Since(began) < time.Second/2 {
				errs[i] = call(b.Context())
				calls.Add(1)
			}
		})
	}
	wg.Wait()
	if err := errors.Join(errs...); err != nil {
		b.Fatal(err)
	}
	return float64(calls.Load()) / time.Since(began).Seconds()
}

func median(list []float64) float64 {
	slices.Sort(list)
	return list[len(list)/2]
}

// BenchmarkMillion lists one million actors in pages of 1,000. It measures a page at the beginning and one at the end,
// and the memory of this process during the whole list.
func BenchmarkMillion(b *testing.B) {
	const actors, page = 1_000_000, 1000
	s := open(b, newSchema(b))
	a := admin(b)
	insert := func(sql string) {
		if _, err := a.Exec(b.Context(), inSchema(s.schema, sql), actors); err != nil { // takes minutes
			b.Fatal(err)
		}
	}
	// The order of the inserts is not the order of the keys, as with real actors.
	insert(`insert into {schema}.actors
		select 'k', 1, md5(n::text)::bytea, 1, decode(repeat('00', 100), 'hex') from generate_series(1, $1::int) n`)
	insert(`insert into {schema}.index_entries
		select 'k', 'i', (n % 100)::text::bytea, md5(n::text)::bytea, 1 from generate_series(1, $1::int) n`)
	find := func(r state.Range) (last state.Position, n int) {
		r.Kind = "k"
		r.Index = "i"
		r.Limit = page
		list, err := s.Find(b.Context(), r)
		if err != nil {
			b.Fatal(err)
		}
		if len(list) > 0 {
			last = list[len(list)-1].Position()
		}
		return last, len(list)
	}
	scan := func(after string) (last string, n int) {
		list, err := s.Scan(b.Context(), state.Shard{Kind: "k", Number: 1}, after, page)
		if err != nil {
			b.Fatal(err)
		}
		if len(list) > 0 {
			last = list[len(list)-1].Key
		}
		return last, len(list)
	}
	for name, from := range map[string]state.Position{"First": {}, "Last": {Value: "99", Key: "e"}} {
		b.Run("Find"+name, func(b *testing.B) {
			for b.Loop() {
				if _, n := find(state.Range{From: from}); n < page/2 {
					b.Fatal(n)
				}
			}
		})
	}
	for name, after := range map[string]string{"First": "", "Last": "ffb"} {
		b.Run("Scan"+name, func(b *testing.B) {
			for b.Loop() {
				if _, n := scan(after); n < page/2 {
					b.Fatal(n)
				}
			}
		})
	}
	b.Run("FindAll", func(b *testing.B) {
		listAll(b, actors, func() func() int {
			var at state.Position
			return func() (n int) {
				at, n = find(state.Range{From: at})
				at = at.Next()
				return n
			}
		})
	})
	b.Run("ScanAll", func(b *testing.B) {
		listAll(b, actors, func() func() int {
			after := ""
			return func() (n int) {
				after, n = scan(after)
				return n
			}
		})
	})
}

// listAll reads pages until one is empty, and reports the largest heap.
func listAll(b *testing.B, want int, pages func() func() int) {
	var heap uint64
	var m runtime.MemStats
	for b.Loop() {
		next := pages()
		total := 0
		for n := next(); n > 0; n = next() {
			total += n
			if total%50_000 == 0 {
				runtime.ReadMemStats(&m)
				heap = max(heap, m.HeapAlloc)
			}
		}
		if total != want {
			b.Fatalf("%d of %d actors are in the list", total, want)
		}
	}
	b.ReportMetric(float64(heap)/(1<<20), "MiB-heap")
}
