package actor

import (
	"context"
	"slices"
	"strings"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/commit/transaction"
	"github.com/cajun-go/cajun/internal/task/outbox"
	"github.com/cajun-go/cajun/internal/task/storedtask"
	"github.com/cajun-go/cajun/internal/task/timer"
	"github.com/cajun-go/cajun/link"
)

// This file prepares the calls that handlers and functions of Atomically make.

// maxCallDepth is how deep calls may nest.
const maxCallDepth = 32

// Join prepares a call that a handler makes. It refuses calls that would wait for themselves, and waits for earlier
// messages to the actor. It returns the transaction that the call belongs to, or nil.
func (t *Turn) Join(ctx context.Context, o *rpc.Call) (*Scope, *rpc.Failure) {
	if t.IsOver() {
		return nil, turnHasEnded()
	}
	if o.Task.Kind.IsAboutDeadLetters() || o.Task.Kind == link.TaskDelete {
		return nil, rpc.FailedPrecondition("a handler cannot manage dead letters, or delete other actors: use another " +
			"context than the handler's")
	}
	if t.call.isShown() {
		if fail := t.scope().joinShown(o); fail != nil {
			return nil, fail
		}
	}
	o.Headers = rpc.ForwardTrace(t.call.Headers, o.Headers)
	if o.Task.Kind != link.TaskCall {
		if o.CallID.Key != "" {
			return nil, rpc.Refuse(connect.CodeInvalidArgument,
				"a handler's message to %s was given an idempotency key: "+
					"omit it, because the message is stored with the turn and delivered once anyway", o.Method.Path())
		}
		return nil, nil // the message is sent after the turn, so no actor of the chain waits for it
	}
	a := t.call.activation
	a.shard.node.workers.Yield(a)
	joins := t.owns(o)
	if !joins {
		a.shard.kind.rehearsal.makeFinal(t.call)
	}
	o.HasWaited = true                                             // the call may first wait for the state store
	if d := t.call.durable; !joins || d != nil && d.sends.Load() { // see followMessages
		if fail := t.storeEarlierTurns(); fail != nil {
			return nil, fail
		}
	}
	if t.call.isStorer && t.call.durable.participant.Settle() != nil { // the called actor is perhaps on another node
		return nil, callNotMade()
	}
	o.Hops, o.Nested = t.call.Hops, true
	caller, called := a.path(), o.Path()
	inCircle := called == caller || slices.Contains(t.call.Chain, called)
	switch {
	case o.Method.OneWay && inCircle:
		return nil, nil // waiting would be a deadlock, because the called actor waits for this turn
	case o.Method.OneWay:
		return nil, t.followMessages(ctx, o)
	case inCircle:
		return nil, rpc.Refuse(connect.CodeFailedPrecondition,
			"the call would wait for itself: %s: use a one-way call, or pass the necessary data in the request",
			strings.Join(append(append(slices.Clone(t.call.Chain), caller), called), " → "))
	case len(t.call.Chain)+1 >= maxCallDepth:
		return nil, rpc.Refuse(connect.CodeFailedPrecondition, "calls can nest at most %d deep: %s", maxCallDepth,
			strings.Join(t.call.Chain, " → "))
	}
	if fail := t.followMessages(ctx, o); fail != nil {
		return nil, fail
	}
	o.Chain = append(slices.Clone(t.call.Chain), caller)
	if joins {
		return t.enlist(o)
	}
	return nil, nil
}

// Store adds a message or a change of a timer to the commit of the turn.
func (t *Turn) Store(o *rpc.Call) *rpc.Failure {
	envelope := o.Envelope
	envelope.Hops = t.call.Hops + 1
	m, err := storedtask.NewMessage(o.ActorID, o.Method, o.Task.Kind, envelope, o.Request)
	if err != nil {
		return rpc.Refuse(connect.CodeInvalidArgument, "the request of %s cannot be encoded: %v", o.Method.Path(), err)
	}
	if o.Task.Kind != link.TaskAccept {
		timer.Describe(m, o.Task, t.call.activation.shard.node.Clock.Now())
	}
	return t.change("a message that is stored", func(e *effects) *rpc.Failure {
		if len(e.changes) >= storedtask.MaxSends {
			return rpc.Exceeded(cajunv1.Limit_LIMIT_MESSAGES,
				"the turn has sent %d messages, and no more are taken: let an actor send the rest", storedtask.MaxSends)
		}
		fail := e.add(t.call, o, m)
		if fail == nil {
			t.call.noteTask(e, m, o.Task)
		}
		return fail
	})
}

// add puts a message among what the turn's commit stores. e.mu is held.
func (e *effects) add(c *call, o *rpc.Call, m *statev1.Message) *rpc.Failure {
	a, d := c.activation, e.durable
	tasks, out := d.tasks(), a.shard.outbox
	isEndless := m.GetHops() > storedtask.MaxHops && link.TaskKind(m.GetTask()) == link.TaskDeliver
	if o.ActorID == a.id() && !isEndless {
		d.participant.Lock()
		defer d.participant.Unlock()
		change, fail := tasks.AddOwn(o.Task.Kind, m, storedtask.Origin{Run: c.storedTask, Pending: len(e.changes)})
		if fail == nil {
			e.changes = append(e.changes, change)
		}
		return fail
	}
	d.participant.Lock()
	tooLarge, tooMany := tasks.RoomFor(proto.Size(m)), tasks.RoomInOutbox(len(e.reserved))
	d.participant.Unlock()
	switch {
	case tooLarge != nil:
		return tooLarge
	case isEndless:
		e.changes = append(e.changes, journal.PutDead(out.Sequencer.Next(), outbox.NewDeadLetter(a.shard.node.Clock, m,
			&statev1.RetryState{Reason: "the message is the latest of a chain of more than 100 messages: does it run in a circle?"})))
	case tooMany != nil:
		return tooMany
	default:
		reserved, row := out.Sequencer.Reserve(o.ActorID), &statev1.StoredTask{Message: m}
		e.reserved = append(e.reserved, reserved)
		e.outbox = append(e.outbox, journal.Outgoing{Sequence: reserved.Sequence, Row: row})
		e.changes = append(e.changes, journal.PutOutbox(reserved.Sequence, row))
	}
	return nil
}

// deadlockSuspicion is how long a call waits for a message while other turns may wait for the
// calling actor. After that, the runtime assumes a deadlock.
const deadlockSuspicion = time.Second

// deadlockCheck is how often such a call checks for other turns that wait for the actor.
const deadlockCheck = 20 * time.Millisecond

// followMessages blocks a call of a handler until the earlier messages from its actor to the called
// one were handled, or have failed once. Only messages of earlier turns count. The wait ends with
// the call's deadline.
func (t *Turn) followMessages(ctx context.Context, o *rpc.Call) *rpc.Failure {
	a := t.call.activation
	if d := t.call.durable; d != nil && !d.sends.Load() {
		return nil
	}
	wait := a.shard.outbox.Wait(a.self.key, o.ActorID)
	if wait == nil {
		return nil
	}
	defer wait.End()
	defer t.beginWaitForMessages(o).End()
	ctx, cancel := context.WithDeadline(ctx, o.Deadline)
	defer cancel()
	suspicious := time.Now().Add(deadlockSuspicion)
	look := time.NewTicker(deadlockCheck)
	defer look.Stop()
	for {
		changed := wait.Changed()
		if changed == nil {
			return nil
		}
		select {
		case <-changed:
			a.storeUpdates(t)
		case <-look.C:
			// The handler of the message may wait for this actor, which then has to let it pass.
			late := time.Now().After(suspicious)
			retry := retryTransaction("an earlier message to %s has to be handled first", o.Method.Kind.Name)
			switch undone := t.retried(); {
			case undone != nil: // ctx may not end with the turn's context
				return rpc.Interrupted(retryCause{undone}, guarantee.NotExecuted, "while an earlier message of the calling actor was not handled yet")
			case t.call.origin == originHook:
			case late && t.call.isMessage:
				retry.Retryable = true // by the sender of the message, whose calls then stop waiting: see IsDeadlockRetry
				t.retry(retry)
			case a.isAwaitedBy(o.Path(), t), late && (a.isAwaited(t) || t.scope() != nil && a.hasUpdates()):
				t.retry(retry)
			}
		case <-ctx.Done():
			if t.call.durableOneWay() { // this does not count as a failed run of the message's handler
				t.retry(retryTransaction("an earlier message to %s was not handled in time", o.Method.Kind.Name))
			}
			return rpc.Interrupted(rpc.CauseOf(ctx), guarantee.NotExecuted,
				"while an earlier message of the calling actor was not handled yet"+wait.Failure())
		case <-a.shard.ctx.Done():
			return rpc.Interrupted(rpc.CauseOf(a.shard.ctx), guarantee.NotExecuted,
				"while an earlier message of the calling actor was not handled yet")
		}
	}
}

// storeEarlierTurns stores the changes that a handler has seen before it calls an actor outside of its transaction, because
// the call can depend on them.
func (t *Turn) storeEarlierTurns() *rpc.Failure {
	if t.IsOver() {
		return turnHasEnded()
	}
	if d := t.call.durable; d != nil {
		d.participant.Lock()
		isShared := d.root.inUse()
		d.participant.Unlock()
		if isShared {
			return nil // the transaction is stored as a whole
		}
		if d.participant.Settle() != nil {
			return callNotMade()
		}
	}
	if s := t.scope(); s != nil {
		return s.storeSeen()
	}
	return nil
}

// owns reports whether a call of a handler belongs to the transaction of its turn. A call at
// AT_MOST_ONCE belongs to it only if the transaction contains the called actor already. That actor
// may be locked, and the call would wait for its own transaction.
func (t *Turn) owns(o *rpc.Call) bool {
	if o.Method.OneWay || o.Method.Streams || o.Task.Kind != link.TaskCall || t.call.origin == originHook {
		return false
	}
	s := t.scope()
	return o.Level > guarantee.AtMostOnce || s != nil && (s.IsShown() || s.contains(o.StateActor()))
}

// enlist adds a call to the transaction of its turn, which it begins if necessary.
func (t *Turn) enlist(o *rpc.Call) (*Scope, *rpc.Failure) {
	c := t.call
	if c.method.spec.Options.NoSideEffects && !o.Method.Options.NoSideEffects {
		return nil, rpc.FailedPrecondition("%s has the option NO_SIDE_EFFECTS, but the call of %s can have side effects: remove "+
			"the option from the method", c.method.spec.Path(), o.Method.Path())
	}
	e := t.effects()
	if e == nil {
		return nil, turnHasEnded()
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.scope.Load() == nil {
		if fail := t.openScope(e); fail != nil {
			return nil, fail
		}
	}
	s := e.scope.Load()
	// woundYounger interrupts the turn only for transactions that arrive after the scope exists.
	a := c.activation
	a.mu.Lock()
	needed := a.isNeededByOlder(s.Age)
	a.mu.Unlock()
	if needed {
		t.retry(retryTransaction("an older transaction needs %s", a.self.Kind()))
	}
	return s, nil
}

// openScope begins the transaction of a turn. If earlier turns have changed actors on other nodes and are not on their way
// to the store, the turn shares their transaction. The caller holds e.mu.
func (t *Turn) openScope(e *effects) *rpc.Failure {
	info := t.call.newTransaction()
	root := &rootTransaction{Info: info, began: time.Now(), view: new(transaction.View)}
	d, callers := e.durable, []*durable{}
	if d != nil {
		callers = append(callers, d)
		d.participant.Lock()
		if d.root != nil && (t.call.attempt > 0 || d.root.isNeeded.Load()) {
			d.participant.Unlock()
			if d.participant.Settle() != nil {
				return callNotMade()
			}
			d.participant.Lock()
		}
		defer d.participant.Unlock()
		if d.root != nil {
			root = d.root
		}
	}
	s := newScope(root.Info, t.call.activation.shard.node, t, root.view.Versions())
	root.turns++
	s.root, root.running, s.callers, s.place = root, s, callers, transaction.RootPlace(root.turns)
	s.storer.isAllowed = root.view.IsEmpty() && t.call.allowsStorer()
	t.call.activation.shard.node.transactions.Open(root.ID, s)
	e.scope.Store(s)
	return nil
}

// storeUpdates stores the updates of the actor's messages while its turn waits for other actors. A
// receiver has space for more messages only after that. A turn with a transaction stores nothing
// before its end.
func (a *activation) storeUpdates(turn *Turn) {
	_ = turn.withEffects(func(e *effects) *rpc.Failure {
		if !e.closed && e.scope.Load() == nil && a.load() == nil {
			a.stageUpdates()
		}
		return nil
	})
}

// hasUpdates reports whether updates of the actor's messages are not stored yet.
func (a *activation) hasUpdates() bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.background.pending != nil && len(a.background.pending.updates) > 0
}
