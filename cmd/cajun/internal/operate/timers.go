package operate

import (
	"cmp"
	"fmt"
	"strings"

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

func (t timerChange) command(g *globals) *cobra.Command {
	return consent.Require(&cobra.Command{
		Use:               t.use + " KIND/KEY TIMER",
		Aliases:           t.aliases,
		Short:             t.short,
		Long:              t.long,
		Example:           "  cajun timers " + t.use + " Account/acc-1 interest",
		Args:              actorAndPart("name one actor and its timer, such as Account/alice interest: cajun timers lists them"),
		ValidArgsFunction: g.complete(suggestActors, suggestTimers),
		RunE: g.runOnActor(func(s *session, kind, key string, args []string) error {
			request := &adminv1.ChangeTimerRequest{Kind: kind, Key: key, Name: args[1], Change: t.change}
			question := consent.Text(t.question, "the timer "+args[1]+" of "+actorName(kind, key))
			reply, err := change(s, question, s.ChangeTimer, request)
			if err != nil {
				return err
			}
			if !reply.GetFound() {
				return s.printMiss(reply, fmt.Errorf("nothing was changed, because %s has no timer %s: cajun timers lists them",
					actorName(kind, key), human.Clean(args[1])))
			}
			return s.print(reply, "The timer %s of %s %s.\n", human.Clean(args[1]), actorName(kind, key), t.done)
		}),
	})
}

func suggestTimers(c *completion) {
	for _, timer := range c.firstActor().GetTimers() {
		c.suggest(cobra.CompletionWithDesc(timer.GetName(), timer.GetMethod()))
	}
}
