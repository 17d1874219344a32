// Command hello starts a node in memory, and calls an actor three times.
package main

import (
	"context"
	"fmt"
	"log"

	"github.com/cajun-go/cajun"
	hellov1 "github.com/cajun-go/cajun/examples/gen/hello/v1"
	"github.com/cajun-go/cajun/examples/gen/hello/v1/hellov1cajun"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

// visitor is the actor. Each key has its own visitor, on one node of the cluster.
type visitor struct {
	self  *cajun.Self
	state *hellov1.VisitorState
}

func newVisitor(self *cajun.Self, state *hellov1.VisitorState) (*visitor, error) {
	return &visitor{self, state}, nil
}

// Greet handles one call at a time. The state is stored before the reply is sent.
func (v *visitor) Greet(context.Context, *hellov1.GreetRequest) (*hellov1.GreetResponse, error) {
	v.state.Visits++
	return &hellov1.GreetResponse{Text: fmt.Sprintf("Hello %s, this is visit %d.", v.self.Key(), v.state.GetVisits())}, nil
}

func main() {
	ctx := context.Background()
	node, err := cajun.Start(ctx,
		cajun.WithMetadata(memmeta.New()), cajun.WithState(memstate.New()), // cajunlocal.With and cajunpg.With keep the data
		hellov1cajun.HostVisitor(newVisitor))
	if err != nil {
		log.Fatal(err)
	}
	defer node.Close()
	alice := hellov1cajun.NewVisitorPid(node, "alice")
	for range 3 {
		reply, err := alice.Greet(ctx, &hellov1.GreetRequest{})
		if err != nil {
			log.Fatal(err)
		}
		fmt.Println(reply.GetText())
	}
}
