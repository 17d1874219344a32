package dispatch

import (
	"context"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/deadline"
	"github.com/cajun-go/cajun/runtime/call/peer"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/call/stream"
	"github.com/cajun-go/cajun/runtime/call/telemetry"
	"github.com/cajun-go/cajun/runtime/task/outbox"
)

const (
	// firstResend is how long a call above AT_MOST_ONCE waits for an answer before it is sent again.
	// The time doubles up to maxResend. The receiver deduplicates the repeats, so a slow handler costs
	// a few frames but does not run twice.
	firstResend = 500 * time.Millisecond
	maxResend   = 8 * time.Second
)

// outgoing is a call that this node makes, with all its attempts. It is on the stack of its caller, so nothing may keep a pointer to it or to
// its fields, or pass one to a method of an interface. TestCostOfCalls notices that.
type outgoing struct {
	rpc.Call
	target *target // nil for a message that was stored
	// audience is nil unless the call is a broadcast, which has no key.
	audience *actor.Audience
	// child is nil unless the call starts the child of a process.
	child *childStart
	// operand is the name of the workflow, timer or queue of an operation. perform takes the place of its request, or is nil.
	operand string
	perform performer
	// sequencer numbers the calls of the caller, which is the node, or a shard for a stored message.
	sequencer *outbox.Sequencer
	options   callOptions
	// freeKey is nil unless a step makes the call with an idempotency key. See process.UseKey.
	freeKey func()
	// outstanding is true if the sequencer has to learn the end of the call.
	outstanding bool
	limited     *deadline.Context // see withDeadline
	// visit takes the place of the request to the owner's node. See Dispatcher.Visit.
	visit func(ctx context.Context, owner *member.Member) *rpc.Failure
	attempts
	ownerSearch
	// turn is the handler that makes the call, and joined the transaction that the call belongs to. Both may be nil.
	turn   *actor.Turn
	joined *actor.Scope
	// scope is the transaction that waits for the call if no handler does. wait is set while one of them waits for an attempt.
	scope *actor.Scope
	wait  *actor.Wait
	// openCtx is the context of the caller that opens a stream. events reads the stream.
	openCtx context.Context
	events  *stream.Reader
	// intercepted is nil unless the node has outbound interceptors.
	intercepted *interception
	span        *telemetry.Span // nil unless the trace is sampled
}

// attempts is what is known of the earlier attempts of an outgoing call.
type attempts struct {
	// result is that of the latest attempt.
	result rpc.Result
	// outcome is the outcome of all attempts so far. It includes the attempts of an interceptor that
	// repeats the call.
	outcome guarantee.Outcome
	// lastOutcome is the outcome of the latest attempt alone.
	lastOutcome guarantee.Outcome
	// tries counts the attempts that may have run the handler.
	tries int
	// sent is true if an attempt went to another node.
	sent bool
	// maybeSent is true if an earlier owner of the sender's shard may have sent the message.
	maybeSent bool
	// watch is nil, unless the call delivers a stored message.
	watch actor.Attempts
	// late is nil until an attempt has ended without an answer, to be sent again.
	late *peer.LateReply
}

// ownerSearch is what earlier attempts have found out about the owner of the actor's shard.
type ownerSearch struct {
	// redirect is the owner of the shard that the last receiver has named, or nil.
	redirect *link.Redirect
	// unservedEpoch is the epoch of an owner that does not serve the shard yet, because it is still
	// raising the fence. The next attempt asks this owner to answer when it serves the shard, because
	// the shard's record will not change. serveWaits counts these requests.
	unservedEpoch uint64
	serveWaits    int
	// failedClaims counts the nodes that could not claim the shard.
	failedClaims int
	// claimed is true if the owner has just begun to serve the shard. The next attempt then follows at
	// once.
	claimed bool
}

// prepareAttempt sets the fields that change from one attempt to the next. It tells the actor which calls of the caller
// will not be repeated, unless the actor stores no reply for the call. That is also true for a call in a transaction.
func (o *outgoing) prepareAttempt() {
	if o.watch != nil {
		o.Task.Awaited = o.watch.IsAwaited()
	}
	o.Repeat = (o.tries > 0 || o.maybeSent) && o.Level > guarantee.AtMostOnce
	if o.Transaction != nil && o.tries > 0 {
		o.Transaction = o.joined.Again(&o.Call)
	}

	if o.outstanding && rpc.GoesAhead(o.Task.Kind) {
		o.Watermark, o.Open = o.sequencer.WatermarkAt(o.ActorID, o.CallID.Sequence)
	} else if o.joined == nil && (o.Level == guarantee.ExactlyOnce || o.Task.Kind == link.TaskDeliver) {
		o.Watermark, o.Open = o.sequencer.Watermark(o.ActorID)
	}
}

// applyOptions sets the headers, the delivery level and the idempotency key that the caller's context asks for. It refuses
// combinations that are not allowed.
func (o *outgoing) applyOptions() *rpc.Failure {
	o.Headers = o.options.headers
	if fail := checkHeaders(o.Headers); fail != nil {
		return fail
	}

	asked := o.options.level
	key := o.options.key
	if key != nil {
		asked = guarantee.ExactlyOnce
	}
	o.Level = max(o.Level, asked)
	switch {
	case !asked.Valid():
		return rpc.Refuse(connect.CodeInvalidArgument, "%v is not a delivery level", asked)
	case o.Level > guarantee.AtMostOnce && o.Method.Streams:
		return rpc.Refuse(connect.CodeInvalidArgument, "%s replies with a stream, which is always AT_MOST_ONCE: "+
			"open it without WithLevel and WithIdempotencyKey, and open it again if it ends early", o.Method.Path())
	case o.Level == guarantee.ExactlyOnce && o.Method.Options.NoSideEffects:
		return rpc.Refuse(connect.CodeInvalidArgument,
			"%s has no side effects that EXACTLY_ONCE could deduplicate: call it without an idempotency key, and at most AT_LEAST_ONCE", o.Method.Path())
	case key == nil:
		return nil
	}

	o.CallID = guarantee.CallID{Key: key.key}
	return key.bind(o.Path() + "/" + o.Method.Name)
}

// release ends a call that will not be repeated.
func (o *outgoing) release() {
	if o.outstanding {
		o.sequencer.Finish(o.ActorID, o.CallID.Sequence)
	}
	if o.limited != nil {
		o.limited.Release()
	}
}

// isStored reports whether the call is a message that the commit of a turn stores.
func (o *outgoing) isStored() bool { return o.Task.Kind != link.TaskCall && o.turn != nil }

// withDeadline returns ctx with the deadline of the call. The wait for the reply needs no such
// context, because it watches the deadline itself.
func (o *outgoing) withDeadline(ctx context.Context) context.Context {
	if !o.OwnDeadline {
		return ctx
	}
	if o.limited == nil {
		o.limited = &deadline.Context{Context: ctx, At: o.Deadline}
	}
	return o.limited
}

// resendPause returns how long an attempt waits for its answer before the next one.
func (o *outgoing) resendPause() time.Duration {
	if o.Task.Kind == link.TaskReadProcess { // the answer may be held back
		return o.Task.After + sleep.Backoff{First: firstResend, Longest: maxResend}.Pause(o.tries+1)
	}
	if o.Method.IsSlow() { // each attempt waits at the actor's node until its own end
		return sleep.Backoff{First: 4 * firstResend, Longest: 4 * maxResend}.Pause(o.tries + 1)
	}
	return sleep.Backoff{First: firstResend, Longest: maxResend}.Pause(o.tries + 1)
}

// mayRetry reports whether the call may be repeated after its latest attempt, which recordFailure has seen.
func (o *outgoing) mayRetry(fail *rpc.Failure) bool {
	switch {
	case !fail.Retryable:
		return false
	case o.lastOutcome == guarantee.NotExecuted:
		return true // safe at every level, even if an interceptor repeats a call that has run
	}
	return o.Level >= guarantee.AtLeastOnce && o.Method.CallRetry().Allows(o.tries+1)
}

// waitsForHost reports whether the call waits while no node hosts its actor. That of a transaction does at each level, because the failure
// would become its answer. An operator gets the reason at once, and so does OnPassivate, which may run because the last host stops.
func (o *outgoing) waitsForHost() bool {
	isRetried := o.Level >= guarantee.AtLeastOnce || o.joined != nil
	return isRetried && o.visit == nil && !o.turn.IsPassivation()
}

// canRunOn reports whether a member has the called method. During an upgrade, the nodes of a kind
// have different versions of its service.
func (o *outgoing) canRunOn(m *member.Member) bool {
	if !o.Task.Kind.NamesMethod() {
		return true // the task needs no method
	}
	return m.Knows(o.Kind, o.MethodName())
}
