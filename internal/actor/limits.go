package actor

import (
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/journal"
)

const (
	// MaxSends limits the stored messages and timer changes of one turn.
	MaxSends = 64
	// MaxOutbox limits an actor's messages to others that are not delivered yet. MaxInbox limits the messages that the
	// actor has accepted and not handled.
	MaxOutbox, MaxInbox = 4096, 1024
	// MaxTimers limits the timers of one actor.
	MaxTimers = 1 << 17
	// MaxPending limits the size of an actor's messages and timers, in bytes, because they are loaded with the actor.
	MaxPending = 32 << 20
	// MaxHops limits how many stored one-way calls can follow from each other. The next one becomes a dead letter,
	// because the chain may be endless.
	MaxHops = 100
)

// roomFor refuses a message or timer that is too large, or would make too much of
// what the actor has to be loaded with.
func roomFor(kind string, have journal.Counts, size int) *rpc.Failure {
	if size > journal.MaxItem {
		f := rpc.Exceeded(cajunv1.Limit_LIMIT_SIZE,
			"a message that is to be stored has %d bytes, at most %d are taken: store the bulk elsewhere and send where it is", size, journal.MaxItem)
		f.Final = true
		return f
	}
	if have.Bytes+size > MaxPending {
		return rpc.Exceeded(cajunv1.Limit_LIMIT_MESSAGES,
			"the messages, timers and processes of %s take %d bytes, and at most %d are taken: store the bulk elsewhere, and see "+
				"DeadLetters for what fails", kind, have.Bytes, MaxPending)
	}
	return nil
}

// roomForTimer and roomInInbox refuse one more than an actor may have.
func roomForTimer(kind string, have int) *rpc.Failure {
	if have >= MaxTimers {
		return rpc.Exceeded(cajunv1.Limit_LIMIT_TIMERS, "%s has %d timers, and no more are taken", kind, have)
	}
	return nil
}

func roomInInbox(kind string, have int) *rpc.Failure {
	if have >= MaxInbox {
		return rpc.Exceeded(cajunv1.Limit_LIMIT_MESSAGES,
			"%s has %d messages to handle or that have failed, and no more are taken: call less often, and see DeadLetters "+
				"for what fails", kind, have)
	}
	return nil
}
