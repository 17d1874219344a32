package engine_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// TestReaderOfBusyActors reads three actors that others change all the time. The second run locks them, and succeeds.
func TestReaderOfBusyActors(t *testing.T) {
	fails := func(context.Context, cajun.Caller) error { return errRehearsed }
	for name, c := range map[string]struct{ handler, end body }{
		"success": {}, "own error": {end: fails}, "errors of the calls": {handler: fails},
	} {
		t.Run(name, func(t *testing.T) {
			inBothWays(t, 3, func(t *testing.T, s *scene, transact func(body) error) {
				keys := []string{s.at(0, "a"), s.at(1, "b"), s.at(2, "c")}
				var isRead atomic.Bool
				var all []func() error
				for i := range 6 {
					all = append(all, func() (err error) {
						for began := time.Now(); err == nil && !isRead.Load() && time.Since(began) < 2*time.Second; {
							err = s.addAfter(0, keys[i%3], 1)()
						}
						return err
					})
				}
				runs := 0
				s.allSucceed(time.Second, append(all, func() error {
					defer isRead.Store(true)
					err := transact(func(ctx context.Context, from cajun.Caller) error {
						runs++
						for _, key := range keys {
							_, _ = s.read(ctx, from, key, c.handler)
						}
						if c.end != nil {
							return c.end(ctx, from)
						}
						return nil
					})
					if c.end == nil {
						return err
					}
					if !strings.Contains(fmt.Sprint(err), errRehearsed.Error()) {
						t.Errorf("the reader has ended with %v, want its own error", err)
					}
					return nil
				})...)
				if runs != 2 {
					t.Errorf("the reader has run %d times, want 2", runs)
				}
			})
		})
	}
}

// transfer returns a function that moves 5 from a to b after 20 ms.
func (s *scene) transfer(a, b string) func() error {
	return func() error {
		<-time.After(20 * time.Millisecond)
		return s.atomically(0, func(ctx context.Context, from cajun.Caller) error {
			return errors.Join(s.add(ctx, from, a, -5, nil), s.add(ctx, from, b, 5, nil))
		})
	}
}

// auditing returns a body that reads a and b 100 ms after each other, and runs wrong unless their sum is 0.
func (s *scene) auditing(a, b string, wrong body) body {
	return func(ctx context.Context, from cajun.Caller) error {
		x, errA := s.read(ctx, from, a, nil)
		<-time.After(100 * time.Millisecond)
		y, errB := s.read(ctx, from, b, nil)
		if err := errors.Join(errA, errB); err != nil || x+y == 0 {
			return err
		}
		return wrong(ctx, from)
	}
}

func panics(context.Context, cajun.Caller) error { panic("impossible in every serial order") }

// TestHalfTransactionPanics lets a run panic because it has seen half of a transfer. It must run again.
func TestHalfTransactionPanics(t *testing.T) {
	for _, nodes := range []int{1, 3} {
		t.Run(fmt.Sprint(nodes, " nodes"), func(t *testing.T) {
			inBothWays(t, nodes, func(t *testing.T, s *scene, transact func(body) error) {
				a := s.at(1, "a")
				b := s.at(2, "b")
				s.allSucceed(time.Second, func() error { return transact(s.auditing(a, b, panics)) }, s.transfer(a, b))
			})
		})
	}
}

// TestHalfTransactionPanicsInCall is the same for a called handler, which compares its own state with that of another actor.
func TestHalfTransactionPanicsInCall(t *testing.T) {
	inBothWays(t, 3, func(t *testing.T, s *scene, transact func(body) error) {
		a := s.at(1, "a")
		b := s.at(2, "b")
		s.allSucceed(time.Second, func() error {
			return transact(func(ctx context.Context, from cajun.Caller) error {
				sum, err := s.read(ctx, from, a, nil)
				<-time.After(100 * time.Millisecond)
				if sum == 0 { // b has got the money by now
					_, err = s.read(ctx, from, b, panics)
				}
				return err
			})
		}, s.transfer(a, b))
	})
}

// TestUnstoredChangePanics lets a handler panic because of an earlier turn of its actor, which the store then refuses.
func TestUnstoredChangePanics(t *testing.T) {
	inScene(t, 2, func(t *testing.T, s *scene) {
		root := s.at(0, "root")
		x := s.at(1, "x")
		runs := 0
		s.allSucceed(time.Second, func() error {
			return s.add(testContext(t), s.Node(0), root, 1, func(ctx context.Context, from cajun.Caller) error {
				_, err := s.read(ctx, from, x, nil)
				runs++
				if runs == 1 {
					<-time.After(30 * time.Millisecond) // x changes meanwhile
				}
				return err
			})
		}, func() error {
			_, err := s.read(testContext(t), s.Node(0), root, func(ctx context.Context, from cajun.Caller) error {
				if runs == 1 && s.runsOf(root) == 2 {
					return panics(ctx, from)
				}
				return nil
			})
			return err
		}, s.addAfter(time.Millisecond, x, 1))
	})
}

// TestHalfTransactionFailsNoMessage lets the handler of a message fail because it has seen half of a transfer. That run does
// not count, so the next one follows without the pause of 10 s.
func TestHalfTransactionFailsNoMessage(t *testing.T) {
	inScene(t, 3, func(t *testing.T, s *scene) {
		root := s.at(0, "root")
		a := s.at(1, "a")
		b := s.at(2, "b")
		audit := s.auditing(a, b, func(context.Context, cajun.Caller) error { return errRehearsed })
		s.allSucceed(time.Second, func() error {
			return counterFrom(s.Node(0), root).NoteSlow(cajun.WithLevel(testContext(t), guarantee.ExactlyOnce),
				&probev1.AddRequest{Amount: 1, Script: s.script(audit)})
		}, s.transfer(a, b))
		<-time.After(time.Second)
		s.wantSum(root, 1)
	})
}

// TestOwnPanicIsReported checks that a panic without another transaction reaches the caller after one run.
func TestOwnPanicIsReported(t *testing.T) {
	inBothWays(t, 3, func(t *testing.T, s *scene, transact func(body) error) {
		a := s.at(1, "a")
		b := s.at(2, "b")
		runs := 0
		var err error
		func() {
			defer func() {
				if p := recover(); p != nil {
					err = fmt.Errorf("panicked: %v", p)
				}
			}()
			err = transact(func(ctx context.Context, from cajun.Caller) error {
				runs++
				_, _ = s.add(ctx, from, a, 1, nil), s.add(ctx, from, b, 1, nil)
				return panics(ctx, from)
			})
		}()
		wantOutcome(t, err, cajun.OutcomeOf(err), "panicked")
		if runs != 1 {
			t.Errorf("the transaction has run %d times", runs)
		}
		s.allSucceed(100*time.Millisecond, s.addAfter(0, a, 1))
		s.wantSum(a, 1)
	})
}

// addLast is add with a handler that runs b before its change, so that b may query the counters.
func (s *scene) addLast(ctx context.Context, from cajun.Caller, key string, amount int64, b body) error {
	_, err := counterFrom(from, key).AddOnce(ctx, &probev1.AddRequest{Amount: amount, Script: beforeChange + s.script(b)})
	return err
}

// TestQuerySeesEarlierTurns lets one actor count the bookings with a query, and book a seat if there is none.
func TestQuerySeesEarlierTurns(t *testing.T) {
	book := func(s *scene, seat string) body {
		return func(ctx context.Context, from cajun.Caller) error {
			for found, err := range probev1cajun.CountersByKey(from).From("seat").UpTo("seau").States(ctx) {
				if err != nil || found.State.GetSum() > 0 {
					return err
				}
			}
			return s.add(ctx, from, seat, 1, nil)
		}
	}
	for _, nodes := range []int{1, 3} {
		for way, call := range map[string]func(s *scene, transact func(body) error, b body) error{
			"root": func(s *scene, _ func(body) error, b body) error {
				return s.addLast(testContext(s.TB), s.Node(0), "room", 0, b)
			},
			"called without a state": func(s *scene, transact func(body) error, b body) error {
				return transact(func(ctx context.Context, from cajun.Caller) error {
					_, err := probev1cajun.NewEchoPid(from, "room").EchoOnce(ctx, &probev1.EchoRequest{Text: s.script(b)})
					return err
				})
			},
		} {
			t.Run(fmt.Sprint(nodes, " nodes, ", way), func(t *testing.T) {
				inBothWays(t, nodes, func(t *testing.T, s *scene, transact func(body) error) {
					first := s.at(1, "seat1")
					second := s.at(2, "seat2")
					s.allSucceed(time.Second, func() error { return call(s, transact, takes(0)) })
					s.allSucceed(time.Second, func() error { return call(s, transact, book(s, first)) },
						func() error { return call(s, transact, book(s, second)) })
					s.wantSum(first, 1)
					s.wantSum(second, 0)
				})
			})
		}
	}
}

// TestQueryOfBusyActor lets transactions of all nodes call one actor, which counts the booked seats with a query and books the next one.
// Its node becomes their storer, so it runs while earlier turns are not stored.
func TestQueryOfBusyActor(t *testing.T) {
	const callers = 9
	inBothWays(t, 3, func(t *testing.T, s *scene, transact func(body) error) {
		room := s.at(2, "room")
		book := func(ctx context.Context, from cajun.Caller) error {
			booked, err := probev1cajun.CountersByKey(from).From("seat").UpTo("seau").Count(ctx)
			if err != nil {
				return err
			}
			return s.add(ctx, from, fmt.Sprint("seat", booked), 1, nil)
		}
		callsRoom := func(change int) body {
			return func(ctx context.Context, from cajun.Caller) error {
				return s.addLast(ctx, from, room, int64(change), book)
			}
		}
		calls := []func() error{func() error { return transact(callsRoom(0)) }}
		for i := 1; i < callers; i++ {
			root := s.at(i%3, fmt.Sprint("root", i))
			calls = append(calls, func() error { return s.add(testContext(t), s.Node(0), root, 1, callsRoom(i%2)) })
		}
		s.allSucceed(10*time.Second, calls...)
		for i := range callers {
			s.wantSum(fmt.Sprint("seat", i), 1)
		}
	})
}

func insertsRow(ctx context.Context, _ cajun.Caller) error {
	return actor.Execute(ctx, state.Statement{SQL: "insert"})
}

// TestNextCallWaitsForStatements calls an actor from two transactions. The second call finds the row of the first one, also if
// the actor has no state to change.
func TestNextCallWaitsForStatements(t *testing.T) {
	t.Parallel()
	for way, call := range map[string]func(s *scene, b body) body{
		"with a state": func(s *scene, b body) body {
			return func(ctx context.Context, from cajun.Caller) error { return s.add(ctx, from, "x", 1, b) }
		},
		"without a state": func(s *scene, b body) body {
			return func(ctx context.Context, from cajun.Caller) error {
				_, err := probev1cajun.NewEchoPid(from, "x").EchoOnce(ctx, &probev1.EchoRequest{Text: s.script(b)})
				return err
			}
		},
	} {
		t.Run(way, func(t *testing.T) {
			store := &tableStore{actors: 100}
			inScene(t, 1, func(t *testing.T, s *scene) {
				transact := func(root string, b body) func() error {
					return func() error { return s.add(testContext(t), s.Node(0), root, 0, call(s, b)) }
				}
				s.allSucceed(time.Second, transact("first", nil), transact("second", nil))
				s.allSucceed(time.Second, transact("first", insertsRow), transact("second", func(context.Context, cajun.Caller) error {
					if store.statements.Load() == 0 {
						return errors.New("the row of the earlier call is missing")
					}
					return nil
				}))
			}, cajun.WithState(store.wrap(memstate.New())))
		})
	}
}

// TestUndoneCallLeavesNoStatement makes a call for whose changes the commit has no room. Its statement must not be stored.
func TestUndoneCallLeavesNoStatement(t *testing.T) {
	store := &tableStore{actors: 2}
	inScene(t, 1, func(t *testing.T, s *scene) {
		s.allSucceed(time.Second, func() error {
			return s.add(testContext(t), s.Node(0), "root", 1, func(ctx context.Context, from cajun.Caller) error {
				err := s.add(ctx, from, "fits", 1, nil)
				wantOutcome(t, s.add(ctx, from, "too many", 1, insertsRow), guarantee.NotCommitted, "is undone")
				return err
			})
		})
		if n := store.statements.Load(); n != 0 {
			t.Errorf("%d statements of an undone call are stored", n)
		}
	}, cajun.WithState(store.wrap(memstate.New())))
}

// conflictStore refuses each commit that contains the actor "x" while isRefusing is set, as if x had changed.
type conflictStore struct {
	isRefusing atomic.Bool
}

func (s *conflictStore) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Commit: s.commit})
}

func (s *conflictStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	for _, c := range commits {
		if c.Actor.Key == "x" && s.isRefusing.Load() {
			<-time.After(time.Millisecond)
			return &state.ConflictError{Actor: c.Actor}
		}
	}
	return next(ctx, commits)
}

// TestRefusedTaskPauses refuses the commits of a message's handler for a second. Its runs must have pauses between them.
func TestRefusedTaskPauses(t *testing.T) {
	store := new(conflictStore)
	inScene(t, 1, func(t *testing.T, s *scene) {
		store.isRefusing.Store(true)
		s.allSucceed(time.Second, func() error {
			return counterFrom(s.Node(0), "root").NoteOnce(testContext(t), &probev1.AddRequest{Script: s.script(s.adding("x", 1))})
		})
		<-time.After(time.Second)
		store.isRefusing.Store(false)
		if runs := s.runsOf("root"); runs > 30 {
			t.Errorf("the handler has run %d times in a second", runs)
		}
		<-time.After(10 * time.Second)
		s.wantSum("x", 1)
	}, cajun.WithState(store.wrap(memstate.New())))
}

// TestOneWayCallRunsAgain outdates what the handlers of one-way calls at AT_MOST_ONCE have read. Nobody repeats such a call, so
// its next run must not be refused. The order of that run and of the actor's recovery varies.
func TestOneWayCallRunsAgain(t *testing.T) {
	inScene(t, 2, func(t *testing.T, s *scene) {
		root := s.at(0, "root")
		price := s.at(1, "price")
		const calls = 30
		for range calls {
			runs := 0
			script := s.script(func(ctx context.Context, from cajun.Caller) error {
				_, err := s.read(ctx, from, price, nil)
				runs++
				if runs == 1 {
					harness.Aside(func() { err = errors.Join(err, s.addAfter(0, price, 1)()) })
				}
				return errors.Join(err, counterFrom(from, "sink").NoteOnce(ctx, &probev1.AddRequest{}))
			})
			if err := counterFrom(s.Node(0), root).Note(testContext(t), &probev1.AddRequest{Amount: 1, Script: script}); err != nil {
				t.Fatal(err)
			}
			<-time.After(time.Second)
		}
		s.wantSum(root, calls)
	})
}
