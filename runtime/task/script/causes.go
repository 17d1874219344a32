package script

import (
	"fmt"
	"slices"
	"strings"
	"sync"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// This file keeps errors.Is and errors.As from changing their answer, for example after a type has moved to another package. The begin of a
// step has the causes that the code has found since the begin before. A replay has to find them, too, before it passes that entry.

// maxFound bounds the causes in one row. The rest follows with the next steps.
const maxFound = 64

// causeID names one of the errors in the final error of a step.
type causeID struct {
	step  string
	index uint32
}

// foundCauses has the causes that the code has found in this pass.
type foundCauses struct {
	// mu guards the fields, because an error can outlive its script.
	mu  sync.Mutex
	all map[causeID]bool
	// unwritten has those that no entry has so far.
	unwritten []causeID
}

// NoteFound notes that errors.Is or errors.As has found the cause with an index in the error of a step. Only the questions of branches count,
// because a replay repeats no others.
func (x *Script) NoteFound(step string, index int) {
	if isBranch, _ := findReturn(inBranch); !isBranch {
		return
	}

	f := &x.found
	f.mu.Lock()
	defer f.mu.Unlock()
	id := causeID{step, uint32(index)}
	if f.all[id] {
		return
	}
	if f.all == nil {
		f.all = make(map[causeID]bool)
	}
	f.all[id] = true
	f.unwritten = append(f.unwritten, id)
}

// takeFound returns the causes for a new begin. A conversion writes none, because it does not run the branches in the order of a replay.
func (x *Script) takeFound() (taken []*statev1.FoundCause) {
	if x.conversion != nil {
		return nil
	}

	f := &x.found
	f.mu.Lock()
	defer f.mu.Unlock()
	n := min(len(f.unwritten), maxFound)
	for _, id := range f.unwritten[:n] {
		taken = append(taken, &statev1.FoundCause{Step: id.step, Index: id.index})
	}
	f.unwritten = f.unwritten[n:]
	return taken
}

// passFound returns the difference if the code has not found a cause of the next entry.
func (x *Script) passFound(next Entry) *Difference {
	if next.Sort != Begin {
		return nil
	}

	f := &x.found
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, c := range next.Row.GetFoundCauses() {
		id := causeID{c.GetStep(), c.GetIndex()}
		if !f.all[id] {
			return &Difference{
				Stored: fmt.Sprintf("that errors.Is or errors.As has found %s in the error of %q before %s", x.typeOf(id), id.step, next),
				Code:   "does not find it there, for example because the error has another package, name or text now",
			}
		}
		if i := slices.Index(f.unwritten, id); i >= 0 {
			f.unwritten = slices.Delete(f.unwritten, i, i+1)
		}
	}
	return nil
}

// typeOf describes a stored cause by its type.
func (x *Script) typeOf(id causeID) string {
	causes := x.steps[id.step].GetFailure().GetCauses()
	if uint64(id.index) >= uint64(len(causes)) {
		return "a cause"
	}
	name, _, _ := strings.Cut(causes[id.index].GetType(), "\n")
	return "a " + name
}
