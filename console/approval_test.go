//go:build slow

package console_test

import (
	"strings"
	"testing"

	"google.golang.org/protobuf/encoding/prototext"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/console"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	effectv1 "github.com/cajun-go/cajun/gen/cajun/effect/v1"
	"github.com/cajun-go/cajun/internal/approval"
	approvalv1 "github.com/cajun-go/cajun/internal/approval/gen/v1"
	"github.com/cajun-go/cajun/internal/approval/gen/v1/approvalv1cajun"
	"github.com/cajun-go/cajun/internal/effect"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/gen/audit/v1/auditv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/programs/auditlog"
	"github.com/cajun-go/cajun/internal/testserver"
)

// earlierEffect is from a program in which no field had debug_redact, and in which the field pin had the name code.
const earlierEffect = `actors {kind: "audit.v1.Account" key: "a"
	changes {field: "pin" before: '"SECRET"' after: '"SECRET 2"'}
	changes {field: "code" after: '"SECRET"'}
	changes {field: "limit" before: "1" after: "now+15m (1800000000)"}
	changes {field: "address" after: '{"door_code":now (1800000000),"city":"Rome","lock":"SECRET"}'}
	changes {field: 'by_token["SECRET"]' after: '{"token":"SECRET","cents":"5"}'}
	changes {field: 'secrets["SECRET"].cents' before: "1" after: "2"}
	changes {field: "bookings[up to next-9]" before: "(all rows)"}
	tasks {type: TYPE_MESSAGE kind: "audit.v1.Account" key: "b" method: "Tell" request: '{"set":{"owner":"Bob","pin":"SECRET"}}'}
	tasks {type: TYPE_CANCEL_PROCESSES kind: "audit.v1.Account" key: "b" method: "Work" request: '"SECRET"'}
	tasks {type: TYPE_STATEMENT sql: "select $1" arguments: '"SECRET"'}}
actors {kind: "removed.v1.Kind" key: "c" changes {field: "pin" after: '"SECRET"'}}
text: "SECRET" id: "the ID"`

const effectNow = `audit.v1.Account/a
  pin: (hidden) → (hidden)
  code: + (hidden)
  limit: 1 → now+15m (1800000000)
  address: + {"door_code":(hidden),"city":"Rome","lock":(hidden)}
  by_token[(hidden)]: + {"token":(hidden),"cents":"5"}
  secrets[(hidden)]: (hidden) → (hidden)
  bookings[up to next-9]: - (all rows)
  sends audit.v1.Account/b Tell {"set":{"owner":"Bob","pin":(hidden)}}
  cancels the processes of Work in audit.v1.Account/b with the idempotency key (hidden)
  runs "select $1" with [(hidden)]
removed.v1.Kind/c
  pin: + (hidden)
`

func TestApprovalsHideFieldsThatGetTheOptionLater(t *testing.T) {
	const kind = auditv1cajun.AccountKind
	ctx := t.Context()
	addr := testserver.FreeAddress(t)
	s := &site{Cluster: cajuntest.Start(t, 0), url: "http://" + addr}
	s.Add(approval.Host(), console.With(addr))
	s.Add(new(auditlog.Program).Host()...)
	api := s.client("", "")
	wantShown := func(a *adminv1.Approval) {
		t.Helper()
		isHidden := a.GetRequest() == `{"set":{"owner":"Ada","pin":(hidden)}}` && !strings.Contains(a.String(), "SECRET")
		if !isHidden || a.GetEffect().GetText() != effectNow || a.GetEffect().GetId() != "the ID" {
			t.Errorf("the approval is %v, with the text\n%s", a, a.GetEffect().GetText())
		}
	}

	stored := new(effectv1.Effect)
	check(t, "the effect", prototext.Unmarshal([]byte(earlierEffect), stored), 0)
	pid := approvalv1cajun.NewApprovalPid(s.Node(0), "1")
	_, err := pid.Ask(ctx, &approvalv1.Record{Status: approvalv1.Status_STATUS_WAITING, Asked: timestamppb.Now(), Kind: kind, Method: "Change",
		Question: &approvalv1.Question{Key: "a", Request: `{"set":{"owner":"Ada","pin":"SECRET"}}`, Effect: stored}})
	check(t, "the question", err, 0)

	list, err := api.ListApprovals(ctx, &adminv1.ListApprovalsRequest{Id: "1"})
	if err != nil || len(list.GetApprovals()) != 1 {
		t.Fatal(list, err)
	}
	wantShown(list.GetApprovals()[0])
	record, err := api.GetActor(ctx, &adminv1.GetActorRequest{Kind: approvalv1cajun.ApprovalKind, Key: "1"})
	if err != nil || record.GetStateJson() == "" || strings.Contains(record.String(), "SECRET") {
		t.Errorf("the actor of the approval is %v: %v", record, err)
	}
	decided, err := api.DecideApproval(ctx, &adminv1.DecideApprovalRequest{Id: "1", Refuse: true})
	check(t, "the refusal", err, 0)
	wantShown(decided.GetApproval())
}

// TestArgumentsStayWhileTheSameFieldsAreHidden has the arguments of a statement, which do not tell from which fields they are made.
func TestArgumentsStayWhileTheSameFieldsAreHidden(t *testing.T) {
	const kind = auditv1cajun.AccountKind
	kinds := effect.Kinds(extend.Engine(cajuntest.Start(t, 1, new(auditlog.Program).Host()...).Node(0)).Kind)
	stored := &effectv1.Effect{Actors: []*effectv1.Actor{{Kind: kind, Key: "a",
		Tasks: []*effectv1.Task{{Type: effectv1.Task_TYPE_STATEMENT, Sql: "select $1", Arguments: []string{"4711"}}}}}}
	present, _ := kinds.HashOfHidden(t.Context(), kind, stored)
	for hash, isShown := range map[string]bool{string(present): true, "": false, "of other fields": false} {
		if text := kinds.HideEffect(t.Context(), kind, stored, []byte(hash)).GetText(); strings.Contains(text, "4711") != isShown {
			t.Errorf("with the hash %x, the effect is %s", hash, text)
		}
	}
}
