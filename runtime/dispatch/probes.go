package dispatch

// This file shows the tests in internal/test/features what a program cannot see. As a test file of this package, it would make Go compile
// the engine once more.

import (
	"context"
	"reflect"
	"sync/atomic"
)

// IsCapturedWithoutStack reports whether a method value is accepted although the stack has a further function, so that the fallback
// would refuse it.
func IsCapturedWithoutStack(method any, f func(context.Context) error) bool {
	_, err := captureValue(context.Background(), method, func(ctx context.Context) error { return f(ctx) })
	return err == nil
}

// IsCapturedWithoutName reports whether SendAll accepts a method expression of a Pid type without reading its name.
func IsCapturedWithoutName(pid reflect.Type, method any) bool { return hasMethod(pid, codeOf(method)) }

// CapturedBy returns the actor and the method of a queue, or "" for a queue that refuses all requests.
func CapturedBy(q Queue) string {
	if q.method == nil {
		return ""
	}
	return q.pid.String() + " " + q.method.Name
}

// WatchCounts returns the counters that the bounds of watches apply to. Tests raise them, because as many real questions would take
// more than a gigabyte.
func WatchCounts(d *Dispatcher) (readers, questions *atomic.Int64) {
	return &d.watches.readers, &d.watches.questions
}
