package rows

import (
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/feature"
)

// RemoveValues returns the job that removes the large values of processes when no row refers to them. Their pieces and the first
// reference are written in one turn, so the job never sees a value that is not complete yet.
func RemoveValues() feature.Job {
	return feature.Job{Name: "removal of large values", Sort: feature.Prompt,
		Due: func(j *journal.Actor) feature.Due {
			at := j.ValuesDue()
			return feature.Due{From: at, Latest: at}
		},
		Step: func(a feature.Actor) error {
			if a.Settle() != nil {
				return nil
			}
			search := a.Journal().SearchValues()
			if err := a.Read(search.Read); err != nil {
				return err
			}
			a.Submit(journal.Write{Cause: journal.ByUpkeep, Rows: a.Journal().EndSearch(search)})
			return nil
		}}
}
