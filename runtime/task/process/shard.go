package process

import (
	"context"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/attempt"
)

// Shard is the shard whose actors have the processes. Package actor implements it.
type Shard interface {
	// Turn runs t.Run like a handler in a turn of an actor, and returns nil after everything is stored. The failure is an
	// answer if t.Run has returned an error. It may run several times. The message has started the process.
	Turn(ctx context.Context, key string, m *statev1.Message, t TurnWork) *rpc.Failure
	// ReadValue reads a large value of an actor from the store. It needs no turn.
	ReadValue(ctx context.Context, key string, v collection.Value) ([]byte, error)
	// Wake makes the actor call Processes.Start soon.
	Wake(key string)
	// NextNumber returns a number that is higher than all earlier ones of the shard, also those of earlier owners.
	NextNumber() uint64
	// Identify returns the ID of a step, which no other step of any process has.
	Identify(key string, process uint64, step string) string
}

// TurnWork is what a process does in a turn of its actor.
type TurnWork struct {
	// Step is the name of the step that runs in the turn, and ID its key. Both are empty if the turn only stores something.
	Step, ID string
	// Compensates is nil unless the step is a compensation, or a deferred step of cancelled code.
	Compensates *Compensating
	// Timeout replaces that of the method, unless it is 0.
	Timeout time.Duration
	Run     func(context.Context, Actor) error
	// SkipsActivation lets the turn run without an instance if the actor has none.
	SkipsActivation bool

	// runsCode is true if Run needs the instance. Other turns only store something.
	runsCode bool
	// sharedRows is the argument of Run.InsistShared.
	sharedRows int
}

// CodeID identifies the function of a step in its actor.
type CodeID struct {
	Process uint64
	Step    string
}

// Actor is an actor during one of its turns.
type Actor interface {
	// Instance returns the value that the program has made for the actor.
	Instance() any
	// RunCode calls f, which runs code of the program. It returns an error if f is abandoned because it ignores its deadline. The turn
	// fails with the reason rpc.Hung then, and f may still set its variables.
	RunCode(f func()) error
	// Read calls f with the instance, for the index of each condition. It returns a Mistake if these calls change the state, and undoes
	// that. It also returns the errors of RunCode. If a condition is abandoned in the turn of another call, each Read with it fails until
	// a turn of its process has got that error.
	Read(conditions []CodeID, f func(i int, instance any)) error
	// Process returns the row of a process, or nil after its end.
	Process(number uint64) *statev1.StoredTask
	// Step returns a stored step of a process, or nil.
	Step(process uint64, name string) *statev1.Step
	// CompleteLog reads the finished steps of a process if they are not in memory. Those of a process with a run are.
	CompleteLog(process uint64) error
	// Steps returns the stored steps of a process that are in memory.
	Steps(process uint64) map[string]*statev1.Step
	// LogMark is that of the journal.
	LogMark() journal.LogMark
	// Yield says that the turn is about to wait.
	Yield()
	// Room returns an error if the actor has no room for another result with this size.
	Room(size int) error
	// Bytes returns the size of the items that the actor has in memory.
	Bytes() int
	// OwnerOfReply returns what PutValue needs in the place of a process for a reply to callers.
	OwnerOfReply() uint64
	// PutValue stores a large value of a process, before or with the turn. It is removed again unless the turn stores the reference.
	PutValue(process uint64, data []byte) (collection.Value, error)
	// AddFailure returns the row of a process after one more failure, and the change of its queue if there is one.
	AddFailure(row *statev1.StoredTask, fail *attempt.Failure) (next *statev1.StoredTask, changes []journal.Change)
	// Delete is Self.Delete. HasPostponedDeletion reports whether that has returned nil in this turn, although the actor stays for now.
	Delete(ctx context.Context) error
	HasPostponedDeletion() bool
	// Store adds changes to the commit of the turn.
	Store(changes ...journal.Change) error
}
