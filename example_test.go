package cajun_test

import (
	"context"
	"fmt"
	"log"
	"log/slog"

	"github.com/cajun-go/cajun"
	hellov1 "github.com/cajun-go/cajun/examples/gen/hello/v1"
	"github.com/cajun-go/cajun/examples/gen/hello/v1/hellov1cajun"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

// visitor implements the service Visitor of examples/proto/hello/v1/hello.proto.
type visitor struct {
	self  *cajun.Self
	state *hellov1.VisitorState
}

func newVisitor(self *cajun.Self, state *hellov1.VisitorState) (*visitor, error) {
	return &visitor{self, state}, nil
}

func (v *visitor) Greet(context.Context, *hellov1.GreetRequest) (*hellov1.GreetResponse, error) {
	v.state.Visits++
	return &hellov1.GreetResponse{Text: fmt.Sprintf("Hello %s, this is visit %d.", v.self.Key(), v.state.GetVisits())}, nil
}

// This program starts a node and calls two actors. Each actor has its own state.
func Example() {
	ctx := context.Background()
	node, err := cajun.Start(ctx,
		cajun.WithMetadata(memmeta.New()), cajun.WithState(memstate.New()), // a real program uses cajunpg.With or cajunetcd.With
		cajun.WithLogger(slog.New(slog.DiscardHandler)),
		hellov1cajun.HostVisitor(newVisitor))
	if err != nil {
		log.Fatal(err)
	}
	defer node.Close()

	for _, key := range []string{"alice", "bob", "alice"} {
		reply, err := hellov1cajun.NewVisitorPid(node, key).Greet(ctx, &hellov1.GreetRequest{})
		if err != nil {
			log.Fatal(err)
		}
		fmt.Println(reply.GetText())
	}
	// Output:
	// Hello alice, this is visit 1.
	// Hello bob, this is visit 1.
	// Hello alice, this is visit 2.
}
