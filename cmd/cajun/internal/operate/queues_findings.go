package operate

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/durationpb"

	"github.com/cajun-go/cajun/cmd/cajun/internal/remote"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/admin/errorsort"
)

// This file has the findings about queues, for cajun waiting and cajun status.

// urgentQueues is the list of queues for findings.
type urgentQueues struct {
	*adminv1.ListQueuesResponse
	// err is why the list is unknown.
	err error
}

// readQueues returns the most urgent queues.
func readQueues(s *session) urgentQueues {
	list, err := remote.Call(s.ctx, s.Client, s.ListQueues, &adminv1.ListQueuesRequest{Limit: maxPage})
	return urgentQueues{list, err}
}

// findings returns the queues up to a status. Those that only work off their elements count if one has waited for some time. Queues
// that did not fit into the list have one finding for each method and status.
func (u urgentQueues) findings(c *adminv1.GetClusterResponse, upTo adminv1.QueueStatus, atLeast time.Duration) (all []finding) {
	if u.err != nil {
		return []finding{{Type: "queues", What: "queues", Why: "they cannot be read: " + u.err.Error()}}
	}
	for _, node := range u.GetMissing() {
		if !slices.Contains(c.GetMissing(), node) {
			all = append(all, finding{Type: "queues", What: "queues", Node: node, Why: "the node has not told them in time: try cajun queues"})
		}
	}
	for _, total := range u.GetTotals() {
		if total.GetStatus() > upTo || (total.GetStatus() == queueRunning && !isBacklog(total, atLeast)) {
			continue
		}
		var listed []finding
		rest := proto.CloneOf(total)
		for _, q := range u.GetQueues() {
			if !isCounted(q, total) {
				continue
			}
			rest.Queues, rest.Length, rest.RunsPerSecond = rest.GetQueues()-1, rest.GetLength()-q.GetLength(), rest.GetRunsPerSecond()-q.GetRunsPerSecond()
			rest.Age = q.GetAge()
			if total.GetStatus() != queueRunning || isBacklog(q, atLeast) {
				listed = append(listed, queueFinding(q))
			}
		}
		all = append(all, listed...)
		if rest.GetQueues() > 0 {
			all = append(all, unlistedQueues(rest, len(listed) > 0))
		}
	}
	return all
}

// isCounted reports whether a queue is a part of a total.
func isCounted(q *adminv1.Queue, t *adminv1.QueueTotal) bool {
	return q.GetKind() == t.GetKind() && q.GetMethod() == t.GetMethod() &&
		(q.GetStatus() == t.GetStatus() || (q.GetStatus() == queueThrottled && t.GetStatus() == queueRunning))
}

// isBacklog reports whether elements wait for their turn, and the oldest one has some age.
func isBacklog[N uint32 | uint64](q interface {
	GetLength() uint64
	GetStarted() N
	GetAge() *durationpb.Duration
}, atLeast time.Duration) bool {
	return q.GetLength() > uint64(q.GetStarted()) && q.GetAge().AsDuration() >= atLeast
}

// agedSince returns the time on this machine at which something of this age has begun, or nil. The cluster's time can be another one.
func agedSince(age *durationpb.Duration) *time.Time {
	if age == nil {
		return nil
	}
	return new(time.Now().Add(-age.AsDuration()))
}

func queueFinding(q *adminv1.Queue) finding {
	f := about("queue", q.GetKind(), q.GetKey(), q.GetMethod())
	f.Node, f.Since, f.Waiting, f.RunsPerSecond = q.GetNode(), agedSince(q.GetAge()), int(q.GetLength()), q.GetRunsPerSecond()
	f.Status, f.Why = queueWord(q.GetStatus()), "queue "+queueState(q)
	switch status := q.GetStatus(); {
	case status == queueBlocked && q.GetFailingElement() == 0 && !q.GetRules().GetIsProcess(): // its method is gone
	case status == queueBlocked && q.GetFailingElement() == 0:
		f.Command = "cajun dead " + actorName(q.GetKind(), q.GetKey())
	case status == queueBlocked || status == queueFailing:
		f.Command = "cajun queues retry " + f.name
	case status == queuePaused:
		f.Command = "cajun queues resume " + f.name
	}
	if q.GetStatus() > queuePaused {
		f.Why += ", " + perSecond(q.GetRunsPerSecond()) + " runs/s"
		if rate := rateOf(q); rate != "" {
			f.Why += " (rate " + rate + ")"
		}
	}
	f.Why = withError(f.Why, q)
	if q.GetKey() == "" {
		f.Command = ""
	} else if f.Command != "" {
		f.Why += "; next: " + f.Command
		if q.GetStatus() != queuePaused && q.GetFailingElement() != 0 {
			f.Why += ", or skip"
		}
	}
	status := f.Status
	if q.GetStatus() == queueThrottled {
		status = queueWord(queueRunning)
	}
	f.alike, f.errorSort = q.GetKind()+" "+q.GetMethod()+" "+status, errorsort.Of(q.GetError(), q.GetKey())
	return f
}

// unlistedQueues returns the finding for the queues of a total that are not in the list. Behind listed ones, their age is unknown.
func unlistedQueues(rest *adminv1.QueueTotal, isBehindOthers bool) finding {
	f := finding{Type: "queues", What: rest.GetKind() + " " + rest.GetMethod(), Since: agedSince(rest.GetAge()), Waiting: int(rest.GetLength()),
		Status: queueWord(rest.GetStatus()), RunsPerSecond: max(0, rest.GetRunsPerSecond()), Others: int(rest.GetQueues()),
		Command: "cajun queues " + rest.GetKind() + " --method " + rest.GetMethod()}
	queues := plural(rest.GetQueues(), "queue is", "queues are")
	if isBehindOthers {
		f.Since, queues = nil, plural(rest.GetQueues(), "more queue is", "more queues are")
	}
	f.Why = fmt.Sprintf("%s %s, %s runs/s; next: %s", queues, f.Status, perSecond(f.RunsPerSecond), f.Command)
	return f
}

// queueLines returns the lines for the findings about queues. More than a few with one method, status and sort of errors share a line,
// which has the reason of the first one.
func queueLines(all []finding) (lines []finding) {
	n := 0
	for _, alike := range errorsort.By(all, func(f finding) string { n++; return cmp.Or(f.alike, fmt.Sprint(n)) }) {
		for _, group := range errorsort.Group(alike, maxReasons, func(f finding) string { return f.errorSort }) {
			if len(group) > maxAlike {
				line := join(group)
				line.Why = fmt.Sprintf("%d queues, %s runs/s in all; the first: %s", len(group), perSecond(line.RunsPerSecond), line.Why)
				group = []finding{line}
			}
			lines = append(lines, group...)
		}
	}
	return lines
}

// explains reports whether the finding of a queue up to a status has the failure of an element, which then needs no finding of its own.
func (u urgentQueues) explains(kind, method string, upTo adminv1.QueueStatus) bool {
	return slices.ContainsFunc(u.GetTotals(), func(t *adminv1.QueueTotal) bool {
		return t.GetKind() == kind && t.GetMethod() == method && t.GetStatus() <= upTo
	})
}

// otherFailing returns the failing messages that are no elements of queues up to a status.
func (u urgentQueues) otherFailing(all []*adminv1.FailingMessages, upTo adminv1.QueueStatus) []*adminv1.FailingMessages {
	return slices.DeleteFunc(all, func(m *adminv1.FailingMessages) bool {
		return m.GetAttempts() > 0 && u.explains(m.GetKind(), m.GetMethod(), upTo)
	})
}

// otherDead returns the dead letters that block no queue.
func (u urgentQueues) otherDead(all []*adminv1.DeadLetter) []*adminv1.DeadLetter {
	return slices.DeleteFunc(all, func(l *adminv1.DeadLetter) bool {
		return l.GetBlocksQueue() && u.explains(l.GetKind(), l.GetMethod(), queueBlocked)
	})
}
