package link_test

import (
	"bytes"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/link"
)

func TestCodecAgainstGeneratedCode(t *testing.T) {
	g := generator{rand.New(rand.NewPCG(1, 2))}
	decoder := link.NewDecoder(0)
	for i := range 5000 {
		frame := g.frame()
		want := toProto(frame)
		var got linkv1.Batch
		if err := proto.Unmarshal(encode(t, frame), &got); err != nil {
			t.Fatalf("frame %d: generated code cannot read it: %v", i, err)
		}
		if !proto.Equal(&got, want) {
			t.Fatalf("frame %d: generated code reads\n%v\nwant\n%v", i, &got, want)
		}
		marshalled, err := proto.Marshal(want)
		if err != nil {
			t.Fatal(err)
		}
		decoded, err := read(decoder, marshalled)
		if err != nil {
			t.Fatalf("frame %d: %v", i, err)
		}
		if back := toProto(decoded); !proto.Equal(back, want) {
			t.Fatalf("frame %d: reads\n%v\nwant\n%v", i, back, want)
		}
	}
}

func TestBatchAgainstGeneratedCode(t *testing.T) {
	g := generator{rand.New(rand.NewPCG(3, 4))}
	for range 200 {
		encoder := link.NewEncoder(0, false)
		var want linkv1.Batch
		var encoded []byte
		for range g.IntN(10) {
			frame := g.frame()
			proto.Merge(&want, toProto(frame))
			e, err := encoder.Encode(nil, &frame)
			if err != nil {
				t.Fatal(err)
			}
			before := len(encoded)
			encoded = encoder.Append(encoded, &frame, &e)
			if n := len(encoded) - before; n > e.MaxSize() {
				t.Fatalf("appended %d bytes, MaxSize said %d", n, e.MaxSize())
			}
		}
		var got linkv1.Batch
		if err := proto.Unmarshal(encoded, &got); err != nil || !proto.Equal(&got, &want) {
			t.Fatalf("generated code reads %v, %v\nwant %v", &got, err, &want)
		}
		want.Hello = &linkv1.Hello{Version: 1, Cluster: "c"}
		marshalled, err := proto.Marshal(&want)
		if err != nil {
			t.Fatal(err)
		}
		decoder := link.NewDecoder(0)
		var back linkv1.Batch
		err = link.WalkBatch(marshalled, func(field protowire.Number, content []byte) error {
			if field == link.BatchHello {
				back.Hello = &linkv1.Hello{}
				return proto.Unmarshal(content, back.Hello)
			}
			f, err := decoder.Frame(field, content)
			proto.Merge(&back, toProto(f))
			return err
		})
		if err != nil || !proto.Equal(&back, &want) {
			t.Fatalf("reads %v, %v\nwant %v", &back, err, &want)
		}
	}
}

// TestCodecKnowsEveryField fails if the codec does not write a field of the schema. It sets every scalar and message
// field through the frame, and checks that each field is set in the generated message.
func TestCodecKnowsEveryField(t *testing.T) {
	request := link.Frame{Request: &link.Request{
		ID: 1, Kind: "k", Key: "k", Method: "m", Shard: 1, Epoch: 1, OneWay: true, Repeat: true,
		Envelope: link.Envelope{
			CallID: guarantee.CallID{Session: "s", Sequence: 1, Key: "k"}, Level: 1, Hops: 1, Client: link.Client{Untimed: true, Crowded: true},
			Chain: []string{"c"}, Headers: map[string]string{"a": "b"}, FromStep: true,
		},
		Watermark: 1, OpenBelow: []uint64{1}, Timeout: 1, Payload: []byte{1}, Task: &link.Task{Kind: 1, Name: "n", After: 1, Every: 1, Sequence: 1, Due: 1, Calendar: "c", Apart: true, HoldsMany: true, Awaited: true, Sender: 1, Operation: 1},
		Stream: true, StreamTimeout: 1,
	}}
	response := link.Frame{Response: &link.Response{
		ID: 1, Code: 1, Message: "m", Details: []link.Detail{{Type: "t", Value: []byte{1}}},
		Outcome: guarantee.Answered, Retryable: true, InternalText: true, Replayed: true,
		Redirect: &link.Redirect{Owner: "o", Epoch: 1, Target: "t"}, Payload: []byte{1},
		Part: 1, Last: true, Probe: 1, Final: true, Reason: 1, Causes: []byte{1},
	}}
	progress := link.Frame{Progress: &link.Progress{ID: 1, Received: 1, Consumed: 1, Probe: 1}}
	for _, f := range []link.Frame{request, response, progress, {Cancel: &link.Cancel{ID: 1}}} {
		// The first request defines its route, and the second one its address.
		encoder := link.NewEncoder(0, true)
		var m linkv1.Batch
		for range 2 {
			b, err := tryEncode(encoder, f)
			if err != nil {
				t.Fatal(err)
			}
			if err := (proto.UnmarshalOptions{Merge: true}).Unmarshal(b, &m); err != nil {
				t.Fatal(err)
			}
		}
		var body proto.Message
		switch {
		case f.Request != nil:
			body = m.Requests[0]
			proto.Merge(body, m.Requests[1])
		case f.Response != nil:
			body = m.Responses[0]
		case f.Cancel != nil:
			body = m.Cancels[0]
		case f.Progress != nil:
			body = m.Progress[0]
		}
		declared := body.ProtoReflect().Descriptor().Fields()
		for i := range declared.Len() {
			if !body.ProtoReflect().Has(declared.Get(i)) {
				t.Errorf("%s is not written", declared.Get(i).FullName())
			}
		}
	}
}

func TestOutcomeOnTheWire(t *testing.T) {
	for number, want := range map[uint32]guarantee.Outcome{
		0: guarantee.MaybeExecuted, 1: guarantee.MaybeExecuted, 2: guarantee.NotExecuted,
		3: guarantee.NotCommitted, 4: guarantee.Answered, 5: guarantee.Kept, 6: guarantee.MaybeExecuted, 300: guarantee.MaybeExecuted,
	} {
		b, err := proto.Marshal(&linkv1.Batch{Responses: []*linkv1.Response{{Id: 1, Code: 2, Outcome: number}}})
		if err != nil {
			t.Fatal(err)
		}
		f, err := read(link.NewDecoder(0), b)
		if err != nil || f.Response.Outcome != want {
			t.Errorf("outcome %d reads as %v, %v; want %v", number, f.Response.Outcome, err, want)
		}
	}
}

func TestDecoderAliasesPayloads(t *testing.T) {
	f := link.Frame{Request: &link.Request{ID: 1, Key: "key", Payload: []byte("payload")}}
	b := encode(t, f)
	got, err := read(link.NewDecoder(0), b)
	if err != nil {
		t.Fatal(err)
	}
	for i := range b {
		b[i] = 'x'
	}
	if string(got.Request.Payload) != "xxxxxxx" {
		t.Errorf("the payload was copied: %q", got.Request.Payload)
	}
	if got.Request.Key != "key" {
		t.Errorf("the key changed with the input: %q", got.Request.Key)
	}
}

func TestDecoderStartsAfresh(t *testing.T) {
	g := generator{rand.New(rand.NewPCG(5, 6))}
	decoder := link.NewDecoder(0)
	for range 100 {
		f := g.frame()
		if _, err := read(decoder, encode(t, f)); err != nil {
			t.Fatal(err)
		}
		for _, empty := range []link.Frame{
			{Request: &link.Request{}}, {Response: &link.Response{}}, {Cancel: &link.Cancel{}},
		} {
			got, err := read(decoder, encode(t, empty))
			if err != nil || !proto.Equal(toProto(got), toProto(empty)) {
				t.Fatalf("%v is left from the frame before, %v", toProto(got), err)
			}
		}
	}
}

func TestDecoderSkipsUnknownFields(t *testing.T) {
	unknown := protowire.AppendTag(nil, 1000, protowire.BytesType)
	unknown = protowire.AppendString(unknown, "from the future")
	unknown = protowire.AppendTag(unknown, 1001, protowire.StartGroupType)
	unknown = protowire.AppendTag(unknown, 1002, protowire.Fixed64Type)
	unknown = protowire.AppendFixed64(unknown, 7)
	unknown = protowire.AppendTag(unknown, 1001, protowire.EndGroupType)
	request := append(bytes.Clone(unknown), protowire.AppendVarint(protowire.AppendTag(nil, 1, protowire.VarintType), 9)...)
	request = append(request, unknown...)
	batch := append(bytes.Clone(unknown), protowire.AppendBytes(protowire.AppendTag(nil, 2, protowire.BytesType), request)...)
	got, err := read(link.NewDecoder(0), batch)
	if err != nil || got.Request == nil || got.Request.ID != 9 {
		t.Fatalf("got %+v, %v", got, err)
	}
	if got, err = read(link.NewDecoder(0), unknown); err != nil || got != (link.Frame{}) {
		t.Fatalf("a frame of an unknown kind: %+v, %v", got, err)
	}
}

func TestDecoderRefuses(t *testing.T) {
	tag := func(num protowire.Number, typ protowire.Type) []byte { return protowire.AppendTag(nil, num, typ) }
	body := func(num protowire.Number, fields ...[]byte) []byte {
		return protowire.AppendBytes(tag(num, protowire.BytesType), bytes.Join(fields, nil))
	}
	number := func(num protowire.Number, v uint64) []byte {
		return protowire.AppendVarint(tag(num, protowire.VarintType), v)
	}
	entry := func(num protowire.Number, value string) []byte {
		return protowire.AppendString(tag(num, protowire.BytesType), value)
	}
	repeat := func(n int, b []byte) []byte { return bytes.Repeat(b, n) }
	routes := func(n int) (batch []byte) {
		for i := range n {
			batch = append(batch, body(2, number(3, uint64(i+1)), entry(16, "k"))...)
		}
		return batch
	}
	for name, test := range map[string]struct {
		batch []byte
		want  error
	}{
		"truncated tag":                 {[]byte{0x80}, link.ErrMalformed},
		"truncated length":              {[]byte{0x12, 0x05, 0x08}, link.ErrMalformed},
		"field zero":                    {[]byte{0x00, 0x00}, link.ErrMalformed},
		"field over 29 bits":            {number(protowire.MaxValidNumber+1, 1), link.ErrMalformed},
		"text as ID":                    {body(2, entry(1, "x")), link.ErrMalformed},
		"number as key":                 {body(2, number(4, 5)), link.ErrMalformed},
		"text that is not UTF-8, short": {body(2, entry(4, "\xff")), link.ErrMalformed},
		"text that is not UTF-8, long":  {body(2, entry(4, strings.Repeat("\xff", 100))), link.ErrMalformed},
		"header value not UTF-8":        {body(2, body(13, entry(2, "\xff"))), link.ErrMalformed},
		"shard over 32 bits":            {body(2, number(5, 1<<32)), link.ErrMalformed},
		"code over 32 bits":             {body(3, number(3, math.MaxUint64)), link.ErrMalformed},
		"unknown level":                 {body(2, number(7, 4)), link.ErrMalformed},
		"unknown route":                 {body(2, number(3, 1)), link.ErrMalformed},
		"route out of turn":             {body(2, number(3, 2), entry(16, "k")), link.ErrMalformed},
		"route with new names":          {append(body(2, number(3, 1), entry(16, "k")), body(2, number(3, 1), entry(16, "l"))...), link.ErrMalformed},
		"long route":                    {body(2, number(3, 1), entry(16, strings.Repeat("k", 257))), link.ErrTooLarge},
		"routes":                        {routes(link.MaxRoutes + 1), link.ErrTooLarge},
		"unknown address":               {body(2, number(26, 1)), link.ErrMalformed},
		"addresses":                     {body(2, number(26, link.MaxAddresses+1), entry(4, "k")), link.ErrTooLarge},
		"long address":                  {body(2, number(26, 1), entry(4, strings.Repeat("k", 513))), link.ErrTooLarge},
		"two tasks":                     {body(2, body(21), body(21)), link.ErrMalformed},
		"two redirects":                 {body(3, body(7), body(7)), link.ErrMalformed},
		"unended group":                 {tag(100, protowire.StartGroupType), link.ErrMalformed},
		"payload":                       {body(2, entry(2, strings.Repeat("x", 1001))), link.ErrTooLarge},
		"response payload":              {body(3, entry(2, strings.Repeat("x", 1001))), link.ErrTooLarge},
		"chain":                         {body(2, repeat(link.MaxChain+1, entry(12, "a"))), link.ErrTooLarge},
		"headers":                       {body(2, repeat(link.MaxHeaders+1, body(13))), link.ErrTooLarge},
		"open sequences":                {body(2, repeat(link.MaxOpen+1, number(19, 1))), link.ErrTooLarge},
		"details":                       {body(3, repeat(link.MaxDetails+1, body(6))), link.ErrTooLarge},
		"message":                       {body(3, entry(4, strings.Repeat("x", link.MaxText+1))), link.ErrTooLarge},
		"request overhead":              {body(2, repeat(100, entry(12, strings.Repeat("x", link.MaxText)))), link.ErrTooLarge},
		"response overhead":             {body(3, repeat(20, body(6, entry(2, strings.Repeat("x", link.MaxText))))), link.ErrTooLarge},
	} {
		got, err := read(link.NewDecoder(1000), test.batch)
		if !errors.Is(err, test.want) || got != (link.Frame{}) {
			t.Errorf("%s: got %+v, %v; want %v", name, got, err, test.want)
		}
	}
}

// TestEncodeAgreesWithDecoder checks that Encode accepts exactly the frames that a Decoder with the same limit accepts.
func TestEncodeAgreesWithDecoder(t *testing.T) {
	long := strings.Repeat("x", link.MaxText)
	many := func(n int) []string { return make([]string, n) }
	headers := func(n int) map[string]string {
		all := make(map[string]string)
		for i := range n {
			all[fmt.Sprint(i)] = ""
		}
		return all
	}
	fits := []link.Frame{
		{Request: &link.Request{Key: long, Payload: make([]byte, 1000)}},
		{Request: &link.Request{Envelope: link.Envelope{Chain: many(link.MaxChain), Headers: headers(link.MaxHeaders)}}},
		{Response: &link.Response{Message: long, Details: make([]link.Detail, link.MaxDetails), Payload: make([]byte, 1000)}},
		{Request: &link.Request{Timeout: -1}},
		{Cancel: &link.Cancel{ID: 1}},
	}
	for i, f := range fits {
		b, err := tryEncode(link.NewEncoder(1000, true), f)
		if err != nil {
			t.Errorf("fitting frame %d: %v", i, err)
		}
		if _, err := read(link.NewDecoder(1000), b); err != nil {
			t.Errorf("fitting frame %d does not decode: %v", i, err)
		}
	}
	large := []link.Frame{
		{Request: &link.Request{Payload: make([]byte, 1001)}},
		{Request: &link.Request{Key: long + "x"}},
		{Request: &link.Request{Envelope: link.Envelope{Chain: many(link.MaxChain + 1)}}},
		{Request: &link.Request{Envelope: link.Envelope{Headers: headers(link.MaxHeaders + 1)}}},
		{Request: &link.Request{Envelope: link.Envelope{Chain: []string{long, long, long, long, long, long, long, long, "x"}}}},
		{Response: &link.Response{Payload: make([]byte, 1001)}},
		{Response: &link.Response{Message: long + "x"}},
		{Response: &link.Response{Details: make([]link.Detail, link.MaxDetails+1)}},
		{Response: &link.Response{Details: []link.Detail{{Value: make([]byte, link.MaxOverhead)}}}},
		{Response: &link.Response{Redirect: &link.Redirect{Owner: long + "x"}}},
	}
	for i, f := range large {
		if _, err := tryEncode(link.NewEncoder(1000, true), f); !errors.Is(err, link.ErrTooLarge) {
			t.Errorf("large frame %d: Encode says %v", i, err)
		}
		b, err := proto.Marshal(toProto(f))
		if err != nil {
			t.Fatal(err)
		}
		if _, err := read(link.NewDecoder(1000), b); !errors.Is(err, link.ErrTooLarge) {
			t.Errorf("large frame %d: the decoder says %v", i, err)
		}
	}
	for i, f := range []link.Frame{
		{},
		{Request: &link.Request{}, Cancel: &link.Cancel{}},
		{Request: &link.Request{Envelope: link.Envelope{Headers: map[string]string{"": "\xff"}}}},
		{Response: &link.Response{Message: "\xff"}},
	} {
		if _, err := tryEncode(link.NewEncoder(0, true), f); !errors.Is(err, link.ErrMalformed) {
			t.Errorf("malformed frame %d: Encode says %v", i, err)
		}
	}
}

func FuzzDecoder(f *testing.F) {
	g := generator{rand.New(rand.NewPCG(7, 8))}
	for range 50 {
		encoder := link.NewEncoder(0, true)
		frame := g.frame()
		var batch []byte
		for range 3 { // the third request has the number of its address
			b, err := tryEncode(encoder, frame)
			if err != nil {
				f.Fatal(err)
			}
			batch = append(batch, b...)
		}
		f.Add(batch)
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		decoder := link.NewDecoder(0)
		frames := 0
		err := link.WalkBatch(b, func(field protowire.Number, content []byte) error {
			frame, err := decoder.Frame(field, content)
			if err != nil || frame == (link.Frame{}) {
				return err
			}
			frames++
			want := toProto(frame)
			again, err := read(link.NewDecoder(0), encode(t, frame))
			if err != nil || !proto.Equal(toProto(again), want) {
				t.Fatalf("does not survive a round trip: %v", err)
			}
			return nil
		})
		if err != nil {
			return
		}
		// Generated code must also accept each accepted frame. It may refuse a Hello, which this test does not decode.
		var all linkv1.Batch
		if err := proto.Unmarshal(b, &all); err != nil && all.Hello == nil {
			t.Fatalf("accepted what generated code refuses: %v", err)
		}
		if n := len(all.Requests) + len(all.Responses) + len(all.Cancels) + len(all.Progress); n != frames && all.Hello == nil {
			t.Fatalf("%d frames, generated code reads %d", frames, n)
		}
	})
}

// BenchmarkCodec compares the codec with the code that protoc-gen-go generates. The codec is worth its
// lines as long as it is several times faster.
func BenchmarkCodec(b *testing.B) {
	f := link.Frame{Request: &link.Request{
		ID: 1 << 20, Kind: "bank.v1.Account", Key: "account-1234", Method: "Deposit", Shard: 77, Epoch: 12,
		Envelope:  link.Envelope{Level: guarantee.ExactlyOnce, CallID: guarantee.CallID{Session: "0123456789abcdef", Sequence: 1 << 20}},
		Watermark: 1 << 20, Timeout: time.Second, Payload: make([]byte, 32),
	}}
	b.Run("encode", func(b *testing.B) {
		batch := make([]byte, 0, 1024)
		scratch := make([]byte, 1024)
		encoder := link.NewEncoder(0, true)
		b.ReportAllocs()
		for b.Loop() {
			e, err := encoder.Encode(scratch, &f)
			if err != nil {
				b.Fatal(err)
			}
			batch = encoder.Append(batch[:0], &f, &e)
		}
	})
	b.Run("encode generated", func(b *testing.B) {
		batch := make([]byte, 0, 1024)
		m := toProto(f)
		b.ReportAllocs()
		for b.Loop() {
			batch, _ = proto.MarshalOptions{}.MarshalAppend(batch[:0], m)
		}
	})
	b.Run("decode generated", func(b *testing.B) {
		batch := encode(b, f)
		m := new(linkv1.Batch)
		b.ReportAllocs()
		for b.Loop() {
			if err := proto.Unmarshal(batch, m); err != nil {
				b.Fatal(err)
			}
		}
	})
	b.Run("decode", func(b *testing.B) {
		batch := encode(b, f)
		decoder := link.NewDecoder(0)
		b.ReportAllocs()
		for b.Loop() {
			if _, err := read(decoder, batch); err != nil {
				b.Fatal(err)
			}
		}
	})
}
