package actor

import (
	"context"
	"errors"
	"hash/crc32"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
	"github.com/cajun-go/cajun/state"
)

// This file has what differs in the transaction of a preview: a person sees its changes before they are stored. Nothing may leave
// it, so all calls join it, and one-way calls become stored messages. What cannot be undone ends it.

// PreviewParts returns the parts of the transaction whose function of Preview has got ctx.
func PreviewParts(ctx context.Context) []transaction.Part {
	_, s := Inside(ctx)
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.view.Parts()
}

// SkipNumbers makes Append leave gaps in the transaction whose function of Preview has got ctx. The function calls it before any actor, and
// must return an error.
func SkipNumbers(ctx context.Context) {
	_, s := Inside(ctx)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.SkipsNumbers = true
}

// skippedNumbers returns the gap before the next number of a log. It differs between logs, which may have the same next number.
func (c *call) skippedNumbers(log string) int64 {
	if !c.isPreview() || !c.transaction.SkipsNumbers {
		return 0
	}
	return 1 + int64(crc32.ChecksumIEEE([]byte(c.activation.path()+"/"+log))%1000)
}

// checkPreview is function.store for the transaction of a preview, which is undone because of err. It has locked all its actors. But an
// actor gives up its lock if it moves, or cannot reach this node. So the attempt may have seen only a part of another transaction, unless
// the store still has the versions that it has read. A node without the store lets the node of one of the actors ask it.
func (f *function) checkPreview(ctx context.Context, reads []transaction.Part, err error) (retry *rpc.Failure, _ error) {
	retry = f.retried()
	if retry != nil || len(reads) < 2 {
		return retry, err
	}

	var fail *rpc.Failure
	if s := f.scope; s.node.State != nil {
		fail = checkVersions(ctx, s.node.State, reads)
	} else {
		fail = s.storeParts(ctx, guarantee.AtMostOnce, reads)
	}
	switch {
	case fail == nil:
		return nil, err
	case fail.Reason == rpc.Conflict:
		return fail, nil
	}
	fail = rpc.Unavailable("nothing was stored, and there is no preview, because what it has read cannot be checked now: %s: try again",
		fail.Message).WithCause(fail.Cause)
	return nil, rpc.CallerError(ctx, time.Time{}, fail.WithOutcome(guarantee.NotCommitted).Err())
}

// checksPreview reports whether a request of storeParts comes from checkPreview.
func (c *call) checksPreview() bool {
	return c.stores.IsPreview() && !c.isDeduplicated && !slices.ContainsFunc(c.stores.parts, func(p transaction.Part) bool { return p.Writes() })
}

// checkForPreview answers such a request, and writes nothing.
func (c *call) checkForPreview() rpc.Result {
	shard := c.activation.shard
	shard.node.workers.Yield(c.activation)
	return rpc.Result{Fail: checkVersions(shard.ctx, shard.node.State, c.stores.parts)}
}

// checkVersions returns a failure unless the store has the versions that a transaction has read.
func checkVersions(ctx context.Context, store state.Store, reads []transaction.Part) *rpc.Failure {
	partitions := map[int][]state.Commit{} // all checks follow all reads, so they need no common moment
	for _, p := range reads {
		n := store.Limits().Partition(p.Commit.Actor.Shard)
		partitions[n] = append(partitions[n], p.Commit)
	}

	ctx, cancel := context.WithTimeout(ctx, storeTimeout)
	defer cancel()
	for _, checks := range partitions {
		refusal := store.Commit(ctx, checks)
		switch {
		case errors.As(refusal, new(*state.ConflictError)), errors.As(refusal, new(*state.FencedError)):
			return retryTransaction("an actor was changed after the preview had read it")
		case refusal != nil:
			return rpc.Unavailable("the state store does not answer").WithCause(refusal)
		}
	}
	return nil
}

// ErrNoPreview is the cause of the error of Preview for a transaction that cannot be undone.
var ErrNoPreview = errors.New("cajun: the call has no preview")

// noPreview returns a failure that ends the whole transaction, even if a handler ignores it.
func noPreview(format string, args ...any) *rpc.Failure {
	return rpc.Because(rpc.NoPreview, "the call has no preview, and nothing was stored: "+format, args...)
}

// isPreview reports whether a call belongs to the transaction of a preview.
func (c *call) isPreview() bool { return c.sort() == previewTurn }

// joinPreview prepares a call that a handler or the function of Preview makes. No one-way call may leave the transaction.
func (s *Scope) joinPreview(o *rpc.Call) *rpc.Failure {
	_, isHandler := s.owner.(*Turn)
	switch {
	case o.Method.Streams:
		return s.abort(noPreview("%s replies with a stream", o.Method.Path()))
	case !o.Method.OneWay || o.Task.Kind.SetsTimer():
	case isHandler: // the call becomes a stored message
		o.Task.Kind = link.TaskAccept
		o.Level = max(o.Level, guarantee.AtLeastOnce)
	default: // the function waits for the handler, because a person wants to see what that does
		waits := *o.Method
		waits.OneWay = false
		waits.Reply = rpc.TypeOf[*emptypb.Empty]()
		o.Method = &waits
		o.Task.Kind = link.TaskCall
	}
	return nil
}

// cannotUndo reports whether the call of a preview may change an actor without a state.
func (c *call) cannotUndo() bool {
	return c.transaction.Preview == transaction.StrictPreview && c.activation.shard.kind.newState == nil && !c.method.spec.Options.NoSideEffects
}

func (c *call) refuseUnstored() *rpc.Failure {
	return noPreview("%s may change an actor without a state, which nobody can undo: send it a message, or give the method the "+
		"option NO_SIDE_EFFECTS", c.method.spec.Path())
}

// noteTask notes a message, a timer or a process of a turn, if a person may see it. The caller holds e.mu.
func (c *call) noteTask(e *effects, m *statev1.Message, task link.Task) {
	invariant.Held(&e.mu)
	if !c.isPreview() && c.sort() != hookTurn {
		return
	}

	previewed := &linkv1.ShownTask{Message: proto.CloneOf(m)}
	previewed.Message.Operation = 0 // it says nothing about the effect, and must not change its ID
	previewed.Message.Version = 0
	if task.Kind == link.TaskSchedule && task.Due == 0 {
		previewed.Message.DueNanos = 0
		previewed.AfterNanos = int64(task.After)
	}
	e.previewTasks = append(e.previewTasks, previewed)
}

// describeWrite returns what the transaction changes of a locked actor, after the write of a call.
func (c *call) describeWrite(l *actorLock, publishes bool) *linkv1.ShownPart {
	d := c.activation.durable
	w := &l.writes[l.present-1]
	if w.previous > 0 {
		w.preview = proto.CloneOf(l.writes[w.previous-1].preview)
	} else {
		d.participant.Lock()
		defer d.participant.Unlock()
		w.preview = &linkv1.ShownPart{Before: d.journal.State(), UsedCollections: d.journal.UsedCollections(), BeganNanos: c.began.Std().UnixNano(),
			Existed: d.journal.Existed()}
	}

	p := w.preview
	p.After = w.state
	p.EndedNanos = time.Now().UnixNano()
	p.Publishes = p.Publishes || publishes
	p.Rows = append(p.Rows, w.effect.previewRows...)
	p.Tasks = append(p.Tasks, w.effect.previewTasks...)
	if w.effect.deletion.wanted {
		p.IsDeleted = true
		p.Rows = nil
		p.Tasks = slices.DeleteFunc(p.Tasks, func(t *linkv1.ShownTask) bool { // see clearActor
			m := t.GetMessage()
			return m.GetTimer() != "" && (rpc.ActorID{Kind: m.GetKind(), Key: m.GetKey()}) == c.activation.id()
		})
	}
	return p
}
