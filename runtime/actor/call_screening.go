package actor

import (
	"cmp"
	"context"
	"maps"
	"sync/atomic"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/cluster/clustertime"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/call/telemetry"
	"github.com/cajun-go/cajun/runtime/task/process"
)

// This file shows an rpc.Operation to the inbound interceptors. That is its screening.
//
// It comes before the mailbox, so a refused operation does not load the actor, and finds no stored reply. The interceptors belong to no
// turn, and may call any actor. Their next only approves: the operation goes on after they have returned, so their error never leaves an
// effect.
//
// Only the replay of a stored reply is screened in its turn, because nothing else shows that the call is one.
//
// A screening changes no order, because a caller waits for each operation, and so does the outbox of a sender.

// maxScreenings bounds the screenings that run on a node, including those that ignore the end of their context.
const maxScreenings = 4096

// screening is one attempt of an operation on its way through the inbound interceptors.
type screening struct {
	info    rpc.Info
	request proto.Message
	// reply is what next returns. It is nil for a one-way method.
	reply      proto.Message
	isApproved atomic.Bool
}

// screeningKey is the context key of a *screening.
type screeningKey struct{}

// needsScreening reports whether a call that has just arrived has to pass Shard.screen.
func (s *Shard) needsScreening(c *call) bool {
	return s.node.inbound != nil && rpc.OperationOf(c.task) != rpc.NoOperation
}

// deliverScreened screens the call of another node in the background, and then puts it into the mailbox or refuses it.
func (s *Shard) deliverScreened(key string, c *call) {
	s.node.Tasks.Go(func() {
		fail := s.screen(context.Background(), key, c, rpc.OperationOf(c.task))
		if fail == nil {
			fail = s.deliver(key, c)
		}
		if fail != nil {
			c.peer.Respond(c.requestID, rpc.Failed(fail))
		}
	})
}

// screen returns nil if the inbound interceptors approve a call. It stops waiting for them at the deadline of the call, and at the end of
// caller. They are abandoned then, like a handler that ignores its context.
func (s *Shard) screen(caller context.Context, key string, c *call, op rpc.Operation) *rpc.Failure {
	n := s.node
	running := n.screenings.Add(1)
	if running > maxScreenings {
		n.screenings.Add(-1)
		fail := rpc.Refuse(connect.CodeResourceExhausted, "nothing was done, because the inbound interceptors of node %s are busy with %d "+
			"requests about workflows, timers and queues: try again later", n.Node, maxScreenings)
		fail.Retryable = true
		return fail
	}

	run := s.newScreening(key, c, op)
	deadline := cmp.Or(c.deadline, c.began.Add(n.CallTimeout))
	ctx, cancel := context.WithDeadline(run.contextOn(n), deadline.Std())
	defer cancel()

	isMessage := c.isMessage
	verdict := make(chan *rpc.Failure, 1)
	go func() {
		defer n.screenings.Add(-1)
		s.runScreening(ctx, run, isMessage, verdict)
	}()

	const doing = "while the inbound interceptors ran, so nothing was done"
	var fail *rpc.Failure
	select {
	case fail = <-verdict:
	case <-caller.Done():
		fail = rpc.Interrupted(rpc.CauseOf(caller), guarantee.NotExecuted, doing)
	case <-ctx.Done():
		fail = rpc.Interrupted(rpc.CauseOf(ctx), guarantee.NotExecuted, doing)
	}
	if fail != nil && n.Context.Err() != nil {
		return s.notOwner() // the next owner decides
	}
	return fail
}

// runScreening runs the interceptors, and sends one verdict however they end.
func (s *Shard) runScreening(ctx context.Context, run *screening, isMessage bool, verdict chan<- *rpc.Failure) {
	n := s.node
	var fail *rpc.Failure
	hasReturned := false
	defer func() {
		if recovered := recover(); !hasReturned {
			fail = s.screeningPanicked(run, recovered)
		}
		verdict <- fail
	}()

	select {
	case <-n.Opened:
	case <-ctx.Done():
	}
	err := ctx.Err()
	if err == nil {
		_, err = n.inbound(ctx, run.info, run.request)
	}
	hasReturned = true

	switch {
	case err != nil:
		fail = rpc.HandlerError(err).WithOutcome(guarantee.NotExecuted)
		if isMessage && rpc.HasOwnMark[*process.Final](err) {
			fail.Reason = rpc.FinalError
		}
	case !run.isApproved.Load():
		fail = rpc.Refuse(connect.CodeInternal, "nothing was done, because an inbound interceptor has neither passed %s on nor returned "+
			"an error: call next, or return an error", run.info.Operation)
	}
}

// screeningPanicked reports an interceptor that has panicked, or has ended its goroutine.
func (s *Shard) screeningPanicked(run *screening, recovered any) *rpc.Failure {
	n := s.node
	s.kind.metrics.Count(telemetry.Panic)
	p, stack := describePanic(recovered)
	n.Logger.Error("an inbound interceptor panicked; the operation is refused", "kind", run.info.Kind, "operation", run.info.Operation,
		"panic", p, "stack", stack)
	return rpc.Refuse(connect.CodeInternal, "nothing was done, because an inbound interceptor panicked at %s; its stack is in the log of "+
		"node %s. If it checks requests, let it pass those of the method %s", run.info.Operation, n.Node, rpc.TaskMethodName)
}

// newScreening describes a call to the interceptors. They get a copy of its request, because each tick of a timer passes them again, and
// their changes must not add up.
func (s *Shard) newScreening(key string, c *call, op rpc.Operation) *screening {
	spec := c.method.spec
	run := &screening{request: proto.Clone(c.req)}
	if run.request == nil { // a stored message without a payload
		run.request = c.method.newRequest()
	}
	if spec.Name == rpc.TaskMethodName {
		run.reply = new(statev1.DeadList)
	} else if spec.Replies() {
		run.reply = spec.Reply().New().Interface()
	}

	run.info = rpc.Info{Kind: spec.Kind.Name, Key: key, Method: spec.Name, Operation: op.String(), Name: s.kind.operandOf(c),
		ID: c.callID().String(), Level: c.Level, Repeat: c.repeat, Peer: s.node.Session.ID(), Values: c.Headers, Origin: run}
	if c.callKey != "" {
		run.info.ID = rpc.ActorID{Kind: s.id.Kind, Key: key}.Path() + "/" + c.method.identity() + "/" + run.info.ID
	}
	if c.peer != nil {
		run.info.Peer = c.peer.Session()
	}
	return run
}

// operandOf returns the name of the timer that an operation is about, or the present name of the method of its workflow, queue or call.
func (k *Hosted) operandOf(c *call) string {
	if c.task.Kind == link.TaskCall {
		return c.method.spec.Name
	}
	name := c.task.Name
	if k.namesTimer(c.task.Kind) {
		return name
	}

	if c.task.Kind == link.TaskChildRequest {
		q := new(statev1.ChildRequest)
		_ = proto.Unmarshal(c.asPayload(), q) // the actor refuses an unreadable one
		name = q.GetMethod()
	}
	if m := k.methods[name]; m != nil {
		return m.spec.Name
	}
	return name
}

// contextOn returns the context of the interceptors, without a deadline. Like that of a handler, it has no value of the caller's context.
func (run *screening) contextOn(n *node) context.Context {
	ctx := clustertime.With(n.Context, n.Time)
	ctx = rpc.WithPrincipalOf(ctx, run.info.Values)
	ctx = n.Tracer.Extract(ctx, run.info.Values)
	return context.WithValue(ctx, screeningKey{}, run)
}

// approve is the next of a screening.
func (run *screening) approve() proto.Message {
	run.isApproved.Store(true)
	return run.reply
}

// screenReplay screens a call that is about to get a stored reply, because another caller may know its idempotency key. A node repeats the
// call of a workflow until that ends, so only its first attempt is screened.
func (c *call) screenReplay() *rpc.Failure {
	a := c.activation
	awaitsWorkflow := c.repeat && c.method.spec.IsSlow()
	if !c.mayBeOfOtherCaller() || awaitsWorkflow {
		return nil
	}
	a.shard.node.workers.Yield(a)
	return a.shard.screen(c.turn(), a.self.key, c, rpc.CallReplay)
}

// mayBeOfOtherCaller reports whether a call can repeat one of another caller, and the inbound interceptors have to decide if it gets that reply.
func (c *call) mayBeOfOtherCaller() bool {
	return c.callKey != "" && c.task.Kind == link.TaskCall && c.activation.shard.node.inbound != nil
}

// sharesResultOf reports whether c repeats a running or queued call, and may get its result without passing the interceptors itself.
func (c *call) sharesResultOf(other *call) bool {
	return c.isRepeatOf(other) && (!other.mayBeOfOtherCaller() || maps.Equal(c.Headers, other.Headers))
}
