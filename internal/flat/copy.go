package flat

import (
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
)

// Clone is Codec.Clone for a message of any type.
func Clone[M proto.Message](m M) M {
	var none *Codec
	clone, _ := none.Clone(m).(M)
	return clone
}

// Clone is proto.Clone, except that it keeps -0.0, as an encoding does. proto.Clone turns that into 0.0 in a field without presence.
func (c *Codec) Clone(m proto.Message) proto.Message {
	if l, p := c.open(m); p != nil {
		return l.clone(p)
	}
	if !c.traitsFor(m).mayLoseSign {
		return proto.Clone(m)
	}

	clone, err := recode(m)
	if err != nil {
		return proto.Clone(m) // no node can get this message
	}
	return clone
}

// Copy is Check and Clone.
func (c *Codec) Copy(m proto.Message) (proto.Message, error) {
	if l, p := c.open(m); p != nil && l.hasValidText(p) {
		return l.clone(p), nil
	}
	if t := c.traitsFor(m); t.mayBeInvalid || t.mayLoseSign {
		return recode(m)
	}
	return proto.Clone(m), nil
}

// Check returns the error of proto.Marshal, which refuses text that is not UTF-8, and missing required fields.
func (c *Codec) Check(m proto.Message) error {
	if !c.MayBeInvalid(m) {
		return nil
	}
	_, err := proto.Marshal(m)
	return err
}

// MayBeInvalid reports whether Check has to encode a message.
func (c *Codec) MayBeInvalid(m proto.Message) bool {
	if l, p := c.open(m); p != nil {
		return !l.hasValidText(p)
	}
	return c.traitsFor(m).mayBeInvalid
}

func recode(m proto.Message) (proto.Message, error) {
	encoded, err := proto.Marshal(m)
	if err != nil {
		return nil, err
	}
	to := m.ProtoReflect().New().Interface()
	return to, proto.UnmarshalOptions{Merge: true}.Unmarshal(encoded, to)
}

// traits tells in which ways the encoding of a type's messages can differ from proto.Clone.
type traits struct {
	typ                       protoreflect.MessageType
	mayBeInvalid, mayLoseSign bool
}

// traitsFor returns the traits of a message, which open has seen. It assumes the worst for other types than that of the Codec.
func (c *Codec) traitsFor(m proto.Message) traits {
	switch {
	case m == nil || !m.ProtoReflect().IsValid():
		return traits{}
	case c == nil || m.ProtoReflect().Type() != c.traits.typ:
		return traits{mayBeInvalid: true, mayLoseSign: true}
	}
	return c.traits
}

func traitsOf(typ protoreflect.MessageType) traits {
	t := traits{typ: typ}
	t.add(typ.Descriptor(), make(map[protoreflect.FullName]bool))
	return t
}

// add adds the traits of a message, and of all messages that it can contain.
func (t *traits) add(m protoreflect.MessageDescriptor, seen map[protoreflect.FullName]bool) {
	if seen[m.FullName()] {
		return
	}
	seen[m.FullName()] = true

	isExtendable := m.ExtensionRanges().Len() > 0
	t.mayBeInvalid = t.mayBeInvalid || isExtendable || m.RequiredNumbers().Len() > 0
	t.mayLoseSign = t.mayLoseSign || isExtendable
	for i := range m.Fields().Len() {
		switch f := m.Fields().Get(i); f.Kind() {
		case protoreflect.StringKind:
			t.mayBeInvalid = true
		case protoreflect.FloatKind, protoreflect.DoubleKind:
			t.mayLoseSign = t.mayLoseSign || (!f.HasPresence() && !f.IsList())
		case protoreflect.MessageKind, protoreflect.GroupKind:
			t.add(f.Message(), seen)
		}
	}
}
