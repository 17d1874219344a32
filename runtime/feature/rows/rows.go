// Package rows removes the deleted and the expired rows of collections from the store. Package collection decides which ones.
package rows

import (
	"context"
	"time"

	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/feature"
)

// keptPause is the time between two looks at deleted rows that a broadcast has yet to read.
const keptPause = feature.Pause(50 * time.Millisecond)

// Upkeep returns the job for the actors of a kind with these collections.
func Upkeep(specs collection.Specs) feature.Job {
	return feature.Job{Name: "removal of rows", Sort: feature.Prompt,
		Due: func(j *journal.Actor) feature.Due {
			at := specs.Due(j.Headers()) * int64(time.Millisecond)
			return feature.Due{From: at, Latest: at}
		},
		Step: func(a feature.Actor) error {
			w := journal.Write{Cause: journal.ByRowUpkeep}
			rows := a.Rows()
			err := a.Read(func(ctx context.Context) (err error) {
				w.Rows, err = rows.KeepUp(ctx, specs, time.Unix(0, a.Now()))
				return err
			})
			if err != nil {
				return err
			}
			if w.Rows == nil && a.Journal().Counts().Outbox > 0 {
				return keptPause
			}
			a.Submit(w)
			return nil
		}}
}
