package approval

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/known/emptypb"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	effectv1 "github.com/cajun-go/cajun/gen/cajun/effect/v1"
	"github.com/cajun-go/cajun/guarantee"
	approvalv1 "github.com/cajun-go/cajun/internal/approval/gen/v1"
	"github.com/cajun-go/cajun/internal/approval/gen/v1/approvalv1cajun"
	"github.com/cajun-go/cajun/internal/effect"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/input"
	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state"
)

// Admin adds calls and approvals to the API for operators.
type Admin struct {
	adminv1connect.AdminServiceHandler
	Node *cajun.Node
	// Operator returns the name of the operator who has sent a request.
	Operator func(context.Context) string
}

// ListMethods implements the API.
func (a Admin) ListMethods(ctx context.Context, r *adminv1.ListMethodsRequest) (*adminv1.ListMethodsResponse, error) {
	kind, err := extend.Engine(a.Node).Kind(ctx, r.GetKind())
	if err != nil {
		return nil, err
	}
	reply := new(adminv1.ListMethodsResponse)
	for _, m := range kind.Methods() {
		if !m.Streams() && !strings.HasPrefix(kind.Name(), "cajun.") {
			reply.Methods = append(reply.Methods, &adminv1.MethodDescription{Name: m.Spec().Name, Comment: kind.Comment(m.Descriptor()),
				RequestTemplate: template(m.Descriptor().Input(), m.KeyField(), nil), OnlyReads: m.NoSideEffects(), Aliases: kind.Aliases(m)})
		}
	}
	return reply, nil
}

// template returns JSON with the fields of a request. It has one field of each oneof. outer has the messages that contain it.
func template(m protoreflect.MessageDescriptor, key protoreflect.FieldDescriptor, outer []protoreflect.FullName) string {
	var fields []string
	for _, f := range column.AllFields(m) {
		if oneof := f.ContainingOneof(); f == key || (oneof != nil && oneof.Fields().Get(0) != f) {
			continue
		}
		value := "0"
		switch inner := f.Message(); {
		case f.IsMap():
			value = "{}"
		case f.IsList():
			value = "[]"
		case column.MessageName(f) == column.Timestamp:
			value = time.Now().UTC().Truncate(time.Hour).Format(`"2006-01-02T15:04:05Z"`)
		case column.MessageName(f) == column.Duration:
			value = `"0s"`
		case inner != nil && (inner.FullName().Parent() == "google.protobuf" || len(outer) > 2 || slices.Contains(outer, inner.FullName())):
			value = "null"
		case inner != nil:
			value = template(inner, nil, append(outer, m.FullName()))
		case f.Enum() != nil:
			value = `"` + string(f.Enum().Values().Get(0).Name()) + `"`
		case f.Kind() == protoreflect.BoolKind:
			value = "false"
		case f.Kind() == protoreflect.StringKind || f.Kind() == protoreflect.BytesKind:
			value = `""`
		}
		fields = append(fields, `"`+f.TextName()+`":`+value)
	}
	return "{" + strings.Join(fields, ",") + "}"
}

// CallActor implements the API.
func (a Admin) CallActor(ctx context.Context, r *adminv1.CallActorRequest) (*adminv1.CallActorResponse, error) {
	c, err := newCall(ctx, a.Node, r.GetKind(), r.GetMethod())
	if err != nil {
		return nil, err
	}
	err = input.UnmarshalJSON(input.ChargeOf(ctx), protojson.UnmarshalOptions{Resolver: c.Kind.Types()}, []byte(cmp.Or(r.GetRequestJson(), "{}")), c.Request)
	if refusal := input.Refusal(err); refusal != nil {
		return nil, rpc.Refuse(refusal.Code(), "%s", refusal.Message()).Err()
	}
	if err != nil {
		return nil, rpc.Refuse(connect.CodeInvalidArgument, "the call was not made, because the request is invalid: %v; write it like %s", err,
			template(c.Method.Descriptor().Input(), c.Method.KeyField(), nil)).Err()
	}
	c.Key, c.Approved, c.IsUnasked, c.Principal = r.GetKey(), r.GetEffectId(), r.GetAnyEffect(), rpc.OperatorPrincipal(a.Operator(ctx))
	c.IsOperator = true
	c.Headers = map[string]string{rpc.PrincipalHeader: c.Principal}
	result, err := engine.PartsOf(extend.Engine(a.Node)).Effects().Try(ctx, c)
	if err != nil {
		return nil, tellKept(err)
	}
	reply := &adminv1.CallActorResponse{Effect: result.Effect, IsStored: result.IsStored, IsReplayed: result.IsReplayed}
	if result.Reply != nil {
		column.Hide(result.Reply.ProtoReflect(), c.Kind.Types())
		text, _ := protojson.MarshalOptions{Resolver: c.Kind.Types(), UseProtoNames: true}.Marshal(result.Reply) // the call may be stored
		reply.ReplyJson = string(text)
	}
	return reply, nil
}

// tellKept adds to the error of an operator's call that it has committed, if it has. The handler's code would hide that text.
func tellKept(err error) error {
	if err == nil || rpc.OutcomeOf(err) != guarantee.Kept {
		return err
	}
	return rpc.NewError(connect.CodeUnknown, guarantee.Kept, "the call has committed its changes, and has returned an error: %v", err)
}

// isUsed reports whether a node has ever hosted approvals.
func isUsed(err error) bool { return connect.CodeOf(err) != connect.CodeNotFound }

// ListApprovals implements the API.
func (a Admin) ListApprovals(ctx context.Context, r *adminv1.ListApprovalsRequest) (*adminv1.ListApprovalsResponse, error) {
	size := int(min(cmp.Or(r.GetPageSize(), 100), 1000))
	reply := new(adminv1.ListApprovalsResponse)
	read := approvalv1cajun.ApprovalsByStatusAndAsked(a.Node, approvalv1.Status_STATUS_WAITING).Limit(size).StatesPage
	if r.GetId() != "" {
		read = approvalv1cajun.ApprovalsByKey(a.Node).Is(r.GetId()).StatesPage
	} else if r.GetAll() {
		read = approvalv1cajun.ApprovalsByAsked(a.Node).Descending().Limit(size).StatesPage
	}
	page, next, err := read(ctx, r.GetPageToken())
	if err != nil && isUsed(err) {
		return nil, rpc.ForOperator(err)
	}
	for _, s := range page {
		if hasLostSubject(ctx, a.Node, s.State) {
			if _, err := s.Pid.Erase(ctx, new(emptypb.Empty)); err != nil {
				return nil, rpc.ForOperator(err)
			}
			eraseData(s.State)
		}
		if r.GetId() != "" || r.GetAll() || statusOf(s.State) == approvalv1.Status_STATUS_WAITING {
			reply.Approvals = append(reply.Approvals, describe(ctx, a.Node, s.Pid.Key(), s.State))
		}
	}
	reply.NextPageToken = next
	return reply, nil
}

// describe returns a question without the values that are hidden now.
func describe(ctx context.Context, n *cajun.Node, id string, r *approvalv1.Record) *adminv1.Approval {
	q := r.GetQuestion()
	kinds := effect.Kinds(extend.Engine(n).Kind)
	request := kinds.HideRequest(ctx, r.GetKind(), r.GetMethod(), q.GetRequest())
	changes := kinds.HideEffect(ctx, r.GetKind(), q.GetEffect(), q.GetHiddenFieldsHash())
	return &adminv1.Approval{Id: id, Status: statusName(r), Asked: r.GetAsked(), Kind: r.GetKind(), Method: r.GetMethod(), Key: q.GetKey(),
		Principal: q.GetPrincipal(), Request: request, Effect: changes, Reason: q.GetReason(), IsErased: q == nil,
		Operator: r.GetDecision().GetOperator(), Decided: r.GetDecision().GetTime()}
}

// maxReason bounds what an operator writes, in bytes.
const maxReason = 2000

// DecideApproval implements the API.
func (a Admin) DecideApproval(ctx context.Context, r *adminv1.DecideApprovalRequest) (*adminv1.DecideApprovalResponse, error) {
	if r.GetRefuse() == (r.GetEffectId() != "") || len(r.GetReason()) > maxReason {
		return nil, connect.Errorf(connect.CodeInvalidArgument, "set either refuse or effect_id, and a reason of at most %d bytes", maxReason)
	}
	pid := approvalv1cajun.NewApprovalPid(a.Node, r.GetId())
	record, err := pid.Get(ctx, new(emptypb.Empty))
	if err == nil || !isUsed(err) {
		err = checkWaiting(r.GetId(), record)
	}
	if err != nil {
		return nil, rpc.ForOperator(err)
	}
	record.Status, record.Question.Reason = approvalv1.Status_STATUS_REFUSED, r.GetReason()
	record.Decision = &approvalv1.Decision{Operator: a.Operator(ctx), Time: timestamppb.Now()}
	if r.GetRefuse() {
		_, err = pid.Decide(ctx, record)
	} else {
		record, err = approve(ctx, a.Node, pid, record, r.GetEffectId())
	}
	if err != nil {
		return nil, rpc.ForOperator(err)
	}
	return &adminv1.DecideApprovalResponse{Approval: describe(ctx, a.Node, r.GetId(), record)}, nil
}

// approve makes the call of a question, and stores the decision in its commit. If the effect has changed, the question goes on with
// the new one.
func approve(ctx context.Context, n *cajun.Node, pid approvalv1cajun.ApprovalPid, asked *approvalv1.Record, effectID string) (
	decided *approvalv1.Record, err error) {
	c, err := unseal(ctx, n, pid.Key(), asked)
	if err != nil {
		return nil, err
	}
	ctx = cajun.WithPrincipal(ctx, c.Principal) // and not the operator, also if the call has none
	ctx = cajun.WithHeader(ctx, rpc.ApproverHeader, rpc.OperatorPrincipal(asked.GetDecision().GetOperator()))
	c.Approved, c.Then = effectID, func(ctx context.Context, result effect.TryResult) error {
		decided = proto.CloneOf(asked)
		decided.Status = approvalv1.Status_STATUS_APPROVED
		if !result.IsReplayed {
			setEffect(ctx, n, decided, result.Effect, result.Exists)
		}
		if slices.ContainsFunc(result.Effect.GetActors(), (*effectv1.Actor).GetIsDeleted) {
			decided.Question = nil
		}
		_, err := pid.Decide(ctx, decided)
		return err
	}
	result, err := engine.PartsOf(extend.Engine(n)).Effects().Try(ctx, c)
	if err != nil || result.IsStored {
		return decided, tellKept(err)
	}
	if result.ForOperators == "" {
		return nil, connect.Errorf(connect.CodeFailedPrecondition, "nothing was stored, because the call cannot be approved now: %s",
			cmp.Or(result.Effect.GetRefusal(), "it changes nothing"))
	}
	asked.Status = approvalv1.Status_STATUS_WAITING
	asked.Decision = nil
	asked.Question.Reason = ""
	setEffect(ctx, n, asked, forOperators(result), result.Existed)
	_, err = pid.Decide(ctx, asked)
	return asked, err
}

// DeleteActor implements the API. It also erases the questions about the actor.
func (a Admin) DeleteActor(ctx context.Context, r *adminv1.DeleteActorRequest) (*adminv1.DeleteActorResponse, error) {
	reply, err := a.AdminServiceHandler.DeleteActor(ctx, r)
	if err != nil || !slices.Contains(a.Node.KindNames(), approvalv1cajun.ApprovalKind) {
		return reply, err
	}
	deleted := r.GetKind()
	if k, err := extend.Engine(a.Node).Kind(ctx, deleted); err == nil {
		deleted = string(k.Descriptor().FullName()) // as in effects
	}
	if err := erase(ctx, a.Node, func(kind, key string) bool { return kind == deleted && key == r.GetKey() }); err != nil {
		return nil, connect.Errorf(connect.CodeUnavailable, "the actor is deleted, but approvals may still have its data: delete it again: %v", err)
	}
	return reply, nil
}

// Homes adds approvals to the API for whole homes.
type Homes struct {
	adminv1connect.HomeServiceHandler
	Node *cajun.Node
}

// DeleteHome implements the API. The last page also erases the questions about the actors of the home.
func (h Homes) DeleteHome(ctx context.Context, r *adminv1.DeleteHomeRequest) (*adminv1.DeleteHomeResponse, error) {
	reply, err := h.HomeServiceHandler.DeleteHome(ctx, r)
	if err != nil || reply.GetNextPageToken() != "" || !slices.Contains(h.Node.KindNames(), approvalv1cajun.ApprovalKind) {
		return reply, err
	}
	err = erase(ctx, h.Node, func(kind, key string) bool {
		info, _ := engine.PartsOf(extend.Engine(h.Node)).Shards().Kind(kind)
		return info.Home == r.GetOption() && state.HomeOf(key) == r.GetName()
	})
	if err != nil {
		return nil, connect.Errorf(connect.CodeUnavailable, "the home is deleted, but approvals may still have its data: delete it again: %v", err)
	}
	return reply, nil
}

// erase erases the questions about deleted actors.
func erase(ctx context.Context, n *cajun.Node, isDeleted func(kind, key string) bool) error {
	var about []approvalv1cajun.ApprovalPid
	for s, err := range approvalv1cajun.ApprovalsByKey(n).States(ctx) {
		if err != nil {
			return err
		}
		q := s.State.GetQuestion()
		if isDeleted(s.State.GetKind(), q.GetKey()) ||
			slices.ContainsFunc(q.GetEffect().GetActors(), func(a *effectv1.Actor) bool { return isDeleted(a.GetKind(), a.GetKey()) }) {
			about = append(about, s.Pid)
		}
	}
	for _, pid := range about {
		if _, err := pid.Erase(ctx, new(emptypb.Empty)); err != nil {
			return err
		}
	}
	return nil
}
