//go:build slow

package bulk_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/queues/v1/queuesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
	"github.com/cajun-go/cajun/state"
)

// This file tests what a node keeps outside of an actor. It imports workers, because they have queues, OnActivate and retries without end.

func startWorkers(t *testing.T, code queues.Code) (heldActors, *queues.Program) {
	p := new(queues.Program)
	p.Change(func(c *queues.Code) { *c = code })
	w := startHeldActors(t, p.Host())
	w.kind = queuesv1cajun.WorkerKind
	w.shards = 8
	return w, p
}

func (w heldActors) worker(key string) queuesv1cajun.WorkerPid {
	return queuesv1cajun.NewWorkerPid(w.Client(), key)
}

// wantQueues checks the keys and the lengths of the queues that an operator sees.
func (w heldActors) wantQueues(want ...string) {
	w.Helper()
	harness.Pass(time.Second)
	var got []string
	for _, q := range harness.Must(extend.Engine(w.Client()).Queues().ListQueues(w.Context(), new(adminv1.ListQueuesRequest))).GetQueues() {
		got = append(got, fmt.Sprint(q.GetKey(), " ", q.GetLength()))
	}
	slices.Sort(got)
	if !slices.Equal(got, want) {
		w.Errorf("the queues are %q, want %q", got, want)
	}
}

func TestListOfQueuesFollowsImports(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w, _ := startWorkers(t, queues.Code{})
		w.want(done, "a", stepOf(hold))
		for range 3 {
			w.Must(w.worker("a").Strict(neutral.Context(t), new(queuesv1.Job)))
		}
		w.wantQueues("a 3")
		w.want(done, "b", w.dump("a", create)...)
		w.wantQueues("a 3", "b 3")
		w.want(done, "a", stepOf(replace))
		w.wantQueues("b 3")
	})
}

// A full queue may never get room: it is blocked here, and its actor is held, as in a restore. So it takes the messages for which a
// hold waits. After the hold, its limit applies again.
func TestFullQueueTakesTheMessagesOfAHeldSender(t *testing.T) {
	for _, sender := range []string{"other", "full"} {
		t.Run(sender, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				w, _ := startWorkers(t, queues.Code{
					Job: func(_ context.Context, r queues.Run) error {
						if r.Method == "Limited" {
							return errors.New("the test wants this")
						}
						return nil
					},
					Handler: func(ctx context.Context, from *queues.Worker) error {
						job := new(queuesv1.Job)
						to := queuesv1cajun.NewWorkerPid(from.Self, "full")
						// Behind a SendAll, also the messages of an actor to itself wait at their sender.
						return errors.Join(cajun.SendAll(ctx, queuesv1cajun.WorkerPid.Plain, job, cajun.Keys{"full"}),
							to.Limited(ctx, job), to.Limited(ctx, job))
					},
				})
				for range 4 { // the first one becomes the dead letter that blocks the others
					w.Must(w.worker("full").Limited(neutral.Context(t), new(queuesv1.Job)))
					harness.Pass(time.Minute)
				}
				send := func() {
					harness.Must(w.worker(sender).Run(neutral.Context(t), new(queuesv1.Job)))
					harness.Pass(time.Minute)
				}
				send()
				w.wantQueues("full 3")
				if sender != "full" {
					w.want(done, "full", stepOf(hold))
				}
				w.want(busy, sender, stepOf(hold))
				w.wantQueues("full 5")
				w.want(done, sender, stepOf(hold), stepOf(release))
				send()
				w.wantQueues("full 5")
			})
		})
	}
}

// A receiver remembers the numbers of the dead letters that may still come. Only guarantee.MaxOpen fit, and later messages wait for them.
// So both ends have to forget those that a replacement has removed.
func TestReplacementFreesTheNumbersOfDeadLetters(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		const failing, good = 1, 2
		var next atomic.Int64
		w, _ := startWorkers(t, queues.Code{
			Job: func(_ context.Context, r queues.Run) error {
				if r.Number == failing {
					return errors.New("the test wants this")
				}
				return nil
			},
			Handler: func(ctx context.Context, sender *queues.Worker) error {
				return queuesv1cajun.NewWorkerPid(sender.Self, "b").Plain(ctx, &queuesv1.Job{Number: next.Load()})
			},
		})
		send := func(job int64) {
			next.Store(job)
			harness.Must(w.worker("a").Run(neutral.Context(t), new(queuesv1.Job)))
			harness.Pass(2 * time.Minute)
		}
		send(failing)
		w.want(done, "a", stepOf(replace))
		send(good) // it tells the receiver

		rows := w.stored("b").Rows
		name := "c/" + guarantee.ShardCaller(w.kind, w.id("a").Shard.Number)
		i := slices.IndexFunc(rows, func(r state.Row) bool { return r.Name == name })
		if i < 0 {
			t.Fatal("the later message has not arrived")
		}
		caller := new(statev1.CallerRow)
		w.Must(proto.Unmarshal(rows[i].Value, caller))
		if len(caller.GetOpen()) > 0 {
			t.Errorf("the receiver remembers the numbers %v", caller.GetOpen())
		}
	})
}

// Otherwise the messages behind the dead letter would arrive after the restore, or never.
func TestRestoreWaitsForBlockedSender(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		var isMended atomic.Bool
		var handled atomic.Int32
		w, _ := startWorkers(t, queues.Code{
			Job: func(context.Context, queues.Run) error {
				if !isMended.Load() {
					return errors.New("the test wants this")
				}
				handled.Add(1)
				return nil
			},
			Handler: func(ctx context.Context, sender *queues.Worker) error {
				return queuesv1cajun.NewWorkerPid(sender.Self, "b").Plain(ctx, new(queuesv1.Job))
			},
		})
		for range 2 {
			harness.Must(w.worker("a").Run(neutral.Context(t), new(queuesv1.Job)))
		}
		harness.Pass(2 * time.Minute)
		w.want(statev1.ImportResult_OUTCOME_BUSY, "a", stepOf(replace))

		isMended.Store(true)
		harness.Pass(3 * time.Minute)
		if got := handled.Load(); got != 2 {
			t.Errorf("%d of 2 messages have arrived during the hold", got)
		}
		w.want(done, "a", stepOf(replace))
	})
}

// OnActivate could call actors that are restored already.
func TestRefreshWaitsForClosedActors(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		var activations atomic.Int32
		w, p := startWorkers(t, queues.Code{Activate: func(context.Context, *queues.Worker) error { activations.Add(1); return nil }})
		w.Must(w.worker("a").Plain(neutral.Context(t), new(queuesv1.Job)))
		harness.Pass(time.Second)
		w.Must(cajun.Schedule(neutral.Context(t), w.worker("a").Plain, new(queuesv1.Job), cajun.Timer{Name: "held", After: time.Second}))
		w.want(done, "a", stepOf(closeIt))
		activations.Store(0)
		admin := extend.Engine(w.Client()).Admin()
		harness.Must(admin.RefreshActors(neutral.Context(t), &adminv1.RefreshActorsRequest{Kind: w.kind}))
		want := func(when string, activated int32, hasEnded bool) {
			harness.Pass(5 * time.Minute)
			kinds := harness.Must(admin.ListIndexes(neutral.Context(t), new(adminv1.ListIndexesRequest))).GetKinds()
			pass := kinds[slices.IndexFunc(kinds, func(k *adminv1.KindIndexes) bool { return k.GetKind() == w.kind })].GetPass()
			if activations.Load() != activated || (pass.GetEnded() != nil) != hasEnded || len(p.Runs("Plain")) != 1 {
				t.Errorf("%s, there are %d activations and the runs %v; the refresh is %v", when, activations.Load(), p.Runs("Plain"), pass)
			}
		}
		want("while the actor is closed", 0, false)
		w.want(done, "a", stepOf(hold))
		want("while it is only held", 1, true)
	})
}
