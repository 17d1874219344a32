package gateway

import (
	"context"
	"errors"
	"log/slog"
	"net/http"
	"runtime/debug"
	"slices"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connecthttp"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
)

// interceptors returns the gateway's own interceptors with the user's interceptors between them.
func interceptors(logger *slog.Logger, users []connect.ServerInterceptor,
	innermost ...connect.ServerInterceptor) []connect.ServerInterceptor {
	return slices.Concat([]connect.ServerInterceptor{respond(logger)}, users,
		[]connect.ServerInterceptor{recordCall}, innermost)
}

// respond returns the outermost interceptor. It turns a panic of the user's code into an error, and adds the outcome of
// the call to errors.
func respond(logger *slog.Logger) connect.ServerInterceptor {
	failed := new(faults)
	return func(next connect.ServerFunc) connect.ServerFunc {
		return func(ctx context.Context, spec connect.Spec, stream connect.ServerStream) (err error) {
			in, err := inboundFrom(ctx)
			if err != nil {
				return err
			}
			in.response.accepted()
			defer func() {
				if p := recover(); p != nil {
					logger.Error("a call panicked in the gateway", "procedure", spec.Procedure, "panic", p, "stack",
						string(debug.Stack()))
					err = connect.NewError(connect.CodeInternal, "the gateway failed; see its log")
				}
				if err == nil || (connecthttp.IsNotModifiedError(err) && in.request.Method == http.MethodGet) {
					return // a response without an error
				}
				complete := failed.log(logger, spec.Procedure, in.complete(err))
				visible, outcome := forClient(complete, in.noCallStatus)
				in.response.setOutcome(ctx, in.request, outcome)
				setRetryAfter(in.response.Header(), in.request, complete)
				err = visible
			}()
			return next(ctx, spec, stream)
		}
	}
}

// recordCall is the innermost interceptor around the gateway's own work. It records the error that
// the user's interceptors get. It refuses a second call of next, because the request can be read
// only once, and the first call may have been executed.
func recordCall(next connect.ServerFunc) connect.ServerFunc {
	return func(ctx context.Context, spec connect.Spec, stream connect.ServerStream) error {
		in, err := inboundFrom(ctx)
		if err != nil {
			return err
		}
		if in.calledNext.Swap(true) {
			err = withOutcome(connect.NewError(connect.CodeInternal,
				"an interceptor called next twice: call it once, because the gateway itself retries calls where that is safe"),
				cajunv1.Outcome_OUTCOME_MAYBE_EXECUTED)
		} else {
			err = next(ctx, spec, stream)
		}
		in.nextError.Store(&err)
		return err
	}
}

// complete returns the error of a call with its outcome. Errors of the call itself stay unchanged. Errors of the user's
// interceptors get the outcome of the served call.
func (in *inbound) complete(err error) *connect.Error {
	e := ownError(err)
	status, _ := statusOf(e)
	told := in.nextError.Load()
	switch {
	case status.GetOutcome() == cajunv1.Outcome_OUTCOME_UNSPECIFIED:
		return withOutcome(withoutStatus(e), in.outcomeWithoutReply())
	case told != nil && errors.Is(err, *told) && e == ownError(*told): // and no other call's error comes before it
		return e
	}
	return replaceOutcome(e, in.outcomeWithoutReply())
}

// authorizeOwnService returns the innermost interceptor of the reflection and health services.
func authorizeOwnService(f Authorizer) connect.ServerInterceptor {
	return func(next connect.ServerFunc) connect.ServerFunc {
		return func(ctx context.Context, spec connect.Spec, stream connect.ServerStream) error {
			in, err := inboundFrom(ctx)
			if err != nil {
				return err
			}
			principal, err := authorize(ctx, f, in.asking(in.service, in.method, ""))
			if err != nil {
				return err
			}
			if in.detour.Principal != nil {
				*in.detour.Principal = principal
			}
			return next(ctx, spec, stream)
		}
	}
}
