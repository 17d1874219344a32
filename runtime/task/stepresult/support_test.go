package stepresult

import (
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"
)

// dump writes all of a value that a process can see. It shares no code with the comparison of the package.
func dump(v reflect.Value) string {
	c := reflect.New(v.Type()).Elem()
	c.Set(v)
	switch x := c.Addr().Interface().(type) {
	case *time.Time:
		return fmt.Sprint(x.Round(0), x.Location(), x.AddDate(0, 6, 0).Unix())
	case **time.Location:
		return fmt.Sprint(*x == nil, *x)
	case proto.Message:
		if v.NumField() > 0 && !v.Type().Field(0).Anonymous {
			b, err := proto.MarshalOptions{Deterministic: true}.Marshal(x)
			return fmt.Sprintf("%s %q %v", x.ProtoReflect().Descriptor().FullName(), b, err)
		}
	}
	var parts []string
	switch k := v.Kind(); {
	case k == reflect.Struct:
		for f, value := range c.Fields() {
			if f.Tag.Get("json") != "-" {
				parts = append(parts, f.Name+":"+dump(reflect.NewAt(f.Type, value.Addr().UnsafePointer()).Elem()))
			}
		}
	case k < reflect.Array || k == reflect.String:
		return fmt.Sprintf("%#v", v)
	case k != reflect.Array && v.IsNil():
		return "nil"
	case k == reflect.Pointer, k == reflect.Interface:
		return fmt.Sprintf("%v(%s)", v.Elem().Type(), dump(v.Elem()))
	case k == reflect.Func, k == reflect.Chan:
		return "no data"
	default:
		for key, value := range c.Seq2() {
			parts = append(parts, dump(key)+":"+dump(value))
		}
		slices.Sort(parts)
	}
	return "{" + strings.Join(parts, " ") + "}"
}

// oldEncode is how v0.3.0 encodes results.
func oldEncode(v reflect.Value) ([]byte, error) {
	if m, ok := v.Interface().(proto.Message); ok {
		return proto.Marshal(m)
	}
	return json.Marshal(v.Interface())
}

// oldDecode is how v0.3.0 decodes them.
func oldDecode(t reflect.Type, b []byte) (v reflect.Value, err error) {
	defer recoverAsError(&err)
	v = reflect.New(t).Elem()
	if m, ok := v.Interface().(proto.Message); ok {
		m = m.ProtoReflect().New().Interface()
		v.Set(reflect.ValueOf(m))
		return v, proto.Unmarshal(b, m)
	}
	return v, json.Unmarshal(b, v.Addr().Interface())
}
