package exportfile

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/state"
)

// This file gives the actors of a file other keys, and finds what still has the old ones.

// renaming replaces a home, or the key of one actor.
type renaming struct {
	from, to string
	// old has the names that the copy should not use any more: from, and the home of an actor that moves to another one.
	old []string
	// keyFields has the field with the actor's key, or nil, for each request.
	keyFields map[protoreflect.MessageDescriptor]protoreflect.FieldDescriptor
}

func (r *Reader) rename(as *adminv1.Selection) error {
	of := r.selection
	switch {
	case of.GetOption() != "":
		if as.GetOption() != of.GetOption() || as.GetName() == "" || state.HomeOf(as.GetName()) != as.GetName() {
			return fmt.Errorf("the file has a home, so --as needs another one, such as %s/copy", of.GetOption())
		}
	case of.GetKey() == "":
		return errors.New("the file has whole kinds, and --as is only for a home or an actor")
	case as.GetKey() == "" || slices.ContainsFunc(as.GetKinds(), func(k string) bool { return r.kinds.target(k).Identity != of.GetKinds()[0] }):
		return fmt.Errorf("the file has an actor, so --as needs another one of its kind, such as %s/copy", of.GetKinds()[0])
	}
	from := cmp.Or(of.GetName(), of.GetKey())
	to := as.GetKey()
	if of.GetOption() != "" {
		to, of.Name = as.GetName(), as.GetName()
	} else {
		of.Key = to
	}
	if from != to {
		r.as = &renaming{from, to, []string{from}, make(map[protoreflect.MessageDescriptor]protoreflect.FieldDescriptor)}
		if home := state.HomeOf(from); home != "" && home != from && home != state.HomeOf(to) {
			r.as.old = append(r.as.old, home)
		}
	}
	return nil
}

// newKey returns the key in the target of an actor in the selection.
func (r *Reader) newKey(key string) string {
	if r.as == nil {
		return key
	}
	return r.as.to + key[len(r.as.from):]
}

// renamed returns the key in the target of an actor that a task refers to.
func (r *Reader) renamed(p *pair, key string) (string, error) {
	switch {
	case r.as == nil || key == "":
		return key, nil
	case r.isInside(p, key):
		return r.newKey(key), checkKey(p.Home, r.newKey(key))
	}
	r.note(&r.summary.Unchanged, "references of stored work to actors outside of the file", strings.TrimPrefix(p.Identity+"/"+key, "/"))
	return key, nil
}

func (r *Reader) renameReceivers(m *statev1.Message, receiver *pair) (err error) {
	m.Key, err = r.renamed(receiver, m.GetKey())
	for i := 0; i < len(m.GetAudience().GetKeys()) && err == nil; i++ {
		m.Audience.Keys[i], err = r.renamed(receiver, m.Audience.Keys[i])
	}
	return err
}

// renameInRequest changes the field with the actor's key.
func (r *Reader) renameInRequest(encoded []byte, request protoreflect.Message, receiver *pair) (_ []byte, err error) {
	f := r.as.keyField(request.Descriptor())
	if f == nil || !request.Has(f) {
		r.findOldKeys(request)
		return encoded, nil
	}
	old := request.Get(f)
	key := old.String()
	if f.Enum() != nil {
		key = strconv.Itoa(int(old.Enum()))
	}
	request.Clear(f)
	r.findOldKeys(request)
	if !r.isInside(receiver, key) {
		return encoded, nil
	}
	value, ok := keyValue(f, r.newKey(key))
	if !ok {
		return nil, fmt.Errorf("the field %s of the request cannot have the new key", f.FullName())
	}
	request.Set(f, value)
	return encode(request.Interface())
}

// keyField returns the field of a request with the option (cajun.v1.key), or nil.
func (as *renaming) keyField(request protoreflect.MessageDescriptor) protoreflect.FieldDescriptor {
	found, isKnown := as.keyFields[request]
	for i := 0; !isKnown && i < request.Fields().Len(); i++ {
		f := request.Fields().Get(i)
		options := new(descriptorpb.FieldOptions)
		encoded, _ := encode(f.Options()) // they may be dynamic, and GetExtension needs generated ones
		if proto.Unmarshal(encoded, options) == nil && proto.GetExtension(options, cajunv1.E_Key).(bool) {
			found = f
		}
	}
	as.keyFields[request] = found
	return found
}

// keyValue returns the value of a field that has exactly this key.
func keyValue(f protoreflect.FieldDescriptor, key string) (v protoreflect.Value, ok bool) {
	signed, _ := strconv.ParseInt(key, 10, 64)
	unsigned, _ := strconv.ParseUint(key, 10, 64)
	switch f.Default().Interface().(type) {
	case string:
		v = protoreflect.ValueOfString(key)
	case int32:
		v = protoreflect.ValueOfInt32(int32(signed))
	case int64:
		v = protoreflect.ValueOfInt64(signed)
	case uint32:
		v = protoreflect.ValueOfUint32(uint32(unsigned))
	case uint64:
		v = protoreflect.ValueOfUint64(unsigned)
	case protoreflect.EnumNumber:
		v = protoreflect.ValueOfEnum(protoreflect.EnumNumber(signed))
	default:
		return v, false
	}
	return v, v.String() == key
}

// noteIDs notes work whose IDs contain the key of its actor.
func (r *Reader) noteIDs(sort Sort) {
	switch {
	case r.as == nil:
	case sort == Process:
		r.note(&r.summary.Unchanged, "processes, whose steps get other idempotency keys under the new key", "")
	case sort == Timer:
		r.note(&r.summary.Unchanged, "timers, whose calls get other IDs under the new key", "")
	}
}

// hasOldKey reports whether a text has an old name as a part of its own.
func (as *renaming) hasOldKey(text string) bool {
	return slices.ContainsFunc(as.old, func(name string) bool { return hasPart(text, name) })
}

// hasPart reports whether a text is a name, or has it between punctuation, as Customer/acme/17, ?tenant=acme and invoice-acme-7 have acme.
func hasPart(text, name string) bool {
	isWord := func(c rune) bool { return unicode.IsLetter(c) || unicode.IsDigit(c) || unicode.IsSpace(c) }
	for start := 0; ; start++ {
		at := strings.Index(text[start:], name)
		if at < 0 {
			return false
		}
		start += at
		before, _ := utf8.DecodeLastRuneInString(text[:start])
		behind, _ := utf8.DecodeRuneInString(text[start+len(name):])
		if !isWord(before) && !isWord(behind) {
			return true
		}
	}
}

// isIn reports whether JSON or an encoded message seems to have an old name.
func (as *renaming) isIn(encoded []byte) bool {
	return slices.ContainsFunc(as.old, func(name string) bool { return hasEncoded(encoded, []byte(name)) })
}

func hasEncoded(encoded, from []byte) bool {
	for rest := encoded; ; rest = rest[1:] {
		at := bytes.Index(rest, from)
		if at < 0 {
			return false
		}
		rest = rest[at:]
		behind := rest[len(from):]
		if before := len(encoded) - len(rest); len(behind) == 0 || behind[0] == '/' || behind[0] == '"' || (before > 0 && int(encoded[before-1]) == len(from)) {
			return true
		}
	}
}

// findOldKeys notes the fields of a message that have old keys. m may be nil.
func (r *Reader) findOldKeys(m protoreflect.Message) { r.findInMessage(m, place{}) }

// place is where a value is.
type place struct {
	// field is the innermost one that does not belong to a type of protobuf itself, such as Struct.
	field string
	// isHidden is true if notes must have no example of the value.
	isHidden bool
}

func (at place) within(f protoreflect.FieldDescriptor) place {
	if at.field == "" || f.ParentFile().Package() != "google.protobuf" {
		at.field = string(f.FullName())
	}
	at.isHidden = at.isHidden || column.IsHidden(f)
	return at
}

// findInMessage is findOldKeys for a message at a place.
func (r *Reader) findInMessage(m protoreflect.Message, at place) {
	if r.as == nil || m == nil {
		return
	}
	if r.as.isIn(m.GetUnknown()) {
		r.note(&r.summary.Unchanged, "old keys in unknown fields of "+string(m.Descriptor().FullName()), "")
	}
	for i, fields := 0, m.Descriptor().Fields(); i < fields.Len(); i++ {
		switch f := fields.Get(i); {
		case !m.Has(f):
		case f.IsMap():
			m.Get(f).Map().Range(func(key protoreflect.MapKey, v protoreflect.Value) bool {
				r.findInValue(f, key.Value(), at.within(f))
				r.findInValue(f, v, at.within(f))
				return true
			})
		case f.IsList():
			for n, list := 0, m.Get(f).List(); n < list.Len(); n++ {
				r.findInValue(f, list.Get(n), at.within(f))
			}
		default:
			r.findInValue(f, m.Get(f), at.within(f))
		}
	}
}

func (r *Reader) findInValue(f protoreflect.FieldDescriptor, v protoreflect.Value, at place) {
	switch value := v.Interface().(type) {
	case protoreflect.Message:
		r.findInMessage(value, at)
	case int32, int64, uint32, uint64: // the field with the key of an actor can be an integer
		in := f.ContainingMessage().FullName()
		isTime := in == column.Timestamp || in == column.Duration
		if slices.Contains(r.as.old, v.String()) && !strings.HasPrefix(at.field, "cajun.") && !isTime {
			r.note(&r.summary.Unchanged, "numbers that equal the old key in "+at.field, "")
		}
	case []byte:
		if r.as.isIn(value) {
			r.note(&r.summary.Unchanged, "old keys in "+at.field, "")
		}
	case string:
		if f.FullName() == "cajun.history.v1.Entry.call_id" { // it names a call of the past, and nothing reads it
			return
		} else if f.ContainingMessage().FullName() == "cajun.history.v1.Change" && r.as.isIn([]byte(value)) {
			r.note(&r.summary.Unchanged, "old keys in the history", "")
		} else if r.as.hasOldKey(value) && at.isHidden {
			r.note(&r.summary.Unchanged, "old keys in "+at.field, "")
		} else if r.as.hasOldKey(value) {
			r.note(&r.summary.Unchanged, "old keys in "+at.field, value)
		}
	}
}

// findOldKeysInTask notes the parts of a task whose types are unknown. name is that of a timer or a step.
func (r *Reader) findOldKeysInTask(name string, t *statev1.StoredTask) {
	if r.as == nil {
		return
	}
	if r.as.hasOldKey(name) {
		r.note(&r.summary.Unchanged, "old keys in the names of timers or steps", "")
	}

	results := [][]byte{t.GetStep().GetValue()}
	for _, answer := range t.GetAnswers() {
		results = append(results, answer.GetPayload())
	}
	for _, result := range results {
		if r.as.isIn(result) {
			r.note(&r.summary.Unchanged, "old keys in the results of steps", "")
		}
	}
	for _, payload := range append(results, t.GetMessage().GetPayload()) {
		if _, isApart := collection.ValueIn(payload); isApart {
			r.note(&r.summary.Unchanged, "large requests and results, which may have old keys", "")
		}
	}
	for name, value := range t.GetMessage().GetHeaders() {
		if r.as.hasOldKey(value) {
			r.note(&r.summary.Unchanged, "old keys in the header "+name, "")
		}
	}
}
