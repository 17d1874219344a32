//go:build slow && linux

package standby

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/member"
)

// longLease outlasts each outage. With the default lease, nodes suspend themselves at about the time at which their first commits
// time out, which would hide what they do next.
const longLease = time.Minute

// TestFailoverAfterCancelledWaits makes commits visible that the standby does not have, and then promotes the standby. The nodes
// search for the outcomes of these commits, and must not take them for stored.
func TestFailoverAfterCancelledWaits(t *testing.T) {
	c := startCluster(t, buildBank(t), 2, longLease)
	run(c, seed.For(t), fault{standby: killed, events: []event{cancelledWaits()}, failsOver: true})
}

// TestStandbyCampaign causes each sort of fault, in a random order and in random combinations.
func TestStandbyCampaign(t *testing.T) {
	thorough.Only(t, "its outages take minutes")
	program := buildBank(t)
	for round := range thorough.Rounds(1, 1) {
		for _, lease := range []time.Duration{member.DefaultTTL, longLease} {
			t.Run(fmt.Sprintf("round=%d,lease=%v", round, lease), func(t *testing.T) {
				random := seed.For(t)
				run(startCluster(t, program, 3, lease), random, drawFaults(random)...)
			})
		}
	}
}

// run causes faults under load. The bank must serve before and after each of them, and pass the audit at the end.
func run(c *cluster, random seed.Random, faults ...fault) {
	l := startLoad(c, random.Uint64())
	for i, f := range faults {
		c.t.Logf("FAULT %d of %d, at %s after %d answers: %v", i+1, len(faults), time.Now().Format(time.TimeOnly), l.answered(), f)
		c.suffer(f, random)
		ended := time.Now()
		l.awaitService()
		c.t.Logf("the bank serves again after %v", time.Since(ended).Round(time.Millisecond))
		if c.t.Failed() {
			break
		}
	}
	l.audit()
}

// drawFaults returns the faults of a campaign. Each event of an outage comes once before a failover, which shows what was lost, and
// once before the standby's return, after which the nodes have to go on with the commits that were in doubt.
func drawFaults(random seed.Random) []fault {
	faults := []fault{
		{standby: healthy, events: []event{cancelledWaits()}},
		{standby: healthy, events: []event{killedConnections()}},
		{standby: healthy, failsOver: true},
		{standby: frozen, events: []event{shortDelay()}},
	}

	// Timeouts are never the second event, because the commits of a killed node wait without one.
	seconds := []event{cancelledWaits(), killedConnections(), restartedPrimary(), killedNode(), restartedNode()}
	for _, first := range slices.Concat(seconds, []event{timeouts()}) {
		// A frozen standby later receives what its socket has buffered, so only a killed one is sure to lack commits.
		lossy := fault{standby: killed, events: []event{first}, failsOver: true}
		other := fault{standby: killed, events: []event{first}}
		if random.IntN(2) == 0 {
			other.standby = frozen
		}
		for _, f := range []fault{lossy, other} {
			if random.IntN(2) == 0 {
				f.events = append(f.events, seconds[random.IntN(len(seconds))])
			}
			faults = append(faults, f)
		}
	}

	random.Shuffle(len(faults), func(i, j int) { faults[i], faults[j] = faults[j], faults[i] })
	return faults
}
