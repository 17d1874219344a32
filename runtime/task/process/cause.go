package process

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"os"
	"reflect"
	"slices"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file stores the errors that are in the final error of a step. cause_match.go finds them again.

const (
	// maxCauses is the maximum size of all causes of an error in bytes, and maxCauseValue that of the value of one.
	maxCauses, maxCauseValue = 16 << 10, 4 << 10
	// maxVisits bounds the search for causes.
	maxVisits = 10_000
	// fieldSize is the most that the number and the length of a field add to its bytes.
	fieldSize = 4
)

// commonErrors returns the sentinels about which an error with a method Is is asked before it is stored. A later run cannot ask it,
// because Go does not find a type by its name.
func commonErrors() []error {
	return []error{context.Canceled, context.DeadlineExceeded, errors.ErrUnsupported, io.EOF, io.ErrUnexpectedEOF, net.ErrClosed,
		fs.ErrNotExist, fs.ErrExist, fs.ErrPermission, fs.ErrClosed, fs.ErrInvalid, os.ErrDeadlineExceeded,
		rpc.ErrClosed, rpc.ErrMailboxFull, rpc.ErrTooManyMessages, rpc.ErrTooManyTimers, rpc.ErrTooLarge, rpc.ErrOverloaded,
		rpc.ErrInvalidKey, rpc.ErrMemoryFull}
}

// A rank says which causes are stored if not all have room. The lowest comes first.
type rank int

const (
	firstOfType rank = iota // what errors.As returns
	common
	innermost // most sentinels wrap nothing
	wrapping
)

// A foundCause is a cause before it is stored.
type foundCause struct {
	*statev1.Cause
	rank rank
	// value returns the encoded error or nil, and whether it lacks other errors.
	value func() ([]byte, bool)
}

// causesOf returns the causes of an error, with at most room bytes. The first ones of each type are in the order of errors.As.
// They have no text but parts of shown, and exported fields.
func causesOf(err error, shown string, room int) (causes []*statev1.Cause) {
	s := causeSearch{shown: shown, types: make(map[string]bool)}
	s.visit(err, nil)
	slices.SortStableFunc(s.found, func(a, b foundCause) int { return cmp.Compare(a.rank, b.rank) })
	seen := make(map[[3]string]bool)
	for _, c := range s.found {
		size := proto.Size(c.Cause) + fieldSize
		if size > room {
			continue
		}
		// Values leave half of the room to the names of further causes.
		if value, lacksErrors := c.value(); len(value) <= maxCauseValue && size+len(value)+fieldSize <= room-maxCauses/2 {
			c.Value = value
			c.LacksErrors = lacksErrors
		}
		if key := [3]string{c.GetType(), c.GetText(), string(c.GetValue())}; !seen[key] {
			seen[key], room, causes = true, room-proto.Size(c.Cause)-fieldSize, append(causes, c.Cause)
		}
	}
	return causes
}

// A causeSearch goes through an error as errors.Is does.
type causeSearch struct {
	shown  string
	found  []foundCause
	types  map[string]bool
	visits int
}

func (s *causeSearch) add(typ, text string, r rank, value func() ([]byte, bool)) {
	if !s.types[typ] && r != common {
		s.types[typ], r = true, firstOfType
	}
	s.found = append(s.found, foundCause{&statev1.Cause{Type: typ, Text: text}, r, value})
}

// visit adds an error and those in it. If holder is not nil, it has the error without Unwrap, and may hide it from errors.Is.
func (s *causeSearch) visit(err, holder error) {
	s.visits++
	if err == nil || s.visits > maxVisits {
		return
	}
	defer func() { _ = recover() }() // a method of a nil pointer, for example; the other errors still count
	if final, ok := err.(*Final); ok && final.causes != nil {
		for _, c := range final.causes.all {
			s.add(c.GetType(), c.GetText(), innermost, func() ([]byte, bool) { return c.GetValue(), c.GetLacksErrors() })
		}
		return
	}
	var inner []error
	switch e := err.(type) {
	case interface{ Unwrap() error }:
		inner = []error{e.Unwrap()}
	case interface{ Unwrap() []error }:
		inner = e.Unwrap()
	}
	if t := reflect.TypeOf(err); holder == nil || !t.Comparable() || errors.Is(holder, err) {
		r := innermost
		if len(inner) > 0 && inner[0] != nil {
			r = wrapping
		}
		s.add(describeType(t), causeText(err), r, func() ([]byte, bool) { return causeValue(err, s.shown) })
	}
	s.askIs(err, holder)
	if held := heldBy(err); held != nil {
		s.visit(held, err)
	}
	for _, e := range inner {
		s.visit(e, holder)
	}
}

// askIs adds the common errors that an error stands for.
func (s *causeSearch) askIs(err, holder error) {
	own, ok := err.(interface{ Is(error) bool })
	if !ok {
		return
	}
	for _, target := range commonErrors() {
		if own.Is(target) && (holder == nil || errors.Is(holder, target)) {
			s.add(typeName(reflect.TypeOf(target)), causeText(target), common, func() ([]byte, bool) { return nil, false })
		}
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
	return fmt.Sprintf("%x", sum[:16])
}
