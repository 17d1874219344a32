package engine_test

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// wantSum checks the state of a counter.
func wantSum(t testing.TB, pid probev1cajun.CounterPid, sum, runs int64) {
	t.Helper()
	r, err := pid.Get(testContext(t), &probev1.GetRequest{})
	if err != nil || r.GetSum() != sum || r.GetRuns() != runs {
		t.Errorf("the sum is %d after %d runs (error %v), want %d after %d runs", r.GetSum(), r.GetRuns(), err, sum, runs)
	}
}

// TestFailedTurnsRestoreState checks that the changes of failed turns are undone, including map entries.
func TestFailedTurnsRestoreState(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		w.on("fail", func(context.Context, *cajun.Self) error { return errRehearsed })
		w.on("panic", func(context.Context, *cajun.Self) error { panic("ouch") })
		w.on("give up", func(ctx context.Context, _ *cajun.Self) error { <-ctx.Done(); return ctx.Err() })
		ctx := testContext(t)
		pid := w.counterOn(0, owner, "a")
		labels := map[string]int64{"x": 1, "y": 1}
		if _, err := pid.Add(ctx, &probev1.AddRequest{Amount: 7, Labels: labels}); err != nil {
			t.Fatal(err)
		}
		for _, script := range []string{"fail", "panic", "give up"} {
			for _, call := range []func(context.Context, *probev1.AddRequest) (*probev1.AddReply, error){pid.Add, pid.AddSure, pid.AddOnce} {
				short, cancel := context.WithTimeout(ctx, 50*time.Millisecond)
				if _, err := call(short, &probev1.AddRequest{Amount: 100, Script: script, Labels: labels}); err == nil {
					t.Errorf("the call with the script %q returned no error", script)
				}
				cancel()
				synctest.Wait()
				wantSum(t, pid, 7, 1)
			}
		}
		r, err := pid.Get(ctx, &probev1.GetRequest{Script: "scribble"})
		if connect.CodeOf(err) != connect.CodeFailedPrecondition {
			t.Errorf("a read that changes the state returned %v, %v, want FailedPrecondition", r, err)
		}
		wantSum(t, pid, 7, 1)
		if r, err = pid.Add(ctx, &probev1.AddRequest{Labels: labels}); err != nil || r.GetByLabel()["x"] != 2 || len(r.GetByLabel()) != 2 {
			t.Errorf("the labels are %v, %v, want x=2 and y=2", r, err)
		}
		// After a minute the actor has left memory, so the next read checks the stored state.
		harness.Pass(time.Minute)
		wantSum(t, pid, 7, 2)
	})
}

// TestStateSurvivesPassivation checks that an actor has its state again after it has left memory.
func TestStateSurvivesPassivation(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		w.followCounters()
		pid := w.counterOn(0, owner, "a")
		for i := range int64(5) {
			if _, err := pid.Add(testContext(t), &probev1.AddRequest{Amount: 1}); err != nil {
				t.Fatal(err)
			}
			time.Sleep(3 * time.Second) // longer than the idle timeout of two seconds
			synctest.Wait()
			if hooks := w.hooksOf(key(pid)); hooks[len(hooks)-1] != '-' {
				t.Errorf("the actor has not left memory; its hooks were %s", hooks)
			}
			wantSum(t, pid, i+1, i+1)
		}
	})
}

// TestStateSurvivesChangesOfOwner checks a counter while its nodes are killed, restarted and drained.
func TestStateSurvivesChangesOfOwner(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 3)
		ctx := testContext(t)
		pid := w.counterOn(0, 1, "a")
		sum := int64(0)
		add := func(what string) {
			t.Helper()
			sum++
			if _, err := pid.AddOnce(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
				t.Fatalf("the call %s failed: %v", what, err)
			}
			wantSum(t, pid, sum, sum)
		}
		add("at first")
		epoch, _ := w.Node(0).Cluster().Owner(pid)
		w.Kill(1)
		ctx = testContext(t)
		add("after the owner's death")
		w.Restart(1)
		ctx = testContext(t)
		add("after its restart")
		owner := w.Owner(pid)
		if owner > 0 {
			if err := w.Node(owner).Drain(testContext(t)); err != nil {
				t.Fatal(err)
			}
			ctx = testContext(t)
			add("after a drain")
			w.Restart(owner)
		}
		ctx = testContext(t)
		add("at last")
		if now, _ := w.Node(0).Cluster().Owner(pid); now.Epoch <= epoch.Epoch {
			t.Errorf("the epoch is %d, want more than the first epoch %d", now.Epoch, epoch.Epoch)
		}
		for i := range 3 {
			w.Kill(i)
		}
		w.Restart(0)
		pid = probev1cajun.NewCounterPid(w.Node(0), key(pid))
		ctx = testContext(t)
		add("after all have died")
	})
}

// TestStateTooLarge checks that a turn fails and is undone if its state is too large for a commit.
func TestStateTooLarge(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		pid := w.counterOn(0, owner, "a")
		for _, call := range []func(context.Context, *probev1.AddRequest) (*probev1.AddReply, error){pid.Add, pid.AddSure, pid.AddOnce} {
			_, err := call(ctx, &probev1.AddRequest{Amount: 1, Script: "grow"})
			wantOutcome(t, err, guarantee.NotCommitted, "too large", "undone")
			if connect.CodeOf(err) != connect.CodeResourceExhausted {
				t.Errorf("the error has the wrong code: %v", err)
			}
		}
		wantSum(t, pid, 0, 0)
	})
}

// TestUncertainCommits loses commits, loses their results, or delays them. EXACTLY_ONCE calls must succeed, and each
// must take effect once.
func TestUncertainCommits(t *testing.T) {
	t.Parallel()
	for _, fate := range []statetest.Fate{statetest.Lose, statetest.Hide, statetest.Late} {
		t.Run(fmt.Sprint(fate), func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				store := statetest.NewUnreliable(memstate.New(), nil)
				w := startProbes(t, 2, cajun.WithState(store.Store()))
				pid := w.counterOn(0, 1, "a")
				for i := range int64(4) {
					store.SetPlan(statetest.CommitScript(fate))
					if _, err := pid.AddOnce(testContext(t), &probev1.AddRequest{Amount: 1}); err != nil {
						t.Fatal(err)
					}
					store.SetPlan(nil)
					if r, err := pid.Get(testContext(t), &probev1.GetRequest{}); err != nil || r.GetSum() != i+1 {
						t.Errorf("the sum is %v, %v, want %d", r, err, i+1)
					}
				}
			})
		})
	}
}

// fencedStore lets another node seal the shard just before a commit. The store then refuses that commit, and all later commits and
// loads of the old owner.
type fencedStore struct {
	inner            state.Store
	fencesNextCommit atomic.Bool
}

func (s *fencedStore) wrap(inner state.Store) state.Store {
	s.inner = inner
	return statetest.Wrap(inner, statetest.Hooks{Commit: s.commit})
}

func (s *fencedStore) commit(ctx context.Context, cs []state.Commit, next statetest.CommitFunc) error {
	isFenced := s.fencesNextCommit.Swap(false)
	if isFenced {
		next := state.Fence{Epoch: cs[0].Fence.Epoch + 1, Session: "another"}
		errs := s.inner.Seal(ctx, []state.Seal{{Shard: cs[0].Actor.Shard, Fence: next}})
		if errs[0] != nil {
			return errs[0]
		}
	}
	return next(ctx, cs)
}

// TestFencedCommit checks a turn whose node has lost the shard before the commit. The outcome must allow that the
// turn is not stored, and no later read may return the refused state.
func TestFencedCommit(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		store := new(fencedStore)
		w := startProbes(t, 2, cajun.WithState(store.wrap(memstate.New())))
		pid := w.counterOn(0, 1, "a")
		store.fencesNextCommit.Store(true)
		_, err := pid.Add(testContext(t), &probev1.AddRequest{Amount: 1})
		if o := cajun.OutcomeOf(err); err == nil || o == guarantee.NotExecuted || o == guarantee.Answered {
			t.Errorf("the error has the wrong outcome %v: %v", o, err)
		}
		wantSum(t, pid, 0, 0)
		store.fencesNextCommit.Store(true)
		if _, err := pid.AddOnce(testContext(t), &probev1.AddRequest{Amount: 1}); err != nil {
			t.Errorf("the EXACTLY_ONCE call was not retried: %v", err)
		}
		wantSum(t, pid, 1, 1)
	})
}
