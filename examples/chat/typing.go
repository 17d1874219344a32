package main

import (
	"context"
	"maps"
	"slices"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	chatv1 "github.com/cajun-go/cajun/examples/gen/chat/v1"
	"github.com/cajun-go/cajun/examples/gen/chat/v1/chatv1cajun"
)

const typingFor = 5 * time.Second

// typing has no state. If its node dies, it begins empty, and the pages of those who still type call Start again.
type typing struct {
	self    chatv1cajun.TypingPid
	channel chatv1cajun.ChannelPid
	users   map[string]bool
}

func newTyping(self *cajun.Self) (*typing, error) {
	return &typing{chatv1cajun.NewTypingPid(self, self.Key()), chatv1cajun.NewChannelPid(self, self.Key()), map[string]bool{}}, nil
}

// Start sets a timer, because a watch does not notice clocks. The timer replaces the user's earlier one, and
// calls Stop with the user's principal.
func (t *typing) Start(ctx context.Context, none *emptypb.Empty) (*emptypb.Empty, error) {
	if _, err := t.channel.CheckMember(ctx, none); err != nil {
		return nil, err
	}
	name := cajun.Principal(ctx)
	if err := cajun.Schedule(ctx, t.self.Stop, none, cajun.Timer{Name: name, After: typingFor}); err != nil {
		return nil, err
	}
	t.users[name] = true
	return none, nil
}

func (t *typing) Stop(ctx context.Context, _ *emptypb.Empty) error {
	delete(t.users, cajun.Principal(ctx))
	return nil
}

func (t *typing) Who(ctx context.Context, none *emptypb.Empty) (*chatv1.WhoResponse, error) {
	if _, err := t.channel.CheckMember(ctx, none); err != nil {
		return nil, err
	}
	return &chatv1.WhoResponse{Users: slices.Sorted(maps.Keys(t.users))}, nil
}
