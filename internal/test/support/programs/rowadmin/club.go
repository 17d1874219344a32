// Package rowadmin has the actors for the tests of what operators see of rows.
package rowadmin

import (
	"context"
	"fmt"
	"sync"
	"testing"

	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun"
	clubv1 "github.com/cajun-go/cajun/internal/test/support/gen/club/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/club/v1/clubv1cajun"
)

// Club is what the actors of one test share.
type Club struct {
	mu        sync.Mutex
	functions []Function
}

// firstFunction is the number of a club's first function. It is above all numbers of rows, because a preview looks for the numbers of
// its request in the changes.
const firstFunction = 1_000_000

// Function is a handler.
type Function func(ctx context.Context, r *Room) error

// Room implements the kind.
type Room struct {
	clubv1cajun.RoomCollections
	Self  *cajun.Self
	State *clubv1.RoomState
	// Argument is that of the running call of Run.
	Argument int64
	club     *Club
}

// Host returns the option that hosts the kind.
func (c *Club) Host() cajun.Option {
	return clubv1cajun.HostRoom(func(self *cajun.Self, s *clubv1.RoomState) (*Room, error) {
		return &Room{RoomCollections: clubv1cajun.NewRoomCollections(self), Self: self, State: s, club: c}, nil
	})
}

// Request returns the request with which Run calls f.
func (c *Club) Request(f Function) *clubv1.RunRequest {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.functions = append(c.functions, f)
	return &clubv1.RunRequest{Function: firstFunction + int64(len(c.functions)-1)}
}

// Run calls f in a turn of a room.
func (c *Club) Run(t testing.TB, from *cajun.Node, room string, f Function) {
	t.Helper()
	if _, err := clubv1cajun.NewRoomPid(from, room).Run(t.Context(), c.Request(f)); err != nil {
		t.Fatal(err)
	}
}

// Fill appends n messages of ann to a room. Their texts are "m" and their number.
func (c *Club) Fill(t testing.TB, from *cajun.Node, room string, n int) {
	t.Helper()
	const perTurn = 200 // fits all stores
	for ; n > 0; n -= perTurn {
		c.Run(t, from, room, func(ctx context.Context, r *Room) error {
			last, err := r.Messages.LastNumber(ctx)
			for i := int64(1); i <= int64(min(n, perTurn)) && err == nil; i++ {
				err = r.Messages.Append(ctx, &clubv1.Message{Author: "ann", Text: fmt.Sprint("m", last+i)})
			}
			return err
		})
	}
}

// Post implements the kind.
func (r *Room) Post(ctx context.Context, m *clubv1.Message) (*clubv1.Message, error) {
	m.Sent = timestamppb.New(cajun.Now(ctx))
	if err := r.Messages.Append(ctx, m); err != nil {
		return nil, err
	}
	return m, r.Written.Put(ctx, &clubv1.Written{Author: m.GetAuthor(), AtNumber: m.GetNumber()})
}

// Run implements the kind.
func (r *Room) Run(ctx context.Context, request *clubv1.RunRequest) (*clubv1.RunRequest, error) {
	r.club.mu.Lock()
	f := r.club.functions[request.GetFunction()-firstFunction]
	r.club.mu.Unlock()
	r.Argument = request.GetArgument()
	return request, f(ctx, r)
}
