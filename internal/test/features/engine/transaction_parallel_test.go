package engine_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"golang.org/x/sync/errgroup"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	staffv1 "github.com/cajun-go/cajun/internal/test/support/gen/staff/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/staff/v1/staffv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// work is the time that the handlers of these tests take.
const work = 100 * time.Millisecond

// beside returns a body that runs others in goroutines, which begin shortly after each other.
func beside(bodies ...body) body {
	return func(ctx context.Context, from cajun.Caller) error {
		var calls []func() error
		for _, b := range bodies {
			calls = append(calls, func() error { return b(ctx, from) })
		}
		errs, _ := together(calls...)
		return errors.Join(errs...)
	}
}

// calling returns a body that adds 1 to a counter, whose handler then runs b.
func (s *scene) calling(key string, b body) body {
	return func(ctx context.Context, from cajun.Caller) error { return s.add(ctx, from, key, 1, b) }
}

// callingAll returns a body that is calling for each counter, in goroutines.
func (s *scene) callingAll(keys []string, b body) body {
	var bodies []body
	for _, key := range keys {
		bodies = append(bodies, s.calling(key, b))
	}
	return beside(bodies...)
}

// anywhere returns the keys of counters on any nodes. Their shards have owners, and do not move any more.
func (s *scene) anywhere(n int) (keys []string) {
	for i := range n {
		keys = append(keys, fmt.Sprint("actor ", i))
		s.wantSum(keys[i], 0)
		s.forget(keys[i])
	}
	<-time.After(balanceTime)
	return keys
}

// teach lets node 0 learn that the handlers of s.add call no actors.
func (s *scene) teach() {
	s.allSucceed(time.Second, func() error { return s.atomically(0, s.adding("teacher", 1)) })
	<-time.After(balanceTime)
}

// wantRounds checks that a transaction succeeds, and takes as long as this many handlers after each other.
func (s *scene) wantRounds(rounds int, transact func(body) error, b body) {
	s.Helper()
	began := time.Now()
	if err := transact(b); err != nil || int(time.Since(began)/work) != rounds {
		s.Errorf("the transaction has returned %v after %v, want a success after %d times %v", err, time.Since(began), rounds, work)
	}
}

func (s *scene) wantRuns(key string, want int) {
	s.Helper()
	if runs := s.runsOf(key); runs != want {
		s.Errorf("the handler of %s has run %d times, want %d", key, runs, want)
	}
}

// TestCallsOverlap checks which calls of goroutines run at the same time.
func TestCallsOverlap(t *testing.T) {
	inBothWays(t, 3, func(t *testing.T, s *scene, transact func(body) error) {
		keys := s.anywhere(10)
		s.wantRounds(2, transact, s.callingAll(keys, takes(work))) // the node does not know the method yet
		s.wantRounds(1, transact, s.callingAll(keys, takes(work)))
		s.wantRounds(1, transact, s.callingAll(keys[:2], takes(work)))
		s.wantRounds(2, transact, s.callingAll([]string{keys[0], keys[0], keys[1], keys[1]}, takes(work)))
		s.wantRuns(keys[0], 5)
		s.wantSum(keys[0], 5)
		s.wantSum(keys[9], 2)
	})
}

// TestParallelCallsPassLimit makes more calls than may run at a time, and than one commit can contain. Exactly the successful ones are
// stored.
func TestParallelCallsPassLimit(t *testing.T) {
	inScene(t, 2, func(t *testing.T, s *scene) {
		keys := s.anywhere(70)
		errs := make([]error, len(keys))
		s.teach()
		s.wantRounds(2, func(b body) error { return s.atomically(0, b) }, func(ctx context.Context, from cajun.Caller) error {
			var calls sync.WaitGroup
			for i, key := range keys {
				calls.Go(func() { errs[i] = s.add(ctx, from, key, 1, takes(work)) })
			}
			calls.Wait()
			return nil
		})
		stored := 0
		for i, key := range keys {
			if errs[i] == nil {
				stored++
				s.wantSum(key, 1)
			} else {
				wantOutcome(t, errs[i], guarantee.NotCommitted, "too large")
				s.wantSum(key, 0)
			}
		}
		if limit := memstate.New().Limits().Commits; stored != limit {
			t.Errorf("%d calls are stored, want %d", stored, limit)
		}
	})
}

// TestCallsMeetBelow lets overlapping calls reach one actor through others. They run again alone, with their IDs, and the root
// runs once.
func TestCallsMeetBelow(t *testing.T) {
	inBothWays(t, 3, func(t *testing.T, s *scene, transact func(body) error) {
		a := s.at(0, "a")
		b := s.at(1, "b")
		x := s.at(2, "x")
		var ids sync.Map
		nests := func(ctx context.Context, from cajun.Caller) error {
			call, _ := cajun.CallFrom(ctx)
			ids.Store(call.ID, true)
			return each(s.adding(x, 10), takes(work))(ctx, from)
		}
		s.teach()
		runs := 0
		s.wantRounds(3, transact, func(ctx context.Context, from cajun.Caller) error {
			runs++
			return beside(s.calling(a, nests), s.calling(b, nests), s.adding(x, 100))(ctx, from)
		})
		distinct := 0
		for range ids.Range {
			distinct++
		}
		if runs != 1 || distinct != 2 {
			t.Errorf("the root has run %d times, and its two calls had %d IDs", runs, distinct)
		}
		s.wantRuns(a, 2)
		s.wantRuns(b, 2)
		s.wantRounds(2, transact, s.callingAll([]string{a, b}, nests)) // the node has learned
		s.wantRuns(b, 3)
		s.wantSum(a, 2)
		s.wantSum(b, 2)
		s.wantSum(x, 140)
	})
}

// TestCallsThatNestRunOnce checks that no handler runs twice if all handlers of its method call actors, and that the calls overlap again
// when the handlers have stopped that.
func TestCallsThatNestRunOnce(t *testing.T) {
	inScene(t, 2, func(t *testing.T, s *scene) {
		keys := s.anywhere(60)
		transact := func(b body) error { return s.atomically(0, b) }
		reads := func(ctx context.Context, from cajun.Caller) error {
			_, err := s.read(ctx, from, keys[3], nil)
			return err
		}
		s.wantRounds(3, transact, s.callingAll(keys[:3], each(reads, takes(work))))
		s.wantRuns(keys[1], 1)
		s.wantRounds(3*4+1, transact, s.callingAll(keys, takes(work))) // four run alone for each of those, and then all others together
		s.wantRounds(1, transact, s.callingAll(keys, takes(work)))
	})
}

// TestWaitingCallKeepsItsDeadline lets a call to another node wait for an earlier one. A call that did not count this wait would give its
// handler too much time, and would be sent again too early.
func TestWaitingCallKeepsItsDeadline(t *testing.T) {
	inBothWays(t, 2, func(t *testing.T, s *scene, transact func(body) error) {
		x := s.at(1, "x")
		s.wantRounds(10, transact, beside(s.calling(x, takes(10*work)), func(ctx context.Context, from cajun.Caller) error {
			want := time.Now().Add(20 * work)
			ctx, cancel := context.WithDeadline(ctx, want)
			defer cancel()
			return s.add(ctx, from, x, 1, func(ctx context.Context, _ cajun.Caller) error {
				if got, _ := ctx.Deadline(); !got.Equal(want) {
					t.Errorf("the deadline of the handler is %v after that of its caller", got.Sub(want))
				}
				return nil
			})
		}))
	})
}

// TestParallelCallLeavesTransaction lets a parallel call make a call at AT_MOST_ONCE, of an actor that another one has locked.
func TestParallelCallLeavesTransaction(t *testing.T) {
	inBothWays(t, 3, func(t *testing.T, s *scene, transact func(body) error) {
		a := s.at(1, "a")
		x := s.at(2, "x")
		s.teach()
		s.wantRounds(1, transact, beside(s.calling(x, takes(work)), s.calling(a, func(ctx context.Context, from cajun.Caller) error {
			return s.addOutside(ctx, from, x, 10, nil)
		})))
		s.wantRuns(x, 2)
		s.wantSum(x, 11)
	})
}

// TestFirstCallLeavesTransaction lets the first call make a call at AT_MOST_ONCE. That needs no second run, unless it waits for the lock
// of a parallel call.
func TestFirstCallLeavesTransaction(t *testing.T) {
	for _, isLocked := range []bool{false, true} {
		t.Run(fmt.Sprint("locked=", isLocked), func(t *testing.T) {
			inBothWays(t, 3, func(t *testing.T, s *scene, transact func(body) error) {
				a := s.at(1, "a")
				b := s.at(0, "b")
				x := s.at(2, "x")
				if isLocked {
					x = b
				}
				s.teach()
				leaves := func(ctx context.Context, from cajun.Caller) error { return s.addOutside(ctx, from, x, 0, nil) }
				s.allSucceed(time.Second, func() error {
					return transact(beside(s.calling(a, each(takes(time.Millisecond), leaves)), s.adding(b, 1)))
				})
				if !isLocked {
					s.wantRuns(x, 1)
				}
				s.wantSum(a, 1)
				s.wantSum(b, 1)
			})
		})
	}
}

// TestResentCallIsParallel loses the first call. Its next attempt comes after the call of x, so its handler must not reach x.
func TestResentCallIsParallel(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		tap := newTap()
		s := &scene{probes: startProbes(t, 2, cajun.WithTransport(tap))}
		root := s.at(0, "root")
		a := s.at(1, "a")
		x := s.at(0, "x")
		s.teach()
		isLost := false
		tap.watch(func(_ string, f link.Frame) bool {
			loses := !isLost && joinedCall(f) != nil
			isLost = isLost || loses
			return !loses
		})
		s.allSucceed(time.Second, func() error {
			return s.add(testContext(t), s.Node(0), root, 0, beside(s.calling(a, s.adding(x, 10)), s.adding(x, 1)))
		})
		s.wantRuns(root, 1)
		s.wantRuns(x, 2)
		s.wantSum(x, 11)
	})
}

// TestFailuresOfParallelCalls checks that an error, a panic and a timeout undo only their own call.
func TestFailuresOfParallelCalls(t *testing.T) {
	inBothWays(t, 3, func(t *testing.T, s *scene, transact func(body) error) {
		keys := s.anywhere(5)
		expects := func(key string, outcome guarantee.Outcome, b body) body {
			return func(ctx context.Context, from cajun.Caller) error {
				ctx, cancel := context.WithTimeout(ctx, work/2)
				defer cancel()
				if err := s.add(ctx, from, key, 1, b); err == nil || cajun.OutcomeOf(err) != outcome {
					t.Errorf("the call of %s has returned %v, want the outcome %v", key, err, outcome)
				}
				return nil
			}
		}
		s.teach()
		s.wantRounds(1, transact, beside(s.calling(keys[0], takes(work)),
			expects(keys[1], guarantee.Answered, func(context.Context, cajun.Caller) error { return errRehearsed }),
			expects(keys[2], guarantee.NotCommitted, panics), expects(keys[3], guarantee.NotCommitted, takes(work)),
			expects(keys[0], guarantee.NotExecuted, nil), s.calling(keys[4], takes(work))))
		for i, want := range []int64{1, 0, 0, 0, 1} {
			s.wantSum(keys[i], want)
		}
	}, harness.Quiet())
}

// TestErrgroupEndsCalls checks that the first error ends the running and the waiting calls of an errgroup at once.
func TestErrgroupEndsCalls(t *testing.T) {
	inBothWays(t, 3, func(t *testing.T, s *scene, transact func(body) error) {
		keys := s.anywhere(4)
		waits := func(ctx context.Context, _ cajun.Caller) error { <-ctx.Done(); return ctx.Err() }
		fails := func(context.Context, cajun.Caller) error { <-time.After(work); return errRehearsed }
		s.teach()
		began := time.Now()
		err := transact(func(ctx context.Context, from cajun.Caller) error {
			g, ctx := errgroup.WithContext(ctx)
			for i, b := range []body{waits, nil, fails, waits, waits} {
				g.Go(func() error { return s.add(ctx, from, keys[i%len(keys)], 1, b) })
			}
			return g.Wait()
		})
		wantOutcome(t, err, guarantee.Answered, errRehearsed.Error())
		if time.Since(began) > 2*work {
			t.Errorf("the transaction has ended after %v", time.Since(began))
		}
		for _, key := range keys {
			s.wantSum(key, 0)
		}
	})
}

// TestHandlerLeavesParallelCalls lets a handler return while calls run and wait. Only the call that has returned is stored.
func TestHandlerLeavesParallelCalls(t *testing.T) {
	inBothWays(t, 3, func(t *testing.T, s *scene, transact func(body) error) {
		keys := s.anywhere(4)
		s.teach()
		var stray sync.WaitGroup
		s.wantRounds(0, transact, func(ctx context.Context, from cajun.Caller) error {
			for _, key := range slices.Concat(keys[1:], keys[1:]) {
				stray.Go(func() {
					if s.add(context.WithoutCancel(ctx), from, key, 1, each(takes(work), s.adding(keys[0], 10))) == nil {
						t.Error("a call has succeeded after the end of its caller")
					}
				})
			}
			<-time.After(time.Millisecond)
			return s.add(ctx, from, keys[0], 1, nil)
		})
		stray.Wait()
		for i, want := range []int64{1, 0, 0, 0} {
			s.wantSum(keys[i], want)
		}
	})
}

// TestStorerBesideLocalCall calls a busy actor of another node and a busy one of the root's node at the same time, in both orders. The
// other node must not store the waiting turns of the local actor, which would then run again.
func TestStorerBesideLocalCall(t *testing.T) {
	inScene(t, 2, func(t *testing.T, s *scene) {
		root := s.at(0, "root")
		local := s.at(0, "local")
		x := s.at(1, "x")
		s.teach()
		calls := []body{s.calling(x, takes(time.Millisecond)), s.calling(local, takes(time.Millisecond))}
		for range 2 {
			s.allSucceed(time.Second, s.addAfter(0, x, 10), s.addAfter(0, local, 10), s.addAfter(time.Millisecond, local, 100), func() error {
				<-time.After(2 * time.Millisecond)
				return s.add(testContext(t), s.Node(0), root, 0, beside(calls...))
			})
			slices.Reverse(calls)
		}
		s.wantRuns(root, 2)
		s.wantSum(local, 222)
		s.wantSum(x, 22)
	})
}

// TestPreviewMakesCallsInTurn checks that the calls of a preview do not overlap.
func TestPreviewMakesCallsInTurn(t *testing.T) {
	inScene(t, 2, func(t *testing.T, s *scene) {
		keys := s.anywhere(3)
		s.teach()
		s.wantRounds(3, s.preview, s.callingAll(keys, takes(work)))
	})
}

func (s *scene) preview(b body) error {
	_, err := cajun.Preview(testContext(s.TB), s.Node(0), "preview", func(ctx context.Context) error { return b(ctx, s.Node(0)) })
	return err
}

// TestPreviewLosesLock lets an actor give up the lock of a preview during a partition. The preview then sees half of a transfer, and
// must run again.
func TestPreviewLosesLock(t *testing.T) {
	inScene(t, 3, func(t *testing.T, s *scene) {
		a := s.at(1, "a")
		b := s.at(2, "b")
		var sum atomic.Int64
		transfer := sync.OnceValue(func() error {
			s.Partition(0, 1)
			defer s.Heal()
			return s.atomically(2, each(s.adding(a, -5), s.adding(b, 5)))
		})
		err := s.preview(func(ctx context.Context, from cajun.Caller) error {
			x, errA := s.read(ctx, from, a, nil)
			var errTransfer error
			harness.Aside(func() { errTransfer = transfer() })
			y, errB := s.read(ctx, from, b, nil)
			sum.Store(x + y)
			return errors.Join(errA, errTransfer, errB)
		})
		if err != nil || sum.Load() != 0 {
			t.Errorf("the preview has seen the sum %d, and has returned %v", sum.Load(), err)
		}
	})
}

// TestTenCalls measures ten calls with quick handlers on links with delays.
func TestTenCalls(t *testing.T) {
	inScene(t, 3, func(t *testing.T, s *scene) {
		var keys []string
		for i := range 10 {
			keys = append(keys, s.at(1+i%2, fmt.Sprint("actor ", i)))
		}
		s.Faults(link.Faults{Seed: 1, Delay: 500 * time.Microsecond})
		mean := func(atOnce int) (took time.Duration) {
			const rounds = 20
			for range rounds {
				s.allSucceed(time.Second, func() error {
					return s.atomically(0, func(ctx context.Context, from cajun.Caller) error {
						var g errgroup.Group
						g.SetLimit(atOnce)
						defer func(began time.Time) { took += time.Since(began) }(time.Now())
						for _, key := range keys {
							g.Go(func() error { return s.add(ctx, from, key, 1, nil) })
						}
						return g.Wait()
					})
				})
				<-time.After(10 * time.Millisecond) // until the actors are free
			}
			return took / rounds
		}
		mean(1) // loads the actors
		one := mean(1)
		two := mean(2)
		ten := mean(10)
		t.Logf("ten calls take %v one by one, %v two at a time, and %v all at once", one, two, ten)
		if two > one*2/3 || ten > one/4 {
			t.Error("the calls do not overlap enough")
		}
	})
}

// statementStore notes the statements of its commits, and does not run them.
type statementStore struct {
	stored chan string
}

func (s statementStore) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Limits: s.limits, Commit: s.commit})
}

func (s statementStore) limits(limits state.Limits) state.Limits {
	limits.Statements = cap(s.stored)
	return limits
}

func (s statementStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	commits = slices.Clone(commits)
	for i, c := range commits {
		for _, statement := range c.Statements {
			s.stored <- statement.SQL
		}
		commits[i].Statements = nil
	}
	return next(ctx, commits)
}

// TestEffectsOfParallelCalls checks that statements, messages and timers let calls overlap, and that they count once if their call
// is made again. The statements are in the order in which the calls have returned.
func TestEffectsOfParallelCalls(t *testing.T) {
	store := statementStore{make(chan string, 16)}
	inScene(t, 3, func(t *testing.T, s *scene) {
		keys := s.anywhere(6)
		nests := each(takes(time.Millisecond), s.adding(keys[4], 1)) // after the other calls have begun
		effects := func(name string) body {
			return func(ctx context.Context, from cajun.Caller) error {
				to := counterFrom(from, keys[5])
				return errors.Join(actor.Execute(ctx, state.Statement{SQL: name}), to.NoteOnce(ctx, &probev1.AddRequest{Amount: 1}),
					cajun.Schedule(ctx, to.NoteOnce, &probev1.AddRequest{Amount: 10}, cajun.Timer{Name: name, After: time.Second}))
			}
		}
		s.teach()
		s.wantRounds(2, func(b body) error { return s.atomically(0, b) }, beside(
			s.calling(keys[0], each(effects("first"), nests)), s.calling(keys[1], each(effects("stopped"), nests)),
			s.calling(keys[2], each(effects("slow"), takes(2*work))), s.calling(keys[3], each(effects("quick"), takes(work)))))
		<-time.After(time.Minute)
		s.wantSum(keys[5], 44)
		var got []string
		for len(store.stored) > 0 {
			got = append(got, <-store.stored)
		}
		if len(got) != 4 || got[0] != "quick" || got[1] != "slow" || got[2] == got[3] {
			t.Errorf("the statements are %q", got)
		}
	}, cajun.WithState(store.wrap(memstate.New())))
}

// guest stores the person of each request.
type guest struct{ state *staffv1.Person }

func (g guest) Set(_ context.Context, p *staffv1.Person) (*emptypb.Empty, error) {
	g.state.Desk = p.GetDesk()
	<-time.After(work)
	return new(emptypb.Empty), nil
}

// TestUniqueValuesOfParallelCalls lets calls that overlap swap unique values, and take the same one.
func TestUniqueValuesOfParallelCalls(t *testing.T) {
	inScene(t, 3, func(t *testing.T, s *scene) {
		seats := func(desks ...int32) body {
			var calls []body
			for i, desk := range desks {
				calls = append(calls, func(ctx context.Context, from cajun.Caller) error {
					_, err := staffv1cajun.NewGuestPid(from, fmt.Sprint(i)).Set(ctx, &staffv1.Person{Desk: desk})
					return err
				})
			}
			return beside(calls...)
		}
		transact := func(b body) error { return s.atomically(0, b) }
		s.allSucceed(time.Second, func() error { return transact(seats(1, 2, 3)) })
		<-time.After(balanceTime)
		s.wantRounds(1, transact, seats(2, 3, 1))
		if err := transact(seats(4, 4)); connect.CodeOf(err) != connect.CodeAlreadyExists {
			t.Errorf("two calls have taken one value, and the transaction has returned %v", err)
		}
	}, staffv1cajun.HostGuest(func(_ *cajun.Self, p *staffv1.Person) (guest, error) { return guest{p}, nil }))
}

// TestLevelsMeetAtOneActor lets a goroutine call an actor at AT_MOST_ONCE while another one adds it to the transaction. Both orders of
// the calls succeed without goroutines.
func TestLevelsMeetAtOneActor(t *testing.T) {
	inBothWays(t, 3, func(t *testing.T, s *scene, transact func(body) error) {
		keys := s.anywhere(3)
		s.wantRounds(1, transact, beside(s.calling(keys[0], takes(work)), readingOutside(keys[0])))
		s.allSucceed(time.Second, func() error { // this deadlock must be found first
			return transact(beside(s.calling(keys[1], each(s.adding(keys[2], 1), takes(work))), each(takes(work/2), readingOutside(keys[2]))))
		})
		for _, key := range keys {
			s.wantSum(key, 1)
		}
	})
}
