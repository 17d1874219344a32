//go:build slow

package console_test

import (
	"log/slog"
	"testing"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/console"
	greeterv1 "github.com/cajun-go/cajun/examples/gen/greeter/v1"
	"github.com/cajun-go/cajun/examples/gen/greeter/v1/greeterv1cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/testserver"
)

// TestDeleteOfNewActor deletes an actor whose state is only in memory, because its constructor has filled it. An operator
// who has mistyped a key must learn that nothing was stored.
func TestDeleteOfNewActor(t *testing.T) {
	addr := testserver.FreeAddress(t)
	s := &site{Cluster: cajuntest.Start(t, 1, console.With(addr), cajun.WithLogger(slog.New(slog.DiscardHandler)),
		greeterv1cajun.HostGreeter(func(_ *cajun.Self, state *greeterv1.GreeterState) (greeter, error) {
			state.AtMostOnce = 100
			return greeter{}, nil
		})), url: "http://" + addr}
	if _, err := greeterv1cajun.NewGreeterPid(s.Client(), "typo").Greet(t.Context(), new(greeterv1.GreetRequest)); err != nil {
		t.Fatal(err)
	}
	reply, err := s.client("", "").DeleteActor(t.Context(), &adminv1.DeleteActorRequest{Kind: greeterv1cajun.GreeterKind, Key: "typo"})
	if err != nil || reply.Found == nil || reply.GetFound() {
		t.Errorf("DeleteActor returned %v, error %v", reply, err)
	}
}
