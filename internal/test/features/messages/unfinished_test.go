package messages

import (
	"context"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/queues/v1/queuesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// withUnfinishedTurn runs a test in fake time, after startUnfinishedTurn.
func withUnfinishedTurn(t *testing.T, method string, job2 func(context.Context, queues.Run) error, test func(workers)) {
	harness.FakeTime(t, func(t *testing.T) { test(startUnfinishedTurn(t, memstate.New(), method, job2)) })
}

// startUnfinishedTurn starts a worker that has done job 1. Its node was then killed during job 2 of a method, as v0.1.0 has stored that.
func startUnfinishedTurn(t *testing.T, store state.Store, method string, job2 func(context.Context, queues.Run) error) workers {
	turn := &statev1.IntentRow{Sequence: 1<<40 + 9, Method: method, Payload: harness.Must(proto.Marshal(job(2))),
		Level: uint32(guarantee.ExactlyOnce), CallKey: "second"}
	var isKilled atomic.Bool
	commit := func(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
		commits = slices.Clone(commits)
		for i, c := range commits {
			if c.Actor.Shard.Kind == queuesv1cajun.WorkerKind && isKilled.CompareAndSwap(true, false) {
				commits[i].Put = append(slices.Clip(c.Put), state.Row{Name: "n/", Value: harness.Must(proto.Marshal(turn))})
				commits[i].Agenda = &state.Agenda{Due: journal.AtOnce}
			}
		}
		return next(ctx, commits)
	}
	w := startWorkers(t, cajun.WithState(statetest.Wrap(store, statetest.Hooks{Commit: commit})))
	w.send(w.worker.Plain, 1)
	w.Advance(time.Second)
	isKilled.Store(true)
	w.Must(cajun.Schedule(w.Context(), w.worker.Plain, job(3), cajun.Timer{Name: "wake", After: time.Hour}))

	w.Change(func(c *queues.Code) { c.Job = job2 })
	owner := w.Owner(w.worker)
	w.Kill(owner)
	return w
}

// TestUnfinishedTurnEntersNoQueue has a method that has got the option queue since.
func TestUnfinishedTurnEntersNoQueue(t *testing.T) {
	withUnfinishedTurn(t, "Loose", nil, func(w workers) {
		w.Advance(2 * time.Hour)
		w.wantDone(1, 2, 3)
	})
}

// TestUnfinishedTurnHangs abandons the first attempt. The next one has the effect, and the late end of the first one has none.
func TestUnfinishedTurnHangs(t *testing.T) {
	var hasHung atomic.Bool
	hangOnce := func(context.Context, queues.Run) error {
		if !hasHung.Swap(true) {
			<-time.After(15 * time.Minute)
		}
		return nil
	}
	withUnfinishedTurn(t, "Plain", hangOnce, func(w workers) {
		harness.Pass(10 * time.Minute)
		w.wantDone(1, 2)
		harness.Pass(10 * time.Minute)
		w.wantDone(1, 2)
	})
}

// TestUnfinishedTurnIsRefused lets the store refuse each commit of job 2. The turn is given up after five attempts, and the actor goes on.
func TestUnfinishedTurnIsRefused(t *testing.T) {
	refuse := func(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
		for _, c := range commits {
			record, done := new(statev1.ActorRecord), new(queuesv1.Done)
			isRead := proto.Unmarshal(c.Record, record) == nil && proto.Unmarshal(record.GetState(), done) == nil
			if isRead && slices.Contains(done.GetNumbers(), 2) {
				return state.ErrInvalid
			}
		}
		return next(ctx, commits)
	}
	harness.FakeTime(t, func(t *testing.T) {
		w := startUnfinishedTurn(t, statetest.Wrap(memstate.New(), statetest.Hooks{Commit: refuse}), "Plain", nil)
		harness.Pass(10 * time.Minute)
		attempts := slices.DeleteFunc(w.Runs("Plain"), func(r queues.Run) bool { return r.Number != 2 })
		if len(attempts) != 5 {
			t.Fatalf("the turn has run %d times, want 5", len(attempts))
		}

		w.Advance(time.Hour)
		w.wantDone(1, 3)
	})
}
