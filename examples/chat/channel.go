package main

import (
	"context"
	"slices"
	"strings"
	"unicode/utf8"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/emptypb"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun"
	chatv1 "github.com/cajun-go/cajun/examples/gen/chat/v1"
	"github.com/cajun-go/cajun/examples/gen/chat/v1/chatv1cajun"
)

const (
	pageSize = 50
	maxText  = 2000
)

// channel keeps its messages and members in rows, so a call costs the same in a channel of any size.
type channel struct {
	state *chatv1.ChannelState
	rows  chatv1cajun.ChannelCollections
}

func newChannel(self *cajun.Self, state *chatv1.ChannelState) (*channel, error) {
	return &channel{state, chatv1cajun.NewChannelCollections(self)}, nil
}

// Post only stores the message. Cajun then runs the watched methods again.
func (c *channel) Post(ctx context.Context, req *chatv1.PostRequest) (*emptypb.Empty, error) {
	if _, err := c.CheckMember(ctx, nil); err != nil {
		return nil, err
	}
	if strings.TrimSpace(req.GetText()) == "" || utf8.RuneCountInString(req.GetText()) > maxText {
		return nil, connect.Errorf(connect.CodeInvalidArgument, "a message has 1 to %d characters", maxText)
	}
	message := &chatv1.Message{Author: cajun.Principal(ctx), Text: req.GetText(), At: timestamppb.New(cajun.Now(ctx))}
	return &emptypb.Empty{}, c.rows.Messages.Append(ctx, message)
}

// Messages names the next request in its reply, so a watch gets each message once.
func (c *channel) Messages(ctx context.Context, req *chatv1.MessagesRequest) (*chatv1.MessagesResponse, error) {
	if _, err := c.CheckMember(ctx, nil); err != nil {
		return nil, err
	}
	var reply chatv1.MessagesResponse
	var err error
	if req.GetAfter() == 0 {
		reply.Messages, reply.Older, err = lastPage(ctx, c.rows.Messages.Range)
	} else {
		reply.Messages, err = c.rows.Messages.After(req.GetAfter()).Limit(pageSize).Collect(ctx)
	}
	if n := len(reply.Messages); n > 0 {
		reply.Next = &chatv1.MessagesRequest{After: reply.Messages[n-1].GetNumber()}
	}
	return &reply, err
}

func (c *channel) History(ctx context.Context, req *chatv1.HistoryRequest) (*chatv1.HistoryResponse, error) {
	if _, err := c.CheckMember(ctx, nil); err != nil {
		return nil, err
	}
	messages, older, err := lastPage(ctx, c.rows.Messages.Before(req.GetBefore()))
	return &chatv1.HistoryResponse{Messages: messages, Older: older}, err
}

// lastPage returns the last messages of a range, and the request for those before them.
func lastPage(ctx context.Context, of cajun.Range[int64, *chatv1.Message]) ([]*chatv1.Message, *chatv1.HistoryRequest, error) {
	page, err := of.Descending().Limit(pageSize).Collect(ctx)
	slices.Reverse(page)
	if len(page) == 0 || page[0].GetNumber() == 1 {
		return page, nil, err
	}
	return page, &chatv1.HistoryRequest{Before: page[0].GetNumber()}, err
}

// CheckMember is a part of each evaluation of a watch. So the watches of a user who leaves get no further message.
func (c *channel) CheckMember(ctx context.Context, _ *emptypb.Empty) (*emptypb.Empty, error) {
	member, err := c.rows.Members.Get(ctx, cajun.Principal(ctx))
	if err == nil && member == nil {
		err = connect.NewError(connect.CodePermissionDenied, "you are not a member of this channel")
	}
	return &emptypb.Empty{}, err
}

func (c *channel) Add(ctx context.Context, member *chatv1.Member) (*chatv1.Summary, error) {
	c.state.Members++
	if err := c.rows.Members.Put(ctx, member); err != nil {
		return nil, err
	}
	return c.Summarize(ctx, nil)
}

func (c *channel) Remove(ctx context.Context, member *chatv1.Member) (*emptypb.Empty, error) {
	c.state.Members--
	return &emptypb.Empty{}, c.rows.Members.Delete(ctx, member.GetUser())
}

// Summarize does not ask for the principal, so the watches of all members can share its reply.
func (c *channel) Summarize(ctx context.Context, _ *emptypb.Empty) (*chatv1.Summary, error) {
	last, err := c.rows.Messages.LastNumber(ctx)
	return &chatv1.Summary{Last: last, Members: c.state.GetMembers()}, err
}
