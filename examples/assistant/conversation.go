package main

import (
	"context"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	assistantv1 "github.com/cajun-go/cajun/examples/gen/assistant/v1"
	"github.com/cajun-go/cajun/examples/gen/assistant/v1/assistantv1cajun"
)

// conversation is the actor. Its methods also work while its process waits for the model.
type conversation struct {
	self  *cajun.Self
	draft *assistantv1.Draft
}

func newConversation(self *cajun.Self, draft *assistantv1.Draft) (*conversation, error) {
	return &conversation{self, draft}, nil
}

func (c *conversation) Stop(ctx context.Context, none *emptypb.Empty) (*emptypb.Empty, error) {
	return none, cajun.Cancel(ctx, assistantv1cajun.NewConversationPid(c.self, c.self.Key()).Ask)
}

// Write keeps the text of the latest attempt, because the model gives each attempt another answer. An earlier attempt may
// still send, for example from a node that has lost this actor.
func (c *conversation) Write(_ context.Context, piece *assistantv1.Piece) (*emptypb.Empty, error) {
	if piece.GetAttempt() < c.draft.GetAttempt() {
		return nil, connect.NewError(connect.CodeAborted, "a later attempt writes the answer")
	}
	if piece.GetAttempt() > c.draft.GetAttempt() {
		c.draft.Text, c.draft.Attempt = "", piece.GetAttempt()
	}
	c.draft.Text += piece.GetText()
	return &emptypb.Empty{}, nil
}

func (c *conversation) Show(context.Context, *emptypb.Empty) (*assistantv1.Draft, error) {
	return c.draft, nil
}
