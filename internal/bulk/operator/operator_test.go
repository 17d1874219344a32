//go:build slow

package operator_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/bulk/operator"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

func TestParseSelection(t *testing.T) {
	kinds := []*adminv1.Kind{{Name: "a.Tenant", Home: "tenant"}, {Name: "a.Card", Names: []string{"old.Pass", "a.Card"}}, {Name: "b.Card"},
		{Name: "c.Pin", Names: []string{"old.card"}}}
	for text, want := range map[string]string{
		"tenant/acme": "||tenant|acme", "tenant:a%20b": "||tenant|a b", "Tenant/acme": "a.Tenant|acme||", "Tenant": "a.Tenant|||",
		"a.card/x/y:z": "a.Card|x/y:z||", "Pass": "a.Card|||", "card": "c.Pin|||",
		"tenant": "add the name of a home", "tenant/acme/1": "is no home", "tenant/": "selects nothing", "Tenant/": "selects nothing",
		"Tenant,pin": "a.Tenant,c.Pin|||", "Tenant, Pin": "a.Tenant,c.Pin|||", "Tenant/a,b": "a.Tenant|a,b||", "Tenant,Pin/a": "several kinds and a key",
		"Tenant,": `no option home ""`, "Tenant,Card": "several kinds are called",
		"": "selects nothing", "Card": "several kinds", "Tenant:%": "wrong escape", "tenants/acme": "there are tenant/NAME, a.Tenant",
	} {
		s, err := operator.ParseSelection(text, kinds)
		got := strings.Join([]string{strings.Join(s.GetKinds(), ","), s.GetKey(), s.GetOption(), s.GetName()}, "|")
		if got != want && (err == nil || !strings.Contains(err.Error(), want)) {
			t.Errorf("%q gives %s and %v, want %s", text, got, err, want)
		}
	}
}

// node holds actors whose keys say how they answer.
type node struct {
	operator.Client
	attempts map[string]int
}

func (node) ListHeld(context.Context, *adminv1.ListHeldRequest) (*adminv1.ListHeldResponse, error) {
	return &adminv1.ListHeldResponse{Actors: []*adminv1.StoredActor{{Key: "refuses"}, {Key: "busy"}, {Key: "away"}, {Key: "stuck"}}}, nil
}

func (n node) Import(_ context.Context, r *adminv1.ImportRequest) (*adminv1.ImportResponse, error) {
	reply := new(adminv1.ImportResponse)
	for _, a := range r.GetActors() {
		out := &adminv1.ImportedActor{Result: &statev1.ImportResult{Outcome: statev1.ImportResult_OUTCOME_BUSY}}
		n.attempts[a.GetKey()]++
		switch {
		case n.attempts[a.GetKey()] == 3 && a.GetKey() != "stuck":
			out.Result.Outcome = statev1.ImportResult_OUTCOME_DONE
		case a.GetKey() == "refuses" || a.GetKey() == "away":
			out = &adminv1.ImportedActor{Failure: &adminv1.BulkFailure{Code: 9, Message: "no", IsTransient: a.GetKey() == "away"}}
		}
		reply.Actors = append(reply.Actors, out)
	}
	return reply, nil
}

func TestReleaseRepeatsAndGivesUp(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		n := node{attempts: map[string]int{}}
		released, err := operator.Release(t.Context(), n, &adminv1.Selection{Kinds: []string{"a"}})
		if released != 2 || !strings.Contains(fmt.Sprint(err), "2 actors are still held") || n.attempts["refuses"] != 1 {
			t.Errorf("%d are released after %v: %v", released, n.attempts, err)
		}
	})
}
