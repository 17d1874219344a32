package dispatch

import (
	"context"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/task/process"
)

// This file asks for the status of a process, and waits for its end by long polling. Neither stores anything.

const (
	// pollTime is how long one request waits at the actor's node at most, and pollTimeout how long it may take.
	pollTime, pollTimeout = 10 * time.Second, 30 * time.Second
	// busyPause lies between requests that have returned early for other processes, and stopPause between those about a stopped one.
	busyPause, stopPause = 20 * time.Millisecond, time.Second
)

// Process names the latest process of one method of an actor.
type Process struct {
	pid    Pid
	method *rpc.Method
}

// ProcessOf returns the process of a method of a generated Pid. For other functions, it returns one that refuses all requests.
func ProcessOf[Req proto.Message](method func(context.Context, Req) error) Process {
	return Process(QueueOf(method))
}

// ProcessOfCall is ProcessOf for a method with a reply.
func ProcessOfCall[Req, Res proto.Message](method func(context.Context, Req) (Res, error)) Process {
	return Process(QueueOfCall(method))
}

// check refuses a function that cannot be a workflow. Only the host knows that of a one-way method.
func (p Process) check() error {
	switch {
	case p.pid.kind == nil:
		return rpc.Refuse(connect.CodeInvalidArgument, "ProcessOf got no method of a Pid: pass the method itself, such as pid.Fulfil").Err()
	case !p.method.OneWay && p.method.Start == nil:
		return rpc.Refuse(connect.CodeInvalidArgument, "%s is no workflow: pass a method with the option process", p.method.Path()).Err()
	}
	return nil
}

// processTarget is a method of an actor, by the names that its hosts know.
type processTarget struct {
	rpc.ActorID
	method string
}

func resolveProcess(ctx context.Context, p Process) (*Dispatcher, processTarget, error) {
	if err := p.check(); err != nil {
		return nil, processTarget{}, err
	}
	d, err := dispatcherOf(ctx, p.pid)
	if err != nil {
		return nil, processTarget{}, err
	}
	kind, _ := d.kindInfo(p.pid.kind)
	return d, processTarget{rpc.ActorID{Kind: kind.Identity, Key: p.pid.key}, queueName(Queue(p))}, nil
}

// Start starts a process with a reply as a message, so that nobody waits for it.
func (p Process) Start(ctx context.Context, req proto.Message) error {
	if err := p.check(); err != nil {
		return err
	}
	_, err := p.pid.Invoke(ctx, p.method.Start, req)
	return err
}

// Status describes the process.
func (p Process) Status(ctx context.Context) (*statev1.ProcessStatus, error) {
	d, to, err := resolveProcess(ctx, p)
	if err != nil {
		return nil, err
	}

	var status *statev1.ProcessStatus
	if actor.IsInside(ctx) {
		err = d.performInTurn(ctx, p.pid, rpc.WorkflowStatus, p.method.Name, func() (fail *rpc.Failure) {
			status, fail = actor.OwnProcessStatus(ctx, to.ActorID, p.method)
			return fail
		})
	} else {
		err = d.perform(ctx, p.pid, rpc.WorkflowStatus, p.method.Name, func(ctx context.Context, headers map[string]string) (fail *rpc.Failure) {
			status, fail = d.askProcess(ctx, p.pid.kind, to, inquiry{operation: rpc.WorkflowStatus, headers: headers}, 0)
			return fail
		})
	}
	if err != nil {
		return nil, err
	}
	return status, nil
}

// Wait returns nil when the process has completed, and otherwise why it has not.
func (p Process) Wait(ctx context.Context) error {
	_, err := p.wait(ctx, rpc.WorkflowWait)
	return err
}

// Result is Wait with the reply.
func (p Process) Result(ctx context.Context) (proto.Message, error) {
	if p.check() == nil && p.method.Options.Once == 0 {
		return nil, rpc.FailedPrecondition("%s keeps no result, because it lacks the option once: add it, or call the method with an "+
			"idempotency key", p.method.Path()).Err()
	}
	status, err := p.wait(ctx, rpc.WorkflowResult)
	if err != nil {
		return nil, err
	}
	r := replyIn(status, p.method)
	return r.Message, r.Fail.Err()
}

func (p Process) wait(ctx context.Context, op rpc.Operation) (*statev1.ProcessStatus, error) {
	d, to, err := resolveProcess(ctx, p)
	if err != nil {
		return nil, err
	}
	if actor.IsInside(ctx) {
		return nil, rpc.FailedPrecondition("a handler or a transaction cannot wait for %s, because it would hold its actors until then: "+
			"wait in a step or outside of actors, or use Status", p.method.Path()).Err()
	}

	var status *statev1.ProcessStatus
	err = d.perform(ctx, p.pid, op, p.method.Name, func(ctx context.Context, headers map[string]string) (fail *rpc.Failure) {
		status, fail = d.awaitProcess(ctx, p.pid.kind, to, inquiry{operation: op, headers: headers})
		if fail != nil {
			return fail
		}
		return failureIn(status, p.method)
	})
	return status, err
}

// awaitEarlier gives a call whose start was dropped the result of an earlier process. Like any caller, it waits while that is stopped.
func (d *Dispatcher) awaitEarlier(ctx context.Context, o *outgoing, number uint64) rpc.Result {
	ctx = o.withDeadline(ctx)
	to := processTarget{o.ActorID, o.MethodName()}
	for {
		status, fail := d.awaitProcess(ctx, o.Method.Kind, to, inquiry{number: number})
		if fail != nil {
			return rpc.Failed(fail.WithOutcome(guarantee.MaybeExecuted)) // as for the call that has started it
		}
		if status.GetState() == statev1.ProcessStatus_STATE_STOPPED {
			sleep.For(ctx, stopPause) // the next request fails after the end of ctx
			continue
		}

		if fail := failureIn(status, o.Method); fail != nil {
			return rpc.Failed(fail)
		}
		return replyIn(status, o.Method)
	}
}

// inquiry is a request for the status of a process.
type inquiry struct {
	// number is that of the process, or 0 for the latest one.
	number uint64
	// operation and headers are for the inbound interceptors. They are empty if the caller has passed these already.
	operation rpc.Operation
	headers   map[string]string
}

// awaitProcess returns the first status of a process that needs no wait.
func (d *Dispatcher) awaitProcess(ctx context.Context, kind *rpc.Kind, to processTarget, q inquiry) (*statev1.ProcessStatus, *rpc.Failure) {
	if process.IsStepOf(ctx, to.ActorID, to.method) {
		return nil, rpc.FailedPrecondition("a step cannot wait for a workflow of its own actor and method, because that could be " +
			"its own: use another actor or method")
	}

	for polls := 0; ; polls++ {
		poll, cancel := context.WithTimeout(ctx, pollTimeout)
		status, fail := d.askProcess(poll, kind, to, q, pollTime)
		hasTimedOut := sleep.IsOver(poll)
		cancel()

		switch {
		case fail == nil && !process.NeedsWait(status):
			return status, nil
		case sleep.IsOver(ctx):
			<-ctx.Done() // its cause may follow its deadline by a moment
			return nil, rpc.Interrupted(rpc.CauseOf(ctx), guarantee.MaybeExecuted, "while it waited for the end of a workflow, which goes on")
		case fail == nil:
			q = inquiry{number: status.GetNumber()}
		case !hasTimedOut:
			return nil, fail
		}
		if polls > 0 {
			sleep.For(ctx, busyPause)
		}
	}
}

// askProcess makes one request. If wait is not 0, the actor's node holds the answer about an open process back for that time at most.
func (d *Dispatcher) askProcess(ctx context.Context, kind *rpc.Kind, to processTarget, q inquiry, wait time.Duration) (*statev1.ProcessStatus, *rpc.Failure) {
	task := link.Task{Kind: link.TaskReadProcess, Name: to.method, Sequence: q.number, After: wait, Operation: uint32(q.operation)}
	reply, fail := d.ask(ctx, kind, to.Key, task, nil, q.headers)
	return reply.GetProcess(), fail
}

// failureIn returns the error of a wait that has ended with a status, or nil.
func failureIn(status *statev1.ProcessStatus, m *rpc.Method) *rpc.Failure {
	stored := process.FailureOf(status)
	if status.GetState() == statev1.ProcessStatus_STATE_UNSPECIFIED {
		stored = &statev1.Failure{Code: uint32(connect.CodeNotFound), Message: "the actor has no workflow of " + m.Path() +
			": no start has arrived yet, or the actor was deleted, or the record of its end has expired"}
	}
	if stored == nil {
		return nil
	}
	return rpc.StoredFailure(stored, guarantee.Answered)
}

// replyIn returns the reply of a completed process.
func replyIn(status *statev1.ProcessStatus, m *rpc.Method) rpc.Result {
	if status.GetLacksReply() {
		fail := rpc.FailedPrecondition("%s has completed, but its reply is not stored: its node lacks the option once, or the actor was "+
			"imported from an export without --hidden", m.Path())
		return rpc.Failed(fail.WithOutcome(guarantee.Answered))
	}
	r := rpc.Result{Payload: status.GetReply(), Replayed: true}
	r.Decode(m)
	return r
}
