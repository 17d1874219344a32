package rpc

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"os"
	"reflect"
	"slices"
	"sync"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// This file describes the Go errors in an error, so that they can be sent and stored. cause_match.go finds them again.

// Causes describes the Go errors in the error of a handler, a step or a workflow. errors.Is and errors.As see only this description, so
// their answers do not depend on the path of the error. Nobody modifies the elements.
type Causes []*statev1.Cause

// A Carrier is an error that stands for causes.
type Carrier interface {
	error
	// CarriedCauses returns them. It returns nil if the error wraps the original errors instead.
	CarriedCauses() Causes
}

const (
	// MaxCauses is the maximum size of all causes of an error in bytes.
	MaxCauses = 16 << 10
	// maxCauseValue is the maximum size of the value of one cause in bytes.
	maxCauseValue = 4 << 10
	// maxVisits bounds the search for causes.
	maxVisits = 10_000
	// fieldSize is the most that the number and the length of a field add to its bytes, and flagsSize what the flags of a cause add.
	fieldSize, flagsSize = 4, 10
)

// fates returns the sentinels that say what has become of a call. In the error of a handler, they are about another call.
func fates() []error {
	return []error{context.Canceled, context.DeadlineExceeded, ErrClosed, ErrMoved, ErrTurnEnded, ErrMailboxFull, ErrTooManyMessages,
		ErrTooManyTimers, ErrTooLarge, ErrOverloaded, ErrInvalidKey, ErrMemoryFull}
}

// fateTypes returns the names of the types of the fates, by the hashes of their texts.
var fateTypes = sync.OnceValue(func() map[string]string {
	types := make(map[string]string)
	for _, fate := range fates() {
		types[causeText(fate)] = typeName(reflect.TypeOf(fate))
	}
	return types
})

func isFate(c *statev1.Cause) bool {
	name, has := fateTypes()[c.GetText()]
	return has && name == nameOf(c)
}

// commonErrors returns the sentinels for which the causes always have the answer, even if other errors are left out.
func commonErrors() []error {
	return append(fates(), errors.ErrUnsupported, io.EOF, io.ErrUnexpectedEOF, net.ErrClosed, fs.ErrNotExist, fs.ErrExist, fs.ErrPermission,
		fs.ErrClosed, fs.ErrInvalid, os.ErrDeadlineExceeded)
}

// A rank says which causes are kept if not all have room. The lowest comes first.
type rank int

const (
	firstOfType rank = iota // what errors.As returns
	common                  // has room in any case
	innermost               // most sentinels wrap nothing
	wrapping
)

// A foundCause is a cause before it is known how much of it has room.
type foundCause struct {
	*statev1.Cause
	rank rank
	// value returns the encoded error or nil, and whether it lacks other errors.
	value func() ([]byte, bool)
}

func (c foundCause) size() int { return len(c.GetType()) + len(c.GetText()) + 3*fieldSize + flagsSize }

// CausesOf returns the causes of an error, with at most room bytes if that is enough for the common errors in it. The first ones of each
// type are in the order of errors.As. They have no text but parts of shown, and exported fields.
func CausesOf(err error, shown string, room int) Causes {
	s := causeSearch{shown: shown, common: commonErrors(), types: make(map[string]bool)}
	s.visit(err, nil, false)
	if s.visits > maxVisits {
		s.lacksTypes = true
		s.addCommon(func(target error) bool { return errors.Is(err, target) }, false)
	}
	return s.fit(room)
}

// A causeSearch goes through an error as errors.Is does.
type causeSearch struct {
	shown  string
	common []error
	found  []foundCause
	types  map[string]bool
	visits int
	// lacksTypes is true if errors are left out whose type no cause has.
	lacksTypes bool
}

// fit returns the found causes that have room, and notes in them what is left out.
func (s *causeSearch) fit(room int) (causes Causes) {
	slices.SortStableFunc(s.found, func(a, b foundCause) int { return cmp.Compare(a.rank, b.rank) })
	room -= fieldSize + flagsSize // for the cause without a type
	for _, c := range s.found {
		if c.rank == common {
			room -= c.size()
		}
	}

	type identity struct {
		typ, text, value string
		isOfEngine       bool
	}
	seen := make(map[identity]bool)
	cutTypes := make(map[string]bool)
	for _, c := range s.found {
		size := c.size()
		if c.rank == common {
			size = 0
		}
		hasRoom := c.rank == common || size <= room
		if !hasRoom && cutTypes[c.GetType()] {
			continue
		}

		// Values leave half of the room to the names of further causes.
		value, lacksErrors := c.value()
		isKnown := seen[identity{c.GetType(), c.GetText(), string(value), c.GetOfEngine()}]
		if len(value) <= maxCauseValue && size+len(value) <= room-MaxCauses/2 {
			c.Value = value
			c.LacksErrors = lacksErrors
		}
		id := identity{c.GetType(), c.GetText(), string(c.GetValue()), c.GetOfEngine()}
		isKnown = isKnown || seen[id]
		if c.GetIsCut() || (!hasRoom && !isKnown) {
			cutTypes[c.GetType()] = true
		}
		if hasRoom && !isKnown {
			seen[id] = true
			room -= size + len(c.GetValue())
			causes = append(causes, c.Cause)
		}
	}
	return markCuts(causes, cutTypes, s.lacksTypes)
}

// markCuts notes the types of which errors are left out. It modifies its arguments.
func markCuts(causes Causes, cutTypes map[string]bool, lacksTypes bool) Causes {
	for _, c := range causes {
		c.IsCut = cutTypes[c.GetType()]
	}
	for _, c := range causes {
		delete(cutTypes, c.GetType())
	}
	if lacksTypes || len(cutTypes) > 0 {
		causes = append(causes, &statev1.Cause{IsCut: true})
	}
	return causes
}

func (s *causeSearch) add(c *statev1.Cause, r rank, value func() ([]byte, bool)) {
	if !s.types[c.GetType()] {
		s.types[c.GetType()] = true
		r = firstOfType
	}
	s.found = append(s.found, foundCause{c, r, value})
}

// addCommon adds the common errors that an error stands for, each once.
func (s *causeSearch) addCommon(matches func(target error) bool, isOfEngine bool) {
	for i, target := range s.common {
		if target == nil || !matches(target) {
			continue
		}
		c := &statev1.Cause{Type: typeName(reflect.TypeOf(target)), Text: causeText(target), OfEngine: isOfEngine}
		s.found = append(s.found, foundCause{c, common, func() ([]byte, bool) { return nil, false }})
		s.common[i] = nil
	}
}

// visit adds an error and those in it. If holder is not nil, it has the error without Unwrap, and may hide it from errors.Is.
func (s *causeSearch) visit(err, holder error, isOfEngine bool) {
	s.visits++
	if err == nil || s.visits > maxVisits {
		return
	}
	defer func() { _ = recover() }() // a method of a nil pointer, for example; the other errors still count
	if ofEngine, ok := err.(engineCause); ok {
		s.visit(ofEngine.error, holder, true)
		return
	}
	if carrier, ok := err.(Carrier); ok {
		if carried := carrier.CarriedCauses(); carried != nil {
			s.addCarried(carried, holder)
			return
		}
	}

	var inner []error
	switch e := err.(type) {
	case interface{ Unwrap() error }:
		inner = []error{e.Unwrap()}
	case interface{ Unwrap() []error }:
		inner = e.Unwrap()
	}
	held := heldBy(err)
	own, hasIs := err.(interface{ Is(error) bool })
	if t := reflect.TypeOf(err); holder == nil || !t.Comparable() || errors.Is(holder, err) {
		r := innermost
		if len(inner) > 0 && inner[0] != nil {
			r = wrapping
		}
		c := &statev1.Cause{Type: describeType(t), Text: causeText(err), HasIs: hasIs && held == nil && mayMatchOthers(t), OfEngine: isOfEngine}
		s.add(c, r, func() ([]byte, bool) { return causeValue(err, s.shown) })
	}
	s.addCommon(func(target error) bool {
		matches := err == target || (hasIs && own.Is(target))
		return matches && (holder == nil || errors.Is(holder, target))
	}, isOfEngine)

	if held != nil {
		s.visit(held, err, isOfEngine)
	}
	for _, e := range inner {
		s.visit(e, holder, isOfEngine)
	}
}

// addCarried adds the causes of an earlier error.
func (s *causeSearch) addCarried(carried Causes, holder error) {
	for _, c := range carried {
		if c.GetType() == "" {
			s.lacksTypes = true
			continue
		}
		copied := proto.CloneOf(c)
		copied.Value = nil
		copied.LacksErrors = false
		s.add(copied, innermost, func() ([]byte, bool) { return c.GetValue(), c.GetLacksErrors() })
		s.addCommon(func(target error) bool {
			return isSentinel(c, target) && (holder == nil || errors.Is(holder, target))
		}, c.GetOfEngine())
	}
}

// heldBy returns the error to which the method As of err passes its questions, or nil. Some lists of errors work in this way.
func heldBy(err error) (held error) {
	defer func() { _ = recover() }() // the method may expect another target
	if own, ok := err.(interface{ As(any) bool }); !ok || !own.As(&held) || reflect.TypeOf(held) == reflect.TypeOf(err) {
		return nil
	}
	return held
}

// causeText returns a hash of the text of an error. It is only compared, and the error around it may hide it.
func causeText(err error) string { return hashOf(fmt.Sprint(err)) }

func hashOf(text string) string {
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:16])
}

// ForCaller returns the causes that a caller gets from a handler or a workflow. Cajun's own errors are not among them, because they are about
// other calls, and neither are the given sentinels.
func (causes Causes) ForCaller(without ...error) Causes {
	return causes.keep(func(c *statev1.Cause) bool { return !c.GetOfEngine() && !isFate(c) && !isAnySentinel(c, without) })
}

// keep returns the causes for which isKept is true. It remains known what was left out.
func (causes Causes) keep(isKept func(*statev1.Cause) bool) (kept Causes) {
	for _, c := range causes {
		switch {
		case isKept(c):
			kept = append(kept, c)
		case c.GetIsCut():
			kept = append(kept, &statev1.Cause{Type: c.GetType(), IsCut: true, HasIs: c.GetHasIs(), OfOtherProgram: c.GetOfOtherProgram()})
		}
	}
	return kept
}

// Received returns the causes of another program's error as this one stores them. It notes the types that this program does not have, so
// that nobody takes them for types that have moved since.
func (causes Causes) Received() Causes {
	received := slices.Clone(causes)
	for i, c := range received {
		if isForeign := lacksType(c); isForeign != c.GetOfOtherProgram() {
			received[i] = proto.CloneOf(c)
			received[i].OfOtherProgram = isForeign
		}
	}
	return received
}

// engineCause is the Cause of a failure that Cajun has made.
type engineCause struct{ error }

// Unwrap returns the error.
func (e engineCause) Unwrap() error { return e.error }

// carriedError gives the error of a call its causes. A caller gets false where they cannot tell.
type carriedError struct{ causes Causes }

func (*carriedError) Error() string { return "the errors in the error of a call" }

// CarriedCauses implements Carrier.
func (e *carriedError) CarriedCauses() Causes { return e.causes.Received() }

// Is implements the interface of errors.Is.
func (e *carriedError) Is(target error) bool {
	index, _ := e.causes.Find(target)
	return index >= 0
}

// As implements the interface of errors.As.
func (e *carriedError) As(target any) bool {
	index, _ := e.causes.Restore(reflect.ValueOf(target).Elem())
	return index >= 0
}
