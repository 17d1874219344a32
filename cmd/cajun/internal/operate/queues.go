package operate

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"google.golang.org/protobuf/types/known/durationpb"

	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	"github.com/cajun-go/cajun/cmd/cajun/internal/remote"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

// This file lists the queues of methods. queues_change.go changes them, and queues_findings.go has their part of cajun waiting.

const (
	queueBlocked   = adminv1.QueueStatus_QUEUE_STATUS_BLOCKED
	queuePaused    = adminv1.QueueStatus_QUEUE_STATUS_PAUSED
	queueFailing   = adminv1.QueueStatus_QUEUE_STATUS_FAILING
	queueThrottled = adminv1.QueueStatus_QUEUE_STATUS_THROTTLED
	queueRunning   = adminv1.QueueStatus_QUEUE_STATUS_RUNNING
)

func newQueues(g *globals) *cobra.Command {
	var most limit
	var method string
	cmd := &cobra.Command{
		Use:   "queues [KIND[/KEY]]",
		Short: "List, pause, resume or clear queues, or retry or skip a failing element",
		Long: `List the queues that are non-empty, paused or blocked. Blocked queues come first, then paused, then
failing ones, each group sorted by its oldest element. For a single actor, empty queues are listed
too.

LENGTH includes workflows that have started. OLDEST is the age of the oldest element.`,
		Example: `  cajun queues
  cajun queues Endpoint/acme
  cajun queues retry Endpoint/acme Deliver`,
		Args:              cobra.MaximumNArgs(1),
		ValidArgsFunction: g.complete(suggestActors),
		RunE:              g.run(func(s *session, args []string) error { return printQueues(s, strings.Join(args, ""), method, most) }),
	}
	most.add(cmd)
	cmd.Flags().StringVar(&method, "method", "", "filter by `method`")
	for _, verb := range queueChanges() {
		cmd.AddCommand(verb.command(g))
	}
	return cmd
}

func printQueues(s *session, name, method string, most limit) error {
	if most < 1 || most > maxPage {
		return fmt.Errorf("--limit must be at least 1 and at most %d", maxPage)
	}
	kind, key, err := kindOrActor(s, name)
	if err != nil {
		return err
	}
	if key != "" {
		return printQueuesOf(s, kind, key, method, most)
	}
	list, err := remote.Call(s.ctx, s.Client, s.ListQueues, &adminv1.ListQueuesRequest{Kind: kind, Method: method, Limit: uint32(most)})
	if err != nil {
		return err
	}
	for _, node := range list.GetMissing() {
		s.warn("warning: node %s did not answer, so its queues are missing", human.Clean(node))
	}
	if len(list.GetQueues()) == 0 {
		warnOfMethod(s, method)
	}
	if err := s.printTable(list, queueTable(list.GetQueues()), "No queue has elements, and none is paused or blocked."); err != nil {
		return err
	}
	all := uint64(0)
	totals := human.NewTable("KIND", "METHOD", "STATUS", "QUEUES", "LENGTH", "OLDEST", "RUNS/S")
	for _, t := range list.GetTotals() {
		all += t.GetQueues()
		totals.Row(t.GetKind(), t.GetMethod(), queueWord(t.GetStatus()), count(t.GetQueues()), count(t.GetLength()), lasting(t.GetAge()),
			perSecond(t.GetRunsPerSecond()))
	}
	if s.output == asJSON || all <= uint64(len(list.GetQueues())) {
		return nil
	}
	fmt.Fprintf(s.out, "\nThese are %d of %s queues. Show others with --limit, a kind or --method. All together:\n", len(list.GetQueues()), count(all))
	return totals.Print(s.out, "  ")
}

// printQueuesOf prints the queues of one actor.
func printQueuesOf(s *session, kind, key, method string, most limit) error {
	actor, err := s.actor(kind, key)
	if actor == nil {
		return cmp.Or(err, fmt.Errorf("%s is not in memory, and has never stored anything", actorName(kind, key)))
	}
	all := actor.GetQueues()
	if method != "" {
		q, err := queueOf(s, actor, method)
		all = []*adminv1.Queue{q}
		if err != nil {
			return err
		}
	}
	if len(all) > int(most) {
		defer s.warn("There are more than %d queues. Show more with --limit.", most)
		all = all[:most]
	}
	return s.printTable(&adminv1.ListQueuesResponse{Queues: all}, queueTable(all), human.Clean(kind)+" has no method with the option queue.")
}

// queueOf returns the queue of a method of an actor. The method may be named by an alias.
func queueOf(s *session, actor *adminv1.GetActorResponse, method string) (*adminv1.Queue, error) {
	all := actor.GetQueues()
	wanted := []string{method}
	isWanted := func(q *adminv1.Queue) bool { return slices.Contains(wanted, q.GetMethod()) }
	if !slices.ContainsFunc(all, isWanted) {
		list, _ := remote.Call(s.ctx, s.Client, s.ListMethods, &adminv1.ListMethodsRequest{Kind: actor.GetActor().GetKind()})
		if i := indexOfMethod(list, method); i >= 0 {
			wanted = slices.Concat(list.Methods[i].GetAliases(), []string{list.Methods[i].GetName()})
		}
	}
	if i := slices.IndexFunc(all, isWanted); i >= 0 {
		return all[i], nil
	}
	var names []string
	for _, q := range all {
		names = append(names, q.GetMethod())
	}
	return nil, errors.New(human.Clean(fmt.Sprintf("%s has no queue %s: it has %s", actor.GetActor().GetKind(), method,
		cmp.Or(strings.Join(names, ", "), "none"))))
}

func queueTable(all []*adminv1.Queue) *human.Table {
	t := human.NewTable("ACTOR", "METHOD", "LENGTH", "OLDEST", "RUNS/S", "RATE", "AT ONCE", "STATUS").WithReasons()
	for _, q := range all {
		t.Row(actorName(q.GetKind(), q.GetKey()), q.GetMethod(), count(q.GetLength()), lasting(q.GetAge()), perSecond(q.GetRunsPerSecond()),
			rateOf(q), atOnceOf(q), withError(queueState(q), q))
	}
	return t
}

// queueWord returns a status as a word, such as blocked.
func queueWord(s adminv1.QueueStatus) string {
	return strings.ToLower(strings.TrimPrefix(s.String(), "QUEUE_STATUS_"))
}

// queueState says what a queue waits for, without the error.
func queueState(q *adminv1.Queue) string {
	state := queueWord(q.GetStatus())
	if q.GetStatus() == queueBlocked && q.GetPaused() {
		state = "paused and blocked"
	}
	switch failed := plural(q.GetAttempts(), "failed run", "failed runs"); {
	case q.GetFailingElement() == 0:
	case q.GetStatus() == queueBlocked:
		state += fmt.Sprintf(" by element %d after %s", q.GetFailingElement(), failed)
	case q.GetAttempts() == 0:
		state += fmt.Sprintf(", element %d cannot run now", q.GetFailingElement())
	default:
		state += fmt.Sprintf(", element %d has %s", q.GetFailingElement(), failed)
	}
	if q.GetNextRunIn() != nil {
		state += ", next run in " + lasting(q.GetNextRunIn())
	}
	if q.GetStarted() > 0 && q.GetStatus() == queueRunning {
		state += ", " + plural(q.GetStarted(), "process", "processes")
	}
	if most := q.GetRules().GetMaxLength(); most > 0 && q.GetLength() >= uint64(most) {
		state += ", full"
	}
	return state
}

// withError returns a text with the error of a queue, if it has one.
func withError(text string, q *adminv1.Queue) string {
	if q.GetError() == "" {
		return text
	}
	return text + ": " + q.GetError()
}

// rateOf returns the limit of a queue's runs, such as 10/1s, or nothing.
func rateOf(q *adminv1.Queue) string {
	if r := q.GetRules(); r.GetRateCount() > 0 {
		return fmt.Sprintf("%d/%s", r.GetRateCount(), lasting(r.GetRatePer()))
	}
	return ""
}

// atOnceOf returns how many processes a queue may have at the same time, or nothing for a queue of messages.
func atOnceOf(q *adminv1.Queue) string {
	if r := q.GetRules(); r.GetIsProcess() {
		return count(uint64(r.GetAtOnce()))
	}
	return ""
}

// lasting returns a duration of the API, or nothing if it is missing.
func lasting(d *durationpb.Duration) string {
	if d == nil {
		return ""
	}
	return human.Duration(d.AsDuration())
}

// perSecond returns a number of events per second.
func perSecond(n float64) string {
	if n > 0 && n < 10 {
		return fmt.Sprintf("%.2f", n)
	}
	return count(uint64(math.Round(n)))
}

func suggestQueues(c *completion) {
	for _, q := range c.firstActor().GetQueues() {
		c.suggest(cobra.CompletionWithDesc(q.GetMethod(), queueWord(q.GetStatus())))
	}
}
