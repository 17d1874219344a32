package unversioned

import (
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/commit/collection"
	"github.com/cajun-go/cajun/internal/task/process"
)

// This file reads and decodes a result before its step waits for its order. Otherwise a small result could overtake a large one.

// noteRead notes that the step has to read or decode its result. Meanwhile the run is not idle, and later results wait. r.Mu is held.
func (s *step) noteRead() {
	if _, isApart := collection.ValueIn(s.Row.GetValue()); ((isApart && s.Read != nil) || s.isForChannel()) && !s.isReading {
		s.isReading = true
		s.run.reading++
	}
}

// isForChannel reports whether the step has a result with a type of the program, which a goroutine may pass on to a channel.
func (s *step) isForChannel() bool {
	return s.role.isOfProgram() && s.Row.GetEndedNanos() != 0 && s.HasValue() && (process.HasEffects(s.Kind) || s.Kind == statev1.Step_KIND_WAIT)
}

// load gives the step the result that its row has or refers to, and reports whether the run goes on.
func (s *step) load() bool {
	r := s.run
	err := s.LoadValue()
	if s.succeeded(err) && s.isReading {
		s.isDecoded = s.deliver() == nil // an error counts only at the next call, because the code may never get this result
	}
	if s.isReading { // only this goroutine changes it
		r.Mu.Lock()
		defer r.Mu.Unlock()
		s.isReading, r.reading, r.since = false, r.reading-1, time.Now()
		r.Nudge()
	}
	return err == nil
}

// deliver passes the result to Read, unless that has it already.
func (s *step) deliver() error {
	if s.isDecoded {
		return nil
	}
	return s.Deliver()
}
