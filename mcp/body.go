package mcp

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net/http"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/internal/budget"
	"github.com/cajun-go/cajun/internal/input"
)

// batchRefusal is the error of JSON-RPC for a list of messages. The SDK would run all of them at once, and keep all replies, although the
// gateway's limits count one request.
const batchRefusal = `{"jsonrpc":"2.0","id":null,"error":{"code":-32600,"message":"nothing was done, because this server accepts no ` +
	`JSON-RPC batches, which MCP removed in 2025-06-18: send each message in its own request"}}`

// isBatch reports whether a body begins as a list. Whatever else precedes one makes the body invalid for input.ChargeJSON.
func isBatch(body []byte) bool {
	const spaceOrByteOrderMark = " \t\r\n\uFEFF"
	return bytes.HasPrefix(bytes.TrimLeft(body, spaceOrByteOrderMark), []byte("["))
}

// readBody returns the body of a request, after it has charged what the SDK and the tools decode of it. Otherwise it writes the refusal.
func (s *server) readBody(w http.ResponseWriter, r *http.Request) (body []byte, ok bool) {
	body, err := input.RequestOf(r.Context()).ReadAll(s.MaxMessage())
	isWhole := err == nil && len(body) <= s.MaxMessage()
	if isWhole && isBatch(body) {
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(http.StatusBadRequest)
		_, _ = io.WriteString(w, batchRefusal) // the client has gone
		return nil, false
	}
	if isWhole && len(body) > 0 {
		err = input.ChargeJSON(input.ChargeOf(r.Context()), body)
	}

	refusal := input.Refusal(err)
	if refusal == nil {
		refusal, _ = errors.AsType[*connect.Error](err) // that of the gateway
	}
	switch {
	case errors.Is(err, budget.ErrTooLarge):
		http.Error(w, refusal.Message(), http.StatusRequestEntityTooLarge)
	case refusal != nil:
		w.Header().Set("Retry-After", "1")
		w.Header().Set("Connection", "close") // the rest of the body may be unread
		http.Error(w, refusal.Message(), http.StatusTooManyRequests)
	case !isWhole:
		http.Error(w, fmt.Sprintf("the request has more than %d bytes, or has not arrived whole", s.MaxMessage()), http.StatusRequestEntityTooLarge)
	case err != nil:
		http.Error(w, fmt.Sprintf("nothing was done, because the request is invalid: %.2000v", err), http.StatusBadRequest)
	default:
		return body, true
	}
	return nil, false
}
