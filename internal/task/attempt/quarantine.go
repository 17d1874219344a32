package attempt

import (
	"context"
	"slices"
	"sort"
	"sync"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

const (
	// shortLead is the longest time for which a suspect is first at the front of the line. The time is shorter in a long line,
	// which shares lineTime. So thousands of slow suspects delay each other by minutes, and not by hours.
	shortLead, quarantineTime = time.Second, 30 * time.Second
	// A process that has outlasted its time gets leadFactor times as much after the next crash, up to maxLead. So a step
	// that crashes its node slowly is at the front in the end.
	leadFactor = 8
	// maxLead is the longest time for which a suspect keeps others waiting.
	maxLead = 10 * time.Minute
	// arriveTime is how long the front is kept for a suspect that was woken.
	arriveTime = time.Second
)

// SuspectID names work in a Line.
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
	// Wake is called when the suspect should ask again. If it is nil, the suspect does not wait in the line.
	Wake func()
	// Unmark is nil for a handler, whose actor can store nothing while it runs. For a process, it is called when the time at
	// the front is over. It removes the mark, and then calls Leave. So the next suspect cannot cause a crash that counts for both.
	Unmark func()
}

// Quarantine lets the repeated suspects of a node run one after the other. The one at the front runs. If it takes long, it goes on
// beside the next one. The zero value is an empty line.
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

// place is the front of the line.
type place struct {
	*Suspect
	timer *time.Timer
	// forget stops watching the suspect's context.
	forget func() bool
	// overdue is true if the time of a process is over, but nobody else needs the front.
	overdue bool
}

// Ask reports whether a suspect may run now. Then it must call Leave after its result is stored.
func (l *Quarantine) Ask(s *Suspect) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.front == nil || l.front.ID == s.ID {
		l.lead(s, l.leadTime(s), s.Unmark != nil)
		return true
	}
	if s.Wake != nil && !l.ids[s.ID] {
		if l.ids == nil {
			l.ids = make(map[SuspectID]bool)
		}
		l.ids[s.ID] = true
		at := sort.Search(len(l.waiting), func(i int) bool { return l.waiting[i].Retry.GetCrashes() < s.Retry.GetCrashes() })
		l.waiting = slices.Insert(l.waiting, at, s)
	}
	if l.front.overdue {
		l.front.overdue = false
		l.crowded = time.Now().Add(maxLead)
		l.front.timer.Reset(0)
	}
	return false
}

// IsFront reports whether the suspect with this ID is at the front.
func (l *Quarantine) IsFront(id SuspectID) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.front != nil && l.front.ID == id
}

// Leave gives the front to the next suspect, if the one with this ID has it.
func (l *Quarantine) Leave(id SuspectID) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.front != nil && l.front.ID == id {
		l.advance()
	}
}

// leadTime returns how long a suspect stays at the front.
func (l *Quarantine) leadTime(s *Suspect) time.Duration {
	if s.Unmark == nil && IsAlone(s.Retry) {
		return min(s.Timeout, maxLead) + arriveTime
	}
	d := min(shortLead, quarantineTime/time.Duration(len(l.waiting)+1))
	for range s.Retry.GetOutlasted() {
		d = min(d*leadFactor, maxLead)
	}
	return d
}

// lead puts a suspect at the front for the time d. If unmarks is true, its mark is removed after that. l.mu is held.
func (l *Quarantine) lead(s *Suspect, d time.Duration, unmarks bool) {
	l.clear()
	p := &place{Suspect: s}
	p.timer = time.AfterFunc(d, func() { l.expire(p, unmarks) })
	p.forget = context.AfterFunc(s.Context, func() { l.expire(p, false) })
	l.front = p
}

// expire ends the time of a suspect at the front.
func (l *Quarantine) expire(p *place, unmarks bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	switch {
	case l.front != p:
	case !unmarks:
		l.advance()
	case len(l.waiting) == 0 && time.Now().After(l.crowded):
		p.overdue = true
	default:
		l.crowded = time.Now().Add(maxLead)
		l.lead(p.Suspect, maxLead, false)
		time.AfterFunc(0, p.Unmark) // without the lock
	}
}

// advance wakes the next suspect. l.mu is held.
func (l *Quarantine) advance() {
	for l.clear(); l.front == nil && len(l.waiting) > 0; {
		s := l.waiting[0]
		l.waiting[0], l.waiting = nil, l.waiting[1:]
		delete(l.ids, s.ID)
		if s.Context.Err() == nil {
			l.lead(s, arriveTime, false)
			time.AfterFunc(0, s.Wake) // without the locks of the callers
		}
	}
}

// clear empties the front. l.mu is held.
func (l *Quarantine) clear() {
	if l.front != nil {
		l.front.timer.Stop()
		l.front.forget()
		l.front = nil
	}
}
