package exportfile

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/base/column"
	"github.com/cajun-go/cajun/internal/commit/collection"
	"github.com/cajun-go/cajun/state"
)

// This file gives the actors of a file other keys, and finds what still has the old ones.

// renaming replaces a home, or the key of one actor.
type renaming struct {
	from, to string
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
	from, to := cmp.Or(of.GetName(), of.GetKey()), as.GetKey()
	if of.GetOption() != "" {
		to, of.Name = as.GetName(), as.GetName()
	} else {
		of.Key = to
	}
	if from != to {
		r.as = &renaming{from, to, make(map[protoreflect.MessageDescriptor]protoreflect.FieldDescriptor)}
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
	if r.findOldKeys(request); !r.isInside(receiver, key) {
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
		f, options := request.Fields().Get(i), new(descriptorpb.FieldOptions)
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

// hasOldKey reports whether a text is an old key, or has one as a part of a path or a URL, such as Customer/acme/17 or ?tenant=acme.
func (as *renaming) hasOldKey(text string) bool {
	for start := 0; ; start++ {
		at := strings.Index(text[start:], as.from)
		if at < 0 {
			return false
		}
		start += at
		end := start + len(as.from)
		if (start == 0 || strings.Contains("/:=", text[start-1:start])) && (end == len(text) || strings.Contains("/:?&#", text[end:end+1])) {
			return true
		}
	}
}

// isIn reports whether JSON or an encoded message seems to have an old key.
func (as *renaming) isIn(encoded []byte) bool {
	for rest, from := encoded, []byte(as.from); ; rest = rest[1:] {
		at := bytes.Index(rest, from)
		if at < 0 {
			return false
		}
		rest = rest[at:]
		behind := rest[len(from):]
		if before := len(encoded) - len(rest); len(behind) == 0 || behind[0] == '/' || behind[0] == '"' || before > 0 && int(encoded[before-1]) == len(from) {
			return true
		}
	}
}

// findOldKeys notes the fields of a message that have old keys. m may be nil.
func (r *Reader) findOldKeys(m protoreflect.Message) { r.findInMessage(m, false) }

// findInMessage is findOldKeys. The notes have no examples from a hidden message.
func (r *Reader) findInMessage(m protoreflect.Message, isHidden bool) {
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
				r.findInValue(f, key.Value(), isHidden)
				r.findInValue(f, v, isHidden)
				return true
			})
		case f.IsList():
			for n, list := 0, m.Get(f).List(); n < list.Len(); n++ {
				r.findInValue(f, list.Get(n), isHidden)
			}
		default:
			r.findInValue(f, m.Get(f), isHidden)
		}
	}
}

func (r *Reader) findInValue(f protoreflect.FieldDescriptor, v protoreflect.Value, isHidden bool) {
	switch value := v.Interface().(type) {
	case protoreflect.Message:
		r.findInMessage(value, isHidden || column.IsHidden(f))
	case int32, int64, uint32, uint64: // the field with the key of an actor can be an integer
		if v.String() == r.as.from && !strings.HasPrefix(string(f.FullName()), "cajun.") && !strings.HasPrefix(string(f.FullName()), "google.protobuf.") {
			r.note(&r.summary.Unchanged, "numbers that equal the old key in "+string(f.FullName()), "")
		}
	case []byte:
		if r.as.isIn(value) {
			r.note(&r.summary.Unchanged, "old keys in "+string(f.FullName()), "")
		}
	case string:
		if f.FullName() == "cajun.history.v1.Entry.call_id" { // it names a call of the past, and nothing reads it
			return
		} else if f.ContainingMessage().FullName() == "cajun.history.v1.Change" && r.as.isIn([]byte(value)) {
			r.note(&r.summary.Unchanged, "old keys in the history", "")
		} else if r.as.hasOldKey(value) && (isHidden || column.IsHidden(f)) {
			r.note(&r.summary.Unchanged, "old keys in "+string(f.FullName()), "")
		} else if r.as.hasOldKey(value) {
			r.note(&r.summary.Unchanged, "old keys in "+string(f.FullName()), value)
		}
	}
}

// findOldKeysInTask notes the parts of a task whose types are unknown.
func (r *Reader) findOldKeysInTask(t *statev1.StoredTask) {
	if r.as == nil {
		return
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
