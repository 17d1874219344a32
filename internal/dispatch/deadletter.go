package dispatch

import (
	"context"
	"iter"
	"time"

	"connectrpc.com/connect/v2"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/link"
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
	d := from.Dispatcher()
	return func(yield func(DeadLetter, error) bool) {
		known, ok := d.Table.Kind(kind)
		switch {
		case !ok:
			yield(DeadLetter{}, rpc.Refuse(connect.CodeNotFound, "no node of cluster %q has ever hosted the kind %s",
				d.Cluster, kind).Err())
			return
		case d.State == nil:
			yield(DeadLetter{},
				rpc.FailedPrecondition("node %s has no state store to look for dead letters in: ask a node that has one, or use "+
					"WithState", d.Node).Err())
			return
		}
		read := func(a state.Actor, agenda state.Agenda) bool {
			return agenda.Dead == 0 || yieldDeadLetters(ctx, from, kind, a.Key, yield)
		}
		if err := state.Agendas(ctx, d.State, known.Identity, state.Actor{}, read); err != nil {
			yield(DeadLetter{}, rpc.CallerError(ctx, time.Time{},
				rpc.Unavailable("the agendas of %s cannot be read: %v", kind, err).WithCause(err).Err()))
		}
	}
}

// yieldDeadLetters lists the dead letters of one actor. It returns false when the list has ended.
func yieldDeadLetters(ctx context.Context, from Caller, kind, key string, yield func(DeadLetter, error) bool) bool {
	list, err := deadLetterTask(ctx, from, kind, key, link.Task{Kind: link.TaskListDead})
	if err != nil {
		yield(DeadLetter{}, err)
		return false
	}
	for _, row := range list.GetLetters() {
		if !yield(decodeDeadLetter(kind, key, row), nil) {
			return false
		}
	}
	return true
}

func decodeDeadLetter(kind, key string, row *statev1.StoredTask) DeadLetter {
	m, t := row.GetMessage(), row.GetRetry()
	l := DeadLetter{
		Kind: kind, Key: key, ID: row.GetSequence(), ToKind: m.GetKind(), ToKey: m.GetKey(), Method: m.GetMethod(),
		Request: m.GetPayload(),
		Reason:  t.GetReason(), Attempts: int(t.GetAttempts()), MaybeExecuted: t.GetMaybe(),
		Since: time.UnixMilli(row.GetSince()),
	}
	if next := t.GetRetryNanos(); next != 0 {
		l.NextAttempt = time.Unix(0, next)
	}
	return l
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
	reply, err := deadLetterTask(ctx, from, kind, key, task)
	return reply.GetFound(), err
}

func deadLetterTask(ctx context.Context, from Caller, kind, key string, task link.Task) (*statev1.DeadList, error) {
	k := &rpc.Kind{Name: kind}
	reply, err := NewPid(from, k, key).invokeTask(ctx, rpc.TaskMethod(k), new(statev1.Message), task)
	if err != nil {
		return nil, err
	}
	list, _ := reply.(*statev1.DeadList)
	return list, nil
}
