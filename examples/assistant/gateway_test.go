//go:build slow

package main

import (
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

// TestGateway asks a question that takes longer than a request. Further requests with its key wait for the same process, at any gateway.
func TestGateway(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		var prompts atomic.Int64
		c := cajuntest.Start(t, 2, host(assistant{func(ctx context.Context, _ string, emit func(string) error) error {
			prompts.Add(1)
			sleep.For(ctx, 15*time.Second)
			return emit("rain")
		}}))
		for i, want := range []struct {
			status int
			body   string
		}{
			{http.StatusGatewayTimeout, "deadline_exceeded"}, // it has a timeout
			{http.StatusOK, `"rain"`},                        // it waits for 40 s, which is longer than the call timeout
			{http.StatusOK, `"rain"`},                        // it gets the stored reply
		} {
			r := httptest.NewRequestWithContext(t.Context(), http.MethodPost, "http://127.0.0.1/keys/17/assistant.v1.Conversation/Ask",
				strings.NewReader(`{"user": "ann", "maxTokens": 50}`))
			r.Header.Set("Content-Type", "application/json")
			r.Header.Set("Idempotency-Key", "question-1")
			if i == 0 {
				r.Header.Set("Connect-Timeout-Ms", "5000")
			}
			w := httptest.NewRecorder()
			gateway.NewHandler(c.Node(i%2)).ServeHTTP(w, r)
			if w.Code != want.status || !strings.Contains(w.Body.String(), want.body) {
				t.Errorf("request %d gets %d %s, want %+v", i+1, w.Code, w.Body, want)
			}
		}
		if prompts.Load() != 3 {
			t.Errorf("the model has got %d prompts, want one for the plan, the topic and the answer", prompts.Load())
		}
		wantBudget(t, c, 3, 0)
	})
}
