package link_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/link"
)

// transfer passes a request through a stream. It returns what arrives, and what generated code reads on the wire.
func transfer(t *testing.T, e *link.Encoder, d *link.Decoder, r link.Request) (*link.Request, *linkv1.Request) {
	t.Helper()
	f := link.Frame{Request: &r}
	encoded, err := e.Encode(nil, &f)
	if err != nil {
		t.Fatal(err)
	}
	b := e.Append(nil, &f, &encoded)
	if len(b) > encoded.MaxSize() {
		t.Fatalf("appended %d bytes, MaxSize said %d", len(b), encoded.MaxSize())
	}

	got, err := read(d, b)
	if err != nil || !proto.Equal(toProto(got), toProto(f)) {
		t.Fatalf("got %+v, %v; want %+v", got.Request, err, r)
	}
	var wire linkv1.Batch
	if err := proto.Unmarshal(b, &wire); err != nil {
		t.Fatal(err)
	}
	return got.Request, wire.Requests[0]
}

// TestAddressesArriveUnchanged changes one field at a time. It has more addresses than numbers, and some that can get none.
func TestAddressesArriveUnchanged(t *testing.T) {
	g := generator{rand.New(rand.NewPCG(9, 10))}
	encoder := link.NewEncoder(0, true)
	decoder := link.NewDecoder(0)
	r := link.Request{ID: math.MaxUint64, Kind: "kind", Method: "Method", Key: "key"}
	changes := []func(){
		func() { r.Kind = fmt.Sprint("kind", g.IntN(3)) },
		func() { r.Method = fmt.Sprint("M", g.IntN(3), "d") },
		func() { r.Key = fmt.Sprint("key", g.IntN(2*link.MaxAddresses)) },
		func() { r.Key = strings.Repeat("k", 250*g.IntN(4)) },
		func() { r.Shard = uint32(g.number()) },
		func() { r.Epoch = g.number() },
		func() { r.Level = guarantee.Level(g.IntN(4)) },
		func() { r.OneWay = !r.OneWay },
	}

	short := 0
	for range 1500 {
		changes[g.IntN(len(changes))]()
		for range 1 + g.IntN(4) {
			if _, wire := transfer(t, encoder, decoder, r); wire.Address != 0 && wire.Key == "" {
				short++
			}
		}
	}
	if short < 500 {
		t.Errorf("only %d requests had a number in place of their address", short)
	}
}

func TestOnlyRepeatedAddressesGetNumbers(t *testing.T) {
	encoder := link.NewEncoder(0, true)
	decoder := link.NewDecoder(0)
	r := link.Request{Kind: "kind", Method: "Method", Shard: 1, Epoch: 1, OneWay: true}
	for i := range 100 {
		r.Key = fmt.Sprint("key", i)
		if _, wire := transfer(t, encoder, decoder, r); wire.Address != 0 {
			t.Fatalf("the first request to %s has a number", r.Key)
		}
	}

	second, _ := transfer(t, encoder, decoder, r)
	memo := second.Memo
	third, wire := transfer(t, encoder, decoder, r)
	if wire.Address == 0 || !proto.Equal(wire, &linkv1.Request{Address: wire.Address}) {
		t.Errorf("the third request is %v, want only a number", wire)
	}
	if memo == nil || third.Memo != memo {
		t.Error("the third request does not have the Memo of its route")
	}
}

// BenchmarkAddresses encodes and decodes one-way calls to few and to many actors.
func BenchmarkAddresses(b *testing.B) {
	for _, actors := range []int{64, 100_000} {
		keys := make([]string, actors)
		for i := range keys {
			keys[i] = fmt.Sprint("account-", i)
		}
		b.Run(fmt.Sprint("actors=", actors), benchmarkStream(link.NewEncoder(0, true), keys))
	}
}

func benchmarkStream(encoder *link.Encoder, keys []string) func(*testing.B) {
	decoder := link.NewDecoder(0)
	f := link.Frame{Request: &link.Request{
		Kind: "bank.v1.Account", Method: "Deposit", Shard: 777, Epoch: 1 << 60, OneWay: true, Timeout: time.Minute,
		Envelope: link.Envelope{Level: guarantee.AtMostOnce}, Payload: make([]byte, 32),
	}}
	return func(b *testing.B) {
		scratch := make([]byte, link.UsualSize)
		var batch []byte
		for b.Loop() {
			f.Request.ID++
			f.Request.Key = keys[f.Request.ID%uint64(len(keys))]
			encoded, _ := encoder.Encode(scratch, &f)
			batch = encoder.Append(batch[:0], &f, &encoded)
			if _, err := read(decoder, batch); err != nil {
				b.Fatal(err)
			}
		}
	}
}
