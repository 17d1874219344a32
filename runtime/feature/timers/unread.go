package timers

import (
	"context"

	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/feature"
)

// ReadRest returns the job that reads the timers that the load has left in the store, when the first of them may be due.
func ReadRest() feature.Job {
	due := func(j *journal.Actor) feature.Due {
		at := j.UnreadTimersDue()
		return feature.Due{From: at, Latest: at}
	}
	step := func(a feature.Actor) error { return Read(a, a.Journal().NextTimersQuery()) }
	return feature.Job{Name: "read of timers", Sort: feature.Urgent, Due: due, Step: step}
}

// Read brings unread timers into memory.
func Read(a feature.Actor, q journal.TimerQuery) error {
	j := a.Journal()
	var found journal.FoundTimers
	err := a.Read(func(ctx context.Context) (err error) {
		found, err = j.ReadTimers(ctx, q)
		return err
	})
	if err != nil {
		return err
	}
	j.LearnTimers(found)
	return nil
}
