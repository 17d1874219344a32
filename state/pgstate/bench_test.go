//go:build slow

package pgstate

import (
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/statetest"
)

// BenchmarkStore measures with fsync on, as in production. The ratio of CommitGrouped to CommitSeries, per actor, shows
// the gain of group commit. CommitConcurrent also has one actor per transaction, but runs many transactions at a time.
func BenchmarkStore(b *testing.B) {
	pgtest.Fsync(b)
	statetest.Bench(b, func(t testing.TB) state.Store { return open(t, newSchema(t)) })
}
