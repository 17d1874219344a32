//go:build slow

package demo

import "testing"

// TestRunsUseDifferentActors checks that two runs use different actors. Otherwise the audit would
// count greetings of an earlier run.
func TestRunsUseDifferentActors(t *testing.T) {
	s := settings{actors: 3}
	one := newLoad(s, nil)
	another := newLoad(s, nil)
	seen := make(map[string]bool)
	for i := range s.actors {
		seen[one.key(i)], seen[another.key(i)] = true, true
	}
	if len(seen) != 2*s.actors {
		t.Errorf("two runs of %d actors have %d keys together", s.actors, len(seen))
	}
}
