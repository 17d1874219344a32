package actor

import (
	"sync"
	"time"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/call/telemetry"
)

// This file logs the failures of one-way calls at AT_MOST_ONCE, which have neither a caller to tell nor a dead letter. The lines have no
// request, and no key unless the node logs keys.

const (
	// oneWayLogPause is the time between two lines with the same text about one method.
	oneWayLogPause = 10 * time.Second

	oneWayFailed = "the handler of a one-way call has failed, and is not retried: to retry it, use a delivery guarantee above AT_MOST_ONCE"
	oneWayLost   = "a one-way call was dropped without being executed: to keep such calls, use a delivery guarantee above AT_MOST_ONCE"
)

// oneWayLog limits the rate of these lines. It has at most two entries for each hosted method, and one for all others.
type oneWayLog struct {
	mu    sync.Mutex
	lines map[oneWayLine]*loggedLine
}

type oneWayLine struct {
	method *hostedMethod
	text   string
}

// loggedLine has the time of the latest line, and the number of the failures since then.
type loggedLine struct {
	at    time.Time
	calls int
}

// count counts a failure. It returns how many a line stands for that is logged now, or 0 for no line.
func (l *oneWayLog) count(line oneWayLine) (calls int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.lines == nil {
		l.lines = make(map[oneWayLine]*loggedLine)
	}
	if l.lines[line] == nil {
		l.lines[line] = new(loggedLine)
	}

	last := l.lines[line]
	last.calls++
	if time.Since(last.at) < oneWayLogPause {
		return 0
	}
	calls = last.calls
	*last = loggedLine{at: time.Now()}
	return calls
}

// reportFailure takes the place of the answer to a one-way call that has failed.
func (c *call) reportFailure(fail *rpc.Failure) {
	s := c.activation.shard
	if isRedirect(fail) { // the shard has left just before its handler
		s.node.handovers.noteDropped(s.id, 1)
		return
	}

	text := oneWayFailed
	if fail.Outcome == guarantee.NotExecuted {
		text = oneWayLost
		s.kind.metrics.Count(telemetry.Dropped)
	}
	if calls := s.node.oneWayLog.count(oneWayLine{c.method, text}); calls > 0 {
		s.node.Logger.Warn(text, c.logFields("calls", calls, "code", fail.Code.String(), "error", fail.Message)...)
	}
}

// ReportRefused reports a one-way call of another node that has reached no mailbox.
func (sys *System) ReportRefused(r *link.Request, fail *rpc.Failure) {
	to := sys.callee(r)
	if to.host != nil {
		to.host.metrics.Count(telemetry.Dropped)
	}
	if calls := sys.oneWayLog.count(oneWayLine{to.method, oneWayLost}); calls > 0 {
		sys.Logger.Warn(oneWayLost, "kind", r.Kind, "method", r.Method, "calls", calls, "code", fail.Code.String(), "error", fail.Message)
	}
}
