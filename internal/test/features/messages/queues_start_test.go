package messages

import (
	"context"
	"slices"
	"strconv"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/gen/queues/v1/queuesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
	"github.com/cajun-go/cajun/state"
)

// This file checks the writes that start many jobs at once.

// withSharedStarts leaves out the neutral options with which each start has a turn.
func withSharedStarts(t *testing.T) { neutral.Except(t, neutral.Inbound|neutral.Tracing) }

// TestQueuesTakeTurnsInFullActor lets three queues take all places of an actor. A fourth one must not wait for the end of a backlog.
func TestQueuesTakeTurnsInFullActor(t *testing.T) {
	const backlog = 400
	withSharedStarts(t)
	withWorkers(t, func(w workers) {
		w.Change(func(c *queues.Code) {
			c.Job = func(ctx context.Context, r queues.Run) error {
				takes := time.Second + time.Duration(r.Number%50)*10*time.Millisecond
				if r.Method == "RatedProcess" {
					takes = time.Minute
				}
				select {
				case <-ctx.Done():
				case <-time.After(takes):
				}
				return nil
			}
		})
		w.Must(w.handle("w", func(ctx context.Context, a *queues.Worker) error {
			for _, m := range []jobMethod{a.Pid.Parallel, a.Pid.RatedProcess, a.Pid.Wide} {
				if err := cajun.QueueOf(m).SetLimits(ctx, cajun.QueueLimits{AtOnce: 256}); err != nil {
					return err
				}
			}
			return nil
		}))
		w.fill(func(p queuesv1cajun.WorkerPid) jobMethod { return p.RatedProcess }, 1, 256)
		w.fill(parallel, 1, backlog)
		w.fill(wide, 1, backlog)
		time.Sleep(300 * time.Millisecond)

		w.fill(func(p queuesv1cajun.WorkerPid) jobMethod { return p.StrictProcess }, 1, 1)
		for range 200 {
			if len(w.Runs("StrictProcess")) > 0 {
				break
			}
			time.Sleep(10 * time.Millisecond)
		}
		if most := max(len(w.Runs("Parallel")), len(w.Runs("Wide"))); most > 300 || len(w.Runs("StrictProcess")) == 0 {
			t.Errorf("the fourth queue has waited until another one has started %d jobs", most)
		}
	})
}

// TestSharedStartsStoreRowsOfTurns compares the jobs of a shared write with those that have had a turn each.
func TestSharedStartsStoreRowsOfTurns(t *testing.T) {
	t.Parallel()
	withSharedStarts(t)
	rowsWith := func(opts ...cajun.Option) (rows []*statev1.StoredTask) {
		bubble.Test(t, func(t *testing.T) {
			w := startPackedJobs(t, opts...)
			time.Sleep(2 * time.Second) // they get rows of their own
			page, err := w.store.Rows(t.Context(), state.RowQuery{Actor: w.actor, Spans: []state.Span{state.PrefixSpan("p/")}, Limit: 100})
			w.Must(err)
			for _, stored := range page.Rows {
				row := new(statev1.StoredTask)
				w.Must(proto.Unmarshal(stored.Value, row))
				// Only the presence of these is the same in two clusters.
				row.CallId = strconv.FormatBool(row.GetCallId() != "")
				row.StartedNanos = min(row.GetStartedNanos(), 1)
				row.AddedNanos = min(row.GetAddedNanos(), 1)
				rows = append(rows, row)
			}
			w.release()
		})
		return rows
	}

	shared := rowsWith()
	alone := rowsWith(cajun.WithInbound(func(next cajun.Invoker) cajun.Invoker { return next }))
	if len(shared) != youngJobs || !slices.EqualFunc(shared, alone, func(a, b *statev1.StoredTask) bool { return proto.Equal(a, b) }) {
		t.Errorf("a shared write has stored\n%v\nand turns have stored\n%v", shared, alone)
	}
}
