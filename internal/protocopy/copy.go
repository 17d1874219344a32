// Package protocopy copies messages for local calls. A copy is what another node would decode, so a call has the same result on each node.
package protocopy

import (
	"sync"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
)

// A Copier knows whether the messages of one type need an encoding to be copied or checked. It encodes those of other types, and so does a nil
// Copier. It is safe for concurrent use.
type Copier struct{ traits func() traits }

// For returns the Copier for a type. It calls typeOf at its first use, so it can run during the initialization of packages.
func For(typeOf func() protoreflect.MessageType) *Copier {
	return &Copier{sync.OnceValue(func() traits { return traitsOf(typeOf()) })}
}

// Clone is Copier.Clone for a message of any type.
func Clone[M proto.Message](m M) M {
	var none *Copier
	clone, _ := none.Clone(m).(M)
	return clone
}

// Clone is proto.Clone, except that it keeps -0.0, as an encoding does. proto.Clone turns that into 0.0 in a field without presence.
func (c *Copier) Clone(m proto.Message) proto.Message {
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
func (c *Copier) Copy(m proto.Message) (proto.Message, error) {
	if t := c.traitsFor(m); t.mayBeInvalid || t.mayLoseSign {
		return recode(m)
	}
	return proto.Clone(m), nil
}

// Check returns the error of proto.Marshal, which refuses text that is not UTF-8, and missing required fields.
func (c *Copier) Check(m proto.Message) error {
	if !c.MayBeInvalid(m) {
		return nil
	}
	_, err := proto.Marshal(m)
	return err
}

// MayBeInvalid reports whether Check has to encode a message.
func (c *Copier) MayBeInvalid(m proto.Message) bool {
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

// traitsFor returns the traits of a message. It assumes the worst for other types than that of the Copier.
func (c *Copier) traitsFor(m proto.Message) traits {
	switch {
	case m == nil || !m.ProtoReflect().IsValid():
		return traits{}
	case c == nil || m.ProtoReflect().Type() != c.traits().typ:
		return traits{mayBeInvalid: true, mayLoseSign: true}
	}
	return c.traits()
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
