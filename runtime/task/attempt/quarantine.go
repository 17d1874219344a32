package attempt

import (
	"context"
	"slices"
	"sort"
	"sync"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"

	"github.com/cajun-go/cajun/internal/invariant"
)

const (
	// shortLead is the longest time for which a suspect is first at the front of the quarantine. The time is shorter if many wait,
	// because they share quarantineTime. So thousands of slow suspects delay each other by minutes, and not by hours.
	shortLead, quarantineTime = time.Second, 30 * time.Second
	// A process that has outlasted its time gets leadFactor times as much after the next crash, up to maxLead. So a step
	// that crashes its node slowly is at the front in the end.
	leadFactor = 8
	// maxLead is the longest time for which a suspect keeps others waiting.
	maxLead = 10 * time.Minute
	// arriveTime is how long the front is kept for a suspect that was woken.
	arriveTime = time.Second
)

// SuspectID names work in a Quarantine.
type SuspectID struct {
	// Caller names the shard, and Key the actor. Number is that of a process or a message. It is 0 for the tasks that the actor
	// handles itself.
	Caller, Key string
	Number      uint64
}

// Suspect is work that wants to run apart from others.
type Suspect struct {
	ID SuspectID
	// Context ends when the work is not on this node any more.
	Context context.Context
	Retry   *statev1.RetryState
	// Timeout is the longest time for which a handler runs.
	Timeout time.Duration
	// Wake is called when the suspect should ask again. If it is nil, the suspect does not wait in the quarantine.
	Wake func()
	// Unmark is nil for a handler, whose actor can store nothing while it runs. For a process, it is called when the time at
	// the front is over. It removes the mark, and then calls Leave. So the next suspect cannot cause a crash that counts for both.
	Unmark func()
}

// Quarantine lets the repeated suspects of a node run one after the other. The one at the front runs. If it takes long, it goes on
// beside the next one. The zero value is empty.
type Quarantine struct {
	mu    sync.Mutex
	front *place
	// waiting is ordered by crashes, most first, because these are the most likely causes. It has one place for each ID in ids,
	// so the stored work of the node bounds it.
	waiting []*Suspect
	ids     map[SuspectID]bool
	// crowded is the time until which a process that has left the front probably still runs.
	crowded time.Time
}

// place is the front of the quarantine.
type place struct {
	*Suspect
	timer *time.Timer
	// forget stops watching the suspect's context.
	forget func() bool
	// overdue is true if the time of a process is over, but nobody else needs the front.
	overdue bool
}

// Ask reports whether a suspect may run now. Then it must call Leave after its result is stored.
func (q *Quarantine) Ask(s *Suspect) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.front == nil || q.front.ID == s.ID {
		q.lead(s, q.leadTime(s), s.Unmark != nil)
		return true
	}
	if s.Wake != nil && !q.ids[s.ID] {
		if q.ids == nil {
			q.ids = make(map[SuspectID]bool)
		}
		q.ids[s.ID] = true
		at := sort.Search(len(q.waiting), func(i int) bool { return q.waiting[i].Retry.GetCrashes() < s.Retry.GetCrashes() })
		q.waiting = slices.Insert(q.waiting, at, s)
	}
	if q.front.overdue {
		q.front.overdue = false
		q.crowded = time.Now().Add(maxLead)
		q.front.timer.Reset(0)
	}
	return false
}

// IsFront reports whether the suspect with this ID is at the front.
func (q *Quarantine) IsFront(id SuspectID) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.front != nil && q.front.ID == id
}

// Leave gives the front to the next suspect, if the one with this ID has it.
func (q *Quarantine) Leave(id SuspectID) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.front != nil && q.front.ID == id {
		q.advance()
	}
}

// leadTime returns how long a suspect stays at the front. q.mu is held.
func (q *Quarantine) leadTime(s *Suspect) time.Duration {
	invariant.Held(&q.mu)

	if s.Unmark == nil && IsAlone(s.Retry) {
		return min(s.Timeout, maxLead) + arriveTime
	}
	d := min(shortLead, quarantineTime/time.Duration(len(q.waiting)+1))
	for range s.Retry.GetOutlasted() {
		d = min(d*leadFactor, maxLead)
	}
	return d
}

// lead puts a suspect at the front for the time d. If unmarks is true, its mark is removed after that. q.mu is held.
func (q *Quarantine) lead(s *Suspect, d time.Duration, unmarks bool) {
	invariant.Held(&q.mu)

	q.clear()
	p := &place{Suspect: s}
	p.timer = time.AfterFunc(d, func() { q.expire(p, unmarks) })
	p.forget = context.AfterFunc(s.Context, func() { q.expire(p, false) })
	q.front = p
}

// expire ends the time of a suspect at the front.
func (q *Quarantine) expire(p *place, unmarks bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	switch {
	case q.front != p:
	case !unmarks:
		q.advance()
	case len(q.waiting) == 0 && time.Now().After(q.crowded):
		p.overdue = true
	default:
		q.crowded = time.Now().Add(maxLead)
		q.lead(p.Suspect, maxLead, false)
		time.AfterFunc(0, p.Unmark) // without the lock
	}
}

// advance wakes the next suspect. q.mu is held.
func (q *Quarantine) advance() {
	invariant.Held(&q.mu)

	q.clear()
	for q.front == nil && len(q.waiting) > 0 {
		s := q.waiting[0]
		q.waiting[0] = nil
		q.waiting = q.waiting[1:]
		delete(q.ids, s.ID)
		if s.Context.Err() == nil {
			q.lead(s, arriveTime, false)
			time.AfterFunc(0, s.Wake) // without the locks of the callers
		}
	}
}

// clear empties the front. q.mu is held.
func (q *Quarantine) clear() {
	invariant.Held(&q.mu)

	if q.front != nil {
		q.front.timer.Stop()
		q.front.forget()
		q.front = nil
	}
}
