package agenda

import "github.com/cajun-go/cajun/internal/invariant"

// This file lets assertions ask when an actor will be woken. It does nothing without invariant.Thorough.

// ExpectWake notes that a goroutine or a timer will wake an actor, although the agenda may have no entry for it. Call EndExpectedWake
// after that wake-up.
func (g *Agenda) ExpectWake(key string) {
	if invariant.Thorough {
		g.mu.Lock()
		defer g.mu.Unlock()
		g.countExpected(key, 1)
	}
}

// EndExpectedWake ends one ExpectWake.
func (g *Agenda) EndExpectedWake(key string) {
	if invariant.Thorough {
		g.mu.Lock()
		defer g.mu.Unlock()
		g.countExpected(key, -1)
	}
}

// countExpected changes the number of an actor's expected wake-ups. g.mu is held.
func (g *Agenda) countExpected(key string, change int) {
	if !invariant.Thorough {
		return
	}
	invariant.Held(&g.mu)

	if g.expected == nil {
		g.expected = make(map[string]int)
	}
	g.expected[key] += change
	if g.expected[key] == 0 {
		delete(g.expected, key)
	}
}

// Planned returns the time of an actor's entry, or 0. isExpected is true if a wake-up is on its way, for example because the entry has
// just come due.
func (g *Agenda) Planned(key string) (at int64, isExpected bool) {
	g.mu.Lock()
	defer g.mu.Unlock()

	if e := g.byKey[key]; e != nil {
		at = e.at
	}
	return at, g.expected[key] > 0
}
