package process

import (
	"cmp"
	"errors"
	"fmt"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/collection"
)

// This file stores large results and requests apart from their rows, so that they take no memory of the actor, and reads them for a run.

const (
	// MaxValue is the maximum size of a result or a request in bytes.
	MaxValue = 4 << 20
	// Results above minApart are also stored apart if their actor has no room, or has crowdedBytes of items.
	minApart, crowdedBytes = 1 << 10, 16 << 20
	// A full actor still takes steps up to maxSmallStep, such as references, until its items have maxWithReserve.
	maxSmallStep, maxWithReserve = 2 << 10, 40 << 20
	// maxMisses is how often a read finds a value incomplete before its run fails. A search may ask before the commit has ended.
	maxMisses = 6
)

// checkSize returns an error if a value has more than most bytes.
func checkSize(value []byte, most int) error {
	if len(value) > most {
		return fmt.Errorf("has %d bytes, at most %d are stored", len(value), most)
	}
	return nil
}

// CheckResult returns the mistake of a step whose result is too large, or nil.
func CheckResult(name string, value []byte) error {
	if err := checkSize(value, MaxValue); err != nil {
		return Mistake("the result of the step %q %w: return where the data are", name, err)
	}
	return nil
}

// checkReply returns the mistake of a process whose reply is too large, or nil. The message to a parent also has the awaiter.
func (s *Processes) checkReply(reply []byte) error {
	mostApart := min(MaxValue, s.MaxMessage) - (MaxResult - maxReply)
	if err := checkSize(reply, max(maxReply, mostApart)); err != nil {
		return Mistake("the reply of the process cannot be stored: it %w", err)
	}
	return nil
}

// Space is the memory of an actor for its items. Actor has these methods.
type Space interface {
	Room(size int) error
	Bytes() int
}

// NeedsApart reports whether a result is stored apart. Its step would have this size with it.
func NeedsApart(a Space, result []byte, size int) bool {
	return len(result) > minApart && (len(result) > MaxResult || a.Room(size) != nil || a.Bytes() >= crowdedBytes)
}

// FitsReserve reports whether an actor without room, whose items have so many bytes, still takes a step of this size.
func FitsReserve(bytes, size int) bool {
	return size <= maxSmallStep && bytes+size <= maxWithReserve
}

// roomFor returns an error if the actor has no room for a step, after other ones of the turn with so many bytes.
func (p *Process) roomFor(a Actor, others int, s *statev1.Step) error {
	size := proto.Size(s)
	if err := a.Room(others + size); err != nil && !FitsReserve(a.Bytes()+others, size) {
		return err
	}
	return nil
}

// isLarge reports whether a step has a result that its row cannot have.
func isLarge(s *statev1.Step) bool { return len(s.GetValue()) > MaxResult }

// putApart replaces the result in a new row of a step by a reference, if it is too large for the actor. It reports whether it has done so.
func (p *Process) putApart(a Actor, name string, s *statev1.Step) (bool, error) {
	if !NeedsApart(a, s.GetValue(), proto.Size(s)) {
		return false, nil
	}
	v, err := a.PutValue(p.Number, s.GetValue())
	switch isRefused := errors.Is(err, collection.ErrLimit); {
	case isRefused && !isLarge(s):
		return false, nil
	case isRefused:
		return false, Mistake("the result of the step %q has %d bytes, and its turn calls other actors or changes rows, so both need one "+
			"commit: %w", name, len(s.GetValue()), err)
	case err != nil:
		return false, err
	}
	s.Value = v.Encode()
	return true, nil
}

// putWaitApart is putApart for a wait that the turn of another call ends. Only a late turn can write before its commit.
func (p *Process) putWaitApart(a Actor, name string, ended *statev1.Step, e *Ends) {
	if e.PutsValues && len(e.Changes) < e.Room {
		_, err := p.putApart(a, name, ended)
		e.Err = cmp.Or(e.Err, err)
	}
}

// storedEnding returns the ending of the run as its turn stores it. For a parent, the value is the whole request of its message.
func (r *Run) storedEnding(a Actor, to *statev1.Awaiter) (e Ending, err error) {
	var v collection.Value
	e = r.Ending
	e.keptReply, err = r.keptReply(a)
	if err != nil {
		return e, err
	}

	switch {
	case e.next != nil && len(e.next.request) > maxReply:
		v, err = a.PutValue(r.Process.Number, e.next.request)
		e.next = &continuation{v.EncodeAsRequest()}
	case len(e.reply) <= maxReply || to == nil:
	case to.GetCallKey() != "":
		v, err = a.PutValue(a.OwnerOfReply(), e.reply)
		e.reply = v.Encode()
	default:
		request, _ := proto.Marshal(TaskRequest(&statev1.Answer{Awaiter: to, Payload: e.reply})) // it has only bytes
		v, err = a.PutValue(0, request)
		e.reply = v.Encode()
	}
	return e, err
}

// request returns the encoded request of the process. An error is the reason why the run must end.
func (r *Run) request() ([]byte, error) {
	stored := r.Row.GetMessage().GetPayload()
	v, isApart := collection.ValueIn(stored)
	if !isApart {
		return stored, nil
	}
	return r.ReadValue(v, "the request")
}

// ReadValue reads a value, also after an outage. It needs no turn, because one may wait for a search. An error is the reason why the
// run must end.
func (r *Run) ReadValue(v collection.Value, what string) ([]byte, error) {
	p := r.Process
	r.countRead(1)
	defer r.countRead(-1)
	for attempt, misses := 1, 0; ; attempt++ {
		data, err := p.ReadValue(r.Context, p.Key, v)
		switch {
		case err == nil:
			return data, nil
		case r.Context.Err() != nil, r.HasEnded():
			return nil, ErrStopped
		case errors.Is(err, collection.ErrNoValue):
			misses++
			if misses == maxMisses {
				return nil, fmt.Errorf("%s cannot be read: %w", what, err)
			}
		default:
			p.Logger.Warn("a large value of a workflow cannot be read; trying again", "kind", r.Method.Spec.Kind.Name,
				"method", r.Method.Spec.Name, "error", err)
		}
		if !backoff.Wait(r.Context, attempt) {
			return nil, ErrStopped
		}
	}
}
