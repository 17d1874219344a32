package inspect

import (
	"cmp"
	"context"
	"maps"
	"math"
	"slices"
	"strconv"

	"connectrpc.com/connect/v2"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/admin/processview"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/process"
	"github.com/cajun-go/cajun/state"
)

const (
	// maxShownSteps is the maximum number of steps of a process in a reply.
	maxShownSteps = 50
	// maxShownPast is the maximum number of ended processes in a reply. It reads ten times as many at most, because old ones may still
	// be stored.
	maxShownPast = 100
)

// addProcesses adds the processes of an actor, with those that have ended first. With a token, it adds only earlier ones that have ended.
func (l *Local) addProcesses(ctx context.Context, reply *adminv1.GetActorResponse, id state.Actor, found actor.Inspection, token string) *rpc.Failure {
	before, err := strconv.ParseUint(cmp.Or(token, strconv.FormatUint(math.MaxUint64, 10)), 10, 64)
	if err != nil {
		return foreignToken(token)
	}
	now := l.Actors.Clock.Now()
	read := 0
	if found.Stored.HasPast() {
		for row, err := range journal.ReadPast(ctx, l.Actors.State, id, before) {
			if err != nil {
				return rpc.Unavailable("the ended processes of the actor cannot be read now: %v", err).WithCause(err)
			}
			read++
			if len(reply.Processes) == maxShownPast || read > 10*maxShownPast {
				reply.EarlierProcesses = strconv.FormatUint(before, 10)
				break
			}
			before = row.GetSequence()
			if !found.Stored.IsForgotten(row, now) {
				reply.Processes = append(reply.Processes, describePast(before, row))
			}
		}
	}
	slices.Reverse(reply.Processes)
	if token == "" {
		reply.Processes = append(reply.Processes, processesOf(found, now).all()...)
	}
	return nil
}

// isProcess reports whether a row with the name of a process, or that of a dead letter, is a process.
func isProcess(row *statev1.StoredTask) bool {
	return row.GetStartedNanos() != 0 && !isLeftover(row)
}

// isLeftover reports whether a row only has what ended processes have yet to send.
func isLeftover(row *statev1.StoredTask) bool {
	return len(row.GetAnswers())+len(row.GetChildRequests()) > 0 || row.GetMessage().GetMethod() == processview.NoticeMethod
}

// describeRow returns what the row of a process tells by itself.
func describeRow(number uint64, row *statev1.StoredTask) *adminv1.Process {
	p := &adminv1.Process{Id: number, Number: number, Method: row.GetMessage().GetMethod(), Started: timestampOfNanos(row.GetStartedNanos()),
		Attempts: row.GetRetry().GetAttempts(), Error: row.GetRetry().GetReason(), Cancelled: timestampOfNanos(row.GetMessage().GetCancelledNanos()),
		Continuations: row.GetMessage().GetContinuations(), Version: journal.VersionOf(row)}
	if a := row.GetAwaiter(); a.GetKind() != "" {
		p.Parent = &adminv1.RelatedProcess{Kind: a.GetKind(), Key: a.GetKey(), Number: a.GetProcess(), Step: a.GetStep()}
	} else {
		p.HasCaller = a != nil
	}
	return p
}

func describePast(number uint64, row *statev1.StoredTask) *adminv1.Process {
	p := describeRow(number, row)
	past := row.GetPast()
	p.Id = 0
	p.Cancelled = nil
	p.Status = adminv1.Process_STATUS_ENDED
	p.Ended, p.OmittedSteps = timestampOfNanos(past.GetEndedNanos()), past.GetOmitted()
	if past.GetCancelled() {
		p.Status = adminv1.Process_STATUS_CANCELLED
	}
	if f := past.GetFailure(); f != nil && (!past.GetCancelled() || connect.Code(f.GetCode()) != connect.CodeCanceled) {
		p.Error = failureText(f)
	}
	steps := storedSteps{process: p, row: row, byName: make(map[string]*statev1.Step)}
	for _, s := range past.GetSteps() {
		steps.byName[s.GetName()] = s
	}
	p.Steps = steps.describe()
	return p
}

// actorProcesses describes the processes of an actor that have not ended.
type actorProcesses struct {
	actor.Inspection
	now int64
	// first has the processes whose turn it is.
	first map[uint64]bool
}

func processesOf(found actor.Inspection, now int64) actorProcesses {
	a := actorProcesses{Inspection: found, now: now, first: make(map[uint64]bool)}
	for number := range found.Stored.NextProcesses {
		a.first[number] = true
	}
	return a
}

// all returns those in the memory of the actor, with their latest steps.
func (a actorProcesses) all() (list []*adminv1.Process) {
	add := func(number uint64, row *statev1.StoredTask) {
		p := a.describe(number, row)
		p.Steps = a.steps(p, row).describe()
		if more := len(p.Steps) - maxShownSteps; more > 0 {
			p.Steps, p.OmittedSteps = p.Steps[more:], uint32(more)
		}
		list = append(list, p)
	}
	for number, row := range a.Stored.DeadLetters {
		if isProcess(row) {
			add(number, row)
		}
	}
	for number, row := range a.Stored.Processes {
		if !isLeftover(row) {
			add(number, row)
		}
	}
	return list
}

// describe returns a process or its dead letter, without its steps.
func (a actorProcesses) describe(number uint64, row *statev1.StoredTask) *adminv1.Process {
	j := a.Stored
	p := describeRow(number, row)
	p.Status, p.CanAllowSteps = adminv1.Process_STATUS_RUNNING, process.HasStopped(row)
	method := a.Process(p.GetMethod())
	if method != nil {
		p.HostVersion = new(method.StartVersion())
	}

	_, runs := a.Steps[number]
	switch q := j.Queue(p.GetMethod()); {
	case j.Process(number) == nil:
		p.Status = adminv1.Process_STATUS_DEAD
		return p
	case !a.first[number]:
		p.Status = adminv1.Process_STATUS_QUEUED
	case row.GetWaitsNanos() > a.now:
		p.Status = adminv1.Process_STATUS_WAITING
		p.CanSkipWait = a.SkipsWaits
	case !runs && j.Hold() != nil:
		p.Status = adminv1.Process_STATUS_HELD
	case !runs && q.Opens() > max(a.now, row.GetRetry().GetRetryNanos()):
		p.Status, p.HeldBy = adminv1.Process_STATUS_HELD, heldBy(q)
	case p.GetAttempts() > 0:
		p.Status, p.NextRun = adminv1.Process_STATUS_FAILING, timestampOfNanos(process.NextAttempt(number, row, j))
	}
	if p.GetCancelled() != nil {
		p.Status = adminv1.Process_STATUS_CANCELLING
	}
	if reason := process.StopOf(method, number, row, j); reason != "" {
		p.Status, p.Error = adminv1.Process_STATUS_STOPPED, reason
		p.NextRun, p.CanSkipWait, p.HeldBy = nil, false, 0
	}
	return p
}

// steps returns the steps of a process that are in the memory of the actor.
func (a actorProcesses) steps(p *adminv1.Process, row *statev1.StoredTask) storedSteps {
	return storedSteps{process: p, row: row, byName: maps.Collect(a.Stored.Steps(p.GetNumber())), running: a.Steps[p.GetNumber()], now: a.now}
}

// heldBy returns why a queue that is closed lets no attempt begin.
func heldBy(q *journal.Queue) adminv1.QueueStatus {
	switch {
	case q.Blocker() != 0:
		return adminv1.QueueStatus_QUEUE_STATUS_BLOCKED
	case q.GetPaused():
		return adminv1.QueueStatus_QUEUE_STATUS_PAUSED
	}
	return adminv1.QueueStatus_QUEUE_STATUS_THROTTLED
}
