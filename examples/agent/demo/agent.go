package demo

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"strings"
	"sync/atomic"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/cajun-go/cajun/mcp"
)

// maxSteps ends a model that does not come to an end.
const maxSteps = 30

// Agent passes the calls of a model on to the tools, and their questions to a person.
type Agent struct {
	Model model
	// Person is nil if all changes are approved.
	Person *bufio.Scanner
	Out    io.Writer

	calls, timeouts, replays int
	// approved has the questions that were answered with yes.
	approved []string
}

func (a *Agent) work(ctx context.Context, net *network) error {
	client := sdk.NewClient(&sdk.Implementation{Name: "agent"}, &sdk.ClientOptions{ElicitationHandler: a.ask})
	session, err := client.Connect(ctx, &sdk.StreamableClientTransport{Endpoint: "http://" + net.gateways[0] + mcp.Path, HTTPClient: &http.Client{Transport: net}}, nil)
	if err != nil {
		return err
	}
	defer session.Close()
	list, err := session.ListTools(ctx, nil)
	if err != nil {
		return err
	}
	history := []Message{{Role: "user", Content: task}}
	for range maxSteps {
		next, err := a.Model(ctx, history, list.Tools)
		if err != nil || len(next.ToolCalls) == 0 {
			fmt.Fprintf(a.Out, "Model: %q\n\n", next.Content)
			return err
		}
		history = append(history, next)
		for _, c := range next.ToolCalls {
			fmt.Fprintf(a.Out, "Model calls %q\n", c.Function.Name+" "+c.Function.Arguments)
			result := a.call(ctx, session, c)
			fmt.Fprintf(a.Out, "  %q\n", result)
			history = append(history, Message{Role: "tool", ToolCallID: c.ID, Content: result})
		}
	}
	return fmt.Errorf("the model has not finished after %d steps", maxSteps)
}

// call returns the result of a tool for the model.
func (a *Agent) call(ctx context.Context, session *sdk.ClientSession, c toolCall) string {
	a.calls++
	result, err := session.CallTool(ctx, &sdk.CallToolParams{Name: c.Function.Name, Arguments: json.RawMessage(cmp.Or(c.Function.Arguments, "{}"))})
	if errors.Is(err, os.ErrDeadlineExceeded) {
		a.timeouts++
		return "timeout"
	} else if err != nil {
		return err.Error()
	}
	var texts []string
	for _, content := range result.Content {
		if text, ok := content.(*sdk.TextContent); ok {
			texts = append(texts, text.Text)
		}
	}
	if len(texts) > 1 { // a note follows a stored reply
		a.replays++
	}
	return strings.Join(texts, " ")
}

func (a *Agent) ask(_ context.Context, r *sdk.ElicitRequest) (*sdk.ElicitResult, error) {
	fmt.Fprint(a.Out, "  | ", strings.ReplaceAll(r.Params.Message, "\n", "\n  | "), "[y/N]\n")
	if a.Person != nil && (!a.Person.Scan() || a.Person.Text() != "y") {
		return &sdk.ElicitResult{Action: "decline"}, nil
	}
	a.approved = append(a.approved, r.Params.Message)
	return &sdk.ElicitResult{Action: "accept", Content: map[string]any{"approve": true}}, nil
}

// network sends each request to another gateway, and loses the answer to each approval.
type network struct {
	gateways []string
	token    string
	sent     atomic.Int64
}

func (n *network) RoundTrip(r *http.Request) (*http.Response, error) {
	var body []byte
	r = r.Clone(r.Context())
	if r.Body != nil {
		body, _ = io.ReadAll(r.Body) // it is in memory
		r.Body = io.NopCloser(bytes.NewReader(body))
	}
	r.URL.Host = n.gateways[int(n.sent.Add(1))%len(n.gateways)]
	r.Header.Set("Authorization", "Bearer "+n.token)
	response, err := http.DefaultTransport.RoundTrip(r)
	if err != nil || !bytes.Contains(body, []byte(`"accept"`)) {
		return response, err
	}
	return nil, errors.Join(os.ErrDeadlineExceeded, response.Body.Close())
}
