package operate

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/cmd/cajun/internal/consent"
	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	"github.com/cajun-go/cajun/cmd/cajun/internal/remote"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

// selection contains the flags that select dead letters.
type selection struct {
	method string
	id     uint64
	all    bool
}

func newDead(g *globals) *cobra.Command {
	var most limit
	sel := new(selection)
	cmd := &cobra.Command{
		Use:   "dead [KIND[/KEY]]",
		Short: "List, resend or discard dead letters",
		Long: `List dead letters: async messages whose handlers have failed or refused. The node retries those with
a NEXT ATTEMPT. Resend them after fixing the cause, or discard them. The table shows the beginning of
each request, and -o json its first 2,000 bytes. Both leave out fields with debug_redact.

While a message is retried, the later messages of its sender to that actor wait, and so does all
behind a SendAll to that actor. Discard it to let them go on.

Either action unblocks a queue that the dead letter is blocking. To unblock the queue but keep the
dead letter, use "cajun queues skip".`,
		Example: `  cajun dead
  cajun dead resend Account --method Refund
  cajun dead discard Account/acc-1 --id 8`,
		Args:              cobra.MaximumNArgs(1),
		ValidArgsFunction: g.complete(suggestActors),
		RunE: sel.run(g, func(s *session, which *adminv1.DeadLetterSelection) error {
			list, err := listDeadWithRequests(s, which, most)
			if err != nil {
				return err
			}
			if len(list.GetDeadLetters()) == 0 {
				warnOfMethod(s, which.GetMethod())
			}
			what := "dead letters"
			if list.GetTotal() > 0 {
				what += fmt.Sprintf(": %d in all", list.GetTotal())
			}
			return printPage(s, list, s.clock().deadTable(list.GetDeadLetters()), most, what, "There are no dead letters.")
		}),
	}
	most.add(cmd)
	cmd.Flags().StringVar(&sel.method, "method", "", "filter by `method`")
	cmd.AddCommand(newResend(g), newDiscard(g))
	return cmd
}

// listDead returns the selected dead letters.
func listDead(s *session, which *adminv1.DeadLetterSelection, most limit) (*adminv1.ListDeadLettersResponse, error) {
	return readDeadLetters(s, which, most, false)
}

// listDeadWithRequests is listDead with the request of each.
func listDeadWithRequests(s *session, which *adminv1.DeadLetterSelection, most limit) (*adminv1.ListDeadLettersResponse, error) {
	return readDeadLetters(s, which, most, true)
}

func readDeadLetters(s *session, which *adminv1.DeadLetterSelection, most limit, withRequests bool) (*adminv1.ListDeadLettersResponse, error) {
	if which.GetKey() != "" {
		actor, err := s.actor(which.GetKind(), which.GetKey())
		if actor == nil {
			return nil, cmp.Or(err, unknownActor(which.GetKind(), which.GetKey()))
		}
		letters := actor.GetDeadLetters() // only the first ones have requests
		lacksRequests := withRequests && len(letters) > 0 && letters[0].GetRequest() != nil && letters[len(letters)-1].GetRequest() == nil
		if deadCount(actor) == uint64(len(actor.GetDeadLetters())) && !lacksRequests {
			first, next, err := firstOf(most, slices.DeleteFunc(actor.GetDeadLetters(), func(l *adminv1.DeadLetter) bool {
				return which.GetMethod() != "" && which.GetMethod() != l.GetMethod()
			}))
			return &adminv1.ListDeadLettersResponse{DeadLetters: first, NextPageToken: next}, err
		}
	}
	r := &adminv1.ListDeadLettersRequest{Kind: which.GetKind(), Key: which.GetKey(), Method: which.GetMethod(), Count: which.GetMethod() == "",
		WithRequests: withRequests}
	list := new(adminv1.ListDeadLettersResponse)
	var err error
	list.DeadLetters, list.NextPageToken, err = pages(most, func(size uint32, token string) ([]*adminv1.DeadLetter, string, error) {
		r.PageSize = size
		r.PageToken = token
		page, err := remote.Call(s.ctx, s.Client, s.ListDeadLetters, r)
		if token == "" {
			list.Listed = page.GetListed()
		}
		if r.GetCount() && err == nil {
			list.Total = page.Total
			r.Count = false
		}
		return page.GetDeadLetters(), page.GetNextPageToken(), err
	})
	return list, err
}

// deadCount returns the number of the dead letters of an actor. The node reads the list after the count, so it can be longer.
func deadCount(a *adminv1.GetActorResponse) uint64 {
	return max(a.GetDeadLetterCount(), uint64(len(a.GetDeadLetters())))
}

func (c clock) deadTable(all []*adminv1.DeadLetter) *human.Table {
	t := human.NewTable("STORED BY", "ID", "TO", "METHOD", "AGE", "ATTEMPTS", "NEXT ATTEMPT", "REQUEST", "ERROR").WithReasons()
	for _, l := range all {
		text := l.GetError()
		if l.GetMaybeExecuted() {
			text = "(may have run) " + text
		}
		if l.GetBlocksQueue() {
			text = "(blocks its queue) " + text
		}
		if l.GetBlocksSender() {
			text = "(blocks its sender) " + text
		}
		t.Row(actorName(l.GetKind(), l.GetKey()), fmt.Sprint(l.GetId()), actorName(l.GetToKind(), l.GetToKey()),
			l.GetMethod(), c.age(l.GetSince()), fmt.Sprint(l.GetAttempts()), c.until(l.GetNextAttempt()), shortRequest(l), text)
	}
	return t
}

// shortRequest returns the beginning of the request of a dead letter.
func shortRequest(l *adminv1.DeadLetter) string {
	const most = 40 // characters
	request := l.GetRequest()
	if request.GetJson() == "" && request.GetSize() > 0 {
		return fmt.Sprintf("(%s, not shown)", plural(request.GetSize(), "byte", "bytes"))
	}
	text := []rune(request.GetJson())
	if len(text) > most {
		return string(text[:most-1]) + "…"
	}
	return string(text)
}

// add adds the flags and the checks of a selection to a command.
func (sel *selection) add(cmd *cobra.Command, g *globals) {
	cmd.Flags().StringVar(&sel.method, "method", "", "filter by `method`")
	cmd.Flags().Uint64Var(&sel.id, "id", 0, "select the dead letter with this `ID` (requires KIND/KEY)")
	cmd.Flags().BoolVar(&sel.all, "all", false, "select the dead letters of all actor types")
	cmd.ValidArgsFunction = g.complete(suggestActors)
	cmd.Args = func(_ *cobra.Command, args []string) error {
		switch {
		case len(args) > 1:
			return errors.New("name one actor type or one actor")
		case len(args) == 1 && sel.all:
			return errors.New("--all selects all actor types: leave out " + args[0])
		case len(args) == 0 && !sel.all:
			return errors.New("name an actor type or an actor (KIND or KIND/KEY), or select everything with --all")
		case sel.id == 0 && cmd.Flags().Changed("id"):
			return errors.New("no dead letter has the ID 0: cajun dead lists them")
		case sel.id != 0 && oneActor(cmd, args) != nil:
			return errors.New("an ID is unique only within an actor: write KIND/KEY beside --id")
		}
		return nil
	}
}

// run returns the function of a command whose argument and flags select dead letters.
func (sel *selection) run(g *globals, do func(*session, *adminv1.DeadLetterSelection) error) func(*cobra.Command, []string) error {
	return g.run(func(s *session, args []string) error {
		kind, key, err := kindOrActor(s, strings.Join(args, ""))
		if err != nil {
			return err
		}
		return do(s, &adminv1.DeadLetterSelection{Kind: kind, Key: key, Id: sel.id, Method: sel.method})
	})
}

// printChanged prints how many dead letters a command has changed. The command succeeds if there are none, because it may be a
// repetition, unless their method, their actor or their ID does not exist.
func printChanged(s *session, reply proto.Message, which *adminv1.DeadLetterSelection, n uint32, verb string) error {
	if n == 0 {
		miss := checkMethod(s, which.GetMethod())
		if miss == nil && which.GetId() != 0 {
			miss = fmt.Errorf("nothing was changed, because %s has no dead letter %d: cajun dead lists them",
				actorName(which.GetKind(), which.GetKey()), which.GetId())
		} else if miss == nil && which.GetKey() != "" {
			miss = s.checkActor(which.GetKind(), which.GetKey())
		}
		if miss != nil {
			return s.printMiss(reply, miss)
		}
	}
	return s.print(reply, "%s %s.\n", verb, plural(n, "dead letter", "dead letters"))
}

// changeDead asks the question, and then changes dead letters page by page, so that the timeout does not limit their number.
func changeDead(s *session, question consent.Question, page func(token string) (n uint32, next string, err error)) (all uint32, err error) {
	if err := consent.Ask(s.cmd, question); err != nil {
		return 0, err
	}
	for token := ""; ; {
		n, next, err := page(token)
		if err != nil && all > 0 {
			s.warn("Earlier requests have changed %s.", plural(all, "dead letter", "dead letters"))
		}
		all = all + n
		token = next
		if err != nil || next == "" {
			return all, err
		}
	}
}

func newResend(g *globals) *cobra.Command {
	sel := new(selection)
	cmd := &cobra.Command{
		Use:   "resend KIND[/KEY] | --all",
		Short: "Retry dead letters immediately",
		RunE: sel.run(g, func(s *session, which *adminv1.DeadLetterSelection) error {
			n, err := changeDead(s, aboutDead(s, which, "Resend %s? The handlers run immediately.", ""), func(token string) (uint32, string, error) {
				request := &adminv1.ResendDeadLettersRequest{Selection: which, InPages: true, PageToken: token}
				reply, err := remote.Change(s.ctx, s.Client, s.ResendDeadLetters, request)
				return reply.GetResent(), reply.GetNextPageToken(), err
			})
			if err != nil {
				return err
			}
			return printChanged(s, &adminv1.ResendDeadLettersResponse{Resent: n}, which, n, "Resent")
		}),
	}
	sel.add(cmd, g)
	return consent.Require(cmd)
}

func newDiscard(g *globals) *cobra.Command {
	sel := new(selection)
	cmd := &cobra.Command{
		Use:   "discard KIND[/KEY] | --all",
		Short: "Delete dead letters, or cancel a SendAll fan-out",
		Long: `Delete dead letters. Their handlers never run again, and the messages cannot be recovered. A workflow
is cancelled without its compensations. Dead letters that appear after the confirmation prompt are kept.

With --id, the command can also cancel a SendAll fan-out in progress. To find its ID, run
"cajun show" on the sender.`,
		RunE: sel.run(g, func(s *session, which *adminv1.DeadLetterSelection) error {
			question := aboutDead(s, which, "Discard %s? The messages cannot be restored.",
				" A workflow among them is cancelled without its compensations.")
			sendAll := selectedSendAll(s, which)
			if sendAll != "" {
				question = func() (string, error) {
					return "End " + sendAll + "? Its remaining receivers never get the message.", nil
				}
			}
			n, err := changeDead(s, question, func(token string) (uint32, string, error) {
				request := &adminv1.DiscardDeadLettersRequest{Selection: which, InPages: true, PageToken: token}
				reply, err := remote.Change(s.ctx, s.Client, s.DiscardDeadLetters, request)
				return reply.GetDiscarded(), reply.GetNextPageToken(), err
			})
			if err != nil {
				return err
			}
			reply := &adminv1.DiscardDeadLettersResponse{Discarded: n}
			if sendAll != "" && n > 0 {
				return s.print(reply, "Ended %s.\n", sendAll)
			}
			return printChanged(s, reply, which, n, "Discarded")
		}),
	}
	sel.add(cmd, g)
	return consent.Require(cmd)
}

// selectedSendAll describes the SendAll with the selected ID, or returns an empty text. It only serves the texts of the command, so it
// leaves errors to the change.
func selectedSendAll(s *session, which *adminv1.DeadLetterSelection) string {
	if which.GetId() == 0 {
		return ""
	}
	actor, _ := s.actor(which.GetKind(), which.GetKey())
	for _, m := range actor.GetSent() {
		if m.GetId() == which.GetId() {
			return human.Clean(fmt.Sprintf("the SendAll of %s to %s", m.GetMethod(), m.GetReceivers()))
		}
	}
	return ""
}

// aboutDead returns a question with the number of the selected dead letters, and limits the selection to these. ofProcesses follows if a
// process is among them.
func aboutDead(s *session, which *adminv1.DeadLetterSelection, format, ofProcesses string) consent.Question {
	question := func(number string, all []*adminv1.DeadLetter) string {
		if slices.ContainsFunc(all, (*adminv1.DeadLetter).GetIsProcess) {
			return fmt.Sprintf(format, number) + ofProcesses
		}
		return fmt.Sprintf(format, number)
	}
	return func() (string, error) {
		list, err := listDead(s, which, 10*maxPage)
		if err != nil {
			return "", err
		}
		all := list.GetDeadLetters()
		isWhole := list.GetNextPageToken() == ""
		if id := which.GetId(); id != 0 {
			all = slices.DeleteFunc(all, func(l *adminv1.DeadLetter) bool { return l.GetId() != id })
			if len(all) > 0 || !isWhole {
				return question("1 dead letter", all), nil
			}
		}
		if len(all) == 0 {
			return "", cmp.Or(checkMethod(s, which.GetMethod()), errors.New("no dead letter matches: cajun dead lists them"))
		}
		number := plural(len(all), "dead letter", "dead letters")
		if !isWhole && list.GetTotal() > 0 {
			number = plural(list.GetTotal(), "dead letter", "dead letters")
		} else if !isWhole {
			number = "at least " + number
		}

		which.Until = list.GetListed()
		if isWhole {
			which.Until = slices.MaxFunc(all, func(x, y *adminv1.DeadLetter) int { return x.GetSince().AsTime().Compare(y.GetSince().AsTime()) }).GetSince()
		}
		return question(number, all), nil
	}
}
