package main

import (
	"context"
	"maps"
	"slices"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	chatv1 "github.com/cajun-go/cajun/examples/gen/chat/v1"
	"github.com/cajun-go/cajun/examples/gen/chat/v1/chatv1cajun"
)

// user needs no check of its caller, because the gateway lets each person call only their own actor.
type user struct {
	self  *cajun.Self
	state *chatv1.UserState
}

func newUser(self *cajun.Self, state *chatv1.UserState) (*user, error) {
	return &user{self, state}, nil
}

// Unread is an ordinary handler. A watch runs it again when the user or one of these channels changes.
func (u *user) Unread(ctx context.Context, _ *emptypb.Empty) (*chatv1.UnreadResponse, error) {
	var reply chatv1.UnreadResponse
	for _, name := range slices.Sorted(maps.Keys(u.state.GetRead())) {
		summary, err := chatv1cajun.NewChannelPid(u.self, name).Summarize(ctx, &emptypb.Empty{})
		if err != nil {
			return nil, err
		}
		unread := max(0, summary.GetLast()-u.state.Read[name])
		reply.Channels = append(reply.Channels, &chatv1.Membership{Channel: name, Unread: unread, Members: summary.GetMembers()})
	}
	return &reply, nil
}

// Join changes the directory, the channel and the user in one transaction, so they always agree.
func (u *user) Join(ctx context.Context, req *chatv1.JoinRequest) (*emptypb.Empty, error) {
	if _, joined := u.state.Read[req.GetChannel()]; joined {
		return &emptypb.Empty{}, nil
	}
	if _, err := chatv1cajun.NewDirectoryPid(u.self, directoryKey).Add(ctx, req); err != nil {
		return nil, err
	}
	summary, err := chatv1cajun.NewChannelPid(u.self, req.GetChannel()).Add(ctx, &chatv1.Member{User: u.self.Key()})
	if err != nil {
		return nil, err
	}
	if u.state.Read == nil {
		u.state.Read = make(map[string]int64)
	}
	u.state.Read[req.GetChannel()] = summary.GetLast()
	return &emptypb.Empty{}, nil
}

func (u *user) Leave(ctx context.Context, req *chatv1.LeaveRequest) (*emptypb.Empty, error) {
	if _, joined := u.state.Read[req.GetChannel()]; !joined {
		return &emptypb.Empty{}, nil
	}
	delete(u.state.Read, req.GetChannel())
	if len(u.state.Read) == 0 {
		if err := u.self.Delete(ctx); err != nil {
			return nil, err
		}
	}
	return chatv1cajun.NewChannelPid(u.self, req.GetChannel()).Remove(ctx, &chatv1.Member{User: u.self.Key()})
}

func (u *user) MarkRead(_ context.Context, req *chatv1.MarkReadRequest) (*emptypb.Empty, error) {
	if read, joined := u.state.Read[req.GetChannel()]; joined {
		u.state.Read[req.GetChannel()] = max(read, req.GetNumber())
	}
	return &emptypb.Empty{}, nil
}
