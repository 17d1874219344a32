package storedtask

import (
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

const (
	// MaxProcesses limits the processes of one actor, including the dead letters in memory.
	MaxProcesses = 1024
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

// RoomFor refuses a row of this size that is too large, or would make too much of what the actor has to be loaded with.
func (r Rules) RoomFor(size int) *rpc.Failure {
	if fail := checkItem(size); fail != nil {
		return fail
	}
	if have := r.Journal.Counts().Bytes; have+size > MaxPending {
		return rpc.Exceeded(cajunv1.Limit_LIMIT_MESSAGES,
			"the messages, timers and processes of %s take %d bytes with their headers, and at most %d are taken: store the bulk "+
				"elsewhere, and see DeadLetters for what fails", r.Kind, have, MaxPending)
	}
	return nil
}

// RoomForMessage is RoomFor for the row of a message or a timer.
func (r Rules) RoomForMessage(m *statev1.Message) *rpc.Failure {
	return withHeaders(r.RoomFor(proto.Size(m)), m)
}

// CheckMessage refuses a message that is too large.
func CheckMessage(m *statev1.Message) *rpc.Failure { return withHeaders(checkItem(proto.Size(m)), m) }

// withHeaders names the headers of a message in a new failure about its size, which may be nil.
func withHeaders(fail *rpc.Failure, m *statev1.Message) *rpc.Failure {
	if fail != nil {
		fail.Message += journal.AboutHeaders(m)
	}
	return fail
}

// checkItem refuses a row that is too large.
func checkItem(size int) *rpc.Failure {
	if size <= journal.MaxItem {
		return nil
	}
	f := rpc.Exceeded(cajunv1.Limit_LIMIT_SIZE,
		"a message that is to be stored has %d bytes, at most %d are taken: store the bulk elsewhere and send where it is", size, journal.MaxItem)
	f.Final = true
	return f
}

// roomForTimer and RoomInInbox refuse one more than an actor may have. pending is the number of those that the
// present turn may have added.
func (r Rules) roomForTimer(pending int) *rpc.Failure {
	if have := r.Journal.Counts().Timers + pending; have >= MaxTimers {
		return rpc.Exceeded(cajunv1.Limit_LIMIT_TIMERS, "%s has %d timers, and no more are taken", r.Kind, have)
	}
	return nil
}

func (r Rules) RoomInInbox(pending int) *rpc.Failure {
	if c := r.Journal.Counts(); c.Inbox+c.DeadInInbox+pending >= MaxInbox {
		return rpc.Exceeded(cajunv1.Limit_LIMIT_MESSAGES,
			"%s has %d messages to handle or that have failed, and no more are taken: call less often, and see DeadLetters "+
				"for what fails", r.Kind, c.Inbox+c.DeadInInbox+pending)
	}
	return nil
}

// RoomInOutbox refuses one more message to other actors.
func (r Rules) RoomInOutbox(pending int) *rpc.Failure {
	if c := r.Journal.Counts(); c.Outbox+c.DeadInOutbox+pending >= MaxOutbox {
		return rpc.Exceeded(cajunv1.Limit_LIMIT_MESSAGES,
			"%s has %d messages that are not delivered yet, and no more are taken: see DeadLetters for what fails",
			r.Kind, c.Outbox+c.DeadInOutbox+pending)
	}
	return nil
}

// ChainAdvice ends the texts about a chain of messages that has reached MaxHops.
const ChainAdvice = "does it run in a circle? If it is meant to be so long, use a timer or a method with the option queue, " +
	"which begin a new chain. A resend of the dead letter begins a new chain, too"
