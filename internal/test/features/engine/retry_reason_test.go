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
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

// failsThenStalls refuses the first load of the actor "a". The later ones take two seconds.
type failsThenStalls struct {
	state.Store
	loads atomic.Int32
}

func (s *failsThenStalls) Load(ctx context.Context, a state.Actor, f state.Fence) (state.Snapshot, error) {
	if a.Key != "a" {
		return s.Store.Load(ctx, a, f)
	} else if s.loads.Add(1) > 1 {
		time.Sleep(2 * time.Second)
	}
	return state.Snapshot{}, errors.New("bad block")
}

// TestDeadlineInRetryKeepsReason lets the deadline pass during a retry, and not between two attempts.
func TestDeadlineInRetryKeepsReason(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		c := cajuntest.Start(t, 1, cajun.WithState(&failsThenStalls{Store: memstate.New()}), cells[*wrapperspb.StringValue]())
		ctx, cancel := context.WithTimeout(cajun.WithLevel(t.Context(), cajun.ExactlyOnce), time.Second)
		defer cancel()
		_, err := cellSwap.Call(ctx, cajun.NewPid(c.Client(), cellKind, "a"), new(wrapperspb.BytesValue))
		if !errors.Is(err, context.DeadlineExceeded) || !strings.Contains(fmt.Sprint(err), "bad block") {
			t.Errorf("the error is %v", err)
		}
	})
}
