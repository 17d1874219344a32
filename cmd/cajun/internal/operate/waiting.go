package operate

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	"github.com/cajun-go/cajun/cmd/cajun/internal/remote"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

// maxPage is the maximum number of elements in a reply.
const maxPage = 1000

// longWait is the time from which a wait is a problem, unless the operator sets another one.
const longWait = time.Second

func newWaiting(g *globals) *cobra.Command {
	var atLeast time.Duration
	cmd := watchable(g, func(s *session) error { return printWaiting(s, atLeast) }, &cobra.Command{
		Use:   "waiting",
		Short: "Show what is stuck, for how long, and why",
		Long: `Show everything that blocks or delays calls, with the reason. Root causes come first:

  1. overloaded nodes and their bottleneck, paused timers and async messages, unresponsive
     nodes, nodes that cannot reach each other, moving shards, stored work or data that no
     running node can serve, failing background work (such as an sql_copy table), and actors
     that an import holds or has closed (see "cajun release")
  2. actors with a long-running handler or waiting calls; the one that blocks the most actors
     comes first, followed by one line that summarizes those it blocks; then hot actors that
     transactions across nodes block for at least half of the time
  3. workflow (process) steps that have been running for more than a minute
  4. queues that are blocked, paused, failing or backlogged (see "cajun queues")
  5. workflows that have stopped because their code differs from their recorded steps; then async
     messages and workflows that have failed and are being retried
  6. dead letters, first those that block the later messages of their sender (see "cajun dead")
  7. paused timers (see "cajun timers")

Many findings with the same reason are grouped into one line. With -o json, "summary" has these
lines and "findings" has each actor.`,
		Args: cobra.NoArgs,
	})
	cmd.Flags().DurationVar(&atLeast, "longer-than", longWait,
		"hide calls that have waited or run for less than this `duration`")
	return cmd
}

// report is the answer of the command waiting.
type report struct {
	// Summary has the lines of the table. Findings also has each actor that these lines stand for.
	Summary  []finding `json:"summary"`
	Findings []finding `json:"findings"`
	// More is true if the cluster has more busy actors, held actors, slow steps, failing messages, dead letters or paused timers
	// than the report contains.
	More bool `json:"more"`
	// Unknown are the nodes that have not told which messages fail, although they have answered before.
	Unknown []string `json:"unknown,omitempty"`
}

func findWaiting(s *session, atLeast time.Duration) (*report, error) {
	cluster, err := s.cluster()
	if err != nil {
		return nil, err
	}
	busy, err := remote.Call(s.ctx, s.Client, s.ListActors, &adminv1.ListActorsRequest{Busy: true, PageSize: maxPage})
	if err != nil {
		return nil, err
	}
	failing, unknown, err := listFailing(s, cluster)
	if err != nil {
		return nil, err
	}
	queues := readQueues(s)
	dead, unreadable := readDead(s)
	var paused *adminv1.ListTimersResponse
	var held []finding
	hasMoreHeld := false
	if unreadable == nil { // otherwise these requests would fail in the same way, perhaps after a long time
		paused, _ = remote.Call(s.ctx, s.Client, s.ListTimers, &adminv1.ListTimersRequest{Paused: true, PageSize: maxPage})
		held, hasMoreHeld = findHeld(s, cluster)
	}
	// A node may have stopped between the two requests.
	cluster.Missing = append(cluster.Missing, busy.GetMissing()...)
	slices.Sort(cluster.Missing)
	cluster.Missing = slices.Compact(cluster.Missing)
	slow := stuck(busy.GetActors(), cluster, atLeast)
	causes := append(inCluster(cluster, atLeast), unserved(failing.GetUnserved())...)
	causes = append(causes, stalled(failing.GetStalled(), atLeast)...)
	if unreadable != nil {
		f := finding{Type: "dead_letters", What: "dead letters", Why: "they cannot be read: " + unreadable.Error()}
		if len(cluster.GetMissing()) > 0 { // their owner may be the missing node
			causes = append(causes, f)
		} else {
			f.name, f.Why = "state store", "it may be away, because dead letters cannot be read: "+unreadable.Error()
			causes = slices.Insert(causes, 0, f)
		}
	}
	c := s.clock()
	first := slices.Concat(causes, held, slow, hotActors(busy.GetActors(), atLeast), c.slowSteps(failing.GetSlowSteps()))
	queued := queues.findings(cluster, queueRunning, atLeast)
	stopped := stoppedProcesses(failing.GetMessages())
	retried := c.failingMessages(queues.otherFailing(failing.GetMessages(), queueFailing), atLeast)
	last := slices.Concat(stopped, retried, c.deadLetters(queues.otherDead(dead.GetDeadLetters())), pausedTimers(paused.GetTimers()))
	return &report{Summary: append(summarize(first), slices.Concat(queueLines(queued), summarize(last))...),
		Findings: append([]finding{}, slices.Concat(first, queued, last)...),
		More:     len(slow) == maxPage || hasMoreHeld || failing.GetMore() || dead.GetNextPageToken() != "" || paused.GetNextPageToken() != "", Unknown: unknown}, nil
}

// deadTime is how long the command goes on reading further pages of dead letters, to find each of their reasons.
const deadTime = 2 * time.Second

// readDead returns the first pages of dead letters. Only an error of the first page counts.
func readDead(s *session) (*adminv1.ListDeadLettersResponse, error) {
	all := new(adminv1.ListDeadLettersResponse)
	began := time.Now()
	for {
		token := all.GetNextPageToken()
		page, err := remote.Call(s.ctx, s.Client, s.ListDeadLetters, &adminv1.ListDeadLettersRequest{PageSize: maxPage, PageToken: token})
		if err != nil && token == "" {
			return nil, err
		} else if err != nil {
			return all, nil
		}
		all.DeadLetters, all.NextPageToken = append(all.DeadLetters, page.GetDeadLetters()...), page.GetNextPageToken()
		if all.GetNextPageToken() == "" || all.GetNextPageToken() == token || time.Since(began) > deadTime {
			return all, nil
		}
	}
}

// listFailing returns the messages that are tried again, and the nodes that answer, but not this request.
func listFailing(s *session, c *adminv1.GetClusterResponse) (
	list *adminv1.ListFailingMessagesResponse, unknown []string, err error,
) {
	list, err = remote.Call(s.ctx, s.Client, s.ListFailingMessages, new(adminv1.ListFailingMessagesRequest))
	for _, node := range list.GetMissing() {
		if !slices.Contains(c.GetMissing(), node) {
			unknown = append(unknown, node)
		}
	}
	return list, unknown, err
}

func printWaiting(s *session, atLeast time.Duration) error {
	r, err := findWaiting(s, atLeast)
	if err != nil {
		return err
	}
	if s.output == asJSON {
		text, err := json.Marshal(r)
		printErr := indent(s.out, text)
		return cmp.Or(err, printErr)
	}
	if len(r.Findings) == 0 && len(r.Unknown) == 0 {
		fmt.Fprintf(s.out, "Nothing is stuck: no actor has waited for %s, and no message fails.\n", human.Duration(atLeast))
	} else if len(r.Findings) == 0 {
		fmt.Fprintf(s.out, "No actor has waited for %s, and there are no dead letters.\n", human.Duration(atLeast))
	} else if err := table(r.Summary).Print(s.out, ""); err != nil {
		return err
	}
	if r.More {
		fmt.Fprintf(s.out, "There is more: not all were read, so the numbers may be too low.\n")
	}
	if len(r.Unknown) > 0 {
		fmt.Fprintf(s.out, "Messages that have just begun to fail may be missing, because there was no answer from %s.\n",
			human.Clean(strings.Join(r.Unknown, ", ")))
	}
	return nil
}
