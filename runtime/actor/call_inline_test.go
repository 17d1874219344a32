package actor

import (
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/mono"
)

// quickPolicy returns the policy of a method whose latest turns were all fast.
func quickPolicy(t *testing.T, limit int32) (*inlinePolicy, mono.Time) {
	t.Helper()
	now := mono.Now()
	p := &inlinePolicy{limit: limit}
	for range quickTurns {
		if p.begin(now) {
			t.Fatal("the handler runs inline before enough fast turns")
		}
		p.observe(now, now.Add(quickTurn))
	}
	return p, now
}

// TestOnlyQuickHandlersRunInline checks that callers run a handler themselves only while its turns are fast.
func TestOnlyQuickHandlersRunInline(t *testing.T) {
	p, now := quickPolicy(t, 1)
	if !p.begin(now) {
		t.Fatal("the fast handler does not run inline")
	}
	p.end()
	p.observe(now, now.Add(quickTurn+1))
	if p.begin(now) {
		t.Error("the handler runs inline although its latest turn was slow")
	}
}

// TestNoInlineRunBesideOverdueRun checks that no caller runs a handler while an inline run of this handler takes too
// long.
func TestNoInlineRunBesideOverdueRun(t *testing.T) {
	p, now := quickPolicy(t, 3)
	if !p.begin(now) || !p.begin(now.Add(overdueAttempt)) {
		t.Fatal("two callers cannot run the fast handler at the same time")
	}
	if p.begin(now.Add(overdueAttempt + 1)) {
		t.Error("the handler runs inline while another inline run is overdue")
	}
	if !p.begin(now) {
		t.Error("a refused inline run was counted as running")
	}
	if p.begin(now) {
		t.Error("more inline runs than the limit")
	}
	for range 3 {
		p.end()
	}
	if !p.begin(now.Add(time.Hour)) {
		t.Error("the handler does not run inline after the overdue run has ended")
	}
}

// TestSuspensionDoubles checks that inline runs of a handler stop for twice as long after each hanging run.
func TestSuspensionDoubles(t *testing.T) {
	p, now := quickPolicy(t, 1)
	hang := func(want time.Duration) {
		t.Helper()
		began := now
		now = now.Add(time.Minute)
		p.observe(began, now)
		p.suspend(began, now)
		p.suspend(began.Add(1), now.Add(1)) // another caller was blocked at the same time
		for _, c := range []struct {
			after time.Duration
			runs  bool
		}{{want - 1, false}, {want, true}} {
			at := now.Add(c.after)
			for range 2 * quickTurns {
				p.observe(at, at)
			}
			if p.isQuick() != c.runs {
				t.Errorf("the handler runs inline %v after it hung: %v, want %v", c.after, p.isQuick(), c.runs)
			}
		}
		now = now.Add(want)
	}
	for want := firstSuspension; want < maxSuspension; want *= 2 {
		hang(want)
	}
	hang(maxSuspension)
	hang(maxSuspension)
	now = now.Add(maxSuspension)
	hang(firstSuspension)
}
