package process

import (
	"fmt"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/commit/collection"
)

// This file brings a result from the row of its step to the code. What takes time happens before the step waits for its order, or a
// small result could overtake a large one.

// noteRead notes that the step has to read or decode its result. Meanwhile the run is not idle, and later results wait. r.mu is held.
func (s *step) noteRead() {
	if _, isApart := collection.ValueIn(s.row.GetValue()); (isApart && s.read != nil || s.isForChannel()) && !s.isReading {
		s.isReading = true
		s.run.reading++
	}
}

// hasValue reports whether an ended step has a result for read.
func (s *step) hasValue() bool {
	return s.read != nil && s.row.GetFailure() == nil && !s.row.GetElapsed()
}

// isForChannel reports whether the step has a result with a type of the program, which a goroutine may pass on to a channel.
func (s *step) isForChannel() bool {
	return s.role.isOfProgram() && s.row.GetEndedNanos() != 0 && s.hasValue() && (hasEffects(s.kind) || s.kind == statev1.Step_KIND_WAIT)
}

// load gives the step the result that its row has or refers to, and reports whether the run goes on.
func (s *step) load() bool {
	r := s.run
	var err error
	if v, isApart := collection.ValueIn(s.row.GetValue()); !isApart || s.read == nil {
		s.value = s.row.GetValue()
	} else {
		r.needsNewNodes()   // the commit of the result had no guard if the process was a dead letter
		if !v.Is(s.value) { // otherwise this run has just made it
			s.value, err = r.readValue(v, fmt.Sprintf("the result of the step %q", s.name))
		}
	}
	if s.succeeded(err) && s.isReading {
		s.isDecoded = s.deliver() == nil // an error counts only at the next call, because the code may never get this result
	}
	if s.isReading { // only this goroutine changes it
		r.mu.Lock()
		defer r.mu.Unlock()
		s.isReading, r.reading, r.since = false, r.reading-1, time.Now()
		r.nudge()
	}
	return err == nil
}

// deliver passes the result to read, unless that has it already.
func (s *step) deliver() error {
	if s.isDecoded || !s.hasValue() {
		return nil
	}
	return s.read(s.value)
}
