package broadcast

import (
	"cmp"
	"context"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/feature"
	"github.com/cajun-go/cajun/runtime/task/attempt"
)

// This file brings a broadcast to the receivers on one node.

// maxReason bounds the text of a failure in a response, in bytes.
const maxReason = 240

// Request is a broadcast to some actors of this node. The position of a key is the ID of its call.
type Request struct {
	*linkv1.BroadcastRequest
	// call puts the call for the key at a position into its mailbox. If accepts is true, the actor only stores the message. Unless call
	// fails, Respond gets the result.
	call func(i int, accepts bool, now time.Time) *rpc.Failure
	// sender names the sending actor in accepted messages.
	sender string

	mu sync.Mutex
	// results has the failure of each call, which is unanswered until the call has ended. failed has that of its handler.
	results, failed []*rpc.Failure
	unanswered      *rpc.Failure
	// open counts the calls that have not ended. done gets a value after the last one.
	open int
	done chan struct{}
}

// NewRequest returns a request whose calls are not made yet.
func NewRequest(m *linkv1.BroadcastRequest, call func(i int, accepts bool, now time.Time) *rpc.Failure) *Request {
	r := &Request{BroadcastRequest: m, call: call, sender: journal.BroadcastSender(m.GetCallSession(), m.GetSender()),
		results: make([]*rpc.Failure, len(m.Keys)), failed: make([]*rpc.Failure, len(m.Keys)),
		unanswered: rpc.Lost("the actor has not handled the message in time"), open: len(m.Keys) + 1, done: make(chan struct{}, 1)}
	for i := range r.results {
		r.results[i] = r.unanswered
	}
	return r
}

// Run makes the calls, and waits for them until ctx ends.
func (r *Request) Run(ctx context.Context) *linkv1.BroadcastResponse {
	now := time.Now()
	for i := range r.Keys {
		r.begin(i, r.Accepts, now)
	}
	r.end(-1, nil)
	select {
	case <-r.done:
	case <-ctx.Done():
	}
	response := new(linkv1.BroadcastResponse)
	r.mu.Lock()
	defer r.mu.Unlock()
	for i, fail := range r.results {
		if fail != nil {
			response.Failures = append(response.Failures, &linkv1.BroadcastFailure{Index: uint32(i), Reason: rpc.CutText(fail.Message, maxReason),
				IsFinal:    !fail.IsTransient() && fail.Outcome != guarantee.MaybeExecuted,
				MayHaveRun: fail.Outcome == guarantee.MaybeExecuted || r.failed[i] != nil})
		}
	}
	return response
}

func (r *Request) begin(i int, accepts bool, now time.Time) {
	if fail := r.call(i, accepts, now); fail != nil {
		r.end(i, fail)
	}
}

// end notes the result for the key at a position. The position -1 ends the making of calls.
func (r *Request) end(i int, fail *rpc.Failure) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if i >= 0 {
		r.results[i] = fail
	}
	r.open--
	if r.open == 0 {
		r.done <- struct{}{}
	}
}

// Respond takes the result of a call.
func (r *Request) Respond(id uint64, result rpc.Result) {
	if result.Fail != nil && !result.Fail.IsTransient() && !r.Accepts {
		r.mu.Lock()
		isFirst := r.failed[id] == nil
		r.failed[id] = cmp.Or(r.failed[id], result.Fail)
		r.mu.Unlock()
		if isFirst {
			r.begin(int(id), true, time.Now())
			return
		}
	}
	r.end(int(id), result.Fail)
}

// OpenKeys returns the receivers whose calls have not ended.
func (r *Request) OpenKeys() (keys []string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for i, fail := range r.results {
		if fail == r.unanswered {
			keys = append(keys, r.Keys[i])
		}
	}
	return keys
}

// FollowsAccepted reports whether a receiver has an earlier message of the same sender that waits or is retried. It then has to store this one, too.
func (r *Request) FollowsAccepted(a feature.Actor) bool {
	return a.Journal().HasMessageOf(r.sender, a.Tasks().Key)
}

// Accept returns the change that stores the message with the receiver of a call.
//
// An actor without room lets the broadcast wait while it works its messages off. If they fail, that may take a day, and all other
// receivers would wait, too. So this message is given up at once then.
func (r *Request) Accept(a feature.Actor, id uint64, callID string) (none journal.Change, _ *rpc.Failure) {
	tasks := a.Tasks()
	row := &statev1.StoredTask{Message: proto.CloneOf(r.Message), Sender: r.sender, CallId: callID}
	row.Message.Key = tasks.Key
	r.mu.Lock()
	failed := r.failed[id]
	r.mu.Unlock()
	if failed != nil {
		row.Retry = attempt.AddFailure(tasks.Outbox.Clock, row.GetMessage(), nil, attempt.FailureOf(failed, time.Duration(r.TimeoutNanos)))
		if attempt.FateOf(row.GetRetry()) == attempt.GiveUp {
			return tasks.NewDeadLetter(tasks.NextNumber(), row), nil
		}
	}
	full := tasks.RoomToAccept(row, 0)
	if full == nil && failed != nil && attempt.FateOf(row.GetRetry()) == attempt.RetryAsLetter { // the handler has asked for a long delay
		return tasks.NewDeadLetter(tasks.NextNumber(), row), nil
	}
	if full == nil {
		return journal.PutInbox(tasks.NextNumber(), row), nil
	}
	have := a.Journal().Counts()
	isStuck := failed != nil || have.DeadInInbox > 0 || have.Inbox == 0
	for _, waiting := range a.Journal().Received {
		isStuck = isStuck || journal.HasFailed(waiting.GetRetry())
	}
	if !isStuck {
		return none, rpc.Unavailable("%s", full.Message)
	}
	row.Retry = &statev1.RetryState{Attempts: row.GetRetry().GetAttempts(), FirstNanos: tasks.Outbox.Clock.Elapsed(),
		Reason: "the message of SendAll is given up, so that its other receivers do not wait: " + full.Message}
	return tasks.NewDeadLetter(tasks.NextNumber(), row), nil
}
