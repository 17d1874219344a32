package mcp

import (
	"context"
	"fmt"

	"connectrpc.com/connect/v2"
	sdk "github.com/modelcontextprotocol/go-sdk/mcp"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/approval"
	"github.com/cajun-go/cajun/internal/effect"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/input"
	"github.com/cajun-go/cajun/runtime/engine"
)

// question is the name of the one question that a user gets, and of its one field.
const question = "approve"

// toolCall is one request for a tool.
type toolCall struct {
	*tool
	arguments
	exchange *exchange
	// approved is the ID of the effect that the user has approved.
	approved string
	asksUser bool
	// answer replaces the reply of the actor. note follows it.
	answer *sdk.CallToolResult
	note   string
	// isDone is true if the actor has replied, and its changes are stored.
	isDone bool
}

func (t *tool) handle(ctx context.Context, r *sdk.CallToolRequest) (*sdk.CallToolResult, error) {
	e := ctx.Value(messageKey{}).(*message)
	e.isAsking = false
	a, err := t.signature.parse(input.ChargeOf(e.Context()), r.Params.Arguments)
	if refusal := input.Refusal(err); refusal != nil {
		return failed("Nothing has changed: %s.", refusal.Message()), nil
	}
	if err != nil {
		return failed("Nothing has changed, because the arguments are invalid: %.2000v", err), nil
	}
	c := &toolCall{tool: t, arguments: a, exchange: e.exchange}
	c.asksUser = !t.asksOperators && canAsk(r) && (e.hasSession || r.ProtocolVersion() >= sessionless)
	if answer, ok := r.Params.InputResponses[question].(*sdk.ElicitResult); ok && c.asksUser {
		c.approved = r.Params.RequestState
		if answer.Action != "accept" || answer.Content[question] != true {
			return failed("Nothing has changed, because the user has not approved the call. Do not repeat it unless the user asks for that."), nil
		}
	}
	detour := extend.Detour{Via: gateway.ViaTool}
	if !t.method.NoSideEffects() {
		detour.Call = c.try
	}
	own, cancel := context.WithCancel(e.Context()) // in a session, ctx has the values of its first request
	defer cancel()
	defer context.AfterFunc(ctx, cancel)()
	reply, err := t.Call(own, e.Request, t.kind.Name(), t.method.Spec().Name, a.key, a.request, detour)
	if connect.CodeOf(err) == connect.CodeUnauthenticated && cajun.OutcomeOf(err) == guarantee.NotExecuted {
		e.needsLogin.Store(true)
	}
	switch {
	case err != nil && cajun.OutcomeOf(err) == guarantee.Kept && !t.method.NoSideEffects():
		return failed("%v. The call has committed its changes in spite of this error.", err), nil
	case err != nil && c.isDone && !isTemporary(err): // for example, JSON cannot express the reply
		return failed("%v. The call is done, and only its reply is missing. Do not repeat it.", err), nil
	case err != nil && cajun.OutcomeOf(err) == guarantee.MaybeExecuted && !t.method.NoSideEffects():
		return failed("%v. The call may have been executed. Retry it with the same arguments, which is safe because it commits exactly once.", err), nil
	case cajun.RetryAfter(err) > 0:
		return failed("%v. This call has changed nothing. Try again in %v.", err, cajun.RetryAfter(err)), nil
	case err != nil:
		return failed("%v. This call has changed nothing.", err), nil
	case c.answer != nil:
		e.isAsking = c.answer.InputRequests != nil
		return c.answer, nil
	}
	result := &sdk.CallToolResult{Content: []sdk.Content{&sdk.TextContent{Text: string(reply)}}}
	if c.note != "" {
		result.Content = append(result.Content, &sdk.TextContent{Text: c.note})
	}
	return result, nil
}

func canAsk(r *sdk.CallToolRequest) bool {
	c := r.ClientCapabilities()
	return c != nil && c.Elicitation != nil && (c.Elicitation.Form != nil || c.Elicitation.URL == nil)
}

func failed(format string, args ...any) *sdk.CallToolResult {
	return &sdk.CallToolResult{IsError: true, Content: []sdk.Content{&sdk.TextContent{Text: fmt.Sprintf(format, args...)}}}
}

// try makes a call that can change something, or finds somebody who approves it.
func (c *toolCall) try(ctx context.Context, call extend.DetouredCall) (proto.Message, error) {
	if call.Principal == "" && !c.isSingleUser {
		c.answer = failed("Nothing has changed, because the server does not know the user: log in first.")
		c.exchange.needsLogin.Store(true)
		return nil, nil
	}
	call.Name = fmt.Sprint("tool ", c.repeat)
	call.Approved = c.approved
	if c.permit != nil {
		call.Permit = func(e *cajun.Effect) bool { return c.permit(call.Authorized.(gateway.Request), e) }
	}
	result, err := engine.PartsOf(extend.Engine(c.node)).Effects().Try(ctx, call.Proposal)
	switch {
	case err != nil:
		return nil, err
	case result.IsReplayed:
		c.note = c.replayNote()
	case result.IsStored, result.IsEmpty():
	case result.Effect.GetRefusal() != "":
		c.answer = failed("Nothing has changed. Nobody can approve the changes of this call, because %s.", result.Effect.GetRefusal())
	default:
		if visible := call.ForClient(result.Effect); c.asksUser && visible.GetId() != "" {
			c.askUser(call, visible)
		} else if err := c.askOperators(ctx, call.Proposal, result); err != nil {
			c.node.Logger().Warn("a call of a tool cannot wait for operators; a node with a state store needs mcp.Serve or mcp.HostApprovals", "error", err)
			c.answer = failed("Nothing has changed. An operator has to approve the call, but it cannot be stored for them now (%v). Try again later.", connect.CodeOf(err))
		}
	}
	if c.answer != nil {
		return nil, nil
	}
	c.isDone = true
	return result.Reply, nil
}

func (c *toolCall) replayNote() string {
	return fmt.Sprintf("This is the reply of an equal call, which is stored. It was not executed again; to do the same on purpose, add `%s: %d`.",
		c.signature.repeatArgument, c.repeat+1)
}

func (c *toolCall) askUser(call extend.DetouredCall, visible *cajun.Effect) {
	text := "Approve these changes?"
	if c.approved != "" {
		text = "The changes are different now, or the approval is too old. Approve these?"
	}
	authorized := call.Authorized.(gateway.Request)
	text += "\n\n" + effect.ActorName(authorized.Kind, call.Key) + " " + authorized.Method + " " + effect.Show(call.Request, c.kind.Types())
	if c.repeat > 1 {
		text += fmt.Sprintf("\nThe agent says that this is the same call on purpose, number %d.", c.repeat)
	}
	// Some clients accept a form without fields, or with defaults, without showing it to a person.
	form := object{"type": "object", "required": []string{question},
		"properties": object{question: object{"type": "boolean", "title": "Store these changes"}}}
	c.answer = &sdk.CallToolResult{RequestState: visible.GetId(), InputRequests: sdk.InputRequestMap{
		question: &sdk.ElicitParams{Message: text + "\n\n" + visible.GetText(), RequestedSchema: form},
	}}
}

func (c *toolCall) askOperators(ctx context.Context, call effect.Proposal, preview effect.TryResult) error {
	a, err := approval.Find(ctx, c.node, call)
	if err == nil && a.ID == "" {
		a.IsWaiting = true
		a.ID, err = approval.Ask(ctx, c.node, call, preview)
	}
	if a.IsWaiting || a.IsApproved { // the approval may have come after the preview
		c.answer = failed("Not done yet: the call waits for the approval of an operator, for up to 24 hours (approval %s). "+
			"Repeat it later with the same arguments to get the result.", a.ID)
	} else {
		c.answer = failed("Nothing has changed, because operators have not approved the call (approval %s). Do not repeat it. %s", a.ID, a.Reason)
	}
	return err
}
