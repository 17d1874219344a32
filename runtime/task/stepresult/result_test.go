package stepresult

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"math/big"
	"net/netip"
	"net/url"
	"os"
	"reflect"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"
	_ "time/tzdata"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/types/dynamicpb"
	"google.golang.org/protobuf/types/known/durationpb"
	"google.golang.org/protobuf/types/known/structpb"
	"google.golang.org/protobuf/types/known/timestamppb"
	"google.golang.org/protobuf/types/known/wrapperspb"
)

type (
	point   struct{ X, Y int }
	receipt struct{ id string }
	cached  struct {
		ID    string
		mu    sync.Mutex
		once  sync.Once
		cache map[string]int
	}
	chain struct{ Next *chain }
	// rounded loses cents in its methods.
	rounded struct{ cents int }
	// level can only write itself.
	level int
	// decimal has several forms of one number.
	decimal struct{ digits, zeros int }
	// event finds the type in its interface again, and carries a dropped field.
	event struct {
		Place any
		Count int `json:"-"`
	}
	// lazy has a function as its cache.
	lazy struct {
		text  string
		upper func() string
	}
	// reply remembers the JSON from which it was read, as the types of SDKs do.
	reply struct {
		ID  string
		Raw string `json:"-"`
	}
)

func (r rounded) MarshalText() ([]byte, error) { return fmt.Append(nil, r.cents/100), nil }
func (r *rounded) UnmarshalText(b []byte) error {
	n, err := strconv.Atoi(string(b))
	r.cents = n * 100
	return err
}

func (level) MarshalText() ([]byte, error) { return []byte("high"), nil }

func (d decimal) value() int                   { return d.digits * int(math.Pow10(d.zeros)) }
func (d decimal) Equal(other decimal) bool     { return d.value() == other.value() }
func (d decimal) MarshalJSON() ([]byte, error) { return json.Marshal(d.value()) }
func (d *decimal) UnmarshalJSON(b []byte) error {
	return json.Unmarshal(b, &d.digits)
}

func (e event) MarshalJSON() ([]byte, error) { return json.Marshal([]int{e.Place.(point).X, e.Count}) }
func (e *event) UnmarshalJSON(b []byte) error {
	var n [2]int
	err := json.Unmarshal(b, &n)
	e.Place, e.Count = point{X: n[0]}, n[1]
	return err
}

func (l lazy) MarshalText() ([]byte, error)  { return []byte(l.text), nil }
func (l *lazy) UnmarshalText(b []byte) error { l.text = string(b); return nil }

func (r *reply) UnmarshalJSON(b []byte) error {
	type fields reply
	r.Raw = string(b)
	return json.Unmarshal(b, (*fields)(r))
}

func berlin(t *testing.T) *time.Location {
	t.Helper()
	zone, err := time.LoadLocation("Europe/Berlin")
	if err != nil {
		t.Fatal(err)
	}
	return zone
}

func withUnknown() *timestamppb.Timestamp {
	m := &timestamppb.Timestamp{Seconds: 1}
	m.ProtoReflect().SetUnknown([]byte{9 << 3, 1})
	return m
}

func through[T any](t *testing.T, value T) (back T, b []byte) {
	t.Helper()
	b, err := Encode(value)
	if err == nil {
		back, err = Decode[T](b)
	}
	if err != nil {
		t.Errorf("%T: %v", value, err)
	}
	return back, b
}

// exact checks that a value comes back, and that v0.3.0 refuses its bytes.
func exact[T any](t *testing.T, value T) {
	t.Helper()
	back, b := through(t, value)
	if got, want := dump(reflect.ValueOf(&back)), dump(reflect.ValueOf(&value)); got != want {
		t.Errorf("%s comes back as %s", want, got)
	}
	if _, err := oldDecode(reflect.TypeFor[T](), b); err == nil {
		t.Errorf("%T: the old version reads %q", value, b)
	}
}

// plain checks that a value is stored and read as by v0.3.0.
func plain[T any](t *testing.T, value T) {
	t.Helper()
	back, b := through(t, value)
	old, _ := oldEncode(reflect.ValueOf(&value).Elem())
	oldBack, err := oldDecode(reflect.TypeFor[T](), old)
	if err != nil || !bytes.Equal(b, old) || dump(reflect.ValueOf(&back).Elem()) != dump(oldBack) {
		t.Errorf("%T has the bytes %q, and had %q: %v", value, b, old, err)
	}
}

func refused[T any](t *testing.T, value T, want string) {
	t.Helper()
	if _, err := Encode(value); err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("%T: want %q, got %v", value, want, err)
	}
}

func TestPlainResults(t *testing.T) {
	plain(t, withUnknown())
	plain(t, new(timestamppb.Timestamp))
	plain(t, []*timestamppb.Timestamp{{Seconds: math.MaxInt64}, nil})
	plain(t, map[string]any{"a": 1.5, "b": []any{nil, "c"}})
	plain(t, struct{}{})
	plain[error](t, nil)
	plain[*point](t, nil)
	plain(t, time.Now())
	plain(t, time.Now().In(time.FixedZone("", 19800)))
	plain(t, new(big.Int).Lsh(big.NewInt(1), 200))
	plain(t, big.NewRat(1, 3))
	plain(t, netip.MustParsePrefix("2001:db8::/32"))
	plain(t, regexp.MustCompile("a+"))
	plain(t, url.URL{Scheme: "https", Host: "example.com"})
	plain(t, json.RawMessage(`{"a":1}`))
	plain(t, decimal{15, 2})
	plain(t, rounded{200})
	plain(t, event{point{X: 1}, 2})
	plain(t, lazy{"a", func() string { return "A" }})
	plain(t, reply{"a", `{ "ID": "a" }`})
	plain(t, struct {
		point
		Done func() `json:"-"`
	}{point{1, 2}, func() {}})
	used := &cached{ID: "a"}
	used.once.Do(used.mu.Lock)
	plain(t, used)
}

func TestExactMessages(t *testing.T) {
	oneof := structpb.NewBoolValue(false)
	exact[*structpb.Value](t, nil)
	exact(t, []*timestamppb.Timestamp{withUnknown(), nil, {}})
	exact(t, map[string]*wrapperspb.DoubleValue{"a": wrapperspb.Double(math.NaN())})
	exact[proto.Message](t, oneof)
	exact[proto.Message](t, (*structpb.Value)(nil))
	exact[any](t, []*structpb.Value{oneof})
	exact(t, struct {
		*structpb.Value
		More int
	}{oneof, 1})
	foreign := new(timestamppb.Timestamp) // its sender has another type for the field 1
	foreign.ProtoReflect().SetUnknown([]byte{1<<3 | 2, 0})
	exact(t, foreign)
	dynamic := dynamicpb.NewMessage(oneof.ProtoReflect().Descriptor())
	proto.Merge(dynamic, oneof)
	exact(t, dynamic)
	exact[proto.Message](t, dynamic)
}

func TestExactValues(t *testing.T) {
	exact(t, receipt{"r-1"})
	exact(t, &cached{ID: "a", cache: map[string]int{"b": 1}})
	exact(t, map[string]any{"id": int64(725653563933458433), "n": 1, "at": time.Unix(1, 0).UTC(), "more": map[string][]byte{"a": {1}}})
	exact(t, []float64{math.NaN(), math.Inf(1)})
	exact(t, new(*int))
	exact(t, "\xff")
	exact(t, map[point]bool{{1, 2}: true})
	exact(t, time.Date(10_000, 1, 1, 0, 0, 0, 0, time.Local))
	exact(t, time.Now().In(berlin(t)))
	exact(t, berlin(t))
	exact(t, *big.NewInt(5))
	exact(t, new(big.Float).SetPrec(200).SetInt64(3))
	exact(t, &url.URL{Host: "example.com", User: url.UserPassword("ann", "x")})
	exact(t, json.RawMessage(`{"a": "<"}`))
	exact(t, rounded{250})
	exact(t, level(2))
	exact(t, struct {
		Tags []string `json:",omitempty"`
	}{[]string{}})
	exact(t, struct {
		time.Time // its MarshalJSON writes nothing else
		Note      string
	}{time.Unix(1, 0).UTC(), "a"})
	exact(t, struct{ *time.Time }{})
	type mixed struct {
		Address netip.Addr
		Event   event
		Text    string
	}
	want := mixed{netip.MustParseAddr("fe80::1%a"), event{point{X: 1}, 2}, "\xff"}
	if got, _ := through(t, want); got != want {
		t.Errorf("%v comes back as %v", want, got)
	}
}

func TestRefusedResults(t *testing.T) {
	refused(t, []struct{ Err error }{{}, {errors.New("no")}}, "result[1].Err is an error")
	refused(t, map[string]any{"at": point{}}, `result["at"] is a stepresult.point in an interface`)
	refused(t, struct{ done func() }{func() {}}, "result.done is a func(), which is no data: return a struct")
	refused(t, make(chan int), "result is a chan int")
	refused(t, struct{ Out *os.File }{os.Stdout}, "result.Out is a os.File")
	refused(t, struct{ shared *cached }{new(cached)}, "result.shared is a *stepresult.cached with a lock")
	refused(t, struct{ handle uintptr }{1}, "result.handle is a uintptr")
	refused(t, map[*point]int{{}: 1}, "pointers as keys")
	refused(t, event{Place: point{1, 2}}, "result.Place is a stepresult.point")
	refused(t, wrapperspb.String("\xff"), "is no valid google.protobuf.StringValue")
	refused(t, struct {
		time.Time
		err error
	}{err: errors.New("no")}, "result.err is an error")
	loop := new(chain)
	loop.Next = loop
	refused(t, loop, "result.Next refers to a value that contains it")
	type pair struct{ left, right *pair }
	var wide *pair
	for range 64 {
		wide = &pair{wide, wide}
	}
	refused(t, wide, "too large")
	file, err := protodesc.NewFile(protodesc.ToFileDescriptorProto(durationpb.File_google_protobuf_duration_proto), nil)
	if err != nil {
		t.Fatal(err)
	}
	refused(t, dynamicpb.NewMessage(file.Messages().Get(0)), "descriptor is not registered")
}

// changed checks how a stored value is read as the type New: without an error if want is empty.
func changed[New, Old any](t *testing.T, value Old, want string) New {
	t.Helper()
	_, b := through(t, value)
	got, err := Decode[New](b)
	if (err == nil) != (want == "") || (err != nil && !strings.Contains(err.Error(), want)) {
		t.Errorf("%T as %T: want %q, got %v", value, got, want, err)
	}
	return got
}

func TestChangedTypes(t *testing.T) {
	type one struct{ ID string }
	type two struct{ Id, Note string }
	type renamed struct{ Number string }
	for _, id := range []string{"plain", "exact \xff"} {
		if changed[two](t, one{id}, "").Id != id || changed[*one](t, two{id, "a"}, "").ID != id {
			t.Error("a field is lost")
		}
		changed[struct{}](t, one{id}, "")
		changed[struct {
			Tries int `json:",omitempty"`
		}](t, one{id}, "")
		changed[struct {
			Note string `json:",omitempty"`
		}](t, one{id}, `has the new field "Note"`)
		changed[renamed](t, one{id}, `result lacks the stored field "ID", and has the new field "Number"`)
		changed[[]renamed](t, []one{{id}}, "result[0] lacks")
		changed[map[string]*struct{ Id, Text string }](t, map[string]two{"a": {id, "b"}}, `result["a"] lacks the stored field "Note"`)
		changed[struct{ Id, Text string }](t, two{Id: id}, "") // no value is lost
		changed[struct {
			one
			Text string
		}](t, struct {
			one
			Note string
		}{one{id}, "a"}, `has the new field "Text"`)
		if changed[struct {
			Id   string
			Text string `json:"Note"`
		}](t, two{id, "a"}, "").Text != "a" {
			t.Error("the tag does not find the old field")
		}
		changed[one](t, id, "type")
	}
	changed[one](t, int64(7), "type")
	changed[int8](t, struct{ a int }{1}, "another type")
	changed[struct{ a int8 }](t, struct{ a int }{300}, "result.a was stored from another type")
	changed[point](t, (*point)(nil), "another type")
	changed[*wrapperspb.StringValue](t, 80, "no message")
	changed[*wrapperspb.StringValue](t, wrapperspb.Int64(1), "StringValue, field value = 1: the stored value has another type")
	changed[*wrapperspb.Int32Value](t, wrapperspb.Int64(1<<40), "does not fit")
	changed[*structpb.ListValue](t, wrapperspb.Bytes([]byte{1 << 3, 1, 2 << 3, 1}), "field number_value = 2: the stored value has another type")
	changed[*wrapperspb.Int64Value](t, &durationpb.Duration{Nanos: 1}, "") // the field 2 is removed
	if _, err := Decode[int](nil); err == nil {
		t.Error("a step without a result has a number")
	}
}

// TestStoredBytes reads results that are stored somewhere. Never change the bytes.
func TestStoredBytes(t *testing.T) {
	if got, err := Decode[map[string]any]([]byte(`{"id":725653563933458433}`)); err != nil || got["id"] != 725653563933458433.0 {
		t.Error(got, err)
	}
	if got, err := Decode[receipt]([]byte(`{}`)); err != nil || got != (receipt{}) {
		t.Error(got, err)
	}
	type all struct {
		List []any `json:"l"`
		At   time.Time
		To   **int
		Own  rounded
	}
	want := all{[]any{true, 1.5, 2i, map[string]int8{"a": -1}, wrapperspb.Bool(true)}, time.Unix(1, 2).In(time.FixedZone("X", 3)),
		new(*int), rounded{100}}
	const stored = "\x00\x01S\x08s\x01lL\x05A\x02s\x04boolb\x04trueA\x02s\x07float64f\x031.5A\x02s\x0acomplex128c\x06(0+2i)" +
		"A\x02M\x02s\x06strings\x04int8M\x02s\x01ai\x02-1A\x02P\x01m\x19google.protobuf.BoolValuem\x02\x08\x01" +
		"s\x02AtT\x04i\x011i\x012s\x01Xi\x013s\x02ToP\x01n\x00s\x03Ownj\x03\"1\""
	if got, b := through(t, want); string(b) != stored || dump(reflect.ValueOf(got)) != dump(reflect.ValueOf(want)) {
		t.Errorf("%q is %v", b, got)
	}
	for i := range len(stored) {
		if _, err := Decode[all]([]byte(stored[:i])); err == nil {
			t.Errorf("%d bytes are read", i)
		}
	}
}

// oddTag has a key that package json ignores, so the search for renamed fields refuses its own bytes.
type oddTag struct {
	//lint:ignore SA5008 the test needs this tag
	Page string `json:"a\\b"`
}

func TestHTML(t *testing.T) {
	page := strings.Repeat("<li><b>a</b> &amp; b</li>", 1800)
	type reply struct {
		Page string
		Raw  json.RawMessage
	}
	want := reply{page, json.RawMessage(`"<\u003c"`)}
	back, b := through(t, want)
	old, err := oldDecode(reflect.TypeFor[reply](), b)
	if len(b) > len(page)+40 || !reflect.DeepEqual(back, want) || err != nil || !reflect.DeepEqual(old.Interface(), want) {
		t.Errorf("%d bytes are stored as %d, or have changed: %v", len(page), len(b), err)
	}
	if back, b := through(t, []any{1, page}); len(b) > len(page)+80 || back[1] != page {
		t.Errorf("the exact form has %d bytes", len(b))
	}
	const stored = `{"Page":"\u003cb\u003e\u0026"}`
	if got, err := Decode[reply]([]byte(stored[:len(stored)-1] + `,"Raw":1}`)); err != nil || got.Page != "<b>&" {
		t.Error(got, err)
	}
	odd, _ := json.Marshal(oddTag{"<b>&"}) // the versions of Go make different keys of its tag
	if got, err := Decode[oddTag](odd); err != nil || got.Page != "<b>&" {
		t.Error(got, err)
	}
	plain(t, oddTag{"<b>&"}) // v0.4.0 reads it only with escapes
}

func BenchmarkResult(b *testing.B) {
	type item struct {
		ID    string
		Cents int64
	}
	for _, text := range []string{"plain", "exact\xff"} {
		for _, n := range []int{1, 100, 1000} {
			list := make([]item, n)
			for i := range list {
				list[i] = item{text, int64(i)}
			}
			b.Run(fmt.Sprint(text[:5], n), func(b *testing.B) {
				for b.Loop() {
					stored, _ := Encode(list)
					if _, err := Decode[[]item](stored); err != nil {
						b.Fatal(err)
					}
				}
			})
		}
	}
}
