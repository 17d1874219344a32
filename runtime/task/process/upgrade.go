package process

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/script"
)

// This file has the one run that converts a process which a release up to v0.6.0 has stored without a log. It makes no attempt, and stores
// nothing unless the code fits. See script.Convert.

// convert is replay for a process without a log. It replaces the rows in memory.
func (p *pass) convert(code script.Code) error {
	row := p.run().Row
	old := script.Old{
		Steps:       p.log.rows,
		IsCancelled: row.GetMessage().GetCancelledNanos() != 0,
		HasFailed:   row.GetMessage().GetHasFailed(),
		HasCrashed:  row.GetRetry().GetCrashes() > 0,
		Allowed:     max(row.GetAllowedNanos(), row.GetWaivedNanos()),
		AfterErrors: row.GetAfterErrors(),
	}
	p.log.rows = make(map[string]*statev1.Step)
	outside, err := p.Convert(old, code)
	maps.Copy(p.log.rows, outside)
	return err
}

// migrate is Execute for a process without a log.
func (d *driver) migrate() error {
	converted, err := d.convertedRows()
	switch {
	case d.Context.Err() != nil:
		return ErrStopped
	case err != nil:
		return d.finish(endOf(err))
	case d.Refusal() != nil:
		return d.Refusal()
	}
	return d.replaceSteps(d.log.rows, converted)
}

// convertedRows returns the log of a process without one. It replays that log once. Code that is not deterministic then stops while it can
// still be corrected, because steps match by name.
func (d *driver) convertedRows() (map[string]*statev1.Step, error) {
	converted := &log{rows: d.log.rows}
	conversion := newPass(d.Run, 0, converted)
	err := conversion.replay()
	_ = conversion.close() // a later run reports a deferred step
	if err != nil {
		return nil, err
	}

	check := newPass(d.Run, 0, &log{rows: maps.Clone(converted.rows)})
	check.hasLog = true
	err = check.replay()
	_ = check.close()
	if difference, differs := err.(*script.Difference); differs {
		difference.IsOld = true
	}
	if !check.IsAtEnd() {
		return nil, err
	}
	return converted.rows, nil
}

// replaceSteps replaces the old steps of the process by a log. It returns ErrAgain unless the run has to stop: the next run finds either a log,
// or steps that convert to the same one.
func (r *Run) replaceSteps(old, log map[string]*statev1.Step) error {
	number := r.Process.Number
	var plan Rewind
	for _, name := range slices.SortedFunc(maps.Keys(log), func(a, b string) int { return cmp.Compare(log[a].GetBegins(), log[b].GetBegins()) }) {
		plan.edits = append(plan.edits, script.Edit{Name: name, Row: log[name]})
	}
	open := make(map[string]*statev1.Step) // other turns can end these
	for name, s := range old {
		if log[name] == nil {
			plan.edits = append(plan.edits, script.Edit{Name: name})
		}
		if s.GetEndedNanos() == 0 {
			open[name] = s
		}
	}

	writes := plan.Writes(r.Process.Processes, r.Process.Key, number)
	if len(writes) == 0 {
		writes = append(writes, nil)
	}
	for i, changes := range writes {
		err := r.Commit(func(_ context.Context, a Actor, row *statev1.StoredTask) ([]journal.Change, error) {
			for name, s := range open {
				if stored := a.Step(number, name); !proto.Equal(stored, s) && !proto.Equal(stored, log[name]) {
					return nil, ErrAgain
				}
			}
			next := proto.CloneOf(row)
			next.Message.Version = journal.Converting
			if i == len(writes)-1 {
				next.Message.Version = journal.VersionZero
			}
			return append(slices.Clip(changes), journal.PutProcess(number, next)), nil
		})
		if err != nil {
			return err
		}
	}
	return ErrAgain
}
