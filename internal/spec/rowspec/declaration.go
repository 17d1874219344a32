package rowspec

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
)

// This file reads and checks the option (cajun.v1.rows). The generator and the nodes share it, so they refuse the same declarations.

const (
	// MaxCollections is the maximum number of collections of a kind. One commit must be able to delete them all.
	MaxCollections = 32
	// MaxKeyFields is the maximum number of fields of a key.
	MaxKeyFields = 8
	// MinTTL and MaxTTL limit the lifetime of data. Other values usually have the wrong unit.
	MinTTL, MaxTTL = time.Minute, 20 * 365 * 24 * time.Hour
)

// Error is a mistake in the declaration of a collection.
type Error struct {
	// Option is the field of (cajun.v1.rows) that is wrong. It is empty if the mistake is elsewhere.
	Option protoreflect.Name
	// Text describes the mistake and its correction.
	Text string
}

func (e *Error) Error() string { return e.Text }

func refuse(option protoreflect.Name, format string, args ...any) error {
	return &Error{option, fmt.Sprintf(format, args...)}
}

// OptionsOf returns the option (cajun.v1.rows) of a field, or nil.
func OptionsOf(f protoreflect.FieldDescriptor) *cajunv1.Rows {
	// A compiler gives a dynamic message, for which GetExtension would panic.
	options := new(descriptorpb.FieldOptions)
	if encoded, err := proto.Marshal(f.Options()); err != nil || proto.Unmarshal(encoded, options) != nil {
		return nil
	}
	return proto.GetExtension(options, cajunv1.E_Rows).(*cajunv1.Rows)
}

// All reads the collections of the message that the option (cajun.v1.actor).rows names.
func All(rows protoreflect.MessageDescriptor) (all []*Spec, err error) {
	fields := rows.Fields()
	if fields.Len() > MaxCollections {
		return nil, fmt.Errorf("%s has %d collections: at most %d are possible", rows.FullName(), fields.Len(), MaxCollections)
	}
	for i := range fields.Len() {
		s, err := Of(fields.Get(i))
		if err != nil {
			return nil, fmt.Errorf("%s: %w", fields.Get(i).FullName(), err)
		}
		all = append(all, s)
	}
	return all, nil
}

// Of reads the declaration of a collection. Its error is an *Error.
func Of(f protoreflect.FieldDescriptor) (*Spec, error) {
	options := OptionsOf(f)
	if !f.IsList() || f.Message() == nil {
		return nil, refuse("", `a collection is a repeated message with its key in it: write repeated Row %s = %d [(cajun.v1.rows).key = "id"]`,
			f.Name(), f.Number())
	}
	s := &Spec{Number: uint32(f.Number()), Name: string(f.Name()), Field: f, Row: f.Message()}
	if strings.TrimSpace(options.GetKey()) == "" {
		return nil, refuse("key", `the collection has no key: name fields of %s, as in [(cajun.v1.rows).key = "id"]`, s.Row.Name())
	}
	for name := range strings.SplitSeq(options.GetKey(), ",") {
		if err := s.addToKey(strings.TrimSpace(name)); err != nil {
			return nil, err
		}
	}
	if err := s.readTTL(options); err != nil {
		return nil, err
	}
	return s, nil
}

// addToKey adds a field to the key. A field that can be unset is accepted, because all fields of proto2 and of editions can. It then
// counts with its default value.
func (s *Spec) addToKey(name string) error {
	f := s.Row.Fields().ByName(protoreflect.Name(name))
	switch {
	case strings.Contains(name, "."):
		return refuse("key", "%q is in a nested message, so it cannot be in the key: move the field into %s", name, s.Row.Name())
	case f == nil:
		return refuse("key", `%s has no field %q: write names of its fields, such as "author, number"`, s.Row.Name(), name)
	case !CanBeKey(f):
		return refuse("key", "the field %s cannot be in a key: name a single integer, string, bytes, bool, enum or timestamp", name)
	case f.ContainingOneof() != nil && !f.ContainingOneof().IsSynthetic():
		return refuse("key", "the field %s is in a oneof, but each row needs its whole key: move the field out of the oneof", name)
	case slices.Contains(s.Key, f):
		return refuse("key", "the field %s is in the key twice: remove it once", name)
	case len(s.Key) == MaxKeyFields:
		return refuse("key", "a key has at most %d fields: remove some", MaxKeyFields)
	}
	s.Key = append(s.Key, f)
	return nil
}

func (s *Spec) readTTL(options *cajunv1.Rows) error {
	ttl := options.GetTtl()
	name := options.GetTime()
	s.TTL, s.Time = ttl.AsDuration(), s.Row.Fields().ByName(protoreflect.Name(name))
	switch {
	case ttl == nil && name == "":
	case ttl == nil:
		return refuse("time", "time has no effect without a ttl: set ttl, or remove time")
	case !ttl.IsValid() || s.TTL < MinTTL || s.TTL > MaxTTL:
		return refuse("ttl", "ttl {seconds: %d, nanos: %d} is no duration from 60 s to 20 years: write one such as {seconds: 86400}, "+
			"or leave it out", ttl.GetSeconds(), ttl.GetNanos())
	case name == "":
		return refuse("ttl", "the ttl counts from a time in each row: set time to the name of a google.protobuf.Timestamp in %s", s.Row.Name())
	case s.Time == nil || s.Time.IsList() || !isTimestamp(s.Time):
		return refuse("time", "%s has no single google.protobuf.Timestamp %q: set time to the name of such a field", s.Row.Name(), name)
	}
	return nil
}
