package operate

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/dustin/go-humanize"
	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	"github.com/cajun-go/cajun/cmd/cajun/internal/remote"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

func newStatus(g *globals) *cobra.Command {
	return watchable(g, printStatus, &cobra.Command{
		Use:   "status",
		Short: "Show cluster health: nodes, load, actor types and problems",
		Long: `Show the nodes and their load, the actor types (kinds) and their actor counts, and the busiest
homes (partition keys).

Problems are listed last: overloaded or unresponsive nodes, paused timers and async messages, nodes
that cannot reach each other, drains and moving shards with what they wait for, steps that have run
for more than a minute, blocked queues, messages, timers and workflows that fail, dead letters, and
actors that an import holds or has closed.`,
		Args: cobra.NoArgs,
	})
}

func printStatus(s *session) error {
	c, err := s.cluster()
	if err != nil {
		return err
	}
	if s.output == asJSON {
		return printJSON(s.out, c)
	}
	summary := plural(len(c.GetMembers()), "node", "nodes")
	if version := c.GetClusterVersion(); version != "" {
		summary += ", cluster version " + human.Clean(version)
	}
	fmt.Fprintf(s.out, "Cluster %s: %s, reported by %s\n\n", human.Clean(c.GetName()), summary, human.Clean(c.GetAnsweredBy()))
	nodes := human.NewTable("NODE", "STATE", "ROLE", "UP", "SHARDS", "ACTORS", "RUNNING", "QUEUED", "HEAP", "VERSION",
		"ADDRESS")
	for _, m := range c.GetMembers() {
		load := m.GetLoad()
		row := []string{m.GetName(), stateName(m), role(m), "?", "?", "?", "?", "?", "?", m.GetVersion(), m.GetAddress()}
		if load != nil {
			copy(row[3:], []string{age(load.GetStarted()), fmt.Sprint(load.GetShards()), count(load.GetActors()),
				count(load.GetRunning()), count(load.GetQueued()), humanize.IBytes(load.GetHeapBytes())})
		}
		nodes.Row(row...)
	}
	if err := nodes.Print(s.out, ""); err != nil {
		return err
	}
	if len(c.GetKinds()) > 0 {
		kinds := human.NewTable("KIND", "ACTORS IN MEMORY", "SHARDS IN USE")
		for _, k := range c.GetKinds() {
			kinds.Row(k.GetName(), count(k.GetActors()), fmt.Sprintf("%d of %d", k.GetOwned(), k.GetShards()))
		}
		fmt.Fprintln(s.out)
		if err := kinds.Print(s.out, ""); err != nil {
			return err
		}
	}
	if homes := busiestHomes(c); homes.Len() > 0 {
		fmt.Fprintln(s.out)
		if err := homes.Print(s.out, ""); err != nil {
			return err
		}
	}
	failing, _, _ := listFailing(s, c) // the status is shown also without them, and cajun waiting has the error
	held, _ := findHeld(s, c)
	queues := readQueues(s)
	problems := slices.Concat(inCluster(c, longWait), unserved(failing.GetUnserved()), stalled(failing.GetStalled(), longWait), held,
		summarize(s.clock().slowSteps(failing.GetSlowSteps())), queueLines(queues.findings(c, queueBlocked, 0)),
		summarize(failedWork(s, queues, failing.GetMessages())))
	if len(problems) == 0 {
		_, err := fmt.Fprintln(s.out, "\nAll nodes are responding and can reach each other. No shards are moving.")
		return err
	}
	fmt.Fprintln(s.out, "\nProblems:")
	return table(problems).Print(s.out, "  ")
}

// failedWork returns the stored work that has stopped, is retried, or is a dead letter. It reads only the first page of these letters.
func failedWork(s *session, queues urgentQueues, failing []*adminv1.FailingMessages) []finding {
	dead, _ := remote.Call(s.ctx, s.Client, s.ListDeadLetters, &adminv1.ListDeadLettersRequest{PageSize: maxPage}) // cajun waiting has the error
	c := s.clock()
	stopped := stoppedProcesses(failing)
	retried := c.failingMessages(queues.otherFailing(failing, queueBlocked), longWait)
	if dead.GetNextPageToken() != "" {
		s.warn("The status counts only the first %s: cajun dead counts all.", plural(len(dead.GetDeadLetters()), "dead letter", "dead letters"))
	}
	return slices.Concat(stopped, retried, c.deadLetters(queues.otherDead(dead.GetDeadLetters())))
}

// shownHomes is the number of homes in the status.
const shownHomes = 5

// busiestHomes returns the homes with the most calls. A home that has just moved has a row for each node.
func busiestHomes(c *adminv1.GetClusterResponse) *human.Table {
	type onNode struct {
		*adminv1.BusyHome
		node string
	}
	var all []onNode
	for _, m := range c.GetMembers() {
		for _, h := range m.GetLoad().GetBusiestHomes() {
			all = append(all, onNode{h, m.GetName()})
		}
	}
	slices.SortStableFunc(all, func(a, b onNode) int { return cmp.Compare(b.GetCallsPerSecond(), a.GetCallsPerSecond()) })
	homes := human.NewTable("BUSIEST HOMES", "NODE", "CALLS/S")
	for _, h := range all[:min(len(all), shownHomes)] {
		homes.Row(actorName(h.GetOption(), h.GetHome()), h.node, perSecond(h.GetCallsPerSecond()))
	}
	return homes
}

func count(n uint64) string { return humanize.Comma(int64(n)) }

// stateName returns the state of a node as a word, such as active.
func stateName(m *adminv1.Member) string {
	return strings.ToLower(strings.TrimPrefix(m.GetState().String(), "MEMBER_STATE_"))
}

func role(m *adminv1.Member) string {
	switch {
	case m.GetLeader():
		return "leader"
	case m.GetClientOnly():
		return "client"
	}
	return ""
}
