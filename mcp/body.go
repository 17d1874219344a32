package mcp

import (
	"errors"
	"fmt"
	"net/http"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/internal/budget"
	"github.com/cajun-go/cajun/internal/input"
)

// readBody returns the body of a request, after it has charged what the SDK and the tools decode of it. Otherwise it writes the refusal.
func (s *server) readBody(w http.ResponseWriter, r *http.Request) (body []byte, ok bool) {
	body, err := input.RequestOf(r.Context()).ReadAll(s.MaxMessage())
	isWhole := err == nil && len(body) <= s.MaxMessage()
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
