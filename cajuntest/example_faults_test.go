package cajuntest_test

import (
	"context"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	greeterv1 "github.com/cajun-go/cajun/examples/gen/greeter/v1"
	"github.com/cajun-go/cajun/examples/gen/greeter/v1/greeterv1cajun"
	hellov1 "github.com/cajun-go/cajun/examples/gen/hello/v1"
	"github.com/cajun-go/cajun/examples/gen/hello/v1/hellov1cajun"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/link"
)

// t stands for the parameter of a test function, which an example cannot have. TestExamples sets it.
var t *testing.T

func TestExamples(test *testing.T) {
	for _, example := range []func(){ExampleCluster_Kill, ExampleCluster_Faults, ExampleCluster_Advance, ExampleWithUndo} {
		bubble.Test(test, func(test *testing.T) {
			t = test
			example()
		})
	}
}

func newVisitor(_ *cajun.Self, s *hellov1.VisitorState) (*visitor, error) { return &visitor{s}, nil }

// An actor keeps its state when its node dies. t is the parameter of your test.
func ExampleCluster_Kill() {
	c := cajuntest.Start(t, 3, hellov1cajun.HostVisitor(newVisitor))
	alice := hellov1cajun.NewVisitorPid(c.Client(), "alice")
	if _, err := alice.Greet(t.Context(), &hellov1.GreetRequest{}); err != nil {
		t.Fatal(err)
	}
	c.Kill(c.Owner(alice))
	if reply, err := alice.Greet(t.Context(), &hellov1.GreetRequest{}); reply.GetText() != "visit 2" {
		t.Errorf("got %v, %v", reply, err)
	}
}

// An EXACTLY_ONCE method counts each call once, although the network duplicates and reorders messages. t is the parameter of your test.
func ExampleCluster_Faults() {
	c := cajuntest.Start(t, 3, hellov1cajun.HostVisitor(newVisitor))
	alice := hellov1cajun.NewVisitorPid(c.Client(), "alice")
	c.Faults(link.Faults{Seed: 1, Duplicate: 0.5, Reorder: 0.5})
	for _, want := range []string{"visit 1", "visit 2", "visit 3"} {
		if reply, err := alice.Greet(t.Context(), &hellov1.GreetRequest{}); reply.GetText() != want {
			t.Errorf("got %v, %v", reply, err)
		}
	}
}

// waver counts the calls of Wave.
type waver struct {
	greeterv1cajun.Greeter
	state *greeterv1.GreeterState
}

func newWaver(_ *cajun.Self, s *greeterv1.GreeterState) (*waver, error) { return &waver{state: s}, nil }

func (w *waver) Wave(context.Context, *greeterv1.WaveRequest) error {
	w.state.ExactlyOnce++
	return nil
}

func (w *waver) Tally(context.Context, *greeterv1.TallyRequest) (*greeterv1.TallyResponse, error) {
	return &greeterv1.TallyResponse{ExactlyOnce: w.state.GetExactlyOnce()}, nil
}

// A daily timer runs for a month, and the test does not wait. t is the parameter of your test.
func ExampleCluster_Advance() {
	const day = 24 * time.Hour
	c := cajuntest.Start(t, 1, greeterv1cajun.HostGreeter(newWaver))
	alice := greeterv1cajun.NewGreeterPid(c.Client(), "alice")
	daily := cajun.Timer{Name: "wave", After: day, Every: day}
	if err := cajun.Schedule(t.Context(), alice.Wave, &greeterv1.WaveRequest{}, daily); err != nil {
		t.Fatal(err)
	}
	c.Advance(30*day + time.Hour)
	if reply, err := alice.Tally(t.Context(), &greeterv1.TallyRequest{}); reply.GetExactlyOnce() != 30 {
		t.Errorf("got %v, %v", reply, err)
	}
}
