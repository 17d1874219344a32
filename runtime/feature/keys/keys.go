// Package keys removes the expired idempotency keys of actors from the store.
//
// A load reads the first 128 keys of an actor. If there may be more, a call with a key reads its own. A key stays in memory until its
// commit is stored, so that read cannot miss it. Nothing lists the keys by age, so a sweep reads all of them, some time after the first
// one has expired. Package journal has their rows, and the plan of the sweep.
//
// Most actors in a state.Pruner need no sweep, because the store deletes the keys of whole shards.
package keys

import (
	"context"

	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/feature"
	"github.com/cajun-go/cajun/state"
)

// Sweep returns the job that deletes expired keys.
func Sweep() feature.Job {
	return feature.Job{Name: "sweep of idempotency keys", Sort: feature.Lazy, Due: due, Step: step}
}

func due(j *journal.Actor) feature.Due {
	at, needsWake := j.SweepDue()
	if needsWake {
		return feature.Due{From: at, Latest: at}
	}
	return feature.Due{From: at}
}

func step(a feature.Actor) error {
	j := a.Journal()
	var page state.RowPage
	if q, mustRead := j.SweepQuery(); mustRead {
		if err := a.Read(func(ctx context.Context) (err error) { page, err = j.ReadRows(ctx, q); return err }); err != nil {
			return err
		}
	}
	a.Submit(journal.Write{Cause: journal.ByUpkeep, Sweep: j.NextSweep(page)})
	return nil
}
