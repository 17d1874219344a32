//go:build slow

package model

import (
	"fmt"
	"strings"
	"testing"
)

// This file is the model of the messages from one actor to another one, while their handlers fail. See messages.md.

// sentMessages is the number of messages in a run, and messageFaults that of the failures, crashes and actions of operators.
const sentMessages, messageFaults = 3, 6

// orderRule is a rule of the outbox.
type orderRule int

const (
	noOrderRule orderRule = iota
	lettersBlock
	givingUpIsStoredFirst
	ownersListLetters
	lettersOutlastAttempts
	resentKeepsPlace
	endOfOrderRules
)

// messageRow is what the sender has stored for a message. An update of a row has the same values.
type messageRow uint8

const (
	noUpdate messageRow = iota
	inOutbox
	retriedLetter
	givenUpLetter
	removedRow
)

// sentMessage is what the store, the owner of the sender and the receiver know about a message.
type sentMessage struct {
	row messageRow
	// place is its position in the queue of the outbox, from 1, or 0.
	place uint8
	// isListed is true while later messages wait for its dead letter. hasEnded is true if that only lasts until the end of a retry.
	isListed, hasEnded bool
	// isSent and isRetried are true during an attempt from the queue, and during a retry of the dead letter.
	isSent, isRetried bool
	isHandled         bool
}

// rowUpdate is a change of a row that the owner has yet to store. One that is of a retry is dropped if the dead letter is gone.
type rowUpdate struct {
	message   uint8
	row       messageRow
	isOfRetry bool
}

type orderState struct {
	messages [sentMessages]sentMessage
	updates  [2 * sentMessages]rowUpdate
	faults   uint8
	// isOvertaken is true if a message has had its effect after a later one.
	isOvertaken bool
}

type orderModel struct{ without orderRule }

func (m orderModel) has(r orderRule) bool { return m.without != r }

// head returns the first message in the queue, or -1.
func (s *orderState) head() int {
	for i, msg := range s.messages {
		if msg.place == 1 {
			return i
		}
	}
	return -1
}

// enqueue adds a message to the queue: behind all others, or before those with higher numbers that have not begun.
func (s *orderState) enqueue(i int, keepsPlace bool) {
	place := uint8(1)
	for j, other := range s.messages {
		if other.place != 0 && (j < i || other.isSent || !keepsPlace) {
			place++
		}
	}
	for j := range s.messages {
		if s.messages[j].place >= place {
			s.messages[j].place++
		}
	}
	s.messages[i].place = place
}

func (s *orderState) dequeue() {
	for j := range s.messages {
		if s.messages[j].place > 0 {
			s.messages[j].place--
		}
	}
}

func (s *orderState) hasUpdate(i int) bool {
	for _, u := range s.updates {
		if u.row != noUpdate && int(u.message) == i {
			return true
		}
	}
	return false
}

func (s *orderState) submit(u rowUpdate) {
	free := 0
	for s.updates[free].row != noUpdate {
		free++
	}
	s.updates[free] = u
}

// followsLetter reports whether the message, or an earlier one, is listed as a dead letter.
func (s *orderState) followsLetter(i int) bool {
	for _, msg := range s.messages[:i+1] {
		if msg.isListed {
			return true
		}
	}
	return false
}

// handle runs the handler successfully. The receiver recognizes a repeat.
func (s *orderState) handle(i int) {
	for _, later := range s.messages[i+1:] {
		s.isOvertaken = s.isOvertaken || (later.isHandled && !s.messages[i].isHandled)
	}
	s.messages[i].isHandled = true
}

func (m orderModel) endLetter(s *orderState, i int) {
	msg := &s.messages[i]
	msg.hasEnded = msg.isListed && msg.isRetried && m.has(lettersOutlastAttempts)
	msg.isListed = msg.hasEnded
}

// conclude ends an attempt, after which the message is to have this row.
func (m orderModel) conclude(s *orderState, i int, isRetry bool, row messageRow) {
	msg := &s.messages[i]
	s.submit(rowUpdate{uint8(i), row, isRetry})
	if isRetry {
		msg.isRetried = false
		if msg.hasEnded {
			m.endLetter(s, i)
		}
		return
	}

	msg.isSent = false
	msg.isListed = (row == retriedLetter && m.has(lettersBlock)) || (row == givenUpLetter && m.has(givingUpIsStoredFirst))
	s.dequeue()
}

func (m orderModel) storeUpdate(s *orderState) {
	u := s.updates[0]
	copy(s.updates[:], s.updates[1:])
	s.updates[len(s.updates)-1] = rowUpdate{}

	msg := &s.messages[u.message]
	if u.isOfRetry && msg.row != retriedLetter {
		return
	}
	msg.row = u.row
	if u.row != retriedLetter {
		m.endLetter(s, int(u.message))
	}
}

// load gives the sender an owner that knows only the stored rows.
func (m orderModel) load(s *orderState) {
	s.updates = [len(s.updates)]rowUpdate{}
	for i, msg := range s.messages {
		s.messages[i] = sentMessage{row: msg.row, isHandled: msg.isHandled, isListed: msg.row == retriedLetter && m.has(ownersListLetters)}
	}
	for i, msg := range s.messages {
		if msg.row == inOutbox {
			s.enqueue(i, false)
		}
	}
}

// orderEvent offers an event, which changes a copy of the state.
type orderEvent func(text string, message int, change func(*orderState))

func (m orderModel) next(s *orderState, tracing bool, out func(string, *orderState, bool)) {
	offer := func(isFault bool) orderEvent {
		return func(text string, message int, change func(*orderState)) {
			if isFault && s.faults == messageFaults {
				return
			}
			u := *s
			if isFault {
				u.faults++
			}
			change(&u)
			if tracing {
				text = strings.ReplaceAll(text, "#", fmt.Sprint(message+1))
			}
			out(text, &u, isFault)
		}
	}
	step, fault := offer(false), offer(true)

	fault("THE OWNER CRASHES", 0, m.load)
	if s.updates[0].row != noUpdate {
		step("the update of # is stored", int(s.updates[0].message), m.storeUpdate)
	}
	if i := s.head(); i >= 0 && !s.messages[i].isSent && !s.followsLetter(i) {
		step("# is sent", i, func(s *orderState) { s.messages[i].isSent = true })
	}
	for i, msg := range s.messages {
		if msg.isSent {
			m.results(i, false, step, fault)
		}
		if msg.isRetried {
			m.results(i, true, step, fault)
		}
		if msg.row == retriedLetter {
			m.letterEvents(s, i, step, fault)
		}
	}
}

func (m orderModel) results(i int, isRetry bool, step, fault orderEvent) {
	step("# succeeds", i, func(s *orderState) {
		s.handle(i)
		m.conclude(s, i, isRetry, removedRow)
	})
	fault("# FAILS", i, func(s *orderState) { m.conclude(s, i, isRetry, retriedLetter) })
	fault("# IS GIVEN UP", i, func(s *orderState) { m.conclude(s, i, isRetry, givenUpLetter) })
}

func (m orderModel) letterEvents(s *orderState, i int, step, fault orderEvent) {
	if !s.messages[i].isRetried && !s.hasUpdate(i) {
		step("# is retried", i, func(s *orderState) { s.messages[i].isRetried = true })
	}
	fault("# IS DISCARDED", i, func(s *orderState) {
		s.messages[i].row = removedRow
		m.endLetter(s, i)
	})
	fault("# IS RESENT", i, func(s *orderState) {
		s.messages[i].row = inOutbox
		s.enqueue(i, m.has(resentKeepsPlace))
		m.endLetter(s, i)
	})
}

const messageOvertaken = "a message has had its effect after a later one"

func (m orderModel) explore() (problem string, trace []string, states int) {
	wrong := func(s *orderState) string {
		if s.isOvertaken {
			return messageOvertaken
		}
		return ""
	}
	isComplete := func(s *orderState) bool {
		for _, msg := range s.messages {
			if msg.row == inOutbox || msg.row == retriedLetter {
				return false
			}
		}
		return true
	}

	var first orderState
	for i := range first.messages {
		first.messages[i].row = inOutbox
	}
	m.load(&first)
	return space[orderState]{first: first, next: m.next, wrong: wrong, isComplete: isComplete}.explore(1_000_000)
}

// TestOrderModel checks that no message is overtaken with all rules, and that all messages can end.
func TestOrderModel(t *testing.T) {
	problem, trace, states := orderModel{}.explore()
	if problem != "" {
		t.Fatalf("%s:\n%s", problem, strings.Join(trace, "\n"))
	}
	t.Logf("%d states", states)
}

// TestOrderNeedsEachRule checks that a message is overtaken without any one of the rules.
func TestOrderNeedsEachRule(t *testing.T) {
	for r := noOrderRule + 1; r < endOfOrderRules; r++ {
		problem, trace, _ := orderModel{without: r}.explore()
		if problem != messageOvertaken {
			t.Errorf("without rule %d, the model finds %q", r, problem)
		}
		t.Logf("without rule %d: %s", r, strings.Join(trace, "; "))
	}
}
