package queue

import (
	"cmp"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/feature"
	"github.com/cajun-go/cajun/runtime/task/attempt"
	"github.com/cajun-go/cajun/runtime/task/storedtask"
)

// This file adds elements to queues.

const (
	// maxDirect is the number of a turn's changes from which its elements go to the backlog, although the front has room. Each element of
	// the front is a change, and a turn has few of them.
	maxDirect = 8
	// fullPause is how long a timer waits for room in its queue.
	fullPause = time.Second
)

// Turn is what a turn has changed so far, for the methods that add to that.
type Turn struct {
	Changes journal.Pending
	// Rows is nil until the turn needs its collections.
	Rows *collection.Turn
}

// Add adds a message for the actor itself to a turn. After a failure, the turn has not changed.
func (m *Method) Add(a feature.Actor, t *Turn, message *statev1.Message, from storedtask.Origin) *rpc.Failure {
	r := tasks{a.Tasks()}
	if !r.hasAccepted(t.Changes, message.GetMethod(), from) {
		message.Method = m.NameInUse(r.Journal)
		return r.enqueue(t, m.Rules, message, from)
	}
	from.Pending = t.Changes
	change, fail := r.AddOwn(link.TaskAccept, message, from)
	if fail == nil {
		t.Changes = append(t.Changes, change)
	}
	return fail
}

// Adopt puts a timer, an accepted message or a dead letter into the queue of the method, instead of running it.
func (m *Method) Adopt(a feature.Actor, task storedtask.Attempt) *rpc.Failure {
	t := new(Turn)
	if fail := (tasks{a.Tasks()}).move(t, m.Rules, m.NameInUse(a.Journal()), task); fail != nil {
		return fail
	}
	a.Submit(journal.Write{Cause: journal.ByUpkeep, Changes: t.Changes, Rows: t.Rows.Changes()})
	return nil
}

// hasAccepted reports whether a message of the method is in the inbox. A new one must then take the same way to the queue. That ends at a
// dead letter which blocks either sender, because the jobs of other senders must not wait for it.
func (r tasks) hasAccepted(changes journal.Pending, method string, from storedtask.Origin) bool {
	isBlocked := func(sender string) bool { return r.Journal.LetterOfSender(sender, r.Key) != 0 }
	for _, row := range r.Journal.Received {
		if !r.IsSameMethod(row.GetMessage().GetMethod(), method) {
			continue
		}
		sender := cmp.Or(from.Sender, r.OwnSender())
		if row.GetSender() == sender || (!isBlocked(sender) && !isBlocked(row.GetSender())) {
			return true
		}
	}
	_, inbox := changes.Count(method)
	return inbox > 0
}

// enqueue adds a message to the end of the queue of its method. After a failure, the turn has not changed.
func (r tasks) enqueue(t *Turn, rules *statev1.QueueRules, m *statev1.Message, from storedtask.Origin) *rpc.Failure {
	if fail := r.roomInQueue(t.Changes, rules, m.GetMethod()); fail != nil && !from.HoldsMany {
		return fail
	}
	if fail := storedtask.CheckMessage(m); fail != nil {
		return fail
	}
	row := &statev1.StoredTask{Message: m, Sender: from.Sender, CallId: from.CallID}
	if from.CallID == "" {
		row.Sender, row.CallId = r.OwnSender(), guarantee.CallID{Session: r.Outbox.Caller, Sequence: r.NextNumber()}.String()
	}
	return r.push(t, rules, row)
}

// roomInQueue refuses one more element than max_length allows.
func (r tasks) roomInQueue(changes journal.Pending, rules *statev1.QueueRules, method string) *rpc.Failure {
	if rules.GetMaxLength() == 0 {
		return nil
	}
	front, _ := changes.Count(method)
	q := r.Journal.Queue(method)
	length := q.Waiting() + uint64(front+len(r.Journal.InStartOrder(method)))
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
func (r tasks) push(t *Turn, rules *statev1.QueueRules, row *statev1.StoredTask) *rpc.Failure {
	method := row.GetMessage().GetMethod()
	row.AddedNanos = r.Outbox.Clock.Now()
	row.Message.Hops = 0 // a queue ends a chain of messages, because it may feed itself for ever
	q := r.Journal.Queue(method)
	stored := t.Changes.Queue(method)
	if stored == nil && q != nil {
		stored = q.Queue
	}
	hasRoom := q.HasRoom() && (!r.IsCrowded || q.Waiting() == 0)
	if stored.GetAdded() == stored.GetTaken() && hasRoom && len(t.Changes) < maxDirect && proto.Size(row) < journal.FrontStepBytes/maxDirect {
		if stored == nil {
			t.Changes = t.Changes.WithQueue(method, &statev1.Queue{Rules: rules})
		}
		t.Changes = append(t.Changes, journal.PutFront(r.NextNumber(), row))
		return nil
	}
	own, end, err := encodeElement(row, r.Journal.ClusterVersion())
	if err != nil {
		return rpc.Unreadable(err)
	}
	next := r.EditQueue(t.Changes, method)
	next.Rules = cmp.Or(next.GetRules(), rules)
	storedtask.AddToBacklog(next, row)
	if t.Rows == nil {
		t.Rows = r.Journal.BeginRows(nil) // an addition reads nothing
	}
	if err := t.Rows.PushShared(collection.BacklogOf(method), next.GetAdded(), own, end); err != nil {
		fail := rpc.Exceeded(cajunv1.Limit_LIMIT_SIZE, "the message was not added to the queue for %s, whose elements count as rows: %v", method, err)
		if !t.Rows.IsFull() {
			fail.Message += journal.AboutHeaders(row.GetMessage())
		}
		return fail
	}
	t.Changes = t.Changes.WithQueue(method, next)
	return nil
}

// move puts a stored task into the queue of its method, instead of running it. That is a timer, an accepted message, or a dead
// letter whose retry is due. The retry goes to the front, and the others to the end of the queue with the name method.
func (r tasks) move(t *Turn, rules *statev1.QueueRules, method string, task storedtask.Attempt) *rpc.Failure {
	row, number, _ := r.Row(task)
	if r.Journal.Dead(task.Inbox) != nil {
		method = row.GetMessage().GetMethod()
		if q := r.Journal.Queue(method); q == nil || q.Queue == nil {
			t.Changes = t.Changes.WithQueue(method, &statev1.Queue{Rules: rules})
		} else if number < q.GetDroppedBelow() {
			number = r.NextNumber()
		}
		t.Changes = append(t.Changes, journal.RemoveDead(task.Inbox), journal.PutFront(number, row))
		return nil
	}
	element := proto.CloneOf(row)
	element.Message.Method = method
	if task.Timer == "" {
		t.Changes = append(t.Changes, r.AfterMessage(task)...)
		return r.push(t, rules, element)
	}
	if fail := r.roomInQueue(nil, rules, method); fail != nil {
		t.Changes = r.AfterFailure(task, &attempt.Failure{Reason: fail.Message, Waits: true, Pause: fullPause})
		return nil
	}
	t.Changes = append(t.Changes, r.AfterTick(task)...)
	return r.push(t, rules, &statev1.StoredTask{Message: element.GetMessage(), Sender: task.CallID, CallId: task.CallID, DueNanos: task.Due, Ticks: task.Ticks})
}
