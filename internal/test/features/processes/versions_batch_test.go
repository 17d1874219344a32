package processes

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// This file tests the jobs of a queue that share turns and commits, and the code that runs before its start is stored.

const batchCommitTime = 10 * time.Millisecond

// rowStore knows which rows it has, and lets commits fail.
type rowStore struct {
	mu sync.Mutex
	// rows has the names that each row stands for. Only a pack has several.
	rows    map[string][]string
	commits int
	// fault returns the error of a commit, and whether it is stored all the same. It may be nil.
	fault func(number int, c state.Commit) (isStored bool, _ error)
}

func (s *rowStore) open() state.Store {
	return statetest.Wrap(memstate.New(), statetest.Hooks{Commit: s.commit})
}

func (s *rowStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	time.Sleep(batchCommitTime)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.commits++
	var fault error
	if s.fault != nil {
		var isStored bool
		isStored, fault = s.fault(s.commits, commits[0])
		if fault != nil && !isStored {
			return fault
		}
	}
	if err := next(ctx, commits); err != nil {
		return err
	}

	for _, c := range commits {
		for _, name := range c.Delete {
			delete(s.rows, name)
		}
		for _, row := range c.Put {
			s.rows[row.Name] = namesIn(ctx, row)
		}
	}
	return fault
}

// namesIn returns the names of the tasks in a row.
func namesIn(ctx context.Context, row state.Row) (names []string) {
	for task := range journal.ReadTasks(ctx, nil, state.Actor{}, state.Snapshot{Rows: []state.Row{row}}, "") {
		names = append(names, task.Row)
	}
	return names
}

// setFault sets the fault, and counts commits from 1 again.
func (s *rowStore) setFault(fault func(int, state.Commit) (bool, error)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.fault = fault
	s.commits = 0
}

// count returns the number of the rows whose names have this prefix and suffix.
func (s *rowStore) count(prefix, suffix string) (n int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, names := range s.rows {
		for _, name := range names {
			if strings.HasPrefix(name, prefix) && strings.HasSuffix(name, suffix) {
				n++
			}
		}
	}
	return n
}

// queuedJobs is a cluster whose one actor has jobs. The request of each is its number.
type queuedJobs struct {
	*harness.World
	store   *rowStore
	program cajun.Option

	mu sync.Mutex
	// attempts counts those of each step. most is the highest value of running.
	attempts      map[string]int
	running, most int
}

// withJobs runs a test whose jobs have this code. Their method has a queue, unless atOnce is 0.
func withJobs(t *testing.T, atOnce int, job func(f *queuedJobs, p *process, n int) error, test func(f *queuedJobs)) {
	bubble.Test(t, func(t *testing.T) {
		f := &queuedJobs{store: &rowStore{rows: make(map[string][]string)}, attempts: make(map[string]int)}
		options := cajun.MethodOptions{Version: 1, OldestVersion: 1}
		if atOnce > 0 {
			options.Queue = &cajun.QueueOptions{AtOnce: atOnce}
		}
		f.program = cajun.HostWithState(versionedKind, newOrder, cajun.Handle(versionedSignal, (*order).Count),
			cajun.HandleProcess(cajun.NewOneWay[*wrappedString](versionedKind, "Fulfil", options), func(p *process, req *wrappedString) error {
				n, _ := strconv.Atoi(req.GetValue())
				return job(f, p, n)
			}))
		f.World = harness.Start(t, 0, cajun.WithState(f.store.open()), harness.Quiet(),
			cajun.WithProcessReplay(false))
		f.Add(f.program)
		test(f)
	})
}

func (f *queuedJobs) order() versionedPid { return versionedOrder(f.Client(), "a") }

func (f *queuedJobs) queue() cajun.Queue { return cajun.QueueOf(f.order().Fulfil) }

func (f *queuedJobs) start(n int) {
	f.Helper()
	f.Must(f.order().Fulfil(f.Context(), wrapperspb.String(strconv.Itoa(n))))
}

// fill pauses the queue, and adds jobs to it.
func (f *queuedJobs) fill(jobs int) {
	f.Helper()
	f.Must(f.queue().Pause(f.Context()))
	for n := range jobs {
		f.start(n)
	}
	time.Sleep(time.Second)
	f.store.setFault(nil)
}

// resume lets the queue go on, also if the commit of that fails.
func (f *queuedJobs) resume() {
	f.Helper()
	if err := f.queue().Resume(f.Context()); err != nil {
		f.Must(f.queue().Resume(f.Context()))
	}
}

// step is a Step of job n that takes a second.
func (f *queuedJobs) step(p *process, what string, n int) error {
	name := fmt.Sprint(what, " ", n)
	return p.Step(name, func(context.Context, string) error {
		if f.store.count("s/", name) == 0 {
			f.Errorf("%s runs before its begin is stored", name)
		}
		f.mu.Lock()
		f.attempts[name]++
		f.running++
		f.most = max(f.most, f.running)
		f.mu.Unlock()

		time.Sleep(time.Second)
		f.mu.Lock()
		defer f.mu.Unlock()
		f.running--
		return nil
	})
}

func oneStep(f *queuedJobs, p *process, n int) error { return f.step(p, "work", n) }

func (f *queuedJobs) attemptsOf(what string, n int) int {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.attempts[fmt.Sprint(what, " ", n)]
}

// awaitEnds checks after some time that no job is left.
func (f *queuedJobs) awaitEnds() {
	f.Helper()
	time.Sleep(time.Minute)
	status, err := f.queue().Status(f.Context())
	f.Must(err)
	if left := f.store.count("p/", ""); status.Length > 0 || left > 0 {
		f.Fatalf("the queue is %+v, and the store has %d processes", status, left)
	}
}

// wantEachOnce checks that all jobs end after one attempt of oneStep, and that so many have run at once.
func (f *queuedJobs) wantEachOnce(jobs, atOnce int) {
	f.Helper()
	f.awaitEnds()
	for n := range jobs {
		if got := f.attemptsOf("work", n); got != 1 {
			f.Errorf("job %d has had %d attempts", n, got)
		}
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.most != atOnce {
		f.Errorf("%d jobs have run at once, want %d", f.most, atOnce)
	}
}

// The writes of these jobs need several shared turns.
func TestLargeBatch(t *testing.T) {
	withJobs(t, 100, oneStep, func(f *queuedJobs) {
		f.fill(200)
		f.resume()
		f.wantEachOnce(200, 100)
	})
}

func TestBatchAfterFailedCommit(t *testing.T) {
	for name, fault := range map[string]struct {
		isStored bool
		err      error
	}{"refused": {false, state.ErrFull}, "lost": {false, statetest.ErrUnknown}, "unconfirmed": {true, statetest.ErrUnknown}} {
		for failing := 1; failing <= 4; failing++ {
			t.Run(fmt.Sprint(name, " ", failing), func(t *testing.T) {
				withJobs(t, 8, oneStep, func(f *queuedJobs) {
					f.fill(32)
					hasFailed := false
					f.store.setFault(func(number int, _ state.Commit) (bool, error) {
						if number != failing {
							return true, nil
						}
						hasFailed = true
						return fault.isStored, fault.err
					})
					f.resume()
					f.wantEachOnce(32, 8)
					f.store.setFault(nil)
					if !hasFailed {
						f.Error("no commit has failed")
					}
				})
			})
		}
	}
}

// The cancellation comes while the begins of the first jobs are on their way, or while their steps run.
func TestCancelInBatch(t *testing.T) {
	job := func(f *queuedJobs, p *process, n int) error {
		p.Compensate(func(p *process) error { return f.step(p, "undo", n) })
		if err := f.step(p, "work", n); err != nil {
			return err
		}
		return f.step(p, "finish", n)
	}
	for _, after := range []time.Duration{batchCommitTime / 2, time.Second, time.Second + batchCommitTime*3/2} {
		t.Run(after.String(), func(t *testing.T) {
			withJobs(t, 8, job, func(f *queuedJobs) {
				f.fill(16)
				f.resume()
				time.Sleep(after)
				f.Must(cajun.Cancel(f.Context(), f.order().Fulfil))
				time.Sleep(time.Millisecond)
				var before []int
				for n := range 8 {
					before = append(before, f.attemptsOf("work", n)+f.attemptsOf("finish", n))
				}

				f.awaitEnds()
				for n := range 16 {
					forward, undone := f.attemptsOf("work", n)+f.attemptsOf("finish", n), f.attemptsOf("undo", n)
					wantForward, wantUndone := 2, 0
					if n < 8 {
						wantForward, wantUndone = before[n], 1
					}
					if forward != wantForward || undone != wantUndone {
						f.Errorf("job %d has had %d steps and %d compensations, want %d and %d", n, forward, undone, wantForward, wantUndone)
					}
				}
			})
		})
	}
}

// The drain begins during the commit of the first begins, during the steps, and during the commit of their ends.
func TestMoveInBatch(t *testing.T) {
	for _, after := range []time.Duration{batchCommitTime / 2, time.Second / 2, time.Second + batchCommitTime*3/2} {
		t.Run(after.String(), func(t *testing.T) {
			withJobs(t, 8, oneStep, func(f *queuedJobs) {
				f.fill(32)
				f.Add(f.program)
				time.Sleep(time.Minute)
				owner := f.Node(f.Owner(f.order()))
				f.resume()
				time.Sleep(after)

				ctx, cancel := context.WithTimeout(f.Context(), time.Minute)
				defer cancel()
				f.Must(owner.Drain(ctx))
				f.wantEachOnce(32, 8)
			})
		})
	}
}

// The results are too large for a shared turn together, for a row, and for the store.
func TestLargeResultsInBatch(t *testing.T) {
	sizes := []int{10, 60 << 10, 60 << 10, 60 << 10, 300 << 10, 10, 5 << 20}
	job := func(f *queuedJobs, p *process, n int) error {
		result, err := cajun.Step(p, "large", func(context.Context, string) ([]byte, error) { return make([]byte, sizes[n]), nil })
		if err != nil {
			return err
		}
		if err := f.step(p, "work", n); err != nil {
			return err
		}
		p.Sleep("replay", time.Second)
		return f.step(p, fmt.Sprint("size ", len(result)), n)
	}
	withJobs(t, 8, job, func(f *queuedJobs) {
		f.fill(len(sizes))
		f.resume()
		f.awaitEnds()
		for n, size := range sizes {
			want := 1
			if n == len(sizes)-1 {
				want = 0
			}
			if got := f.attemptsOf(fmt.Sprint("size ", size), n); got != want {
				f.Errorf("job %d has had its result %d times, want %d", n, got, want)
			}
		}
	})
}

func TestSlowCodeBlocksNoStart(t *testing.T) {
	job := func(f *queuedJobs, p *process, n int) error {
		time.Sleep(10 * time.Second)
		return oneStep(f, p, n)
	}
	withJobs(t, 2, job, func(f *queuedJobs) {
		f.start(0)
		began := time.Now()
		f.start(1)
		if took := time.Since(began); took > 3*batchCommitTime {
			f.Errorf("the start has taken %v", took)
		}
		f.wantEachOnce(2, 2)
	})
}

// The second process begins early, because the end of the first one is staged. That end is refused, and the actor is loaded again before the
// second one comes to its step.
func TestEarlyRunEndsWithItsCommit(t *testing.T) {
	job := func(f *queuedJobs, p *process, n int) error {
		time.Sleep(5 * batchCommitTime)
		return p.Step("work", func(context.Context, string) error {
			if got := f.store.count("p/", ""); n == 1 && got != 1 {
				f.Errorf("the second process runs while the store has %d", got)
			}
			f.mu.Lock()
			defer f.mu.Unlock()
			f.attempts[fmt.Sprint("work ", n)]++
			return nil
		})
	}
	withJobs(t, 0, job, func(f *queuedJobs) {
		until := time.Now().Add(5 * time.Second)
		f.store.setFault(func(_ int, c state.Commit) (bool, error) {
			endsProcess := slices.ContainsFunc(c.Delete, func(name string) bool { return strings.HasPrefix(name, "p/") })
			if endsProcess && time.Now().Before(until) {
				return false, state.ErrFull
			}
			return true, nil
		})
		f.start(0)
		f.start(1)
		time.Sleep(time.Minute)
		if first, second := f.attemptsOf("work", 0), f.attemptsOf("work", 1); first != 1 || second != 1 {
			f.Errorf("the processes have had %d and %d attempts", first, second)
		}
	})
}

// Code that crashes a node before its start is stored leaves no trace, so the next owner must not run it early.
func TestNoEarlyRunAfterCrash(t *testing.T) {
	job := func(f *queuedJobs, p *process, n int) error {
		isStored := f.store.count("p/", "") == 1
		return f.step(p, fmt.Sprint("stored ", isStored), n)
	}
	withJobs(t, 8, job, func(f *queuedJobs) {
		f.start(0)
		f.awaitEnds()
		f.Kill(0)
		f.Add(f.program)
		f.start(1)
		f.awaitEnds()
		if f.attemptsOf("stored false", 0) != 1 || f.attemptsOf("stored true", 1) != 1 {
			f.Errorf("the steps are %v", f.attempts)
		}
	})
}
