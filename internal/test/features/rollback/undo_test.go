package rollback

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"log/slog"
	"maps"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/structpb"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
)

type (
	text   = wrapperspb.StringValue
	counts = structpb.Struct
	events = iter.Seq2[*text, error]
)

// shop is a cluster with a kind of tallies. A request is a list of words, see tally.do.
type shop struct {
	*cajuntest.Cluster
	t        testing.TB
	kind     *cajun.Kind
	do, once *cajun.Method[*text, *text]
	sneak    *cajun.Method[*text, *text]
	tell     *cajun.OneWay[*text]
	watch    *cajun.Stream[*text, *text]
	made     atomic.Int32
	// block is called for the word "block".
	block func(context.Context)
}

// tally counts words. It writes to the map of its state through field, if that is set.
type tally struct {
	shop    *shop
	self    *cajun.Self
	state   *counts
	field   map[string]*structpb.Value
	number  *float64
	runs    int
	sum     int
	topic   cajun.Topic[*text]
	readers []chan *text
}

func (a *tally) base() *tally { return a }

type actor[T any] interface {
	*T
	base() *tally
}

func open[T any, A actor[T]](t testing.TB, nodes int, construct func(A), options ...cajun.Option) *shop {
	return openKind(t, new(cajun.Kind), nodes, construct, options...)
}

func openKind[T any, A actor[T]](t testing.TB, k *cajun.Kind, nodes int, construct func(A), options ...cajun.Option) *shop {
	k.Name = "test.Tally"
	k.Shards = 32
	k.Delivery = guarantee.ExactlyOnce
	s := &shop{t: t, kind: k,
		do:    cajun.NewMethod[*text, *text](k, "Do", cajun.MethodOptions{}),
		once:  cajun.NewMethod[*text, *text](k, "Once", cajun.MethodOptions{Delivery: guarantee.AtMostOnce}),
		sneak: cajun.NewMethod[*text, *text](k, "Sneak", cajun.MethodOptions{NoSideEffects: true}),
		tell:  cajun.NewOneWay[*text](k, "Tell", cajun.MethodOptions{}),
		watch: cajun.NewStream[*text, *text](k, "Watch", cajun.MethodOptions{Delivery: guarantee.AtMostOnce})}
	do := func(a A, ctx context.Context, r *text) (*text, error) { return a.base().do(ctx, r) }
	host := cajun.HostWithState(k, func(self *cajun.Self, state *counts) (A, error) {
		s.made.Add(1)
		if state.Fields == nil {
			state.Fields = make(map[string]*structpb.Value)
		}
		a := A(new(T))
		a.base().shop, a.base().self, a.base().state = s, self, state
		construct(a)
		return a, nil
	}, cajun.Handle(s.do, do), cajun.Handle(s.once, do), cajun.Handle(s.sneak, do),
		cajun.HandleOneWay(s.tell, func(a A, ctx context.Context, r *text) error { _, err := do(a, ctx, r); return err }),
		cajun.HandleStream(s.watch, func(a A, ctx context.Context, r *text) (events, error) { return a.base().watch(ctx, r), nil }))
	s.Cluster = neutral.Start(t, nodes, cajun.WithLogger(slog.New(slog.DiscardHandler)), cajun.Options(options...), host)
	return s
}

func plain(*tally)      {}
func aliasing(a *tally) { a.field = a.state.Fields }

func (a *tally) add(word string) {
	m := a.field
	if m == nil {
		m = a.state.Fields
	}
	m[word] = structpb.NewNumberValue(m[word].GetNumberValue() + 1)
	a.sum++
}

// do runs the words of a request. "call:b:x,y" lets the actor b run "x y". Words without a meaning are counted.
func (a *tally) do(ctx context.Context, r *text) (_ *text, err error) {
	a.runs++
	for word := range strings.FieldsSeq(r.GetValue()) {
		verb, rest, _ := strings.Cut(word, ":")
		key, rest, _ := strings.Cut(rest, ":")
		s := a.shop
		pid := cajun.NewPid(a.self, a.shop.kind, key)
		req := wrapperspb.String(strings.ReplaceAll(rest, ",", " "))
		switch verb {
		case "fail":
			err = errors.New("refused")
		case "panic":
			panic("on purpose")
		case "alias":
			a.field = a.state.Fields
		case "clone":
			a.state.Fields = maps.Clone(a.state.Fields)
		case "raise": // through a pointer that the instance keeps
			if a.number == nil {
				a.number = &a.state.Fields[key].Kind.(*structpb.Value_NumberValue).NumberValue
			}
			*a.number++
		case "link":
			a.state.Fields["link"] = a.state.Fields[key]
		case "derive":
			a.sum++
		case "block":
			s.block(ctx)
		case "publish":
			err = a.topic.Publish(ctx, wrapperspb.String(key))
		case "call":
			_, err = s.do.Call(ctx, pid, req)
		case "try":
			short, cancel := context.WithTimeout(ctx, 100*time.Millisecond)
			_, _ = s.do.Call(short, pid, req)
			cancel()
		case "once":
			_, err = s.once.Call(ctx, pid, req)
		case "tell":
			err = s.tell.Send(ctx, pid, req)
		case "ask":
			_, err = s.sneak.Call(ctx, pid, req)
		case "pad": // entries of about 100 bytes
			n, _ := strconv.Atoi(key)
			for i := range n {
				a.add(fmt.Sprintf("%085d", i))
			}
		case "count":
			return wrapperspb.String(fmt.Sprint(a.state.Fields[key].GetNumberValue())), nil
		case "runs":
			return wrapperspb.String(fmt.Sprint(a.runs)), nil
		case "sum":
			return wrapperspb.String(fmt.Sprint(a.sum)), nil
		default:
			a.add(word)
		}
		if err != nil {
			return nil, err
		}
	}
	return wrapperspb.String(fmt.Sprint(a.state.AsMap())), nil
}

func (a *tally) watch(ctx context.Context, r *text) events {
	if r.GetValue() == "topic" {
		return a.topic.Subscribe(ctx)
	}
	a.readers = append(a.readers, make(chan *text))
	return func(func(*text, error) bool) { <-ctx.Done() }
}

func (s *shop) pid(key string) cajun.Pid { return cajun.NewPid(s.Client(), s.kind, key) }

func (s *shop) call(ctx context.Context, key, words string) error {
	_, err := s.do.Call(ctx, s.pid(key), wrapperspb.String(words))
	return err
}

// expect makes a call, and compares its reply. The reply "refused" stands for any error.
func (s *shop) expect(key, words, want string) {
	s.t.Helper()
	reply, err := s.do.Call(neutral.Context(s.t), s.pid(key), wrapperspb.String(words))
	if (err != nil) != (want == "refused") || (err == nil && reply.GetValue() != want) {
		s.t.Fatalf("%s answers %q with %q and %v, want %q", key, words, reply.GetValue(), err, want)
	}
}

// undos returns each way to count the word "undone" at the actor a, and to take that back.
func undos() map[string]func(context.Context, *shop) {
	return map[string]func(context.Context, *shop){
		"error":             func(_ context.Context, s *shop) { s.expect("a", "undone fail", "refused") },
		"failed caller":     func(_ context.Context, s *shop) { s.expect("b", "call:a:undone fail", "refused") },
		"failed inner call": func(_ context.Context, s *shop) { s.expect("b", "try:a:undone,fail", "map[]") },
		"late inner call": func(_ context.Context, s *shop) {
			s.block = func(ctx context.Context) { <-ctx.Done() }
			_ = s.call(s.t.Context(), "b", "try:a:undone,block fail")
		},
		"equal map":       func(_ context.Context, s *shop) { s.expect("a", "clone fail", "refused") },
		"derived field":   func(_ context.Context, s *shop) { s.expect("a", "derive fail", "refused") },
		"no side effects": func(ctx context.Context, s *shop) { _, _ = s.sneak.Call(ctx, s.pid("a"), wrapperspb.String("undone")) },
	}
}

// summing renews its sum after an undo.
type summing struct {
	tally
	fault func(*tally) error
}

func (a *summing) OnUndo(context.Context) error {
	if a.fault != nil {
		return a.fault(&a.tally)
	}
	a.sum = 0
	for _, v := range a.state.Fields {
		a.sum += int(v.GetNumberValue())
	}
	return nil
}

func TestWritesAfterEachSortOfUndoAreStored(t *testing.T) {
	for name, undo := range undos() {
		for fields, first := range map[string]string{"root": "", "alias": "alias"} {
			t.Run(name+"/"+fields, func(t *testing.T) {
				bubble.Test(t, func(t *testing.T) {
					s := open(t, 2, plain)
					s.expect("a", first, "map[]")
					stream := s.subscribe("a", "topic")
					undo(t.Context(), s)
					s.expect("a", "after publish:later", "map[after:1]")
					for event, err := range stream {
						if err != nil || event.GetValue() != "later" {
							t.Errorf("the reader gets %v, %v", event, err)
						}
						break
					}
					if reply, _ := s.do.Call(t.Context(), s.pid("a"), wrapperspb.String("runs")); reply.GetValue() != "2" {
						t.Errorf("the instance has run %s handlers, so it has stayed", reply.GetValue())
					}
				})
			})
		}
	}
}

func TestOnUndoRenewsDerivedFields(t *testing.T) {
	for name, undo := range undos() {
		t.Run(name, func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				s := openKind(t, declaring(t, keep), 1, func(*summing) {})
				s.expect("a", "before sum", "1")
				undo(t.Context(), s)
				s.expect("a", "after sum", "2")
				s.expect("a", "runs", "4")

				s = open(t, 1, func(*summing) {})
				s.expect("a", "before sum", "1")
				undo(t.Context(), s)
				s.expect("a", "after sum", "2") // the hook also runs for a new instance
				s.expect("a", "runs", "2")
			})
		})
	}
}

func TestFailedOnUndoCreatesTheActorAgain(t *testing.T) {
	for name, fault := range map[string]func(*tally) error{
		"error":  func(*tally) error { return errors.New("broken") },
		"panic":  func(*tally) error { panic("broken") },
		"change": func(a *tally) error { a.add("hook"); return nil },
	} {
		t.Run(name, func(t *testing.T) {
			s := openKind(t, declaring(t, keep), 1, func(a *summing) {
				if a.shop.made.Load() == 1 {
					a.fault = fault
				}
			})
			s.expect("a", "before", "map[before:1]")
			s.expect("a", "undone fail", "refused")
			s.expect("a", "sum", "1")
			s.expect("a", "", "map[before:1]")
		})
	}
	s := openKind(t, declaring(t, keep), 1, func(a *summing) { a.fault = func(*tally) error { return errors.New("broken") } })
	s.expect("a", "undone fail", "refused")
	if _, err := s.once.Call(t.Context(), s.pid("a"), wrapperspb.String("lost")); cajun.OutcomeOf(err) != guarantee.NotExecuted {
		t.Errorf("the call after two failures of the hook returns %v", err)
	}
	s.expect("a", "after", "map[after:1]")
}

// hooked makes its alias in OnActivate. Both hooks of the actor "a" send a message to the actor "log".
type hooked struct{ tally }

func (a *hooked) OnActivate(ctx context.Context) error {
	if a.self.Key() != "a" {
		return nil
	}
	_, err := a.do(ctx, wrapperspb.String("alias activated tell:log:activated"))
	return err
}

func (a *hooked) OnPassivate(ctx context.Context) error {
	if a.self.Key() != "a" {
		return nil
	}
	_, err := a.do(ctx, wrapperspb.String("tell:log:passivated"))
	return err
}

// balanced checks that the state counts as many activations as the log has messages of them, and one passivation less.
func (s *shop) balanced(activations int, rest string) {
	s.t.Helper()
	s.expect("a", "x", fmt.Sprintf("map[activated:%d %s]", activations, rest))
	s.Advance(time.Second)
	s.expect("log", "", fmt.Sprintf("map[activated:%d passivated:%d]", activations, activations-1))
}

func TestReplacementIsAPassivationAndAnActivation(t *testing.T) {
	for name, c := range map[string]struct {
		words, reply string
		activations  int
		rest         string
	}{
		"without a lock":     {"try:a:undone,fail", "map[]", 2, "x:2"},
		"after a read":       {"try:a:undone,fail call:a: try:a:undone,fail call:a:x", "map[]", 4, "x:3"}, // the messages make the transaction run again
		"under a lock":       {"call:a:x try:a:undone,fail call:a:x", "map[]", 2, "x:4"},
		"between reads":      {"call:a: try:a:undone,fail call:a: try:a:undone,fail call:a: x", "map[x:1]", 4, "x:2"},
		"for a read":         {"call:a:x try:a:undone,fail call:a:", "map[]", 2, "x:3"},
		"for a failing turn": {"call:a:x try:a:undone,fail try:a:undone,fail call:a:x", "map[]", 2, "x:4"},
		"for a last failure": {"call:a:x try:a:undone,fail try:a:undone,fail", "map[]", 2, "x:3"},
		"in a failed caller": {"call:a:x try:a:undone,fail call:a:x fail", "refused", 2, "x:2"},
	} {
		for _, nodes := range []int{1, 3} {
			t.Run(fmt.Sprint(name, "/", nodes), func(t *testing.T) {
				bubble.Test(t, func(t *testing.T) {
					s := open(t, nodes, func(*hooked) {})
					s.expect("a", "x", "map[activated:1 x:1]")
					s.Advance(time.Second)
					s.expect("b", c.words, c.reply)
					s.balanced(c.activations, c.rest)
				})
			})
		}
	}
}

// TestUndoneActivationIsDoneAgain has a successor whose change of the state goes with the transaction.
func TestUndoneActivationIsDoneAgain(t *testing.T) {
	for _, undo := range []string{"alias,fail", "panic"} {
		bubble.Test(t, func(t *testing.T) {
			s := open(t, 1, func(a *tally) { a.add("made") })
			s.expect("a", "x", "map[made:1 x:1]")
			s.expect("b", "call:a:x try:a:"+undo+" call:a:x fail", "refused")
			s.expect("a", "x", "map[made:2 x:2]")
		})
	}
}

// reporting tells the actor "log" its sum when it leaves.
type reporting struct{ summing }

func (a *reporting) OnPassivate(ctx context.Context) error {
	_, err := a.do(ctx, wrapperspb.String(fmt.Sprint("tell:log:", a.sum)))
	return err
}

func TestOnPassivateSeesNoUndoneSum(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		s := open(t, 1, func(*reporting) {})
		s.expect("a", "alias x", "map[x:1]")
		s.expect("a", "undone fail", "refused")
		s.expect("a", "sum", "1")
		s.Advance(time.Second)
		s.expect("log", "", "map[1:1]")
	})
}

func TestStreamOfAReplacedChannelEnds(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		s := open(t, 1, aliasing)
		stream := s.subscribe("a", "channel")
		s.expect("a", "fail", "refused")
		s.expect("a", "", "map[]")
		for _, err := range stream {
			if connect.CodeOf(err) != connect.CodeUnavailable {
				t.Errorf("the reader gets %v", err)
			}
		}
	})
}

// TestCollisionsLoseNoWrites has transactions that need each other's actors, and commits that are refused because an actor
// has changed after it was read.
func TestCollisionsLoseNoWrites(t *testing.T) {
	const rounds = 30
	bubble.Test(t, func(t *testing.T) {
		s := open(t, 3, aliasing)
		s.block = func(ctx context.Context) { sleep.For(ctx, time.Millisecond) }
		var callers sync.WaitGroup
		for key, words := range map[string]string{"a": "x block call:b:x", "b": "x block call:a:x", "c": "x call:a: call:b: call:d: block", "d": "x"} {
			callers.Go(func() {
				for range rounds {
					if err := s.call(t.Context(), key, words); err != nil {
						t.Error(err)
					}
					s.block(t.Context())
				}
			})
		}
		callers.Wait()
		for key, want := range map[string]int{"a": 2 * rounds, "b": 2 * rounds, "c": rounds, "d": rounds} {
			s.expect(key, "", fmt.Sprintf("map[x:%d]", want))
		}
		if s.made.Load() == 4 {
			t.Error("no turn was undone")
		}
	})
}

// TestRefusedCommitLosesNoWrites changes an actor on another node after a has read it. Only the state store notices that.
func TestRefusedCommitLosesNoWrites(t *testing.T) {
	for replacements, undo := range []cajunv1.Undo{keep, renew} {
		bubble.Test(t, func(t *testing.T) {
			s := openKind(t, declaring(t, undo), 4, func(a *mending) { aliasing(&a.tally) })
			other := ""
			s.expect("a", "", "map[]")
			for i := 0; other == "" || s.Owner(s.pid(other)) == s.Owner(s.pid("a")); i++ {
				other = fmt.Sprint(i)
				if i == 1000 {
					t.Fatal("one node has all shards")
				}
				s.expect(other, "", "map[]")
			}
			var once sync.Once
			s.block = func(context.Context) { once.Do(func() { s.expect(other, "x", "map[x:1]") }) }
			before := s.made.Load()
			s.expect("a", "x call:"+other+": block", "map[x:1]")
			s.expect("a", "after", "map[after:1 x:1]")
			if made := int(s.made.Load() - before); made != replacements {
				t.Errorf("%d instances were made, want %d", made, replacements)
			}
		})
	}
}

// subscribe opens a stream that ends after a minute, so that a missing event fails the test.
func (s *shop) subscribe(key, source string) events {
	s.t.Helper()
	ctx, cancel := context.WithTimeout(s.t.Context(), time.Minute)
	s.t.Cleanup(cancel)
	stream, err := s.watch.Open(ctx, s.pid(key), wrapperspb.String(source))
	if err != nil {
		s.t.Fatal(err)
	}
	return stream
}

func TestPanicLosesNoWrites(t *testing.T) {
	s := open(t, 1, aliasing)
	s.expect("b", "call:a:x try:a:undone,panic call:a:x", "map[]")
	s.expect("a", "", "map[x:2]")
}

func BenchmarkUndo(b *testing.B) {
	for _, undo := range []cajunv1.Undo{renew, keep} {
		for _, words := range []string{"x runs", "x fail"} {
			b.Run(undo.String()+"/"+words, func(b *testing.B) {
				s := openKind(b, declaring(b, undo), 1, func(*mending) {})
				s.expect("a", "a b c d e f g h i j runs", "1")
				pid := cajun.NewPid(s.Node(0), s.kind, "a")
				req := wrapperspb.String(words)
				b.ReportAllocs()
				for b.Loop() {
					_, _ = s.once.Call(b.Context(), pid, req)
				}
			})
		}
	}
}
