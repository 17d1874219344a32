package link

import (
	"fmt"
	"strings"
	"testing"
)

// content returns the encoded request of a frame without its ID and its payload.
func content(t *testing.T, f *Frame) []byte {
	t.Helper()
	encoder := NewEncoder(0, false)
	e, err := encoder.Encode(nil, f)
	if err != nil {
		t.Fatal(err)
	}
	return encoder.appendAddress(e.rest, f.Request)
}

func TestInternerIsBounded(t *testing.T) {
	d := NewDecoder(0)
	for i := range 10_000 {
		long := strings.Repeat("l", internMax+1)
		f := Frame{Request: &Request{Key: fmt.Sprintf("key-%d", i), Kind: long}}
		got, err := d.Frame(batchRequests, content(t, &f))
		if err != nil || got.Request.Key != f.Request.Key || got.Request.Kind != long {
			t.Fatalf("%d: %+v, %v", i, got.Request, err)
		}
	}
	if len(d.names.slots) != internSlots {
		t.Errorf("%d slots", len(d.names.slots))
	}
	for _, s := range d.names.slots {
		if len(s) > internMax {
			t.Errorf("a string of %d bytes is kept", len(s))
		}
	}
}

func TestInternerSparesAllocations(t *testing.T) {
	d := NewDecoder(0)
	// The test uses only one text. The seed of the hash is random, so two texts could get the same slot.
	f := Frame{Request: &Request{ID: 1, Kind: "bank.v1.Account", Payload: []byte{1}}}
	b := content(t, &f)
	if n := testing.AllocsPerRun(100, func() {
		if _, err := d.Frame(batchRequests, b); err != nil {
			t.Fatal(err)
		}
	}); n != 0 {
		t.Errorf("%v allocations", n)
	}
}
