package operate

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

// finding is one thing that stops or delays calls.
type finding struct {
	// Type is pause, node, link, shards, actor, slow_step, failing_messages, dead_letters or paused_timers.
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
}

// table returns the findings for people.
func table(all []finding) *human.Table {
	t := human.NewTable("WHAT", "NODE", "FOR", "WAITING", "WHY")
	for _, f := range all {
		since, waiting := "", ""
		if f.Since != nil {
			since = human.Duration(time.Since(*f.Since))
		}
		if f.Waiting > 0 {
			waiting = fmt.Sprint(f.Waiting)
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

// inCluster returns a pause, and the problems of nodes, of their connections, and of shards.
func inCluster(c *adminv1.GetClusterResponse) (all []finding) {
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
		if suspended(m) {
			all = append(all, finding{Type: "node", What: "node " + m.GetName(), Node: m.GetName(),
				Why: "its lease has expired, so its actors wait: check its connection to the metadata store"})
		}
	}
	for _, m := range c.GetMembers() {
		for _, peer := range m.GetLoad().GetUnreachable() {
			all = append(all, finding{Type: "link", What: "link to " + cmp.Or(peer.GetName(), peer.GetSession()),
				Node: m.GetName(), Since: moment(peer.GetSince()), Why: peer.GetError()})
		}
	}
	return append(all, moving(c)...)
}

// suspended reports whether a node could not renew its lease in time.
func suspended(m *adminv1.Member) bool {
	left := m.GetLoad().GetLeaseLeft()
	return left != nil && left.AsDuration() <= 0
}

// moving returns the shards that move now, by kind, owner and target.
func moving(c *adminv1.GetClusterResponse) (all []finding) {
	type move struct{ kind, from, to string }
	name, count := members(c), make(map[move]int)
	var order []move
	for _, shard := range c.GetShards() {
		if shard.GetTarget() == "" {
			continue
		}
		m := move{shard.GetKind(), name(shard.GetOwner()), name(shard.GetTarget())}
		if count[m]++; count[m] == 1 {
			order = append(order, m)
		}
	}
	for _, m := range order {
		all = append(all, finding{Type: "shards", What: plural(count[m], "shard", "shards") + " of " + m.kind, Node: m.from,
			Why: fmt.Sprintf("moving to %s, and calls wait until then", m.to)})
	}
	return all
}

// stuck returns the actors that have waited or run for some time. The longest time is the first.
func stuck(actors []*adminv1.Actor, c *adminv1.GetClusterResponse, atLeast time.Duration) (all []finding) {
	for _, a := range actors {
		since := moment(a.GetWaitingSince())
		if running := moment(a.GetRunningSince()); running != nil && (since == nil || running.Before(*since)) {
			since = running
		}
		if since == nil || time.Since(*since) < atLeast {
			continue
		}
		all = append(all, finding{Type: "actor", What: a.GetKind() + "/" + cmp.Or(a.GetKey(), hidden),
			name: actorName(a.GetKind(), a.GetKey()), Node: a.GetNode(), Since: since, Waiting: int(a.GetQueued()),
			Why: reason(a, c)})
	}
	slices.SortStableFunc(all, func(a, b finding) int { return a.Since.Compare(*b.Since) })
	return all
}

// reason says why calls of an actor wait.
func reason(a *adminv1.Actor, c *adminv1.GetClusterResponse) string {
	for _, m := range c.GetMembers() {
		if m.GetSession() == a.GetSession() && suspended(m) {
			return "the lease of its node has expired"
		}
	}
	if a.GetRunning() != "" {
		return fmt.Sprintf("%s has run for %s", a.GetRunning(), age(a.GetRunningSince()))
	}
	if a.GetLocked() {
		return "a transaction of another actor locks it"
	}
	for _, shard := range c.GetShards() {
		if shard.GetTarget() != "" && shard.GetKind() == a.GetKind() && shard.GetNumber() == a.GetShard() {
			return "its shard moves to " + members(c)(shard.GetTarget())
		}
	}
	return "no handler runs: the node loads or stores the actor's state"
}

// failingMessages returns the receivers and methods of messages that are tried again, because their handler has failed. Messages
// without such a failure could not be delivered for at least some time. The longest failure is the first.
func failingMessages(messages []*adminv1.FailingMessages, atLeast time.Duration) (all []finding) {
	index := make(map[string]int)
	for _, m := range messages {
		since := moment(m.GetSince())
		if m.GetAttempts() == 0 && since != nil && time.Since(*since) < atLeast {
			continue
		}
		method := m.GetKind() + " " + m.GetMethod()
		if i, known := index[method]; known {
			all[i].What, all[i].name, all[i].Node = method, "", "" // several actors
			all[i].Waiting += int(m.GetCount())
			continue
		}
		index[method] = len(all)
		why := "cannot be delivered: "
		if m.GetAttempts() > 0 {
			why = fmt.Sprintf("has failed %s, and runs again%s: ", plural(m.GetAttempts(), "time", "times"), soon(m.GetNextAttempt()))
		}
		all = append(all, finding{Type: "failing_messages", What: m.GetKind() + "/" + cmp.Or(m.GetKey(), hidden) + " " + m.GetMethod(),
			name: actorName(m.GetKind(), m.GetKey()) + " " + m.GetMethod(), Node: m.GetNode(), Since: since,
			Waiting: int(m.GetCount()), Why: why + m.GetError()})
	}
	return all
}

// soon returns the distance to a time in the future, or nothing.
func soon(at *timestamppb.Timestamp) string {
	if left := time.Until(at.AsTime()); left > 0 {
		return " in " + human.Duration(left)
	}
	return ""
}

// deadLetters returns the receivers and methods of dead letters. The oldest one is the first.
func deadLetters(letters []*adminv1.DeadLetter) (all []finding) {
	for _, l := range letters {
		f := countIn(&all, finding{Type: "dead_letters", What: l.GetToKind() + " " + l.GetMethod(), Why: "dead letters: " + l.GetError()})
		if since := moment(l.GetSince()); since != nil && (f.Since == nil || since.Before(*f.Since)) {
			f.Since = since
		}
	}
	return all
}

// countIn counts one more waiting message in the finding about the same thing as f, and returns it. If there is none, it adds f.
func countIn(all *[]finding, f finding) *finding {
	i := slices.IndexFunc(*all, func(other finding) bool { return other.What == f.What })
	if i < 0 {
		i, *all = len(*all), append(*all, f)
	}
	(*all)[i].Waiting++
	return &(*all)[i]
}

// slowSteps returns the steps of processes that have run for long.
func slowSteps(steps []*adminv1.SlowStep) (all []finding) {
	for _, s := range steps {
		all = append(all, finding{Type: "slow_step", What: s.GetKind() + "/" + cmp.Or(s.GetKey(), hidden) + " " + s.GetMethod(),
			name: actorName(s.GetKind(), s.GetKey()) + " " + s.GetMethod(), Node: s.GetNode(), Since: moment(s.GetSince()),
			Why: fmt.Sprintf("the step %q runs", s.GetStep())})
	}
	return all
}

// pausedTimers returns the methods whose timers an operator has paused.
func pausedTimers(timers []*adminv1.Timer) (all []finding) {
	for _, t := range timers {
		if t.GetPaused() { // nodes of earlier versions return all
			countIn(&all, finding{Type: "paused_timers", What: t.GetKind() + " " + t.GetMethod(),
				Why: "an operator has paused the timer: cajun timers resume continues it"})
		}
	}
	return all
}

// plural returns a number with the word for it.
func plural[N int | uint32 | uint64](n N, one, many string) string {
	if n == 1 {
		return "1 " + one
	}
	return fmt.Sprintf("%d %s", n, many)
}
