package engine_test

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/structpb"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// latin1 is text that is not valid UTF-8. cleanText is the same text after the runtime has replaced the invalid
// bytes.
const latin1, cleanText = "no such city: M\xfcnchen", "no such city: M\uFFFDnchen"

// unstorable lists handlers of a counter whose results cannot be stored or sent unchanged. If act is nil, the counter
// itself handles the script.
var unstorable = map[string]struct {
	act  func(context.Context, *cajun.Self) error
	code connect.Code
	says string
	// answered is true if the error comes from the handler.
	answered bool
}{
	"garbled error": {func(context.Context, *cajun.Self) error { return errors.New(latin1) }, connect.CodeUnknown, cleanText, true},
	"garbled connect error": {func(context.Context, *cajun.Self) error {
		return connect.NewError(connect.CodeNotFound, latin1).WithDetail(&connect.ErrorDetail{Type: "a.\xff", Value: []byte{0xff}})
	}, connect.CodeNotFound, cleanText, true},
	"long error": {func(context.Context, *cajun.Self) error {
		return errors.New("too long: " + strings.Repeat("ü", 1<<20))
	}, connect.CodeUnknown, "are left out", true},
	"large details": {func(context.Context, *cajun.Self) error {
		return connect.NewError(connect.CodeAborted, "details").WithDetail(&connect.ErrorDetail{Type: "a.B", Value: make([]byte, 1<<20)})
	}, connect.CodeAborted, "are left out", true},
	"garbled state": {nil, connect.CodeInternal, "state cannot be encoded", false},
	"garbled reply": {nil, connect.CodeInternal, "reply", false},
	"nil":           {nil, connect.CodeInternal, "return an empty message", false},
	"huge":          {nil, connect.CodeResourceExhausted, "send less", false},
	"grow":          {nil, connect.CodeResourceExhausted, "too large", false},
	"many messages": {func(ctx context.Context, self *cajun.Self) error {
		for i := range 20 {
			if err := counterFrom(self, fmt.Sprint("receiver", i)).NoteSure(ctx, &probev1.AddRequest{Amount: 1, Padding: make([]byte, 100<<10)}); err != nil {
				return err
			}
		}
		return nil
	}, connect.CodeResourceExhausted, "too large", false},
}

// TestUnstorableResults checks calls whose results cannot be stored. The call fails at once with one error, and the
// actor answers later calls. A repeat with the same idempotency key gets the same error, also from the next owner.
func TestUnstorableResults(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	ways := map[string]func(context.Context, *cajun.Node, string, *probev1.AddRequest) error{
		"AT_MOST_ONCE": func(ctx context.Context, n *cajun.Node, key string, r *probev1.AddRequest) error {
			_, err := counterFrom(n, key).Add(ctx, r)
			return err
		},
		"AT_LEAST_ONCE": func(ctx context.Context, n *cajun.Node, key string, r *probev1.AddRequest) error {
			_, err := counterFrom(n, key).AddSure(ctx, r)
			return err
		},
		"EXACTLY_ONCE": func(ctx context.Context, n *cajun.Node, key string, r *probev1.AddRequest) error {
			_, err := counterFrom(n, key).AddOnce(ctx, r)
			return err
		},
		"Idempotent": func(ctx context.Context, n *cajun.Node, key string, r *probev1.AddRequest) error {
			_, err := counterFrom(n, key).Add(cajun.WithIdempotencyKey(ctx, "k"), r)
			return err
		},
	}
	for name, m := range unstorable {
		for way, call := range ways {
			for _, calls := range []bool{false, true} { // calls another actor first
				t.Run(fmt.Sprintf("%s/%s/calls=%v", name, way, calls), func(t *testing.T) {
					fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
						a := w.counterOn(0, owner, "a")
						b := w.counterOn(0, 0, "b")
						w.on(name, func(ctx context.Context, self *cajun.Self) error {
							if calls {
								if _, err := counterFrom(self, key(b)).AddOnce(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
									return err
								}
							}
							if m.act != nil {
								return m.act(ctx, self)
							}
							return nil
						})
						want := guarantee.NotCommitted
						if m.answered {
							want = guarantee.Answered
						}
						began := time.Now()
						r := &probev1.AddRequest{Amount: 1, Script: name}
						first := call(testContext(t), w.Node(0), key(a), r)
						wantOutcome(t, first, want, m.says)
						if connect.CodeOf(first) != m.code || !utf8.ValidString(first.Error()) {
							t.Errorf("the error has the wrong code %v, or invalid text: %.200v", connect.CodeOf(first), first)
						}
						if took := time.Since(began); took > time.Second {
							t.Errorf("the call took %v, want at most 1s", took)
						}
						<-time.After(10 * time.Second)
						if n := w.runsOf(key(a)); n != 1 {
							t.Errorf("the handler ran %d times, want 1", n)
						}
						w.sumOf(t, a, 0)
						w.sumOf(t, b, 0)
						if way != "Idempotent" {
							return
						}
						if owner != 0 {
							w.Kill(owner)
						}
						runs := w.runsOf(key(a))
						again := call(testContext(t), w.Node(0), key(a), r)
						if again == nil || again.Error() != first.Error() || cajun.OutcomeOf(again) != want || w.runsOf(key(a)) != runs {
							t.Errorf("the repeated call ran the handler %d times and returned %.200v, want no run and the same error",
								w.runsOf(key(a))-runs, again)
						}
					})
				})
			}
		}
	}
}

// TestUnstorableResultsOfMessages checks messages and timers with such handlers. They become dead letters after the
// attempts that their method declares. The reason is valid text.
func TestUnstorableResultsOfMessages(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	for name, m := range unstorable {
		if name == "nil" || name == "huge" || name == "garbled reply" {
			continue // one-way methods have no reply
		}
		for way, send := range sentBy {
			t.Run(name+" from "+way, func(t *testing.T) {
				fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
					sender := w.counterOn(0, 1, "sender")
					target := w.counterOn(0, owner, "target")
					w.on(name, func(ctx context.Context, self *cajun.Self) error {
						if m.act != nil {
							return m.act(ctx, self)
						}
						return nil
					})
					send(t, w, sender, target, &probev1.AddRequest{Amount: 1, Script: name})
					var letters []cajun.DeadLetter
					for range 72 * 60 {
						if letters = w.deadLetters(t); len(letters) > 0 {
							break
						}
						w.Advance(time.Minute)
					}
					if len(letters) != 1 || !utf8.ValidString(letters[0].Reason) {
						t.Errorf("want one dead letter with valid text, got %.300v", letters)
					}
					if n := w.runsOf(key(target)); n > 5 {
						t.Errorf("the handler ran %d times, want at most 5", n)
					}
					w.wantAnswers(t, target)
				})
			})
		}
	}
}

// TestUnstorableResultsFailNoOtherCalls checks that other calls succeed that share a commit with a call whose result
// cannot be stored.
func TestUnstorableResultsFailNoOtherCalls(t *testing.T) {
	for name, m := range unstorable {
		t.Run(name, func(t *testing.T) {
			fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
				a := w.counterOn(0, owner, "a")
				w.on(name, func(ctx context.Context, self *cajun.Self) error {
					if m.act != nil {
						return m.act(ctx, self)
					}
					return nil
				})
				for range 20 {
					gate := w.hold("wait")
					first := async(func() (*probev1.AddReply, error) { return a.Add(testContext(t), &probev1.AddRequest{Script: "wait"}) })
					receive(t, "the first turn", gate.entered)
					var innocent []<-chan answer[*probev1.AddReply]
					var guilty <-chan answer[*probev1.AddReply]
					for i := range 4 { // the mailbox has room for four calls
						if i == 2 {
							guilty = async(func() (*probev1.AddReply, error) {
								return a.AddOnce(testContext(t), &probev1.AddRequest{Amount: 100, Script: name})
							})
						} else {
							innocent = append(innocent, async(func() (*probev1.AddReply, error) { return a.Add(testContext(t), &probev1.AddRequest{Amount: 1}) }))
						}
						<-time.After(time.Millisecond)
					}
					gate.release()
					for _, c := range append(innocent, first) {
						if r := receive(t, "another call", c); r.err != nil {
							t.Errorf("another call in the same commit failed: %.200v", r.err)
						}
					}
					if r := receive(t, "the call with the result that cannot be stored", guilty); r.err == nil {
						t.Error("the call returned no error although its result cannot be stored")
					}
				}
				w.sumOf(t, a, 60)
			})
		})
	}
}

// TestStreamEventsThatCannotBeSent checks that an invalid event or error ends a stream once, with valid text, on any
// node.
func TestStreamEventsThatCannotBeSent(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		a := w.counterOn(0, owner, "a")
		for name, c := range map[string]struct {
			event *probev1.AddReply
			err   error
			says  string
		}{
			"event": {&probev1.AddReply{ByLabel: map[string]int64{latin1: 1}}, nil, "cannot be encoded"},
			"nil":   {nil, nil, "yield an empty message"},
			"error": {nil, errors.New(latin1), cleanText},
		} {
			w.onWatch(name, func(context.Context) iter.Seq2[*probev1.AddReply, error] {
				return func(yield func(*probev1.AddReply, error) bool) { yield(c.event, c.err) }
			})
			events, err := a.Watch(testContext(t), &probev1.GetRequest{Script: name})
			if err != nil {
				t.Fatal(err)
			}
			var ends []error
			for event, err := range events {
				if err == nil {
					t.Errorf("%s: the reader got the invalid event %v", name, event)
					continue
				}
				ends = append(ends, err)
			}
			if len(ends) != 1 || !strings.Contains(ends[0].Error(), c.says) || !utf8.ValidString(ends[0].Error()) {
				t.Errorf("%s: the stream ended with the wrong errors: %v", name, ends)
			}
		}
		w.wantAnswers(t, a)
	})
}

// deep is an actor whose state can be nested without limit.
type deep struct{ state *structpb.Value }

func (d *deep) add(_ context.Context, levels *wrapperspb.Int64Value) (*wrapperspb.Int64Value, error) {
	for range levels.GetValue() {
		d.state.Kind = &structpb.Value_ListValue{ListValue: &structpb.ListValue{Values: []*structpb.Value{{Kind: d.state.GetKind()}}}}
	}
	return levels, nil
}

// TestDeepState checks that a state with too many nested levels is not stored. Protobuf can encode such a state, but
// not decode it, so the actor could never be loaded again.
func TestDeepState(t *testing.T) {
	t.Parallel()
	kind := &cajun.Kind{Name: "test.v1.Deep"}
	add := cajun.NewMethod[*wrapperspb.Int64Value, *wrapperspb.Int64Value](kind, "Add", cajun.MethodOptions{Delivery: guarantee.ExactlyOnce})
	c := harness.Start(t, 1, cajun.HostWithState(kind, func(_ *cajun.Self, s *structpb.Value) (*deep, error) { return &deep{s}, nil }, cajun.Handle(add, (*deep).add)))
	pid := cajun.NewPid(c.Node(0), kind, "a")
	for _, levels := range []int64{100, 4000} {
		if _, err := add.Call(testContext(t), pid, wrapperspb.Int64(levels)); err != nil {
			t.Fatal(err)
		}
	}
	_, err := add.Call(testContext(t), pid, wrapperspb.Int64(2000))
	wantOutcome(t, err, guarantee.NotCommitted, "state cannot be encoded")
	if _, err := add.Call(testContext(t), pid, wrapperspb.Int64(1)); err != nil {
		t.Errorf("the actor does not answer: %v", err)
	}
}

// TestInvalidUTF8 checks text that is not valid UTF-8. Invalid bytes are replaced in text for people, such as header
// values. Keys and names are refused, because two of them could become equal.
func TestInvalidUTF8(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		if name := w.Node(0).Name(); name != "n\uFFFDde" {
			t.Errorf("the node has the name %q", name)
		}
		pid := w.counterOn(0, owner, "a")
		ctx := testContext(t)
		var seen, passedOn string
		w.on("look", func(ctx context.Context, self *cajun.Self) error {
			call, _ := cajun.CallFrom(ctx)
			seen = call.Header("baggage")
			_, err := counterFrom(self, "next").AddOnce(ctx, &probev1.AddRequest{Script: "look further"})
			return err
		})
		w.on("look further", func(ctx context.Context, _ *cajun.Self) error {
			call, _ := cajun.CallFrom(ctx)
			passedOn = call.Header("baggage")
			return nil
		})
		if _, err := pid.AddOnce(cajun.WithHeader(ctx, "baggage", latin1), &probev1.AddRequest{Script: "look"}); err != nil || seen != cleanText || passedOn != cleanText {
			t.Errorf("the handlers got the header values %q and %q, want valid text: %v", seen, passedOn, err)
		}
		_, err := counterFrom(w.Node(0), latin1).Add(ctx, &probev1.AddRequest{})
		wantRefusal(t, err, connect.CodeInvalidArgument, "not UTF-8")
		_, err = pid.Add(cajun.WithIdempotencyKey(ctx, latin1), &probev1.AddRequest{})
		wantRefusal(t, err, connect.CodeInvalidArgument, "not UTF-8")
		_, err = pid.Add(cajun.WithHeader(ctx, latin1, "v"), &probev1.AddRequest{})
		wantRefusal(t, err, connect.CodeInvalidArgument, "not UTF-8")
		err = cajun.Schedule(ctx, pid.Note, &probev1.AddRequest{}, cajun.Timer{Name: latin1})
		wantRefusal(t, err, connect.CodeInvalidArgument, "not UTF-8")
		err = cajun.Unschedule(ctx, pid, latin1)
		wantRefusal(t, err, connect.CodeInvalidArgument, "not UTF-8")
	}, cajun.WithName("n\xfcde"))
}
