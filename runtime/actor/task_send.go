package actor

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"connectrpc.com/connect/v2"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/mono"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/attempt"
	"github.com/cajun-go/cajun/runtime/task/outbox"
	"github.com/cajun-go/cajun/runtime/task/process"
	"github.com/cajun-go/cajun/runtime/task/storedtask"
	"github.com/cajun-go/cajun/runtime/task/timer"
)

// This file adds the messages and timers of a handler to its commit, and delivers the messages after it.

// Store adds a message or a change of a timer to the commit of the turn.
func (t *Turn) Store(o *rpc.Call) *rpc.Failure {
	envelope := o.Envelope
	envelope.Hops = t.call.Hops + 1
	m, err := storedtask.NewMessage(o.ActorID, o.Method, o.MethodName(), o.Task.Kind, envelope, o.Request)
	if err != nil {
		return rpc.Refuse(connect.CodeInvalidArgument, "the request of %s cannot be encoded: %v", o.Method.Path(), err)
	}
	if o.Task.Kind != link.TaskAccept && o.Task.Kind != link.TaskChildRequest {
		timer.Describe(m, o.Task, t.call.activation.shard.node.Clock.In(o.Task.After))
	}
	return t.change("a message that is stored", func(e *effects) *rpc.Failure {
		if fail := e.roomToSend(); fail != nil {
			return fail
		}
		if t.IsOf(o.ActorID) {
			if fail := t.readTimer(e.durable, m.GetTimer()); fail != nil {
				return fail
			}
		}
		fail := e.addAny(t, o, m)
		if fail == nil {
			t.call.noteTask(e, m, o.Task)
		}
		return fail
	})
}

// roomToSend refuses one more message of the turn. e.mu is held.
func (e *effects) roomToSend() *rpc.Failure {
	invariant.Held(&e.mu)

	if len(e.changes) < storedtask.MaxSends {
		return nil
	}
	return rpc.Exceeded(cajunv1.Limit_LIMIT_MESSAGES,
		"the turn has sent %d messages, and no more are taken: use cajun.SendAll, or let an actor send the rest", storedtask.MaxSends).
		WithCause(process.ErrTurnIsFull)
}

// add puts a message among what the turn's commit stores. e.mu is held.
func (e *effects) add(c *call, o *rpc.Call, m *statev1.Message) *rpc.Failure {
	invariant.Held(&e.mu)

	a := c.activation
	d := e.durable
	tasks := d.tasks()
	out := a.shard.outbox
	isEndless := m.GetHops() > storedtask.MaxHops && link.TaskKind(m.GetTask()) == link.TaskDeliver
	isForItself := o.ActorID == a.id()
	if isForItself && o.Task.Kind == link.TaskChildRequest {
		return e.cancelProcesses(c, o.Request)
	}

	skipsOutbox := isForItself && !isEndless && (o.Task.Kind != link.TaskAccept || !e.sendsToItself(m))
	if skipsOutbox {
		method := a.shard.kind.methods[m.GetMethod()]
		if method != nil {
			m.Method = method.identity()
		}
		// A hook cannot change rows, so its messages take the way through the inbox.
		if method != nil && o.Task.Kind == link.TaskAccept && c.sort() != hookTurn && d.isQueued(method) {
			return e.enqueue(method, m, storedtask.Origin{})
		}

		d.participant.Lock()
		defer d.participant.Unlock()
		if o.Task.Kind == link.TaskUnschedule {
			changes, fail := tasks.Unschedule(e.changes, m.GetTimer())
			e.changes = changes
			return fail
		}
		if o.Task.Kind.SetsTimer() && e.deletes() {
			return afterDelete("the timer")
		}
		change, fail := tasks.AddOwn(o.Task.Kind, m, e.origin(c))
		if fail == nil {
			e.changes = append(e.changes, change)
		}
		return fail
	}

	m.Operation = o.Task.Operation
	d.participant.Lock()
	tooLarge := tasks.RoomForMessage(m)
	tooMany := tasks.RoomToSend(m, e.countSent())
	d.participant.Unlock()
	switch {
	case tooLarge != nil:
		return tooLarge
	case isEndless:
		reason := fmt.Sprintf("the message is the latest of a chain of more than %d messages: %s", storedtask.MaxHops, storedtask.ChainAdvice)
		dead := journal.Outgoing{Sequence: out.Sequencer.Next(), Row: outbox.NewDeadLetter(a.shard.node.Clock, m, &statev1.RetryState{Reason: reason})}
		e.changes = append(e.changes, journal.PutDead(dead.Sequence, dead.Row))
		e.endless = append(e.endless, dead)
	case tooMany != nil:
		return tooMany
	default:
		if fail := e.roomInBudget(c, m); fail != nil {
			return fail
		}
		e.send(out, o.ActorID, m)
	}
	return nil
}

// send numbers a message for the outbox, and adds its row. e.mu is held.
func (e *effects) send(out *outbox.Outbox, to rpc.ActorID, m *statev1.Message) {
	invariant.Held(&e.mu)

	if e.durable.hold.Load() != nil {
		e.changes = append(e.changes, journal.PutHeld(out.Sequencer.Next(), m))
		return
	}

	reserved := out.Sequencer.Reserve(to)
	row := &statev1.StoredTask{Message: m}
	e.reserved = append(e.reserved, reserved)
	e.outbox = append(e.outbox, journal.Outgoing{Sequence: reserved.Sequence, Row: row})
	e.changes = append(e.changes, journal.PutOutbox(reserved.Sequence, row))
}

// sendsToItself reports whether an earlier message that is on its way may be for the actor itself: a broadcast to its kind, or a message
// that has followed one, even as a dead letter. The next message to itself then takes the same way, so that it does not pass these.
// e.mu is held.
func (e *effects) sendsToItself(next *statev1.Message) bool {
	invariant.Held(&e.mu)

	d := e.durable
	d.participant.Lock()
	followsLetter := d.journal.LetterTo(next) != 0
	d.participant.Unlock()
	return followsLetter || e.sends(d.activation.isAddressedBy) || d.hasInOutbox(d.activation.isAddressedBy)
}

// isAddressedBy reports whether a message is for the actor, or is a broadcast to its kind.
func (a *activation) isAddressedBy(m *statev1.Message) bool {
	to, _ := a.shard.Receiver(m)
	return to.Kind == a.id().Kind && (to.Key == a.self.key || to.Key == outbox.Everybody)
}

// sends reports whether the turn puts a message that matches into the outbox, held or not. e.mu is held.
func (e *effects) sends(matches func(*statev1.Message) bool) bool {
	invariant.Held(&e.mu)

	return slices.ContainsFunc(e.changes, func(c journal.Change) bool { return c.Sent() != nil && matches(c.Sent()) })
}

// hasInOutbox reports whether an earlier turn has left a message that matches in the outbox, held or not.
func (d *durable) hasInOutbox(matches func(*statev1.Message) bool) bool {
	d.participant.Lock()
	defer d.participant.Unlock()
	for _, row := range d.journal.Sent {
		if matches(row.GetMessage()) {
			return true
		}
	}
	return false
}

// countSent returns how many messages the turn puts into the outbox, held or not. e.mu is held.
func (e *effects) countSent() (n int) {
	invariant.Held(&e.mu)

	for _, c := range e.changes {
		if c.Sent() != nil {
			n++
		}
	}
	return n
}

const (
	// deliveryTimeout bounds one attempt to deliver a message whose method declares no timeout.
	deliveryTimeout = 10 * time.Second
	// deliveryGrace is how much longer than the message's deadline its sender waits. So the receiver can still
	// answer that the handler has exceeded the deadline, which counts as a failed attempt.
	deliveryGrace = time.Second
)

var _ outbox.Shard = (*Shard)(nil)

// Send implements outbox.Shard. It retries as far as the message's delivery level allows.
func (s *Shard) Send(d *outbox.Delivery) *attempt.Failure {
	n := s.node
	m := d.Message
	kind, ok := n.Table.Kind(m.GetKind())
	if !ok {
		reason, isFinal := n.Table.WhyUnknown(s.ctx, m.GetKind())
		return &attempt.Failure{Reason: reason, Outcome: guarantee.NotExecuted, IsFinal: isFinal}
	}
	if fail := rpc.CheckHome(m.GetKind(), kind.Home, m.GetKey()); fail != nil { // the message is older than the homes
		return attempt.FailureOf(fail, 0)
	}

	o := &rpc.Call{
		Envelope: storedtask.Envelope(m), ActorID: rpc.ActorID{Kind: kind.Identity, Key: m.GetKey()},
		Method: &rpc.Method{Kind: &rpc.Kind{Name: m.GetKind()}, Name: m.GetMethod(), OneWay: true},
		Shard:  kind.ShardOf(m.GetKey()),
		Task: link.Task{
			Kind: link.TaskKind(m.GetTask()), Name: m.GetTimer(), Every: time.Duration(m.GetEveryNanos()), Due: m.GetDueNanos(),
			Calendar: m.GetCalendar(), Apart: attempt.IsAlone(d.Retry), HoldsMany: d.HoldsMany, Sender: outbox.SenderNumber(d.Sender),
			Operation: m.GetOperation(),
		},
		Payload: m.GetPayload(), Repeat: d.Repeat, IsOwn: d.IsOwn,
	}
	if fail := s.loadPayload(d.Sender, o); fail != nil {
		return attempt.FailureOf(fail, 0)
	}
	o.CallID = d.ID
	if o.Task.Kind != link.TaskDeliver {
		o.Level = guarantee.ExactlyOnce // a late repeat must not set a timer again
	}

	timeout := storedtask.Timeout(m, deliveryTimeout)
	o.Began = mono.Now()
	o.Deadline = o.Began.Add(timeout)
	ctx, cancel := context.WithDeadline(s.ctx, o.Deadline.Add(deliveryGrace).Std())
	defer cancel()
	watch := &attempts{delivery: d, node: n}
	outcome, fail := n.Network.Deliver(ctx, o, &s.outbox.Sequencer, watch)
	if fail == nil {
		return nil
	}

	if watch.stopped != nil {
		return watch.stopped
	}
	latest := *fail
	latest.Outcome = outcome // without the outcomes of earlier attempts
	if latest.IsTransient() {
		timeout = 0
	}
	failed := attempt.FailureOf(fail, timeout)
	failed.IsFinal = latest.EndsRetries()
	failed.Abandoned = latest.HasHung()
	return failed
}

// FailStart implements outbox.Shard.
func (s *Shard) FailStart(m *statev1.Message, next *statev1.RetryState, f *attempt.Failure) []journal.Change {
	return s.processes.FailStart(m, next, f)
}

// Timeout implements outbox.Shard.
func (s *Shard) Timeout(m *statev1.Message) time.Duration {
	return storedtask.Timeout(m, deliveryTimeout)
}

// attempts watches the attempts of one delivery for crashes. It implements Attempts.
type attempts struct {
	delivery *outbox.Delivery
	node     *node
	// at is the session of the node that the present attempt goes to, or empty.
	at string
	// stopped is the reason why no further attempt was made, or nil.
	stopped *attempt.Failure
}

// Begin implements Attempts.
func (w *attempts) Begin(ctx context.Context, session string) *rpc.Failure {
	d := w.delivery
	if d.RunsOn != "" && d.RunsOn != session {
		crashed, err := w.node.Endings.HasCrashed(ctx, d.RunsOn)
		if err != nil {
			return rpc.Unavailable("it is unknown whether the node of the attempt before has crashed: %v", err)
		}
		d.RunsOn = ""
		if crashed {
			w.stopped = attempt.Crash(d.Retry)
		}
	}
	if w.stopped == nil && d.NeedsMark && session == w.node.Session.ID() {
		w.stopped = &attempt.Failure{Unmarked: true, Outcome: guarantee.NotExecuted}
	}
	if w.stopped != nil {
		return rpc.FailedPrecondition("the sender of the message has to store something before the next attempt")
	}
	w.at = session
	return nil
}

// IsAwaited implements Attempts.
func (w *attempts) IsAwaited() bool { return w.delivery.IsAwaited() }

// Failed implements Attempts.
func (w *attempts) Failed(f *rpc.Failure) {
	if w.stopped != nil {
		return
	}
	d := w.delivery
	hasNoRoom := f.Code == connect.CodeResourceExhausted // for example, because a poison message runs alone there
	switch {
	case w.at == "" || w.at == w.node.Session.ID():
	case f.Reason == rpc.FirstInQuarantine:
		*d.Whereabouts = outbox.Whereabouts{FrontOn: w.at}
		w.stopped = &attempt.Failure{AtFront: true}
	case f.Outcome == guarantee.NotExecuted && !hasNoRoom: // for example, because the node has crashed
	case f.Outcome != guarantee.MaybeExecuted:
		*d.Whereabouts = outbox.Whereabouts{} // the node has answered
	case !attempt.IsAlone(d.Retry) || d.FrontOn == w.at:
		d.RunsOn = w.at
	}
	w.at = ""
	d.Failed(f.Message, f.Reason == rpc.MethodMissing)
}

// renewDeadline gives the handler of a stored message its whole time. The message may have waited for the actor, or for
// an owner of the actor's shard. If the sender stops waiting meanwhile, it sends the message again, and waits for the
// same attempt.
func (c *call) renewDeadline(began mono.Time) {
	a := c.activation
	a.mu.Lock() // for latestDeadline
	defer a.mu.Unlock()
	if end := began.Add(cmp.Or(c.method.spec.Options.Timeout, deliveryTimeout)); end.After(c.deadline) {
		c.deadline = end
	}
}

// Store implements outbox.Shard. A shard that drains does no background work, but a turn that waits for later messages stores the update.
func (s *Shard) Store(key string, u outbox.Update) {
	isAdded := false
	add := func(a *activation) {
		w := a.background.work()
		w.updates = append(w.updates, u)
		isAdded = true
	}
	s.addWork(key, add)
	if isAdded {
		return
	}
	if a := s.find(key); a != nil {
		a.mu.Lock()
		defer a.mu.Unlock()
		add(a)
	}
}

// submitUpdates stages the pending updates of the actor's messages.
func (a *activation) submitUpdates() {
	a.mu.Lock()
	w := a.background.work()
	updates := w.updates
	w.updates = nil
	a.mu.Unlock()
	for _, u := range updates {
		a.submitUpdate(u)
	}
}

// submitUpdate stages an update. If it cannot be stored, the actor is loaded again, and the outbox repeats the update.
func (a *activation) submitUpdate(u outbox.Update) {
	d := a.durable
	if len(u.Changes) == 0 {
		return
	}

	d.participant.Lock()
	isGone := u.DeadLetter != 0 && d.journal.Dead(u.DeadLetter) == nil
	row := d.journal.Sending(u.Replaces)
	isReplaced := u.Replaces != 0 && row == nil
	hasPassed := u.Passed != 0 && u.Passed <= row.GetMessage().GetAudience().GetPassed()
	if isReplaced || hasPassed { // an update can arrive twice
		u.Changes = nil
	}
	d.participant.Unlock()

	if !isGone {
		w := journal.Write{Cause: journal.ByUpkeep, Changes: u.Changes}
		w.OnStored(u.Stored)
		d.submit(w)
	}
}
