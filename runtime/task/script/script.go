package script

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"sync"
	"sync/atomic"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/invariant"
)

// This file compares the code with the log, and continues the log behind its end.

// Host is what a script needs from its user. The leader calls the methods, unless they say otherwise.
type Host interface {
	// NewRow returns the row of a step that begins behind the end of the log, with its times. work is nil for First and All.
	// An error fails the script.
	NewRow(work any) (*statev1.Step, error)
	// Now returns the time for the end of a First or All, or for the cancellation. Times never order anything.
	Now() int64
	// Write takes a new entry.
	Write(Entry)
	// Deliver is called before the code goes on with the result in the row of a step. An error fails the script.
	Deliver(*Step) error
	// NeedsUndo reports whether compensations follow an error that a branch has returned.
	NeedsUndo(err error) bool
	// LastCompensation is called when a cancelled or failed method has no compensation left. It returns one more, or nil.
	LastCompensation() Code
	// Watch is called with true before the leader waits for code of the program, and with false after that. See Abandon.
	Watch(codeRuns bool)
	// Stopped is called once if the leader waits for code of the program after the signal of StopWith.
	Stopped()
	// Panicked returns the error for a panic. The goroutine that panics calls it.
	Panicked(cause any) error
	// Refused reports a step in a goroutine that is no branch. That goroutine calls it, at any time.
	Refused(err error)
}

// Code is the method of a process, a branch or a compensation.
type Code func() error

// Script is one pass through the code of a process.
type Script struct {
	host Host
	// log has the stored entries. at is the number of the latest entry that the code has reached, which may be behind them.
	log []Entry
	at  uint32
	gap gap
	// found has the answers of errors.Is and errors.As that were true.
	found foundCauses
	// steps has the rows that Replay has got.
	steps map[string]*statev1.Step
	// used has the names of all steps, and open the steps at which branches wait.
	used map[string]bool
	open map[string]*Step
	// changed has the steps that have begun or were cancelled since TakeChanged.
	changed []*Step

	root *branch
	// ready is a stack of the branches that can go on. latest begins the list of those that have a goroutine.
	ready  []*branch
	latest *branch
	// current is the branch whose code runs, or nil. It sends its requests to the leader.
	current  atomic.Pointer[branch]
	requests chan request
	// interlude is what the leader does if that code is slow.
	interlude Interlude
	// stop is the argument of StopWith.
	stop <-chan struct{}

	// failure has the first failure.
	failure   atomic.Pointer[error]
	abandoned chan struct{}
	abandon   sync.Once

	hasCompensations, hasAskedForLast bool
	isDone, isCancelled, isUndoing    bool
	isClosing                         bool
	// undone has the errors of branches that compensations have followed.
	undone []error
	// deferred is the name of a step that a deferred function has begun during Close.
	deferred string

	// conversion is nil except during Convert. converted has the groups that a conversion has written, and held their branches that have
	// waited for a decision.
	conversion *conversion
	converted  map[string]*group
	held       []*branch
}

// Step is a call of Do.
type Step struct {
	Name string
	// Row is the row at its begin or in the stored log, and the one with its result after End.
	Row  *statev1.Step
	Work any
	of   *branch
}

// New returns a script. The caller must call Close.
func New(host Host) *Script {
	return &Script{host: host, open: make(map[string]*Step), requests: make(chan request), abandoned: make(chan struct{})}
}

// Replay runs the code through the log in some steps, and on until each branch waits. It is the one comparison of code with a log.
// After an error of Replay, End or Cancel, only Close may follow.
func (x *Script) Replay(steps map[string]*statev1.Step, code Code) error {
	log, err := Entries(steps)
	if err != nil {
		return &Difference{Stored: fmt.Sprintf("steps that are no log (%v)", err), Code: "needs one"}
	}
	x.log = log
	x.steps = steps
	x.begins(code)

	for x.isBehind() && x.Err() == nil {
		next := x.log[x.at]
		s, decider := x.open[next.Name], x.heldDecider(next)
		switch {
		case next.Sort == Cancellation && x.MayCancel():
			x.cancel()
		case next.Sort == End && s != nil:
			x.end(s, next.Row, true)
		case decider != nil:
			x.decideHeld(decider.group, decider)
		case x.isDone, len(x.open) == 0:
			x.differ("returns")
		default:
			x.differ(fmt.Sprintf("waits at %q", x.Open()[0].Name))
		}
	}
	if x.Err() == nil {
		x.checkCalls()
	}
	x.decideOpen()

	// The code that has written the log has come further, so this one is different.
	if m, isMisuse := x.Err().(*Misuse); isMisuse && x.isBehind() {
		return x.difference("fails before it: " + m.Error())
	}
	return x.Err()
}

// begins runs the code until each branch waits.
func (x *Script) begins(code Code) {
	x.used = make(map[string]bool, len(x.steps)+1)
	x.root = &branch{code: code}
	x.ready = append(x.ready, x.root)
	x.run()
}

// IsAtEnd reports whether the code has come to all stored entries.
func (x *Script) IsAtEnd() bool { return x.root != nil && !x.isBehind() }

func (x *Script) isBehind() bool { return int(x.at) < len(x.log) }

// Err returns the failure of the script, or nil. Any goroutine may call it.
func (x *Script) Err() error {
	if err := x.failure.Load(); err != nil {
		return *err
	}
	return nil
}

func (x *Script) fail(err error) { x.failure.CompareAndSwap(nil, &err) }

// failInCode is fail for an error that the code has caused. Before the end of the log, that is a difference.
func (x *Script) failInCode(err error) {
	_, isDifference := err.(*Difference)
	if x.isBehind() && !isDifference {
		x.differ("fails before it: " + err.Error())
		return
	}
	x.fail(err)
}

// differ fails the script, because the code does something else than the next entry.
func (x *Script) differ(code string) { x.fail(x.difference(code)) }

func (x *Script) difference(code string) *Difference {
	next := x.log[x.at]
	return &Difference{Stored: next.String(), Code: code}
}

// write adds an entry behind the end of the log.
func (x *Script) write(e Entry) {
	invariant.Check(!x.isBehind() && e.Number == x.at+1, "new entries follow the log without a gap")
	x.takeCalls(e.Sort, e.Row)
	x.next()
	x.gap.after = e
	if x.Err() == nil {
		x.host.Write(e)
	}
}

// begin is the begin of a step in a branch. It returns the row, or nil if the script has failed.
func (x *Script) begin(b *branch, name string, kind statev1.Step_Kind, work any) *statev1.Step {
	if name == CancelName {
		x.fail(misuse("the name %q is reserved: give the step another one", name))
		return nil
	}
	if x.used[name] {
		x.fail(misuse("two steps have the name %q: give each step a name of its own, in loops with a number", name))
		return nil
	}
	x.used[name] = true

	if x.isBehind() {
		return x.beginAgain(b, name, kind)
	}
	row, err := x.newRow(b, name, kind, work)
	if err != nil {
		x.fail(err)
		return nil
	}
	b.place(row, kind)
	row.Begins = x.at + 1
	row.FoundCauses = x.takeFound()
	x.write(Entry{Number: row.GetBegins(), Sort: Begin, Name: name, Row: row})
	return row
}

// beginAgain is begin before the end of the log.
func (x *Script) beginAgain(b *branch, name string, kind statev1.Step_Kind) *statev1.Step {
	next := x.log[x.at]
	if d := x.passFound(next); d != nil { // first, because it explains why the code comes to another step
		x.fail(d)
		return nil
	}

	stored := next.Row
	isSameStep := next.Sort == Begin && next.Name == name && stored.GetKind() == kind
	isSameBranch := stored.GetFirst() == b.groupName() && stored.GetBranch() == b.index && stored.GetIsCompensation() == b.isUndo
	hasCompensations := compensationsBefore(stored) <= len(b.compensations)
	if isSameStep && isSameBranch && hasCompensations {
		x.next()
		return stored
	}

	own := Entry{Sort: Begin, Name: name, Row: new(statev1.Step)}
	b.place(own.Row, kind)
	x.differ("comes to " + own.String())
	return nil
}

// End ends an open step with a row, and runs the code until each branch waits again. isStored is true if the store has that row.
//
// If the step is lost and the row has is_cancelled, its branch ends there. Otherwise the code gets the result in the row.
func (x *Script) End(s *Step, row *statev1.Step, isStored bool) error {
	invariant.Check(!x.isBehind() && x.open[s.Name] == s && row.GetEndedNanos() != 0, "only an open step ends, and with a result")
	x.end(s, offered(row), isStored && !isWithheld(row))
	return x.Err()
}

func (x *Script) end(s *Step, row *statev1.Step, isStored bool) {
	isImplied := isStored && len(x.open) == 1 // see Entries
	switch {
	case x.isBehind():
		x.next()
	case isImplied:
		x.next()
		x.gap.after = Entry{Number: x.at, Sort: End, Name: s.Name, Row: row}
	default:
		row = proto.CloneOf(row)
		row.Ends = x.at + 1
		x.write(Entry{Number: row.GetEnds(), Sort: End, Name: s.Name, Row: row})
	}
	x.answer(s, row)
	x.ready = append(x.ready, s.of)
	x.run()
}

// answer closes a step, and sets what its branch gets when it goes on.
func (x *Script) answer(s *Step, row *statev1.Step) {
	s.Row = row
	delete(x.open, s.Name)

	b := s.of
	b.step = nil
	b.answer = answer{row: row, exits: s.IsLost() && (row.GetIsCancelled() || isWithheld(row))}
	if b.answer.exits {
		return
	}
	if err := x.host.Deliver(s); err != nil {
		x.fail(err)
	}
}

// MayCancel reports whether a cancellation can still change what the code does. That includes a method which has returned an error
// without running compensations, as for Continue.
func (x *Script) MayCancel() bool {
	hasSucceeded := x.isDone && x.root.result == nil
	return !x.isCancelled && !x.isUndoing && !hasSucceeded
}

// Cancel cancels all branches, apart from compensations. Their open steps are lost then, and the caller ends them.
func (x *Script) Cancel() error {
	invariant.Check(!x.isBehind() && x.MayCancel(), "a process is cancelled once, and before its end")
	x.cancel()
	return x.Err()
}

func (x *Script) cancel() {
	if x.isBehind() {
		x.next()
	} else {
		now := x.host.Now()
		row := &statev1.Step{Kind: statev1.Step_KIND_MARK, Begins: x.at + 1, BeganNanos: now, EndedNanos: now, KnowsCauses: true}
		x.write(Entry{Number: row.GetBegins(), Sort: Cancellation, Name: CancelName, Row: row})
	}

	x.isCancelled = true
	x.lose(x.root, new(group))
	if x.isDone {
		x.isDone = false
		x.undo(x.root)
	}
	x.run()
}

// Open returns the steps at which branches wait, in the order of their begins.
func (x *Script) Open() []*Step {
	return slices.SortedFunc(maps.Values(x.open), func(a, b *Step) int { return cmp.Compare(a.Row.GetBegins(), b.Row.GetBegins()) })
}

// Resume gives the open steps their stored rows, which may have results by now. TakeChanged then returns all of them, as after Replay.
func (x *Script) Resume(stored map[string]*statev1.Step) {
	x.changed = x.Open()
	for _, s := range x.changed {
		s.Row = stored[s.Name]
	}
}

// Find returns the open step with a name, or nil.
func (x *Script) Find(name string) *Step { return x.open[name] }

// TakeChanged returns the open steps that have begun or were cancelled since its last call, in that order. A step can come twice.
func (x *Script) TakeChanged() []*Step {
	changed := slices.DeleteFunc(x.changed, func(s *Step) bool { return x.open[s.Name] != s })
	x.changed = nil
	return changed
}

// IsLost reports whether the branch of the step is cancelled.
func (s *Step) IsLost() bool { return s.of.lostBy != nil }

// IsAwaited reports whether what follows the cancellation of a lost step has to wait for its attempt. Only a First does not, because it
// may be a time limit, and only if no compensation can follow.
func (x *Script) IsAwaited(s *Step) bool { return x.hasCompensations || !s.of.lostBy.isFirst }

// IsLast reports whether an open step is in the last compensation of the method, and not in a branch of that.
func (x *Script) IsLast(s *Step) bool { return s.of.undoes == x.root && len(x.root.compensations) == 0 }

// IsDone reports whether the method and its compensations have ended.
func (x *Script) IsDone() bool { return x.isDone }

// IsCancelled reports whether the log has the cancellation.
func (x *Script) IsCancelled() bool { return x.isCancelled }

// IsUndoing reports whether the compensations of the method have begun.
func (x *Script) IsUndoing() bool { return x.isUndoing }
