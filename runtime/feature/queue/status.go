package queue

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// This file describes queues to operators.

// leftoverReason tells why journal.Actor.LeftoverProcess blocks a queue.
const leftoverReason = "the element has started as a process, and the method is no process on this node: " +
	"deploy the earlier program until the process has ended, or skip the element"

// statusOf describes a queue of an actor, without its attempts per second.
func (k *Kind) statusOf(j *journal.Actor, q *journal.Queue, now int64) *statev1.QueueStatus {
	startOrder := j.InStartOrder(q.Method)
	s := &statev1.QueueStatus{Method: q.Method, Rules: q.GetRules(), NowNanos: now, Length: q.Waiting() + uint64(len(startOrder)),
		Started: uint32(min(len(startOrder), q.AtOnce())), Paused: q.GetPaused(), Blocked: q.Blocker() != 0}
	s.Waiting = q.Waiting()
	s.LastPosition = q.GetAdded()
	if first := q.First(); len(first) > 0 {
		s.LastNumber = first[len(first)-1]
	}
	if m := k.byName[q.Method]; m != nil && m.IsDeclared {
		s.Rules = m.rulesAt(j)
	}
	if len(startOrder) > 0 {
		row := j.Process(startOrder[0])
		s.OldestNanos = cmp.Or(row.GetAddedNanos(), row.GetStartedNanos())
	} else if first := q.First(); len(first) > 0 {
		s.OldestNanos = j.Front(first[0]).GetAddedNanos()
	}
	number, failing := firstFailing(j, q)
	s.Failing, s.Attempts, s.Reason = number, failing.GetRetry().GetAttempts(), failing.GetRetry().GetReason()
	if !s.Blocked && q.GetRules().GetIsProcess() && len(startOrder) == 0 && q.Waiting() > 0 && j.LacksRoomForProcess() {
		s.Blocked, s.Reason = true, fmt.Sprintf("the actor has %d processes, and %d more as dead letters: resend or discard these",
			j.Counts().Processes, j.StoppedProcesses())
	}
	if !s.Blocked && j.LeftoverProcess(q) != 0 {
		s.Blocked = true
		s.Reason = leftoverReason
	}
	next := q.Opens()
	if _, row, wait := j.NextInQueue(q, now); row == nil && len(startOrder) == 0 {
		next = max(next, wait)
	} else if len(startOrder) == 1 && q.AtOnce() == 1 {
		next = max(next, failing.GetRetry().GetRetryNanos())
	}
	if next > now && next != journal.UntilResumed && s.GetLength() > 0 {
		s.NextNanos = next
	}
	return s
}

// Describe returns the status of the queues of a stored actor, and of the empty ones that its kind declares, ordered by method.
func (k *Kind) Describe(key string, stored *journal.Actor, ss *Statuses, now int64) (all []*statev1.QueueStatus) {
	for _, q := range stored.Queues() {
		status := k.statusOf(stored, q, now)
		m := k.byName[q.Method]
		isDeclared := m != nil && m.IsDeclared
		if q.IsAtRest() && (!isDeclared || m.NameInUse(stored) != q.Method) { // an earlier program has left it
			continue
		}
		status.RunsPerSecond = ss.runsPerSecond(key, q.Method, now)
		all = append(all, status)
	}
	for _, m := range k.declared {
		if name := m.NameInUse(stored); stored.Queue(name) == nil {
			all = append(all, &statev1.QueueStatus{Method: name, Rules: m.rulesAt(stored), NowNanos: now})
		}
	}
	slices.SortFunc(all, func(a, b *statev1.QueueStatus) int { return strings.Compare(a.GetMethod(), b.GetMethod()) })
	return all
}

// Statuses has the latest status of each queue of a shard that has elements, or is paused or blocked. It keeps them while their actors
// are not in memory. A new owner loads all these actors.
type Statuses struct {
	mu     sync.Mutex
	queues map[queueID]*posted
}

type queueID struct{ key, method string }

// posted is a queue in Statuses.
type posted struct {
	status *statev1.QueueStatus
	// Attempts are counted in two spans of time, so that old ones stop counting.
	before, latest span
}

// span has the attempts since a time.
type span struct {
	since int64
	runs  int
}

// rateSpan is the shortest time over which the attempts per second are averaged, unless the queue is newer.
const rateSpan = 10 * time.Second

// post replaces the status of a queue. runs is how many have begun since the call before.
func (ss *Statuses) post(key string, s *statev1.QueueStatus, runs int) {
	ss.mu.Lock()
	defer ss.mu.Unlock()
	id := queueID{key, s.GetMethod()}
	now := s.GetNowNanos()
	if s.GetLength() == 0 && !s.GetPaused() && !s.GetBlocked() {
		delete(ss.queues, id)
		return
	}
	p := ss.queues[id]
	if p == nil {
		if ss.queues == nil {
			ss.queues = make(map[queueID]*posted)
		}
		p = &posted{before: span{since: now}, latest: span{since: now}}
		ss.queues[id] = p
	}
	if now-p.latest.since > max(int64(rateSpan), s.GetRules().GetRatePerNanos()) {
		p.before = p.latest
		p.latest = span{since: now}
	}
	p.status = s
	p.latest.runs = p.latest.runs + runs
}

// perSecond returns how many attempts have begun per second lately. p may be nil.
func (p *posted) perSecond(now int64) float64 {
	if p == nil {
		return 0
	}
	shortest := max(int64(time.Second), p.status.GetRules().GetRatePerNanos())
	if now-p.status.GetNowNanos() > 2*max(int64(rateSpan), shortest) {
		return 0
	}
	return float64(p.before.runs+p.latest.runs) / time.Duration(max(now-p.before.since, shortest)).Seconds()
}

// runsPerSecond returns how many attempts of a queue have begun per second lately.
func (ss *Statuses) runsPerSecond(key, method string, now int64) float64 {
	ss.mu.Lock()
	defer ss.mu.Unlock()
	return ss.queues[queueID{key, method}].perSecond(now)
}

// Posted is a queue in Statuses.
type Posted struct {
	Key string
	// Latest is the status at the time of its post, without the attempts per second. Nobody modifies it.
	Latest *statev1.QueueStatus
	// Now is the time of the list, and RunsPerSecond the value then.
	Now           int64
	RunsPerSecond float64
}

// Age returns the age of the oldest element, or 0.
func (p Posted) Age() time.Duration {
	return time.Duration(max(0, p.Now-cmp.Or(p.Latest.GetOldestNanos(), p.Now)))
}

// All returns the queues, in no particular order. It copies no status, because a node may have a million.
func (ss *Statuses) All(now int64) []Posted {
	ss.mu.Lock()
	defer ss.mu.Unlock()
	all := make([]Posted, 0, len(ss.queues))
	for id, p := range ss.queues {
		all = append(all, Posted{id.key, p.status, now, p.perSecond(now)})
	}
	return all
}
