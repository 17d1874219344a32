package nodes

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// failingStore refuses commits while isDown is set, so that their callers retry.
type failingStore struct {
	isDown atomic.Bool
}

func (f *failingStore) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Commit: f.commit})
}

func (f *failingStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	if f.isDown.Load() {
		return &state.ConflictError{Actor: commits[0].Actor}
	}
	return next(ctx, commits)
}

// TestBackoffOfCalls checks the option retry of a method with a reply. Each pause is random, up to a day.
func TestBackoffOfCalls(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		const day = 24 * time.Hour
		k := newCounters(new(cajun.Kind), cajun.MethodOptions{Retry: guarantee.RetryPolicy{InitialBackoff: day, MaxBackoff: day}})
		store := new(failingStore)
		c := neutral.Start(t, 1, k.host(), cajun.WithState(store.wrap(memstate.New())), harness.Quiet())
		k.add(t, c.Node(0), "a")
		c.Advance(time.Minute) // a change of an owner would end a pause
		store.isDown.Store(true)
		defer store.isDown.Store(false)
		k.runs.Store(0)
		ctx, cancel := context.WithTimeout(neutral.Context(t), time.Minute)
		defer cancel()
		_, err := k.method.Call(ctx, cajun.NewPid(c.Node(0), k.kind, "a"), wrapperspb.Int64(1))
		if runs := k.runs.Load(); err == nil || !strings.Contains(err.Error(), "retried") || runs > 4 {
			t.Errorf("the handler has run %d times in the first minute, and the call returns %v", runs, err)
		}
	})
}

// TestMaxMessage checks the only setting of engine.Config that has no option of its own.
func TestMaxMessage(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		type blob = wrapperspb.BytesValue
		kind := &cajun.Kind{Name: "test.v1.Echo"}
		echo := cajun.NewMethod[*blob, *blob](kind, "Echo", cajun.MethodOptions{})
		c := neutral.Start(t, 1, extend.WithConfig(func(c *engine.Config) error { c.MaxMessage = 64 << 10; return nil }),
			cajun.Host(kind, func(*cajun.Self) (*counter, error) { return new(counter), nil },
				cajun.Handle(echo, func(_ *counter, _ context.Context, r *blob) (*blob, error) { return r, nil })))
		for size, fits := range map[int]bool{60 << 10: true, 70 << 10: false} {
			_, err := echo.Call(neutral.Context(t), cajun.NewPid(c.Client(), kind, "a"), wrapperspb.Bytes(make([]byte, size)))
			if (fits && err != nil) || (!fits && !errors.Is(err, cajun.ErrTooLarge)) {
				t.Errorf("a request of %d bytes: %v", size, err)
			}
		}
	})
}
