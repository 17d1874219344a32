// Package stepresult encodes the results of the steps of processes, so that they come back as they were returned.
//
// The plain form is the encoding of a proto message, or JSON. All versions read it, so Encode prefers it. But it loses much:
// nil messages, oneofs inside of structs, the types in an interface, unexported fields. So Encode reads it back, and uses the
// exact form if the value has changed. Versions without the exact form refuse it, because it is neither a message nor JSON.
//
// In both forms, pointers come back as pointers to copies. Locks, monotonic clock readings and fields with the tag json:"-"
// are no part of a result.
package stepresult

import (
	"bytes"
	"encoding/json"
	"fmt"
	"reflect"

	"google.golang.org/protobuf/proto"
)

// exactPrefix begins the exact form. No message and no JSON begins with 0. The second byte is the version.
const exactPrefix = "\x00\x01"

// Encode returns the bytes from which Decode gets the value back. If there are none, the error names the part of the value
// that cannot be stored, and says what to do.
func Encode[T any](value T) ([]byte, error) { return encode(reflect.ValueOf(&value).Elem()) }

// Decode returns the value that Encode has encoded. It returns an error if the bytes show that they are from another type.
// Added fields or removed ones are no error. Both in one struct are, because that is how a renamed field looks.
func Decode[T any](b []byte) (value T, err error) {
	err = decode(b, reflect.ValueOf(&value).Elem())
	return value, err
}

// EncodeValue is Encode for a value whose type is known only at run time.
func EncodeValue(v reflect.Value) ([]byte, error) { return encode(addressable(v)) }

// DecodeValue is Decode for such a type.
func DecodeValue(b []byte, t reflect.Type) (reflect.Value, error) {
	v := reflect.New(t).Elem()
	return v, decode(b, v)
}

// Same reports whether two values of one type are equal in all that a result keeps.
func Same(was, back reflect.Value) bool { return same(addressable(was), addressable(back)) }

func encode(v reflect.Value) ([]byte, error) {
	plain, fromPlain, readable := tryPlain(v, marshalJSON)
	if !readable && bytes.ContainsAny(plain, "<>&") { // see checkJSON
		plain, fromPlain, readable = tryPlain(v, marshalEscaped)
	}
	if readable && same(v, fromPlain) {
		return plain, nil
	}
	tree, refused := new(writer).write(v)
	if refused != nil {
		return nil, refused
	}
	exact := tree.append([]byte(exactPrefix))
	fromExact := reflect.New(v.Type()).Elem()
	if err := decode(exact, fromExact); err != nil {
		return nil, err
	}
	if readable && same(fromExact, fromPlain) { // the exact form keeps no more
		return plain, nil
	}
	return exact, nil
}

func decode(b []byte, v reflect.Value) error {
	b, exact := bytes.CutPrefix(b, []byte(exactPrefix))
	if !exact {
		if err := decodePlain(b, v); err != nil || isGenerated(v.Type()) {
			return err
		}
		return checkJSON(b, v)
	}
	tree, rest, ok := parseNode(b, 0)
	if !ok || len(rest) > 0 {
		return errDamaged
	}
	if refused := new(reader).read(tree, v); refused != nil {
		return refused
	}
	return nil
}

// tryPlain returns the plain form of a value, and what comes back from it.
func tryPlain(v reflect.Value, toJSON func(reflect.Value) ([]byte, error)) (b []byte, back reflect.Value, readable bool) {
	var err error
	if isGenerated(v.Type()) {
		b, err = proto.Marshal(v.Interface().(proto.Message))
	} else {
		b, err = toJSON(v)
	}
	back = reflect.New(v.Type()).Elem()
	return b, back, err == nil && decode(b, back) == nil
}

func decodePlain(b []byte, v reflect.Value) error {
	if !isGenerated(v.Type()) {
		return unmarshalJSON(b, v)
	}
	v.Set(reflect.New(v.Type().Elem()))
	m := v.Interface().(proto.Message)
	if err := proto.Unmarshal(b, m); err != nil {
		return err
	}
	return checkMessage(b, m.ProtoReflect())
}

// marshalJSON leaves <, > and & as they are. Their escapes have six bytes each, so HTML would have three times its size.
func marshalJSON(v reflect.Value) (b []byte, err error) {
	defer recoverAsError(&err)
	var out bytes.Buffer
	encoder := json.NewEncoder(&out)
	encoder.SetEscapeHTML(false)
	err = encoder.Encode(v.Interface())
	return bytes.TrimSuffix(out.Bytes(), []byte("\n")), err
}

// marshalEscaped returns JSON in which <, > and & are escaped.
func marshalEscaped(v reflect.Value) (b []byte, err error) {
	defer recoverAsError(&err)
	return json.Marshal(v.Interface())
}

func unmarshalJSON(b []byte, v reflect.Value) (err error) {
	defer recoverAsError(&err)
	return json.Unmarshal(b, v.Addr().Interface())
}

// recoverAsError makes an error of a panic in a method of the result. For example, a nil embedded pointer panics in MarshalJSON.
func recoverAsError(err *error) {
	if cause := recover(); cause != nil {
		*err = fmt.Errorf("a method of the result panicked: %v", cause)
	}
}
