package operate

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/admin/errorsort"
)

// This file has the findings about busy actors and slow steps, and makes one line of many that are alike.

const (
	// maxAlike is how many findings that are alike have lines of their own.
	maxAlike = 3
	// longQueue is the number of waiting calls and actors with which an actor stands out among those that are alike.
	longQueue = 10
)

// about returns a finding about an actor, or about one of its methods.
func about(sort, kind, key, method string) finding {
	f := finding{Type: sort, What: kind + "/" + cmp.Or(key, hidden), name: actorName(kind, key)}
	if method != "" {
		f.What = f.What + " " + method
		f.name = f.name + " " + method
	}
	return f
}

// stuck returns the actors that have waited or run for some time. The one that keeps the most others waiting is the first.
// Those that wait for other actors are the last.
func stuck(actors []*adminv1.Actor, c *adminv1.GetClusterResponse, atLeast time.Duration) (all []finding) {
	for _, a := range actors {
		since := earliest(moment(a.GetWaitingSince()), moment(a.GetRunningSince()))
		if first := earliest(since, moment(a.GetBlocksSince())); since == nil || time.Since(*first) < atLeast {
			continue
		}
		f := about("actor", a.GetKind(), a.GetKey(), "")
		f.Node, f.Since, f.Waiting, f.Why = a.GetNode(), since, int(a.GetQueued()), reason(a, c)
		f.Blocks, f.blocksSince = int(a.GetBlocks()), moment(a.GetBlocksSince())
		f.alike = a.GetKind() + " " + a.GetRunning() + " " + a.GetWaitsFor().GetKind()
		if a.GetRunning() == "" && a.GetWaitsFor() == nil { // the reason is the node or the store, for actors of all kinds
			f.alike = f.Why
		}
		if w := a.GetWaitsFor(); w != nil {
			f.WaitsFor, f.Why = w.GetKind()+"/"+cmp.Or(w.GetKey(), hidden), f.Why+"; it waits for "+actorName(w.GetKind(), w.GetKey())
		}
		if w := a.GetCause(); w != nil {
			f.Cause = w.GetKind() + "/" + cmp.Or(w.GetKey(), hidden)
		}
		all = append(all, f)
	}
	slices.SortStableFunc(all, func(a, b finding) int {
		return cmp.Or(cmp.Compare(a.distance(), b.distance()), cmp.Compare(b.weight(), a.weight()), a.Since.Compare(*b.Since))
	})
	return all
}

// distance is 0 for a cause, 1 for an actor that waits for one that is not in the list, and 2 for other effects.
func (f finding) distance() int { return min(len(f.WaitsFor), 1) + min(len(f.Cause), 1) }

// weight returns the number of calls and actors that wait.
func (f finding) weight() int { return f.Waiting + f.Blocks }

// earliest returns the earlier one of two times that may be missing.
func earliest(a, b *time.Time) *time.Time {
	if a == nil || (b != nil && b.Before(*a)) {
		return b
	}
	return a
}

// reason says why calls of an actor wait.
func reason(a *adminv1.Actor, c *adminv1.GetClusterResponse) string {
	for _, m := range c.GetMembers() {
		if m.GetSession() == a.GetSession() && suspended(m) {
			return "the lease of its node has expired"
		}
	}
	if code := a.GetOverdue(); code != "" {
		return code + " is past its deadline: cajun passivate abandons it"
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

// slowSteps returns the steps of processes that have run for long.
func (c clock) slowSteps(steps []*adminv1.SlowStep) (all []finding) {
	for _, s := range steps {
		f := about("slow_step", s.GetKind(), s.GetKey(), s.GetMethod())
		f.Node, f.Since, f.Why = s.GetNode(), c.moment(s.GetSince()), fmt.Sprintf("the step %q runs", s.GetStep())
		if s.GetStep() == "" { // its name needs the permission Data
			f.Why = "a step runs"
		}
		f.alike = "step " + s.GetKind() + " " + s.GetMethod() + " " + errorsort.Of(s.GetStep(), s.GetKey())
		all = append(all, f)
	}
	return all
}

// summarize returns the lines for people. One line below each cause stands for its effects.
func summarize(all []finding) []finding {
	all = slices.DeleteFunc(slices.Clone(all), func(f finding) bool { return f.Cause != "" })
	lines := []finding{}
	n := 0
	for _, group := range errorsort.By(all, func(f finding) string { n++; return cmp.Or(f.alike, fmt.Sprint(n)) }) {
		for i := range group {
			isRest := len(group) > maxAlike && (i == maxAlike || group[i].weight() < longQueue)
			line := group[i]
			if isRest {
				line = join(group[i:])
			}
			lines = append(lines, line)
			if line.Blocks > 0 {
				lines = append(lines, finding{Type: "effects", What: plural(line.Blocks, "other actor", "other actors"), Cause: line.What,
					Since: line.blocksSince, Why: "waiting for " + line.name + ", directly or through other actors"})
			}
			if isRest {
				break
			}
		}
	}
	return lines
}

// join returns one finding for several. It has the reason of the first one.
func join(group []finding) finding {
	sum := group[0]
	others := map[string]bool{}
	for _, f := range group[1:] {
		sum.Waiting = sum.Waiting + f.Waiting
		sum.Blocks = sum.Blocks + f.Blocks
		sum.RunsPerSecond = sum.RunsPerSecond + f.RunsPerSecond
		sum.Since, sum.blocksSince = earliest(sum.Since, f.Since), earliest(sum.blocksSince, f.blocksSince)
		if f.Node != sum.Node {
			sum.Node = ""
		}
		if f.name != sum.name {
			others[f.name] = true
		}
	}
	sum.Others = len(others)
	if sum.Others > 0 {
		sum.name += fmt.Sprintf(" and %d more", sum.Others)
	}
	return sum
}

// maxReasons is how many lines the failures of one method have at most.
const maxReasons = 8

// byReason returns one finding for each method and sort of errors. The field alike has the method.
func byReason(all []finding) (joined []finding) {
	for _, method := range errorsort.By(all, func(f finding) string { return f.alike }) {
		for _, group := range errorsort.Group(method, maxReasons, func(f finding) string { return f.errorSort }) {
			f := join(group)
			if f.Others > 0 {
				f.What = f.alike
			}
			f.alike = ""
			joined = append(joined, f)
		}
	}
	return joined
}

// failingMessages returns the messages and processes that are tried again, because their handler has failed. Messages that could
// not be delivered for at least some time follow, because a failing receiver with a full inbox causes that.
func (c clock) failingMessages(messages []*adminv1.FailingMessages, atLeast time.Duration) []finding {
	var failed, undelivered []finding
	for _, m := range messages {
		if m.GetIsStopped() {
			continue
		}
		f := about("failing_messages", m.GetKind(), m.GetKey(), m.GetMethod())
		f.Node, f.Since, f.Waiting = m.GetNode(), moment(m.GetSince()), int(m.GetCount()+m.GetLeftOut())
		f.alike, f.errorSort = m.GetKind()+" "+m.GetMethod(), errorsort.Of(m.GetError(), m.GetKey())
		if m.GetAttempts() > 0 {
			next := ""
			if left := time.Until(m.GetNextAttempt().AsTime()) - c.ahead; left > 0 {
				next = " in " + human.Duration(left)
			}
			f.Why = fmt.Sprintf("has failed %s, and runs again%s: %s", plural(m.GetAttempts(), "time", "times"), next, m.GetError())
			failed = append(failed, f)
		} else if f.Since == nil || time.Since(*f.Since) >= atLeast {
			f.Why = "cannot be delivered: " + m.GetError()
			undelivered = append(undelivered, f)
		}
	}
	return append(byReason(failed), byReason(undelivered)...)
}

// stoppedProcesses returns the processes whose code differs from their stored steps.
func stoppedProcesses(messages []*adminv1.FailingMessages) (all []finding) {
	for _, m := range messages {
		if !m.GetIsStopped() {
			continue
		}
		f := about("stopped_processes", m.GetKind(), m.GetKey(), m.GetMethod())
		f.Node = m.GetNode()
		f.Waiting = int(m.GetCount() + m.GetLeftOut())
		f.Why = cmp.Or(m.GetError(), "the workflow has stopped, because its code differs from its stored steps")
		f.alike = m.GetKind() + " " + m.GetMethod()
		f.errorSort = errorsort.Of(m.GetError(), m.GetKey())
		all = append(all, f)
	}
	return byReason(all)
}

// deadLetters returns the dead letters by method and error. Those that block their senders come first.
func (c clock) deadLetters(letters []*adminv1.DeadLetter) []finding {
	var blocking, others []finding
	for _, l := range letters {
		f := about("dead_letters", l.GetToKind(), l.GetToKey(), l.GetMethod())
		f.What, f.Since, f.Waiting, f.Why = l.GetToKind()+" "+l.GetMethod(), c.moment(l.GetSince()), 1, "dead letters: "+l.GetError()
		f.alike, f.errorSort = f.What, errorsort.Of(l.GetError(), l.GetToKey())
		if l.GetBlocksSender() {
			blocking = append(blocking, blockingLetter(f, l))
		} else {
			others = append(others, f)
		}
	}
	return append(byReason(blocking), byReason(others)...)
}

// blockingLetter adds to the finding of a dead letter that later messages wait for it, and how to end that.
func blockingLetter(f finding, l *adminv1.DeadLetter) finding {
	f.Type = "blocked_sender"
	f.Why = "later messages of the sender wait for a dead letter that is retried: " + l.GetError()
	if l.GetKey() != "" { // the key needs the permission Data
		f.Command = fmt.Sprintf("cajun dead discard %s --id %d", actorName(l.GetKind(), l.GetKey()), l.GetId())
		f.Why += "; next: fix the cause, or " + f.Command
	}
	return f
}

// pausedTimers returns the methods whose timers are paused.
func pausedTimers(timers []*adminv1.Timer) (all []finding) {
	for _, t := range timers {
		method := t.GetKind() + " " + t.GetMethod()
		all = append(all, finding{Type: "paused_timers", What: method, alike: method, Waiting: 1,
			Why: "the timer is paused: cajun timers resume continues it"})
	}
	return byReason(all)
}
