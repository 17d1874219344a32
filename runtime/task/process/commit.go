package process

import (
	"context"
	"errors"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// This file stores steps and the row of the process in turns of the actor.

// Insist is Commit for something that must be stored, also after an outage. An error is the reason why the run must end.
func (r *Run) Insist(what string, f Changer) error { return r.InsistShared(what, 0, f) }

// InsistShared is Insist for a turn that other runs of the queue may share, unless rows is 0. That is about the number of its changes.
// f and the offered entries must run no code of the program, and change only the rows of this process.
func (r *Run) InsistShared(what string, rows int, f Changer) error {
	for attempt := 1; ; attempt++ {
		err := r.commitTurn(TurnWork{sharedRows: rows}, f)
		if err == nil || errors.Is(err, ErrStopped) || IsFinal(err) {
			return err
		}
		r.Process.Logger.Warn(what+" cannot be stored; trying again", "kind", r.Method.Spec.Kind.Name,
			"method", r.Method.Spec.Name, "error", err)
		if !backoff.Wait(r.Context, attempt) {
			return ErrStopped
		}
	}
}

// StepChange returns the change that stores a step, or an error if the actor has no room for it. It may replace the result in s by
// a reference. isApart is true then.
func (r *Run) StepChange(a Actor, name string, s *statev1.Step) (_ journal.Change, isApart bool, _ error) {
	isApart, err := r.Process.putApart(a, name, s)
	if err != nil {
		return journal.Change{}, false, err
	}
	if err := r.Process.roomFor(a, 0, s); err != nil {
		return journal.Change{}, false, Mistake("the result of the step %q cannot be stored: %w", name, err)
	}
	return journal.PutStep(r.Process.Number, name, &statev1.StoredTask{Step: s}), isApart, nil
}

// ProgressChanges is StepChange with the row of the process. That forgets the failures of earlier runs, but not those of steps that wait.
func (r *Run) ProgressChanges(a Actor, row *statev1.StoredTask, name string, s *statev1.Step) ([]journal.Change, error) {
	change, _, err := r.StepChange(a, name, s)
	if err != nil {
		return nil, err
	}
	changes := []journal.Change{change}

	r.Mu.Lock()
	delete(r.Plans, name) // a further failure has its count from the begin of the attempt
	retry := r.AwakeRetry()
	r.Mu.Unlock()
	if proto.Equal(row.GetRetry(), retry) && row.GetWaitsNanos() == 0 {
		return changes, nil
	}
	next := proto.CloneOf(row)
	next.Retry = retry
	next.WaitsNanos = 0
	return append(changes, journal.PutProcess(r.Process.Number, next)), nil
}

// AwakeChanges returns the row of a process that runs, to store unsaved steps with it.
func (r *Run) AwakeChanges(_ context.Context, _ Actor, row *statev1.StoredTask) ([]journal.Change, error) {
	next := proto.CloneOf(row)
	next.WaitsNanos = 0
	return []journal.Change{journal.PutProcess(r.Process.Number, next)}, nil
}

// backoff is the backoff of commits that fail for reasons that may pass.
var backoff = sleep.Backoff{First: 20 * time.Millisecond, Longest: 5 * time.Second, Jitter: sleep.BelowStep}

// Changer returns the changes of a turn, which gets the row of the process.
type Changer func(context.Context, Actor, *statev1.StoredTask) ([]journal.Change, error)

// Commit runs f, which calls no code of the program, in a turn of the actor, and returns after the changes that f returns are stored. The
// offered entries are stored before or with them, because the next run would otherwise find unknown steps in the past of the process.
// Commit returns the error of f, or the reason why the turn cannot be stored. After other failures, the turn runs again.
func (r *Run) Commit(f Changer) error { return r.commitTurn(TurnWork{}, f) }

// commitLook is Commit for a turn that checks a condition.
func (r *Run) commitLook(f Changer) error { return r.commitTurn(TurnWork{runsCode: true}, f) }

// commitStep is Commit for a turn that runs a function of the program.
func (r *Run) commitStep(s *Step, f Changer) error {
	t := TurnWork{Step: s.Name, ID: r.keyOf(s.Name), Timeout: s.Options.Timeout, runsCode: true}
	if s.IsCompensation() {
		t.Compensates = new(s.compensating)
	}
	return r.commitTurn(t, f)
}

func (r *Run) commitTurn(t TurnWork, f Changer) error {
	r.Mu.Lock()
	unsaved := r.driver.offered
	r.Mu.Unlock()
	return r.commitWith(unsaved, t, f)
}

// commitWith is Commit with these unsaved rows.
func (r *Run) commitWith(unsaved Writes, t TurnWork, f Changer) error {
	p := r.Process
	if t.sharedRows > 0 && r.sharesTurns {
		w := &turnWrite{run: r, unsaved: unsaved, changer: f}
		if isStored := r.storeShared(t.sharedRows, w.store); isStored {
			w.noteStored()
			return nil
		}
	}

	for attempt := 1; ; attempt++ {
		w := &turnWrite{run: r, unsaved: unsaved, changer: f}
		t.Run = w.store
		fail, isTaken := r.turn(t)
		switch {
		case !isTaken:
			return ErrStopped
		case fail == nil:
			w.noteStored()
			return nil
		case fail.IsAnswer() && w.isCancelled: // it is stored now
			p.NoteCancelled(p.Key, p.Number)
		}

		switch {
		case r.Context.Err() != nil:
			return ErrStopped
		case fail.NotActivated && !t.runsCode: // the next turn does without the instance
		case fail.Reason == rpc.GivenUp:
			return Mistake("%w", fail.Err())
		case w.answer != nil && fail.IsAnswer():
			return w.answer
		case fail.Final: // for example, because the turn is too large
			return Mistake("the turn cannot be stored: %w", fail.Err())
		case !fail.Retryable && !fail.RetryTransaction && fail.Outcome != guarantee.MaybeExecuted:
			return fail.Err()
		}
		if !backoff.Wait(r.Context, attempt) {
			return ErrStopped
		}
	}
}

// turn takes a turn of the actor when the node has a place for it. isTaken is false if the run ends before.
//
// After an activation has failed, the turns that only store something try no further one. So the run can store that failure, and loses no result.
func (r *Run) turn(t TurnWork) (_ *rpc.Failure, isTaken bool) {
	p := r.Process
	select {
	case p.Places.turns <- struct{}{}:
	case <-r.Context.Done():
		return nil, false
	}
	defer func() { <-p.Places.turns }()

	t.SkipsActivation = !t.runsCode && r.hasFailedActivation.Load()
	fail := p.Shard.Turn(r.Context, p.Key, r.Row.GetMessage(), t)
	if fail != nil && fail.NotActivated {
		r.hasFailedActivation.Store(true)
	}
	return fail, true
}

// turnWrite is what a run does in one turn.
type turnWrite struct {
	run     *Run
	unsaved Writes
	changer Changer

	// The turn sets the other fields. answer is the result of store. isCancelled is true if it has found the process cancelled.
	answer      error
	isCancelled bool
}

// store is the function of the turn.
func (w *turnWrite) store(ctx context.Context, a Actor) error {
	r := w.run
	row := a.Process(r.Process.Number)
	w.answer = ErrStopped
	if row == nil { // the actor was deleted, or an operator has ended the process
		return w.answer
	}
	// The turn was in the mailbox already. The run may rely on rows that an operator has changed, or on a start that is lost.
	if r.Context.Err() != nil {
		return w.answer
	}

	w.isCancelled = row.GetMessage().GetCancelledNanos() != 0
	changes, err := w.changer(ctx, a, row)
	if err == nil && w.unsaved.Add != nil {
		changes, err = w.unsaved.Add(a, row, changes)
	}
	if err == nil && len(changes) > 0 {
		err = a.Store(changes...)
	}
	w.answer = err
	return err
}

// noteStored is called after the commit of the turn.
func (w *turnWrite) noteStored() {
	if p := w.run.Process; w.isCancelled {
		p.NoteCancelled(p.Key, p.Number)
	}
	if w.unsaved.Stored != nil {
		w.unsaved.Stored()
	}
}
