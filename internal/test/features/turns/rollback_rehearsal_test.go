package turns

import (
	"context"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

func TestRehearsalDoublesNothing(t *testing.T) {
	for _, nodes := range []int{1, 3} {
		bubble.Test(t, func(t *testing.T) {
			w := startTallies(t, nodes, aliasing, cajuntest.WithUndo())
			stream := w.subscribe("b", "topic")
			began := time.Now()
			w.expect("a", "x call:b:x,publish:first,call:c:x,call:c:x,tell:d:told call:c:x tell:d:told", "map[x:1]")
			w.Advance(time.Second) // the delivery of a message changes its sender, which would be a real reason for another run
			w.expect("a", "call:b:once:c:single", "map[x:1]")
			w.expect("a", "once:b:publish:second", "map[x:1]")
			if err := cajun.Atomically(t.Context(), w.Client(), func(ctx context.Context) error { return w.call(ctx, "b", "x call:c:x") }); err != nil {
				t.Fatal(err)
			}
			if waited := time.Since(began); waited >= time.Second {
				t.Errorf("the calls have waited %v for the locks of first runs", waited)
			}
			if err := cajun.Schedule(t.Context(), pidTell{w, "d"}.Tell, wrapperspb.String("tick"), cajun.Timer{Name: "t", After: time.Minute}); err != nil {
				t.Fatal(err)
			}
			w.Advance(time.Hour)
			for key, want := range map[string]string{"b": "map[x:2]", "c": "map[single:1 x:4]", "d": "map[tick:1 told:2]"} {
				w.expect(key, "", want)
			}
			got := ""
			for event, err := range stream {
				got += event.GetValue()
				if err != nil || event.GetValue() == "second" {
					break
				}
			}
			if got != "firstsecond" {
				t.Errorf("the reader has got %q", got)
			}
		})
	}
}

type pidTell struct {
	tallies *tallies
	key     string
}

func (p pidTell) Tell(ctx context.Context, r *phrase) error {
	return p.tallies.tell.Send(ctx, p.tallies.pid(p.key), r)
}

func TestRehearsalRunsHandlersTwice(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		w := startTalliesOf(t, kindWithUndo(t, undoKeep), 2, func(*mending) {}, cajuntest.WithUndo())
		w.expect("a", "x sum", "2") // OnUndo leaves the sum as it is
		w.expect("a", "call:b:x tell:c:x", "map[x:1]")
		w.Advance(time.Second)
		w.expect("b", "sum", "2")
		w.expect("c", "sum", "2")
	})
}

func TestRehearsalSparesActorsWithoutState(t *testing.T) {
	kind := &cajun.Kind{Name: "test.Bell", Shards: 1, Delivery: guarantee.AtLeastOnce}
	ring := cajun.NewMethod[*phrase, *phrase](kind, "Ring", cajun.MethodOptions{})
	rings := 0
	w := startTallies(t, 1, plainTally, cajuntest.WithUndo(), cajun.Host(kind, func(*cajun.Self) (*int, error) { return &rings, nil },
		cajun.Handle(ring, func(n *int, _ context.Context, r *phrase) (*phrase, error) { *n++; return r, nil })))
	w.block = func(ctx context.Context) { _, _ = ring.Call(ctx, cajun.NewPid(w.Node(0), kind, "bell"), &phrase{}) }
	w.expect("a", "call:b:block", "map[]")
	if rings != 1 {
		t.Errorf("the actor without a state was called %d times", rings)
	}
}

func TestRehearsalDoesNotMultiplyNestedCalls(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		w := startTalliesOf(t, kindWithUndo(t, undoKeep), 2, func(*mending) {}, cajuntest.WithUndo())
		w.expect("a", "call:b:"+strings.Repeat("call:c:x,", 60), "map[]")
		w.expect("c", "", "map[x:60]")
		w.expect("c", "sum", "120")
	})
}
