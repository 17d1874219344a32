package transactions

import (
	"fmt"
	"iter"
	"strings"
	"time"
)

// An action is what a step does.
type action string

const (
	doRead   action = "read"   // The handler reads its own list.
	doAppend action = "append" // The handler appends the ID of the step to its own list.
	doSleep  action = "sleep"  // The handler sleeps, and ignores its context.
	doRun    action = "run"    // The handler calls a method at EXACTLY_ONCE.
	doLook   action = "look"   // The handler calls a method with NO_SIDE_EFFECTS.

	doCompare action = "compare" // The handler reads some of its rows, and compares them with its maps.
	doAudit   action = "audit"   // The handler compares all its rows.
	doChange  action = "change"  // The handler changes a few rows or a range, and its maps.
	doFill    action = "fill"    // The handler adds many rows.
	doDelete  action = "delete"  // The handler deletes its actor.
)

// An ending is what a handler does after its last step. Without an ending, it succeeds.
type ending string

const (
	endError ending = "error"
	endPanic ending = "panic"
)

// A step is a part of a handler. A step that calls an actor contains the plan of this actor's handler.
type step struct {
	// ID is unique in a history.
	ID  int64
	Do  action
	Key string `json:",omitempty"`
	// Time is the length of a sleep. For a call, it is the time after which the caller gives up, unless it is 0.
	Time time.Duration `json:",omitempty"`
	// Cancel makes the caller cancel the call. Otherwise the call has a deadline.
	Cancel bool `json:",omitempty"`
	// Swallow makes the caller continue after an error.
	Swallow bool `json:",omitempty"`
	// Abandon makes the caller continue without waiting for the call.
	Abandon bool `json:",omitempty"`
	// Detach makes the handler use context.WithoutCancel.
	Detach bool `json:",omitempty"`
	// Careless makes the handler ignore the error of a read of rows.
	Careless bool `json:",omitempty"`
	// Parallel makes the handler run each call in a goroutine.
	Parallel bool    `json:",omitempty"`
	End      ending  `json:",omitempty"`
	Steps    []*step `json:",omitempty"`
}

func (s *step) isCall() bool { return s.Do == doRun || s.Do == doLook }

// all returns the step and all steps below it.
func (s *step) all() iter.Seq[*step] {
	return func(yield func(*step) bool) { s.visit(yield) }
}

func (s *step) visit(yield func(*step) bool) bool {
	if !yield(s) {
		return false
	}
	for _, inner := range s.Steps {
		if !inner.visit(yield) {
			return false
		}
	}
	return true
}

// changesSeveral reports whether the plan appends to more than one list.
func (s *step) changesSeveral() bool {
	keys := map[string]bool{}
	for inner := range s.all() {
		if inner.Do == doAppend {
			keys[inner.Key] = true
		}
	}
	return len(keys) > 1
}

// text returns the step in one line, with what its handlers have seen.
func (s *step) text(v view) string {
	switch s.Do {
	case doRead:
		if seen, ok := v[s.ID]; ok {
			return fmt.Sprint("read=", seen.List)
		}
		return "read"
	case doAppend, doCompare, doAudit, doChange, doFill, doDelete:
		return fmt.Sprint(s.Do, " ", s.ID)
	case doSleep:
		return fmt.Sprint("sleep ", s.Time)
	}
	words := []string{strings.TrimSpace(string(s.Do) + " " + s.Key)}
	add := func(is bool, word string) {
		if is {
			words = append(words, word)
		}
	}
	add(s.Time > 0 && !s.Cancel, fmt.Sprint("timeout=", s.Time))
	add(s.Time > 0 && s.Cancel, fmt.Sprint("cancel=", s.Time))
	add(s.Abandon, "abandoned")
	add(s.Detach, "detached")
	add(s.Parallel, "parallel")
	var steps []string
	for _, inner := range s.Steps {
		steps = append(steps, inner.text(v))
	}
	if s.End != "" {
		steps = append(steps, string(s.End))
	}
	words = append(words, "{"+strings.Join(steps, "; ")+"}")
	add(v[s.ID].Failed != "", "-> "+v[s.ID].Failed)
	return strings.Join(words, " ")
}

// A way is a way to run a transaction.
type way string

const (
	wayAtomically way = "atomically"
	wayView       way = "view"      // Atomically only reads.
	wayRoot       way = "root"      // The root has one of the lists.
	wayBystander  way = "bystander" // The root has a state, and does not use it.
	wayBoss       way = "boss"      // The root has no state.
	wayNested     way = "nested"
	wayParallel   way = "parallel"
	waySingle     way = "single" // The root calls nobody.
	wayLook       way = "look"   // The root has NO_SIDE_EFFECTS.
	wayLoose      way = "loose"  // The root is AT_MOST_ONCE.
	wayAgain      way = "again"  // The root gives up a call of a busy list, and then needs this list.
	wayOld        way = "old"    // Atomically sleeps first, so it is older than the transactions that it meets.
	wayMessage    way = "message"
	wayTimer      way = "timer"
	wayStates     way = "states"  // A query reads the store.
	wayPreview    way = "preview" // Preview takes the place of Atomically.
	wayBox        way = "box"     // The root only uses its collections.
	wayProbe      way = "probe"   // A single call after the load shows that its actor is not locked.
)

// allWays returns the ways of the load. The more important ones occur twice.
func allWays() []way {
	return []way{wayAtomically, wayAtomically, wayView, wayRoot, wayRoot, wayBystander, wayBoss, wayNested, wayNested, wayParallel,
		waySingle, waySingle, wayLook, wayLoose, wayAgain, wayOld, wayMessage, wayTimer, wayStates}
}

// isOneWay reports whether the transaction runs after its caller has got the result.
func (w way) isOneWay() bool { return w == wayMessage || w == wayTimer }

// An operation is one transaction. A root without a key is the function of Atomically, or a query.
type operation struct {
	Way  way
	Root *step
	// IdempotencyKey makes the client repeat the call after an error. With Repeat, it does so after a success, too.
	IdempotencyKey string `json:",omitempty"`
	Repeat         bool   `json:",omitempty"`
	// then is a query that the client makes at once afterwards. It shows whether the results were stored before the reply.
	then *operation
}

// A view is what one run of a handler and its calls have seen, by the IDs of their steps.
type view map[int64]sight

// A sight is the result of a read or of a call.
type sight struct {
	List []int64 `json:",omitempty"`
	// Failed is the code of a call's error.
	Failed string `json:",omitempty"`
	// Run is the position of a call's handler among all runs that have ended.
	Run int `json:",omitempty"`
}

// isBoss reports whether the actor with this key has no state.
func isBoss(key string) bool { return strings.HasPrefix(key, "boss") }

// isBox reports whether the actor with this key has no list during the load.
func isBox(key string) bool { return strings.HasPrefix(key, "bystander") }

// isInRows reports whether the list with this key is a collection.
func isInRows(key string) bool { return strings.HasPrefix(key, "r") }

// isMirrored reports whether the list with this key sends a message for each append.
func isMirrored(key string) bool { return strings.HasSuffix(key, "m") }
