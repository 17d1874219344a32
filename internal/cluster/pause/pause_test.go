package pause_test

import (
	"testing"

	"github.com/cajun-go/cajun/internal/cluster/pause"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

func TestPause(t *testing.T) {
	store, ctx := memstate.New(), t.Context()
	defer store.Close()
	want := func(want pause.Status) {
		t.Helper()
		if got, err := pause.Read(ctx, store); got != want || err != nil {
			t.Errorf("the status is %v, %v; want %v", got, err, want)
		}
		if want == pause.Never {
			return
		}
		kinds, err := store.Load(ctx, state.Actor{Shard: state.Shard{Kind: "cajun.state.v1.Kind"}, Key: "kinds"},
			state.Fence{Epoch: 1, Session: "kinds"})
		if guarded := len(kinds.Rows) == 1 && kinds.Rows[0].Name == pause.Guard; guarded != (want == pause.Paused) || err != nil {
			t.Errorf("with the status %v, the kinds have the rows %v, %v", want, kinds.Rows, err)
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
