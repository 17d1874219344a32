package faults

import (
	"slices"
	"strings"
	"testing"
	"time"
)

// TestWatchdogReportsStandstill checks that the watchdog is silent while the time passes, and then reports twice.
func TestWatchdogReportsStandstill(t *testing.T) {
	var reports []bool
	ticks := make(chan time.Time)
	dog := new(Watchdog)
	stop := dog.Start(ticks, func(stacks string, isStuck bool) {
		reports = append(reports, isStuck)
		if !strings.Contains(stacks, t.Name()) {
			t.Errorf("the stacks lack the test:\n%s", stacks)
		}
	})
	for i := range 4*Patience + 2 {
		if i < 2*Patience {
			dog.Beats.Add(1)
		}
		ticks <- time.Time{}
	}
	stop()
	if !slices.Equal(reports, []bool{false, true}) {
		t.Errorf("the reports are %v, want one for a standstill and one for a stuck test", reports)
	}
}
