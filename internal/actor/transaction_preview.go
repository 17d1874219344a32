package actor

import (
	"context"
	"errors"
	"slices"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/transaction"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/state"
)

// This file has what differs in a transaction that is shown: a person sees its changes before they are stored. Nothing may leave
// it, so all calls join it, and one-way calls become stored messages. What cannot be undone ends it.

// ShownParts returns the parts of the transaction whose function of Show has got ctx.
func ShownParts(ctx context.Context) []transaction.Part {
	_, s := Inside(ctx)
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.view.Parts()
}

// checkShown is function.store for a transaction that is shown, and is undone because of err. It has locked all its actors. But an
// actor gives up its lock if it moves, or cannot reach this node. So the run may have seen only a part of another transaction, unless
// the store still has the versions that it has read. This node asks the store itself, because an actor would write its record for that.
func (f *function) checkShown(ctx context.Context, reads []transaction.Part, err error) (retry *rpc.Failure, _ error) {
	store := f.scope.node.State
	if retry = f.retried(); retry != nil || len(reads) < 2 || store == nil {
		return retry, err
	}
	partitions := map[int][]state.Commit{} // all checks follow all reads, so they need no common moment
	for _, p := range reads {
		n := store.Limits().Partition(p.Commit.Actor.Shard)
		partitions[n] = append(partitions[n], p.Commit)
	}
	ctx, cancel := context.WithTimeout(ctx, storeTimeout)
	defer cancel()
	for _, checks := range partitions {
		switch refusal := store.Commit(ctx, checks); {
		case errors.As(refusal, new(*state.ConflictError)), errors.As(refusal, new(*state.FencedError)):
			return retryTransaction("an actor was changed after the preview had read it"), nil
		case refusal != nil:
			fail := rpc.Unavailable("nothing was stored, and there is no preview, because the state store does not answer: try again")
			return nil, rpc.CallerError(ctx, time.Time{}, fail.WithCause(refusal).WithOutcome(guarantee.NotCommitted).Err())
		}
	}
	return nil, err
}

// ErrNotShown is the cause of the error of Show for a transaction that cannot be undone.
var ErrNotShown = errors.New("cajun: the call has no preview")

// notShown returns a failure that ends the whole transaction, even if a handler ignores it. It travels like a retry.
func notShown(format string, args ...any) *rpc.Failure {
	f := rpc.FailedPrecondition("the call has no preview, and nothing was stored: "+format, args...)
	f.RetryTransaction = true
	return f
}

// isNotShown reports whether a reason for a retry is a failure of notShown.
func isNotShown(retry *rpc.Failure) bool { return retry.Code == connect.CodeFailedPrecondition }

// isShown reports whether a call belongs to a transaction that is shown.
func (c *call) isShown() bool { return c.transaction != nil && c.transaction.IsShown() }

// joinShown prepares a call that a handler or the function of Show makes.
func (s *Scope) joinShown(o *rpc.Call) *rpc.Failure {
	switch {
	case o.Method.Streams:
		return s.abort(notShown("%s replies with a stream", o.Method.Path()))
	case o.Method.OneWay && !o.Task.Kind.SetsTimer():
		s.owner.showOneWay(o)
	}
	return nil
}

// showOneWay implements scopeOwner. The call becomes a stored message.
func (t *Turn) showOneWay(o *rpc.Call) {
	o.Task.Kind, o.Level = link.TaskAccept, max(o.Level, guarantee.AtLeastOnce)
}

// showOneWay implements scopeOwner. The function waits for the handler, because a person wants to see what that does.
func (f *function) showOneWay(o *rpc.Call) {
	waits := *o.Method
	waits.OneWay, waits.Reply = false, rpc.TypeOf[*emptypb.Empty]()
	o.Method, o.Task.Kind = &waits, link.TaskCall
}

// cannotUndo reports whether the call of a preview may change an actor without a state.
func (c *call) cannotUndo() bool {
	return c.transaction.Showing == transaction.Shown && c.activation.shard.kind.newState == nil && !c.method.spec.Options.NoSideEffects
}

func (c *call) refuseUnstored() *rpc.Failure {
	return notShown("%s may change an actor without a state, which nobody can undo: send it a message, or give the method the "+
		"option NO_SIDE_EFFECTS", c.method.spec.Path())
}

// noteTask notes a message, a timer or a process of a turn, if a person may see it. The caller holds e.mu.
func (c *call) noteTask(e *effects, m *statev1.Message, task link.Task) {
	if !c.isShown() && c.origin != originHook {
		return
	}
	shown := &linkv1.ShownTask{Message: proto.CloneOf(m)}
	if task.Kind == link.TaskSchedule && task.Due == 0 {
		shown.Message.DueNanos, shown.AfterNanos = 0, int64(task.After)
	}
	e.shown = append(e.shown, shown)
}

// adoptHook makes the messages and timers of a hook a part of the turn for which the actor is activated, or its instance is
// replaced. A person does not see those of a replacement, because they depend on earlier undos and not on the call.
func (c *call) adoptHook(hook *effects, replaces bool) {
	e := c.turn.effects()
	e.durable, e.hasActivated, e.hasReplaced = hook.durable, !replaces, replaces
	e.reserved, e.outbox = append(e.reserved, hook.reserved...), append(e.outbox, hook.outbox...)
	e.endless = append(e.endless, hook.endless...)
	if e.changes = append(e.changes, hook.changes...); !replaces {
		e.shown = hook.shown
	}
}

// describeWrite returns what the transaction changes of a locked actor, after the write of a call.
func (c *call) describeWrite(l *actorLock, publishes bool) *linkv1.ShownPart {
	d, w := c.activation.durable, &l.writes[l.present-1]
	if w.previous > 0 {
		w.shown = proto.CloneOf(l.writes[w.previous-1].shown)
	} else {
		d.participant.Lock()
		defer d.participant.Unlock()
		w.shown = &linkv1.ShownPart{Before: d.journal.State(), UsedCollections: d.journal.UsedCollections(), BeganNanos: c.began.UnixNano()}
	}
	p := w.shown
	p.After, p.EndedNanos, p.Publishes = w.state, time.Now().UnixNano(), p.Publishes || publishes
	p.Rows = append(p.Rows, w.effect.shownRows...)
	if p.Tasks = append(p.Tasks, w.effect.shown...); w.effect.deletion.wanted {
		p.IsDeleted, p.Rows = true, nil
		p.Tasks = slices.DeleteFunc(p.Tasks, func(t *linkv1.ShownTask) bool { // see clearActor
			m := t.GetMessage()
			return m.GetTimer() != "" && (rpc.ActorID{Kind: m.GetKind(), Key: m.GetKey()}) == c.activation.id()
		})
	}
	return p
}
