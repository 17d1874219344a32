//go:build slow

package mcp_test

import (
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/approval/gen/v1/approvalv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun"
	"github.com/cajun-go/cajun/mcp"
)

// latest returns the newest approval.
func (s *site) latest() *adminv1.Approval {
	s.Helper()
	list, err := s.admin.ListApprovals(s.Context(), &adminv1.ListApprovalsRequest{All: true})
	if err != nil || len(list.GetApprovals()) == 0 {
		s.Fatal(list, err)
	}
	return list.GetApprovals()[0]
}

// decide approves the effect of an approval, or refuses it with a reason. It returns the new status, or the error.
func (s *site) decide(a *adminv1.Approval, refusal string) string {
	r := &adminv1.DecideApprovalRequest{Id: a.GetId(), Refuse: refusal != "", Reason: refusal}
	if refusal == "" {
		r.EffectId = a.GetEffect().GetId()
	}
	reply, err := s.admin.DecideApproval(s.Context(), r)
	if err != nil {
		return err.Error()
	}
	return reply.GetApproval().GetStatus()
}

// stored returns everything that the actors of approvals have stored.
func (s *site) stored() (all string) {
	for a, err := range approvalv1cajun.ApprovalsByKey(s.Node(0)).States(s.Context()) {
		encoded, _ := proto.Marshal(a.State)
		all += fmt.Sprint(string(encoded), err)
	}
	return all
}

func TestNoUserTakesAllApprovals(t *testing.T) {
	s := start(t, mcp.AskOperators())
	script := &agent{site: s, user: "script"}
	alice := &agent{site: s, user: "alice"}
	again := func(i int) string { return fmt.Sprintf(`{"account":"alice","to":"bob","cents":100,"repeat":%d}`, i+1) }
	for i := range 1000 {
		script.wants(pay, again(i), "waits for the approval", 500)
	}
	script.wants(pay, again(1000), "cannot be stored for them now", 500)
	for i := range 10 {
		alice.wants(pay, again(i), "waits for the approval", 500)
	}
	alice.wants(pay, again(10), "cannot be stored for them now", 500)
}

func TestOperatorsApprove(t *testing.T) {
	s := start(t, mcp.AskOperators())
	a := &agent{site: s, user: "alice", spreads: true, answer: yes}
	const payWithPin = `{"account":"alice","to":"bob","cents":100,"pin":"secret"}`
	a.wants(pay, payWithPin, "waits for the approval of an operator", 500)
	asked := s.latest()
	a.wants(pay, payWithPin, asked.GetId(), 500)
	if asked.GetPrincipal() != "alice" || !strings.Contains(asked.GetEffect().GetText(), "0 → 100") || strings.Contains(s.stored(), "secret") {
		t.Errorf("the operator sees %v, and the store has %q", asked, s.stored())
	}
	dryrun.Put(t, s.Node(0), "bob", 5)
	if first, second := s.decide(asked, ""), s.decide(s.latest(), ""); first != "waiting" || second != "approved" {
		t.Errorf("after a deposit, the old changes are %s, and the new ones %s", first, second)
	}
	a.wants(pay, payWithPin, "not executed again", 400)
	if got := s.latest(); got.GetOperator() != "Olga" || !strings.Contains(got.GetEffect().GetText(), "5 → 105") || !strings.Contains(s.decide(got, "no"), "already approved") {
		t.Errorf("the record is %v", got)
	}

	a.wants(pay, payBob, "waits for", 400)
	if asked = s.latest(); s.decide(asked, "Too much.") != "refused" || !strings.Contains(s.decide(asked, ""), "already refused") {
		t.Errorf("the record is %v", s.latest())
	}
	a.wants(pay, payBob, "Do not repeat it. Too much.", 400)

	a.wants("Printer_Print", `{"name":"p"}`, "waits for", 400) // has no state
	s.decide(s.latest(), "")
	a.wants("Printer_Print", `{"name":"p"}`, "not executed again", 400)

	a.wants("Account_Run", `{"account":"bob","name":"ask who"}`, "waits for", 400)
	s.decide(s.latest(), "")
	if fmt.Sprint(dryrun.Get(t, s.Node(0), "alice").GetLog()) != "[alice]" {
		t.Error("the nested call has not got the principal of the agent")
	}
}

// TestDecisionIsOneCommit lets two operators decide at the same time.
func TestDecisionIsOneCommit(t *testing.T) {
	s := start(t)
	a := &agent{site: s, user: "alice", version: "2025-03-26"}
	cents := int64(500) // a client that cannot ask
	for i := range 20 {
		a.wants(pay, fmt.Sprintf(`{"account":"alice","to":"bob","cents":1,"repeat":%d}`, i+1), "waits for", cents)
		var both sync.WaitGroup
		for asked, refusals := s.latest(), []string{"", "no"}; len(refusals) > 0; refusals = refusals[1:] {
			both.Go(func() { s.decide(asked, refusals[0]) })
		}
		both.Wait()
		if s.latest().GetStatus() == "approved" {
			cents--
		}
	}
	a.wants("Account_Get", `{"account":"alice"}`, fmt.Sprint(cents), cents)
}

func TestApprovalsEnd(t *testing.T) {
	s := start(t)
	a := &agent{site: s, user: "nobody"}
	a.wants(pay, payBob, "waits for", 500)
	s.Advance(23 * time.Hour)
	if s.latest().GetStatus() != "waiting" {
		t.Error("the call has not waited for a day")
	}
	s.Advance(2 * time.Hour)
	if !strings.Contains(s.decide(s.latest(), ""), "already expired") {
		t.Error("the call has waited for more than a day")
	}
	// An operator deletes an actor that does not even exist.
	if _, err := s.admin.DeleteActor(t.Context(), &adminv1.DeleteActorRequest{Kind: "lab.v1.Account", Key: "bob"}); err != nil || strings.Contains(s.stored(), "bob") {
		t.Errorf("after the deletion of an actor: %v, %q", err, s.stored())
	}
	a.wants("Account_Put", `{"account":"alice"}`, "waits for", 500)
	a.wants("Account_Run", `{"account":"alice","name":"delete"}`, "waits for", 500)
	s.decide(s.latest(), "")
	s.Advance(2 * time.Hour)
	if strings.Contains(s.stored(), "alice") || !s.latest().GetIsErased() || s.latest().GetOperator() != "Olga" {
		t.Errorf("after an actor has deleted itself: %q", s.stored())
	}
	s.Advance(91 * 24 * time.Hour)
	if s.stored() != "" {
		t.Errorf("after 90 days: %q", s.stored())
	}
}
