package operate

import (
	"cmp"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/consent"
	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	"github.com/cajun-go/cajun/cmd/cajun/internal/remote"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

func newTimers(g *globals) *cobra.Command {
	var most limit
	cmd := &cobra.Command{
		Use:   "timers [KIND[/KEY]]",
		Short: "List, pause, resume, skip, run or remove durable timers",
		Long: `List the durable timers of all actors, of an actor type (kind), or of one actor. The subcommands
change one timer. Except for a removal, their changes persist even if the application sets its timers
on every start.`,
		Example: `  cajun timers Account
  cajun timers pause Account/acc-1 interest
  cajun timers run Account/acc-1 interest`,
		Args:              cobra.MaximumNArgs(1),
		ValidArgsFunction: g.complete(suggestActors),
		RunE: g.run(func(s *session, args []string) error {
			list, err := listTimers(s, strings.Join(args, ""), most)
			if err != nil {
				return err
			}
			return printPage(s, list, s.clock().timerTable(list.GetTimers()), most, "timers", "There are no timers.")
		}),
	}
	most.add(cmd)
	for _, verb := range []timerChange{
		{
			use: "pause", short: "Pause a timer", change: adminv1.TimerChange_TIMER_CHANGE_PAUSE,
			long:     "Pause a timer. It does not fire until you resume it, even if the application sets it again.",
			question: "Pause %s?", done: "is paused",
		},
		{
			use: "resume", aliases: []string{"continue"}, short: "Resume a paused timer",
			long: `Resume a paused timer. If it is overdue, it fires immediately, once for all missed times. To avoid
that call, skip it first.`,
			change: adminv1.TimerChange_TIMER_CHANGE_RESUME, question: "Resume %s? An overdue timer fires immediately.", done: "is resumed",
		},
		{
			use: "skip", short: "Skip a timer's next call", change: adminv1.TimerChange_TIMER_CHANGE_SKIP,
			long: `Skip a timer's next or overdue call. Later calls stay on schedule. A one-shot timer is removed.

With a home or actor types instead of KIND/KEY, or without TIMER, skip the due timers of all
matching actors that an import holds. This is safe to run again until they are released, and
requires the Bulk permission.`,
			question: "Skip the next call of %s?", done: "has skipped its next call",
		},
		{
			use: "run", aliases: []string{"trigger"}, short: "Fire a timer now", change: adminv1.TimerChange_TIMER_CHANGE_RUN,
			long:     "Fire a timer now, even if it is paused. Later calls stay on schedule. A one-shot timer is removed.",
			question: "Make the call of %s now?", done: "calls now",
		},
		{
			use: "remove", short: "Remove a timer", change: adminv1.TimerChange_TIMER_CHANGE_REMOVE,
			long: `Remove a timer, with its calls that wait in a queue. A running call continues. The timer comes back
if the application sets it again, so pause it instead to stop it for good.`,
			question: "Remove %s? Only the application can set it again.", done: "is removed",
		},
	} {
		sub := verb.command(g)
		if verb.change == adminv1.TimerChange_TIMER_CHANGE_SKIP {
			addSelections(g, sub)
		}
		cmd.AddCommand(sub)
	}
	return cmd
}

// listTimers returns the timers of all kinds, of a kind or of an actor.
func listTimers(s *session, name string, most limit) (*adminv1.ListTimersResponse, error) {
	kind, key, err := kindOrActor(s, name)
	if err != nil {
		return nil, err
	}
	if key != "" {
		actor, err := s.actor(kind, key)
		if actor == nil {
			return nil, cmp.Or(err, unknownActor(kind, key))
		}
		first, next, err := firstOf(most, actor.GetTimers())
		return &adminv1.ListTimersResponse{Timers: first, NextPageToken: next}, err
	}
	all, next, err := pages(most, func(size uint32, token string) ([]*adminv1.Timer, string, error) {
		page, err := remote.Call(s.ctx, s.Client, s.ListTimers, &adminv1.ListTimersRequest{Kind: kind, PageSize: size, PageToken: token})
		return page.GetTimers(), page.GetNextPageToken(), err
	})
	return &adminv1.ListTimersResponse{Timers: all, NextPageToken: next}, err
}

func (c clock) timerTable(all []*adminv1.Timer) *human.Table {
	t := human.NewTable("ACTOR", "TIMER", "METHOD", "DUE", "REPEATS")
	for _, timer := range all {
		every := "once"
		if timer.GetInterval() != nil {
			every = "every " + human.Duration(timer.GetInterval().AsDuration())
		}
		due := c.until(timer.GetDue())
		if timer.GetPaused() {
			due = "paused, " + due
		}
		t.Row(actorName(timer.GetKind(), timer.GetKey()), timer.GetName(), timer.GetMethod(), due,
			cmp.Or(timer.GetCalendar(), every))
	}
	return t
}

// timerChange describes a command that changes one timer.
type timerChange struct {
	use, short, long string
	aliases          []string
	change           adminv1.TimerChange
	question         string // %s stands for the timer
	done             string // the end of the sentence that reports success
}

// keyFlag is the flag with which a repeated command has no second effect.
const keyFlag = "idempotency-key"

// addsUp reports whether a repeat of the change has an effect of its own.
func (t timerChange) addsUp() bool {
	return t.change == adminv1.TimerChange_TIMER_CHANGE_SKIP || t.change == adminv1.TimerChange_TIMER_CHANGE_RUN
}

// isForDueTime reports whether the change concerns the next call of a timer, and not the whole timer.
func (t timerChange) isForDueTime(timer *adminv1.Timer) bool {
	removesOnlyCall := timer.GetInterval() == nil && (t.addsUp() || t.change == adminv1.TimerChange_TIMER_CHANGE_REMOVE)
	return removesOnlyCall || t.change == adminv1.TimerChange_TIMER_CHANGE_SKIP
}

func (t timerChange) command(g *globals) *cobra.Command {
	var givenKey string
	cmd := &cobra.Command{
		Use:               t.use + " KIND/KEY TIMER",
		Aliases:           t.aliases,
		Short:             t.short,
		Long:              t.long,
		Example:           "  cajun timers " + t.use + " Account/acc-1 interest",
		Args:              actorAndPart("name one actor and its timer, such as Account/alice interest: cajun timers lists them; a one-shot timer is gone from its call until it is set again"),
		ValidArgsFunction: g.complete(suggestActors, suggestTimers),
		RunE: g.runOnActor(func(s *session, kind, key string, args []string) error {
			return t.run(s, &adminv1.ChangeTimerRequest{Kind: kind, Key: key, Name: args[1], Change: t.change, IdempotencyKey: givenKey})
		}),
	}
	if t.addsUp() {
		cmd.Flags().StringVar(&givenKey, keyFlag, "", "take effect only once, however often the command runs with this `key` within 24 hours")
	}
	return consent.Require(cmd)
}

func (t timerChange) run(s *session, r *adminv1.ChangeTimerRequest) error {
	switch {
	case r.GetIdempotencyKey() != "":
	case s.cmd.Flags().Changed(keyFlag):
		return errors.New("nothing was changed, because --" + keyFlag + " is empty")
	case t.addsUp():
		r.IdempotencyKey = rand.Text()
	}

	reply, err := change(s, func() (string, error) { return t.ask(s, r) }, s.ChangeTimer, r)
	if t.addsUp() && errors.Is(err, remote.ErrMayBeMade) {
		return fmt.Errorf("%w; to repeat it without a second effect, add --%s %s", err, keyFlag, human.Clean(r.GetIdempotencyKey()))
	}
	if err != nil {
		return err
	}
	if !reply.GetFound() {
		return s.printMiss(reply, noTimer(r))
	}
	return s.print(reply, "The timer %s of %s %s.\n", human.Clean(r.GetName()), actorName(r.GetKind(), r.GetKey()), t.done)
}

// ask returns the question about a request. If it names a due time, it limits the request to that.
func (t timerChange) ask(s *session, r *adminv1.ChangeTimerRequest) (string, error) {
	actor, err := s.actor(r.GetKind(), r.GetKey())
	if err != nil {
		return "", err
	}
	i := slices.IndexFunc(actor.GetTimers(), func(timer *adminv1.Timer) bool { return timer.GetName() == r.GetName() })
	if i < 0 {
		return "", noTimer(r)
	}

	question := fmt.Sprintf(t.question, "the timer "+r.GetName()+" of "+actorName(r.GetKind(), r.GetKey()))
	timer := actor.GetTimers()[i]
	if !t.isForDueTime(timer) {
		return question, nil
	}
	r.Due = timer.GetDue()
	due := fmt.Sprintf("The next call is due at %s (%s). ", r.GetDue().AsTime().Local().Format(time.DateTime), s.clock().until(r.GetDue()))
	if timer.GetInterval() == nil && t.change != adminv1.TimerChange_TIMER_CHANGE_REMOVE {
		due += "It is the only one, so the timer is removed. "
	}
	return due + question, nil
}

func noTimer(r *adminv1.ChangeTimerRequest) error {
	return fmt.Errorf("nothing was changed, because %s has no timer %s: cajun timers lists them", actorName(r.GetKind(), r.GetKey()),
		human.Clean(r.GetName()))
}

func suggestTimers(c *completion) {
	for _, timer := range c.firstActor().GetTimers() {
		c.suggest(cobra.CompletionWithDesc(timer.GetName(), timer.GetMethod()))
	}
}
