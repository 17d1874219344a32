package process

import (
	"errors"
	"fmt"
	"reflect"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/commit/collection"
	"github.com/cajun-go/cajun/internal/task/stepresult"
)

// This file brings a result from the row of its step to the code. What takes time happens before the step waits for its order, or a
// small result could overtake a large one.

// noteRead notes that the step has to read or decode its result. Meanwhile the run is not idle, and later results wait. r.mu is held.
func (s *step) noteRead() {
	if _, isApart := collection.ValueIn(s.row.GetValue()); ((isApart && s.read != nil) || s.isForChannel()) && !s.isReading {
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
	if err := s.checkMessages(); err != nil {
		return err
	}
	return s.read(s.value)
}

// errOtherMessage begins the reason of a process whose stored result has another message type than the code expects.
var errOtherMessage = errors.New("the process has stopped, because a stored result has another message type")

// checkMessages returns an error if the code would read a stored message as another one. The run is retried, so a rollback lets the
// process go on.
func (s *step) checkMessages() error {
	stored := s.row.GetResultMessages()
	if len(stored) == 0 || s.resultType == nil {
		return nil
	}
	was, now := s.run.method.messagesIn(s.resultType).FindOther(stored)
	if was == "" {
		return nil
	}
	return fmt.Errorf("%w: the step %q has stored %s, and the code reads it as %s. Deploy code in which this step returns the stored type. "+
		"For the new type, add a step with another name behind Process.IsNew", errOtherMessage, s.name, was, now)
}

// resultMessages returns the message types that the step stores with its result.
func (s *step) resultMessages() []*statev1.ResultMessage {
	if s.resultType == nil {
		return nil
	}
	return s.run.method.messagesIn(s.resultType).Stored()
}

// messagesIn returns the message types in a type of results.
func (m *Method) messagesIn(t reflect.Type) *stepresult.Messages {
	found, ok := m.messages.Load(t)
	if !ok {
		found, _ = m.messages.LoadOrStore(t, stepresult.MessagesIn(t))
	}
	return found.(*stepresult.Messages)
}
