// Package databases measures clusters with several PostgreSQL servers. It contains only benchmarks, which start the
// servers:
//
//	cd bench && go test -run '^$' -bench . -benchtime 80000x ./databases
package databases

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os/exec"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/pgserver"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate"
	"github.com/cajun-go/cajun/state/spread"
	"github.com/cajun-go/cajun/state/statetest"
)

// databaseShards is the number of shards in the benchmarks of this file.
const databaseShards = 64

// BenchmarkDatabases stores the turns of 8,192 actors in 1, 2 and 4 PostgreSQL servers. The metric "x" is the
// ratio to the throughput of one server.
//
// All servers run on this machine. With a slow flush, each server waits before it writes its log to the disk. This
// imitates a slow disk or a remote standby. A transaction then contains at most 64 actors, so that the processor is not
// the limit.
func BenchmarkDatabases(b *testing.B) {
	var servers []string
	for range 4 {
		servers = append(servers, pgtest.New(b, "").Conn)
	}
	for _, delay := range []time.Duration{0, 100 * time.Millisecond} {
		b.Run(fmt.Sprint("flush=", delay), func(b *testing.B) {
			for _, server := range servers {
				slowFlush(b, server, delay)
			}
			var one float64
			for _, n := range []int{1, 2, 4} {
				b.Run(fmt.Sprint("servers=", n), func(b *testing.B) {
					store := openDatabases(b, servers[:n])
					if delay > 0 {
						store = smallGroups(store)
					}
					rate := commitAll(b, store, 8192)
					if n == 1 {
						one = rate
					}
					b.ReportMetric(rate, "commits/s")
					b.ReportMetric(rate/one, "x")
				})
			}
		})
	}
}

// BenchmarkStoredActors stores new actors in groups of 1,000, each with 100 bytes of state and a reply. It measures the
// size of the tables with their indexes, and the speed of pg_dump.
func BenchmarkStoredActors(b *testing.B) {
	server := pgtest.New(b, "").Conn
	store := openDatabases(b, []string{server})
	const each = 1000
	actors := 0
	for ; b.Loop(); actors += each {
		groups := make(chan int)
		var writers sync.WaitGroup
		for range 4 {
			writers.Go(func() {
				for from := range groups {
					commits := make([]state.Commit, 100)
					for i := range commits {
						commits[i] = state.Commit{Actor: actorOf(from + i), Fence: databaseFence, Record: make([]byte, 120),
							Put: []state.Row{{Name: "c/0123456789abcdef", Value: make([]byte, 60)}}}
					}
					if err := store.Commit(b.Context(), commits); err != nil {
						b.Error(err)
					}
				}
			})
		}
		for from := 0; from < each; from += 100 {
			groups <- actors + from
		}
		close(groups)
		writers.Wait()
	}
	db := pgtest.Connect(b, server)
	for _, table := range []string{"actors", "actor_rows"} {
		bytes := db.Number("select pg_total_relation_size($1::text::regclass)", "cajun."+table)
		b.ReportMetric(float64(bytes)/float64(actors), "B/"+table)
	}
	began := time.Now()
	dump := exec.Command(filepath.Join(pgserver.Binaries(), "pg_dump"), "--format=custom", "--schema=cajun", server)
	if err := dump.Run(); err != nil { // the dump goes to the null device
		b.Fatal(err)
	}
	b.ReportMetric(float64(actors)/time.Since(began).Seconds(), "dumped/s")
}

// smallGroups returns a store whose transactions contain at most 64 actors.
func smallGroups(store state.Store) state.Store {
	return statetest.Wrap(store, statetest.Hooks{Limits: func(l state.Limits) state.Limits {
		l.Commits = 64
		return l
	}})
}

// slowFlush makes a server wait before each flush of its log.
func slowFlush(b *testing.B, server string, delay time.Duration) {
	db := pgtest.Connect(b, server)
	for _, sql := range []string{
		"drop schema if exists cajun cascade", "alter system set commit_siblings = 0",
		fmt.Sprint("alter system set commit_delay = ", delay.Microseconds()), "select pg_reload_conf()",
	} {
		db.Do(sql)
	}
}

var databaseFence = state.Fence{Epoch: 1, Session: "bench"}

// openDatabases opens a store in all servers, with the fences of all shards.
func openDatabases(b *testing.B, servers []string) state.Store {
	var stores []state.Store
	for _, server := range servers {
		one, err := pgstate.Open(b.Context(), server)
		if err != nil {
			b.Fatal(err)
		}
		stores = append(stores, one)
	}
	store := spread.New(stores...)
	b.Cleanup(func() { store.Close() })
	seals := make([]state.Seal, databaseShards)
	for i := range seals {
		seals[i] = state.Seal{Shard: actorOf(i).Shard, Fence: databaseFence}
	}
	if err := errors.Join(store.Seal(b.Context(), seals)...); err != nil {
		b.Fatal(err)
	}
	return store
}

func actorOf(n int) state.Actor {
	return state.Actor{Shard: state.Shard{Kind: "bench.v1.Account", Number: uint32(n % databaseShards)}, Key: fmt.Sprintf("account-%09d", n)}
}

// commitAll lets actors commit turns one after the other, and returns the number of commits per second.
func commitAll(b *testing.B, store state.Store, actors int) float64 {
	j := journal.New(store, nobody{}, noClock{}, slog.New(slog.DiscardHandler))
	defer j.Close()
	loaded := make([]journal.Writer, actors)
	var loading sync.WaitGroup
	for part := range 16 {
		loading.Go(func() {
			for i := part; i < actors; i += 16 {
				var err error
				shard := &journal.Shard{Journal: j, ID: actorOf(i).Shard, Fence: databaseFence}
				if loaded[i], err = shard.Open(b.Context(), actorOf(i).Key); err != nil {
					b.Error(err)
					return
				}
			}
		})
	}
	loading.Wait()
	if b.Failed() {
		b.FailNow()
	}
	var left atomic.Int64
	left.Store(int64(b.N))
	b.ResetTimer()
	var writers sync.WaitGroup
	for _, a := range loaded {
		writers.Go(func() {
			for left.Add(-1) >= 0 {
				w := journal.Write{Cause: journal.ByHandler}
				w.SetState(make([]byte, 100))
				a.Stage(w)
				commit, err := journal.BeginFlush([]*journal.Actor{a.Actor()})
				if err == nil {
					err = commit.Write([]context.Context{b.Context()})
				}
				if err != nil {
					b.Error(err)
					return
				}
				commit.Complete(0)
			}
		})
	}
	writers.Wait()
	return float64(b.N) / b.Elapsed().Seconds()
}

// nobody is a cluster whose sessions never end.
type nobody struct{}

func (nobody) Generation() uint64 { return 0 }
func (nobody) Over(string) bool   { return false }

// noClock is a clock that stands still.
type noClock struct{}

func (noClock) Now() int64                { return 0 }
func (noClock) Elapsed() int64            { return 0 }
func (noClock) Since(int64) time.Duration { return 0 }
