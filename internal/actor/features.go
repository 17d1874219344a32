package actor

import (
	"crypto/sha256"
	"encoding/hex"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/commit/features"
)

// expiry is the name under which the time of the latest use is a feature, like an index. So actors that were stored
// before their kind got a ttl expire, too.
const expiry = "ttl"

// schemaFeature returns the feature of actors whose states were written with this schema. It depends on the message and
// on all messages and enums that it contains, with their options.
func schemaFeature(m protoreflect.MessageDescriptor) string {
	parts := make(map[protoreflect.FullName]proto.Message)
	addSchema(parts, m)
	hash := sha256.New()
	for _, name := range slices.Sorted(maps.Keys(parts)) {
		encoded, err := proto.MarshalOptions{Deterministic: true}.Marshal(parts[name])
		if err != nil {
			encoded = nil // a descriptor with invalid text, which protobuf refuses at the start of the program
		}
		hash.Write([]byte(name))
		hash.Write(encoded)
	}
	return features.SchemaFeature(hex.EncodeToString(hash.Sum(nil)[:16]))
}

// addSchema adds the descriptors of a message, and of what it contains.
func addSchema(parts map[protoreflect.FullName]proto.Message, m protoreflect.MessageDescriptor) {
	if parts[m.FullName()] != nil {
		return
	}
	described := protodesc.ToDescriptorProto(m)
	described.NestedType, described.EnumType = nil, nil // only those that a field has
	parts[m.FullName()] = described
	for i := range m.Fields().Len() {
		field := m.Fields().Get(i)
		if field.Message() != nil {
			addSchema(parts, field.Message())
		}
		if e := field.Enum(); e != nil {
			parts[e.FullName()] = protodesc.ToEnumDescriptorProto(e)
		}
	}
}
