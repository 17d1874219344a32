package flat

import (
	"cmp"
	"math"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"
	"unsafe"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
)

// layout describes the generated struct of a message type. The zero layout fits no message.
type layout struct {
	typ        protoreflect.MessageType
	structType reflect.Type
	// methods is the first word of a proto.Message with a pointer to this struct.
	methods unsafe.Pointer
	// fields has the fields of flat messages, in the order of their numbers.
	fields []field
	// others has the offsets of all other fields, including the unknown ones and the extensions. Each is a pointer, a slice, a map or an
	// interface, so its first word is nil unless it is set.
	others []uintptr
}

// words is an interface value that holds a pointer. Package reflect would take longer to read it than a Codec needs for the whole message.
type words struct{ methods, address unsafe.Pointer }

func wordsOf(m *proto.Message) *words { return (*words)(unsafe.Pointer(m)) }

// field is a number, a string or bytes without presence.
type field struct {
	offset  uintptr
	tag     uint64
	tagSize int
	wire    protowire.Type
	form    form
}

// form is how a struct holds a value, and how that becomes a number on the wire.
type form uint8

const (
	formBool form = iota
	formInt32
	formSint32
	formBits32
	formSint64
	formBits64
	formString
	formBytes
)

// layoutOf returns the layout of a type, which is zero unless that is a struct of the open API whose fields are all understood.
func layoutOf(typ protoreflect.MessageType) layout {
	sample := typ.New().Interface()
	v := reflect.ValueOf(sample)
	isStruct := v.Kind() == reflect.Pointer && v.Elem().Kind() == reflect.Struct
	if !isStruct || wordsOf(&sample).address != v.UnsafePointer() || typ.Descriptor().RequiredNumbers().Len() > 0 {
		return layout{}
	}
	l := layout{typ: typ, structType: v.Type().Elem(), methods: wordsOf(&sample).methods}
	if state, _ := l.structType.FieldByName("state"); state.Tag.Get("protogen") != "open.v1" {
		return layout{}
	}

	for f := range l.structType.Fields() {
		described := typ.Descriptor().Fields().ByNumber(numberOf(f))
		switch kind := f.Type.Kind(); {
		case f.Name == "state", f.Name == "sizeCache":
		case described != nil && !described.HasPresence() && described.Cardinality() != protoreflect.Repeated:
			l.fields = append(l.fields, newField(described, f.Offset))
		case kind == reflect.Pointer, kind == reflect.Slice, kind == reflect.Map, kind == reflect.Interface:
			l.others = append(l.others, f.Offset)
		default:
			return layout{}
		}
	}
	slices.SortFunc(l.fields, func(a, b field) int { return cmp.Compare(a.tag, b.tag) })
	return l
}

// numberOf returns the number in a tag such as protobuf:"varint,3,opt,name=count", or 0.
func numberOf(f reflect.StructField) protoreflect.FieldNumber {
	_, rest, _ := strings.Cut(f.Tag.Get("protobuf"), ",")
	digits, _, _ := strings.Cut(rest, ",")
	number, _ := strconv.ParseInt(digits, 10, 32)
	return protoreflect.FieldNumber(number)
}

func newField(d protoreflect.FieldDescriptor, offset uintptr) field {
	f := map[protoreflect.Kind]field{
		protoreflect.BoolKind:     {form: formBool, wire: protowire.VarintType},
		protoreflect.EnumKind:     {form: formInt32, wire: protowire.VarintType},
		protoreflect.Int32Kind:    {form: formInt32, wire: protowire.VarintType},
		protoreflect.Sint32Kind:   {form: formSint32, wire: protowire.VarintType},
		protoreflect.Uint32Kind:   {form: formBits32, wire: protowire.VarintType},
		protoreflect.Fixed32Kind:  {form: formBits32, wire: protowire.Fixed32Type},
		protoreflect.Sfixed32Kind: {form: formBits32, wire: protowire.Fixed32Type},
		protoreflect.FloatKind:    {form: formBits32, wire: protowire.Fixed32Type},
		protoreflect.Int64Kind:    {form: formBits64, wire: protowire.VarintType},
		protoreflect.Sint64Kind:   {form: formSint64, wire: protowire.VarintType},
		protoreflect.Uint64Kind:   {form: formBits64, wire: protowire.VarintType},
		protoreflect.Fixed64Kind:  {form: formBits64, wire: protowire.Fixed64Type},
		protoreflect.Sfixed64Kind: {form: formBits64, wire: protowire.Fixed64Type},
		protoreflect.DoubleKind:   {form: formBits64, wire: protowire.Fixed64Type},
		protoreflect.StringKind:   {form: formString, wire: protowire.BytesType},
		protoreflect.BytesKind:    {form: formBytes, wire: protowire.BytesType},
	}[d.Kind()]
	f.offset = offset
	f.tag = protowire.EncodeTag(d.Number(), f.wire)
	f.tagSize = protowire.SizeTag(d.Number())
	return f
}

// newMessage returns an empty message, and the address of its struct.
func (l *layout) newMessage() (m proto.Message, p unsafe.Pointer) {
	p = reflect.New(l.structType).UnsafePointer()
	*wordsOf(&m) = words{l.methods, p}
	return m, p
}

// hasOthers reports whether the struct at p may have a field that flat messages do not have.
func (l *layout) hasOthers(p unsafe.Pointer) bool {
	for _, offset := range l.others {
		if *(*uintptr)(unsafe.Add(p, offset)) != 0 {
			return true
		}
	}
	return false
}

// clone returns a copy of the flat message at p.
func (l *layout) clone(p unsafe.Pointer) proto.Message {
	clone, to := l.newMessage()
	for i := range l.fields {
		l.fields[i].copy(to, p)
	}
	return clone
}

// hasValidText reports whether all strings of the flat message at p are UTF-8.
func (l *layout) hasValidText(p unsafe.Pointer) bool {
	for i := range l.fields {
		if f := &l.fields[i]; f.form == formString && !utf8.ValidString(*at[string](p, f)) {
			return false
		}
	}
	return true
}

// at returns the address of a field of the struct at p.
func at[T any](p unsafe.Pointer, f *field) *T { return (*T)(unsafe.Add(p, f.offset)) }

// load returns the number that follows the tag on the wire: the value, or its length. With 0, the field is not encoded.
func (f *field) load(p unsafe.Pointer) uint64 {
	switch f.form {
	case formBool:
		return protowire.EncodeBool(*at[bool](p, f))
	case formInt32:
		return uint64(*at[int32](p, f))
	case formSint32:
		return protowire.EncodeZigZag(int64(*at[int32](p, f)))
	case formBits32:
		return uint64(*at[uint32](p, f))
	case formSint64:
		return protowire.EncodeZigZag(*at[int64](p, f))
	case formString:
		return uint64(len(*at[string](p, f)))
	case formBytes:
		return uint64(len(*at[[]byte](p, f)))
	}
	return *at[uint64](p, f)
}

// store is the reverse of load for a number.
func (f *field) store(p unsafe.Pointer, v uint64) {
	switch f.form {
	case formBool:
		*at[bool](p, f) = protowire.DecodeBool(v)
	case formInt32, formBits32:
		*at[uint32](p, f) = uint32(v)
	case formSint32:
		*at[int32](p, f) = int32(protowire.DecodeZigZag(v & math.MaxUint32))
	case formSint64:
		*at[int64](p, f) = protowire.DecodeZigZag(v)
	default:
		*at[uint64](p, f) = v
	}
}

// copy copies the field into an empty struct.
func (f *field) copy(to, from unsafe.Pointer) {
	switch f.form {
	case formBool:
		copyValue[bool](f, to, from)
	case formInt32, formSint32, formBits32:
		copyValue[uint32](f, to, from)
	case formSint64, formBits64:
		copyValue[uint64](f, to, from)
	case formString:
		copyValue[string](f, to, from)
	case formBytes:
		*at[[]byte](to, f) = cloneBytes(*at[[]byte](from, f))
	}
}

func copyValue[T any](f *field, to, from unsafe.Pointer) { *at[T](to, f) = *at[T](from, f) }

// cloneBytes returns nil for no bytes. It is cheaper than bytes.Clone.
func cloneBytes(b []byte) []byte {
	if len(b) == 0 {
		return nil
	}
	clone := make([]byte, len(b))
	copy(clone, b)
	return clone
}

func (f *field) appendNumber(b []byte, v uint64) []byte {
	switch f.wire {
	case protowire.Fixed32Type:
		return protowire.AppendFixed32(b, uint32(v))
	case protowire.Fixed64Type:
		return protowire.AppendFixed64(b, v)
	}
	return protowire.AppendVarint(b, v)
}

// consume sets the field of the struct at p if b begins with a valid value of it, and returns the number of bytes that it has read.
func (f *field) consume(p unsafe.Pointer, b []byte) int {
	tag, tagSize := protowire.ConsumeVarint(b)
	if tagSize < 0 || tag != f.tag {
		return 0
	}

	var size int
	if f.wire == protowire.BytesType {
		size = f.consumeBytes(p, b[tagSize:])
	} else {
		size = f.consumeNumber(p, b[tagSize:])
	}
	if size < 0 {
		return 0
	}
	return tagSize + size
}

// consumeBytes and consumeNumber return the size of the value, which is negative if that is invalid.
func (f *field) consumeBytes(p unsafe.Pointer, b []byte) int {
	v, size := protowire.ConsumeBytes(b)
	switch {
	case f.form == formBytes:
		*at[[]byte](p, f) = cloneBytes(v)
	case utf8.Valid(v):
		*at[string](p, f) = string(v)
	default:
		return -1
	}
	return size
}

func (f *field) consumeNumber(p unsafe.Pointer, b []byte) (size int) {
	var v uint64
	switch f.wire {
	case protowire.Fixed32Type:
		var bits uint32
		bits, size = protowire.ConsumeFixed32(b)
		v = uint64(bits)
	case protowire.Fixed64Type:
		v, size = protowire.ConsumeFixed64(b)
	default:
		v, size = protowire.ConsumeVarint(b)
	}
	f.store(p, v)
	return size
}
