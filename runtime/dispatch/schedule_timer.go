package dispatch

import (
	"context"
	"errors"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/calendar"
)

// This file reads and changes a timer that is set: within the turn of its own actor, or else with a request to that actor.

// ErrNoTimer is the cause of the error about a timer that does not exist.
var ErrNoTimer = errors.New("cajun: no such timer")

// TimerStatus describes a timer. Package cajun explains the fields.
type TimerStatus struct {
	Method     string
	Next       time.Time
	Every      time.Duration
	Cron, Zone string
	Paused     bool
	Attempts   int
	Reason     string
}

// TimerStatus describes a timer of the actor.
func (p Pid) TimerStatus(ctx context.Context, name string) (TimerStatus, error) {
	row, err := p.readTimer(ctx, name)
	if err != nil {
		return TimerStatus{}, err
	}
	if row == nil {
		return TimerStatus{}, p.noTimer(name)
	}

	d := deref(p.from)
	kind, _ := d.kindInfo(p.kind)
	s := TimerStatus{Method: d.methodName(kind.Identity, row.GetMessage().GetMethod()), Next: time.Unix(0, row.GetDueNanos()).UTC(),
		Paused: row.GetIsPaused(), Attempts: int(row.GetRetry().GetAttempts()), Reason: row.GetRetry().GetReason()}
	s.Cron, s.Zone = calendar.Split(row.GetMessage().GetCalendar())
	if s.Cron == "" {
		s.Every = time.Duration(row.GetEveryNanos())
	}
	return s, nil
}

// readTimer returns the row of a timer, or nil if there is none.
func (p Pid) readTimer(ctx context.Context, name string) (*statev1.StoredTask, error) {
	turn, err := turnForTimer(ctx, p, name)
	if err != nil {
		return nil, err
	}
	if turn != nil {
		var row *statev1.StoredTask
		err := deref(p.from).performInTurn(ctx, p, rpc.TimerStatus, name, func() (fail *rpc.Failure) {
			row, fail = turn.Timer(name)
			return fail
		})
		return row, err
	}

	reply, err := p.operate(ctx, rpc.TimerStatus.Task(name), name, new(statev1.Message))
	if err != nil || !reply.GetFound() {
		return nil, err
	}
	row := new(statev1.StoredTask)
	if err := proto.Unmarshal(reply.GetAnswer(), row); err != nil {
		return nil, rpc.Unreadable(err).Err()
	}
	journal.UpgradeTimer(row)
	return row, nil
}

// ChangeTimer pauses, resumes, skips or runs a timer of the actor.
func (p Pid) ChangeTimer(ctx context.Context, name string, change rpc.Operation) error {
	found, err := p.changeTimer(ctx, change.Task(name))
	if err == nil && !found {
		return p.noTimer(name)
	}
	return err
}

func (p Pid) changeTimer(ctx context.Context, task link.Task) (found bool, err error) {
	turn, err := turnForTimer(ctx, p, task.Name)
	if err != nil {
		return false, err
	}
	if turn != nil {
		err := deref(p.from).performInTurn(ctx, p, rpc.OperationOf(task), task.Name, func() (fail *rpc.Failure) {
			found, fail = turn.ChangeTimer(task)
			return fail
		})
		return found, err
	}

	reply, err := p.operate(ctx, task, task.Name, new(statev1.Message))
	return reply.GetFound(), err
}

// turnForTimer returns the turn of the timer's actor that ctx belongs to, or nil outside of transactions. It refuses all other contexts,
// because a request would neither be isolated nor rolled back.
func turnForTimer(ctx context.Context, p Pid, name string) (*actor.Turn, error) {
	if fail := checkTimerName(name); fail != nil {
		return nil, fail.Err()
	}
	d, err := dispatcherOf(ctx, p)
	if err != nil {
		return nil, err
	}
	if !actor.IsInside(ctx) || callOptionsFrom(ctx).isCaptured { // a capture refuses the request
		return nil, nil
	}

	turn := actor.TurnFrom(ctx)
	kind, _ := d.kindInfo(p.kind)
	if turn == nil || !turn.IsOf(rpc.ActorID{Kind: kind.Identity, Key: p.key}) {
		return nil, rpc.FailedPrecondition("nothing was done, because only the actor of the timer %q can read or change it within a "+
			"transaction: call a method of %s that does so, or use a context outside of handlers and Atomically, such as that of a step",
			name, p.kind.Name).Err()
	}
	return turn, nil
}

func (p Pid) noTimer(name string) error {
	return rpc.Refuse(connect.CodeNotFound, "nothing was done, because the actor of %s has no timer %q: it was never set, has been removed, "+
		"or has made its only call", p.kind.Name, name).WithCause(ErrNoTimer).Err()
}
