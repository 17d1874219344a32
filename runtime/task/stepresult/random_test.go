package stepresult

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"reflect"
	"regexp"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/structpb"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun/internal/test/support/seed"
)

type maker struct {
	*rand.Rand
	samples []any
	// unstorable is true if the value may have a part that must be refused.
	unstorable bool
}

func pick[T any](m *maker, from ...T) T { return from[m.IntN(len(from))] }

func (m *maker) newType(depth int) reflect.Type {
	switch m.IntN(3 + 7*min(depth, 1)) {
	case 0, 1:
		return reflect.TypeOf(pick(m, m.samples...))
	case 2:
		return pick(m, reflect.TypeFor[any](), reflect.TypeFor[any](), reflect.TypeFor[proto.Message](), reflect.TypeFor[error]())
	case 3:
		return reflect.PointerTo(m.newType(depth - 1))
	case 4:
		return reflect.SliceOf(m.newType(depth - 1))
	case 5:
		return reflect.ArrayOf(m.IntN(3), m.newType(depth-1))
	case 6:
		return reflect.MapOf(reflect.TypeOf(pick[any](m, "", "", int64(0), false, point{})), m.newType(depth-1))
	}
	fields := make([]reflect.StructField, m.IntN(4))
	for i := range fields {
		fields[i] = reflect.StructField{Name: fmt.Sprint("F", i), Type: m.newType(depth - 1), Tag: pick[reflect.StructTag](m, "", "", "",
			`json:"a"`, `json:"A"`, `json:"F0"`, `json:"-"`, `json:"-,"`, `json:",omitempty"`, `json:",omitzero"`, `json:",string"`)}
		if m.IntN(6) == 0 {
			fields[i].Name, fields[i].PkgPath = fmt.Sprint("f", i), "shop"
		}
	}
	return reflect.StructOf(fields)
}

func (m *maker) fill(v reflect.Value, depth int) {
	var fitting []any
	for _, s := range m.samples {
		if reflect.TypeOf(s).AssignableTo(v.Type()) {
			fitting = append(fitting, s)
		}
	}
	switch k := v.Kind(); {
	case m.IntN(6) == 0:
	case v.Type() == reflect.TypeFor[error]():
		m.unstorable = true
		v.Set(reflect.ValueOf(errors.New("no")))
	case v.Type() == reflect.TypeFor[any]() && depth > 0 && m.IntN(3) == 0:
		inner := reflect.New(m.newType(1)).Elem()
		m.fill(inner, depth-1)
		v.Set(inner)
		m.unstorable = true
	case len(fitting) > 0:
		v.Set(reflect.ValueOf(pick(m, fitting...)))
		m.unstorable = m.unstorable || (k == reflect.Interface && v.Elem().Type() == reflect.TypeFor[point]())
	case k == reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		m.fill(v.Elem(), depth)
	case k == reflect.Struct:
		for f, value := range v.Fields() {
			m.fill(reflect.NewAt(f.Type, value.Addr().UnsafePointer()).Elem(), depth)
		}
	case k == reflect.Map:
		v.Set(reflect.MakeMap(v.Type()))
		for range m.IntN(3) {
			key := reflect.New(v.Type().Key()).Elem()
			value := reflect.New(v.Type().Elem()).Elem()
			m.fill(key, depth)
			m.fill(value, depth)
			v.SetMapIndex(key, value)
		}
	default:
		if n := m.IntN(3); k == reflect.Slice {
			v.Set(reflect.MakeSlice(v.Type(), n, n))
		}
		for i := range v.Len() {
			m.fill(v.Index(i), depth)
		}
	}
}

// TestRandomResults checks for random types and values that they come back equal, or are refused for a reason. If they came back
// equal with v0.3.0, their bytes are the same but for the escapes of HTML, and it reads them. Otherwise, it cannot read them.
func TestRandomResults(t *testing.T) {
	samples := []any{true, false, "", "a<b", "\xff\x00", 1, int8(-128), int64(math.MaxInt64), int64(7), uint8(200), uint64(math.MaxUint64),
		float32(0.1), 1.5, 1e300, math.NaN(), math.Inf(-1), math.Copysign(0, -1), 1 + 2i, []byte{}, []byte{0, 255}, point{1, 2},
		json.RawMessage(`{"a":1}`), json.RawMessage(`[ 1 ]`), json.Number("12345678901234567890"), time.Second,
		time.Unix(1e9, 5).UTC(), time.Unix(1e12, 0).UTC(), time.Unix(1e9, 0).In(berlin(t)), time.Unix(0, 0).In(time.FixedZone("X", 61)),
		wrapperspb.Int64(math.MaxInt64), new(wrapperspb.Int64Value), (*wrapperspb.Int64Value)(nil), structpb.NewStringValue("a"), withUnknown()}
	counts := make(map[string]int)
	escape := regexp.MustCompile(`\\+u003c`)
	for seed := range seed.Range(t, 10_000) {
		m := &maker{Rand: rand.New(rand.NewPCG(seed, 0)), samples: samples}
		v := reflect.New(m.newType(3)).Elem()
		m.fill(v, 2)
		want := dump(v)
		old, oldErr := oldEncode(v)
		oldBack, err := oldDecode(v.Type(), old)
		wasRight := oldErr == nil && err == nil && dump(oldBack) == want
		b, err := encode(v)
		if err != nil {
			counts["refused"]++
			if wasRight || !m.unstorable || !strings.HasPrefix(err.Error(), "result") {
				t.Fatalf("seed %d: %s is refused: %v", seed, want, err)
			}
			continue
		}
		back := reflect.New(v.Type()).Elem()
		if err := decode(b, back); err != nil || dump(back) != want || dump(v) != want {
			t.Fatalf("seed %d: %v\n%s comes back as\n%s: %v", seed, v.Type(), want, dump(back), err)
		}
		oldBack, err = oldDecode(v.Type(), b)
		if (wasRight && (!bytes.Equal(b, escape.ReplaceAll(old, []byte("<"))) || err != nil || dump(oldBack) != want)) || (!wasRight && err == nil) {
			t.Fatalf("seed %d: %s has the bytes %q, and had %q", seed, want, b, old)
		}
		counts[fmt.Sprint("plain: ", wasRight)]++
	}
	if min(counts["refused"], counts["plain: true"], counts["plain: false"]) < 500 {
		t.Errorf("the values are too much alike: %v", counts)
	}
}
