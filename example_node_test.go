package cajun_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"log/slog"
	"slices"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	hellov1 "github.com/cajun-go/cajun/examples/gen/hello/v1"
	"github.com/cajun-go/cajun/examples/gen/hello/v1/hellov1cajun"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

// Nodes with the same stores form a cluster. The second node hosts no actors, and calls those of the first one.
func ExampleStart() {
	ctx := context.Background()
	stores := inMemory() // a real program uses cajunpg.With or cajunetcd.With
	server := must(cajun.Start(ctx, stores, cajun.WithName("server"), hellov1cajun.HostVisitor(newVisitor)))
	defer server.Close()
	client := must(cajun.Start(ctx, stores, cajun.WithName("client"), cajun.WithClientOnly()))
	defer client.Close()

	reply := must(hellov1cajun.NewVisitorPid(client, "alice").Greet(ctx, &hellov1.GreetRequest{}))
	fmt.Println(reply.GetText())
	for _, member := range client.Cluster().Members {
		fmt.Println(member.Name, member.Kinds)
	}
	// Output:
	// Hello alice, this is visit 1.
	// server [hello.v1.Visitor]
	// client []
}

// A rolling upgrade replaces a node. The actor is handed off to the new node, and keeps its state.
func ExampleNode_Drain() {
	ctx := context.Background()
	options := cajun.Options(inMemory(), hellov1cajun.HostVisitor(newVisitor))
	old := must(cajun.Start(ctx, options))
	defer old.Close()
	fmt.Println(must(hellov1cajun.NewVisitorPid(old, "alice").Greet(ctx, &hellov1.GreetRequest{})).GetText())

	next := must(cajun.Start(ctx, options))
	defer next.Close()
	check(old.Drain(ctx))
	fmt.Println(must(hellov1cajun.NewVisitorPid(next, "alice").Greet(ctx, &hellov1.GreetRequest{})).GetText())
	// Output:
	// Hello alice, this is visit 1.
	// Hello alice, this is visit 2.
}

// Run is the last call of a main function.
func ExampleNode_Run() {
	ctx, stop := context.WithCancel(context.Background()) // a real program uses signal.NotifyContext
	node := must(cajun.Start(ctx, inMemory(), hellov1cajun.HostVisitor(newVisitor)))
	fmt.Println("ready:", node.Ready() == nil)

	stop() // the signal arrives
	check(node.Run(ctx, 30*time.Second))
	fmt.Println("closed:", errors.Is(node.Ready(), cajun.ErrClosed))
	// Output:
	// ready: true
	// closed: true
}

// A unit test calls a handler as a plain method, without a node.
func ExampleNewSelf() {
	state := &hellov1.VisitorState{Visits: 41}
	alice := must(newVisitor(cajun.NewSelf(nil, hellov1cajun.VisitorKind, "alice"), state))
	fmt.Println(must(alice.Greet(context.Background(), &hellov1.GreetRequest{})).GetText())
	// Output: Hello alice, this is visit 42.
}

// The rest of this file has the helpers of all examples.

// inMemory returns the options for new stores in memory, and for no logs.
func inMemory() cajun.Option {
	return cajun.Options(cajun.WithMetadata(memmeta.New()), cajun.WithState(memstate.New()), cajun.WithLogger(slog.New(slog.DiscardHandler)))
}

// check and must end an example after an error that it does not expect.
func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

// exampleT has the methods of a *testing.T that package cajuntest needs, because go test passes none to an example.
type exampleT struct {
	testing.TB
	cleanups []func()
}

func (*exampleT) Helper()                           {}
func (*exampleT) Context() context.Context          { return context.Background() }
func (*exampleT) Output() io.Writer                 { return io.Discard }
func (*exampleT) Errorf(format string, args ...any) { log.Panicf(format, args...) }
func (*exampleT) Fatalf(format string, args ...any) { log.Panicf(format, args...) }
func (*exampleT) Fatal(args ...any)                 { log.Panic(args...) }
func (t *exampleT) Cleanup(f func())                { t.cleanups = append(t.cleanups, f) }

// end runs the functions of Cleanup.
func (t *exampleT) end() {
	for _, f := range slices.Backward(t.cleanups) {
		f()
	}
}
