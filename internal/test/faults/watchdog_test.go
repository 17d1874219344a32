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
	ticks, dog := make(chan time.Time), new(Watchdog)
	stop := dog.Start(ticks, func(stacks string, isStuck bool) {
		if reports = append(reports, isStuck); !strings.Contains(stacks, t.Name()) {
			t.Errorf("the stacks lack the test:\n%s", stacks)
		}
	})
	for i := range 4*Patience + 2 {
		if i < 2*Patience {
			dog.Beats.Add(1)
		}
		ticks <- time.Time{}
	}
	if stop(); !slices.Equal(reports, []bool{false, true}) {
		t.Errorf("the reports are %v, want one for a standstill and one for a stuck test", reports)
	}
}
