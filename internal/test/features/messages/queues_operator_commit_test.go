package messages

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// This file tests what jobs do while the request of an operator is being committed.

const commitTime = 100 * time.Millisecond

// slowStore takes commitTime for each commit, and can refuse it after that.
type slowStore struct {
	isFull atomic.Bool
}

func (s *slowStore) open() state.Store {
	return statetest.Wrap(memstate.New(), statetest.Hooks{Commit: s.commit})
}

func (s *slowStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	time.Sleep(commitTime)
	if s.isFull.Load() {
		return state.ErrFull
	}
	return next(ctx, commits)
}

// slowClerk is a clerk with one queue, on a node with a slowStore.
type slowClerk struct {
	*harness.World
	queue cajun.Queue
	node  *cajun.Node
	store *slowStore
	kind  string
	add   jobMethod

	mu       sync.Mutex
	attempts []int64
}

// startSlowClerk starts the node. Job 1 returns firstErr, and the others succeed.
func startSlowClerk(t *testing.T, r rules, firstErr error) *slowClerk {
	w := &slowClerk{store: new(slowStore)}
	p := newClerkProgram(func(_ context.Context, job *queuesv1.Job) error {
		w.mu.Lock()
		defer w.mu.Unlock()
		w.attempts = append(w.attempts, job.GetNumber())
		if job.GetNumber() == 1 {
			return firstErr
		}
		return nil
	}, nil, r)

	w.World = harness.Start(t, 1, p.host, cajun.WithState(w.store.open()), harness.Quiet())
	w.node = w.Node(0)
	w.kind = p.kind.Name
	w.add = p.to(w.node, 0)
	w.queue = cajun.QueueOf(w.add)
	return w
}

// wantAttempts lets the queue work, and compares the jobs of all attempts.
func (w *slowClerk) wantAttempts(when string, want ...int64) {
	w.Helper()
	time.Sleep(10 * time.Second)
	w.mu.Lock()
	defer w.mu.Unlock()
	if !slices.Equal(w.attempts, want) {
		w.Fatalf("%s, the attempts are %v, want %v", when, w.attempts, want)
	}
}

// A workflow may have to store the begin of its first step. If a pause is stored before that, the step waits for Resume.
func TestPauseHoldsWorkflowThatHasNotAttempted(t *testing.T) {
	for _, version := range []uint32{0, 1} {
		t.Run(fmt.Sprint("version ", version), func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				r := rules{queue: &cajun.QueueOptions{AtOnce: 3}, isProcess: true, version: version, prepares: 8 * commitTime}
				w := startSlowClerk(t, r, nil)
				due := time.Now().Add(time.Second)
				w.Must(cajun.Schedule(t.Context(), w.add, job(1), cajun.Timer{Name: "once", At: due}))

				time.Sleep(time.Until(due) + r.prepares/2)
				w.Must(w.queue.Pause(t.Context()))
				w.wantAttempts("in the pause")

				w.Must(w.queue.Resume(t.Context()))
				w.wantAttempts("after Resume", 1)
			})
		})
	}
}

// If the removal of a failed job is not stored, that job stays first. So the next one must not have run.
func TestStrictQueueWaitsForOperatorsCommit(t *testing.T) {
	for name, c := range map[string]struct {
		failure error
		// prepare returns the request.
		prepare func(*slowClerk) func(context.Context) error
	}{
		"skip": {cajun.RetryIn(errAway, time.Hour), func(w *slowClerk) func(context.Context) error { return withoutResult(w.queue.Skip) }},
		"discard": {cajun.Final(errAway), func(w *slowClerk) func(context.Context) error {
			var blocker cajun.DeadLetter
			for letter, err := range w.node.DeadLetters(w.TB.Context(), w.kind) {
				w.Must(err)
				blocker = letter
			}
			return func(ctx context.Context) error { return w.node.Discard(ctx, blocker) }
		}},
	} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				w := startSlowClerk(t, rules{queue: &cajun.QueueOptions{StrictOrder: true}}, c.failure)
				w.Must(w.queue.Pause(t.Context()))
				w.Must(w.add(t.Context(), job(1)))
				w.Must(w.add(t.Context(), job(2)))
				w.Must(w.queue.Resume(t.Context()))
				w.wantAttempts("at first", 1)

				// The end of another commit makes the actor look at its queue, while the request waits for its own.
				remove := c.prepare(w)
				var other sync.WaitGroup
				other.Go(func() {
					if err := w.add(t.Context(), job(3)); err != nil {
						t.Error(err)
					}
					time.Sleep(commitTime / 4)
					w.store.isFull.Store(true)
				})
				time.Sleep(commitTime / 2)
				err := remove(t.Context())
				other.Wait()
				if err == nil {
					t.Fatal("the request succeeded with a full store")
				}
				w.store.isFull.Store(false)
				w.wantAttempts("after the failed request", 1)

				w.Must(remove(t.Context()))
				w.wantAttempts("after the stored request", 1, 2, 3)
			})
		})
	}
}
