package attempt

import (
	"fmt"
	"slices"
	"testing"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// The model has one sender, one receiver, and a service that all handlers need. It uses the real Order, and tries every sequence of events
// up to a length.

// event is what happens next in the model.
type event int

const (
	sendGood event = iota
	sendPoison
	// toggle begins or ends an outage between two messages. recoverLate ends it after the next failed attempt.
	toggle
	recoverLate
	// crash loses the Order.
	crash
	// retryOldest and retryNewest make the retry of a dead letter due.
	retryOldest
	retryNewest
	events
)

// rule is a sentence of the rule, which the model can leave out.
type rule int

const (
	noRule rule = iota
	beforeMessages
	beforeRetries
	againAfterSuccess
)

type model struct {
	without rule
	order   Order
	now     int64
	last    uint64
	dead    []Message
	poison  map[uint64]bool
	// endsAfterFailure is true if the outage ends after the next failure. isUnlucky is true if it has ended so in the present round.
	isDown, endsAfterFailure, isUnlucky bool
	// extras counts the extra attempts. handled has the messages that have succeeded in the present round.
	extras  int
	handled []uint64
}

// attempt runs a handler, and reports whether it has succeeded.
func (m *model) attempt(msg Message) bool {
	m.now++
	if m.isDown || m.poison[msg.Number] {
		if m.isDown && m.endsAfterFailure {
			m.isDown = false
			m.endsAfterFailure = false
			m.isUnlucky = true
		}
		return false
	}

	letters := m.dead
	if m.without == againAfterSuccess {
		letters = slices.DeleteFunc(slices.Clone(letters), func(d Message) bool { return d.Number == msg.Number })
	}
	m.order.Succeeded(msg, slices.Values(letters))
	m.dead = slices.DeleteFunc(m.dead, func(d Message) bool { return d.Number == msg.Number })
	m.handled = append(m.handled, msg.Number)
	return true
}

// round makes the extra attempts before a message, and then its own. It returns the promise that is broken, or "".
func (m *model) round(msg Message, isOrdered bool) string {
	m.isUnlucky = false
	m.handled = nil
	for isOrdered {
		dead, mustRun := m.order.Next(msg, slices.Values(m.dead), m.now)
		if !mustRun {
			break
		}
		m.extras++
		m.order.Begin(dead, msg)
		if hasSucceeded := m.attempt(dead); !hasSucceeded {
			m.order.Failed(dead, m.now)
		}
	}

	// No rule can tell a poison message from an outage that ends right before the message, with no other success to show that.
	isExcused := m.isUnlucky && len(m.handled) == 0
	isOvertaken := func(d Message) bool { return d.Number < msg.Number && !m.poison[d.Number] }
	isDead := msg.Retry != nil
	switch hasSucceeded := m.attempt(msg); {
	case !hasSucceeded && isDead:
		m.order.Failed(msg, m.now)
	case !hasSucceeded:
		m.dead = append(m.dead, msg)
	case !isExcused && slices.ContainsFunc(m.dead, isOvertaken):
		return "a message overtakes one that would succeed"
	case !m.isUnlucky && !slices.IsSorted(m.handled):
		return "dead letters run out of order"
	}
	return ""
}

func (m *model) apply(e event) string {
	m.now++
	switch e {
	case sendGood, sendPoison:
		m.last++
		m.poison[m.last] = e == sendPoison
		return m.round(Message{Number: m.last}, m.without != beforeMessages)
	case toggle:
		m.isDown = !m.isDown
	case recoverLate:
		m.endsAfterFailure = true
	case crash:
		m.order = Order{}
	case retryOldest, retryNewest:
		if len(m.dead) == 0 {
			break
		}
		due := m.dead[0]
		if e == retryNewest {
			due = m.dead[len(m.dead)-1]
		}
		due.Retry = &statev1.RetryState{RetryNanos: m.now}
		return m.round(due, m.without != beforeRetries)
	}
	return ""
}

// explore returns the first broken promise with its events, or "".
func explore(without rule, length int) string {
	path := make([]event, length)
	for {
		m := &model{without: without, poison: make(map[uint64]bool)}
		for i, e := range path {
			if broken := m.apply(e); broken != "" {
				return fmt.Sprint(broken, " after ", path[:i+1])
			}
		}

		i := length - 1
		for ; i >= 0 && path[i] == events-1; i-- {
			path[i] = 0
		}
		if i < 0 {
			return ""
		}
		path[i]++
	}
}

func TestModelKeepsOrder(t *testing.T) {
	if broken := explore(noRule, 6); broken != "" {
		t.Error(broken)
	}
}

func TestModelNeedsEveryRule(t *testing.T) {
	for _, r := range []rule{beforeMessages, beforeRetries, againAfterSuccess} {
		if explore(r, 6) == "" {
			t.Errorf("the model finds no error without rule %d", r)
		}
	}
}

func TestExtraAttemptsAreBounded(t *testing.T) {
	const letters, messages = 100, 1000
	m := &model{poison: make(map[uint64]bool)}
	for range letters {
		before := m.extras
		m.apply(sendPoison)
		if extras := m.extras - before; extras > MaxExtraFailures {
			t.Fatalf("%d extra attempts have failed before one message", extras)
		}
	}

	m.extras = 0
	for range messages {
		m.apply(sendGood)
	}
	if m.extras > letters*MaxOvertaken {
		t.Errorf("%d poison messages have got %d extra attempts", letters, m.extras)
	}

	m.now += int64(PoisonPause)
	m.poison[1] = false
	if broken := m.apply(sendGood); broken != "" {
		t.Errorf("after the pause, %s", broken)
	}
}

// TestOtherMethodsDoNotMakePoison: their success does not show that the service of a dead letter is back.
func TestOtherMethodsDoNotMakePoison(t *testing.T) {
	var o Order
	letters := slices.Values([]Message{{Number: 1, Method: "Move"}})
	for number := range uint64(100) {
		m := Message{Number: 2 + number, Method: "Ping"}
		if dead, mustRun := o.Next(m, letters, 1); mustRun {
			o.Begin(dead, m)
			o.Failed(dead, 1)
		}
		o.Succeeded(m, letters)
	}

	if _, mustRun := o.Next(Message{Number: 200, Method: "Move"}, letters, 1); !mustRun {
		t.Error("a message overtakes a dead letter of its method without an attempt")
	}
}
