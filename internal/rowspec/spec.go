// Package rowspec reads the declarations of collections from descriptors, and encodes the keys of their rows.
package rowspec

import (
	"fmt"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/dynamicpb"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
)

// MaxCollections is the maximum number of collections of a kind. One commit must be able to delete them all.
const MaxCollections = 32

// Spec is a collection as its proto file declares it. Nobody modifies it.
type Spec struct {
	// Number identifies the collection among those of its kind. It is the number of the field that declares it.
	Number uint32
	Name   string
	// Field is the field that declares the collection.
	Field protoreflect.FieldDescriptor
	// Row is the type of the rows, and Key has some of its fields.
	Row protoreflect.MessageDescriptor
	Key []protoreflect.FieldDescriptor
	// TTL is 0 if rows stay forever. Otherwise it counts from the field Time.
	TTL  time.Duration
	Time protoreflect.FieldDescriptor
}

// Of reads the declaration of a collection.
func Of(f protoreflect.FieldDescriptor) (*Spec, error) {
	options, _ := proto.GetExtension(f.Options(), cajunv1.E_Rows).(*cajunv1.Rows)
	if !f.IsList() || f.Message() == nil || options.GetKey() == "" {
		return nil, fmt.Errorf(`%s is no collection: write repeated Row %[1]s = %d [(cajun.v1.rows).key = "id"]`, f.Name(), f.Number())
	}
	fields := f.Message().Fields()
	s := &Spec{Number: uint32(f.Number()), Name: string(f.Name()), Field: f, Row: f.Message(), TTL: options.GetTtl().AsDuration(),
		Time: fields.ByName(protoreflect.Name(options.GetTime()))}
	for name := range strings.SplitSeq(options.GetKey(), ",") {
		k := fields.ByName(protoreflect.Name(strings.TrimSpace(name)))
		if k == nil || !CanBeKey(k) {
			return nil, fmt.Errorf("%s cannot be a key of %s: name an integer, a string, bytes, a bool, an enum or a timestamp", name, f.Name())
		}
		s.Key = append(s.Key, k)
	}
	if s.TTL > 0 && (s.Time == nil || s.Time.IsList() || !isTimestamp(s.Time)) {
		return nil, fmt.Errorf("%s has a ttl: set time to the name of a timestamp in its rows", f.Name())
	}
	return s, nil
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
			return nil, err
		}
		all = append(all, s)
	}
	return all, nil
}

func isTimestamp(f protoreflect.FieldDescriptor) bool {
	return f.Message() != nil && f.Message().FullName() == "google.protobuf.Timestamp"
}

// IsLog reports whether rows can be appended.
func (s *Spec) IsLog() bool {
	kind := s.Key[0].Kind()
	return len(s.Key) == 1 && (kind == protoreflect.Int64Kind || kind == protoreflect.Sint64Kind || kind == protoreflect.Sfixed64Kind)
}

// IsOld reports whether the ttl of an encoded row has ended. A row whose time is unset, or that cannot be read, is never old.
func (s *Spec) IsOld(encoded []byte, now time.Time) bool {
	row := dynamicpb.NewMessage(s.Row)
	return s.TTL > 0 && proto.Unmarshal(encoded, row) == nil && row.Has(s.Time) && !timeOf(row.Get(s.Time).Message()).After(now.Add(-s.TTL))
}
