// Package board implements the actor for the tests of watches.
package board

import (
	"cmp"
	"context"
	"errors"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	boardv1 "github.com/cajun-go/cajun/gateway/internal/gen/board/v1"
	"github.com/cajun-go/cajun/gateway/internal/gen/board/v1/boardv1cajun"
)

// Host returns the option with which a node hosts boards.
func Host() cajun.Option {
	return boardv1cajun.HostBoard(func(self *cajun.Self, s *boardv1.BoardState) (*board, error) { return &board{self, s}, nil })
}

type board struct {
	self  *cajun.Self
	state *boardv1.BoardState
}

func (b *board) Post(ctx context.Context, n *boardv1.Note) (*boardv1.CountResponse, error) {
	if n.GetText() == "delete" {
		return new(boardv1.CountResponse), b.self.Delete(ctx)
	}
	b.state.Notes = append(b.state.Notes, n)
	return &boardv1.CountResponse{Count: int32(len(b.state.Notes))}, nil
}

func (b *board) Count(ctx context.Context, r *boardv1.CountRequest) (*boardv1.CountResponse, error) {
	reply := &boardv1.CountResponse{Count: int32(len(b.state.Notes))}
	for _, n := range b.state.Notes {
		reply.Last = cmp.Or(n.GetText(), reply.Last)
	}
	switch reply.Last {
	case "fail":
		return nil, connect.NewError(connect.CodeFailedPrecondition, "the board is closed")
	case "break":
		return nil, errors.New("the password is hunter2")
	}
	if r.GetWho() {
		call, _ := cajun.CallFrom(ctx)
		reply.Who = cajun.Principal(ctx) + "/" + call.Header("x-tenant")
	}
	return reply, nil
}

func (b *board) Secret(ctx context.Context, r *boardv1.CountRequest) (*boardv1.CountResponse, error) {
	return b.Count(ctx, r)
}

func (b *board) Notes(_ context.Context, r *boardv1.NotesRequest) (*boardv1.NotesResponse, error) {
	reply := new(boardv1.NotesResponse)
	after := max(r.GetAfter(), 0)
	for ; int(after) < len(b.state.Notes) && len(reply.Notes) < 2; after++ {
		if n := b.state.Notes[after]; n.GetText() != r.GetWithout() {
			reply.Notes = append(reply.Notes, n)
		}
	}
	if len(reply.Notes) > 0 || r.GetAlwaysNext() {
		reply.Next = &boardv1.NotesRequest{After: after, AlwaysNext: r.GetAlwaysNext()}
	}
	return reply, nil
}
