// Package archive works on what an actor has stored, but does not load: its dead letters that are given up, and its ended processes.
// The record of the actor has a summary of them. Without it, a load counts the rows.
//
// Older dead processes are in the archive with their steps. So a load reads the first 128 steps, and then the rest of those that it
// needs. A request that names such a process first brings it back into memory. Package journal has the rows.
package archive

import (
	"context"

	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/feature"
	"github.com/cajun-go/cajun/state"
)

// AddProcesses returns the job that makes room for new processes, if an actor has many that are dead letters.
func AddProcesses() feature.Job {
	return feature.Job{Name: "archiving of processes", Sort: feature.Urgent,
		Due: func(j *journal.Actor) feature.Due { return feature.DueIf(j.StoppedProcesses() > 0) },
		Step: func(a feature.Actor) error {
			if changes := a.Journal().ArchiveProcesses(a.Tasks().BlocksStarts); changes != nil {
				a.Submit(journal.Write{Cause: journal.ByUpkeep, Changes: changes, Wakes: true})
			}
			return nil
		}}
}

// ForgetProcesses returns the job that removes the old records of ended processes.
func ForgetProcesses() feature.Job {
	return feature.Job{Name: "removal of ended processes", Sort: feature.Lazy,
		Due: func(j *journal.Actor) feature.Due { return feature.Due{From: j.PastSearchDue(), Latest: j.PastWake()} },
		Step: func(a feature.Actor) error {
			j := a.Journal()
			now := a.Now()
			q, isDue := j.PastSearch(now)
			if !isDue { // the clock was set back
				return nil
			}
			var page state.RowPage
			if err := a.Read(func(ctx context.Context) (err error) { page, err = j.ReadRows(ctx, q); return err }); err != nil {
				return err
			}
			a.Submit(journal.Write{Cause: journal.ByUpkeep, Changes: j.ForgetArchived(page, now)})
			return nil
		}}
}
