package engine_test

import (
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

// TestKeysLeaveWithoutTheirActor has a store that prunes. The first key leaves through Advance, and the second one without its help.
func TestKeysLeaveWithoutTheirActor(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		store := memstate.New()
		w := &keyedProbes{deletions: deletions{startProbes(t, 2, cajun.WithState(store)), store}}
		w.a = w.counterOn(0, 1, "a")
		version := func() uint64 {
			stored, err := state.Peek(t.Context(), store, findStored(t, store, probev1cajun.CounterKind, key(w.a)), new(state.Fence))
			if err != nil {
				t.Fatal(err)
			}
			return stored.Version
		}
		w.add("first", 1)
		if found := w.traces(t, key(w.a)); count(found, "agenda") > 0 {
			t.Errorf("the store has %q", found)
		}
		w.Advance(23 * time.Hour)
		w.add("first", 1)
		w.add("second", 2)
		before := version()
		w.Kill(1)
		<-time.After(time.Minute)
		w.Advance(4 * time.Hour)
		if w.keysLeft() != 1 {
			t.Errorf("%d keys are left, want the second one", w.keysLeft())
		}
		clock := engine.PartsOf(extend.Engine(w.Node(0))).Actors().Clock
		if err := clock.AdvanceTo(t.Context(), clock.Now()+int64(22*time.Hour)); err != nil {
			t.Fatal(err)
		}
		<-time.After(16 * time.Minute)
		if w.keysLeft() != 0 || version() != before {
			t.Errorf("%d keys are left after %d commits", w.keysLeft(), version()-before)
		}
	})
}

func TestYoungNodesPruneKeys(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		store := memstate.New()
		w := &keyedProbes{deletions: deletions{startProbes(t, 1, cajun.WithState(store)), store}}
		w.a = w.counterOn(0, 0, "a")
		w.add("first", 1)
		clock := engine.PartsOf(extend.Engine(w.Node(0))).Actors().Clock
		if err := clock.AdvanceTo(t.Context(), clock.Now()+int64(27*time.Hour)); err != nil {
			t.Fatal(err)
		}
		<-time.After(2 * time.Minute)
		if w.keysLeft() != 0 {
			t.Errorf("%d keys are left", w.keysLeft())
		}
	})
}
