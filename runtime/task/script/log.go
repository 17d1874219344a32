package script

import (
	"fmt"
	"slices"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// This file reads the log from the rows of the steps, and cuts it.

// CancelName is the name of the row with the entry at which the code has learned of its cancellation.
const CancelName = "(cancelled)"

// Sort says what happens in an entry.
type Sort uint8

const (
	// Begin means that the code has come to a step.
	Begin Sort = iota + 1
	// End means that the code has got the result of a step, that a cancelled step is over, or that a First or All has decided.
	End
	// Cancellation means that the process is cancelled.
	Cancellation
)

// Entry is one event in the life of a process.
type Entry struct {
	// Number is 1 for the first entry.
	Number uint32
	Sort   Sort
	// Name and Row are those of the step. In Entries, both entries of a step have its latest row.
	Name string
	Row  *statev1.Step
}

// String describes the entry to an operator.
func (e Entry) String() string {
	switch {
	case e.Sort == Cancellation:
		return "the cancellation"
	case e.Sort == End && isGroup(e.Row) && len(e.Row.GetValue()) > 0:
		return fmt.Sprintf("the end of %q, decided by branch %s", e.Name, e.Row.GetValue())
	case e.Sort == End:
		return fmt.Sprintf("the end of %q", e.Name)
	}

	text := fmt.Sprintf("the %s %q", kindName(e.Row.GetKind()), e.Name)
	if e.Row.GetFirst() != "" {
		text += fmt.Sprintf(" in branch %d of %q", e.Row.GetBranch(), e.Row.GetFirst())
	}
	if e.Row.GetIsCompensation() {
		text += " in a compensation"
	}
	if n := compensationsBefore(e.Row); n > 0 {
		text += fmt.Sprintf(" (calls of Compensate before it: %d)", n)
	}
	return text
}

// kindName returns the name of the function that begins steps of a kind.
func kindName(k statev1.Step_Kind) string {
	switch k {
	case statev1.Step_KIND_TURN:
		return "Turn"
	case statev1.Step_KIND_WAIT:
		return "Wait"
	case statev1.Step_KIND_SLEEP:
		return "Sleep"
	case statev1.Step_KIND_FIRST:
		return "First"
	case statev1.Step_KIND_ALL:
		return "All"
	case statev1.Step_KIND_CALL:
		return "Await"
	}
	return "Step"
}

func isGroup(row *statev1.Step) bool { return hasBranches(row.GetKind()) }

func hasBranches(k statev1.Step_Kind) bool {
	return k == statev1.Step_KIND_FIRST || k == statev1.Step_KIND_ALL
}

// Entries returns the log in the steps of a process, in its order. It returns an error if they are no log.
//
// A turn of the actor can store a result before the code gets it. Such a step has no end in the log yet. If it is the only open step, its
// row is not written again for the number: a number that no row has is the end of that step.
func Entries(steps map[string]*statev1.Step) ([]Entry, error) {
	entries, err := numbered(steps)
	if err != nil {
		return nil, err
	}

	open := make(map[string]bool)
	for i := range entries {
		e := &entries[i]
		if e.Sort == 0 {
			*e = impliedEnd(uint32(i+1), open, steps)
		}

		switch {
		case e.Sort == 0:
			return nil, fmt.Errorf("the stored steps lack entry %d", i+1)
		case e.Sort == Begin && !isGroup(e.Row):
			open[e.Name] = true
		case e.Sort == End:
			delete(open, e.Name)
		}
	}
	return entries, nil
}

// numbered returns the entries whose numbers are stored, each at its place. The other places are zero.
func numbered(steps map[string]*statev1.Step) ([]Entry, error) {
	entries := make([]Entry, 2*len(steps))
	last := uint32(0)
	place := func(e Entry) bool {
		isFree := e.Number > 0 && uint64(e.Number) <= uint64(len(entries)) && entries[e.Number-1].Sort == 0
		if isFree {
			entries[e.Number-1] = e
			last = max(last, e.Number)
		}
		return isFree
	}

	for name, row := range steps {
		if isKept(row) {
			continue
		}
		first := Entry{Number: row.GetBegins(), Sort: Begin, Name: name, Row: row}
		if name == CancelName {
			first.Sort = Cancellation
		}
		isValid := place(first)
		if isValid && row.GetEnds() != 0 {
			hasEnded := row.GetEnds() > row.GetBegins() && row.GetEndedNanos() != 0
			isValid = hasEnded && place(Entry{Number: row.GetEnds(), Sort: End, Name: name, Row: row})
		}
		if !isValid {
			return nil, fmt.Errorf("the stored step %q has no place among the others", name)
		}
	}
	return entries[:last], nil
}

// impliedEnd returns the entry for a number that no row has. It is zero unless the only open step has a result without a number.
func impliedEnd(number uint32, open map[string]bool, steps map[string]*statev1.Step) Entry {
	if len(open) != 1 {
		return Entry{}
	}
	for name := range open {
		if row := steps[name]; row.GetEnds() == 0 && row.GetEndedNanos() != 0 {
			return Entry{Number: number, Sort: End, Name: name, Row: row}
		}
	}
	return Entry{}
}

// Edit is a change of the stored steps.
type Edit struct {
	Name string
	// Row is nil if the step is removed.
	Row *statev1.Step
}

// Cut returns the edits that drop the entries from a number on. Each prefix of them leaves a valid log. A name can come twice.
//
// If that entry is the end of a step, this step loses its result. Other steps that had begun before it keep theirs, and the code gets
// them again. Those that were cancelled are open again.
func Cut(entries []Entry, from uint32) (edits []Edit) {
	for _, e := range slices.Backward(entries) {
		if e.Number < from {
			break
		}

		var row *statev1.Step
		switch {
		case e.Sort != End:
		case e.Number == from, e.Row.GetIsCancelled(), isGroup(e.Row):
			row = reopened(e.Row)
		default:
			row = proto.CloneOf(e.Row)
			row.Ends = 0
		}
		edits = append(edits, Edit{Name: e.Name, Row: row})
	}
	return edits
}

// reopened returns the row of a step as it was at its begin.
func reopened(ended *statev1.Step) *statev1.Step {
	row := proto.CloneOf(ended)
	row.Ends, row.EndedNanos = 0, 0
	row.Value, row.Failure, row.ResultMessages, row.ResultNumbers = nil, nil, nil, nil
	row.Elapsed, row.IsCancelled, row.WantsDeletion = false, false, false
	row.Failures, row.Retry = 0, nil
	if row.GetKind() == statev1.Step_KIND_CALL {
		row.Child, row.DueNanos = nil, 0
	}
	return row
}
