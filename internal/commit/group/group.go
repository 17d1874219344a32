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
	order        uint64
	mu           Mutex
	participants []*Participant
	// size is that of the staged turns.
	size journal.Size
	// timer launches the group after maxGathering.
	timer *time.Timer
}

// makeRoom returns nil if the groups of these actors, and more, fit into one commit. Otherwise it launches the groups,
// and returns a flight to wait for. A transaction without earlier turns always fits, because its size was checked before.
func makeRoom(joined []*Participant, more journal.Size, hasRoom bool) (ahead *flight) {
	var groups []*group
	for _, m := range joined {
		if g := m.in.Load(); g.size.Turns > 0 && !slices.Contains(groups, g) {
			groups, more = append(groups, g), more.Plus(g.size)
		}
	}
	if len(groups) == 0 || hasRoom && joined[0].Journal.Fits(more) {
		return nil
	}
	for _, g := range groups {
		ahead = g.launch()
	}
	return ahead
}

// mergeGroups makes one group of the groups of these actors, which have staged more turns. The caller has locked all of them.
func mergeGroups(joined []*Participant, more journal.Size) {
	g := joined[0].in.Load()
	for _, m := range joined[1:] {
		if other := m.in.Load(); len(other.participants) > len(g.participants) {
			g = other
		}
	}
	isFirst := g.size.Turns == 0
	for _, m := range joined {
		if other := m.in.Load(); other != g {
			for _, x := range other.participants {
				x.in.Store(g)
			}
			g.participants, g.size = append(g.participants, other.participants...), g.size.Plus(other.size)
			other.disband()
		}
	}
	if g.size = g.size.Plus(more); isFirst {
		g.gather()
	}
}

// disband empties the group, whose participants have left.
func (g *group) disband() {
	g.participants, g.size = nil, journal.Size{}
	if g.timer != nil {
		g.timer.Stop()
	}
}

// sendHome gives each participant a group for itself alone again. The caller holds the lock of their group, and has finished
// all changes of the participants.
func (g *group) sendHome() {
	participants := g.participants
	g.disband()
	for _, m := range participants {
		m.home.participants = m.alone[:]
		m.in.Store(&m.home)
	}
}

// gather launches the group after maxGathering.
func (g *group) gather() {
	if g.timer != nil {
		g.timer.Reset(maxGathering)
		return
	}
	g.timer = time.AfterFunc(maxGathering, func() {
		g.mu.Lock()
		defer g.mu.Unlock()
		switch {
		case g.size.Turns == 0:
		case g.waitsForHandler():
			g.gather()
		default:
			g.launch()
		}
	})
}

// waitsForHandler reports whether the commit waits for a running handler that shares it. It must not wait while it locks
// actors of other nodes for another transaction, because the handler may call them.
func (g *group) waitsForHandler() bool {
	roots, isShared := 0, false
	for _, m := range g.participants {
		if m.owner.LocksOthers() {
			roots, isShared = roots+1, m.owner.IsShared()
		}
	}
	return g.size.Awaited == 0 && roots == 1 && isShared
}

// launchIfClosed launches the group if no participant is about to add turns.
func (g *group) launchIfClosed() {
	if g.size.Turns > 0 && !slices.ContainsFunc(g.participants, func(m *Participant) bool { return m.isOpen.Load() }) {
		g.launch()
	}
}
