//go:build slow && unix

package update

import "testing"

// outdated is the last release that cannot run beside this version. oldest is the next one, which runs beside both.
const outdated, oldest = "v0.6.0", "v0.7.0"

// TestOutdatedRelease starts nodes of the release outdated and of this version beside one that works with both. The later one is refused.
func TestOutdatedRelease(t *testing.T) {
	beside(t, outdated, func(t *testing.T) {
		const advice = "stop all nodes first"
		s := newEtcd(t)
		old := compile(t, outdated, starter)
		current := compile(t, present, starter)
		s.launch(compile(t, oldest, starter), "bridge")
		first := s.launch(old, "first", "-client")
		s.refuse("node first runs "+outdated, current)
		s.refuse(advice, current, "-client")
		first.terminate()
		s.launch(old, "again").terminate() // the refused nodes have changed nothing

		s.launch(current, "recent")
		s.refuse(advice, old)
		s.refuse(advice, old, "-client")
	})
}
