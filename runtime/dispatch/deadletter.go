package dispatch

import (
	"cmp"
	"context"
	"errors"
	"iter"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// DeadLetter is a stored one-way call, or a call of a timer, whose handler has failed several times.
// Package cajun explains the fields.
type DeadLetter struct {
	// Kind and Key name the actor that stores the dead letter.
	Kind, Key string
	// ID is the number of the dead letter at this actor.
	ID uint64
	// ToKind and ToKey name the receiver.
	ToKind, ToKey, Method string
	Request               []byte
	Reason                string
	Attempts              int
	MaybeExecuted         bool
	Since                 time.Time
	NextAttempt           time.Time
}

// DeadLetters lists the dead letters that the actors of a kind store, by shard and actor.
func DeadLetters(ctx context.Context, from Caller, kind string) iter.Seq2[DeadLetter, error] {
	d := Of(from)
	return func(yield func(DeadLetter, error) bool) {
		var failed error
		err := d.eachWithDeadLetters(ctx, kind, func(a state.Actor) bool {
			for row, err := range journal.ReadDeadLetters(ctx, d.State, a, 0) {
				failed = cmp.Or(err, ctx.Err())
				if failed != nil {
					return false
				}
				l := d.decodeDeadLetter(kind, a.Key, row)
				failed = d.readLargeRequest(ctx, a, &l)
				if failed != nil || !yield(l, nil) {
					return false
				}
			}
			return true
		})
		if failed != nil {
			err = rpc.CallerError(ctx, time.Time{}, UnreadDeadLetters(kind, failed).Err())
		}
		if err != nil {
			yield(DeadLetter{}, err)
		}
	}
}

// CountDeadLetters returns the number of the dead letters that the actors of a kind store.
func CountDeadLetters(ctx context.Context, from Caller, kind string) (int, error) {
	d := Of(from)
	identity, err := d.kindWithDeadLetters(kind)
	if err != nil {
		return 0, err
	}
	total, err := state.CountDead(ctx, d.State, identity)
	if err != nil {
		return 0, unreadAgendas(ctx, kind, err)
	}
	return int(total), nil
}

// eachWithDeadLetters calls yield for each actor of a kind that has dead letters, until it returns false.
func (d *Dispatcher) eachWithDeadLetters(ctx context.Context, kind string, yield func(state.Actor) bool) error {
	identity, err := d.kindWithDeadLetters(kind)
	if err != nil {
		return err
	}
	read := func(a state.Actor, _ state.Agenda) bool { return yield(a) }
	if err := (state.AgendaFilter{HasDead: true}).Each(ctx, d.State, identity, state.Actor{}, read); err != nil {
		return unreadAgendas(ctx, kind, err)
	}
	return nil
}

// kindWithDeadLetters returns the identity of a kind, or the reason why the node cannot look for its dead letters.
func (d *Dispatcher) kindWithDeadLetters(kind string) (identity string, _ error) {
	known, ok := d.Table.Kind(kind)
	switch {
	case !ok:
		return "", rpc.Refuse(connect.CodeNotFound, "no node of cluster %q has ever hosted the kind %s", d.Cluster, kind).Err()
	case d.State == nil:
		return "", rpc.FailedPrecondition("node %s has no state store to look for dead letters in: ask a node that has one, or use "+
			"WithState", d.Node).Err()
	}
	return known.Identity, nil
}

func unreadAgendas(ctx context.Context, kind string, err error) error {
	return rpc.CallerError(ctx, time.Time{}, rpc.Unavailable("the agendas of %s cannot be read: %v", kind, err).WithCause(err).Err())
}

// UnreadDeadLetters returns the failure for an error of journal.ReadDeadLetters.
func UnreadDeadLetters(kind string, err error) *rpc.Failure {
	if errors.Is(err, journal.ErrCorrupt) {
		return rpc.Refuse(connect.CodeDataLoss, "the dead letters of %s cannot be read: %v", kind, err).WithCause(err)
	}
	return rpc.Unavailable("the dead letters of %s cannot be read now: %v", kind, err).WithCause(err)
}

func (d *Dispatcher) decodeDeadLetter(kind, key string, row *statev1.StoredTask) DeadLetter {
	m := row.GetMessage()
	t := row.GetRetry()
	l := DeadLetter{
		Kind: kind, Key: key, ID: row.GetSequence(), ToKind: m.GetKind(), ToKey: m.GetKey(), Method: d.methodName(m.GetKind(), m.GetMethod()),
		Request: m.GetPayload(),
		Reason:  t.GetReason(), Attempts: int(t.GetAttempts()), MaybeExecuted: t.GetMaybe(),
		Since: time.UnixMilli(row.GetSince()),
	}
	if next := t.GetRetryNanos(); next != 0 {
		l.NextAttempt = time.Unix(0, next)
	}
	return l
}

// readLargeRequest gives a dead letter its request, if that is stored apart.
func (d *Dispatcher) readLargeRequest(ctx context.Context, of state.Actor, l *DeadLetter) (err error) {
	v, isApart := collection.ValueIn(l.Request)
	if !isApart {
		return nil
	}
	l.Request, err = v.Read(ctx, func(ctx context.Context, q state.RowQuery) (state.RowPage, error) {
		q.Actor = of
		return d.State.Rows(ctx, q)
	})
	if errors.Is(err, collection.ErrNoValue) { // for example, because the dead letter has just been discarded
		l.Reason += " (its request is missing: " + err.Error() + ")"
		return nil
	}
	return err
}

// Resend makes the call of a dead letter again at once. It returns nil also if there is no such dead letter.
func Resend(ctx context.Context, from Caller, l DeadLetter) error {
	_, err := Change(ctx, from, l.Kind, l.Key, link.Task{Kind: link.TaskResend, Sequence: l.ID})
	return err
}

// Discard deletes a dead letter. It returns nil also if there is no such dead letter.
func Discard(ctx context.Context, from Caller, l DeadLetter) error {
	_, err := Change(ctx, from, l.Kind, l.Key, link.Task{Kind: link.TaskDiscard, Sequence: l.ID})
	return err
}

// Change deletes an actor as its own handler would, or changes one of its dead letters. It reports whether there was
// anything to change.
func Change(ctx context.Context, from Caller, kind, key string, task link.Task) (found bool, err error) {
	return ChangeWith(ctx, from, kind, key, task, nil)
}

// ChangeWith is Change for a task with a payload.
func ChangeWith(ctx context.Context, from Caller, kind, key string, task link.Task, payload []byte) (found bool, err error) {
	reply, err := deadLetterTask(ctx, from, kind, key, task, payload)
	return reply.GetFound(), err
}

// ChangeDeadLetters resends or discards the first of some dead letters of an actor, as many as fit into a turn. The numbers ascend. It
// returns how many of them it has dealt with, which is at least one, and how many of these the actor had.
func ChangeDeadLetters(ctx context.Context, from Caller, kind, key string, change link.TaskKind, numbers []uint64) (done, found int, err error) {
	further, err := proto.Marshal(&statev1.DeadNumbers{Numbers: numbers[1:]})
	if err != nil {
		return 0, 0, err
	}
	reply, err := deadLetterTask(ctx, from, kind, key, link.Task{Kind: change, Sequence: numbers[0]}, further)
	if err != nil {
		return 0, 0, err
	}
	return min(max(int(reply.GetDone()), 1), len(numbers)), int(reply.GetChanged()), nil
}

// Ask brings an encoded request of an operator to an actor, and returns the encoded answer.
func Ask(ctx context.Context, from Caller, kind, key string, task link.TaskKind, request []byte) (answer []byte, err error) {
	reply, err := deadLetterTask(ctx, from, kind, key, link.Task{Kind: task}, request)
	return reply.GetAnswer(), err
}

func deadLetterTask(ctx context.Context, from Caller, kind, key string, task link.Task, payload []byte) (*statev1.DeadList, error) {
	k := &rpc.Kind{Name: kind}
	reply, err := NewPid(from, k, key).invokeTask(ctx, rpc.TaskMethod(k), &statev1.Message{Payload: payload}, task, "")
	if err != nil {
		return nil, err
	}
	list, _ := reply.(*statev1.DeadList)
	return list, nil
}
