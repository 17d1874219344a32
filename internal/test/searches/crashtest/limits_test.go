//go:build slow && unix

package crashtest

import (
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/searches/crashtest/internal/process"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/member"
)

const (
	// usualTTL is for tests in which leases expire. With a shorter one, healthy nodes lose theirs on a busy machine.
	usualTTL = member.DefaultTTL
	// endlessTTL is longer than all timeouts of a test. If such a test passes, nobody has waited for the end of a lease.
	endlessTTL = 10 * time.Minute
)

// machine says whether a test may rely on the speed of the machine.
type machine bool

const anyMachine, quickMachine machine = false, true

// within checks the time of an event on a quick machine. It allows for the load by other tests.
func (m machine) within(t testing.TB, what string, took, limit time.Duration) {
	t.Helper()
	if limit = process.Limit(limit); m == quickMachine && took > limit {
		t.Errorf("%s after %v, want at most %v", what, took, limit)
	}
}

// TestTimeLimits repeats tests of this package, and also checks how soon the cluster recovers in real time.
func TestTimeLimits(t *testing.T) {
	thorough.Only(t, "it needs a quick machine")
	for name, test := range map[string]func(*testing.T, machine){
		"Failover": testFailovers, "RestartOfTheOnlyNode": testRestartOfTheOnlyNode, "RestartWithoutOtherMembers": testRestartWithoutOtherMembers,
		"FullRestart": testFullRestart, "OrphanedShardsAreClaimed": testOrphanedShardsAreClaimed, "StoreRestart": testStoreRestarts,
		"StoppedOwner": testStoppedOwner,
	} {
		t.Run(name, func(t *testing.T) { test(t, quickMachine) })
	}
}
