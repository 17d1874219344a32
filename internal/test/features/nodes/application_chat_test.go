package nodes

import (
	"context"
	"errors"
	"iter"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/emptypb"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun"
	roomv1 "github.com/cajun-go/cajun/internal/test/support/gen/room/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/room/v1/roomv1cajun"
)

// This file has a chat room with members and a history that is read in pages.

// hostChat returns the option that hosts rooms.
func hostChat() cajun.Option { return roomv1cajun.HostRoom(newRoom) }

type room struct {
	self  *cajun.Self
	state *roomv1.RoomState
	rows  roomv1cajun.RoomCollections
	posts cajun.Topic[*roomv1.Message]
}

func newRoom(self *cajun.Self, state *roomv1.RoomState) (*room, error) {
	return &room{self: self, state: state, rows: roomv1cajun.NewRoomCollections(self)}, nil
}

func (r *room) Join(ctx context.Context, req *roomv1.JoinRequest) (*emptypb.Empty, error) {
	if known, err := r.rows.Members.Get(ctx, req.GetUser()); known != nil || err != nil {
		return &emptypb.Empty{}, err
	}
	r.state.Members++
	if r.state.Members == 1 {
		r.state.Keep = req.GetKeep()
	}
	return &emptypb.Empty{}, r.rows.Members.Put(ctx, &roomv1.Member{User: req.GetUser()})
}

// member returns a member of the room, or an error.
func (r *room) member(ctx context.Context, user string) (*roomv1.Member, error) {
	m, err := r.rows.Members.Get(ctx, user)
	if m == nil && err == nil {
		err = connect.NewError(connect.CodePermissionDenied, "join the room first")
	}
	return m, err
}

func (r *room) Post(ctx context.Context, req *roomv1.PostRequest) (*roomv1.Message, error) {
	if _, err := r.member(ctx, req.GetUser()); err != nil {
		return nil, err
	}
	m := &roomv1.Message{Author: req.GetUser(), Text: req.GetText(), At: timestamppb.Now()}
	err := r.rows.Messages.Append(ctx, m) // sets m.Number
	if err == nil && r.state.Keep > 0 {
		err = r.rows.Messages.UpTo(m.Number - r.state.Keep).DeleteAll(ctx)
	}
	return m, errors.Join(err, r.posts.Publish(ctx, m))
}

// Watch misses no message and repeats none, because a handler also reads the rows whose commit is on its way.
func (r *room) Watch(ctx context.Context, req *roomv1.WatchRequest) (iter.Seq2[*roomv1.Message, error], error) {
	if _, err := r.member(ctx, req.GetUser()); err != nil {
		return nil, err
	}
	missed, err := r.rows.Messages.After(req.GetAfter()).Limit(501).Collect(ctx)
	if err != nil {
		return nil, err
	}
	if len(missed) > 500 {
		return nil, connect.NewError(connect.CodeOutOfRange, "too many messages were missed: read the history first")
	}
	return r.posts.Subscribe(ctx, missed...), nil
}

func (r *room) Edit(ctx context.Context, req *roomv1.EditRequest) (*roomv1.Message, error) {
	m, err := r.rows.Messages.Get(ctx, req.GetNumber())
	if err != nil {
		return nil, err
	}
	if m == nil || m.Author != req.GetUser() {
		return nil, connect.NewError(connect.CodeNotFound, "you have no such message")
	}
	m.Text = req.GetText() // m is a copy, and only Put stores it
	return m, r.rows.Messages.Put(ctx, m)
}

func (r *room) MarkRead(ctx context.Context, req *roomv1.MarkReadRequest) (*emptypb.Empty, error) {
	m, err := r.member(ctx, req.GetUser())
	if err != nil {
		return nil, err
	}
	m.Read = max(m.Read, req.GetNumber())
	return &emptypb.Empty{}, r.rows.Members.Put(ctx, m)
}

func (r *room) History(ctx context.Context, req *roomv1.HistoryRequest) (*roomv1.HistoryResponse, error) {
	m, err := r.member(ctx, req.GetUser())
	if err != nil {
		return nil, err
	}
	page := r.rows.Messages.Descending().Limit(50)
	if req.GetBefore() > 0 {
		page = page.Before(req.GetBefore())
	}
	messages, err := page.Collect(ctx)
	if err != nil {
		return nil, err
	}
	unread, err := r.rows.Messages.After(m.Read).Limit(100).Count(ctx)
	return &roomv1.HistoryResponse{Messages: messages, Unread: int32(unread)}, err
}

// Close takes the same time for ten messages and for a hundred million.
func (r *room) Close(ctx context.Context, _ *emptypb.Empty) (*emptypb.Empty, error) {
	return &emptypb.Empty{}, r.self.Delete(ctx)
}
