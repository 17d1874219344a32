package cajunpg_test

import (
	"context"
	"log"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunpg"
	hellov1 "github.com/cajun-go/cajun/examples/gen/hello/v1"
	"github.com/cajun-go/cajun/examples/gen/hello/v1/hellov1cajun"
)

type visitor struct {
	self  *cajun.Self
	state *hellov1.VisitorState
}

func newVisitor(self *cajun.Self, s *hellov1.VisitorState) (*visitor, error) {
	return &visitor{self, s}, nil
}

// Greet changes the state and adds a row. The database commits both, or neither.
func (v *visitor) Greet(ctx context.Context, _ *hellov1.GreetRequest) (*hellov1.GreetResponse, error) {
	v.state.Visits++
	err := cajunpg.Exec(ctx, "insert into public.visits (visitor, number) values ($1, $2)", v.self.Key(), v.state.GetVisits())
	return &hellov1.GreetResponse{}, err
}

// A handler writes to an application table, in the same commit as its state.
func ExampleExec() {
	ctx := context.Background()
	node, err := cajun.Start(ctx, cajunpg.With("postgres://cajun@db.example.com/app"), hellov1cajun.HostVisitor(newVisitor))
	if err != nil {
		log.Fatal(err)
	}
	defer node.Close()
	if _, err := hellov1cajun.NewVisitorPid(node, "alice").Greet(ctx, &hellov1.GreetRequest{}); err != nil {
		log.Print(err) // for example, a constraint of the table has refused the row
	}
}
