package importer

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"iter"
	"os"
	"path/filepath"
	"time"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/bulk/spool"
)

// This file prepares the replacement of several actors, so that no transaction and no message joins data from before and after it.
//
// All actors are held first, while they take calls, so that their messages arrive. Then all refuse calls. Each one takes calls again when
// it is replaced, and so it can only meet replaced ones.
//
// A hold names the run that has last held or closed its actor. A restore takes over the holds that it finds at its begin, and leaves
// later ones of other imports alone. So a restore that gives up never releases work that another one has imported.

const (
	// maxRounds limits the searches for actors that have appeared, and the attempts to close all actors.
	maxRounds = 5
	// closedBusyTimeout is how long closed actors wait for a busy one. Its messages may be for them.
	closedBusyTimeout = 2 * time.Second
	// releaseTimeout limits the release after a cancellation.
	releaseTimeout = 30 * time.Second
)

// busyError means that an actor goes on with its earlier work.
type busyError struct{ Problem }

func (e busyError) Error() string { return e.String() }

// hasNotedHolds reports whether the restore may have held actors.
func (m *Import) hasNotedHolds() bool {
	_, err := os.Stat(m.folder.path(heldFile))
	return !errors.Is(err, fs.ErrNotExist)
}

// earlierHold is the hold that an actor had before the restore. It is the value in heldFile.
type earlierHold byte

const (
	noHold earlierHold = iota
	// workHold is that of imported work. The others are those of another restore.
	workHold
	openHold
	closedHold
)

// noteHolds writes heldFile, and an empty lateFile. It does that once for a plan.
func (m *Import) noteHolds(ctx context.Context) error {
	if m.hasNotedHolds() {
		return nil
	}
	sorted := spool.NewSorter(filepath.Dir(m.folder.name))
	defer sorted.Close()
	identities := make(map[string]string) // a console lists the present names
	err := m.listHeld(ctx, m.head.Restores, func(a *adminv1.StoredActor) error {
		if identities[a.GetKind()] == "" {
			k, err := m.kind(ctx, a.GetKind())
			if err != nil {
				return err
			}
			identities[a.GetKind()] = k.Identity
		}
		hold := workHold
		if a.GetIsClosed() {
			hold = closedHold
		} else if a.GetAwaitsRestore() {
			hold = openHold
		}
		return sorted.Add(appendName(nil, identities[a.GetKind()], a.GetKey()), []byte{byte(hold)})
	})
	sortErr := sorted.Sort(ctx)
	writeErr := os.WriteFile(m.folder.path(lateFile), nil, 0o600)
	if err := cmp.Or(err, sortErr, writeErr); err != nil {
		return err
	}
	w, err := spool.Create(m.folder.path(heldFile + nextSuffix))
	if err != nil {
		return err
	}
	if err := errors.Join(eachSorted(sorted, w.Add), w.Close()); err != nil {
		return err
	}
	return os.Rename(m.folder.path(heldFile+nextSuffix), m.folder.path(heldFile))
}

// prepareRestore makes all steps before the first replacement.
func (m *Import) prepareRestore(ctx context.Context) error {
	err := m.eachBatch(ctx, m.folder.steps(actorsFile, 0), m.counting("sending", m.head.Planned, func(ctx context.Context, batch []*planned) error {
		got, err := m.stage(ctx, batch[0])
		if err == nil && got.failure != nil { // the last step stages lost rows again
			err = errors.New(Problem{batch[0].line, batch[0].kind, batch[0].key, reasonOf(batch[0], got)}.String())
		}
		return err
	}))
	if err == nil {
		err = m.noteHolds(ctx)
	}
	if err != nil {
		return err
	}
	mark := entry{Replaces: true}
	for round := 1; ; round++ {
		if m.head.Restores.GetKey() == "" { // so few are left for the time in which the actors are closed
			if _, _, err := m.findLate(ctx); err != nil {
				return err
			}
		}
		if err := m.putAll(ctx, statev1.ImportStep_ACTION_HOLD, busyTimeout, actorsFile, lateFile); err != nil {
			return err
		}
		if m.head.Restores.GetKey() == "" {
			err = m.closeAll(ctx, &mark)
		}
		if _, isBusy := errors.AsType[busyError](err); err == nil && ctx.Err() == nil {
			return m.log.add(mark)
		} else if !isBusy || round == maxRounds {
			return cmp.Or(err, context.Cause(ctx))
		}
		if err := m.reopen(ctx); err != nil {
			return err
		}
	}
}

// reopen lets all actors take calls. It waits for none, because a busy one may wait for another one that is still closed.
func (m *Import) reopen(ctx context.Context) error {
	return m.putAll(ctx, statev1.ImportStep_ACTION_HOLD, 0, actorsFile, lateFile)
}

// closeAll closes the held actors, and then those that have appeared meanwhile.
func (m *Import) closeAll(ctx context.Context, mark *entry) error {
	if err := m.putAll(ctx, statev1.ImportStep_ACTION_CLOSE, closedBusyTimeout, actorsFile, lateFile); err != nil {
		return err
	}
	for range maxRounds {
		all, found, err := m.findLate(ctx)
		mark.Late = all
		if err != nil || found == 0 {
			return err
		}
		if err := m.putAll(ctx, statev1.ImportStep_ACTION_CLOSE, closedBusyTimeout, lateFile); err != nil {
			return err
		}
	}
	mark.Notes = []string{"Calls have created actors in " + describeSelection(m.head.Restores) + " all the time. " +
		"The last ones of these may have stayed, although the file lacks them."}
	return nil
}

// putAll holds or closes the actors in some files. An actor that is busy is an error after busyFor, unless that is 0.
func (m *Import) putAll(ctx context.Context, action statev1.ImportStep_Action, busyFor time.Duration, files ...string) error {
	phase := "holding"
	if action == statev1.ImportStep_ACTION_CLOSE {
		phase = "closing"
	}
	actors := m.bareSteps(files, func(before earlierHold) *statev1.ImportStep {
		return &statev1.ImportStep{Action: action, NeedsClosed: before == noHold}
	})
	return m.eachBatch(ctx, actors, m.counting(phase, 0, func(ctx context.Context, batch []*planned) error {
		return m.sendBare(ctx, batch, busyFor)
	}))
}

// bareSteps lists the actors in some files, each with a step without data. stepOf gets what heldFile has about the actor.
func (m *Import) bareSteps(files []string, stepOf func(earlierHold) *statev1.ImportStep) iter.Seq2[*planned, error] {
	return func(yield func(*planned, error) bool) {
		for _, file := range files {
			held, err := m.folder.openCursor(heldFile) // each file is sorted on its own
			if err != nil {
				yield(nil, err)
				return
			}
			defer held.Close()
			for a, err := range m.folder.steps(file, 0) {
				if err == nil {
					var wasHeld bool
					wasHeld, err = held.has(a.name())
					if wasHeld {
						a.before = earlierHold(held.value[0])
					}
					a.step, a.lines, a.size = stepOf(a.before), nil, len(a.kind)+len(a.key)
				}
				if !yield(a, err) || err != nil {
					return
				}
			}
		}
	}
}

// sendBare makes the steps of bareSteps. If busyFor is 0, it passes over the actors that are busy, or that another import holds.
func (m *Import) sendBare(ctx context.Context, batch []*planned, busyFor time.Duration) error {
	steps := make([]*adminv1.ActorSteps, len(batch))
	for i, a := range batch {
		a.step.Run = m.head.Run
		steps[i] = &adminv1.ActorSteps{Kind: a.kind, Key: a.key, Steps: []*statev1.ImportStep{a.step}}
		if a.before == workHold && a.step.GetNeedsClosed() { // the restore gives the hold back, so that names no run any more
			steps[i].Steps = append(steps[i].Steps, &statev1.ImportStep{Action: statev1.ImportStep_ACTION_HOLD})
		}
	}
	answers, err := m.send(ctx, steps, busyFor)
	for i, got := range answers {
		problem := Problem{0, batch[i].kind, batch[i].key, reasonOf(batch[i], got)}
		switch outcome := got.GetOutcome(); {
		case busyFor == 0 && got.failure == nil:
		case outcome == statev1.ImportResult_OUTCOME_BUSY:
			return busyError{problem}
		case problem.Reason != "":
			return errors.New(problem.String())
		}
	}
	return err
}

// findLate adds the actors of the selection that the plan lacks to lateFile. It returns the number of all, and of the new ones.
func (m *Import) findLate(ctx context.Context) (all, found int64, err error) {
	sorted := spool.NewSorter(filepath.Dir(m.folder.name))
	defer sorted.Close()
	for a, err := range m.folder.steps(lateFile, 0) {
		if err == nil {
			err = sorted.Add(a.name(), nil)
		}
		found--
		if err != nil {
			return 0, 0, err
		}
	}
	err = m.listStored(ctx, m.head.Restores, func(a *adminv1.StoredActor) error { return sorted.Add(appendName(nil, a.GetKind(), a.GetKey()), nil) })
	sortErr := sorted.Sort(ctx)
	if err := cmp.Or(err, sortErr); err != nil {
		return 0, 0, err
	}
	plan, err := m.folder.openCursor(actorsFile)
	if err != nil {
		return 0, 0, err
	}
	defer plan.Close()
	w, err := spool.Create(m.folder.path(lateFile + nextSuffix))
	if err != nil {
		return 0, 0, err
	}
	var previous []byte
	err = eachSorted(sorted, func(name, _ []byte) error {
		if isPlanned, err := plan.has(name); isPlanned || err != nil || bytes.Equal(name, previous) {
			return err
		}
		previous = append(previous[:0], name...)
		all = all + 1
		return (&planned{actor: actorOf(name), step: &statev1.ImportStep{Action: statev1.ImportStep_ACTION_DELETE}}).writeTo(w)
	})
	if err := errors.Join(err, w.Close()); err != nil {
		return 0, 0, err
	}
	return all, found + all, os.Rename(m.folder.path(lateFile+nextSuffix), m.folder.path(lateFile))
}

// giveUp ends a restore that has replaced nothing.
func (m *Import) giveUp(ctx context.Context, reason error) error {
	name := describeSelection(m.head.Restores)
	staysClosed, err := m.undoHolds(ctx)
	if err != nil {
		return fmt.Errorf("no actor was replaced: %w. Some may still be held or refuse calls (%v): run the same import again, or cajun release %s",
			reason, err, name)
	}
	if staysClosed {
		reason = fmt.Errorf("%w. Actors that an earlier restore has closed still refuse calls: restore them again, or cajun release %s", reason, name)
	}
	return errors.Join(fmt.Errorf("no actor was replaced, and none is held by this import: %w", reason), m.end())
}

// undoHolds leaves the holds of this restore as they were before it, also after a cancellation. It reports whether any actor was closed then.
func (m *Import) undoHolds(ctx context.Context) (staysClosed bool, _ error) {
	if !m.hasNotedHolds() {
		return false, nil
	}
	ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	defer cancel()
	stuck := time.AfterFunc(releaseTimeout, cancel)
	defer stuck.Stop()
	actors := m.bareSteps([]string{actorsFile, lateFile}, func(before earlierHold) *statev1.ImportStep {
		step := &statev1.ImportStep{Action: statev1.ImportStep_ACTION_RELEASE, NeedsClosed: true, NeedsHold: true}
		if before == closedHold {
			step.Action = statev1.ImportStep_ACTION_CLOSE
			staysClosed = true
		} else if before != noHold {
			step.Action = statev1.ImportStep_ACTION_HOLD
		}
		return step
	})
	failures := make(chan error, 1)
	err := m.eachBatch(ctx, actors, m.counting("releasing", 0, func(ctx context.Context, batch []*planned) error {
		if err := m.sendBare(ctx, batch, 0); err != nil { // the other batches go on
			select {
			case failures <- err:
			default:
			}
			return nil
		}
		stuck.Reset(releaseTimeout)
		return nil
	}))
	close(failures)
	return staysClosed, cmp.Or(<-failures, err)
}
