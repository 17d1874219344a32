package engine_test

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/spread"
	"github.com/cajun-go/cajun/state/statetest"
)

// keysOf returns n keys of counters whose state is in this database of two.
func keysOf(database, n int) (keys []string) {
	for i := 0; len(keys) < n; i++ {
		key := fmt.Sprint("counter-", i)
		if int(placement.ShardOf(key, 1024))%2 == database {
			keys = append(keys, key)
		}
	}
	return keys
}

// TestTransactionOverTwoDatabases checks that a transaction is stored if its actors are in one database, and otherwise
// refused with a clear error. A message works in both cases.
func TestTransactionOverTwoDatabases(t *testing.T) {
	first := keysOf(0, 2)
	second := keysOf(1, 1)
	for name, test := range map[string]struct {
		to     string
		refuse bool
	}{"one database": {first[1], false}, "two databases": {second[0], true}} {
		t.Run(name, func(t *testing.T) {
			store := spread.New(memstate.New(), memstate.New())
			fakeTimeOnce(t, func(t *testing.T, w *probes) {
				from := probev1cajun.NewCounterPid(w.Node(0), first[0])
				to := probev1cajun.NewCounterPid(w.Node(0), test.to)
				want := int64(0)
				check := func(what string, err error) {
					t.Helper()
					if !test.refuse {
						want++
						if err != nil {
							t.Errorf("%s: %v", what, err)
						}
					} else if wantOutcome(t, err, guarantee.NotCommitted, "different databases", "one-way message"); connect.CodeOf(err) != connect.CodeFailedPrecondition {
						t.Errorf("%s: got code %v, want FailedPrecondition", what, connect.CodeOf(err))
					}
					w.sumOf(t, to, want)
					w.sumOf(t, from, want)
				}
				var inner error
				w.on("call", func(ctx context.Context, self *cajun.Self) error {
					_, inner = probev1cajun.NewCounterPid(self, test.to).AddOnce(ctx, &probev1.AddRequest{Amount: 1})
					return inner
				})
				_, err := from.AddOnce(testContext(t), &probev1.AddRequest{Amount: 1, Script: "call"})
				if test.refuse != (err != nil) {
					t.Errorf("the call of the handler's caller: %v", err)
				}
				check("a handler", inner)
				check("Atomically", cajun.Atomically(testContext(t), w.Node(0), func(ctx context.Context) error {
					if _, err := from.AddOnce(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
						return err
					}
					_, err := to.AddOnce(ctx, &probev1.AddRequest{Amount: 1})
					return err
				}))
				w.on("send", func(ctx context.Context, self *cajun.Self) error {
					return probev1cajun.NewCounterPid(self, test.to).NoteOnce(ctx, &probev1.AddRequest{Amount: 1})
				})
				if _, err := from.AddOnce(testContext(t), &probev1.AddRequest{Amount: 1, Script: "send"}); err != nil {
					t.Fatal(err)
				}
				time.Sleep(time.Second)
				w.sumOf(t, from, want+1)
				w.sumOf(t, to, want+1)
			}, cajun.WithState(store))
		})
	}
}

// silentStore makes a store stop answering when silent is set.
type silentStore struct{ silent atomic.Bool }

func (s *silentStore) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Before: func(ctx context.Context, _ statetest.Call) error {
		if s.silent.Load() {
			<-ctx.Done()
		}
		return ctx.Err()
	}})
}

// TestOneDatabaseDown checks that actors answer in time while the database of other actors does not answer. Their
// shards had no owner before, so the nodes also claim and seal them.
func TestOneDatabaseDown(t *testing.T) {
	const actors = 100
	up := keysOf(0, actors)
	down := keysOf(1, actors)
	broken := new(silentStore)
	fakeTimeOnce(t, func(t *testing.T, w *probes) {
		add := func(key string) <-chan answer[*probev1.AddReply] {
			return async(func() (*probev1.AddReply, error) {
				return probev1cajun.NewCounterPid(w.Node(0), key).AddOnce(testContext(t), &probev1.AddRequest{Amount: 1})
			})
		}
		for _, key := range down[:8] { // these actors are in memory when the database stops
			if r := <-add(key); r.err != nil {
				t.Fatal(r.err)
			}
		}
		broken.silent.Store(true)
		var waiting []<-chan answer[*probev1.AddReply]
		for _, key := range down {
			waiting = append(waiting, add(key))
			time.Sleep(10 * time.Millisecond) // so that their commits and seals do not share a request
		}
		for round := range 3 {
			began := time.Now()
			var answers []<-chan answer[*probev1.AddReply]
			for _, key := range up {
				answers = append(answers, add(key))
			}
			for i, c := range answers {
				if r := <-c; r.err != nil {
					t.Errorf("%s: %v", up[i], r.err)
				}
			}
			if took := time.Since(began); took > 2*time.Second {
				t.Errorf("round %d of the calls to the other database took %v", round, took)
			}
		}
		broken.silent.Store(false)
		for i, c := range waiting {
			if r := <-c; r.err != nil {
				t.Errorf("%s, after the database works again: %v", down[i], r.err)
			}
		}
	}, cajun.WithState(spread.New(memstate.New(), broken.wrap(memstate.New()))))
}
