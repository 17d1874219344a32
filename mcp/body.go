package mcp

import (
	"errors"
	"fmt"
	"net/http"

	"github.com/cajun-go/cajun/internal/base/budget"
	"github.com/cajun-go/cajun/internal/base/input"
)

// readBody returns the body of a request, after it has charged what the SDK and the tools decode of it. Otherwise it writes the refusal.
func (s *server) readBody(w http.ResponseWriter, r *http.Request) (body []byte, ok bool) {
	body, err := input.RequestOf(r.Context()).ReadAll(s.MaxMessage())
	isWhole := err == nil && len(body) <= s.MaxMessage()
	if isWhole && len(body) > 0 {
		err = input.ChargeJSON(input.ChargeOf(r.Context()), body)
	}

	switch {
	case errors.Is(err, budget.ErrFull):
		w.Header().Set("Retry-After", "1")
		w.Header().Set("Connection", "close") // the rest of the body is unread
		http.Error(w, input.Refusal(err).Message(), http.StatusTooManyRequests)
	case errors.Is(err, budget.ErrTooLarge):
		http.Error(w, input.Refusal(err).Message(), http.StatusRequestEntityTooLarge)
	case !isWhole:
		http.Error(w, fmt.Sprintf("the request has more than %d bytes, or came too slowly", s.MaxMessage()), http.StatusRequestEntityTooLarge)
	case err != nil:
		http.Error(w, fmt.Sprintf("nothing was done, because the request is invalid: %.1000v", err), http.StatusBadRequest)
	default:
		return body, true
	}
	return nil, false
}
