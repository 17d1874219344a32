package link_test

import (
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/protowire"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/link"
)

// generator generates random frames. Each field is zero with probability 1/2.
type generator struct{ *rand.Rand }

func (g generator) number() uint64 {
	if g.IntN(2) == 0 {
		return 0
	}
	return g.Uint64() >> g.IntN(64)
}

func (g generator) text() string {
	if g.IntN(2) == 0 {
		return ""
	}
	alphabet := []string{"a", "Z", "/", ".", "0", "ä", "界", "\x00"}
	var b strings.Builder
	for range g.IntN(100) {
		b.WriteString(alphabet[g.IntN(len(alphabet))])
	}
	return b.String()
}

func (g generator) data() []byte {
	if g.IntN(2) == 0 {
		return nil
	}
	b := make([]byte, 1+g.IntN(300))
	for i := range b {
		b[i] = byte(g.Uint32())
	}
	return b
}

func (g generator) flag() bool { return g.IntN(2) == 0 }

func (g generator) frame() link.Frame {
	switch g.IntN(4) {
	case 0:
		r := &link.Request{
			ID: g.number(), Kind: g.text(), Key: g.text(), Method: g.text(),
			Shard: uint32(g.number()), Epoch: g.number(),
			Envelope: link.Envelope{
				Level: guarantee.Level(g.IntN(4)), Hops: uint32(g.number()), Client: link.Client{Untimed: g.flag(), Crowded: g.flag()},
				CallID: guarantee.CallID{Session: g.text(), Sequence: g.number(), Key: g.text()}, FromStep: g.flag(),
			},
			OneWay: g.flag(), Repeat: g.flag(),
			Watermark: g.number(), Timeout: time.Duration(g.number()), Payload: g.data(),
			Stream: g.flag(), StreamTimeout: time.Duration(g.number()),
		}
		if g.flag() {
			r.Task = &link.Task{Kind: link.TaskKind(g.IntN(8)), Name: g.text(), After: time.Duration(g.number()), Every: time.Duration(g.number()), Sequence: g.number(), Due: int64(g.number()), Calendar: g.text(), Apart: g.IntN(2) == 0, HoldsMany: g.IntN(2) == 0, Awaited: g.IntN(2) == 0, Sender: g.number(), Operation: uint32(g.number())}
		}
		for range g.IntN(4) {
			r.Chain = append(r.Chain, g.text())
		}
		for range g.IntN(4) {
			r.OpenBelow = append(r.OpenBelow, g.number())
		}
		for range g.IntN(4) {
			if r.Headers == nil {
				r.Headers = make(map[string]string)
			}
			r.Headers[g.text()] = g.text()
		}
		return link.Frame{Request: r}
	case 1:
		r := &link.Response{
			ID: g.number(), Code: uint32(g.number()), Reason: uint32(g.number()), Causes: g.data(), Message: g.text(),
			Outcome:   guarantee.Outcome(g.IntN(4)),
			Retryable: g.flag(), InternalText: g.flag(), Replayed: g.flag(), Payload: g.data(), Part: g.number(), Last: g.flag(), Probe: g.number(), Final: g.flag(),
		}
		for range g.IntN(4) {
			r.Details = append(r.Details, link.Detail{Type: g.text(), Value: g.data()})
		}
		if g.flag() {
			r.Redirect = &link.Redirect{Owner: g.text(), Epoch: g.number(), Target: g.text()}
		}
		return link.Frame{Response: r}
	case 2:
		return link.Frame{Progress: &link.Progress{ID: g.number(), Received: g.number(), Consumed: g.number(), Probe: g.number()}}
	}
	return link.Frame{Cancel: &link.Cancel{ID: g.number()}}
}

// encode returns a batch that contains the frame.
func encode(t testing.TB, f link.Frame) []byte {
	t.Helper()
	b, err := tryEncode(link.NewEncoder(0, false), f)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func tryEncode(e *link.Encoder, f link.Frame) ([]byte, error) {
	encoded, err := e.Encode(nil, &f)
	if err != nil {
		return nil, err
	}
	return e.Append(nil, &f, &encoded), nil
}

// read returns the last frame of a batch, or no frame and an error.
func read(d *link.Decoder, batch []byte) (last link.Frame, err error) {
	if err := eachFrame(d, batch, func(f link.Frame) { last = f }); err != nil {
		return link.Frame{}, err
	}
	return last, nil
}

func eachFrame(d *link.Decoder, batch []byte, visit func(link.Frame)) error {
	return link.WalkBatch(batch, func(field protowire.Number, content []byte) error {
		f, err := d.Frame(field, content)
		if err == nil {
			visit(f)
		}
		return err
	})
}

// toProto returns a batch with f as a generated message. It does not share code with the codec, because it is used to
// test the codec.
func toProto(f link.Frame) *linkv1.Batch {
	switch {
	case f.Request != nil:
		r := f.Request
		m := &linkv1.Request{
			Id: r.ID, Kind: r.Kind, Key: r.Key, Method: r.Method, Shard: r.Shard, Epoch: r.Epoch,
			Level: uint32(r.Level), OneWay: r.OneWay, CallSession: r.CallID.Session,
			CallSequence: r.CallID.Sequence, CallKey: r.CallID.Key, Watermark: r.Watermark,
			TimeoutNanos: int64(r.Timeout), Chain: r.Chain, Payload: r.Payload, Repeat: r.Repeat,
			Hops: r.Hops, OpenBelow: r.OpenBelow, Untimed: r.Client.Untimed, Crowded: r.Client.Crowded, FromStep: r.FromStep,
			Headers: r.Headers, Stream: r.Stream, StreamTimeoutNanos: int64(r.StreamTimeout),
		}
		if e := r.Task; e != nil {
			m.Task = &linkv1.Task{Kind: linkv1.Task_Kind(e.Kind), Name: e.Name, AfterNanos: int64(e.After), EveryNanos: int64(e.Every), Sequence: e.Sequence, DueNanos: e.Due, Calendar: e.Calendar, Apart: e.Apart, HoldsMany: e.HoldsMany, Awaited: e.Awaited, Sender: e.Sender, Operation: e.Operation}
		}
		return &linkv1.Batch{Requests: []*linkv1.Request{m}}
	case f.Response != nil:
		r := f.Response
		m := &linkv1.Response{
			Id: r.ID, Code: r.Code, Reason: r.Reason, Causes: r.Causes, Message: r.Message, Payload: r.Payload,
			Retryable: r.Retryable, InternalText: r.InternalText, Replayed: r.Replayed, Part: r.Part, Last: r.Last, Probe: r.Probe, Final: r.Final,
		}
		numbers := map[guarantee.Outcome]uint32{
			guarantee.MaybeExecuted: 1, guarantee.NotExecuted: 2,
			guarantee.NotCommitted: 3, guarantee.Answered: 4,
		}
		if r.Code != 0 || r.Outcome != guarantee.MaybeExecuted {
			m.Outcome = numbers[r.Outcome]
		}
		for _, d := range r.Details {
			m.Details = append(m.Details, &linkv1.Detail{Type: d.Type, Value: d.Value})
		}
		if r.Redirect != nil {
			m.Redirect = &linkv1.Redirect{
				Owner: r.Redirect.Owner, Epoch: r.Redirect.Epoch, Target: r.Redirect.Target,
			}
		}
		return &linkv1.Batch{Responses: []*linkv1.Response{m}}
	case f.Progress != nil:
		p := f.Progress
		return &linkv1.Batch{Progress: []*linkv1.Progress{{Id: p.ID, Received: p.Received, Consumed: p.Consumed, Probe: p.Probe}}}
	case f.Cancel != nil:
		return &linkv1.Batch{Cancels: []*linkv1.Cancel{{Id: f.Cancel.ID}}}
	}
	return &linkv1.Batch{}
}
