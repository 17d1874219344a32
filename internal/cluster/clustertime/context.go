package clustertime

import (
	"context"
	"time"

	"github.com/cajun-go/cajun/member"
)

// Source tells the cluster's time. Clock implements it.
type Source interface {
	// Now returns the time in Unix nanoseconds.
	Now() int64
}

// Key is the context key of a Source. A context with a Value method of its own can answer it, and needs no With.
type Key struct{}

// With returns a context in which Now returns the time of s.
func With(ctx context.Context, s Source) context.Context { return context.WithValue(ctx, Key{}, s) }

// Now returns the time of the context's Source, or time.Now if it has none.
func Now(ctx context.Context) time.Time {
	if s, ok := ctx.Value(Key{}).(Source); ok {
		return time.Unix(0, s.Now())
	}
	return time.Now()
}

// Wall is the Source of a node that does not follow the cluster's time, because it hosts no actors. It reads the wall
// clock of the machine.
type Wall struct{ Machine member.Clock }

// Now implements Source.
func (w Wall) Now() int64 { return int64(w.Machine.At(time.Now()).Wall) }
