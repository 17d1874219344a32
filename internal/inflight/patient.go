package inflight

import "context"

type patientKey struct{}

// WithPatience returns the context of a caller who can wait a moment longer after the end of this context. A store whose requests go
// on for that moment then needs no further goroutine for the call.
func WithPatience(ctx context.Context) context.Context {
	return context.WithValue(ctx, patientKey{}, true)
}

// HasPatience reports whether a context derives from one of WithPatience.
func HasPatience(ctx context.Context) bool { return ctx.Value(patientKey{}) != nil }
