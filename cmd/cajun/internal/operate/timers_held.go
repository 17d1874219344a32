package operate

import (
	"errors"
	"fmt"
	"iter"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/consent"
	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	"github.com/cajun-go/cajun/cmd/cajun/internal/remote"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/bulk/operator"
)

// This file skips the due timers of many actors. They must be held: otherwise a timer could call between the list and the change, which
// would then leave out its next call.

// addSelections lets "cajun timers skip" also take a home or kinds.
func addSelections(g *globals, skip *cobra.Command) {
	skip.Example += "\n  cajun timers skip tenant/acme\n  cajun timers skip Account,Mailbox interest"
	skip.Args = func(_ *cobra.Command, args []string) error {
		if len(args) == 0 || len(args) > 2 || slices.Contains(args, "") {
			return errors.New("name one actor and its timer, such as Account/alice interest, or a held home, such as tenant/acme")
		}
		return nil
	}

	skipOne := skip.RunE
	skip.RunE = g.run(func(s *session, args []string) error {
		of, err := s.selection(args[0])
		switch {
		case len(args) == 2 && (err != nil || of.GetKey() != ""):
			return skipOne(s.cmd, args)
		case err != nil:
			return err
		case s.cmd.Flags().Changed(keyFlag):
			return errors.New("--" + keyFlag + " is only for one timer: a skip of held timers is safe to repeat without it")
		case len(args) == 2:
			return skipDue(s, of, args[0], args[1])
		}
		return skipDue(s, of, args[0], "")
	})
}

// skipDue skips the due timers of the held actors in a selection. text is the selection for people. An empty name stands for all timers.
func skipDue(s *session, of *adminv1.Selection, text, name string) error {
	var first *adminv1.Timer
	due := 0
	for timer, err := range dueTimers(s, of, name) {
		if err != nil {
			return err
		}
		if due == 0 {
			first = timer
		}
		due++
	}
	if due == 0 {
		return skipNothing(s, of, text)
	}

	err := consent.Ask(s.cmd, consent.Text("Leave out the overdue calls of %s of %s, such as %s of %s? Timers that call once are removed.",
		plural(due, "timer", "timers"), text, first.GetName(), actorName(first.GetKind(), first.GetKey())))
	if err != nil {
		return err
	}

	skipped := 0
	for timer, err := range dueTimers(s, of, name) { // once more, because the question can wait for long
		var reply *adminv1.ChangeTimerResponse
		if err == nil {
			reply, err = remote.Change(s.ctx, s.Client, s.ChangeTimer, &adminv1.ChangeTimerRequest{
				Kind: timer.GetKind(), Key: timer.GetKey(), Name: timer.GetName(), Change: adminv1.TimerChange_TIMER_CHANGE_SKIP})
		}
		if err != nil {
			return fmt.Errorf("%s skipped, so run the command again for the others: %w", plural(skipped, "timer is", "timers are"), err)
		}
		if reply.GetFound() {
			skipped++
		}
	}
	return printSkipped(s, skipped, text)
}

// skipNothing ends a command that has found no due timer. That is a success, so that a script can repeat it. But without held actors, the
// name is wrong, or their timers run already.
func skipNothing(s *session, of *adminv1.Selection, text string) error {
	for _, err := range operator.Held(s.ctx, bulkCalls{s.Client}, of) {
		if err != nil {
			return err
		}
		return printSkipped(s, 0, text)
	}
	return fmt.Errorf("nothing was changed, because %s has no held actor: cajun waiting lists what is held", human.Clean(text))
}

func printSkipped(s *session, skipped int, text string) error {
	if s.output == asJSON {
		return indent(s.out, fmt.Appendf(nil, `{"skipped":%d}`, skipped))
	}
	_, err := fmt.Fprintf(s.out, "Skipped %s of %s.\n", plural(skipped, "due timer", "due timers"), human.Clean(text))
	return err
}

// dueTimers lists the timers of held actors that would call at once after their release. An error ends the list.
func dueTimers(s *session, of *adminv1.Selection, name string) iter.Seq2[*adminv1.Timer, error] {
	isTimer := func(w *adminv1.DueWork) bool { return w.GetSort() == adminv1.DueWork_SORT_TIMER }
	return func(yield func(*adminv1.Timer, error) bool) {
		for held, err := range operator.Held(s.ctx, bulkCalls{s.Client}, of) {
			var actor *adminv1.GetActorResponse
			if err == nil && slices.ContainsFunc(held.GetDue(), isTimer) {
				actor, err = s.actor(held.GetKind(), held.GetKey())
			}
			if err != nil {
				yield(nil, err)
				return
			}

			clock := s.clock()
			now := time.Now()
			for _, timer := range actor.GetTimers() {
				isDue := timer.GetDue() != nil && !clock.moment(timer.GetDue()).After(now) && !timer.GetPaused()
				isNamed := name == "" || timer.GetName() == name
				if isDue && isNamed && !yield(timer, nil) {
					return
				}
			}
		}
	}
}
