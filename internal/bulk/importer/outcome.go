package importer

import (
	"context"
	"fmt"
	"slices"
	"time"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
)

// This file counts the answers to the last steps, and says how an import has ended.

// outcome is what some last steps have done.
type outcome struct {
	Result
	// finished counts the actors that this command does not try again, and later has the others. Only retried has their problems.
	finished int64
	later    []waiter
	retried  Result
	// opened counts the actors that the restore has not closed any more. firstOpened is one of them.
	opened      int64
	firstOpened actor
	// Of the actors that an earlier command has written, released ones are not held any more, and lost ones have no data now.
	released, lost int64
	// unsure counts the calls that either this command or an earlier one has made.
	unsure int64
	// haveNewValues counts the actors that have got the new values of a repair between the preview and their turn.
	haveNewValues int64
	// isKnown is true if an actor has recognized a step that this command has sent only once. add leaves it alone.
	isKnown bool
}

func (o *outcome) add(more outcome) {
	o.Result.add(more.Result)
	o.retried.add(more.retried)
	if o.opened == 0 {
		o.firstOpened = more.firstOpened
	}
	o.finished = o.finished + more.finished
	o.opened = o.opened + more.opened
	o.released = o.released + more.released
	o.later = append(o.later, more.later...)
	o.lost = o.lost + more.lost
	o.unsure = o.unsure + more.unsure
	o.haveNewValues += more.haveNewValues
}

// count adds the answer to a last step. mayRetry is false if too many actors wait for another attempt.
func (m *Import) count(o *outcome, a *planned, got answer, mayRetry bool) {
	reason := reasonOf(a, got)
	now := got.afterRepeat
	if !m.head.Preview.Continues { // this command has made the step
		now = nil
	}
	o.isKnown = o.isKnown || (now != nil && !got.isResent)
	switch {
	case got.GetOutcome() == statev1.ImportResult_OUTCOME_OPEN:
		o.add(outcome{opened: 1, firstOpened: a.actor})
	case reason != "" && mayRetry && (m.head.Restores != nil || got.isTaken()):
		o.later = append(o.later, waiter{a.at, a.actor, actor{a.kind, got.takenBy}, got.isTaken()})
		o.retried.fail(a.line, a.actor, reason)
		return
	case reason != "":
		o.fail(m.lineOf(a, got.GetRow()), a.actor, reason)
	case got.GetOutcome() == statev1.ImportResult_OUTCOME_UNCHANGED && m.head.HasOld:
		o.haveNewValues++
		o.fail(a.line, a.actor, "something else has given it the new values after the preview, so it was not written")
	case got.GetOutcome() == statev1.ImportResult_OUTCOME_UNCHANGED:
		o.Unchanged++
	case now != nil && !now.GetHasState() && !now.GetHasRows() && bringsData(a.step):
		o.lost++
		o.fail(a.line, a.actor, "the interrupted import has written it, and it was deleted since, so it was not written again")
	default:
		o.countDone(a, got.GetIsHeld(), now)
	}
	o.finished++
}

// countDone adds a step that is made. now is what its actor has if an earlier command has made it, or else nil.
func (o *outcome) countDone(a *planned, wasHeld bool, now *adminv1.StoredActor) {
	if now != nil {
		o.Earlier++
	}
	switch {
	case a.step.GetAction() == statev1.ImportStep_ACTION_DELETE:
		o.Deleted++
	case !wasHeld:
		o.Written++
	case now != nil && now.GetHeldNanos() == 0:
		o.Written = o.Written + 1
		o.released = o.released + 1
	default:
		o.Result.add(Result{Written: 1, Held: 1, HeldActors: []string{a.String()}})
	}
}

// bringsData reports whether an actor exists after a last step.
func bringsData(step *statev1.ImportStep) bool {
	return step.GetPatch() != nil || step.GetExists() || len(step.GetState()) > 0 ||
		slices.ContainsFunc(step.GetCollections(), func(c *statev1.ImportedCollection) bool { return c.GetNumber() < rowspec.HistoryNumber })
}

// stopped returns the error of an import that has not sent all steps.
func (m *Import) stopped(o outcome, reason error) error {
	same := "the same file"
	advice := ""
	if m.options.Again && m.options.Kind == "" {
		same += ", but without --again,"
	}
	if m.head.Restores != nil {
		advice = ". Until then, the other actors refuse calls or hold their work" + m.releaseAdvice()
	}
	return fmt.Errorf("the import has stopped after %d of %d actors, and more may be written: %w. Run the same command with %s "+
		"before %s, and it goes on. Do not cut the file, because that would be a new import%s", max(o.finished, m.log.actors),
		m.head.Planned+m.log.late, reason, same, m.log.began.Add(maxPause).Format(time.RFC3339), advice)
}

func (m *Import) releaseAdvice() string {
	return ": cajun release " + describeSelection(m.head.Restores) + " opens them, and gives the restore up"
}

// unrestored returns an error if a restore has sent all steps, and its actors are still not those of the file. It keeps its plan then.
func (m *Import) unrestored(ctx context.Context, o outcome, r Result) error {
	var text string
	switch {
	case m.head.Restores == nil:
		return nil
	case o.opened > 0:
		text = fmt.Sprintf("%d actors were not replaced, because they are no longer closed for this import. Either cajun release has opened "+
			"them, or another import has restored them, or the database is not that of its begin. If you still need this restore, add --again",
			o.opened)
	case o.lost > 0:
		text = fmt.Sprintf("%d actors were deleted after the interrupted import had replaced them: add --again to replace all actors once more", o.lost)
	case r.Failed > 0:
		text = fmt.Sprintf("%d actors were not replaced, such as %s. Remove the reasons, and run the same import again. After a deployment, it may need --again", r.Failed, r.Problems[0])
	case o.released > 0 && r.Earlier == r.Written+r.Deleted:
		text = "nothing was replaced, because the interrupted import had replaced all actors, and they were released since: add --again to " +
			"replace them once more"
	default:
		return nil
	}
	closed := 0
	held := 0
	err := m.listHeld(ctx, m.head.Restores, func(a *adminv1.StoredActor) error {
		if a.GetIsClosed() {
			closed++
		} else if a.GetAwaitsRestore() {
			held++
		}
		return nil
	})
	if err != nil {
		text += ". Actors may still refuse calls" + m.releaseAdvice()
	} else if closed > 0 {
		text += fmt.Sprintf(". Until then, %d actors refuse calls%s", closed, m.releaseAdvice())
	} else if held > 0 {
		text += fmt.Sprintf(". Until then, %d actors hold their work%s", held, m.releaseAdvice())
	}
	return fmt.Errorf("%w: %s", ErrIncomplete, text)
}

// incomplete returns an error if an import has ended, and the cluster may lack a part of its file.
func (m *Import) incomplete(o outcome, r Result) error {
	switch p := m.head.Preview; {
	case r.Failed > 0 && m.head.HasOld:
		return fmt.Errorf("%w: %d failed, such as %s. %s", ErrIncomplete, r.Failed, r.Problems[0], repairAdvice(p.HaveNewValues+o.haveNewValues))
	case r.Failed > 0 && m.options.Update: // first, because the others recommend the same file
		return fmt.Errorf("%w: %d failed, such as %s. Make a new file from the present values, such as with your query. The same file would "+
			"overwrite the changes since its preview", ErrIncomplete, r.Failed, r.Problems[0])
	case !m.head.Repeats.IsZero() && r.Calls == r.Earlier && r.Failed == 0:
		return fmt.Errorf("%w: nothing was called, because an import has already given this file to %s in this database. To call each line "+
			"once more, %s", ErrIncomplete, m.head.Method, m.wayAnew(m.head))
	case !m.head.Repeats.IsZero() && r.Calls == r.Earlier+o.unsure && r.Failed == 0:
		return fmt.Errorf("%w: this database has got each line, but no call is known to be new. A lost answer hides whether this command or an "+
			"earlier import has called %d of them. Nothing is left to do, unless you want to call the lines twice", ErrIncomplete, o.unsure)
	case o.lost > 0:
		return fmt.Errorf("%w: %d failed, of which %d were deleted after the interrupted import had written them. That import is over now, "+
			"so the same command begins anew", ErrIncomplete, r.Failed, o.lost)
	case p.Unchanged > 0 && m.log.mayHaveMoved():
		return fmt.Errorf("%w: nothing shows that this is the database in which the interrupted import began. The preview of that import "+
			"has left out %d lines as unchanged: run the same command once more to check them here", ErrIncomplete, p.Unchanged)
	case r.Failed > 0:
		return fmt.Errorf("%w: %d failed, such as %s", ErrIncomplete, r.Failed, r.Problems[0])
	}
	return nil
}
