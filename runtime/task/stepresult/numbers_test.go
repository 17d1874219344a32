package stepresult

import (
	"reflect"
	"slices"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"
)

func TestNumbersFindOtherKind(t *testing.T) {
	type Cents struct{ Price int64 }
	type list struct {
		Next  *list
		Price float64
	}
	for name, c := range map[string]struct {
		stored, read any
		was          string
	}{
		"whole":      {int64(0), 0.0, "an integer"},
		"back":       {float32(0), uint8(0), "a float"},
		"pointer":    {new(int), 0.0, "an integer"},
		"duration":   {time.Second, 0.0, "an integer"},
		"list":       {[]Cents{}, []*struct{ PRICE float64 }{}, "an integer at [].price"},
		"map":        {map[string]int{}, map[string]float64{}, "an integer at []"},
		"embedded":   {struct{ *Cents }{}, list{}, "an integer at .price"},
		"unexported": {struct{ n int }{}, struct{ n float64 }{}, "an integer at .n"},
		"message":    {[]*wrapperspb.Int64Value{}, []*wrapperspb.DoubleValue{}, "an integer at [].value"},
		"tag": {Cents{}, struct {
			Euros float64 `json:"price"`
		}{}, "an integer at .price"},

		"wider":       {int32(0), uint64(0), ""},
		"added field": {Cents{}, struct{ Price, Count int }{}, ""},
		"added float": {struct{ Count int }{}, list{}, ""},
		"interface":   {[]int{}, []any{}, ""},
		"hidden field": {struct {
			Cents
			Price float64
		}{}, list{}, ""},
	} {
		stored := NumbersIn(reflect.TypeOf(c.stored)).Stored()
		if was, _ := NumbersIn(reflect.TypeOf(c.read)).FindOther(stored); was != c.was {
			t.Errorf("%s: it finds %q, want %q", name, was, c.was)
		}
	}
}

func TestStoredNumbers(t *testing.T) {
	for _, none := range []any{"", time.Time{}, new(wrapperspb.Int64Value)} {
		if stored := NumbersIn(reflect.TypeOf(none)).Stored(); stored != nil {
			t.Errorf("a %T stores %v", none, stored)
		}
	}
	if stored := NumbersIn(reflect.TypeFor[[]float64]()).Stored(); !slices.Equal(stored.GetFloats(), []uint32{0x0d4cbb29}) {
		t.Errorf("the hash of a path has changed: %v", stored)
	}

	wide := reflect.TypeFor[int]()
	for range 5 {
		wide = reflect.StructOf([]reflect.StructField{{Name: "A", Type: wide}, {Name: "B", Type: wide}, {Name: "C", Type: wide}})
	}
	if n := len(NumbersIn(wide).Stored().GetIntegers()); n != maxNumbers {
		t.Errorf("a wide type stores %d numbers", n)
	}
}
