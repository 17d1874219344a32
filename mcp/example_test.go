package mcp_test

import (
	"context"
	"fmt"
	"log"
	"log/slog"
	"net/http/httptest"
	"strings"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/cajun-go/cajun"
	hellov1 "github.com/cajun-go/cajun/examples/gen/hello/v1"
	"github.com/cajun-go/cajun/examples/gen/hello/v1/hellov1cajun"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/mcp"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

type visitor struct{ state *hellov1.VisitorState }

func (v *visitor) Greet(context.Context, *hellov1.GreetRequest) (*hellov1.GreetResponse, error) {
	v.state.Visits++
	return &hellov1.GreetResponse{Text: fmt.Sprint("visit ", v.state.GetVisits())}, nil
}

// greetAsAgent starts a node with visitors and a gateway. An agent calls the tool Visitor_Greet, and its user approves each question.
func greetAsAgent(serve gateway.Option) {
	ctx := context.Background()
	node, err := cajun.Start(ctx, mcp.HostApprovals(),
		cajun.WithMetadata(memmeta.New()), cajun.WithState(memstate.New()), cajun.WithLogger(slog.New(slog.DiscardHandler)),
		hellov1cajun.HostVisitor(func(_ *cajun.Self, s *hellov1.VisitorState) (*visitor, error) { return &visitor{s}, nil }))
	if err != nil {
		log.Fatal(err)
	}
	defer node.Close()
	server := httptest.NewServer(gateway.NewHandler(node, serve))
	defer server.Close()

	session, err := sdk.NewClient(&sdk.Implementation{Name: "agent"}, &sdk.ClientOptions{
		ElicitationHandler: func(context.Context, *sdk.ElicitRequest) (*sdk.ElicitResult, error) {
			fmt.Println("the user is asked, and approves")
			return &sdk.ElicitResult{Action: "accept", Content: map[string]any{"approve": true}}, nil
		},
	}).Connect(ctx, &sdk.StreamableClientTransport{Endpoint: server.URL + mcp.Path}, nil)
	if err != nil {
		log.Fatal(err)
	}
	defer session.Close()
	result, err := session.CallTool(ctx, &sdk.CallToolParams{Name: "Visitor_Greet", Arguments: map[string]any{"visitor": "alice"}})
	if err != nil {
		log.Fatal(err)
	}
	text, _, _ := strings.Cut(result.Content[0].(*sdk.TextContent).Text, ",") // the rest has a random ID
	fmt.Println(text)
}

// An agent calls a method as a tool. The agent's user approves the changes before they commit.
func ExampleServe() {
	greetAsAgent(mcp.Serve(mcp.SingleUser(), mcp.Only(hellov1cajun.VisitorKind))) // an option of the gateway
	// Output:
	// the user is asked, and approves
	// {"text":"visit 1"}
}

// A rule approves harmless calls automatically.
func ExamplePermit() {
	greetAsAgent(mcp.Serve(mcp.SingleUser(), mcp.Permit(func(r gateway.Request, effect *cajun.Effect) bool {
		return r.Method == "Greet" && len(effect.GetActors()) == 1
	})))
	// Output: {"text":"visit 1"}
}

// The call waits until an operator approves it in the dashboard. The user of the agent is not asked.
func ExampleAskOperators() {
	greetAsAgent(mcp.Serve(mcp.SingleUser(), mcp.AskOperators()))
	// Output: Not done yet: the call waits for the approval of an operator
}

// Clients learn where their users log in. The gateway checks the tokens that they bring from there.
func ExampleLogin() {
	var checkToken gateway.Authorizer // your function: it returns the user of a valid token
	node, err := cajun.Start(context.Background(), cajun.WithMetadata(memmeta.New()), gateway.With("127.0.0.1:8080",
		gateway.WithAuthorize(checkToken), gateway.WithHosts("api.example.com"),
		mcp.Serve(mcp.Login("https://api.example.com/mcp", "https://login.example.com", "actors"))))
	if err != nil {
		log.Fatal(err)
	}
	defer node.Close()
}
