package rpc

import (
	"fmt"
	"strconv"
	"unicode/utf8"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/state"
)

// MaxKey is the maximum length of an actor's key in bytes.
const MaxKey = 512

// CheckKey refuses keys that are empty, too long or not UTF-8.
func CheckKey(kind, key string) *Failure {
	switch {
	case key == "":
		return Refuse(connect.CodeInvalidArgument, "the actor key for %s is empty: every actor needs a key of 1 to %d bytes",
			kind, MaxKey).Exceeds(cajunv1.Limit_LIMIT_KEY)
	case len(key) > MaxKey:
		return Refuse(connect.CodeInvalidArgument,
			"the actor key for %s has %d bytes, at most %d are allowed: use a hash of it",
			kind, len(key), MaxKey).Exceeds(cajunv1.Limit_LIMIT_KEY)
	case !utf8.ValidString(key):
		return Refuse(connect.CodeInvalidArgument, "the actor key for %s is not UTF-8: encode it, for example in base64",
			kind).Exceeds(cajunv1.Limit_LIMIT_KEY)
	}
	return nil
}

// CheckHome refuses a key whose home is empty. option is the option home of the kind, which is empty if its actors have no homes.
func CheckHome(kind, option, key string) *Failure {
	if option == "" || state.HomeOf(key) != "" {
		return nil
	}
	return Refuse(connect.CodeInvalidArgument, "the actor key for %s has no %s before its first slash: write a key such as \"acme/17\"",
		kind, option).Exceeds(cajunv1.Limit_LIMIT_KEY)
}

// CheckKeyField refuses a request whose key field contains another key than the Pid.
func CheckKeyField(spec *Method, key string, req proto.Message) *Failure {
	field := spec.RawKey
	if field == nil {
		if spec.Options.KeyField == 0 {
			return nil
		}
		field = req.ProtoReflect().Descriptor().Fields().ByNumber(spec.Options.KeyField)
	}
	got, has := KeyIn(field, req)
	if !has {
		v, err := keyValue(field, key)
		if err == nil && keyText(field, v) != key {
			err = fmt.Errorf("write it as %s", keyText(field, v)) // the keys "07" and "7" belong to different actors
		}
		if err != nil {
			return Refuse(connect.CodeInvalidArgument, "the key %q of %s does not fit its field %s: %v", key, spec.Path(),
				field.Name(), err)
		}
		return nil
	}
	if got != key {
		return Refuse(connect.CodeInvalidArgument,
			"the field %s of the request names %q, and the Pid names %q: "+
				"leave the field empty or make them equal", field.Name(), got, key)
	}
	return nil
}

// FillKeyField sets the key field of a request, unless the field is set. The runtime must own the
// request.
func FillKeyField(spec *Method, key string, req proto.Message) {
	if spec.Options.KeyField == 0 {
		return
	}
	m := req.ProtoReflect()
	field := m.Descriptor().Fields().ByNumber(spec.Options.KeyField)
	if m.Has(field) {
		return
	}
	if v, err := keyValue(field, key); err == nil {
		m.Set(field, v)
	}
}

// keyText returns the value of a key field as the actor's key.
func keyText(field protoreflect.FieldDescriptor, v protoreflect.Value) string {
	if field.Kind() == protoreflect.EnumKind {
		return strconv.FormatInt(int64(v.Enum()), 10)
	}
	return v.String()
}

// keyValue converts a key to a value of its field.
func keyValue(field protoreflect.FieldDescriptor, key string) (protoreflect.Value, error) {
	switch field.Kind() {
	case protoreflect.Int32Kind, protoreflect.Sint32Kind, protoreflect.Sfixed32Kind:
		v, err := strconv.ParseInt(key, 10, 32)
		return protoreflect.ValueOfInt32(int32(v)), err
	case protoreflect.Int64Kind, protoreflect.Sint64Kind, protoreflect.Sfixed64Kind:
		v, err := strconv.ParseInt(key, 10, 64)
		return protoreflect.ValueOfInt64(v), err
	case protoreflect.Uint32Kind, protoreflect.Fixed32Kind:
		v, err := strconv.ParseUint(key, 10, 32)
		return protoreflect.ValueOfUint32(uint32(v)), err
	case protoreflect.Uint64Kind, protoreflect.Fixed64Kind:
		v, err := strconv.ParseUint(key, 10, 64)
		return protoreflect.ValueOfUint64(v), err
	case protoreflect.EnumKind:
		v, err := strconv.ParseInt(key, 10, 32)
		return protoreflect.ValueOfEnum(protoreflect.EnumNumber(v)), err
	}
	return protoreflect.ValueOfString(key), nil
}
