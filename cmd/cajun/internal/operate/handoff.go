package operate

import (
	"fmt"
	"time"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

// handoffs returns the nodes that drain, what they and the moves of shards wait for, and then these moves.
func handoffs(c *adminv1.GetClusterResponse) (all []finding) {
	for _, m := range c.GetMembers() {
		f := finding{Type: "handoff", What: "node " + m.GetName(), Node: m.GetName()}
		isDraining := m.GetState() == adminv1.MemberState_MEMBER_STATE_DRAINING
		steps := m.GetLoad().GetAwaitedSteps()
		switch {
		case steps != nil:
			subject := "the move of its shards"
			if isDraining {
				subject = "its drain"
			}
			f.Since = new(time.Now().Add(-steps.GetLongestTime().AsDuration()))
			f.Why = subject + " waits for " + stepsText(steps)
		case isDraining && m.GetLoad() != nil:
			f.Why = fmt.Sprintf("it is draining, and still has %s and %s", plural(m.GetLoad().GetShards(), "shard", "shards"),
				plural(m.GetLoad().GetRunning(), "running handler", "running handlers"))
		default:
			continue
		}
		all = append(all, f)
	}
	return append(all, moving(c)...)
}

// stepsText names the longest of some steps, and counts the others.
func stepsText(steps *adminv1.AwaitedSteps) string {
	s := steps.GetLongest()
	text := fmt.Sprintf("the step %q of %s %s", s.GetStep(), actorName(s.GetKind(), s.GetKey()), s.GetMethod())
	if s.GetKey() == "" { // the names need the permission Data
		text = fmt.Sprintf("a step of %s %s", s.GetKind(), s.GetMethod())
	}
	if steps.GetCount() > 1 {
		text += ", and for " + plural(steps.GetCount()-1, "other step", "other steps")
	}
	return text
}

// moving returns the shards that move now, by kind, owner, target and effect on calls.
func moving(c *adminv1.GetClusterResponse) (all []finding) {
	type move struct{ kind, from, to, effect string }
	name := members(c)
	count := make(map[move]int)
	var order []move
	for _, shard := range c.GetShards() {
		if shard.GetTarget() == "" {
			continue
		}
		m := move{shard.GetKind(), name(shard.GetOwner()), name(shard.GetTarget()), effectOnCalls(shard)}
		count[m]++
		if count[m] == 1 {
			order = append(order, m)
		}
	}
	for _, m := range order {
		all = append(all, finding{Type: "shards", What: plural(count[m], "shard", "shards") + " of " + m.kind, Node: m.from,
			Why: "moving to " + m.to + m.effect})
	}
	return all
}

// effectOnCalls ends the sentence about a shard that moves. It is empty if the owner has not told the effect.
func effectOnCalls(shard *adminv1.Shard) string {
	switch {
	case shard.ServesCalls == nil:
		return ""
	case shard.GetServesCalls():
		return ", and calls are served meanwhile"
	}
	return ", and calls wait until then"
}
