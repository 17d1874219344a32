package engine_test

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// scene is a cluster with fake time whose commits take 10 ms, so that actors can be busy.
type scene struct {
	*probes
	scripts atomic.Int64
}

// body is the code of a handler, or a function of Atomically.
type body func(ctx context.Context, from cajun.Caller) error

// inScene runs f in a new scene.
func inScene(t *testing.T, nodes int, f func(t *testing.T, s *scene), opts ...cajun.Option) {
	harness.FakeTime(t, func(t *testing.T) {
		store := cajun.WithState(slowStore(memstate.New(), 10*time.Millisecond))
		f(t, &scene{probes: startProbes(t, nodes, append([]cajun.Option{store}, opts...)...)})
	})
}

// inBothWays runs f twice. Its function transact runs a transaction on node 0: first in a handler, and then with Atomically.
func inBothWays(t *testing.T, nodes int, f func(t *testing.T, s *scene, transact func(body) error), opts ...cajun.Option) {
	t.Parallel()
	t.Run("handler", func(t *testing.T) {
		inScene(t, nodes, func(t *testing.T, s *scene) {
			roots := make(chan string, 2)
			roots <- s.at(0, "root")
			roots <- s.at(0, "other root")
			f(t, s, func(b body) error {
				root := <-roots
				defer func() { roots <- root }()
				return s.add(testContext(t), s.Node(0), root, 0, b)
			})
		}, opts...)
	})
	t.Run("Atomically", func(t *testing.T) {
		inScene(t, nodes, func(t *testing.T, s *scene) { f(t, s, func(b body) error { return s.atomically(0, b) }) }, opts...)
	})
}

// at returns the key of a counter on this node.
func (s *scene) at(node int, name string) string { return key(s.counterOn(0, node%s.Size(), name)) }

// script returns the name of a script that runs b, which may be nil.
func (s *scene) script(b body) string {
	if b == nil {
		return ""
	}
	name := fmt.Sprint("script ", s.scripts.Add(1))
	s.on(name, func(ctx context.Context, self *cajun.Self) error { return b(ctx, self) })
	return name
}

func (s *scene) atomically(node int, b body) error {
	return cajun.Atomically(testContext(s.TB), s.Node(node), func(ctx context.Context) error { return b(ctx, s.Node(node)) })
}

// add adds to a counter at EXACTLY_ONCE. Its handler then runs b.
func (s *scene) add(ctx context.Context, from cajun.Caller, key string, amount int64, b body) error {
	_, err := counterFrom(from, key).AddOnce(ctx, &probev1.AddRequest{Amount: amount, Script: s.script(b)})
	return err
}

// addOutside is add at AT_MOST_ONCE.
func (s *scene) addOutside(ctx context.Context, from cajun.Caller, key string, amount int64, b body) error {
	_, err := counterFrom(from, key).Add(ctx, &probev1.AddRequest{Amount: amount, Script: s.script(b)})
	return err
}

// read returns the sum of a counter, as a part of the caller's transaction. Its handler runs b.
func (s *scene) read(ctx context.Context, from cajun.Caller, key string, b body) (int64, error) {
	r, err := counterFrom(from, key).Get(cajun.WithLevel(ctx, guarantee.AtLeastOnce), &probev1.GetRequest{Script: s.script(b)})
	return r.GetSum(), err
}

// giveUp is add for a caller that stops waiting after a timeout.
func (s *scene) giveUp(ctx context.Context, from cajun.Caller, timeout time.Duration, key string, amount int64, b body) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	if s.add(ctx, from, key, amount, b) == nil {
		s.Error("the call has returned before its timeout")
	}
}

// adding returns a body that adds to a counter.
func (s *scene) adding(key string, amount int64) body {
	return func(ctx context.Context, from cajun.Caller) error { return s.add(ctx, from, key, amount, nil) }
}

// takes returns a body that takes this time, whatever its context says.
func takes(d time.Duration) body {
	return func(context.Context, cajun.Caller) error { <-time.After(d); return nil }
}

// detached returns a body that runs b after a delay, also if its caller has left.
func detached(delay time.Duration, b body) body {
	return func(ctx context.Context, from cajun.Caller) error {
		<-time.After(delay)
		return b(context.WithoutCancel(ctx), from)
	}
}

// addAfter returns a function that adds to a counter from outside, after a delay.
func (s *scene) addAfter(delay time.Duration, key string, amount int64) func() error {
	return func() error { <-time.After(delay); return s.add(testContext(s.TB), s.Node(0), key, amount, nil) }
}

// together runs functions that begin shortly after each other, and returns their errors and the time for all of them.
func together(fs ...func() error) (errs []error, took time.Duration) {
	var all sync.WaitGroup
	began := time.Now()
	errs = make([]error, len(fs))
	for i, f := range fs {
		all.Go(func() { errs[i] = f() })
		<-time.After(100 * time.Microsecond)
	}
	all.Wait()
	return errs, time.Since(began)
}

// allSucceed is together for functions that must succeed within a time.
func (s *scene) allSucceed(limit time.Duration, fs ...func() error) {
	s.Helper()
	if errs, took := together(fs...); errors.Join(errs...) != nil || took > limit {
		s.Errorf("the calls have returned %v after %v, want successes within %v", errs, took, limit)
	}
}

func (s *scene) wantSum(key string, want int64) {
	s.Helper()
	if got, err := s.read(testContext(s.TB), s.Node(0), key, nil); got != want || err != nil {
		s.Errorf("the sum of %s is %d (%v), want %d", key, got, err, want)
	}
}

// TestLateCallHidesNoChange lets a late call lock x after another caller has changed it. The transaction has read x before, and
// must not take the lock as a proof that x is unchanged.
func TestLateCallHidesNoChange(t *testing.T) {
	inBothWays(t, 3, func(t *testing.T, s *scene, transact func(body) error) {
		y := s.at(1, "y")
		x := s.at(2, "x")
		first := true
		s.allSucceed(time.Second, func() error {
			return transact(func(ctx context.Context, from cajun.Caller) error {
				if first {
					s.giveUp(ctx, from, 20*time.Millisecond, y, 0, detached(60*time.Millisecond, s.adding(x, 7)))
				}
				first = false
				sum, err := s.read(ctx, from, x, nil)
				if err != nil {
					return err
				}
				<-time.After(80 * time.Millisecond)
				return s.add(ctx, from, x, sum+1, nil)
			})
		}, s.addAfter(40*time.Millisecond, x, 100))
		s.wantSum(x, 201)
	})
}

// TestLateCallKeepsNothing gives up a call whose change the node of the busy x has kept. After a local call, that node must not
// store the transaction, because it would also store the waiting turns of the local actor, which then run again.
func TestLateCallKeepsNothing(t *testing.T) {
	inScene(t, 2, func(t *testing.T, s *scene) {
		root := s.at(0, "root")
		local := s.at(0, "local")
		x := s.at(1, "x")
		s.allSucceed(time.Second, s.addAfter(0, x, 1), func() error {
			<-time.After(time.Millisecond)
			return s.add(testContext(t), s.Node(0), root, 0, func(ctx context.Context, from cajun.Caller) error {
				s.giveUp(ctx, from, 2*time.Millisecond, x, 1000, takes(3*time.Millisecond))
				<-time.After(20 * time.Millisecond)
				return errors.Join(s.add(ctx, from, local, 1, nil), s.add(ctx, from, x, 1, nil))
			})
		}, s.addAfter(18*time.Millisecond, local, 10), s.addAfter(20*time.Millisecond, local, 100))
		s.wantSum(local, 111)
		s.wantSum(x, 2)
		if runs := s.runsOf(root); runs != 1 {
			t.Errorf("the root has run %d times", runs)
		}
	})
}

// TestLateCallShowsNothingUnstored reads a busy actor after a call of it was given up. The read waits for the earlier commit.
func TestLateCallShowsNothingUnstored(t *testing.T) {
	inScene(t, 2, func(t *testing.T, s *scene) {
		x := s.at(1, "x")
		began := time.Now()
		s.allSucceed(2*time.Second, s.addAfter(0, x, 666), func() error {
			err := s.atomically(0, func(ctx context.Context, from cajun.Caller) error {
				s.giveUp(ctx, from, 2*time.Millisecond, x, 1, takes(3*time.Millisecond))
				<-time.After(2 * time.Millisecond) // the late call locks x
				_, err := s.read(ctx, from, x, nil)
				return err
			})
			if took := time.Since(began); took < 10*time.Millisecond {
				t.Errorf("the read has returned after %v, before the change was stored", took)
			}
			return err
		})
	})
}

// TestLateCallUndoesNothing lets a late call arrive after the transaction has changed its actor. That happens in every run, so
// the first one has to succeed.
func TestLateCallUndoesNothing(t *testing.T) {
	inBothWays(t, 3, func(t *testing.T, s *scene, transact func(body) error) {
		y := s.at(1, "y")
		x := s.at(2, "x")
		s.allSucceed(time.Second, func() error {
			return transact(func(ctx context.Context, from cajun.Caller) error {
				s.giveUp(ctx, from, 20*time.Millisecond, y, 0, detached(60*time.Millisecond, s.adding(x, 1000)))
				err := s.add(ctx, from, x, 1, nil)
				<-time.After(80 * time.Millisecond)
				return errors.Join(err, s.add(ctx, from, x, 1, nil))
			})
		})
		s.wantSum(x, 2)
		s.wantSum(y, 0)
	})
}

// TestLateHandlerIsInterrupted makes a late handler and a later one of the same transaction call each other.
func TestLateHandlerIsInterrupted(t *testing.T) {
	inBothWays(t, 3, func(t *testing.T, s *scene, transact func(body) error) {
		y := s.at(1, "y")
		x := s.at(2, "x")
		s.allSucceed(time.Second, func() error {
			return transact(func(ctx context.Context, from cajun.Caller) error {
				s.giveUp(ctx, from, 20*time.Millisecond, y, 1000, detached(30*time.Millisecond, s.adding(x, 1000)))
				return s.add(ctx, from, x, 1, func(ctx context.Context, from cajun.Caller) error {
					<-time.After(20 * time.Millisecond)
					return s.add(ctx, from, y, 1, nil)
				})
			})
		})
		s.wantSum(x, 1)
		s.wantSum(y, 1)
	})
}

// TestLateChangeEndsAfterReload gives up a change of an actor that was loaded again under the transaction's lock. The change
// must not stay in memory, where the next turn would store it.
func TestLateChangeEndsAfterReload(t *testing.T) {
	store := new(conflictStore)
	inScene(t, 1, func(t *testing.T, s *scene) {
		store.isRefusing.Store(true)
		s.allSucceed(time.Second, func() error {
			_ = s.addOutside(testContext(t), s.Node(0), "x", 0, nil) // its commit is refused after 1 ms
			return nil
		}, func() error {
			return s.add(testContext(t), s.Node(0), "root", 0, func(ctx context.Context, from cajun.Caller) error {
				s.giveUp(ctx, from, 100*time.Microsecond, "x", 1000, takes(200*time.Microsecond))
				<-time.After(5 * time.Millisecond)
				store.isRefusing.Store(false)
				err := s.add(ctx, from, "x", 1, nil)
				s.giveUp(ctx, from, time.Millisecond, "x", 1000, takes(2*time.Millisecond))
				<-time.After(5 * time.Millisecond)
				return err
			})
		})
		s.wantSum("x", 1)
	}, cajun.WithState(store.wrap(memstate.New())))
}

// TestReadIsKnownThroughAnotherNode reads a local actor whose changes are not stored, and reaches it again through another node.
func TestReadIsKnownThroughAnotherNode(t *testing.T) {
	inScene(t, 2, func(t *testing.T, s *scene) {
		root := s.at(0, "root")
		x := s.at(0, "x")
		y := s.at(1, "y")
		s.allSucceed(time.Second, s.addAfter(0, x, 5), func() error {
			return s.add(testContext(t), s.Node(0), root, 0, func(ctx context.Context, from cajun.Caller) error {
				sum, err := s.read(ctx, from, x, nil)
				return errors.Join(err, s.add(ctx, from, y, 0, s.adding(x, sum)))
			})
		})
		s.wantSum(x, 10)
		if s.runsOf(root) != 1 {
			t.Errorf("the root has run %d times, although nothing was in its way", s.runsOf(root))
		}
	})
}

// TestAbandonedCallFails returns from a transaction while a goroutine's call runs. That call is not stored, and must say so.
func TestAbandonedCallFails(t *testing.T) {
	inBothWays(t, 2, func(t *testing.T, s *scene, transact func(body) error) {
		x := s.at(1, "x")
		result := make(chan error, 1)
		s.allSucceed(time.Second, func() error {
			return transact(func(ctx context.Context, from cajun.Caller) error {
				go func() { result <- s.add(context.WithoutCancel(ctx), from, x, 1, takes(5*time.Millisecond)) }()
				<-time.After(time.Millisecond)
				return nil
			})
		})
		wantOutcome(t, receive(t, "the result of the call", result), guarantee.NotCommitted, "without waiting")
		s.wantSum(x, 0)
	})
}

// tableStore takes statements, and counts the stored ones. A commit has room for this number of actors.
type tableStore struct {
	actors     int
	statements atomic.Int64
}

func (s *tableStore) wrap(inner state.Store) state.Store {
	return statetest.Wrap(slowStore(inner, 10*time.Millisecond), statetest.Hooks{Limits: s.limits, Commit: s.commit})
}

func (s *tableStore) limits(limits state.Limits) state.Limits {
	limits.Statements = 1000
	limits.Commits = s.actors
	return limits
}

func (s *tableStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	plain := append([]state.Commit(nil), commits...)
	n := 0
	for i := range plain {
		n, plain[i].Statements = n+len(plain[i].Statements), nil
	}
	err := next(ctx, plain)
	if err == nil {
		s.statements.Add(int64(n))
	}
	return err
}
