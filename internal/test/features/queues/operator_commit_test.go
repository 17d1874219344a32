package queues_test

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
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

// slowQueue is one queue on a node with a slowStore.
type slowQueue struct {
	cajun.Queue
	t     *testing.T
	node  *cajun.Node
	store *slowStore
	kind  string
	add   method

	mu       sync.Mutex
	attempts []int64
}

// newSlowQueue starts the node. Job 1 returns firstErr, and the others succeed.
func newSlowQueue(t *testing.T, r rules, firstErr error) *slowQueue {
	q := &slowQueue{t: t, store: new(slowStore)}
	p := newProgram(func(_ context.Context, job *queuesv1.Job) error {
		q.mu.Lock()
		defer q.mu.Unlock()
		q.attempts = append(q.attempts, job.GetNumber())
		if job.GetNumber() == 1 {
			return firstErr
		}
		return nil
	}, nil, r)

	q.node = neutral.Start(t, 1, p.host, cajun.WithState(q.store.open()), cajun.WithLogger(slog.New(slog.DiscardHandler))).Node(0)
	q.kind = p.kind.Name
	q.add = p.to(q.node, 0)
	q.Queue = cajun.QueueOf(q.add)
	return q
}

func (q *slowQueue) must(err error) {
	q.t.Helper()
	if err != nil {
		q.t.Fatal(err)
	}
}

// wantAttempts lets the queue work, and compares the jobs of all attempts.
func (q *slowQueue) wantAttempts(when string, want ...int64) {
	q.t.Helper()
	time.Sleep(10 * time.Second)
	q.mu.Lock()
	defer q.mu.Unlock()
	if !slices.Equal(q.attempts, want) {
		q.t.Fatalf("%s, the attempts are %v, want %v", when, q.attempts, want)
	}
}

// A workflow may have to store the begin of its first step. If a pause is stored before that, the step waits for Resume.
func TestPauseHoldsWorkflowThatHasNotAttempted(t *testing.T) {
	for _, version := range []uint32{0, 1} {
		t.Run(fmt.Sprint("version ", version), func(t *testing.T) {
			t.Parallel()
			bubble.Test(t, func(t *testing.T) {
				r := rules{queue: &cajun.QueueOptions{AtOnce: 3}, isProcess: true, version: version, prepares: 8 * commitTime}
				q := newSlowQueue(t, r, nil)
				due := time.Now().Add(time.Second)
				q.must(cajun.Schedule(t.Context(), q.add, job(1), cajun.Timer{Name: "once", At: due}))

				time.Sleep(time.Until(due) + r.prepares/2)
				q.must(q.Pause(t.Context()))
				q.wantAttempts("in the pause")

				q.must(q.Resume(t.Context()))
				q.wantAttempts("after Resume", 1)
			})
		})
	}
}

// If the removal of a failed job is not stored, that job stays first. So the next one must not have run.
func TestStrictQueueWaitsForOperatorsCommit(t *testing.T) {
	for name, c := range map[string]struct {
		failure error
		// prepare returns the request.
		prepare func(*slowQueue) func(context.Context) error
	}{
		"skip": {cajun.RetryIn(errAway, time.Hour), func(q *slowQueue) func(context.Context) error { return withoutResult(q.Skip) }},
		"discard": {cajun.Final(errAway), func(q *slowQueue) func(context.Context) error {
			var blocker cajun.DeadLetter
			for letter, err := range q.node.DeadLetters(q.t.Context(), q.kind) {
				q.must(err)
				blocker = letter
			}
			return func(ctx context.Context) error { return q.node.Discard(ctx, blocker) }
		}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			bubble.Test(t, func(t *testing.T) {
				q := newSlowQueue(t, rules{queue: &cajun.QueueOptions{StrictOrder: true}}, c.failure)
				q.must(q.Pause(t.Context()))
				q.must(q.add(t.Context(), job(1)))
				q.must(q.add(t.Context(), job(2)))
				q.must(q.Resume(t.Context()))
				q.wantAttempts("at first", 1)

				// The end of another commit makes the actor look at its queue, while the request waits for its own.
				remove := c.prepare(q)
				var other sync.WaitGroup
				other.Go(func() {
					if err := q.add(t.Context(), job(3)); err != nil {
						t.Error(err)
					}
					time.Sleep(commitTime / 4)
					q.store.isFull.Store(true)
				})
				time.Sleep(commitTime / 2)
				err := remove(t.Context())
				other.Wait()
				if err == nil {
					t.Fatal("the request succeeded with a full store")
				}
				q.store.isFull.Store(false)
				q.wantAttempts("after the failed request", 1)

				q.must(remove(t.Context()))
				q.wantAttempts("after the stored request", 1, 2, 3)
			})
		})
	}
}
