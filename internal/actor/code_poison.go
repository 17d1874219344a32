package actor

import (
	"fmt"
	"sync"
	"sync/atomic"

	"github.com/cajun-go/cajun/internal/call/rpc"
)

// This file gives up a message, a timer or an element of a queue whose handler is abandoned again and again. Each attempt blocks its
// actor for minutes and leaves a goroutine behind, so it must not be retried for a day.

const (
	// maxAbandonedAttempts is the number of abandoned attempts on one node after which a message is given up.
	maxAbandonedAttempts = 3
	// maxAbandonedMessages bounds how many messages a node remembers. Only its retry policy limits a message that is forgotten.
	maxAbandonedMessages = 4096
)

// abandonedMessages has the messages with abandoned attempts, by the IDs of their calls.
type abandonedMessages struct {
	// hasAny spares other messages the lock.
	hasAny atomic.Bool
	mu     sync.Mutex
	of     map[string]*abandonedMessage
}

type abandonedMessage struct {
	attempts int
	// untold is the failure of the latest attempt if the sender has not got it, and otherwise nil.
	untold *rpc.Failure
}

// countAbandoned counts the abandoned attempt of a message, and returns its failure.
//
// If another actor has sent the message, that one counts the failed attempts. It repeats the message during the minutes of an
// attempt, and does not listen between two repeats. So the failure goes to its next repeat, and the earlier ones only ask for that.
func (c *call) countAbandoned(fail *rpc.Failure) *rpc.Failure {
	all := &c.activation.shard.node.watchdog.messages
	all.mu.Lock()
	defer all.mu.Unlock()
	m := all.add(c.idString())
	m.attempts++
	if m.attempts >= maxAbandonedAttempts {
		fail = rpc.AbandonedForGood(fmt.Sprintf("given up after %d abandoned attempts: %s", m.attempts, fail.Message))
	}
	if !c.isMessage {
		return fail
	}

	m.untold = fail
	return rpc.Lost("%s", fail.Message)
}

// add returns the entry of a message, which it creates if necessary. The caller holds all.mu.
func (all *abandonedMessages) add(id string) *abandonedMessage {
	if m := all.of[id]; m != nil {
		return m
	}

	if all.of == nil {
		all.of = make(map[string]*abandonedMessage)
		all.hasAny.Store(true)
	}
	for other := range all.of {
		if len(all.of) < maxAbandonedMessages {
			break
		}
		delete(all.of, other)
	}

	m := new(abandonedMessage)
	all.of[id] = m
	return m
}

// untoldFailure returns the failure of an abandoned attempt that the sender of this message has not got yet, or nil.
func (c *call) untoldFailure() *rpc.Failure {
	all := &c.activation.shard.node.watchdog.messages
	if !c.isMessage || !all.hasAny.Load() {
		return nil
	}

	all.mu.Lock()
	defer all.mu.Unlock()
	m := all.of[c.idString()]
	if m == nil {
		return nil
	}

	fail := m.untold
	m.untold = nil
	return fail
}
