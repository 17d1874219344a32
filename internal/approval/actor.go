// Package approval keeps calls that wait for operators. Each one is an actor, which stays as the record of the decision.
package approval

import (
	"context"
	"slices"
	"strings"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	approvalv1 "github.com/cajun-go/cajun/internal/approval/gen/v1"
	"github.com/cajun-go/cajun/internal/approval/gen/v1/approvalv1cajun"
	"github.com/cajun-go/cajun/internal/effect"
	"github.com/cajun-go/cajun/internal/extend"
)

const (
	// keepTime is how long the record of a question stays. reviewPause is how often it looks for deleted actors.
	keepTime, reviewPause = 90 * 24 * time.Hour, time.Hour
)

// Host returns the option that hosts approvals, if the node can.
func Host() cajun.Option {
	return extend.HostIfPossible(approvalv1cajun.HostApproval(func(self *cajun.Self, r *approvalv1.Record) (*actor, error) {
		return &actor{self, r}, nil
	}))
}

type actor struct {
	self   *cajun.Self
	record *approvalv1.Record
}

func (a *actor) Ask(ctx context.Context, r *approvalv1.Record) (*emptypb.Empty, error) {
	if a.record.GetAsked() != nil {
		return new(emptypb.Empty), nil
	}
	proto.Merge(a.record, r)
	return new(emptypb.Empty), a.planReview(ctx, reviewPause)
}

func (a *actor) planReview(ctx context.Context, pause time.Duration) error {
	ctx = cajun.WithPrincipal(ctx, "") // the timer stays after the personal data are erased
	return cajun.Schedule(ctx, approvalv1cajun.NewApprovalPid(a.self, a.self.Key()).Review, new(emptypb.Empty),
		cajun.Timer{Name: "review", After: pause, Every: pause})
}

func (a *actor) Get(context.Context, *emptypb.Empty) (*approvalv1.Record, error) {
	return a.record, nil
}

func (a *actor) Decide(_ context.Context, r *approvalv1.Record) (*emptypb.Empty, error) {
	if err := checkWaiting(a.self.Key(), a.record); err != nil {
		return nil, err
	}
	a.record.Status, a.record.Decision, a.record.Question = r.GetStatus(), r.GetDecision(), r.GetQuestion()
	if q := a.record.GetQuestion(); q != nil && r.GetStatus() != approvalv1.Status_STATUS_WAITING {
		q.Call = nil
	}
	return new(emptypb.Empty), nil
}

func (a *actor) Erase(context.Context, *emptypb.Empty) (*emptypb.Empty, error) {
	eraseData(a.record)
	return new(emptypb.Empty), nil
}

func eraseData(r *approvalv1.Record) {
	expire(r)
	r.Question = nil
}

// expire ends the wait for a decision.
func expire(r *approvalv1.Record) {
	if r.GetStatus() == approvalv1.Status_STATUS_WAITING {
		r.Status = approvalv1.Status_STATUS_EXPIRED
		r.Question.Call = nil
	}
}

func (a *actor) Review(ctx context.Context, _ *emptypb.Empty) error {
	call, _ := cajun.CallFrom(ctx)
	age := max(time.Since(a.record.GetAsked().AsTime()), call.Due.Sub(a.record.GetAsked().AsTime()))
	if age >= keepTime {
		return a.self.Delete(ctx)
	}
	if age >= effect.OperatorTime {
		expire(a.record)
	}
	if a.record.GetQuestion() == nil {
		return a.planReview(ctx, keepTime-age)
	}
	if hasLostSubject(ctx, a.self, a.record) {
		eraseData(a.record)
	}
	return nil
}

// hasLostSubject reports whether an actor in a question is known to be deleted.
func hasLostSubject(ctx context.Context, from cajun.Caller, r *approvalv1.Record) bool {
	return slices.ContainsFunc(r.GetQuestion().GetSubjects(), func(s *approvalv1.Subject) bool {
		pid := func(cajun.Caller, string) (none struct{}) { return none }
		n, err := cajun.NewKeyQuery[*emptypb.Empty](from, &cajun.Kind{Name: s.GetKind()}, pid).Is(s.GetKey()).Count(ctx)
		return err == nil && n == 0
	})
}

// statusOf returns the status of a question, also if its review is late.
func statusOf(r *approvalv1.Record) approvalv1.Status {
	if r.GetStatus() == approvalv1.Status_STATUS_WAITING && time.Since(r.GetAsked().AsTime()) >= effect.OperatorTime {
		return approvalv1.Status_STATUS_EXPIRED
	}
	return r.GetStatus()
}

func statusName(r *approvalv1.Record) string {
	return strings.ToLower(strings.TrimPrefix(statusOf(r).String(), "STATUS_"))
}

// checkWaiting returns an error unless a question can be decided.
func checkWaiting(id string, r *approvalv1.Record) error {
	switch statusOf(r) {
	case approvalv1.Status_STATUS_WAITING:
		return nil
	case approvalv1.Status_STATUS_UNSPECIFIED:
		return connect.Errorf(connect.CodeNotFound, "nothing was changed, because there is no approval %.60q", id)
	}
	return connect.Errorf(connect.CodeFailedPrecondition, "nothing was changed, because the call %s is already %s", id, statusName(r))
}
