package cajun_test

import (
	"context"
	"fmt"
	"iter"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	libraryv1 "github.com/cajun-go/cajun/examples/gen/library/v1"
	"github.com/cajun-go/cajun/examples/gen/library/v1/libraryv1cajun"
)

// book implements the service Book of examples/proto/library/v1/library.proto, which has this method:
//
//	rpc Watch(WatchRequest) returns (stream BookState);
type book struct {
	self    *cajun.Self
	state   *libraryv1.BookState
	changes cajun.Topic[*libraryv1.BookState]
}

func newBook(self *cajun.Self, state *libraryv1.BookState) (*book, error) {
	return &book{self: self, state: state}, nil
}

func (b *book) Watch(ctx context.Context, _ *libraryv1.WatchRequest) (iter.Seq2[*libraryv1.BookState, error], error) {
	return b.changes.Subscribe(ctx, b.state), nil // the present state is the first event
}

func (b *book) Lend(ctx context.Context, r *libraryv1.LendRequest) (*libraryv1.LendResponse, error) {
	if b.state.GetReader() != "" {
		return nil, connect.NewError(connect.CodeFailedPrecondition, "another reader has the book")
	}
	b.state.Reader = r.GetReader()
	return &libraryv1.LendResponse{}, b.changes.Publish(ctx, b.state)
}

func (b *book) Return(ctx context.Context, _ *libraryv1.ReturnRequest) (*libraryv1.ReturnResponse, error) {
	b.state.Reader = ""
	return &libraryv1.ReturnResponse{}, b.changes.Publish(ctx, b.state)
}

func (b *book) Like(ctx context.Context, _ *libraryv1.LikeRequest) (*libraryv1.LikeResponse, error) {
	b.state.Likes++
	return &libraryv1.LikeResponse{}, b.changes.Publish(ctx, b.state)
}

// A caller subscribes to an actor's stream. It receives the current state, and then each change.
func ExampleTopic() {
	ctx := context.Background()
	node := must(cajun.Start(ctx, inMemory(), libraryv1cajun.HostBook(newBook)))
	defer node.Close()
	emma := libraryv1cajun.NewBookPid(node, "Emma")
	must(emma.Lend(ctx, &libraryv1.LendRequest{Reader: "alice"}))

	events := must(emma.Watch(ctx, &libraryv1.WatchRequest{}))
	must(emma.Return(ctx, &libraryv1.ReturnRequest{}))
	must(emma.Lend(ctx, &libraryv1.LendRequest{Reader: "bob"}))
	for event, err := range events {
		check(err)
		fmt.Printf("reader: %q\n", event.GetReader())
		if event.GetReader() == "bob" {
			break // this closes the stream
		}
	}
	// Output:
	// reader: "alice"
	// reader: ""
	// reader: "bob"
}
