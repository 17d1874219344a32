// Package feature is what the features of actors see of the core, which is package actor. Each feature is a package in this folder,
// and runtime/actor/features.go lists them.
//
// A feature reads the journal of an actor, and describes its changes in a journal.Write. Only the core locks, waits, rolls back, stages
// and wakes. It holds the lock of the actor while a feature runs.
//
//   - Work in the background is a Job.
//   - Something that an operator can ask for is a Request.
package feature

import (
	"context"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/storedtask"
)

// Actor is the stored part of an actor in memory. Unlocked, Read, Submit and Settle release the lock for a time. No turn runs then, but
// commits may end.
type Actor interface {
	Journal() *journal.Actor
	// Tasks returns the rules for the actor's messages, timers, dead letters and processes.
	Tasks() storedtask.Rules
	// Rows returns the collections for a new write. Use them within Read.
	Rows() *collection.Turn
	// Now returns the time of the cluster in Unix nanoseconds.
	Now() int64
	// NowAndCorrected is clustertime.Clock.NowAndCorrected.
	NowAndCorrected() (now int64, corrected time.Duration)

	// Unlocked calls f, which does not use the journal, and takes long.
	Unlocked(f func())
	// Read calls f, which may read the state store, and returns its error.
	Read(f func(context.Context) error) error
	// Submit passes a write on to the store. The journal has its changes at once. After a failure, the actor is loaded again.
	Submit(journal.Write) *rpc.Failure
	// Settle waits until all writes are stored. After a failure, the actor is loaded again.
	Settle() *rpc.Failure

	// IsStored reports whether all writes are stored.
	IsStored() bool
	// WakeWhenStored passes the result of the unstored writes to f, and then lets the actor look for background work.
	WakeWhenStored(f func(error))
}

// Job is work that an actor does between its calls, in steps. The core decides when a step begins, and what follows a failed one.
type Job struct {
	// Name is for the log.
	Name string
	Sort Sort
	// Due is called before each stored task and for most commits, so it has to be cheap.
	Due func(*journal.Actor) Due
	// Step submits the writes of one step. After an error, the job pauses: for the time of a Pause, or else longer after each failure.
	Step func(Actor) error
}

// Sort says what starts a job, and whether it rests.
type Sort uint8

const (
	// Urgent is a job that stored tasks wait for. It makes a step before each of them, and never rests.
	Urgent Sort = iota
	// Prompt is a job that removes data. Each step waits for the commit of the one before, and then rests as long as that has taken,
	// because calls come first. The write that makes it due has to wake the actor, and each load does.
	Prompt
	// Lazy is Prompt for a job that mostly can wait for the periodic search of its shard. So its actors take no memory until then.
	Lazy
)

// Due tells when the next step of a job is due, in Unix nanoseconds.
type Due struct {
	// From is the time from which a step can be made, or 0 for never.
	From int64
	// Latest is the time at which the actor is woken for it, also after a move or a crash, or 0 if it is not.
	Latest int64
}

// DueIf returns the Due of an Urgent job.
func DueIf(hasWork bool) Due {
	if hasWork {
		return Due{From: 1}
	}
	return Due{}
}

// Pause is the error of a step that has to wait for something else, for this time.
type Pause time.Duration

func (p Pause) Error() string { return "the step has to wait for " + time.Duration(p).String() }

// Request is something that an operator can ask of an actor. No handler runs for it. It has either Change or Read.
type Request struct {
	// Name is for the history, such as "pause timer". Task.Name follows it there if IsByName is true, and otherwise Task.Sequence.
	Name     string
	IsByName bool
	// IsOfTimer is true if Task.Name is that of a timer, which the core then reads first.
	IsOfTimer bool
	// Change fills the write of the request. Unless it sets the payload of the reply, that tells whether there are Changes.
	Change func(Actor, Call, *journal.Write) *rpc.Failure
	// Read returns the reply to a request that stores nothing.
	Read func(Actor, Call) (proto.Message, *rpc.Failure)
}

// Requests has requests by the kinds of their tasks.
type Requests map[link.TaskKind]Request

// Call is the call of a request.
type Call struct {
	link.Task
	ID      string
	Payload []byte
}
