package journal

import (
	"context"

	"github.com/cajun-go/cajun/state"
)

// FirstRows is how many rows a load returns of each sort that an actor may have millions of. If it returns fewer, the actor has no
// more. Actor.ReadRows reads the others.
const FirstRows = 128

// WithFirstRows returns the context for each Load and Scan of actors. Without it, their cost would have no limit.
func WithFirstRows(ctx context.Context) context.Context {
	return state.WithFirstRows(ctx, &state.FirstRows{Limit: FirstRows, Prefixes: []string{
		// The prefixes of the rows that are read on demand, in ascending order.
		deadRow, pastRow, keyRow, stepRow,
	}})
}

// withFirstTimers is WithFirstRows for a reader that also reads timers on demand.
func withFirstTimers(ctx context.Context) context.Context {
	first := *state.FirstRowsFrom(WithFirstRows(ctx))
	first.Prefixes = append(first.Prefixes, timerRow)
	return state.WithFirstRows(ctx, &first)
}
