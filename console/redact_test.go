//go:build slow

package console

import (
	"context"
	"errors"
	"strings"
	"testing"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/cajuntest"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
)

func TestTroublesShowWithoutTheirReasons(t *testing.T) {
	actors := replyWithoutData(&adminv1.ListActorsResponse{NotStored: "secret-key is damaged"})
	if got := actors.(*adminv1.ListActorsResponse).GetNotStored(); got != reasonWithheld {
		t.Errorf("the reason is %q", got)
	}

	members := []*adminv1.Member{{}, {Load: &adminv1.NodeLoad{FullStore: "no room for secret-key"}}}
	cluster := replyWithoutData(&adminv1.GetClusterResponse{Members: members}).(*adminv1.GetClusterResponse)
	if got := cluster.GetMembers()[1].GetLoad().GetFullStore(); !strings.HasSuffix(got, reasonWithheld) || cluster.GetMembers()[0].GetLoad() != nil {
		t.Errorf("the cluster is %v", cluster)
	}
}

func TestFieldsOfLaterVersionsAreWithheld(t *testing.T) {
	step := new(adminv1.SlowStep)
	step.ProtoReflect().SetUnknown([]byte("\xfa\x07\x0asecret-key"))
	reply := replyWithoutData(&adminv1.ListFailingMessagesResponse{SlowSteps: []*adminv1.SlowStep{step}}).(*adminv1.ListFailingMessagesResponse)
	if unknown := reply.GetSlowSteps()[0].ProtoReflect().GetUnknown(); len(unknown) > 0 {
		t.Errorf("the step has %q", unknown)
	}
}

func TestErrorsNameNoActorsWithoutData(t *testing.T) {
	s := &server{node: cajuntest.Start(t, 1).Node(0)}
	for _, cause := range []error{errors.New("secret-key"), connect.NewError(connect.CodeDataLoss, "secret-key is damaged"),
		connect.NewError(connect.CodeFailedPrecondition, "the queue of secret-key is full")} {
		for _, hasData := range []bool{false, true} {
			ctx := context.WithValue(t.Context(), admissionKey{}, admission{operator: Operator{Data: hasData}})
			fail := func(context.Context, connect.Spec, connect.ServerStream) error { return cause }
			spec := connect.Spec{Procedure: adminv1connect.AdminServiceListTimersProcedure, IdempotencyLevel: connect.IdempotencyNoSideEffects}
			err := s.guard(fail)(ctx, spec, nil)
			if connect.CodeOf(err) != connect.CodeOf(cause) || strings.Contains(err.Error(), "secret-key") != hasData {
				t.Errorf("with Data %t, %v becomes %v", hasData, cause, err)
			}
		}
	}
}
