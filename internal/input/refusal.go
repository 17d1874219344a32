package input

import (
	"errors"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connectproto"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/budget"
)

// Refusal returns the error for a client whose request has found no room in the budget. It returns nil if err has another cause.
func Refusal(err error) *connect.Error {
	switch {
	case errors.Is(err, budget.ErrFull):
		return exhausted(cajunv1.Limit_LIMIT_MEMORY, "%v, so nothing was executed: try again later", budget.ErrFull).WithCause(budget.ErrFull)
	case errors.Is(err, budget.ErrTooLarge):
		return TooLarge("%v, so nothing was executed: send fewer elements, or raise the node's memory limit", budget.ErrTooLarge).
			WithCause(budget.ErrTooLarge)
	}
	return nil
}

// TooLarge returns the error for a request that no retry can help.
func TooLarge(format string, args ...any) *connect.Error {
	return exhausted(cajunv1.Limit_LIMIT_SIZE, format, args...)
}

func exhausted(limit cajunv1.Limit, format string, args ...any) *connect.Error {
	detail, _ := connectproto.NewErrorDetail(&cajunv1.ExceededLimit{Limit: limit}) // it has no texts
	return connect.Errorf(connect.CodeResourceExhausted, format, args...).WithDetail(detail)
}
