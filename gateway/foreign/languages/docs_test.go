//go:build slow

package languages

import (
	"context"
	"iter"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	greeterv1 "github.com/cajun-go/cajun/examples/gen/greeter/v1"
	"github.com/cajun-go/cajun/examples/gen/greeter/v1/greeterv1cajun"
	"github.com/cajun-go/cajun/gateway"
)

// documented returns the first code block in a language from the section about Python in docs/gateway.md.
func documented(t *testing.T, language string) string {
	t.Helper()
	return codeBlock(t, "gateway.md", "### Python and Java", language)
}

// codeBlock returns the first code block in a language after a heading of the manual.
func codeBlock(t *testing.T, file, heading, language string) string {
	t.Helper()
	page, err := os.ReadFile(filepath.Join(root, "docs", file))
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(page), "\n"+heading+"\n")
	_, rest, _ := strings.Cut(section, "\n```"+language+"\n")
	block, _, ok := strings.Cut(rest, "\n```\n")
	if !ok {
		t.Fatalf("%q in docs/%s has no block in %s", heading, file, language)
	}
	return block
}

// greeter answers or refuses each greeting. Its streams have one event.
type greeter struct {
	greeterv1cajun.UnimplementedGreeter
	key     string
	refuses bool
}

func (g *greeter) Greet(_ context.Context, r *greeterv1.GreetRequest) (*greeterv1.GreetResponse, error) {
	if g.refuses {
		return nil, connect.NewError(connect.CodeNotFound, "nobody is at home")
	}
	return &greeterv1.GreetResponse{Greeting: "Hello " + r.GetName() + ", this is " + g.key + "."}, nil
}

func (g *greeter) Watch(context.Context, *greeterv1.WatchRequest) (iter.Seq2[*greeterv1.WatchResponse, error], error) {
	event := &greeterv1.WatchResponse{Greeting: "Hello Eve, this is " + g.key + "."}
	return func(yield func(*greeterv1.WatchResponse, error) bool) { yield(event, nil) }, nil
}

// TestDocumentedPython runs the command and both branches of the program in docs/gateway.md.
func TestDocumentedPython(t *testing.T) {
	dir := project(t, "examples/proto/greeter")
	build(t, dir, documented(t, "sh"))
	for refuses, want := range map[bool]string{false: "Hello Ann, this is bob.", true: "StatusCode.NOT_FOUND OUTCOME_ANSWERED"} {
		n := cajuntest.Start(t, 1, gateway.With("127.0.0.1:0"),
			greeterv1cajun.HostGreeter(func(self *cajun.Self, _ *greeterv1.GreeterState) (*greeter, error) {
				return &greeter{key: self.Key(), refuses: refuses}, nil
			})).Node(0)
		code := strings.ReplaceAll(documented(t, "python"), "127.0.0.1:8080", gatewayOf(n))
		launch(t, dir, "python", "-u", "-c", code).want(want, "Hello Eve, this is bob.")
	}
}

// TestDocumentedSocketClient runs both branches of the program in docs/websocket.md.
func TestDocumentedSocketClient(t *testing.T) {
	for refuses, answer := range map[bool]string{false: "reply Hello Ann, this is bob.", true: "error not_found ANSWERED"} {
		n := cajuntest.Start(t, 1, gateway.With("127.0.0.1:0", gateway.WithSocket()),
			greeterv1cajun.HostGreeter(func(self *cajun.Self, _ *greeterv1.GreeterState) (*greeter, error) {
				return &greeter{key: self.Key(), refuses: refuses}, nil
			})).Node(0)
		code := strings.ReplaceAll(codeBlock(t, "websocket.md", "## A client in Python", "python"), "127.0.0.1:8080", gatewayOf(n))
		p := launch(t, t.TempDir(), "python", "-u", "-c", code)

		got := []string{p.next(""), p.next("")} // events and replies have no common order
		if !slices.Contains(got, answer) || !slices.Contains(got, "event Hello Eve, this is bob.") {
			t.Errorf("got %q, want the event and %q", got, answer)
		}
	}
}
