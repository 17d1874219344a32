//go:build slow

package console_test

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"testing"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/console"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	"github.com/cajun-go/cajun/internal/approval"
	"github.com/cajun-go/cajun/internal/effect"
	"github.com/cajun-go/cajun/internal/extend"
	auditv1 "github.com/cajun-go/cajun/internal/test/support/gen/audit/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/audit/v1/auditv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/programs/auditlog"
	"github.com/cajun-go/cajun/internal/testserver"
	"github.com/cajun-go/cajun/runtime/engine"
)

// TestHistoryNamesOperators changes actors by a call, by approvals and by a deletion.
func TestHistoryNamesOperators(t *testing.T) {
	const kind = auditv1cajun.AccountKind
	ctx := t.Context()
	program := new(auditlog.Program)
	addr := testserver.FreeAddress(t)
	s := &site{Cluster: cajuntest.Start(t, 0), url: "http://" + addr}
	s.Add(approval.Host(), console.With(addr, console.WithAuthorize(func(r *http.Request) (console.Operator, error) {
		name, _, _ := r.BasicAuth()
		return console.Operator{Name: name, Data: name == "olga", Changes: true}, nil
	})))
	s.Add(program.Host()...)
	api := s.client("olga", "")
	want := func(key string, entries ...string) {
		t.Helper()
		page, err := adminv1connect.NewCollectionServiceClient(s.connect("olga", "")).ReadHistory(ctx, &adminv1.ReadHistoryRequest{Kind: kind, Key: key})
		var got []string
		for _, e := range slices.Backward(page.GetEntries()) {
			got = append(got, fmt.Sprintf("%s|%s|%s", e.GetMethod(), e.GetPrincipal(), e.GetApprover()))
		}
		if err != nil || !slices.Equal(got, entries) {
			t.Errorf("the history of %s is %q, want %q: %v", key, got, entries, err)
		}
	}
	_, err := api.CallActor(ctx, &adminv1.CallActorRequest{Kind: kind, Key: "a", Method: "Change", RequestJson: `{"set":{"limit":5}}`, AnyEffect: true})
	check(t, "the call", err, 0)

	described, err := extend.Engine(s.Node(0)).Kind(ctx, kind)
	check(t, "the kind", err, 0)
	for _, principal := range []string{"agent", ""} {
		c := effect.Proposal{Kind: described, Key: "a", Principal: principal, Name: "tool", Request: program.Do(func(ctx context.Context, a *auditlog.Actor) error {
			a.Limit++
			_, err := auditv1cajun.NewAccountPid(a.Self, "b").Change(ctx, &auditv1.Request{Set: &auditv1.AccountState{Cents: a.Limit}})
			return err
		})}
		c.Method, _ = described.Method("Change")
		if principal != "" {
			c.Headers = map[string]string{"cajun-principal": principal}
		}
		preview, err := engine.PartsOf(extend.Engine(s.Node(0))).Effects().Try(ctx, c)
		id, asking := approval.Ask(ctx, s.Node(0), c, preview)
		_, deciding := api.DecideApproval(ctx, &adminv1.DecideApprovalRequest{Id: id, EffectId: preview.ForOperators})
		check(t, "the approval", cmp.Or(err, asking, deciding), 0)
	}
	_, err = auditv1cajun.NewAccountPid(s.Node(0), "b").Change(cajun.WithPrincipal(ctx, "ann"), &auditv1.Request{Set: &auditv1.AccountState{Cents: 1}})
	check(t, "the call of a user", err, 0)
	want("a", "Change|operator:olga|", "Change|agent|operator:olga", "Change||operator:olga")
	want("b", "Change|agent|operator:olga", "Change||operator:olga", "Change|ann|")

	blind := adminv1connect.NewCollectionServiceClient(s.connect("blind", ""))
	_, err = blind.ReadRows(ctx, &adminv1.ReadRowsRequest{Kind: kind, Key: "a", Collection: "bookings"})
	check(t, "rows without the right to see data", err, connect.CodePermissionDenied)
	_, err = blind.ReadHistory(ctx, &adminv1.ReadHistoryRequest{Kind: kind, Key: "a"})
	check(t, "the history without the right to see data", err, connect.CodePermissionDenied)
	_, err = api.DeleteActor(ctx, &adminv1.DeleteActorRequest{Kind: kind, Key: "a"})
	check(t, "the deletion", err, 0)
	want("a", "(delete)|operator:olga|")
}
