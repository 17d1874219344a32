package input

import (
	"fmt"

	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"

	"github.com/cajun-go/cajun/internal/budget"
)

// This file has the rules by which a message is measured. They are the same for both encodings.

const (
	// MaxDepth is the most levels of messages in a request, which is itself the first. The entries of maps and google.protobuf.Value are no
	// levels, so a Struct has as many as its JSON.
	MaxDepth = 100
	// anyLevels is how many levels a google.protobuf.Any counts. Its conversion from or to JSON reads and copies all that is in it, so the
	// cost of nested ones is their number times their size.
	anyLevels = 10
)

// ErrTooDeep is the error of a request with more than MaxDepth levels.
var ErrTooDeep = fmt.Errorf("it has more than %d levels of messages, where a google.protobuf.Any counts as %d: send a flatter one",
	MaxDepth, anyLevels)

const (
	anyName       protoreflect.FullName = "google.protobuf.Any"
	valueName     protoreflect.FullName = "google.protobuf.Value"
	structName    protoreflect.FullName = "google.protobuf.Struct"
	listName      protoreflect.FullName = "google.protobuf.ListValue"
	fieldMaskName protoreflect.FullName = "google.protobuf.FieldMask"
)

// Types finds the types in a google.protobuf.Any, and extensions.
type Types interface {
	protoregistry.MessageTypeResolver
	protoregistry.ExtensionTypeResolver
}

// copies is how often a call holds the bytes of its request: in the buffer of the transport, which can be twice as large, in the decoded
// message, and in the copy for the actor, the link or the store.
const copies = 4

// prices are the bytes of the parts of a decoded message, with those of the actor's copy. TestChargeCoversHeap checks them.
type prices struct {
	// message is for an empty message, to which each of its declared fields adds field.
	message, field int64
	// value is for a field that is set, or for an element of a list. number is for one that is a number.
	value, number int64
	// table is for a map that is not empty, and entry for each of its entries.
	table, entry int64
}

func generatedPrices() prices {
	return prices{message: 96, field: 32, value: 48, number: 16, table: 704, entry: 160}
}

func dynamicPrices() prices {
	return prices{message: 608, field: 16, value: 128, number: 64, table: 1152, entry: 320}
}

// meter adds up the memory of a decoded message.
type meter struct {
	prices
	types     Types
	sum, most int64
	// halfAnys counts the google.protobuf.Any that have only their type or only their value.
	halfAnys int
}

// enter counts a message within depth others, and returns the depth of its fields.
func (m *meter) enter(d protoreflect.MessageDescriptor, depth int) (int, error) {
	if d.IsMapEntry() {
		return depth, m.add(m.entry)
	}

	switch d.FullName() {
	case valueName:
	case anyName:
		depth += anyLevels
	default:
		depth++
	}
	if depth > MaxDepth {
		return 0, ErrTooDeep
	}

	fields := d.Fields().Len()
	for i := range d.Oneofs().Len() {
		fields -= d.Oneofs().Get(i).Fields().Len() - 1 // they share one place
	}
	return depth, m.add(m.message + int64(fields)*m.field)
}

// priceOf returns the price of one value of a field, without what is in it.
func (m *meter) priceOf(f protoreflect.FieldDescriptor) int64 {
	switch f.Kind() {
	case protoreflect.StringKind, protoreflect.BytesKind, protoreflect.MessageKind, protoreflect.GroupKind:
		return m.value
	default:
		return m.number
	}
}

// add ends the walk as soon as the message cannot fit.
func (m *meter) add(bytes int64) error {
	m.sum += bytes
	if m.sum > m.most {
		return budget.ErrTooLarge
	}
	return nil
}
