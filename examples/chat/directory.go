package main

import (
	"context"
	"unicode/utf8"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	chatv1 "github.com/cajun-go/cajun/examples/gen/chat/v1"
)

const (
	directoryKey = "all"
	maxChannels  = 200
	maxTopic     = 120
)

// directory keeps the channels in its state, because their number has a limit.
type directory struct{ state *chatv1.DirectoryState }

func newDirectory(_ *cajun.Self, state *chatv1.DirectoryState) (*directory, error) {
	return &directory{state}, nil
}

func (d *directory) Add(_ context.Context, req *chatv1.JoinRequest) (*emptypb.Empty, error) {
	switch _, exists := d.state.Topics[req.GetChannel()]; {
	case exists:
		return &emptypb.Empty{}, nil
	case !isName(req.GetChannel()):
		return nil, connect.NewError(connect.CodeInvalidArgument, nameRule)
	case utf8.RuneCountInString(req.GetTopic()) > maxTopic:
		return nil, connect.Errorf(connect.CodeInvalidArgument, "a topic has at most %d characters", maxTopic)
	case len(d.state.Topics) >= maxChannels:
		return nil, connect.Errorf(connect.CodeFailedPrecondition, "there are %d channels already: join one of them", maxChannels)
	}
	if d.state.Topics == nil {
		d.state.Topics = make(map[string]string)
	}
	d.state.Topics[req.GetChannel()] = req.GetTopic()
	return &emptypb.Empty{}, nil
}

func (d *directory) List(context.Context, *emptypb.Empty) (*chatv1.ListResponse, error) {
	return &chatv1.ListResponse{Topics: d.state.GetTopics()}, nil
}
