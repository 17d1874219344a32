package link

import (
	"fmt"
	"math"
	"unicode/utf8"

	"google.golang.org/protobuf/encoding/protowire"

	"github.com/cajun-go/cajun/guarantee"
)

// fields iterates over the fields of an encoded message. After next has returned true, the other methods return the value
// of the field. An error is stored in err and ends the iteration.
//
// The frequent methods are short enough to be inlined, so their errors are values that are formatted later.
type fields struct {
	data []byte
	end  int // of the current field in data
	num  protowire.Number
	typ  protowire.Type
	// value is the number in the field, or the length of its content.
	value uint64
	err   error
}

// next reads a whole field. Known tags have one or two bytes, and most numbers and lengths one.
func (in *fields) next() bool {
	if in.end >= len(in.data) || in.err != nil {
		return false
	}
	b := in.data
	at := in.end

	switch tag := b[at]; {
	case tag >= 1<<3 && tag < 0x80:
		in.num = protowire.Number(tag >> 3)
		in.typ = protowire.Type(tag & 7)
		at++
	case tag >= 0x80 && at+1 < len(b) && b[at+1] > 0 && b[at+1] < 0x80:
		in.num = protowire.Number(tag>>3&0xf) | protowire.Number(b[at+1])<<4
		in.typ = protowire.Type(tag & 7)
		at += 2
	default:
		at += in.longTag(b[at:])
		if in.err != nil {
			return false
		}
	}

	size := 1
	switch {
	case in.typ != protowire.VarintType && in.typ != protowire.BytesType:
		size = protowire.ConsumeFieldValue(in.num, in.typ, b[at:])
	case at < len(b) && b[at] < 0x80:
		in.value = uint64(b[at])
	default:
		in.value, size = protowire.ConsumeVarint(b[at:])
	}
	if size < 0 {
		in.fail(protowire.ParseError(size).Error())
		return false
	}
	at += size

	if in.typ == protowire.BytesType {
		if in.value > uint64(len(b)-at) {
			in.fail("a field is longer than its message")
			return false
		}
		at += int(in.value)
	}
	in.end = at
	return true
}

// longTag reads the tag at the start of b, and returns its size.
func (in *fields) longTag(b []byte) (size int) {
	in.num, in.typ, size = protowire.ConsumeTag(b)
	switch {
	case size < 0:
		in.fail(protowire.ParseError(size).Error())
	case in.num > protowire.MaxValidNumber:
		in.fail("a field number over the limit of protobuf")
	}
	return size
}

func (in *fields) fail(problem string) {
	if in.err == nil {
		in.err = fmt.Errorf("%w: %s", ErrMalformed, problem)
	}
}

func (in *fields) limit(what string, n, limit int) {
	if n > limit && in.err == nil {
		in.err = tooLargeError{what, n, limit}
	}
}

// fieldError is ErrMalformed for the value of a field.
type fieldError struct {
	num     protowire.Number
	problem string
}

func (e fieldError) Error() string {
	return fmt.Sprintf("%v: field %d %s", ErrMalformed, e.num, e.problem)
}
func (e fieldError) Unwrap() error { return ErrMalformed }

func (in *fields) uint64() uint64 {
	if in.typ != protowire.VarintType {
		in.err = fieldError{in.num, "is no number"}
	}
	return in.value
}

func (in *fields) uint32() uint32 {
	v := in.uint64()
	if v > math.MaxUint32 {
		in.err = fieldError{in.num, "is over 32 bits"}
	}
	return uint32(v)
}

// packed appends repeated numbers to list. It accepts the packed and the unpacked form.
func (in *fields) packed(list []uint64, what string, limit int) []uint64 {
	if in.typ == protowire.VarintType {
		list = append(list, in.value)
		in.limit(what, len(list), limit)
		return list
	}

	for b := in.bytes(); len(b) > 0 && in.err == nil; {
		v, size := protowire.ConsumeVarint(b)
		if size < 0 {
			in.fail(protowire.ParseError(size).Error())
			break
		}
		b = b[size:]
		list = append(list, v)
		in.limit(what, len(list), limit)
	}
	return list
}

func (in *fields) bool() bool { return protowire.DecodeBool(in.uint64()) }

// level refuses unknown delivery levels, because a call must not run with a weaker guarantee than its caller has
// requested.
func (in *fields) level() guarantee.Level {
	v := in.uint64()
	if v > uint64(guarantee.ExactlyOnce) {
		in.fail(fmt.Sprintf("%d is no delivery level", v))
		return guarantee.Unspecified
	}
	return guarantee.Level(v)
}

// outcome reads an outcome. An unknown value becomes MaybeExecuted, which promises nothing.
func (in *fields) outcome() guarantee.Outcome {
	v := in.uint64()
	if v == 0 || v > uint64(guarantee.Kept)+1 {
		return guarantee.MaybeExecuted
	}
	return guarantee.Outcome(v - 1)
}

// bytes returns a slice of the input, or nil after an error.
func (in *fields) bytes() []byte {
	if in.typ != protowire.BytesType {
		in.err = fieldError{in.num, "has no length"}
		return nil
	}
	return in.data[in.end-int(in.value) : in.end : in.end]
}

// nested returns the fields of the message in the current field.
func (in *fields) nested() fields {
	content := in.bytes()
	return fields{data: content, err: in.err}
}

func (in *fields) text() string { return in.textOf(in.bytes()) }

// textOf checks the value of the current field, and returns a copy. It returns "" after an error.
func (in *fields) textOf(v []byte) string {
	in.limit("bytes of text", len(v), MaxText)
	if in.err == nil && !utf8.Valid(v) {
		in.err = fieldError{in.num, "is not UTF-8"}
	}
	if in.err != nil {
		return ""
	}
	return string(v)
}
