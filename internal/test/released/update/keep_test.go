//go:build slow && unix

package update

import (
	"fmt"
	"testing"

	"github.com/cajun-go/cajun/internal/test/released"
)

// TestKeptErrorsChangeHands lets the newest release get the kept errors of this version: as their caller, and as the next owner of their actor.
func TestKeptErrorsChangeHands(t *testing.T) {
	version := released.Newest(t).Version
	beside(t, version, func(t *testing.T) {
		old := compile(t, version, throttle)
		current := compile(t, present, throttle)
		s := newEtcd(t).keepVersion()
		owner := s.launch(current, "owner")
		oldCaller := s.launch(old, "old-caller", "-client")
		caller := s.launch(current, "caller", "-client")

		wantResult(oldCaller, "alone a", "unavailable Kept 1")
		wantResult(oldCaller, "nested b", "unavailable Kept 2")

		next := s.launch(old, "next")
		owner.terminate()
		wantResult(caller, "alone a", "unavailable Kept 2")
		wantResult(caller, "nested b", "unavailable Kept 2")
		wantResult(caller, "nested c", "unavailable Kept 3")
		next.terminate()
	})
}

// wantResult lets a client of the program throttle make a call.
func wantResult(from *process, call, result string) {
	from.t.Helper()
	fmt.Fprintln(from.stdin, call)
	if got := from.next(); got != result {
		from.t.Errorf("%s, %s: got %q, want %q", from.name, call, got, result)
	}
}
