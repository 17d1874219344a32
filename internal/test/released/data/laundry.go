package data

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/released/laundry"
	laundryv1 "github.com/cajun-go/cajun/internal/test/released/laundry/testdata/gen/laundry/v1"
	"github.com/cajun-go/cajun/internal/test/released/laundry/testdata/gen/laundry/v1/laundryv1cajun"
	"github.com/cajun-go/cajun/internal/test/released/workshop"
	"github.com/cajun-go/cajun/state"
)

// These are the keys of the laundries. Releases have stored them and the numbers below, so do not change one.
const (
	withJobs, withTimers, withKeptError = "jobs", "timers", "kept"
	// withLongLog has an Iron that waits, and withEndedIron one that has ended.
	withLongLog, withEndedIron = "long", "ironed"
	// The others have a Quote.
	withReply, withLargeReply, withError, withCancelledQuote, withOpenQuote = "reply", "large", "error", "cancelled", "open"
)

const (
	// allJobs is the length of the queue. At the crash, some of its jobs have ended, some run, and some wait.
	allJobs = 80
	// leastPacked is how many of the running jobs must be packed. The small transactions of etcd allow only five.
	leastPacked = 4
	// allTimers and allShirts are enough for the summaries of timers and of a log in the record of an actor.
	allTimers, allShirts = 130, 70
	// pausedTimer is the number of the timer that is paused.
	pausedTimer = 3
)

// ErrNoPacks reports that the running jobs have rows of their own, as they do after their first second.
var ErrNoPacks = errors.New("the crash has left too few packed jobs")

// JammedLaundry returns the program that writes the laundries.
func JammedLaundry() laundry.Laundry {
	return laundry.Laundry{Name: releaseProgram, Ledger: new(workshop.Ledger), IsJammed: true}
}

// FillLaundry stores all laundries. It leaves the queue paused for JamLaundry.
func FillLaundry(ctx context.Context, node *cajun.Node) error {
	for _, fill := range []func(context.Context, *cajun.Node) error{fillQuotes, fillIrons, fillTimers, fillJobs} {
		if err := fill(ctx, node); err != nil {
			return err
		}
	}
	if err := pay(ctx, node); cajun.OutcomeOf(err) != guarantee.Kept {
		return fmt.Errorf("the payment has not kept its change: %v", err)
	}
	return nil
}

func number(n int64) *laundryv1.Number { return &laundryv1.Number{Value: n} }

func quoteOf(node *cajun.Node, key string) cajun.ProcessCall[*laundryv1.Order, *laundryv1.Receipt] {
	return cajun.ProcessOfCall(laundryv1cajun.NewLaundryPid(node, key).Quote)
}

func ironOf(node *cajun.Node, key string) cajun.ProcessCall[*laundryv1.Number, *laundryv1.Receipt] {
	return cajun.ProcessOfCall(laundryv1cajun.NewLaundryPid(node, key).Iron)
}

func jobsOf(node *cajun.Node) cajun.Queue {
	return cajun.QueueOf(laundryv1cajun.NewLaundryPid(node, withJobs).Wash)
}

func pausedTimerOf(node *cajun.Node) cajun.TimerHandle {
	return cajun.TimerOf(laundryv1cajun.NewLaundryPid(node, withTimers), timerName(pausedTimer))
}

func timerName(n int64) string { return fmt.Sprint("reminder ", n) }

// pay makes a call with a fixed idempotency key.
func pay(ctx context.Context, node *cajun.Node) error {
	return errorOf(laundryv1cajun.NewLaundryPid(node, withKeptError).Pay(cajun.WithIdempotencyKey(ctx, "pay-1"), number(1)))
}

func openLaundry(ctx context.Context, node *cajun.Node, key string) error {
	return errorOf(laundryv1cajun.NewLaundryPid(node, key).Open(ctx, new(emptypb.Empty)))
}

// awaitProcess waits until a workflow has a state and is at a step, which is empty after its end.
func awaitProcess(ctx context.Context, handle cajun.ProcessHandle, want cajun.ProcessState, step string) error {
	return await(ctx, func() error {
		status, err := handle.Status(ctx)
		isThere := status.State == want && status.Step == step
		if err == nil && !isThere {
			return fmt.Errorf("the workflow has the status %+v, want %v at %q", status, want, step)
		}
		return err
	})
}

func fillQuotes(ctx context.Context, node *cajun.Node) error {
	for _, q := range []struct {
		key    string
		ending laundryv1.Order_Ending
		state  cajun.ProcessState
		step   string
	}{
		{withReply, laundryv1.Order_ENDING_UNSPECIFIED, cajun.ProcessCompleted, ""},
		{withLargeReply, laundryv1.Order_ENDING_LARGE_REPLY, cajun.ProcessCompleted, ""},
		{withError, laundryv1.Order_ENDING_ERROR, cajun.ProcessFailed, ""},
		{withOpenQuote, laundryv1.Order_ENDING_AFTER_WAIT, cajun.ProcessRunning, "open"},
		{withCancelledQuote, laundryv1.Order_ENDING_AFTER_WAIT, cajun.ProcessRunning, "open"},
	} {
		quote := quoteOf(node, q.key)
		if err := quote.Start(ctx, &laundryv1.Order{Ending: q.ending}); err != nil {
			return err
		}
		if err := awaitProcess(ctx, quote.ProcessHandle, q.state, q.step); err != nil {
			return fmt.Errorf("%s: %w", q.key, err)
		}
	}

	if err := cajun.Cancel(ctx, laundryv1cajun.NewLaundryPid(node, withCancelledQuote).Quote); err != nil {
		return err
	}
	return awaitProcess(ctx, quoteOf(node, withCancelledQuote).ProcessHandle, cajun.ProcessCancelled, "")
}

func fillIrons(ctx context.Context, node *cajun.Node) error {
	if err := openLaundry(ctx, node, withEndedIron); err != nil {
		return err
	}
	if _, err := laundryv1cajun.NewLaundryPid(node, withEndedIron).Iron(ctx, number(1)); err != nil {
		return err
	}

	long := ironOf(node, withLongLog)
	if err := long.Start(ctx, number(allShirts)); err != nil {
		return err
	}
	return awaitProcess(ctx, long.ProcessHandle, cajun.ProcessRunning, "open")
}

func fillTimers(ctx context.Context, node *cajun.Node) error {
	remind := laundryv1cajun.NewLaundryPid(node, withTimers).Remind
	for n := int64(1); n <= allTimers; n++ {
		if err := cajun.Schedule(ctx, remind, number(n), cajun.Timer{Name: timerName(n), After: workshop.Soon}); err != nil {
			return err
		}
	}
	return pausedTimerOf(node).Pause(ctx)
}

func fillJobs(ctx context.Context, node *cajun.Node) error {
	if err := jobsOf(node).Pause(ctx); err != nil {
		return err
	}
	for n := int64(1); n <= allJobs; n++ {
		if err := laundryv1cajun.NewLaundryPid(node, withJobs).Wash(ctx, number(n)); err != nil {
			return err
		}
	}
	return awaitJobs(ctx, node, allJobs)
}

// awaitJobs waits until the queue has a length.
func awaitJobs(ctx context.Context, node *cajun.Node, want int) error {
	return await(ctx, func() error {
		status, err := jobsOf(node).Status(ctx)
		if err == nil && status.Length != want {
			return fmt.Errorf("the queue has the status %+v, want %d jobs", status, want)
		}
		return err
	})
}

// JamLaundry resumes the queue, and returns when all jobs that may run are stuck. The program must then crash at once, because a node
// gives the jobs rows of their own after a second, and before it leaves.
func JamLaundry(ctx context.Context, node *cajun.Node, l laundry.Laundry) error {
	if err := jobsOf(node).Resume(ctx); err != nil {
		return err
	}
	const want = laundry.EasyJobs + laundry.AtOnce
	return await(ctx, func() error {
		if got := len(l.Ledger.Attempts()); got != want {
			return fmt.Errorf("%d jobs have begun, want %d", got, want)
		}
		return nil
	})
}

// CheckLaundryRows returns an error unless a store has what the laundries are meant for: packs, and both summaries. It looks at the
// stored rows, because a load hides all of these.
func CheckLaundryRows(ctx context.Context, store state.Store) error {
	actors, err := storedLaundries(ctx, store)
	if err != nil {
		return err
	}

	rows := make(map[string]int) // by the beginning of their names
	for _, row := range actors[withJobs].Rows {
		rows[row.Name[:2]]++
	}
	const packRow, processRow = "l/", "p/"
	packedJobs := laundry.AtOnce - rows[processRow]
	if rows[packRow] == 0 || packedJobs < leastPacked {
		return fmt.Errorf("%w: %d of %d running jobs are in %d packs", ErrNoPacks, packedJobs, laundry.AtOnce, rows[packRow])
	}

	timers, long := new(statev1.ActorRecord), new(statev1.ActorRecord)
	if err := errors.Join(proto.Unmarshal(actors[withTimers].Record, timers), proto.Unmarshal(actors[withLongLog].Record, long)); err != nil {
		return err
	}
	if timers.GetTimers().GetCount() != allTimers || len(long.GetLogs()) != 1 {
		return fmt.Errorf("a summary is missing: that of the timers is %v, and that of the log %v", timers.GetTimers(), long.GetLogs())
	}
	return nil
}

// storedLaundries returns the laundries by their keys.
func storedLaundries(ctx context.Context, store state.Store) (map[string]state.Stored, error) {
	const shards = 8
	actors := make(map[string]state.Stored)
	for n := range uint32(shards) {
		page, err := store.Scan(ctx, state.Shard{Kind: laundryv1cajun.LaundryKind, Number: n}, "", 100)
		if err != nil {
			return nil, err
		}
		for _, stored := range page {
			actors[stored.Key] = stored
		}
	}
	return actors, nil
}

// describeLaundry describes the workflows of a laundry, their results, and its queue.
func describeLaundry(b *strings.Builder, a wholeActor) {
	describeProcesses(b, a)
	results := maps.Collect(a.Results())
	for _, method := range slices.Sorted(maps.Keys(results)) {
		fmt.Fprintf(b, "  result of %s: %s\n", method, compact(results[method]))
	}
	if q := a.Queue("Wash"); q != nil {
		fmt.Fprintf(b, "  queue Wash: %d in the front, %d in the backlog\n", len(q.First()), q.Backlog())
	}
}
