package column

import (
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
)

// Hide clears the hidden fields of a message and of all messages in it, and their unknown fields, which may be hidden in
// another version. types finds what an Any contains. An Any with another type loses its value.
func Hide(m protoreflect.Message, types protoregistry.MessageTypeResolver) {
	(&hider{types: types}).hide(m, maxAnys)
}

// HideAndTell is Hide, and returns the full names of the hidden fields. These include the unset ones, because that alone can be the secret.
// The name of a message with ".*" stands for its unknown fields. hasLost is true if an Any has lost its value.
func HideAndTell(m protoreflect.Message, types protoregistry.MessageTypeResolver) (hidden []string, hasLost bool) {
	h := &hider{types: types, names: make(map[string]bool)}
	h.hide(m, maxAnys)
	return slices.Sorted(maps.Keys(h.names)), h.hasLost
}

// maxAnys bounds the Anys in each other that Hide keeps. Each one is decoded anew, so protobuf's limit of the depth does not hold.
const maxAnys = 20

type hider struct {
	types protoregistry.MessageTypeResolver
	// names is nil if nobody asks for them.
	names   map[string]bool
	hasLost bool
}

func (h *hider) hide(m protoreflect.Message, anys int) {
	if h.names != nil {
		h.noteNames(m)
	}
	m.SetUnknown(nil)
	if m.Descriptor().FullName() == Any {
		h.hasLost = !h.hideInAny(m, anys) || h.hasLost
		return
	}
	m.Range(func(f protoreflect.FieldDescriptor, v protoreflect.Value) bool {
		switch {
		case IsHidden(f):
			m.Clear(f)
		case f.IsMap() && f.MapValue().Message() != nil:
			v.Map().Range(func(_ protoreflect.MapKey, v protoreflect.Value) bool {
				h.hide(v.Message(), anys)
				return true
			})
		case f.IsMap() || f.Message() == nil:
		case f.IsList():
			for i := range v.List().Len() {
				h.hide(v.List().Get(i).Message(), anys)
			}
		default:
			h.hide(v.Message(), anys)
		}
		return true
	})
}

func (h *hider) noteNames(m protoreflect.Message) {
	d := m.Descriptor()
	for i := range d.Fields().Len() {
		if f := d.Fields().Get(i); IsHidden(f) {
			h.names[string(f.FullName())] = true
		}
	}
	if len(m.GetUnknown()) > 0 {
		h.names[string(d.FullName())+".*"] = true
	}
}

// hideInAny reports whether the Any keeps what readers may see.
func (h *hider) hideInAny(m protoreflect.Message, anys int) (isKept bool) {
	url := m.Descriptor().Fields().ByNumber(1)
	value := m.Descriptor().Fields().ByNumber(2)
	name := m.Get(url).String()
	encoded := m.Get(value).Bytes()
	m.Clear(value)
	t, err := h.types.FindMessageByURL(name)
	if err != nil || anys == 0 {
		m.Clear(url) // protobuf writes no JSON of an unknown type
		return name == "" && len(encoded) == 0
	}
	inner := t.New()
	if proto.Unmarshal(encoded, inner.Interface()) != nil {
		return false
	}
	h.hide(inner, anys-1)
	encoded, err = (proto.MarshalOptions{AllowPartial: true, Deterministic: true}).Marshal(inner.Interface())
	if err == nil {
		m.Set(value, protoreflect.ValueOfBytes(encoded))
	}
	return err == nil
}
