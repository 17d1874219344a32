package dispatch

import "context"

// IsCapturedWithoutStack reports whether a method value is accepted although the stack has a further function, so that the fallback
// would refuse it.
func IsCapturedWithoutStack(method any, f func(context.Context) error) bool {
	_, err := captureValue(context.Background(), method, func(ctx context.Context) error { return f(ctx) })
	return err == nil
}

// HasMethod and CodeOf show what SendAll accepts without a name.
var HasMethod, CodeOf = hasMethod, codeOf

// Captured returns the actor and the method of a queue, or "" for a queue that refuses all requests.
func (q Queue) Captured() string {
	if q.method == nil {
		return ""
	}
	return q.pid.String() + " " + q.method.Name
}
