// Package rowspec reads the declarations of collections from descriptors, and encodes the keys of their rows.
package rowspec

import (
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/dynamicpb"
)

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

func isTimestamp(f protoreflect.FieldDescriptor) bool {
	return f.Message() != nil && f.Message().FullName() == "google.protobuf.Timestamp"
}

// HasSQLCopy reports whether the collection has the option sql_copy.
func (s *Spec) HasSQLCopy() bool { return s.Field != nil && OptionsOf(s.Field).GetSqlCopy() }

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
