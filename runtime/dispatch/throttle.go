package dispatch

import (
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/runtime/actor/admission"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file refuses calls in place of another node that is overloaded. That node would have to read and answer each of them, and
// they would queue in the link, where no deadline counts.

const (
	// throttlePeriod is the time after which a throttle takes a new rate.
	throttlePeriod = 200 * time.Millisecond
	// throttleEnd is the time without a refusal after which a throttle ends.
	throttleEnd = time.Second
	// leastAllowed is the number of calls that are sent in each period in any case.
	leastAllowed = 8
)

// throttles has a throttle for each node that has refused calls of one method lately.
type throttles struct {
	// any is true unless bySession is empty.
	any       atomic.Bool
	mu        sync.Mutex
	bySession map[string]*throttle
}

// A throttle lets somewhat more calls through than the node has finished lately, so that the node stays busy, and can take more.
type throttle struct {
	// refusal is the node's latest one. refused is the time of the latest one, of the node or of the throttle.
	refusal *rpc.Failure
	refused time.Time
	// longest is the longest timeout of a call that the node has refused.
	longest time.Duration
	// allowed is the number of calls per period, or 0 in the first one. It has begun at the time began.
	allowed int
	began   time.Time
	// sent, answered and failed count the calls in this period.
	sent, answered, failed int
}

// isThrottled reports whether a call is new work with little time, whose first attempt may be refused here.
func (o *outgoing) isThrottled() bool {
	isNewWork := !o.Nested && o.Transaction == nil && o.scope == nil
	if o.target == nil || !isNewWork || o.IsOneWay() {
		return false
	}
	return o.timeout() <= admission.HastyTimeout
}

// timeout returns the admission.QueueingTimeout of a call. Only the actor's node knows how long such calls need.
func (o *outgoing) timeout() time.Duration {
	return admission.QueueingTimeout(o.Deadline.Sub(o.Began), o.Client.Untimed, 0)
}

// check returns the failure of a call that is not sent to the node with this session, or nil. Then it counts so many calls as sent.
func (ts *throttles) check(session string, timeout time.Duration, sends int) *rpc.Failure {
	now := time.Now()
	ts.mu.Lock()
	defer ts.mu.Unlock()

	for s, t := range ts.bySession {
		if now.Sub(t.refused) >= throttleEnd {
			delete(ts.bySession, s)
		}
	}
	ts.any.Store(len(ts.bySession) > 0)

	t := ts.bySession[session]
	if t == nil || timeout > t.longest*3/2 { // the node may have room for a caller with more time
		return nil
	}

	t.advance(now)
	// The calls are spread over the period, because the node refuses a burst.
	allowedSoFar := int(time.Duration(t.allowed)*now.Sub(t.began)/throttlePeriod) + t.allowed/4
	if t.allowed > 0 && t.sent > allowedSoFar {
		t.refused = now
		return t.refusal
	}
	t.sent += sends
	return nil
}

// note takes the failure of an attempt at the node with this session, which is nil after a success.
func (ts *throttles) note(session string, timeout time.Duration, fail *rpc.Failure) {
	isRefusal := fail != nil && fail.IsFromFullNode()
	if !isRefusal && !ts.any.Load() {
		return
	}
	now := time.Now()
	ts.mu.Lock()
	defer ts.mu.Unlock()
	t := ts.bySession[session]
	if t == nil && isRefusal {
		t = &throttle{began: now}
		if ts.bySession == nil {
			ts.bySession = make(map[string]*throttle)
		}
		ts.bySession[session] = t
		ts.any.Store(true)
	}

	switch {
	case t == nil:
	case isRefusal:
		t.refusal = fail
		t.refused = now
		t.failed++
		t.longest = max(t.longest, timeout)
	case fail == nil || fail.IsAnswer():
		t.answered++
	}
}

// advance begins the next period when the present one is over. The rate follows the answers at once upwards, and slowly downwards,
// because many calls end together.
func (t *throttle) advance(now time.Time) {
	age := now.Sub(t.began)
	if age < throttlePeriod {
		return
	}
	answered := int(time.Duration(t.answered) * throttlePeriod / age)
	if t.failed == 0 {
		t.allowed = max(t.allowed, 2*answered)
	} else {
		t.allowed = max(t.allowed*3/4, answered*3/2)
	}
	t.allowed = max(t.allowed, leastAllowed)

	t.began = now
	t.sent = 0
	t.answered = 0
	t.failed = 0
}
