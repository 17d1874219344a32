package demo

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"
)

// A model returns its next message. One without calls is the last.
type model func(ctx context.Context, history []Message, tools []*sdk.Tool) (Message, error)

// Message and toolCall have the form of the chat completions interface.
type Message struct {
	Role       string     `json:"role"`
	Content    string     `json:"content"`
	ToolCalls  []toolCall `json:"tool_calls,omitempty"`
	ToolCallID string     `json:"tool_call_id,omitempty"`
	// original is the message as the model has sent it. Some models refuse the next request without fields of their own.
	original json.RawMessage
}

type toolCall struct {
	ID       string `json:"id"`
	Type     string `json:"type"`
	Function struct {
		Name      string `json:"name"`
		Arguments string `json:"arguments"`
	} `json:"function"`
}

// Scripted does the task, and repeats each call after a timeout. Then it forgets that it has booked.
func Scripted(_ context.Context, history []Message, _ []*sdk.Tool) (Message, error) {
	script := [][2]string{
		{"Hotel_Book", `{"hotel":"lighthouse","guest":"alice","date":"2027-05-01","nights":2}`},
		{"Account_Pay", `{"account":"alice","to":"bob","cents":"1500","purpose":"taxi"}`},
		{"Account_Pay", `{"account":"alice","to":"bob","cents":"1500","purpose":"taxi","repeat":2}`},
		{"Hotel_Book", `{"nights":2.0,"date":"2027-05-01","guest":"alice","hotel":"lighthouse"}`},
		{"Account_GetBalance", `{"account":"alice"}`},
	}
	for _, m := range history {
		if m.Role == "tool" && m.Content != "timeout" {
			script = script[1:]
		}
	}
	if len(script) == 0 {
		return Message{Role: "assistant", Content: "The room is booked, and both taxis are paid."}, nil
	}
	c := toolCall{ID: fmt.Sprint("call-", len(history)), Type: "function"}
	c.Function.Name, c.Function.Arguments = script[0][0], script[0][1]
	return Message{Role: "assistant", ToolCalls: []toolCall{c}}, nil
}

// ChatModel returns a model behind the chat completions interface at an address.
func ChatModel(address, key, name string) model {
	client := &http.Client{Timeout: 2 * time.Minute}
	return func(ctx context.Context, history []Message, tools []*sdk.Tool) (next Message, err error) {
		var functions []any
		for _, t := range tools {
			functions = append(functions, map[string]any{"type": "function",
				"function": map[string]any{"name": t.Name, "description": t.Description, "parameters": t.InputSchema}})
		}
		messages := make([]any, len(history))
		for i, m := range history {
			messages[i] = m
			if m.original != nil {
				messages[i] = m.original
			}
		}
		body, err := json.Marshal(map[string]any{"model": name, "messages": messages, "tools": functions})
		if err != nil {
			return next, err
		}
		r, err := http.NewRequestWithContext(ctx, http.MethodPost, strings.TrimSuffix(address, "/")+"/chat/completions", bytes.NewReader(body))
		if err != nil {
			return next, err
		}
		r.Header = http.Header{"Content-Type": {"application/json"}, "Authorization": {"Bearer " + key}}
		response, err := client.Do(r)
		if err != nil {
			return next, err
		}
		defer response.Body.Close()
		var answer struct {
			Choices []struct{ Message json.RawMessage }
		}
		text, err := io.ReadAll(io.LimitReader(response.Body, 4<<20))
		if err != nil || json.Unmarshal(text, &answer) != nil || len(answer.Choices) == 0 {
			return next, fmt.Errorf("the model has answered %s %.300q: check MODEL_URL, MODEL_KEY and MODEL_NAME", response.Status, text)
		}
		next.original = answer.Choices[0].Message
		err = json.Unmarshal(next.original, &next)
		return next, err
	}
}
