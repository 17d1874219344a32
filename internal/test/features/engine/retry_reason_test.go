package engine_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// failsThenStalls refuses the first load of the actor "a". The later ones take two seconds.
type failsThenStalls struct {
	loads atomic.Int32
}

func (s *failsThenStalls) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Load: s.load})
}

func (s *failsThenStalls) load(ctx context.Context, a state.Actor, f state.Fence, next statetest.LoadFunc) (state.Snapshot, error) {
	if a.Key != "a" {
		return next(ctx, a, f)
	} else if s.loads.Add(1) > 1 {
		time.Sleep(2 * time.Second)
	}
	return state.Snapshot{}, errors.New("bad block")
}

// TestDeadlineInRetryKeepsReason lets the deadline pass during a retry, and not between two attempts.
func TestDeadlineInRetryKeepsReason(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		c := harness.Start(t, 1, cajun.WithState(new(failsThenStalls).wrap(memstate.New())), cells[*wrapperspb.StringValue]())
		ctx, cancel := context.WithTimeout(cajun.WithLevel(t.Context(), cajun.ExactlyOnce), time.Second)
		defer cancel()
		_, err := cellSwap.Call(ctx, cajun.NewPid(c.Client(), cellKind, "a"), new(wrapperspb.BytesValue))
		if !errors.Is(err, context.DeadlineExceeded) || !strings.Contains(fmt.Sprint(err), "bad block") {
			t.Errorf("the error is %v", err)
		}
	})
}

// TestLateRetryKeepsReason lets the deadline pass during a retry that fails with an error which allows a further one. That is what an
// operator's request gets from a store that has run out of time.
func TestLateRetryKeepsReason(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		store := new(failsThenWaits)
		c := harness.Start(t, 1, cajun.WithState(store.wrap(memstate.New())), cells[*wrapperspb.StringValue]())
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()

		request := &adminv1.ListProcessesRequest{Kind: cellKind.Name, Key: "a"}
		_, err := extend.Engine(c.Node(0)).Processes().ListProcesses(ctx, request)
		if !errors.Is(err, context.DeadlineExceeded) || !strings.Contains(fmt.Sprint(err), "bad block") {
			t.Errorf("the error is %v", err)
		}
	})
}

// failsThenWaits refuses the first load of the actor "a". The later ones wait until their context ends.
type failsThenWaits struct {
	hasFailed atomic.Bool
}

func (s *failsThenWaits) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Load: s.load})
}

func (s *failsThenWaits) load(ctx context.Context, a state.Actor, f state.Fence, next statetest.LoadFunc) (state.Snapshot, error) {
	if a.Key != "a" {
		return next(ctx, a, f)
	}

	hadFailed := s.hasFailed.Swap(true)
	if !hadFailed {
		return state.Snapshot{}, errors.New("bad block")
	}
	<-ctx.Done()
	return state.Snapshot{}, ctx.Err()
}
