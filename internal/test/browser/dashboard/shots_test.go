//go:build slow && unix

package dashboard

import (
	"flag"
	"testing"
)

var shots = flag.String("shots", "", "write pictures of all views into this `folder`")

// TestShots writes pictures of all views, to look at after a change of the design.
func TestShots(t *testing.T) {
	if *shots == "" {
		t.Skip("use the flag -shots to write pictures")
	}
	s := newShop(t)
	b := newBrowser(t)
	for name, c := range map[string]struct {
		view
		address, ready string
	}{
		"overview":       {view{1280, 890, "light", 100}, "", "Bid"},
		"overview-dark":  {view{1280, 1000, "dark", 100}, "", "Bid"},
		"overview-phone": {view{390, 1700, "light", 100}, "", "Bid"},
		"nodes":          {view{1280, 760, "light", 1}, "nodes", "moving"},
		"nodes-dark":     {view{1280, 760, "dark", 1}, "nodes", "moving"},
		"nodes-phone":    {view{390, 900, "dark", 1}, "nodes", "moving"},
		"timers-phone":   {view{390, 800, "dark", 1}, "timers?kind=bank.v1.Account", "interest"},
		"methods":        {view{1280, 800, "dark", 100}, "methods", "Transfer"},
		"actors":         {view{1280, 700, "light", 1}, "actors?key=acc", "acc-003"},
		"actors-phone":   {view{390, 800, "light", 1}, "actors", "acc-003"},
		"actor":          {view{1280, 860, "light", 1}, "actors/bank.v1.Account/acc-003", "balance"},
		"actor-dark":     {view{1280, 860, "dark", 1}, "actors/bank.v1.Account/acc-003", "balance"},
		"actor-phone":    {view{390, 1000, "light", 1}, "actors/bank.v1.Account/acc-003", "balance"},
		"dead":           {view{1280, 400, "light", 1}, "dead-letters", "payment"},
		"dead-phone":     {view{390, 800, "light", 1}, "dead-letters", "payment"},
		"timers":         {view{1280, 400, "light", 1}, "timers", "interest"},
		"events":         {view{1280, 600, "dark", 1}, "events", "panicked"},
	} {
		t.Run(name, func(t *testing.T) {
			p := b.open(t, c.view, s.address+"/#/"+c.address)
			p.sees(c.ready)
			if c.speed > 1 {
				s.awaitStatistics(p, 150)
			}
			p.photograph(name)
		})
	}
}

// awaitStatistics waits until the page has asked some more times for statistics.
func (s *shop) awaitStatistics(p *tab, times int) {
	s.set(func(s *shop) { s.requests["GetStatistics"] = 0 })
	for n := 0; n < times; s.set(func(s *shop) { n = s.requests["GetStatistics"] }) {
		p.Eval("new Promise(requestAnimationFrame)")
	}
}
