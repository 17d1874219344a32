package group

import (
	"slices"
	"time"

	"github.com/cajun-go/cajun/internal/commit/journal"
)

// maxGathering is how long staged turns wait at most for further turns that share their commit. The commit usually starts
// earlier, when the mailboxes are empty. The limit matters if a slow handler follows a quick one.
const maxGathering = time.Millisecond

// group is a set of actors whose staged turns are stored in one commit. Each actor has a group for itself alone, its
// home. A group with several participants is the home of one of them.
type group struct {
	// order is the place of the group if a goroutine locks several. It does not change.
	order uint64
	mu    Mutex
	// next has the participants and their staged turns. It is nil without staged turns, and the actor is then at home.
	next *batch
}

// makeRoom returns nil if the groups of these actors, and more, fit into one commit. Otherwise it launches the groups,
// and returns a flight to wait for. A transaction without earlier turns always fits, because its size was checked before.
func makeRoom(joined []*Participant, more journal.Size, hasRoom bool) (ahead *batch) {
	var groups []*group
	for _, m := range joined {
		if g := m.in.Load(); g.next != nil && !slices.Contains(groups, g) {
			groups, more = append(groups, g), more.Plus(g.next.size)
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
	first := joined[0]
	for _, m := range joined[1:] {
		if len(m.members()) > len(first.members()) {
			first = m
		}
	}
	g := first.in.Load()
	if g.next == nil {
		g.next = &batch{participants: first.members(), done: make(chan struct{})}
		g.next.timer = time.AfterFunc(maxGathering, g.endGathering)
	}
	f := g.next
	for _, m := range joined {
		if other := m.in.Load(); other != g {
			moving := m.members()
			if other.next != nil {
				f.size, f.steps = f.size.Plus(other.next.size), append(f.steps, other.next.steps...)
			}
			other.disband()
			for _, x := range moving {
				x.in.Store(g)
			}
			f.participants = append(f.participants, moving...)
		}
	}
	f.size = f.size.Plus(more)
}

// members returns the participants of the actor's group, including the actor. The caller holds the lock.
func (m *Participant) members() []*Participant {
	if f := m.in.Load().next; f != nil {
		return f.participants
	}
	return []*Participant{m}
}

// disband empties the group, whose participants leave.
func (g *group) disband() {
	if g.next != nil {
		g.next.timer.Stop()
		g.next = nil
	}
}

// split gives each participant a group for itself alone again. The caller holds the lock of their group, and has finished
// all changes of the participants.
func (g *group) split() {
	if f := g.next; f != nil {
		g.disband()
		for _, m := range f.participants {
			m.in.Store(&m.own)
		}
	}
}

// endGathering launches the group, whose turns have waited for maxGathering.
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
	roots := 0
	isShared := false
	for _, m := range g.next.participants {
		if m.owner.LocksOthers() {
			roots, isShared = roots+1, m.owner.IsShared()
		}
	}
	return g.next.size.Awaited == 0 && roots == 1 && isShared
}

// isClosed reports whether the group has staged turns, and no participant is about to add more.
func (g *group) isClosed() bool {
	return g.next != nil && !slices.ContainsFunc(g.next.participants, func(m *Participant) bool { return m.isOpen.Load() })
}
