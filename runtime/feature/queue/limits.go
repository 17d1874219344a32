package queue

import (
	"math"
	"slices"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/spec/queuespec"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/feature"
)

// This file has the limits that a handler sets in place of those of the option.
//
// The row of a queue has them in a field of their own, and the upkeep works them into its rules. So the journal reads only the rules.

// SetLimits returns the changes of a turn with the actor's own limits for the queue of the method, and the rules that follow from them.
// After a failure, the changes are the same as before.
func (m *Method) SetLimits(a feature.Actor, changes journal.Pending, l queuespec.Limits) (journal.Pending, *statev1.QueueRules, *rpc.Failure) {
	if fail := m.checkLimits(l); fail != nil {
		return changes, nil, fail
	}
	r := a.Tasks()
	own := &statev1.OwnLimits{AtOnce: uint32(l.AtOnce), RateCount: uint32(l.Rate), RatePerNanos: int64(l.Per)}
	for _, name := range m.Names {
		next := r.EditQueue(changes, name)
		isSame := limitsOf(next.GetOwnLimits()) == l
		if isSame || (next.GetRules() == nil && name != m.NameInUse(r.Journal)) {
			continue
		}
		// Limits without values stay in the row, because the processes that have started keep their places then, too.
		next.OwnLimits = proto.CloneOf(own)
		next.OwnLimits.LastPlaced = lastPlaced(r.Journal, name)
		next.Rules = m.rulesToStore(r.Journal, name, next.GetOwnLimits())
		next.RatedNanos = 0
		changes = changes.WithQueue(name, next)
	}
	return changes, m.rulesWith(own), nil
}

// limitsOf returns stored limits, which may be nil.
func limitsOf(own *statev1.OwnLimits) queuespec.Limits {
	return queuespec.Limits{AtOnce: int(own.GetAtOnce()), Rate: int(own.GetRateCount()), Per: time.Duration(own.GetRatePerNanos())}
}

// lastPlaced returns the number of the last process that has a place in a queue, or 0. Those with a reply wait behind it in the same start order.
func lastPlaced(j *journal.Actor, name string) uint64 {
	startOrder := j.InStartOrder(name)
	if len(startOrder) == 0 {
		return 0
	}
	return startOrder[min(len(startOrder), j.Queue(name).AtOnce())-1]
}

// checkLimits refuses limits that the option of the method could not have.
func (m *Method) checkLimits(l queuespec.Limits) *rpc.Failure {
	refuse := func(reason string, args ...any) *rpc.Failure {
		return rpc.Refuse(connect.CodeInvalidArgument, "the limits of the queue are not set, because "+reason, args...)
	}
	switch {
	case l.AtOnce < 0 || l.AtOnce > queuespec.MaxAtOnce:
		return refuse("AtOnce %d is out of range: use 1 to %d, or 0 for the option", l.AtOnce, queuespec.MaxAtOnce)
	case l.AtOnce > 1 && !m.Rules.GetIsProcess():
		return refuse("AtOnce needs a process, and an actor runs one handler at a time: leave it out, or add process: true")
	case l.AtOnce > 1 && m.Rules.GetStrictOrder():
		return refuse("processes that run at the same time pass each other: leave out AtOnce, or remove strict_order")
	case l.Rate < 0 || l.Per < 0 || (l.Rate == 0) != (l.Per == 0):
		return refuse("Rate is %d and Per is %v: make both positive, or leave out both for the option", l.Rate, l.Per)
	case l.Rate > math.MaxInt32:
		return refuse("Rate %d is out of range: use at most %d", l.Rate, math.MaxInt32)
	}
	return nil
}

// ownLimits returns what the handlers of an actor have set, or nil. A program that lacked an alias may have used another name.
func (m *Method) ownLimits(j *journal.Actor) *statev1.OwnLimits {
	for _, name := range m.Names {
		if q := j.Queue(name); q != nil && q.GetOwnLimits() != nil {
			return q.GetOwnLimits()
		}
	}
	return nil
}

// rulesAt returns the rules in force at an actor. It returns nil if m is nil, or cannot have a queue.
func (m *Method) rulesAt(j *journal.Actor) *statev1.QueueRules {
	if m == nil {
		return nil
	}
	return m.rulesWith(m.ownLimits(j))
}

// rulesWith returns the rules of the option with an actor's own limits, which may be nil. It leaves out limits that do not fit the
// option, because a later program may have changed that.
func (m *Method) rulesWith(own *statev1.OwnLimits) *statev1.QueueRules {
	if own == nil || !m.IsDeclared {
		return m.Rules
	}
	rules := proto.CloneOf(m.Rules)
	if own.GetAtOnce() > 0 && m.allowsSeveral() {
		rules.AtOnce = own.GetAtOnce()
	}
	if own.GetRateCount() > 0 {
		rules.RateCount, rules.RatePerNanos = own.GetRateCount(), own.GetRatePerNanos()
	}
	return rules
}

// allowsSeveral reports whether the queue may have several processes at the same time.
func (m *Method) allowsSeveral() bool {
	return m.IsDeclared && m.Rules.GetIsProcess() && !m.Rules.GetStrictOrder()
}

// rulesToStore is rulesWith for the row of the queue with a name. Processes that have started keep their places, so a lower at_once sinks
// there with each one that ends. The upkeep runs before each start, so no further process takes such a place.
func (m *Method) rulesToStore(j *journal.Actor, name string, own *statev1.OwnLimits) *statev1.QueueRules {
	rules := m.rulesWith(own)
	if own != nil && m.allowsSeveral() {
		placed, _ := slices.BinarySearch(j.InStartOrder(name), own.GetLastPlaced()+1)
		rules.AtOnce = max(rules.GetAtOnce(), uint32(min(placed, j.Queue(name).AtOnce())))
	}
	return rules
}

// rulesToStore returns the rules for the row of a queue, or nil if the kind has no such one-way method.
func (k *Kind) rulesToStore(j *journal.Actor, q *journal.Queue) *statev1.QueueRules {
	if m := k.byName[q.Method]; m != nil {
		return m.rulesToStore(j, q.Method, m.ownLimits(j))
	}
	return nil
}
