//go:build slow

package harness

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/sleep"
)

// take runs this test binary as a supervised child process.
func take(t *testing.T, behaviour string, tell func(string)) *Supervisor {
	t.Helper()
	s, err := Supervise(t.Context(), "test", tell, behaviour)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Cancel)
	return s
}

func ready(t *testing.T, s *Supervisor) string {
	t.Helper()
	name, err := s.AwaitReady(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return name
}

// wantExits checks the number of children that ended without a kill, and how many of them have crashed.
func wantExits(t *testing.T, s *Supervisor, unexpected, crashed int) {
	t.Helper()
	if u, c := (Group{s}).Exits(); u != unexpected || c != crashed {
		t.Errorf("%d children ended without a kill, %d crashed; want %d and %d", u, c, unexpected, crashed)
	}
}

func TestKilledChildrenAreRestarted(t *testing.T) {
	lines := make(chan string, 100)
	s := take(t, "supervised", func(line string) { lines <- line })
	names := make(map[string]bool)
	for range 3 {
		name := ready(t, s)
		if !strings.HasPrefix(name, "I am ") || names[name] {
			t.Fatalf("%q is not a new child process", name)
		}
		names[name] = true
		if line := <-lines; line != "and more" {
			t.Errorf("the child printed %q", line)
		}
		before := s.process()
		if done, err := s.Kill(); !done || err != nil {
			t.Fatalf("killed: %t, %v", done, err)
		}
		for deadline := time.Now().Add(readyTimeout); s.process() == before; {
			if time.Now().After(deadline) {
				t.Fatal("the killed child was not restarted")
			}
			sleep.For(t.Context(), time.Millisecond)
		}
	}
	ready(t, s)
	if err := s.Finish(t.Context()); err != nil {
		t.Errorf("finish returned %v", err)
	}
	wantExits(t, s, 0, 0)
	if done, err := s.Kill(); done || err != nil {
		t.Errorf("kill after the end returned %t, %v", done, err)
	}
}

// TestFailedStartsAreLimited checks that the supervisor gives up after too many failed starts.
func TestFailedStartsAreLimited(t *testing.T) {
	t.Parallel()
	s := take(t, "bad", nil)
	if _, err := s.AwaitReady(t.Context()); err == nil || !strings.Contains(err.Error(), "does not start again") {
		t.Errorf("the error is %v", err)
	}
	if err := s.Finish(t.Context()); err == nil {
		t.Error("finish returned no error")
	}
	wantExits(t, s, maxFailedStarts+1, 0)
}

// TestCrashesAreCounted checks that only panics and signals count as crashes.
func TestCrashesAreCounted(t *testing.T) {
	t.Parallel()
	for behaviour, want := range map[string]int{"crashing": maxFailedStarts + 1, "bad": 0} {
		s := take(t, behaviour, nil)
		_, _ = s.AwaitReady(t.Context())
		wantExits(t, s, maxFailedStarts+1, want)
	}
}

// TestAwaitReadyIsBounded checks the timeout for a child that never becomes ready.
func TestAwaitReadyIsBounded(t *testing.T) {
	s := take(t, "silent", nil)
	ctx, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
	defer cancel()
	if _, err := s.AwaitReady(ctx); err == nil {
		t.Error("the child was ready")
	}
}

// TestNoRestartAfterCancel checks that there is no restart after cancel.
func TestNoRestartAfterCancel(t *testing.T) {
	s := take(t, "supervised", nil)
	ready(t, s)
	p := s.process()
	s.Cancel()
	select {
	case <-p.Ended():
	default:
		t.Error("the child still runs")
	}
	if s.process() != p {
		t.Error("the child was restarted")
	}
}
