package link_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/link"
)

// TestNamesOfMethodsTravelOnce also uses more methods than can get a number, and names that are too long for a number.
func TestNamesOfMethodsTravelOnce(t *testing.T) {
	methods := []string{"", strings.Repeat("long", 100)}
	for i := range link.MaxRoutes + 50 {
		methods = append(methods, fmt.Sprint("Method", i))
	}
	encoder := link.NewEncoder(0, true)
	decoder := link.NewDecoder(0)
	for round := range 3 {
		named := 0
		for _, method := range methods {
			b, err := tryEncode(encoder, link.Frame{Request: &link.Request{Kind: "kind", Method: method, Key: "key"}})
			if err != nil {
				t.Fatal(err)
			}
			got, err := read(decoder, b)
			if err != nil || got.Request.Kind != "kind" || got.Request.Method != method {
				t.Fatalf("round %d: got %+v, %v; want method %q", round, got.Request, err, method)
			}
			var plain linkv1.Batch
			if err := proto.Unmarshal(b, &plain); err != nil {
				t.Fatal(err)
			}
			if plain.Requests[0].Kind != "" {
				named++
			}
		}
		want := len(methods)
		if round > 0 {
			want -= link.MaxRoutes
		}
		if named != want {
			t.Errorf("round %d: %d requests with names, want %d", round, named, want)
		}
	}
}

// TestFirstRequestsAtOnce encodes the first requests of two senders to a method before it appends either of them.
func TestFirstRequestsAtOnce(t *testing.T) {
	encoder := link.NewEncoder(0, true)
	frame := func(id uint64, method string) (*link.Frame, link.Encoded) {
		f := &link.Frame{Request: &link.Request{ID: id, Kind: "kind", Method: method}}
		encoded, err := encoder.Encode(nil, f)
		if err != nil {
			t.Fatal(err)
		}
		return f, encoded
	}
	one, encodedOne := frame(1, "A")
	two, encodedTwo := frame(2, "A")
	batch := encoder.Append(nil, two, &encodedTwo)
	batch = encoder.Append(batch, one, &encodedOne)
	for id, method := range []string{"A", "B", "C", "B"} {
		f, encoded := frame(uint64(id+3), method)
		batch = encoder.Append(batch, f, &encoded)
	}
	var got []string
	err := eachFrame(link.NewDecoder(0), batch, func(f link.Frame) {
		got = append(got, fmt.Sprint(f.Request.ID, f.Request.Method))
	})
	if want := []string{"2A", "1A", "3A", "4B", "5C", "6B"}; err != nil || !slices.Equal(got, want) {
		t.Errorf("read %v, %v; want %v", got, err, want)
	}
}
