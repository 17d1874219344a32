// Package patch writes named fields into a state or a row. The preview of an import and the owner of the actor both use it, so they agree.
package patch

import (
	"errors"
	"fmt"
	"slices"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/dynamicpb"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/protocopy"
	"github.com/cajun-go/cajun/internal/spec/column"
)

// Patch is a statev1.Patch for one type of message.
type Patch struct {
	mode      statev1.Patch_Mode
	hasHidden bool
	// mayHide is true if a value can have hidden fields although it must not.
	mayHide bool
	message protoreflect.MessageType
	paths   [][]protoreflect.FieldDescriptor
}

// TypeOf returns the generated type of a message if the program has it, because that is faster. Otherwise it returns a dynamic one.
func TypeOf(m protoreflect.MessageDescriptor) protoreflect.MessageType {
	if t, err := protoregistry.GlobalTypes.FindMessageByName(m.FullName()); err == nil && t.Descriptor() == m {
		return t
	}
	return dynamicpb.NewMessageType(m)
}

// New returns the patch of a state or a row. It refuses fields that the message lacks, and hidden ones unless the patch has their values.
func New(p *statev1.Patch, m protoreflect.MessageDescriptor) (*Patch, error) {
	if p.GetMode() < statev1.Patch_MODE_INSERT || p.GetMode() > statev1.Patch_MODE_UPDATE {
		return nil, errors.New("the patch has no known mode")
	}
	result := &Patch{mode: p.GetMode(), hasHidden: p.GetHasHidden(), message: TypeOf(m)}
	result.mayHide = !p.GetHasHidden() && canHide(m, map[protoreflect.FullName]bool{})
	for _, numbers := range p.GetFields() {
		var path []protoreflect.FieldDescriptor
		in := m
		for _, number := range numbers.GetNumbers() {
			if in == nil || in.Fields().ByNumber(protoreflect.FieldNumber(number)) == nil {
				return nil, fmt.Errorf("%s has no field with the numbers %v in the program of this node", m.FullName(), numbers.GetNumbers())
			}
			f := in.Fields().ByNumber(protoreflect.FieldNumber(number))
			if column.IsHidden(f) && !p.GetHasHidden() {
				return nil, fmt.Errorf("the field %s has debug_redact, so it needs --hidden", f.FullName())
			}
			path = append(path, f)
			in = nil
			if isSingleMessage(f) {
				in = f.Message()
			}
		}
		if path == nil {
			return nil, errors.New("the patch has a field without a number")
		}
		result.paths = append(result.paths, path)
	}
	return result, nil
}

// canHide reports whether a message, which may be nil, can contain a hidden field.
func canHide(m protoreflect.MessageDescriptor, seen map[protoreflect.FullName]bool) bool {
	if m == nil || seen[m.FullName()] {
		return false
	}
	seen[m.FullName()] = true
	return m.FullName() == column.Any || slices.ContainsFunc(column.AllFields(m), func(f protoreflect.FieldDescriptor) bool {
		return column.IsHidden(f) || canHide(f.Message(), seen)
	})
}

func isSingleMessage(f protoreflect.FieldDescriptor) bool {
	return f.Message() != nil && !f.IsList() && !f.IsMap()
}

// Values returns the named fields of a stored message, without what the patch may not see.
func (p *Patch) Values(stored []byte) ([]byte, error) {
	m, err := p.decode(stored)
	if err != nil {
		return nil, err
	}
	return encode(p.named(m))
}

// Completes reports whether a line gives values to an actor that has only rows. That counts as the creation of its state, so that the file
// with the rows can come first.
func (p *Patch) Completes(stored []byte, hasRows bool, line *statev1.ImportedRow) bool {
	hasOnlyRows := hasRows && len(stored) == 0
	return hasOnlyRows && p.mode != statev1.Patch_MODE_UPDATE && len(line.GetValue()) > 0
}

// Apply returns a message after the patch, if the outcome is OUTCOME_DONE. stored only counts if the message exists. The error says why
// the values cannot be written.
func (p *Patch) Apply(stored []byte, exists bool, row *statev1.ImportedRow) (after []byte, _ statev1.ImportResult_Outcome, _ error) {
	values, err := p.decode(row.GetValue())
	switch {
	case err != nil:
		return nil, 0, err
	case p.mayHide && hasHidden(values):
		return nil, 0, errors.New("the value has a field with debug_redact, or one of an unknown type, so it needs --hidden")
	case !exists && p.mode == statev1.Patch_MODE_UPDATE:
		return nil, statev1.ImportResult_OUTCOME_MISSING, nil
	case !exists:
		after, err = encode(values)
		return after, statev1.ImportResult_OUTCOME_DONE, err
	}
	before, err := p.decode(stored)
	if err != nil {
		return nil, 0, err
	}
	m := protocopy.Clone(before.Interface()).ProtoReflect()
	for _, path := range p.paths {
		if err := p.write(m, values, path); err != nil {
			return nil, 0, err
		}
	}
	if outcome, err := p.judge(before, m, row.GetExpected()); outcome != statev1.ImportResult_OUTCOME_DONE {
		return nil, outcome, err
	}
	after, err = encode(m)
	return after, statev1.ImportResult_OUTCOME_DONE, err
}

// judge returns the outcome for a message that exists.
func (p *Patch) judge(before, after protoreflect.Message, expected []byte) (statev1.ImportResult_Outcome, error) {
	switch {
	case proto.Equal(before.Interface(), after.Interface()):
		return statev1.ImportResult_OUTCOME_UNCHANGED, nil
	case p.mode == statev1.Patch_MODE_INSERT:
		return statev1.ImportResult_OUTCOME_EXISTS, nil
	case p.mode == statev1.Patch_MODE_OVERWRITE:
		return statev1.ImportResult_OUTCOME_DONE, nil
	}
	shown, err := p.decode(expected)
	if err != nil {
		return 0, err
	}
	if !proto.Equal(shown.Interface(), p.named(before).Interface()) {
		return statev1.ImportResult_OUTCOME_DIFFERS, nil
	}
	return statev1.ImportResult_OUTCOME_DONE, nil
}

// named returns a copy of the named fields. A member of a oneof stands for all, because it replaces them.
func (p *Patch) named(m protoreflect.Message) protoreflect.Message {
	result := p.message.New()
	for _, path := range p.paths {
		from := m
		last := len(path) - 1
		for i, f := range path {
			if o := f.ContainingOneof(); o != nil && from.WhichOneof(o) != nil && from.WhichOneof(o) != f {
				f = from.WhichOneof(o)
				last = i
			}
			if !from.Has(f) {
				break
			}
			if i == last {
				mutable(result, path[:i]).Set(f, from.Get(f))
				break
			}
			from = from.Get(f).Message()
		}
	}
	return visible(result, p.hasHidden)
}

// mutable returns the message at the end of a path, which it creates if necessary.
func mutable(m protoreflect.Message, path []protoreflect.FieldDescriptor) protoreflect.Message {
	for _, f := range path {
		m = m.Mutable(f).Message()
	}
	return m
}

// hasHidden reports whether a value has hidden or unknown fields. One without them may come from a file that leaves them out.
func hasHidden(m protoreflect.Message) bool {
	return !proto.Equal(m.Interface(), visible(m, false).Interface())
}

// visible returns a copy of a message without what a file cannot have.
func visible(m protoreflect.Message, withHidden bool) protoreflect.Message {
	m = protocopy.Clone(m.Interface()).ProtoReflect()
	if !withHidden {
		column.Hide(m, protoregistry.GlobalTypes)
	}
	discardUnknown(m)
	return m
}

func discardUnknown(m protoreflect.Message) {
	m.SetUnknown(nil)
	m.Range(func(f protoreflect.FieldDescriptor, v protoreflect.Value) bool {
		switch {
		case isSingleMessage(f):
			discardUnknown(v.Message())
		case f.IsList() && f.Message() != nil:
			for i := range v.List().Len() {
				discardUnknown(v.List().Get(i).Message())
			}
		case f.IsMap() && f.MapValue().Message() != nil:
			v.Map().Range(func(_ protoreflect.MapKey, v protoreflect.Value) bool { discardUnknown(v.Message()); return true })
		}
		return true
	})
}

// write gives the field at the end of a path its value in from. It creates no message on the way for a field without a value.
func (p *Patch) write(to, from protoreflect.Message, path []protoreflect.FieldDescriptor) error {
	f := path[0]
	if o := f.ContainingOneof(); o != nil && from.Has(f) && to.WhichOneof(o) != nil && to.WhichOneof(o) != f {
		if err := p.write(to, from, []protoreflect.FieldDescriptor{to.WhichOneof(o)}); err != nil {
			return err
		}
	}
	switch {
	case !to.Has(f) && !from.Has(f):
		return nil
	case len(path) > 1:
		return p.write(to.Mutable(f).Message(), from.Get(f).Message(), path[1:])
	}
	present := only(to, f)
	shown := visible(present, p.hasHidden && (column.IsHidden(f) || !from.Has(f) || hasHidden(only(from, f))))
	switch {
	case proto.Equal(present.Interface(), shown.Interface()):
		to.Clear(f)
		if from.Has(f) {
			to.Set(f, from.Get(f))
		}
		return nil
	case proto.Equal(shown.Interface(), only(from, f).Interface()) && shown.Has(f):
		return nil
	case isSingleMessage(f) && from.Has(f) && f.Message().FullName() != column.Any:
		return p.writeVisible(to.Mutable(f).Message(), from.Get(f).Message())
	}
	return fmt.Errorf("the new value of %s would wipe hidden or unknown fields within it: add their values and --hidden, or change it with --call",
		f.Name())
}

// writeVisible writes all fields of a message, except hidden ones without a value.
func (p *Patch) writeVisible(to, from protoreflect.Message) error {
	for _, f := range slices.DeleteFunc(column.AllFields(to.Descriptor()), func(f protoreflect.FieldDescriptor) bool {
		return column.IsHidden(f) && !from.Has(f)
	}) {
		if err := p.write(to, from, []protoreflect.FieldDescriptor{f}); err != nil {
			return err
		}
	}
	return nil
}

// only returns a message with one field of another one. They share its value.
func only(m protoreflect.Message, f protoreflect.FieldDescriptor) protoreflect.Message {
	result := m.New()
	if m.Has(f) {
		result.Set(f, m.Get(f))
	}
	return result
}

func (p *Patch) decode(encoded []byte) (protoreflect.Message, error) {
	m := p.message.New()
	if err := (proto.UnmarshalOptions{AllowPartial: true}).Unmarshal(encoded, m.Interface()); err != nil {
		return nil, fmt.Errorf("the value is no %s: %w", m.Descriptor().FullName(), err)
	}
	return m, nil
}

func encode(m protoreflect.Message) ([]byte, error) {
	return proto.MarshalOptions{Deterministic: true, AllowPartial: true}.Marshal(m.Interface())
}
