package input

import (
	"errors"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connectproto"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/base/budget"
)

// Refusal returns the error for a client whose request has found no room in the budget. It returns nil if err has another cause.
func Refusal(err error) *connect.Error {
	switch {
	case errors.Is(err, budget.ErrFull):
		return exhausted(budget.ErrFull, cajunv1.Limit_LIMIT_MEMORY, "try again later")
	case errors.Is(err, budget.ErrTooLarge):
		return exhausted(budget.ErrTooLarge, cajunv1.Limit_LIMIT_SIZE, "send fewer elements, or raise the node's memory limit")
	}
	return nil
}

func exhausted(cause error, limit cajunv1.Limit, advice string) *connect.Error {
	detail, _ := connectproto.NewErrorDetail(&cajunv1.ExceededLimit{Limit: limit}) // it has no texts
	return connect.Errorf(connect.CodeResourceExhausted, "%v, so nothing was executed: %s", cause, advice).WithDetail(detail).WithCause(cause)
}
