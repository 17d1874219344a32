package engine_test

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// TestUnstoredStateStaysOnNode is TestUnstoredStateStaysInside for a busy actor that another node calls. While a change of it is
// being stored, neither the caller of the transaction nor an actor outside of it may learn about the change.
func TestUnstoredStateStaysOnNode(t *testing.T) {
	t.Parallel()
	once := func(ctx context.Context) context.Context { return cajun.WithLevel(ctx, guarantee.AtLeastOnce) }
	for name, call := range map[string]func(ctx context.Context, root *cajun.Self, shop string) error{
		"root reads": func(ctx context.Context, root *cajun.Self, shop string) error {
			_, err := counterFrom(root, shop).Get(once(ctx), &probev1.GetRequest{})
			return err
		},
		"root tells": func(ctx context.Context, root *cajun.Self, shop string) error {
			if _, err := counterFrom(root, shop).AddOnce(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
				return err
			}
			_, err := echoOutside(ctx, root, "listener", "listen")
			return err
		},
		"actor behind the busy one tells": func(ctx context.Context, root *cajun.Self, shop string) error {
			_, err := counterFrom(root, shop).AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "pass on"})
			return err
		},
	} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				w := startProbes(t, 2, cajun.WithState(slowStore(memstate.New(), time.Second)))
				ctx := testContext(t)
				root := w.counterOn(0, 0, "root")
				shop := w.counterOn(0, 1, "shop")
				w.on("call", func(ctx context.Context, self *cajun.Self) error { return call(ctx, self, key(shop)) })
				w.on("pass on", func(ctx context.Context, self *cajun.Self) error {
					_, err := counterFrom(self, "agent").AddOnce(ctx, &probev1.AddRequest{Script: "tell"})
					return err
				})
				w.on("tell", func(ctx context.Context, self *cajun.Self) error {
					_, err := echoOutside(ctx, self, "listener", "listen")
					return err
				})
				told := make(chan struct{}, 10)
				w.on("listen", func(context.Context, *cajun.Self) error { told <- struct{}{}; return nil })
				change := async(func() (*probev1.AddReply, error) { return shop.AddOnce(ctx, &probev1.AddRequest{Amount: 7}) })
				<-time.After(100 * time.Millisecond) // the change is on its way to the store
				answered := async(func() (*probev1.AddReply, error) {
					if name == "root reads" { // a turn without changes
						return root.Get(ctx, &probev1.GetRequest{Script: "call"})
					}
					return root.Add(ctx, &probev1.AddRequest{Script: "call"})
				})
				<-time.After(500 * time.Millisecond)
				if len(change) > 0 {
					t.Fatal("the change was stored too early for this test")
				}
				if len(answered) > 0 {
					t.Error("the transaction was answered before the change was stored")
				}
				if len(told) > 0 {
					t.Error("an actor outside of the transaction was called before the change was stored")
				}
				for _, c := range []<-chan answer[*probev1.AddReply]{change, answered} {
					if got := receive(t, "an answer", c); got.err != nil {
						t.Error(got.err)
					}
				}
			})
		})
	}
}

// TestRefusedChangeOfBothWays makes a transaction see a change that the store then refuses. Afterwards, it calls the same actor
// through another node. That call must not see the actor without the change.
func TestRefusedChangeOfBothWays(t *testing.T) {
	t.Parallel()
	for _, first := range []string{"read", "undone write"} {
		t.Run(first, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				const commit = 100 * time.Millisecond
				store := new(fullStore)
				w := startProbes(t, 2, cajun.WithState(slowStore(store.wrap(memstate.New()), commit)))
				ctx := testContext(t)
				shop := w.counterOn(0, 0, "shop")
				root := w.counterOn(0, 0, "root")
				far := w.counterOn(0, 1, "far")
				before := int64(-1)
				after := int64(-1) // what the latest run has seen
				w.on("undone", func(ctx context.Context, self *cajun.Self) error {
					r, err := counterFrom(self, key(shop)).AddOnce(ctx, &probev1.AddRequest{})
					before = r.GetSum()
					if err != nil {
						return err
					}
					return errRehearsed
				})
				w.on("both", func(ctx context.Context, self *cajun.Self) error {
					before = -1
					after = -1
					if first == "read" {
						r, err := counterFrom(self, key(shop)).Get(cajun.WithLevel(ctx, guarantee.AtLeastOnce), &probev1.GetRequest{})
						before = r.GetSum()
						if err != nil {
							return err
						}
					} else if _, err := counterFrom(self, "agent").AddOnce(ctx, &probev1.AddRequest{Script: "undone"}); err == nil {
						t.Error("the agent has returned no error")
					}
					<-time.After(3 * commit)
					_, err := counterFrom(self, key(far)).AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "through"})
					return err
				})
				w.on("through", func(ctx context.Context, self *cajun.Self) error {
					for range 2 { // the first call may find the actor with the refused change
						r, err := counterFrom(self, key(shop)).AddOnce(ctx, &probev1.AddRequest{Amount: 1})
						after = r.GetSum() - 1
						if err == nil {
							return nil
						}
					}
					return nil
				})
				store.full.Store(true)
				change := async(func() (*probev1.AddReply, error) { return shop.Add(ctx, &probev1.AddRequest{Amount: 7}) })
				synctest.Wait() // the change is on its way to the store
				paid := async(func() (*probev1.AddReply, error) {
					return root.AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "both"})
				})
				if got := receive(t, "the result of the change", change); got.err == nil {
					t.Error("the change was stored, although the store is full")
				}
				store.full.Store(false)
				if first == "read" { // so the actor is free, and a later change gets the version of the refused one
					if _, err := shop.AddOnce(ctx, &probev1.AddRequest{Amount: 100}); err != nil {
						t.Error(err)
					}
				}
				if got := receive(t, "the result of the transaction", paid); got.err != nil {
					t.Error(got.err)
				}
				if before != after {
					t.Errorf("the transaction has seen the sum %d, and then %d", before, after)
				}
			})
		})
	}
}

// lateStore delays each commit by the present pause.
type lateStore struct {
	pause atomic.Int64
}

func (s *lateStore) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Commit: s.commit})
}

func (s *lateStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	<-time.After(time.Duration(s.pause.Load()))
	return next(ctx, commits)
}

// TestLateStorer checks a transaction that another node stores after the root's node has stopped waiting. It must have its effect
// once.
func TestLateStorer(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		store := new(lateStore)
		w := startProbes(t, 2, cajun.WithState(store.wrap(memstate.New())))
		ctx := testContext(t)
		root := w.counterOn(0, 0, "root")
		shop := w.counterOn(0, 1, "shop")
		w.chain("pay", step{shop, &probev1.AddRequest{Amount: 1}})
		store.pause.Store(int64(3 * time.Second))
		change := async(func() (*probev1.AddReply, error) { return shop.AddOnce(ctx, &probev1.AddRequest{Amount: 10}) })
		<-time.After(100 * time.Millisecond) // the transaction waits for this commit, and then for its own
		if _, err := root.Add(ctx, &probev1.AddRequest{Amount: 1, Script: "pay"}); err != nil {
			t.Error(err)
		}
		receive(t, "the result of the change", change)
		store.pause.Store(0)
		w.sumOf(t, root, 1)
		w.sumOf(t, shop, 11)
	})
}

// deafStore another node seals when it has stored a commit of the actor with this key. The old owner gets
// no answer.
type deafStore struct {
	inner state.Store
	key   atomic.Pointer[string]
}

func (s *deafStore) wrap(inner state.Store) state.Store {
	s.inner = inner
	return statetest.Wrap(inner, statetest.Hooks{Commit: s.commit})
}

func (s *deafStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	err := next(ctx, commits)
	key := s.key.Load()
	for _, c := range commits {
		if key != nil && c.Actor.Key == *key && err == nil && s.key.CompareAndSwap(key, nil) {
			seal := state.Seal{Shard: c.Actor.Shard, Fence: state.Fence{Epoch: c.Fence.Epoch + 1, Session: "other"}}
			return errors.Join(append(s.inner.Seal(ctx, []state.Seal{seal}), errRehearsed)...)
		}
	}
	return err
}

// TestUnknownCommitOfRoot makes the root's node lose the root's shard before it knows whether a transaction is stored. The called
// actor on another node must find that out, and show the stored state.
func TestUnknownCommitOfRoot(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		store := new(deafStore)
		w := startProbes(t, 2, cajun.WithState(store.wrap(memstate.New())))
		ctx := testContext(t)
		root := w.counterOn(0, 0, "root")
		shop := w.counterOn(0, 1, "shop")
		w.chain("pay", step{shop, &probev1.AddRequest{Amount: 1}})
		moving := key(root)
		store.key.Store(&moving)
		_, err := root.Add(ctx, &probev1.AddRequest{Amount: 1, Script: "pay"})
		wantOutcome(t, err, guarantee.MaybeExecuted)
		if r, err := shop.Get(ctx, &probev1.GetRequest{}); err != nil || r.GetSum() != 1 {
			t.Errorf("the called actor shows %v, %v, want the stored sum 1", r, err)
		}
	})
}

// fickleStore needs a second for the first commit after a call of begin, and refuses the next one
// because of another actor.
type fickleStore struct {
	left atomic.Int32
}

func (s *fickleStore) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Commit: s.commit})
}

func (s *fickleStore) begin() { s.left.Store(2) }

func (s *fickleStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	switch s.left.Add(-1) {
	case 1:
		<-time.After(time.Second)
	case 0:
		return &state.ConflictError{Actor: state.Actor{Key: "another"}}
	}
	return next(ctx, commits)
}

// TestRepeatOfAtomicallyBehindRefusal repeats the request to store a transaction of Atomically. The repeat waits for a later
// commit of the actor, which is refused. The function must not run again, because its transaction is stored.
func TestRepeatOfAtomicallyBehindRefusal(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		store := new(fickleStore)
		w := startProbes(t, 2, cajun.WithState(store.wrap(memstate.New())))
		ctx := testContext(t)
		shop := w.counterOn(0, 1, "shop")
		runs := 0
		store.begin()
		later := async(func() (*probev1.AddReply, error) {
			<-time.After(100 * time.Millisecond)
			return shop.AddOnce(ctx, &probev1.AddRequest{Amount: 10})
		})
		err := cajun.Atomically(ctx, w.Node(0), func(ctx context.Context) error {
			runs++
			_, err := shop.AddOnce(ctx, &probev1.AddRequest{Amount: 1})
			return err
		})
		if err = errors.Join(err, receive(t, "the later change", later).err); runs != 1 || err != nil {
			t.Errorf("the function has run %d times, and the result is %v", runs, err)
		}
		w.sumOf(t, shop, 11)
	})
}

// TestBusyRootLetsOlderPass checks that an older transaction soon gets an actor that many turns of one root change. These turns
// share a transaction, which must not go on with the next turn.
func TestBusyRootLetsOlderPass(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		const slow, turns = 500 * time.Millisecond, 4
		w := startProbes(t, 2, cajun.WithState(memstate.New()))
		w.Faults(link.Faults{Delay: 100 * time.Microsecond})
		ctx := testContext(t)
		shop := w.counterOn(0, 0, "shop")
		older := w.counterOn(0, 0, "older")
		ledger := w.counterOn(0, 1, "ledger")
		book := func(ctx context.Context, self *cajun.Self) error {
			_, err := counterFrom(self, key(ledger)).AddOnce(ctx, &probev1.AddRequest{Amount: 1})
			return err
		}
		w.on("book", func(ctx context.Context, self *cajun.Self) error {
			<-time.After(10 * time.Millisecond)
			return book(ctx, self)
		})
		w.on("book slowly", func(ctx context.Context, self *cajun.Self) error {
			if err := book(ctx, self); err != nil {
				return err
			}
			select {
			case <-time.After(slow):
			case <-ctx.Done():
			}
			return ctx.Err()
		})
		var took time.Duration
		w.on("book later", func(ctx context.Context, self *cajun.Self) error {
			if _, err := counterFrom(self, "first").AddOnce(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
				return err
			}
			<-time.After(50 * time.Millisecond)
			began := time.Now()
			err := book(ctx, self)
			took = time.Since(began)
			return err
		})
		var all sync.WaitGroup
		add := func(pid probev1cajun.CounterPid, script string) {
			all.Go(func() {
				if _, err := pid.AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: script}); err != nil {
					t.Error(err)
				}
			})
		}
		add(older, "book later")
		<-time.After(10 * time.Millisecond)
		add(shop, "book")
		<-time.After(time.Millisecond) // the next calls are in the mailbox when this turn ends
		for range turns {
			add(shop, "book slowly")
		}
		all.Wait()
		if took > slow/2 {
			t.Errorf("the older transaction has waited %v for the actor", took)
		}
		if runs := w.runsOf(key(shop)); runs != 1+turns+1 {
			t.Errorf("%d turns of the root ran %d times, want one that runs again", 1+turns, runs)
		}
		w.sumOf(t, ledger, 1+turns+1)
	})
}
