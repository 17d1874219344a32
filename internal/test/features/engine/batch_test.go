package engine_test

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// ledgerStore counts the commits of one actor, and can refuse one.
type ledgerStore struct {
	mu     sync.Mutex
	key    string
	count  int
	refuse bool // refuse the next commit
}

func (s *ledgerStore) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Commit: s.commit})
}

func (s *ledgerStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	s.mu.Lock()
	i := slices.IndexFunc(commits, func(c state.Commit) bool { return c.Actor.Key == s.key })
	refuse := i >= 0 && s.refuse
	if i >= 0 {
		s.count++
		s.refuse = false
	}
	s.mu.Unlock()
	if refuse {
		return &state.ConflictError{Actor: commits[i].Actor}
	}
	return next(ctx, commits)
}

// watch counts the commits of an actor from now on. With refuse, the first one fails.
func (s *ledgerStore) watch(key string, refuse bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.key = key
	s.count = 0
	s.refuse = refuse
}

func (s *ledgerStore) commits() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.count
}

// inBatches runs a test twice: with an actor on the caller's node, and with an actor on another node.
func inBatches(t *testing.T, f func(t *testing.T, w *probes, store *ledgerStore, pid probev1cajun.CounterPid)) {
	t.Parallel()
	for owner, name := range []string{"local", "remote"} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				store := new(ledgerStore)
				w := startProbes(t, 2, cajun.WithState(store.wrap(memstate.New())))
				f(t, w, store, w.counterOn(0, owner, "a"))
			})
		})
	}
}

type addCall = func() (*probev1.AddReply, error)

// queued makes calls while an earlier turn of the actor waits, so that their turns can share a commit. The answer of
// the earlier turn is the first result.
func queued(t *testing.T, w *probes, store *ledgerStore, pid probev1cajun.CounterPid, refuse bool, calls ...addCall) (answers []<-chan answer[*probev1.AddReply]) {
	t.Helper()
	door := w.hold("door")
	for _, call := range append([]addCall{func() (*probev1.AddReply, error) {
		return pid.AddOnce(testContext(t), &probev1.AddRequest{Amount: 1, Script: "door"})
	}}, calls...) {
		answers = append(answers, async(call))
		synctest.Wait()
	}
	store.watch(key(pid), refuse)
	door.release()
	return answers
}

// TestQueuedTurnsShareACommit checks that queued turns share a commit, and that each call gets its own reply. A
// repeated call gets the stored reply, also after the actor was loaded again.
func TestQueuedTurnsShareACommit(t *testing.T) {
	inBatches(t, func(t *testing.T, w *probes, store *ledgerStore, pid probev1cajun.CounterPid) {
		w.on("fail", func(context.Context, *cajun.Self) error { return errRehearsed })
		label := map[string]int64{"l": 1}
		keyed := func() (*probev1.AddReply, error) {
			return pid.AddOnce(cajun.WithIdempotencyKey(testContext(t), "mine"), &probev1.AddRequest{Amount: 1, Labels: label})
		}
		answers := queued(t, w, store, pid, false,
			func() (*probev1.AddReply, error) {
				return pid.Add(testContext(t), &probev1.AddRequest{Amount: 1, Labels: label})
			},
			keyed,
			func() (*probev1.AddReply, error) {
				return pid.AddOnce(testContext(t), &probev1.AddRequest{Amount: 1, Script: "fail"})
			},
			func() (*probev1.AddReply, error) { return pid.Get(testContext(t), &probev1.GetRequest{}) })
		for i, want := range []int64{1, 2, 3, 0, 3} {
			if got := receive(t, "an answer", answers[i]); got.value.GetSum() != want || (got.err != nil) != (i == 3) {
				t.Errorf("reply %d: %v, %v", i, got.value, got.err)
			} else if i == 1 && got.value.GetByLabel()["l"] != 1 {
				t.Errorf("a later turn changed an earlier reply: %v", got.value)
			}
		}
		if n := store.commits(); n != 1 {
			t.Errorf("%d commits, want 1", n)
		}
		time.Sleep(10 * time.Second) // the actor leaves memory
		if r, err := keyed(); err != nil || r.GetSum() != 3 {
			t.Errorf("the repeated call returned %v, %v, want the first reply", r, err)
		}
		wantSum(t, pid, 3, 3)
	})
}

// TestCallersShareCommitsAgain checks that callers that call again after each reply keep sharing commits. Their calls
// must not split into one commit for the first caller and one for the others.
func TestCallersShareCommitsAgain(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		const callers, rounds = 4, 40
		store := new(ledgerStore)
		pid := startProbes(t, 1, cajun.WithState(store.wrap(slowStore(memstate.New(), time.Millisecond)))).counterOn(0, 0, "a")
		store.watch(key(pid), false)
		var all sync.WaitGroup
		for range callers {
			all.Go(func() {
				for range rounds {
					if _, err := pid.AddOnce(testContext(t), &probev1.AddRequest{Amount: 1}); err != nil {
						t.Error(err)
					}
				}
			})
		}
		all.Wait()
		if n := store.commits(); n > rounds*3/2 {
			t.Errorf("%d commits for %d rounds of calls, want at most %d", n, rounds, rounds*3/2)
		}
	})
}

// TestRefusedCommitFailsAllItsTurns checks that a refused commit fails all turns that share it, reads included.
func TestRefusedCommitFailsAllItsTurns(t *testing.T) {
	inBatches(t, func(t *testing.T, w *probes, store *ledgerStore, pid probev1cajun.CounterPid) {
		answers := queued(t, w, store, pid, true,
			func() (*probev1.AddReply, error) { return pid.Add(testContext(t), &probev1.AddRequest{Amount: 1}) },
			func() (*probev1.AddReply, error) { return pid.Get(testContext(t), &probev1.GetRequest{}) })
		for _, c := range answers[1:] {
			wantOutcome(t, receive(t, "an answer", c).err, guarantee.NotCommitted)
		}
		// The first call is EXACTLY_ONCE, so its node retries it.
		if got := receive(t, "the first answer", answers[0]); got.err != nil || got.value.GetSum() != 1 {
			t.Errorf("the first call returned %v, %v, want 1", got.value, got.err)
		}
		wantSum(t, pid, 1, 1)
	})
}

// TestCallsOfHandlersWaitForEarlierTurns checks that a call outside of the transaction waits until the earlier turns are stored. If
// they cannot be stored, the call is not made, and the turn of the handler is undone.
func TestCallsOfHandlersWaitForEarlierTurns(t *testing.T) {
	for _, refuse := range []bool{false, true} {
		t.Run(fmt.Sprint("refused ", refuse), func(t *testing.T) {
			inBatches(t, func(t *testing.T, w *probes, store *ledgerStore, pid probev1cajun.CounterPid) {
				stored := -1
				w.on("listen", func(context.Context, *cajun.Self) error { stored = store.commits(); return nil })
				w.on("tell", func(ctx context.Context, self *cajun.Self) error {
					_, err := echoOutside(ctx, self, "listener", "listen")
					if refuse {
						wantOutcome(t, err, guarantee.NotExecuted, "could not be stored")
						return nil
					}
					return err
				})
				answers := queued(t, w, store, pid, refuse, func() (*probev1.AddReply, error) {
					return pid.Add(testContext(t), &probev1.AddRequest{Amount: 1, Script: "tell"})
				})
				told := receive(t, "the answer", answers[1])
				if got := receive(t, "the first answer", answers[0]); got.err != nil {
					t.Error(got.err)
				}
				if refuse {
					wantOutcome(t, told.err, guarantee.NotCommitted)
					wantSum(t, pid, 1, 1)
				} else if told.err != nil || stored != 1 {
					t.Errorf("the caller got error %v; the called actor ran after %d commits, want 1", told.err, stored)
				}
			})
		})
	}
}

// TestRepliesDoNotWaitForLaterTurns checks that a reply waits neither for a slow turn behind it nor for a turn that
// panics.
func TestRepliesDoNotWaitForLaterTurns(t *testing.T) {
	inBatches(t, func(t *testing.T, w *probes, store *ledgerStore, pid probev1cajun.CounterPid) {
		slow := w.hold("slow")
		w.on("panic", func(context.Context, *cajun.Self) error { panic("ouch") })
		script := func(name string) addCall {
			return func() (*probev1.AddReply, error) {
				return pid.AddOnce(shortContext(t), &probev1.AddRequest{Amount: 1, Script: name})
			}
		}
		answers := queued(t, w, store, pid, false, script("slow"), script("panic"),
			func() (*probev1.AddReply, error) { return pid.Get(testContext(t), &probev1.GetRequest{}) })
		if got := receive(t, "the answer", answers[0]); got.err != nil || store.commits() != 1 {
			t.Errorf("the first call returned error %v after %d commits, want nil after 1", got.err, store.commits())
		}
		slow.release()
		if got := receive(t, "the slow answer", answers[1]); got.err != nil || got.value.GetSum() != 2 {
			t.Errorf("the slow call returned %v, %v, want 2", got.value, got.err)
		}
		if got := receive(t, "the failure", answers[2]); got.err == nil {
			t.Errorf("the call whose handler panicked returned %v and no error", got.value)
		}
		if got := receive(t, "the read", answers[3]); got.err != nil || got.value.GetSum() != 2 {
			t.Errorf("the read after the panic returned %v, %v, want 2", got.value, got.err)
		}
		wantSum(t, pid, 2, 2)
	})
}

// shortContext returns a context that ends soon, for calls that are retried without success.
func shortContext(t *testing.T) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Second)
	t.Cleanup(cancel)
	return ctx
}
