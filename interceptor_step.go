package cajun

import (
	"context"
	"slices"
)

// StepInterceptor wraps each attempt of a workflow's [Step] or [Turn], also in compensations. A replay skips completed steps, so it does
// not see them again. call has the name of the step and the headers of the workflow's start, and [AttemptFrom] has the attempt.
//
//	func(ctx context.Context, call cajun.Call, next func(context.Context) error) error {
//		err := next(withTenant(ctx, call.Header("tenant")))
//		if connect.CodeOf(err) == connect.CodeInvalidArgument {
//			return cajun.Final(err)
//		}
//		return err
//	}
//
// Pass next a context that derives from ctx. The error of the interceptor is that of the attempt, so the step is retried unless it is
// [Final]. The step's function runs once per attempt, and a further call of next returns the same error. If the function fails, the attempt
// fails even if the interceptor drops the error. If the interceptor returns nil without calling next, the workflow becomes a [DeadLetter].
type StepInterceptor func(ctx context.Context, call Call, next func(context.Context) error) error

// WithSteps adds interceptors around every workflow step that the node runs. The first one is the outermost.
func WithSteps(is ...StepInterceptor) Option {
	return optionFunc(func(c *config) {
		for _, i := range is {
			if i == nil {
				c.refuse("WithSteps was given a nil interceptor: leave it out")
				continue
			}
			c.Steps = append(slices.Clip(c.Steps), func(ctx context.Context, next func(context.Context) error) error {
				call, _ := CallFrom(ctx)
				return i(ctx, call, next)
			})
		}
	})
}
