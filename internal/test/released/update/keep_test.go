//go:build slow && unix

package update

import (
	"fmt"
	"testing"
)

// TestKeptErrorsBesideRelease checks that nodes of v0.6.0 report neither a rollback nor a success for an error that has kept its changes:
// as its caller, and as the next owner of its actor.
func TestKeptErrorsBesideRelease(t *testing.T) {
	const version = "v0.6.0"
	beside(t, version, func(t *testing.T) {
		old := compile(t, version, throttle)
		current := compile(t, present, throttle)
		s := newEtcd(t)
		owner := s.launch(current, "owner")
		oldCaller := s.launch(old, "old-caller", "-client")
		caller := s.launch(current, "caller", "-client")
		want := func(from *process, call, result string) {
			t.Helper()
			fmt.Fprintln(from.stdin, call)
			if got := from.next(); got != result {
				t.Errorf("%s, %s: got %q, want %q", from.name, call, got, result)
			}
		}

		want(oldCaller, "alone a", "unavailable MaybeExecuted 1")
		want(caller, "alone a", "unavailable Kept 1")
		want(oldCaller, "nested b", "failed_precondition NotCommitted 1")
		want(caller, "nested b", "unavailable Kept 2")

		next := s.launch(old, "next")
		owner.terminate()
		want(oldCaller, "alone b", "unavailable MaybeExecuted 2")
		want(caller, "alone a", "unavailable MaybeExecuted 2")
		want(caller, "nested b", "unavailable MaybeExecuted 2")
		next.terminate()
	})
}
