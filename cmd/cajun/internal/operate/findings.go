package operate

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/cluster/storedwork"
)

// finding is one thing that stops or delays calls.
type finding struct {
	// Type is overload, pause, node, link, handoff, shards, unserved, background, held, closed, actor, hot_actor, slow_step, queue, queues,
	// stopped_processes, failing_messages, blocked_sender, dead_letters or paused_timers. The summary also has effects.
	Type string `json:"type"`
	What string `json:"what"` // the node, the actor, the shards, or the receiver of messages
	// name is What for people, or empty if it is the same. Keys in it have escapes, see actorName.
	name string
	Node string `json:"node,omitempty"`
	// Since is missing if the cluster does not know it.
	Since *time.Time `json:"since,omitempty"`
	// Waiting is the number of calls or messages that wait.
	Waiting int    `json:"waiting,omitempty"`
	Why     string `json:"why"`
	// Bottleneck is what an overloaded node lacks, such as processor.
	Bottleneck string `json:"bottleneck,omitempty"`
	// WaitsFor is the actor that this one waits for. Cause is the one at the end of such waits, if it has a finding.
	WaitsFor string `json:"waitsFor,omitempty"`
	Cause    string `json:"cause,omitempty"`
	// Blocks is the number of actors whose cause this one is. blocksSince is the begin of their longest wait.
	Blocks      int `json:"blocks,omitempty"`
	blocksSince *time.Time
	// Others is the number of further actors that the finding stands for.
	Others int `json:"others,omitempty"`
	// Status and RunsPerSecond are those of a queue. Command is what an operator can type next.
	Status        string  `json:"status,omitempty"`
	RunsPerSecond float64 `json:"runsPerSecond,omitempty"`
	Command       string  `json:"command,omitempty"`
	// alike is equal for findings that may share a line. errorSort tells their errors apart.
	alike, errorSort string
}

// table returns the findings for people.
func table(all []finding) *human.Table {
	t := human.NewTable("WHAT", "NODE", "FOR", "WAITING", "WHY").WithReasons()
	for _, f := range all {
		since := ""
		waiting := ""
		if f.Since != nil {
			since = human.Duration(time.Since(*f.Since))
		}
		if f.Waiting > 0 {
			waiting = fmt.Sprint(f.Waiting)
		}
		if f.Type == "effects" {
			f.name = "  " + f.What
		}
		t.Row(cmp.Or(f.name, f.What), f.Node, since, waiting, f.Why)
	}
	return t
}

// moment returns a time of the API, or nil if it is missing.
func moment(t *timestamppb.Timestamp) *time.Time {
	if t == nil {
		return nil
	}
	at := t.AsTime()
	return &at
}

// age returns how long ago a time was, or nothing if it is missing.
func age(t *timestamppb.Timestamp) string {
	if t == nil {
		return ""
	}
	return human.Duration(time.Since(t.AsTime()))
}

// members returns the name of each node by its session.
func members(c *adminv1.GetClusterResponse) func(session string) string {
	names := make(map[string]string)
	for _, m := range c.GetMembers() {
		names[m.GetSession()] = m.GetName()
	}
	return func(session string) string { return cmp.Or(names[session], session) }
}

// inCluster returns overloaded nodes, a pause, and the problems of nodes, of their connections, and of shards. Shorter waits than
// atLeast are no overload.
func inCluster(c *adminv1.GetClusterResponse, atLeast time.Duration) []finding {
	all := overloaded(c, atLeast)
	if c.GetPaused() {
		all = append(all, finding{Type: "pause", What: "timers and stored messages",
			Why: "paused since the start of the cluster: cajun resume continues them"})
	}
	for _, node := range c.GetMissing() {
		all = append(all, finding{Type: "node", What: "node " + node, Node: node,
			Why: "it does not answer, so its load and its actors are unknown"})
	}
	for _, m := range c.GetMembers() {
		if m.GetState() == adminv1.MemberState_MEMBER_STATE_UNREACHABLE {
			all = append(all, finding{Type: "node", What: "node " + m.GetName(), Node: m.GetName(),
				Why: "most other nodes cannot reach it, so it hosts no actors: " + m.GetReason()})
		}
		if why := storeTrouble(m); why != "" {
			all = append(all, finding{Type: "node", What: "node " + m.GetName(), Node: m.GetName(), Why: why})
		}
	}
	for _, m := range c.GetMembers() {
		for _, peer := range m.GetLoad().GetUnreachable() {
			all = append(all, finding{Type: "link", What: "link to " + cmp.Or(peer.GetName(), peer.GetSession()),
				Node: m.GetName(), Since: moment(peer.GetSince()), Why: peer.GetError()})
		}
	}
	return append(all, handoffs(c)...)
}

// unserved returns the stored work and data that no running node can serve.
func unserved(list []*adminv1.StoredWork) (all []finding) {
	for _, w := range list {
		f := finding{Type: "unserved", What: strings.TrimSpace(w.GetKind() + " " + w.GetMethod() + w.GetData()),
			Waiting: int(storedwork.Total(w) - w.GetActors()), Why: storedwork.Text(w) + ", which no node can serve: " + storedwork.Advice(w)}
		all = append(all, f)
	}
	return all
}

// stalled returns the background work that has been failing for at least some time.
func stalled(list []*adminv1.StalledWork, atLeast time.Duration) (all []finding) {
	for _, w := range list {
		if time.Since(w.GetSince().AsTime()) < atLeast {
			continue
		}
		all = append(all, finding{Type: "background", What: strings.TrimSpace(w.GetWork() + " " + w.GetSubject()), Node: w.GetNode(),
			Since: moment(w.GetSince()), Why: cmp.Or(w.GetError(), "this background work fails; the log of the node has the error")})
	}
	return all
}

// storeTrouble returns what a store keeps a node from doing, or nothing.
func storeTrouble(m *adminv1.Member) string {
	switch refusal := m.GetLoad().GetFullStore(); {
	case suspended(m) && refusal != "":
		return "its lease has expired, so it handles no calls: " + refusal
	case suspended(m):
		return "its lease has expired, so its actors wait: check its connection to the metadata store"
	case refusal != "":
		return "a recent change was refused: " + refusal
	}
	return ""
}

// suspended reports whether a node could not renew its lease in time.
func suspended(m *adminv1.Member) bool {
	left := m.GetLoad().GetLeaseLeft()
	return left != nil && left.AsDuration() <= 0
}

// plural returns a number with the word for it.
func plural[N int | int64 | uint32 | uint64](n N, one, many string) string {
	if n == 1 {
		return "1 " + one
	}
	return fmt.Sprintf("%d %s", n, many)
}
