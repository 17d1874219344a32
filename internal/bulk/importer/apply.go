package importer

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"
	"sync"
	"time"

	"connectrpc.com/connect/v2"
	"golang.org/x/sync/errgroup"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// This file brings the steps of a plan to their actors.

// maxStagings is how often the parts of an actor are staged before the import gives it up.
const maxStagings = 4

// Apply writes the plan, once. The error wraps ErrRefused if the preview has refusals, and ErrIncomplete if the result has problems. After
// any other error, also that of a cancelled context, the next import of the same file goes on.
func (m *Import) Apply(ctx context.Context) (Result, error) {
	if p := m.head.Preview; p.Refused > 0 {
		return Result{}, fmt.Errorf("%w: %s", ErrRefused, p.Refusals[0])
	} else if m.isUsed {
		return Result{}, errors.New("the import is applied or closed already: check the file again")
	}
	m.isUsed = true
	if err := m.begin(); err != nil {
		return Result{}, fmt.Errorf("nothing was written: %w", err)
	}
	if m.head.Restores != nil && !m.log.replaces {
		if err := m.prepareRestore(ctx); err != nil {
			return Result{}, m.giveUp(ctx, err)
		}
	}
	o, err := m.writeAll(ctx)
	result := o.Result
	result.LeftOut = m.head.Preview.LeftOut
	result.add(o.retried)
	result.add(Result{Failed: m.head.Preview.Outdated, Problems: m.head.Preview.OutdatedLines})
	result.Notes = m.log.notes
	if o.opened > 0 {
		result.add(Result{Failed: o.opened, Problems: []Problem{{0, o.firstOpened.kind, o.firstOpened.key,
			"it is no longer closed for this import, which therefore needs --again"}}})
	}
	sortProblems(result.Problems)
	if err != nil {
		result.IsPartial = true
		return result, m.stopped(o, err)
	} else if err := m.unrestored(ctx, o, result); err != nil {
		return result, err
	}
	if err := m.end(); err != nil {
		return result, fmt.Errorf("the import has come to its end, but cannot remove its plan in %s: %w", m.folder.name, err)
	}
	return result, m.incomplete(o, result)
}

// begin opens the log. From then on, the plan stays after an interruption.
func (m *Import) begin() error {
	if m.log != nil {
		if !m.log.isRecent() { // the question can wait for long
			return fmt.Errorf("the import began too long ago to go on, as the limit is %.0f hours: run it again to see what is left to do", maxPause.Hours())
		}
		if err := m.log.openAt(m.folder.path(logFile)); err != nil {
			return err
		}
		return m.log.add(entry{Address: m.options.Address, Continues: true, Flags: m.options.hash(), GivenUp: m.givenUp})
	}
	if !m.head.Repeats.IsZero() && time.Since(m.head.Repeats) > maxPause {
		return fmt.Errorf("the earlier import is too long ago now for the actors to recognize its calls: the limit is %.0f hours", maxPause.Hours())
	}
	if err := m.folder.takeNextPlan(); err != nil {
		return err
	}
	m.log = newLog()
	return m.log.create(m.folder.path(logFile), entry{Head: &m.head, Address: m.options.Address, GivenUp: m.givenUp})
}

// end lets Close remove the plan. The log of calls stays without its data, because a second import would repeat them. So does that of
// a continued import, which may have ended on another database than it began.
func (m *Import) end() error {
	if err := m.log.close(); err != nil || (m.head.Method == "" && !m.head.Preview.Continues) {
		removeErr := m.folder.remove(logFile)
		return cmp.Or(err, removeErr)
	}
	m.log.isComplete = true
	return m.log.shrink(m.folder.path(logFile))
}

// eachBatch calls f for batches of actors, several at once. The same list always has the same batches. An actor with parts is alone in its own.
func (m *Import) eachBatch(ctx context.Context, actors iter.Seq2[*planned, error], f func(context.Context, []*planned) error) error {
	group, inner := errgroup.WithContext(ctx)
	group.SetLimit(inFlight)
	var batch []*planned
	rows := 0
	size := 0
	flush := func() {
		if full := batch; len(full) > 0 {
			group.Go(func() error { return f(inner, full) })
		}
		batch = nil
		rows = 0
		size = 0
	}
	for a, err := range actors {
		if err != nil || inner.Err() != nil {
			groupErr := group.Wait()
			return cmp.Or(groupErr, err, context.Cause(ctx))
		}
		further := len(a.step.GetRows())
		if len(batch) == batchActors || a.step.GetStaged() > 0 || rows+further > batchRows || size+a.size > batchBytes {
			flush()
		}
		batch = append(batch, a)
		rows = rows + further
		size = size + a.size + batchOverhead
		if a.step.GetStaged() > 0 {
			flush()
		}
	}
	flush()
	return group.Wait()
}

// counting returns f with reports of the progress.
func (m *Import) counting(phase string, total int64, f func(context.Context, []*planned) error) func(context.Context, []*planned) error {
	var mu sync.Mutex
	var done int64
	return func(ctx context.Context, batch []*planned) error {
		if err := f(ctx, batch); err != nil {
			return err
		}
		mu.Lock()
		defer mu.Unlock()
		done += int64(len(batch))
		m.report(phase, done, total)
		return nil
	}
}

// writeAll makes all last steps, also those that an earlier command has made.
func (m *Import) writeAll(ctx context.Context) (all outcome, err error) {
	total := m.head.Planned + m.log.late // before the batches write to the log
	var mu sync.Mutex
	write := func(isRetry bool) func(context.Context, []*planned) error {
		return func(ctx context.Context, batch []*planned) error {
			mu.Lock()
			mayRetry := isRetry || len(all.later) < maxWaits
			mu.Unlock()
			o, err := m.write(ctx, batch, isRetry, mayRetry)
			mu.Lock()
			defer mu.Unlock()
			all.add(o)
			if err != nil {
				return err
			}
			err = m.log.add(entry{Actors: all.finished, IsKnown: o.isKnown && !isRetry})
			m.report("writing", all.finished, total)
			return err
		}
	}
	files := []string{actorsFile}
	if m.head.Restores != nil {
		files = []string{lateFile, actorsFile}
	}
	for _, file := range files {
		if err := m.eachBatch(ctx, m.folder.steps(file, 0), write(false)); err != nil {
			return all, err
		}
	}
	if all.finished+int64(len(all.later)) != total {
		return all, errors.New("the plan is damaged, so begin anew: " + m.wayAnew(m.head))
	}
	err = m.retryAll(ctx, &all, write(true))
	return all, err
}

// write makes the last steps or the calls of a batch.
func (m *Import) write(ctx context.Context, batch []*planned, isRetry, mayRetry bool) (o outcome, err error) {
	first := time.Now()
	if !isRetry {
		first, err = m.log.begin(batch[0].at)
		if err != nil {
			return o, err
		}
	}
	ctx = withFirstAttempt(ctx, first)
	var answers []answer
	switch {
	case m.head.Method != "":
		err = m.call(ctx, batch, &o)
		if err == nil {
			o.finished = int64(len(batch))
		}
	case batch[0].step.GetStaged() > 0:
		answers, err = m.writeLarge(ctx, batch[0])
	default:
		answers, err = m.sendLast(ctx, batch)
	}
	if err != nil || answers == nil {
		return o, err
	}
	if isRetry {
		m.nameHolders(ctx, batch, answers)
	}
	for i, a := range batch {
		m.count(&o, a, answers[i], mayRetry)
	}
	return o, nil
}

func (m *Import) sendLast(ctx context.Context, batch []*planned) ([]answer, error) {
	steps := make([]*adminv1.ActorSteps, len(batch))
	callKey := fmt.Sprintf("import-%016x", m.head.Run)
	for i, a := range batch {
		a.step.Run, a.step.NeedsClosed = m.head.Run, m.head.Restores != nil && m.head.Restores.GetKey() == ""
		// An insertion needs the key, too, because its repeat would bring back what a handler has deleted.
		steps[i] = &adminv1.ActorSteps{Kind: a.kind, Key: a.key, Steps: []*statev1.ImportStep{a.step}, CallKey: callKey}
	}
	return m.send(ctx, steps, busyTimeout)
}

// writeLarge makes the steps of an actor with parts. It begins with the last one, because an earlier attempt may have made all others.
func (m *Import) writeLarge(ctx context.Context, a *planned) ([]answer, error) {
	for stagings := 0; ; stagings++ {
		answers, err := m.sendLast(ctx, []*planned{a})
		if err == nil && stagings > 0 {
			answers[0].isResent = true
		}
		if err != nil || answers[0].GetOutcome() != statev1.ImportResult_OUTCOME_UNSTAGED || stagings == maxStagings {
			return answers, err
		}
		got, err := m.stage(ctx, a)
		if err != nil || (got.GetOutcome() != statev1.ImportResult_OUTCOME_DONE && got.GetOutcome() != statev1.ImportResult_OUTCOME_UNSTAGED) {
			return []answer{got}, err
		}
	}
}

// stage sends the parts of an actor until one is not done, and returns the last answer.
func (m *Import) stage(ctx context.Context, a *planned) (last answer, _ error) {
	staged := uint32(0)
	for part, err := range m.folder.partsOf(a) {
		if err != nil {
			return last, err
		}
		step := &statev1.ImportStep{Action: statev1.ImportStep_ACTION_STAGE, Run: m.head.Run, Staged: staged, Rows: part.step.GetRows(),
			Patch: a.step.GetPatch()}
		answers, err := m.send(ctx, []*adminv1.ActorSteps{{Kind: a.kind, Key: a.key, Steps: []*statev1.ImportStep{step}}}, busyTimeout)
		if err != nil {
			return last, err
		}
		last = answers[0]
		staged++
		if last.GetOutcome() != statev1.ImportResult_OUTCOME_DONE {
			break
		}
	}
	return last, nil
}

// reasonOf says why a step has not succeeded, or returns "".
func reasonOf(a *planned, got answer) string {
	others := ""
	if len(a.lines) > 1 || (a.step.GetStaged() > 0 && len(a.lines) > 0) {
		others = ", nor any other line of this actor"
	}
	switch outcome := got.GetOutcome(); {
	case got.failure != nil:
		return cmp.Or(got.failure.GetMessage(), connect.Code(got.failure.GetCode()).String())
	case outcome == statev1.ImportResult_OUTCOME_DONE, outcome == statev1.ImportResult_OUTCOME_UNCHANGED:
		return ""
	case outcome == statev1.ImportResult_OUTCOME_EXISTS:
		return "it exists now with other values, so it was not overwritten" + others
	case outcome == statev1.ImportResult_OUTCOME_MISSING:
		return "it was deleted after the preview, so it was not written" + others
	case outcome == statev1.ImportResult_OUTCOME_DIFFERS:
		return "its values have changed after the preview, so it was not written" + others
	case outcome == statev1.ImportResult_OUTCOME_BUSY:
		return "it still delivers messages or runs steps of processes, and the time to wait for that is over: look at cajun waiting, " +
			"and at cajun status for a paused cluster"
	case outcome == statev1.ImportResult_OUTCOME_OPEN:
		return "another import has held it meanwhile: look at cajun waiting, and run this import again if you still need it"
	case outcome == statev1.ImportResult_OUTCOME_UNSTAGED:
		return "its node has lost its earlier rows again and again, so it was not written: check whether another import writes it"
	}
	return errBadAnswer.Error()
}

// lineOf returns the line of a row, or else the first line of its actor.
func (m *Import) lineOf(a *planned, row []byte) int64 {
	find := func(in *planned) int64 {
		for i, line := range in.lines {
			if bytes.Equal(in.step.GetRows()[i].GetKey(), row) {
				return line
			}
		}
		return 0
	}
	if line := find(a); line > 0 || len(row) == 0 {
		return cmp.Or(line, a.line)
	}
	for part, err := range m.folder.partsOf(a) {
		if err == nil && find(part) > 0 {
			return find(part)
		}
	}
	return a.line
}
