package peer

import (
	"bytes"
	"sync"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/mono"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// maxResent is the number of a call's latest attempts whose responses are still taken.
const maxResent = 8

// LateReply gets the reply to an attempt that has ended because it was time to resend the call. The actor's node may stop after that
// reply, and then no node may be left to repeat it. The methods accept a nil LateReply.
type LateReply struct {
	method *rpc.Method
	// delaysStopSince is request.delaysStopSince.
	delaysStopSince mono.Time
	arrived         sleep.Bell
	// attempts belongs to the goroutine of the call, and to failOverdue while that goroutine waits for it.
	attempts []resentAttempt

	mu     sync.Mutex
	result *rpc.Result
	// refusals counts the attempts whose response says that they were not executed.
	refusals int
}

// resentAttempt is a key in the field resent of pending.
type resentAttempt struct {
	pending *pending
	id      uint64
}

// awaitLate keeps waiting for the response to a request that is overdue, if its caller has asked for that. The caller holds p.mu.
func (p *pending) awaitLate(id uint64, r *request) {
	invariant.Held(&p.mu)

	if !r.resends || !r.takesLate {
		return
	}

	if r.late == nil {
		r.late = &LateReply{method: r.method, delaysStopSince: r.delaysStopSince, arrived: sleep.NewBell()}
	}
	late := r.late
	late.attempts = append(late.attempts, resentAttempt{p, id})

	if p.resent == nil {
		p.resent = make(map[uint64]*LateReply)
	}
	p.resent[id] = late
}

// deliverLate handles a response that no attempt waits for. Often the caller has left, or the response has arrived twice.
func (p *pending) deliverLate(response *link.Response) {
	p.mu.Lock()
	late := p.resent[response.ID]
	delete(p.resent, response.ID)
	p.mu.Unlock()
	if late == nil {
		return
	}

	result := encodedResult(response)
	isOfCall := result.Fail == nil || result.Fail.IsAnswer()
	if !isOfCall {
		late.noteFailure(result.Fail) // it says nothing about the other attempts
		return
	}
	result.Payload = bytes.Clone(result.Payload)

	late.mu.Lock()
	late.result = &result
	late.mu.Unlock()
	late.arrived.Ring()
}

func (l *LateReply) noteFailure(fail *rpc.Failure) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if fail.Outcome == guarantee.NotExecuted {
		l.refusals++
	}
}

// Refusals returns the number of attempts that have ended without a response, and are now known not to have been executed.
func (l *LateReply) Refusals() int {
	if l == nil {
		return 0
	}

	l.mu.Lock()
	defer l.mu.Unlock()
	return l.refusals
}

// Arrived returns a channel that gets a value when Take may have a result.
func (l *LateReply) Arrived() <-chan struct{} {
	if l == nil {
		return nil
	}
	return l.arrived
}

// Take returns the reply or the error of the handler, if one has arrived. Call it between two attempts.
func (l *LateReply) Take() (r rpc.Result, hasArrived bool) {
	if l == nil {
		return rpc.Result{}, false
	}
	l.keepLatest(maxResent)

	l.mu.Lock()
	result := l.result
	l.result = nil
	l.mu.Unlock()
	if result == nil {
		return rpc.Result{}, false
	}

	result.Decode(l.method)
	return *result, true
}

// Close ends the wait for all attempts. Call it after the last one.
func (l *LateReply) Close() {
	if l != nil {
		l.keepLatest(0)
	}
}

// keepLatest ends the wait for all but n attempts.
func (l *LateReply) keepLatest(n int) {
	for len(l.attempts) > n {
		oldest := l.attempts[0]
		l.attempts = l.attempts[1:]

		oldest.pending.mu.Lock()
		delete(oldest.pending.resent, oldest.id)
		oldest.pending.mu.Unlock()
	}
}
