package gateway_test

import (
	"context"
	"encoding/json"
	"strings"
	"testing"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun"
)

// TestKeptErrors checks the outcome of an error that keeps its changes: after a call, a dry run, and the approval of equal changes.
func TestKeptErrors(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		var refusal error = connect.NewError(connect.CodeUnavailable, "too many attempts")
		keeps := true
		lab := &dryrun.Lab{Scripts: map[string]dryrun.Script{"count": func(_ context.Context, a *dryrun.Account, _ string) error {
			a.State.Cents++
			if keeps {
				return cajun.Keep(refusal)
			}
			return nil
		}}}
		node := cajuntest.Start(t, 1, lab.Host()).Node(0)
		h := gateway.NewHandler(node, gateway.WithPreviews())
		const path, request = "/keys/alice/lab.v1.Account/Run", `{"name":"count"}`
		want := func(prefix, outcome string, cents int64) {
			t.Helper()
			w := postTo(h, prefix+path, request)
			if w.Header().Get(gateway.OutcomeHeader) != outcome || !strings.Contains(w.Body.String(), "too many attempts") {
				t.Errorf("%s: got %v %s", prefix, w.Header(), w.Body)
			}
			if got := dryrun.Get(t, node, "alice").GetCents(); got != cents {
				t.Errorf("%s: the count is %d, want %d", prefix, got, cents)
			}
		}

		want("", "KEPT", 1)
		want("/preview", "ANSWERED", 1)

		keeps = false
		var shown previewed
		if err := json.Unmarshal(postTo(h, "/preview"+path, request).Body.Bytes(), &shown); err != nil {
			t.Fatal(err)
		}
		keeps = true
		for range 2 { // the second one gets the stored error
			want("/approved/"+shown.Effect.ID, "KEPT", 2)
		}
	})
}
