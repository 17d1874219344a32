package simulation

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// A taskID names a stored message, timer or process.
type taskID struct {
	actor  state.Actor
	number uint64
	timer  string
}

// A failingTask has failed at its latest attempt, or is a process whose code differs from its log.
type failingTask struct {
	taskID
	message               *statev1.Message
	retry                 *statev1.RetryState
	isGivenUp, hasStopped bool
}

// AllowDeadLetters lets Settle accept the failing work of a kind.
func (r *Run) AllowDeadLetters(kind string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.allowed[kind] = true
}

// failingWork returns the stored work that has failed, in the order of its actors.
func (r *Run) failingWork() (found []failingTask) {
	r.mu.Lock()
	actors := slices.SortedFunc(maps.Keys(r.states), compareActors)
	r.mu.Unlock()
	ctx := context.Background()
	store := r.cluster.Store()
	for _, a := range actors {
		snapshot, err := state.Peek(ctx, store, a, new(state.Fence))
		if err != nil {
			r.Fatalf("%s cannot be read: %v", actorName(a.Shard.Kind, a.Key), err)
		}
		for task, err := range journal.ReadTasks(ctx, store, a, snapshot, "") {
			if err := cmp.Or(err, task.Damage); err != nil {
				r.Fatalf("the work of %s cannot be read: %v", actorName(a.Shard.Kind, a.Key), err)
			}
			retry := task.GetRetry()
			isDead := task.Sort == journal.DeadLetter
			hasFailed := isDead || retry.GetAttempts() > 0 || retry.GetDiffers()
			if task.Sort != journal.Step && task.Sort != journal.EndedProcess && hasFailed {
				found = append(found, failingTask{taskID{a, task.Number, task.Name}, task.GetMessage(), retry,
					isDead && retry.GetRetryNanos() == 0, retry.GetDiffers()})
			}
		}
	}
	return found
}

// checkLeftovers fails the run if work is given up, or fails without a fault. Work with long pauses may not have been attempted since
// its last fault.
func (r *Run) checkLeftovers(before []failingTask) {
	attempts := make(map[taskID]uint32)
	for _, t := range before {
		attempts[t.taskID] = t.retry.GetAttempts()
	}
	for _, t := range r.failingWork() {
		keeper := t.actor.Shard.Kind
		kind := cmp.Or(t.message.GetKind(), t.actor.Shard.Kind)
		key := cmp.Or(t.message.GetKey(), t.actor.Key)
		r.mu.Lock()
		isAllowed := r.allowed[keeper] || r.allowed[kind] || r.allowed[r.kinds[keeper].name] || r.allowed[r.kinds[kind].name]
		mayBeHit := len(r.result.done.faults) > 0 && t.retry.GetAttempts() <= min(attempts[t.taskID], maxFaults)
		r.mu.Unlock()
		mayRecover := mayBeHit && !t.isGivenUp && !t.retry.GetDiffers() // a stopped process is compared again each minute
		if isAllowed || mayRecover {
			continue
		}
		what := "still fails after the end of the faults"
		switch {
		case t.isGivenUp:
			what = "is a dead letter"
		case t.retry.GetDiffers():
			what = "does not go on"
		}
		text := fmt.Sprintf("%s.%s %s: %s", actorName(kind, key), t.message.GetMethod(), what, t.retry.GetReason())
		if !t.hasStopped { // its reason has the mend
			text += "\nIf your program is right to leave it so, call AllowDeadLetters for its actor type."
		}
		r.fail(what+kind+t.message.GetMethod(), text)
	}
}
