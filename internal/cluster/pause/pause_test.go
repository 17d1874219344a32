package pause_test

import (
	"errors"
	"testing"

	"github.com/cajun-go/cajun/internal/cluster/pause"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

func TestPause(t *testing.T) {
	store := memstate.New()
	ctx := t.Context()
	defer store.Close()
	want := func(want pause.Status) {
		t.Helper()
		if got, err := pause.Read(ctx, store); got != want || err != nil {
			t.Errorf("the status is %v, %v; want %v", got, err, want)
		}
	}
	end := func(want bool) {
		t.Helper()
		if was, err := pause.End(ctx, store); was != want || err != nil {
			t.Errorf("End returned %t, %v; want %t", was, err, want)
		}
	}
	want(pause.Never)
	end(false)
	want(pause.Never)
	for range 2 {
		for range 2 { // a second Begin has no effect
			if err := pause.Begin(ctx, store); err != nil {
				t.Fatal(err)
			}
			want(pause.Paused)
		}
		end(true)
		want(pause.Resumed)
		end(false)
	}
}

// TestRepeatedEnd checks that End does not succeed because of a write that the store has shown, but never confirmed.
func TestRepeatedEnd(t *testing.T) {
	real := memstate.New()
	defer real.Close()
	store := statetest.NewUnreliable(real, nil)
	if err := pause.Begin(t.Context(), store.Store()); err != nil {
		t.Fatal(err)
	}
	store.SetPlan(statetest.CommitScript(statetest.Hide, statetest.Hide))
	for _, want := range []error{statetest.ErrUnknown, statetest.ErrUnknown, nil} {
		if was, err := pause.End(t.Context(), store.Store()); was || !errors.Is(err, want) {
			t.Errorf("End returned %t, %v; want false, %v", was, err, want)
		}
	}
}
