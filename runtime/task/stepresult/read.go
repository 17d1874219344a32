package stepresult

import (
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/dynamicpb"

	"github.com/cajun-go/cajun/internal/store/stateschema"
)

// A reader converts the exact form to a value.
type reader struct {
	structs
	typeNames
	// zones has the zones that are loaded, because each costs the reading of a file.
	zones map[string]*time.Location
}

func misfit(v reflect.Value) *refusal {
	return refuse("was stored from another type than %v", v.Type())
}

// read sets an addressable zero value.
func (r *reader) read(n node, v reflect.Value) *refusal {
	t := v.Type()
	k := v.Kind()
	switch {
	case n.kind == kindNil && slices.Contains([]reflect.Kind{reflect.Pointer, reflect.Interface, reflect.Slice, reflect.Map,
		reflect.Func, reflect.Chan, reflect.UnsafePointer}, k):
		return nil
	case isType[time.Time](t), isType[*time.Location](t):
		return r.readTime(n, v)
	case k == reflect.Pointer:
		if n.kind == kindPointer && len(n.parts) == 1 {
			n = n.parts[0]
		}
		v.Set(reflect.New(t.Elem()))
		return r.read(n, v.Elem())
	case isMessage(t):
		return readMessage(n, v)
	case n.kind == kindJSON:
		if err := unmarshalJSON([]byte(n.text), v); err != nil {
			return refuse("cannot be read: %v", err)
		}
		return nil
	case n.kind == kindTyped && k == reflect.Interface && len(n.parts) == 2:
		return r.readTyped(n, v)
	case n.kind == kindList && (k == reflect.Slice || (k == reflect.Array && v.Len() == len(n.parts))):
		return r.readList(n, v)
	case n.kind == kindMap && k == reflect.Map && len(n.parts)%2 == 0:
		return r.readMap(n, v)
	case n.kind == kindStruct && k == reflect.Struct && len(n.parts)%2 == 0:
		return r.readStruct(n, v)
	case !readScalar(n, v):
		return misfit(v)
	}
	return nil
}

// readScalar reports whether v has room for the node.
func readScalar(n node, v reflect.Value) bool {
	switch k := v.Kind(); {
	case n.kind == kindBool && k == reflect.Bool:
		v.SetBool(n.text == "true")
	case n.kind == kindString && k == reflect.String:
		v.SetString(n.text)
	case n.kind == kindString && k == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8:
		v.SetBytes([]byte(n.text))
	case n.kind == kindString && k == reflect.Array && v.Type().Elem().Kind() == reflect.Uint8 && v.Len() == len(n.text):
		copy(v.Bytes(), n.text)
	case n.kind == kindInteger && v.CanInt():
		i, err := strconv.ParseInt(n.text, 10, v.Type().Bits())
		v.SetInt(i)
		return err == nil
	case n.kind == kindInteger && v.CanUint():
		u, err := strconv.ParseUint(n.text, 10, v.Type().Bits())
		v.SetUint(u)
		return err == nil
	case n.kind == kindFloat && v.CanFloat():
		f, err := strconv.ParseFloat(n.text, v.Type().Bits())
		v.SetFloat(f)
		return err == nil
	case n.kind == kindComplex && v.CanComplex():
		c, err := strconv.ParseComplex(n.text, v.Type().Bits())
		v.SetComplex(c)
		return err == nil
	default:
		return false
	}
	return true
}

func (r *reader) readTyped(n node, v reflect.Value) *refusal {
	t := r.find(n.parts[0])
	if t == nil || !t.AssignableTo(v.Type()) {
		return misfit(v)
	}
	value := reflect.New(t).Elem()
	refused := r.read(n.parts[1], value)
	v.Set(value)
	return refused
}

func (r *reader) readList(n node, v reflect.Value) *refusal {
	if v.Kind() == reflect.Slice {
		v.Set(reflect.MakeSlice(v.Type(), len(n.parts), len(n.parts)))
	}
	for i, part := range n.parts {
		if refused := r.read(part, v.Index(i)); refused != nil {
			return refused.in("[%d]", i)
		}
	}
	return nil
}

func (r *reader) readMap(n node, v reflect.Value) *refusal {
	v.Set(reflect.MakeMap(v.Type()))
	for pair := range slices.Chunk(n.parts, 2) {
		key := reflect.New(v.Type().Key()).Elem()
		value := reflect.New(v.Type().Elem()).Elem()
		if r.read(pair[0], key) != nil || !key.Comparable() {
			return misfit(v)
		}
		if refused := r.read(pair[1], value); refused != nil {
			return refused.in("[%.40q]", pair[0].text)
		}
		v.SetMapIndex(key, value)
	}
	if v.Len() != len(n.parts)/2 {
		return refuse("has keys that are equal after they are stored: use strings or numbers as keys")
	}
	return nil
}

func (r *reader) readStruct(n node, v reflect.Value) *refusal {
	fields := r.fields(v.Type())
	stored := make(map[string]node, len(n.parts)/2)
	for pair := range slices.Chunk(n.parts, 2) {
		stored[pair[0].text] = pair[1]
	}
	var missing []field
	for _, f := range fields {
		if part, ok := stored[f.key]; !ok {
			missing = append(missing, f)
		} else if refused := r.read(part, f.of(v)); refused != nil {
			return refused.in(".%s", f.name)
		}
		delete(stored, f.key)
	}
	missing = slices.DeleteFunc(missing, func(f field) bool { return f.dropped })
	var lost []string
	for key, part := range stored {
		// As in JSON, the case of a name may change.
		if i := slices.IndexFunc(missing, func(f field) bool { return strings.EqualFold(f.key, key) }); i >= 0 {
			if refused := r.read(part, missing[i].of(v)); refused != nil {
				return refused.in(".%s", missing[i].name)
			}
			missing = slices.Delete(missing, i, i+1)
		} else if !part.isZero() {
			lost = append(lost, key)
		}
	}
	slices.Sort(lost)
	for _, key := range slices.Backward(lost) {
		for _, f := range missing {
			if !f.optional || r.read(stored[key], reflect.New(f.of(v).Type()).Elem()) == nil {
				return perhapsRenamed(key, f.name)
			}
		}
	}
	return nil
}

func readMessage(n node, v reflect.Value) *refusal {
	if isType[dynamicpb.Message](v.Type()) {
		if n.kind != kindDynamic || len(n.parts) != 2 || descriptorOf(n.parts[0].text) == nil {
			return misfit(v)
		}
		v.Set(reflect.ValueOf(dynamicpb.NewMessage(descriptorOf(n.parts[0].text))).Elem())
		n = n.parts[1]
	}
	if n.kind != kindMessage && n.kind != kindMisfit {
		return misfit(v)
	}
	m := messageOf(v)
	err := proto.UnmarshalOptions{AllowPartial: true}.Unmarshal([]byte(n.text), m)
	if err == nil && n.kind == kindMessage {
		err = stateschema.CheckValues([]byte(n.text), m.ProtoReflect().Descriptor())
	}
	if err != nil {
		return refuse("cannot be read: %v", err)
	}
	return nil
}

// readTime sets a time or a zone.
func (r *reader) readTime(n node, v reflect.Value) *refusal {
	var seconds, nanos, offset int64
	integer := func(i int, to *int64) bool { return readScalar(n.parts[i], reflect.ValueOf(to).Elem()) }
	fixed := len(n.parts) == 4
	if n.kind != kindTime || len(n.parts) < 3 || !integer(0, &seconds) || !integer(1, &nanos) || (fixed && !integer(3, &offset)) {
		return misfit(v)
	}
	name := n.parts[2].text
	zone := r.zones[name]
	if fixed {
		zone = time.FixedZone(name, int(offset))
	} else if zone == nil {
		var err error
		if zone, err = time.LoadLocation(name); err != nil {
			return refuse("has a time zone that this node cannot load (%v): import time/tzdata, or return the time in UTC", err)
		}
		if r.zones == nil {
			r.zones = make(map[string]*time.Location)
		}
		r.zones[name] = zone
	}
	if isType[time.Time](v.Type()) {
		v.Set(reflect.ValueOf(time.Unix(seconds, nanos).In(zone)))
	} else {
		v.Set(reflect.ValueOf(zone))
	}
	return nil
}
