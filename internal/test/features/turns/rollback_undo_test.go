package turns

import (
	"context"
	"errors"
	"fmt"
	"iter"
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
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

type (
	phrase      = wrapperspb.StringValue
	wordCounts  = structpb.Struct
	tallyEvents = iter.Seq2[*phrase, error]
)

// tallies is a cluster with a kind of tallies. A request is a list of words, see tally.do.
type tallies struct {
	*harness.World
	kind     *cajun.Kind
	do, once *cajun.Method[*phrase, *phrase]
	sneak    *cajun.Method[*phrase, *phrase]
	tell     *cajun.OneWay[*phrase]
	watch    *cajun.Stream[*phrase, *phrase]
	made     atomic.Int32
	// block is called for the word "block".
	block func(context.Context)
}

// tally counts words. It writes to the map of its state through field, if that is set.
type tally struct {
	tallies *tallies
	self    *cajun.Self
	state   *wordCounts
	field   map[string]*structpb.Value
	number  *float64
	runs    int
	sum     int
	topic   cajun.Topic[*phrase]
	readers []chan *phrase
}

func (a *tally) base() *tally { return a }

type tallyActor[T any] interface {
	*T
	base() *tally
}

func startTallies[T any, A tallyActor[T]](t testing.TB, nodes int, construct func(A), options ...cajun.Option) *tallies {
	return startTalliesOf(t, new(cajun.Kind), nodes, construct, options...)
}

func startTalliesOf[T any, A tallyActor[T]](t testing.TB, k *cajun.Kind, nodes int, construct func(A), options ...cajun.Option) *tallies {
	k.Name = "test.Tally"
	k.Shards = 32
	k.Delivery = guarantee.ExactlyOnce
	w := &tallies{kind: k,
		do:    cajun.NewMethod[*phrase, *phrase](k, "Do", cajun.MethodOptions{}),
		once:  cajun.NewMethod[*phrase, *phrase](k, "Once", cajun.MethodOptions{Delivery: guarantee.AtMostOnce}),
		sneak: cajun.NewMethod[*phrase, *phrase](k, "Sneak", cajun.MethodOptions{NoSideEffects: true}),
		tell:  cajun.NewOneWay[*phrase](k, "Tell", cajun.MethodOptions{}),
		watch: cajun.NewStream[*phrase, *phrase](k, "Watch", cajun.MethodOptions{Delivery: guarantee.AtMostOnce})}
	do := func(a A, ctx context.Context, r *phrase) (*phrase, error) { return a.base().do(ctx, r) }
	host := cajun.HostWithState(k, func(self *cajun.Self, state *wordCounts) (A, error) {
		w.made.Add(1)
		if state.Fields == nil {
			state.Fields = make(map[string]*structpb.Value)
		}
		a := A(new(T))
		a.base().tallies, a.base().self, a.base().state = w, self, state
		construct(a)
		return a, nil
	}, cajun.Handle(w.do, do), cajun.Handle(w.once, do), cajun.Handle(w.sneak, do),
		cajun.HandleOneWay(w.tell, func(a A, ctx context.Context, r *phrase) error { _, err := do(a, ctx, r); return err }),
		cajun.HandleStream(w.watch, func(a A, ctx context.Context, r *phrase) (tallyEvents, error) { return a.base().watch(ctx, r), nil }))
	w.World = harness.Start(t, nodes, harness.Quiet(), cajun.Options(options...), host)
	return w
}

func plainTally(*tally) {}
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
func (a *tally) do(ctx context.Context, r *phrase) (_ *phrase, err error) {
	a.runs++
	for word := range strings.FieldsSeq(r.GetValue()) {
		verb, rest, _ := strings.Cut(word, ":")
		key, rest, _ := strings.Cut(rest, ":")
		w := a.tallies
		pid := cajun.NewPid(a.self, a.tallies.kind, key)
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
			w.block(ctx)
		case "publish":
			err = a.topic.Publish(ctx, wrapperspb.String(key))
		case "call":
			_, err = w.do.Call(ctx, pid, req)
		case "try":
			short, cancel := context.WithTimeout(ctx, 100*time.Millisecond)
			_, _ = w.do.Call(short, pid, req)
			cancel()
		case "once":
			_, err = w.once.Call(ctx, pid, req)
		case "tell":
			err = w.tell.Send(ctx, pid, req)
		case "ask":
			_, err = w.sneak.Call(ctx, pid, req)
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

func (a *tally) watch(ctx context.Context, r *phrase) tallyEvents {
	if r.GetValue() == "topic" {
		return a.topic.Subscribe(ctx)
	}
	a.readers = append(a.readers, make(chan *phrase))
	return func(func(*phrase, error) bool) { <-ctx.Done() }
}

func (w *tallies) pid(key string) cajun.Pid { return cajun.NewPid(w.Client(), w.kind, key) }

func (w *tallies) call(ctx context.Context, key, words string) error {
	_, err := w.do.Call(ctx, w.pid(key), wrapperspb.String(words))
	return err
}

// expect makes a call, and compares its reply. The reply "refused" stands for any error.
func (w *tallies) expect(key, words, want string) {
	w.Helper()
	reply, err := w.do.Call(w.Context(), w.pid(key), wrapperspb.String(words))
	if (err != nil) != (want == "refused") || (err == nil && reply.GetValue() != want) {
		w.Fatalf("%s answers %q with %q and %v, want %q", key, words, reply.GetValue(), err, want)
	}
}

// undos returns each way to count the word "undone" at the actor a, and to take that back.
func undos() map[string]func(context.Context, *tallies) {
	return map[string]func(context.Context, *tallies){
		"error":             func(_ context.Context, w *tallies) { w.expect("a", "undone fail", "refused") },
		"failed caller":     func(_ context.Context, w *tallies) { w.expect("b", "call:a:undone fail", "refused") },
		"failed inner call": func(_ context.Context, w *tallies) { w.expect("b", "try:a:undone,fail", "map[]") },
		"late inner call": func(_ context.Context, w *tallies) {
			w.block = func(ctx context.Context) { <-ctx.Done() }
			_ = w.call(w.TB.Context(), "b", "try:a:undone,block fail")
		},
		"equal map":     func(_ context.Context, w *tallies) { w.expect("a", "clone fail", "refused") },
		"derived field": func(_ context.Context, w *tallies) { w.expect("a", "derive fail", "refused") },
		"no side effects": func(ctx context.Context, w *tallies) {
			_, _ = w.sneak.Call(ctx, w.pid("a"), wrapperspb.String("undone"))
		},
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
					w := startTallies(t, 2, plainTally)
					w.expect("a", first, "map[]")
					stream := w.subscribe("a", "topic")
					undo(t.Context(), w)
					w.expect("a", "after publish:later", "map[after:1]")
					for event, err := range stream {
						if err != nil || event.GetValue() != "later" {
							t.Errorf("the reader gets %v, %v", event, err)
						}
						break
					}
					if reply, _ := w.do.Call(t.Context(), w.pid("a"), wrapperspb.String("runs")); reply.GetValue() != "2" {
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
				w := startTalliesOf(t, kindWithUndo(t, undoKeep), 1, func(*summing) {})
				w.expect("a", "before sum", "1")
				undo(t.Context(), w)
				w.expect("a", "after sum", "2")
				w.expect("a", "runs", "4")

				w = startTallies(t, 1, func(*summing) {})
				w.expect("a", "before sum", "1")
				undo(t.Context(), w)
				w.expect("a", "after sum", "2") // the hook also runs for a new instance
				w.expect("a", "runs", "2")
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
			w := startTalliesOf(t, kindWithUndo(t, undoKeep), 1, func(a *summing) {
				if a.tallies.made.Load() == 2 { // the first instance stays only until the constructor runs again
					a.fault = fault
				}
			})
			w.expect("a", "before", "map[before:1]")
			w.expect("a", "undone fail", "refused")
			w.expect("a", "sum", "1")
			w.expect("a", "", "map[before:1]")
		})
	}
	w := startTalliesOf(t, kindWithUndo(t, undoKeep), 1, func(a *summing) { a.fault = func(*tally) error { return errors.New("broken") } })
	w.expect("a", "undone fail", "refused")
	if _, err := w.once.Call(t.Context(), w.pid("a"), wrapperspb.String("lost")); cajun.OutcomeOf(err) != guarantee.NotExecuted {
		t.Errorf("the call after two failures of the hook returns %v", err)
	}
	w.expect("a", "after", "map[after:1]")
}

// hooked makes its alias in OnActivate. That of the actor "a" sends a message to the actor "log".
type hooked struct{ tally }

func (a *hooked) OnActivate(ctx context.Context) error {
	if a.self.Key() != "a" {
		return nil
	}
	_, err := a.do(ctx, wrapperspb.String("alias activated tell:log:activated"))
	return err
}

// balanced checks that the state counts as many activations as the log has messages of them.
func (w *tallies) balanced(activations int, rest string) {
	w.Helper()
	w.expect("a", "x", fmt.Sprintf("map[activated:%d %s]", activations, rest))
	w.Advance(time.Second)
	w.expect("log", "", fmt.Sprintf("map[activated:%d]", activations))
}

func TestReplacementIsAnActivation(t *testing.T) {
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
					w := startTallies(t, nodes, func(*hooked) {})
					w.expect("a", "x", "map[activated:1 x:1]")
					w.Advance(time.Second)
					w.expect("b", c.words, c.reply)
					w.balanced(c.activations, c.rest)
				})
			})
		}
	}
}

// TestUndoneActivationIsDoneAgain has a successor whose change of the state goes with the transaction.
func TestUndoneActivationIsDoneAgain(t *testing.T) {
	for _, undo := range []string{"alias,fail", "panic"} {
		bubble.Test(t, func(t *testing.T) {
			w := startTallies(t, 1, func(a *tally) { a.add("made") })
			w.expect("a", "x", "map[made:1 x:1]")
			w.expect("b", "call:a:x try:a:"+undo+" call:a:x fail", "refused")
			w.expect("a", "x", "map[made:2 x:2]")
		})
	}
}

func TestStreamOfAReplacedChannelEnds(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		w := startTallies(t, 1, aliasing)
		stream := w.subscribe("a", "channel")
		w.expect("a", "fail", "refused")
		w.expect("a", "", "map[]")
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
		w := startTallies(t, 3, aliasing)
		w.block = func(ctx context.Context) { sleep.For(ctx, time.Millisecond) }
		var callers sync.WaitGroup
		for key, words := range map[string]string{"a": "x block call:b:x", "b": "x block call:a:x", "c": "x call:a: call:b: call:d: block", "d": "x"} {
			callers.Go(func() {
				for range rounds {
					if err := w.call(t.Context(), key, words); err != nil {
						t.Error(err)
					}
					w.block(t.Context())
				}
			})
		}
		callers.Wait()
		for key, want := range map[string]int{"a": 2 * rounds, "b": 2 * rounds, "c": rounds, "d": rounds} {
			w.expect(key, "", fmt.Sprintf("map[x:%d]", want))
		}
		if w.made.Load() == 2*4 {
			t.Error("no turn was undone")
		}
	})
}

// TestRefusedCommitLosesNoWrites changes an actor on another node after a has read it. Only the state store notices that.
func TestRefusedCommitLosesNoWrites(t *testing.T) {
	for replacements, undo := range []cajunv1.Undo{undoKeep, undoRenew} {
		bubble.Test(t, func(t *testing.T) {
			w := startTalliesOf(t, kindWithUndo(t, undo), 4, func(a *mending) { aliasing(&a.tally) })
			other := ""
			w.expect("a", "first", "map[first:1]") // the constructor would run twice for an empty map
			for i := 0; other == "" || w.Owner(w.pid(other)) == w.Owner(w.pid("a")); i++ {
				other = fmt.Sprint(i)
				if i == 1000 {
					t.Fatal("one node has all shards")
				}
				w.expect(other, "", "map[]")
			}
			var once sync.Once
			w.block = func(context.Context) { once.Do(func() { harness.Aside(func() { w.expect(other, "x", "map[x:1]") }) }) }
			before := w.made.Load()
			w.expect("a", "x call:"+other+": block", "map[first:1 x:1]")
			w.expect("a", "after", "map[after:1 first:1 x:1]")
			if made := int(w.made.Load() - before); made != replacements {
				t.Errorf("%d instances were made, want %d", made, replacements)
			}
		})
	}
}

// subscribe opens a stream that ends after a minute, so that a missing event fails the test.
func (w *tallies) subscribe(key, source string) tallyEvents {
	w.Helper()
	ctx, cancel := context.WithTimeout(w.TB.Context(), time.Minute)
	w.Cleanup(cancel)
	stream, err := w.watch.Open(ctx, w.pid(key), wrapperspb.String(source))
	w.Must(err)
	return stream
}

func TestPanicLosesNoWrites(t *testing.T) {
	w := startTallies(t, 1, aliasing)
	w.expect("b", "call:a:x try:a:undone,panic call:a:x", "map[]")
	w.expect("a", "", "map[x:2]")
}

func BenchmarkUndo(b *testing.B) {
	harness.UseDefaultCollector(b)
	for _, undo := range []cajunv1.Undo{undoRenew, undoKeep} {
		for _, words := range []string{"x runs", "x fail"} {
			b.Run(undo.String()+"/"+words, func(b *testing.B) {
				w := startTalliesOf(b, kindWithUndo(b, undo), 1, func(*mending) {})
				w.expect("a", "a b c d e f g h i j runs", "1")
				pid := cajun.NewPid(w.Node(0), w.kind, "a")
				req := wrapperspb.String(words)
				b.ReportAllocs()
				for b.Loop() {
					_, _ = w.once.Call(b.Context(), pid, req)
				}
			})
		}
	}
}
