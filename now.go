package cajun

import (
	"context"
	"time"

	"github.com/cajun-go/cajun/internal/cluster/clustertime"
)

// Now returns the cluster's time, which timers and processes use. Call it in place of time.Now where code stores or compares
// times, because tests move this time with Advance of package cajuntest:
//
//	err := cajun.Schedule(ctx, loan.Remind, req, cajun.Timer{Name: "remind", At: cajun.Now(ctx).Add(week)})
//
// ctx is a context that Cajun has passed to your code, or derives from one: that of a handler, a stream, a hook, an inbound
// interceptor, a step, [Turn] or [Atomically]. It may have ended. With any other context, Now returns time.Now.
// A node with [WithClientOnly] uses the wall clock of its machine.
//
// Each call reads the clock, so a handler or a step that runs again gets a later time. Deadlines of contexts use Go's time,
// so do not compute them with Now.
func Now(ctx context.Context) time.Time { return clustertime.Now(ctx) }
