package cajuntest_test

import (
	"context"
	"fmt"
	"testing"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	hellov1 "github.com/cajun-go/cajun/examples/gen/hello/v1"
	"github.com/cajun-go/cajun/examples/gen/hello/v1/hellov1cajun"
)

// regular derives its stamps from its state: each visit gives two.
type regular struct {
	state  *hellov1.VisitorState
	stamps int
}

func newRegular(_ *cajun.Self, s *hellov1.VisitorState) (*regular, error) {
	return &regular{state: s, stamps: 2 * int(s.GetVisits())}, nil
}

// OnUndo computes the stamps again. Without it, the test below gets 4 stamps, because an undo restores only the state.
func (r *regular) OnUndo(context.Context) error {
	r.stamps = 2 * int(r.state.GetVisits())
	return nil
}

func (r *regular) Greet(context.Context, *hellov1.GreetRequest) (*hellov1.GreetResponse, error) {
	r.state.Visits++
	r.stamps += 2
	return &hellov1.GreetResponse{Text: fmt.Sprint(r.stamps, " stamps")}, nil
}

// The test fails if the actor forgets to compute its stamps again after an undo. t is the parameter of your test.
func ExampleWithUndo() {
	c := cajuntest.Start(t, 1, hellov1cajun.HostVisitor(newRegular), cajuntest.WithUndo())
	reply, err := hellov1cajun.NewVisitorPid(c.Client(), "alice").Greet(t.Context(), &hellov1.GreetRequest{})
	if err != nil || reply.GetText() != "2 stamps" {
		t.Fatalf("got %q, %v", reply.GetText(), err)
	}
}

func TestPreviewIsAnUndo(t *testing.T) {
	c := cajuntest.Start(t, 1, hellov1cajun.HostVisitor(newRegular))
	alice := hellov1cajun.NewVisitorPid(c.Node(0), "alice")
	greet := func(ctx context.Context) error { _, err := alice.Greet(ctx, &hellov1.GreetRequest{}); return err }
	if _, err := cajun.Preview(t.Context(), c.Node(0), "greeting", greet); err != nil {
		t.Fatal(err)
	}
	if reply, err := alice.Greet(t.Context(), &hellov1.GreetRequest{}); err != nil || reply.GetText() != "2 stamps" {
		t.Fatalf("got %q, %v", reply.GetText(), err)
	}
}
