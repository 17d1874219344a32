package group

import (
	"slices"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// maxGathering is how long staged turns wait at most for further turns that share their commit. The commit usually starts
// earlier, when the mailboxes are empty. The limit matters if a slow handler follows a quick one.
const maxGathering = time.Millisecond

// group is a set of actors whose staged turns are stored in one commit. Each actor has its own group, and is in
// it unless a transaction has moved it. A group with several participants is the own group of one of them.
type group struct {
	// order is the place of the group if a goroutine locks several. It does not change.
	order uint64
	mu    Mutex
	// next has the participants and their staged turns. It is nil without staged turns, and only the actor that owns the group is in it then.
	next *batch
}

// makeRoom returns nil if the groups of these actors, and more, fit into one commit. Otherwise it flushes the groups,
// and returns a batch to wait for. A transaction without earlier turns always fits, because its size was checked before.
func makeRoom(joined []*Participant, more journal.Size, hasRoom bool) (ahead *batch) {
	var groups []*group
	for _, m := range joined {
		m.AssertLocked()
		if g := m.in.Load(); g.next != nil && !slices.Contains(groups, g) {
			groups = append(groups, g)
			more = more.Plus(g.next.size)
		}
	}
	if len(groups) == 0 || (hasRoom && joined[0].Journal.Fits(more)) {
		return nil
	}

	for _, g := range groups {
		ahead = g.flush()
	}
	return ahead
}

// mergeGroups makes one group of the groups of these actors, which have staged more turns. The caller has locked all of them.
func mergeGroups(joined []*Participant, more journal.Size) {
	// The largest group stays, so that the fewest participants move.
	largest := joined[0]
	for _, m := range joined[1:] {
		if len(m.members()) > len(largest.members()) {
			largest = m
		}
	}
	g := largest.in.Load()
	if g.next == nil {
		g.next = &batch{done: make(chan struct{})}
		g.next.participants = append(g.next.few.participants[:0], largest)
		g.next.timer = time.AfterFunc(maxGathering, g.endGathering)
	}

	b := g.next
	for _, m := range joined {
		m.AssertLocked()
		invariant.Check(!m.IsWriteBehind(), "no other turn joins a write-behind batch")
		other := m.in.Load()
		if other == g {
			continue
		}
		moving := m.members()
		if other.next != nil {
			b.size = b.size.Plus(other.next.size)
			b.steps = append(b.steps, other.next.steps...)
		}
		other.disband()
		for _, x := range moving {
			x.in.Store(g)
		}
		b.participants = append(b.participants, moving...)
	}
	b.size = b.size.Plus(more)
}

// members returns the participants of the actor's group, including the actor. The caller holds the lock.
func (m *Participant) members() []*Participant {
	m.AssertLocked()
	if b := m.in.Load().next; b != nil {
		return b.participants
	}
	return []*Participant{m}
}

// disband empties the group, whose participants leave.
func (g *group) disband() {
	invariant.Held(&g.mu)
	if g.next != nil {
		g.next.timer.Stop()
		g.next = nil
	}
}

// split sends each participant back to its own group. The caller holds the lock of their group, and has finished
// all changes of the participants.
func (g *group) split() {
	invariant.Held(&g.mu)
	if b := g.next; b != nil {
		g.disband()
		for _, m := range b.participants {
			m.in.Store(&m.own)
		}
	}
}

// endGathering flushes the group, whose turns have waited for maxGathering.
func (g *group) endGathering() {
	g.mu.Lock()
	defer g.mu.Unlock()
	switch {
	case g.next == nil:
	case g.waitsForHandler():
		g.next.timer.Reset(maxGathering)
	default:
		g.flush()
	}
}

// waitsForHandler reports whether the commit waits for a running handler that shares it. It must not wait while it locks
// actors of other nodes for another transaction, because the handler may call them.
func (g *group) waitsForHandler() bool {
	invariant.Held(&g.mu)
	roots := 0
	isShared := false
	for _, m := range g.next.participants {
		if m.owner.LocksOthers() {
			roots++
			isShared = m.owner.IsShared()
		}
	}
	return g.next.size.Awaited == 0 && roots == 1 && isShared
}

// isClosed reports whether the group has staged turns, and no participant is about to add more.
func (g *group) isClosed() bool {
	invariant.Held(&g.mu)
	return g.next != nil && !slices.ContainsFunc(g.next.participants, func(m *Participant) bool { return m.isOpen.Load() })
}
