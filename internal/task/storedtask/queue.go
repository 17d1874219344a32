package storedtask

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/base/queuespec"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/collection"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/task/outbox"
)

// This file adds elements to queues, moves them from the backlog to the front, and deletes them. Package journal describes these parts.

const (
	// maxDirect is the number of a turn's changes from which its elements go to the backlog, although the front has room. Each element of
	// the front is a change, and a turn has few of them.
	maxDirect = 8
	// fullPause is how long a timer waits for room in its queue.
	fullPause = time.Second
)

// QueueRules returns the rules that a method declares. Without the option, they are those for the rest of an earlier program's queue.
func QueueRules(o *queuespec.Options, isProcess bool) *statev1.QueueRules {
	o = cmp.Or(o, new(queuespec.Options))
	return &statev1.QueueRules{IsProcess: isProcess, StrictOrder: o.StrictOrder, AtOnce: uint32(max(o.AtOnce, 1)),
		RateCount: uint32(o.Rate), RatePerNanos: int64(o.Per), MaxLength: uint32(o.MaxLength)}
}

// Turn is what a turn has changed so far, for the methods that add to that.
type Turn struct {
	Changes journal.Pending
	// Rows returns the collections of the turn. It is called while the journal is locked.
	Rows func() *collection.Turn
}

// editQueue returns a row of a queue that the caller may modify, and then adds to the changes.
func (r Rules) editQueue(changes journal.Pending, method string) *statev1.Queue {
	if row := changes.Queue(method); row != nil {
		return proto.CloneOf(row)
	}
	return r.Journal.Queue(method).Edit()
}

// HasAccepted reports whether a message of the method is in the inbox. A new one must then take the same way to the queue.
func (r Rules) HasAccepted(changes journal.Pending, method string) bool {
	for _, row := range r.Journal.Received {
		if r.isSameMethod(row.GetMessage().GetMethod(), method) {
			return true
		}
	}
	_, inbox := changes.Count(method)
	return inbox > 0
}

// Enqueue adds a message to the end of the queue of its method. After a failure, the turn has not changed.
func (r Rules) Enqueue(t *Turn, rules *statev1.QueueRules, m *statev1.Message, from Origin) *rpc.Failure {
	if fail := r.roomInQueue(t.Changes, rules, m.GetMethod()); fail != nil && !from.HoldsMany {
		return fail
	}
	if fail := checkItem(proto.Size(m)); fail != nil {
		return fail
	}
	row := &statev1.StoredTask{Message: m, Sender: from.Sender, CallId: from.CallID}
	if from.CallID == "" {
		row.Sender, row.CallId = r.OwnSender(), guarantee.CallID{Session: r.Outbox.Caller, Sequence: r.nextNumber()}.String()
	}
	return r.push(t, rules, row)
}

// roomInQueue refuses one more element than max_length allows.
func (r Rules) roomInQueue(changes journal.Pending, rules *statev1.QueueRules, method string) *rpc.Failure {
	if rules.GetMaxLength() == 0 {
		return nil
	}
	front, _ := changes.Count(method)
	q := r.Journal.Queue(method)
	length := q.Waiting() + uint64(front+len(r.Journal.Line(method)))
	if pending := changes.Queue(method); pending != nil && q != nil {
		length += pending.GetAdded() - q.GetAdded()
	} else {
		length += pending.GetAdded()
	}
	if length < uint64(rules.GetMaxLength()) {
		return nil
	}
	return rpc.Exceeded(cajunv1.Limit_LIMIT_MESSAGES, "the message was not added, because the actor's queue for %s of %s has reached its "+
		"max_length of %d: try again later, and see \"cajun queues\" for why it waits", method, r.Kind, rules.GetMaxLength())
}

// push adds an element to the end of its queue, and modifies it.
func (r Rules) push(t *Turn, rules *statev1.QueueRules, row *statev1.StoredTask) *rpc.Failure {
	method := row.GetMessage().GetMethod()
	row.AddedNanos, row.Message.Hops = r.now(), 0 // a queue ends a chain of messages, because it may feed itself for ever
	q := r.Journal.Queue(method)
	stored := t.Changes.Queue(method)
	if stored == nil && q != nil {
		stored = q.Queue
	}
	if stored.GetAdded() == stored.GetTaken() && q.HasRoom() && len(t.Changes) < maxDirect && proto.Size(row) < journal.FrontStepBytes/maxDirect {
		if stored == nil {
			t.Changes = t.Changes.WithQueue(method, &statev1.Queue{Rules: rules})
		}
		t.Changes = append(t.Changes, journal.PutFront(r.nextNumber(), row))
		return nil
	}
	value, err := proto.Marshal(row)
	if err != nil {
		return rpc.Unreadable(err)
	}
	next := r.editQueue(t.Changes, method)
	next.Rules = cmp.Or(next.GetRules(), rules)
	addToBacklog(next, row)
	if err := t.Rows().Push(collection.BacklogOf(method), next.GetAdded(), value); err != nil {
		return rpc.Exceeded(cajunv1.Limit_LIMIT_SIZE, "the message was not added to the queue for %s, whose elements count as rows: %v", method, err)
	}
	t.Changes = t.Changes.WithQueue(method, next)
	return nil
}

// MoveToQueue puts a stored task into the queue of its method, instead of running it. That is a timer, an accepted message, or a dead
// letter whose retry is due. The retry goes to the front, and the others to the end of the queue with the name method.
func (r Rules) MoveToQueue(t *Turn, rules *statev1.QueueRules, method string, run Run) *rpc.Failure {
	row, number, _ := r.Row(run)
	if r.Journal.Dead(run.Inbox) != nil {
		method = row.GetMessage().GetMethod()
		if q := r.Journal.Queue(method); q == nil || q.Queue == nil {
			t.Changes = t.Changes.WithQueue(method, &statev1.Queue{Rules: rules})
		} else if number < q.GetDroppedBelow() {
			number = r.nextNumber()
		}
		t.Changes = append(t.Changes, journal.RemoveDead(run.Inbox), journal.PutFront(number, row))
		return nil
	}
	element := proto.CloneOf(row)
	if element.Message.Method = method; run.Timer == "" {
		t.Changes = append(t.Changes, r.AfterMessage(run)...)
		return r.push(t, rules, element)
	}
	if fail := r.roomInQueue(nil, rules, method); fail != nil {
		t.Changes = r.AfterFailure(run, &outbox.FailedAttempt{Reason: fail.Message, Waits: true, Pause: fullPause})
		return nil
	}
	t.Changes = append(t.Changes, r.AfterTick(run)...)
	return r.push(t, rules, &statev1.StoredTask{Message: element.GetMessage(), Sender: run.CallID, CallId: run.CallID, DueNanos: run.Due, Ticks: run.Ticks})
}

// KeepUpQueue returns the changes of the next step of the upkeep of a queue that need no read, or nil.
func (r Rules) KeepUpQueue(q *journal.Queue, rules *statev1.QueueRules) (changes []journal.Change) {
	if dropped := q.Dropped(); len(dropped) > 0 {
		for _, number := range dropped[:min(len(dropped), journal.FrontStep)] {
			changes = append(changes, journal.RemoveFront(number))
		}
		return changes
	}
	if q.HasRemovedTicks() {
		return r.sweepTicks(q)
	}
	woken := q.GetWoken()
	if len(woken) == 0 && q.GetDroppedBelow() == 0 && (rules == nil || q.GetRules() == rules || proto.Equal(q.GetRules(), rules)) {
		return nil
	}
	next := q.Edit()
	next.DroppedBelow = 0 // in a copy of the store, the actor may have a shard with lower numbers
	if rules != nil && !proto.Equal(q.GetRules(), rules) {
		next.Rules, next.RatedNanos = rules, 0
	}
	next.Woken = next.GetWoken()[min(len(woken), journal.FrontStep):]
	for _, number := range woken[:min(len(woken), journal.FrontStep)] {
		if row := proto.CloneOf(r.Journal.Process(number)); row != nil {
			row.WaitsNanos = 0
			changes = append(changes, journal.PutProcess(number, row))
		}
	}
	return append(changes, journal.PutQueue(q.Method, next))
}

// Refill returns the changes that move the first elements of a backlog to the front. It may read the store, so the journal must not
// be locked. row is a copy of the queue's row.
func (r Rules) Refill(ctx context.Context, rows *collection.Turn, method string, row *statev1.Queue, step collection.Step) (changes []journal.Change, err error) {
	values, last, err := rows.Take(ctx, collection.BacklogOf(method), row.GetTaken(), row.GetAdded(), step)
	if err != nil {
		return nil, err
	}
	if len(values) == 0 {
		last = row.GetAdded()
	}
	if missing := last - row.GetTaken() - uint64(len(values)); missing > 0 {
		changes = append(changes, r.damaged(method, row, fmt.Errorf("the state store lacks %d of them", missing)))
	}
	for i, value := range values {
		element := new(statev1.StoredTask)
		if err := proto.Unmarshal(value, element); err != nil || element.GetMessage().GetMethod() != method {
			changes = append(changes, r.damaged(method, row, errors.Join(errors.New("one is damaged"), err)))
			continue
		}
		if !isRemovedTick(row, last-uint64(len(values)-1-i), element) {
			changes = append(changes, journal.PutFront(r.nextNumber(), element))
		}
	}
	row.Taken = last
	forgetPastTimers(row)
	return append(changes, journal.PutQueue(method, row)), nil
}

// damaged returns the dead letter that stands for elements which cannot be read.
func (r Rules) damaged(method string, q *statev1.Queue, reason error) journal.Change {
	return r.NewDeadLetter(r.nextNumber(), &statev1.StoredTask{Message: &statev1.Message{Kind: r.Kind, Key: r.Key, Method: method, Payload: []byte{0xff}},
		Retry: &statev1.RetryState{Reason: fmt.Sprintf("elements of the queue are lost, because %v: discard this dead letter", reason),
			Blocks: q.GetRules().GetStrictOrder()}})
}

// AddFailure returns the row of a task after one more failure, and the change of its queue if there is one.
func (r Rules) AddFailure(row *statev1.StoredTask, fail *outbox.FailedAttempt) (next *statev1.StoredTask, changes []journal.Change) {
	method := row.GetMessage().GetMethod()
	if q := r.Journal.Queue(method); q != nil {
		fail.Blocks, fail.Resumed = q.GetRules().GetStrictOrder(), q.GetResumedNanos()
		fail.Waits = fail.PausesQueue && !fail.IsFinal // the element is not the reason
		if until := r.now() + int64(fail.Pause); fail.PausesQueue && until > q.GetHeldNanos() {
			held := q.Edit()
			held.HeldNanos = until
			changes = append(changes, journal.PutQueue(method, held))
		}
	}
	return outbox.AddTaskFailure(r.Outbox.Clock, row, fail), changes
}

// afterFailureInFront is AfterFailure for an element of a queue. Its retried dead letters leave half of their room to other methods.
// Further ones stay in the front.
func (r Rules) afterFailureInFront(number uint64, row *statev1.StoredTask, fail *outbox.FailedAttempt) []journal.Change {
	next, changes := r.AddFailure(row, fail)
	t, have := next.GetRetry(), r.Journal.Counts()
	switch isPassed := row.GetSince() != 0; {
	case !outbox.IsGivenUp(t) && !outbox.LeavesQueue(t):
		next.Since = 0
	case !outbox.IsGivenUp(t) && (have.DeadInInbox >= MaxInbox/2 || have.Bytes >= MaxPending/2):
		next.Since = cmp.Or(next.GetSince(), r.now()/1e6)
	case isPassed && row.GetInbox(): // it was a dead letter before this run
		r.Outbox.LogDeadLetter(next, int(t.GetAttempts()))
		return append(changes, journal.RemoveFront(number), journal.PutDead(number, next))
	default:
		return append(changes, journal.RemoveFront(number), r.NewDeadLetter(number, next))
	}
	return append(changes, journal.PutFront(number, next))
}

// Unmark returns the changes that take back the marks of some elements and processes, because the rate lets them wait. Otherwise a crash
// in that time would count as their failure.
func (r Rules) Unmark(numbers []uint64) (changes []journal.Change) {
	for _, number := range numbers {
		row, put := r.Journal.Front(number), journal.PutFront
		if row == nil {
			row, put = r.Journal.Process(number), journal.PutProcess
		}
		if t := row.GetRetry(); outbox.IsMarked(t) && !r.Outbox.HasCrashed(t) {
			changes = append(changes, put(number, outbox.WithRetry(row, outbox.Unmarked(t))))
		}
	}
	return changes
}

// Wake returns the changes with some more processes that have to look at their waits.
func (r Rules) Wake(changes journal.Pending, processes []uint64) journal.Pending {
	for _, number := range processes {
		method := r.Journal.Process(number).GetMessage().GetMethod()
		if next := r.editQueue(changes, method); !slices.Contains(next.GetWoken(), number) {
			next.Woken = append(next.Woken, number)
			changes = changes.WithQueue(method, next)
		}
	}
	return changes
}

// DropQueues adds the deletion of the waiting elements of some queues to a turn. change may modify the row of a queue. It returns false
// for a queue that stays.
func (r Rules) DropQueues(turn *journal.Write, change func(method string, row *statev1.Queue) bool) {
	changes := journal.Pending(turn.Changes)
	methods := changes.Queues()
	for _, q := range r.Journal.Queues() {
		methods = append(methods, q.Method)
	}
	slices.Sort(methods)
	for _, method := range slices.Compact(methods) {
		q, next := r.Journal.Queue(method), r.editQueue(changes, method)
		front, _ := changes.Count(method)
		before := proto.CloneOf(next)
		if !change(method, next) || q.Waiting() == 0 && front == 0 && next.GetAdded() == next.GetTaken() && proto.Equal(next, before) {
			continue
		}
		next.Taken, next.DroppedBelow = next.GetAdded(), r.nextNumber()
		forgetPastTimers(next)
		changes = changes.WithQueue(method, next)
		turn.Rows = turn.Rows.Without(r.Journal.Headers(), func(h collection.Header) bool { return h.Number() == collection.BacklogOf(method) })
	}
	turn.Changes = changes
}
