//go:build slow

package main

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/examples/assistant/demo"
	assistantv1 "github.com/cajun-go/cajun/examples/gen/assistant/v1"
	"github.com/cajun-go/cajun/examples/gen/assistant/v1/assistantv1cajun"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

// TestAudit runs the audit in fake time while nodes are killed, and version 2 is deployed. cajuntest also runs each process again after every step.
func TestAudit(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		c := cajuntest.Start(t, 0, host(assistant{demo.Model}), cajuntest.WithUndo())
		for range 3 {
			c.Add(cajun.WithProcessVersion(assistantv1cajun.ConversationPid.Ask, 1))
		}
		r, err := demo.Audit(t.Context(), c.Client(), nil, func(f *demo.Faults) (err error) {
			kill := func(node int) {
				sleep.For(t.Context(), time.Second)
				c.Kill(node)
				c.Restart(node)
				f.Killed++
			}
			kill(0)
			kill(1)
			f.Deployment.From = time.Now()
			for old := range 3 {
				c.Add()
				sleep.For(t.Context(), time.Second/4)
				err = errors.Join(err, c.Node(old).Drain(t.Context()))
			}
			f.Deployment.To = time.Now()
			kill(3)
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
		if err := r.SetVerdict(); err != nil {
			t.Errorf("%v: %+v", err, r)
		}
	})
}

// TestStop stops a question while its child pauses after a 429.
func TestStop(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		var researched atomic.Int64
		c := cajuntest.Start(t, 3, host(assistant{func(_ context.Context, prompt string, emit func(string) error) error {
			if strings.HasPrefix(prompt, "Research") {
				researched.Add(1)
				return cajun.RetryIn(errors.New("429"), time.Hour)
			}
			return emit("rain")
		}}))
		chat := assistantv1cajun.NewConversationPid(c.Client(), "17")
		ended := make(chan error, 1)
		go func() {
			_, err := chat.Ask(t.Context(), &assistantv1.Question{User: "ann", MaxTokens: 50})
			ended <- err
		}()
		sleep.For(t.Context(), time.Second)
		wantBudget(t, c, 0, 50)
		if _, err := chat.Stop(t.Context(), &emptypb.Empty{}); err != nil {
			t.Fatal(err)
		}
		if err := <-ended; connect.CodeOf(err) != connect.CodeCanceled {
			t.Errorf("the error is %v", err)
		}
		wantBudget(t, c, 0, 0)
		c.Advance(24 * time.Hour)
		if researched.Load() != 1 {
			t.Errorf("the child has asked the model %d times", researched.Load())
		}
	})
}

// TestLateToken sends a token of a failed attempt in the middle of the next one, and another after the next question has begun.
func TestLateToken(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		var chat assistantv1cajun.ConversationPid
		var earlier atomic.Uint64
		c := cajuntest.Start(t, 1, host(assistant{func(ctx context.Context, prompt string, emit func(string) error) error {
			if strings.HasPrefix(prompt, "Answer") {
				if cajun.AttemptFrom(ctx).Number == 1 {
					earlier.Store(cajun.AttemptID(ctx))
					return errors.Join(emit("old "), errors.New("503"))
				}
				defer earlier.Store(cajun.AttemptID(ctx))
			}
			err := emit("new ")
			if _, err := chat.Write(t.Context(), &assistantv1.Piece{Text: "late ", Attempt: earlier.Load()}); connect.CodeOf(err) != connect.CodeAborted {
				t.Errorf("the late token gets %v", err)
			}
			return err
		}}))
		chat = assistantv1cajun.NewConversationPid(c.Client(), "17")
		for range 2 {
			answer, err := chat.Ask(t.Context(), &assistantv1.Question{User: "ann", MaxTokens: 50})
			draft, _ := chat.Show(t.Context(), &emptypb.Empty{})
			if answer.GetText() != "new " || draft.GetText() != "new " {
				t.Errorf("the answer is {%v}, %v, and the draft {%v}", answer, err, draft)
			}
		}
		wantBudget(t, c, 6, 0)
	})
}

func wantBudget(t *testing.T, c *cajuntest.Cluster, spent, reserved uint32) {
	t.Helper()
	b, err := assistantv1cajun.NewBudgetPid(c.Client(), "ann").Show(t.Context(), &emptypb.Empty{})
	if err != nil || b.GetSpent() != spent || b.GetReserved()["17"] != reserved {
		t.Errorf("the budget is {%v}, %v; want %d spent and %d reserved", b, err, spent, reserved)
	}
}
