package engine_test

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/cajun-go/cajun"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
)

// TestLimitsHaveErrors checks that errors.Is recognizes each exceeded limit, on the same and on another node. If a
// handler's own call exceeds a limit, the error for its caller does not match.
func TestLimitsHaveErrors(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		a := w.counterOn(0, owner, "a")
		w.on("sends", func(ctx context.Context, self *cajun.Self) error {
			var err error
			for range cajun.MaxSends + 1 {
				err = counterFrom(self, key(a)).NoteSure(ctx, &probev1.AddRequest{})
			}
			if !errors.Is(err, cajun.ErrTooManyMessages) {
				t.Errorf("the error does not match ErrTooManyMessages: %v", err)
			}
			return err
		})
		_, err := a.AddOnce(ctx, &probev1.AddRequest{Script: "sends"})
		if err == nil || errors.Is(err, cajun.ErrTooManyMessages) {
			t.Errorf("the caller's error must not match ErrTooManyMessages, because the handler exceeded the limit: %v", err)
		}
		if _, err := a.Add(ctx, &probev1.AddRequest{Script: strings.Repeat("x", 5<<20)}); !errors.Is(err, cajun.ErrTooLarge) {
			t.Errorf("the error of a large request does not match ErrTooLarge: %v", err)
		}
		for _, key := range []string{"", strings.Repeat("x", cajun.MaxKey+1), "\xff"} {
			if _, err := counterFrom(w.Node(0), key).Add(ctx, &probev1.AddRequest{}); !errors.Is(err, cajun.ErrInvalidKey) {
				t.Errorf("the error for the key %.5q does not match ErrInvalidKey: %v", key, err)
			}
		}
		gate := w.hold("wait")
		ended := async(func() (*probev1.AddReply, error) { return a.Add(ctx, &probev1.AddRequest{Script: "wait"}) })
		receive(t, "the actor is busy", gate.entered)
		const calls = 20
		results := make(chan error, calls)
		for range calls {
			go func() {
				_, err := a.Add(ctx, &probev1.AddRequest{})
				results <- err
			}()
		}
		if err := receive(t, "a call is refused", results); !errors.Is(err, cajun.ErrMailboxFull) || errors.Is(err, cajun.ErrTooLarge) {
			t.Errorf("the error of a full mailbox must match only ErrMailboxFull: %v", err)
		}
		gate.release()
		receive(t, "the first call ends", ended)
		for range calls - 1 {
			receive(t, "all calls end", results)
		}
	})
}
