package processes

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// commitTime is how long a commit of a countingStore takes.
const commitTime = time.Millisecond

// countingStore counts the stored commits of orders, and those among them that end a process.
type countingStore struct {
	commits, ends atomic.Int64
	last          atomic.Pointer[state.Commit]
}

func (s *countingStore) open() state.Store {
	return statetest.Wrap(memstate.New(), statetest.Hooks{Commit: s.commit})
}

func (s *countingStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	time.Sleep(commitTime)
	err := next(ctx, commits)
	for _, c := range commits {
		if err == nil && c.Actor.Shard.Kind == orders.Name {
			s.commits.Add(1)
			s.last.Store(&c)
			s.ends.Add(int64(min(len(c.DeletePrefixes), 1)))
		}
	}
	return err
}

// startCounted starts a process on one node that runs it as in production.
func startCounted(t *testing.T, store *countingStore, f func(*process) error) (*harness.World, cajun.Pid) {
	t.Helper()
	return startOne(t, f, cajun.WithProcessReplay(false), cajun.WithState(store.open()))
}

func TestThreeStepsNeedFourCommits(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		store := new(countingStore)
		before := make(chan int64, 3)
		c, pid := startCounted(t, store, func(p *process) error {
			for _, name := range []string{"flight", "hotel", "car"} {
				if err := p.Step(name, func(context.Context, string) error { before <- store.commits.Load(); return nil }); err != nil {
					return err
				}
			}
			return nil
		})
		if got := []int64{<-before, <-before, <-before}; !slices.Equal(got, []int64{1, 2, 3}) {
			t.Errorf("the steps began after %v commits, but each needs the start and all results before it", got)
		}
		harness.Until(t, time.Minute, "the end", func() bool { return store.ends.Load() == 1 })
		time.Sleep(time.Second)
		if store.commits.Load() != 4 {
			t.Errorf("the process has made %d commits", store.commits.Load())
		}
		r, err := extend.Engine(c.Client()).Admin().GetActor(t.Context(), &adminv1.GetActorRequest{Kind: orders.Name, Key: pid.Key()})
		if err != nil || len(r.GetProcesses()) != 1 || len(r.GetProcesses()[0].GetSteps()) != 3 {
			t.Errorf("the record of the process lacks a step: %v, %v", r.GetProcesses(), err)
		}
	})
}

// TestHeldResultIsStored goes on after a step in each way that is not the end of the process. The step must not run again.
func TestHeldResultIsStored(t *testing.T) {
	t.Parallel()
	for name, goOn := range map[string]func(*process) error{
		"error":     func(*process) error { return errors.New("not now") },
		"panic":     func(*process) error { panic("not now") },
		"sleep":     func(p *process) error { p.Sleep("pause", 30*time.Second); return nil },
		"slow code": func(*process) error { time.Sleep(time.Second); return nil },
	} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				store := new(countingStore)
				outside := newServices()
				passed := make(chan struct{})
				c, pid := startCounted(t, store, func(p *process) error {
					if err := outside.note(p, "charge"); err != nil {
						return err
					}
					if outside.call("code", "") == 1 {
						close(passed)
					} else if name != "sleep" { // a replay has to come to the stored sleep
						return setEnd(p, true)
					}
					if err := goOn(p); err != nil {
						return err
					}
					return setEnd(p, true)
				})
				<-passed
				time.Sleep(5 * commitTime)
				if name == "slow code" {
					time.Sleep(10 * time.Millisecond)
				}
				c.Crash(0)
				await(t, pid, "end")
				if outside.count("charge") != 1 {
					t.Errorf("the step has run %d times", outside.count("charge"))
				}
			})
		})
	}
}

// TestResultIsNotHeldBesideStep ends a branch while the step of another one still runs. Its result must not wait for the end of that step.
func TestResultIsNotHeldBesideStep(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		outside := newServices()
		c, pid := startCounted(t, new(countingStore), func(p *process) error {
			return errors.Join(cajun.All(p, "both", 0, func(p *process) error { return outside.slow(p, "send", 10*time.Second) },
				func(p *process) error { return outside.note(p, "charge") }), setEnd(p, true))
		})
		harness.Until(t, time.Minute, "the charge", func() bool { return outside.count("charge") == 1 })
		time.Sleep(2 * commitTime)
		c.Crash(0)
		await(t, pid, "end")
		outside.want(t, 0, map[string]int{"charge": 1, "send": 1})
	})
}

// TestResultIsNotHeldAfterCrash has code that kills its node right behind a step, twice.
func TestResultIsNotHeldAfterCrash(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		store := new(countingStore)
		outside := newServices()
		passed := make(chan struct{})
		killed := make(chan struct{})
		var mu sync.Mutex
		keys := make(map[string]bool)
		c, pid := startCounted(t, store, func(p *process) error {
			if err := p.Step("charge", func(_ context.Context, key string) error {
				mu.Lock()
				defer mu.Unlock()
				keys[key] = outside.call("charge", key) > 0
				return nil
			}); err != nil {
				return err
			}
			if outside.call("code", "") <= 2 {
				passed <- struct{}{}
				<-killed
			}
			return setEnd(p, true)
		})
		for range 2 {
			<-passed
			c.Kill(0)
			killed <- struct{}{}
			c.Restart(0)
		}
		await(t, pid, "end")
		synctest.Wait()
		if got := fmt.Sprint(outside.count("charge"), " times with ", len(keys), " key"); got != "2 times with 1 key" {
			t.Errorf("the step has run %s", got)
		}
	})
}

// TestOperatorsSeeHeldStep asks for the steps before the commit. The step has had its effect.
func TestOperatorsSeeHeldStep(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		store := new(countingStore)
		passed := make(chan struct{})
		seen := make(chan struct{})
		defer close(seen)
		c, pid := startCounted(t, store, func(p *process) error {
			err := newServices().note(p, "charge")
			close(passed)
			<-seen
			return err
		})
		<-passed
		r, err := extend.Engine(c.Node(0)).Admin().GetActor(t.Context(), &adminv1.GetActorRequest{Kind: orders.Name, Key: pid.Key()})
		if err != nil || len(r.GetProcesses()) != 1 || len(r.GetProcesses()[0].GetSteps()) != 1 || store.commits.Load() != 1 {
			t.Errorf("after %d commits, the processes are %v, %v", store.commits.Load(), r.GetProcesses(), err)
		}
	})
}

// TestLongStepIsSlow asks for the slow steps at the end of a short step and of a long one.
func TestLongStepIsSlow(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		ends := make(chan struct{})
		seen := make(chan struct{})
		defer close(seen)
		c, _ := startCounted(t, new(countingStore), func(p *process) error {
			for _, d := range []time.Duration{time.Second, 2 * time.Minute} {
				if err := p.Step(d.String(), func(context.Context, string) error {
					time.Sleep(d)
					ends <- struct{}{}
					<-seen
					return nil
				}); err != nil {
					return err
				}
			}
			return nil
		})
		for _, want := range []string{"", "2m0s"} {
			<-ends
			r, err := extend.Engine(c.Node(0)).Admin().ListFailingMessages(t.Context(), new(adminv1.ListFailingMessagesRequest))
			got := ""
			for _, s := range r.GetSlowSteps() {
				got += s.GetStep()
			}
			if err != nil || got != want {
				t.Errorf("the slow steps are %q, %v; want %q", got, err, want)
			}
			seen <- struct{}{}
		}
	})
}

// TestDrainStoresHeldStep drains a shard with so little time that it cancels the run before the held result is due.
func TestDrainStoresHeldStep(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		store := new(countingStore)
		outside := newServices()
		passed := make(chan struct{}, 2)
		c, pid := startCounted(t, store, func(p *process) error {
			if err := outside.note(p, "charge"); err != nil {
				return err
			}
			passed <- struct{}{}
			time.Sleep(time.Second)
			return setEnd(p, true)
		})
		<-passed
		ctx, cancel := context.WithTimeout(t.Context(), 8*time.Millisecond)
		defer cancel()
		last := store.last.Load()
		engine.PartsOf(extend.Engine(c.Node(0))).Actors().Drain(ctx, last.Actor.Shard, last.Fence.Epoch)
		c.Crash(0)
		await(t, pid, "end")
		if outside.count("charge") != 1 {
			t.Errorf("the step has run %d times", outside.count("charge"))
		}
	})
}
