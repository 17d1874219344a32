//go:build slow && unix

package failpoint

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// protected is a load that violates a guarantee if a protection is removed.
type protected struct {
	protection string
	calls      calls
	// fails is the point at which nodes fail again and again. It is empty if the violation needs no failure. With
	// stop, the nodes stop there, and continue after others have taken over.
	fails string
	stop  bool
	// repeats is the fraction of requests that arrive twice.
	repeats float64
	// groupSize and rows are passed to the load.
	groupSize, rows int
	// says matches the audit's report of the violation.
	says string
}

const (
	twice = `has the entry .* [2-9] times`
	lost  = `where \d+ (was|were) acknowledged|lacks the entry`
)

var protections = []protected{
	{protection: noReplies, calls: calls{(*load).enterOnce}, fails: "ack.before", says: twice},
	{protection: noKeys, calls: calls{(*load).enter}, fails: "ack.before", says: twice},
	{protection: noOutbox, calls: calls{(*load).post}, fails: "posted.after", says: lost},
	{protection: noInbox, calls: calls{(*load).noteUnderKey}, fails: "handled.before", says: lost},
	{protection: noAtomicity, calls: calls{(*load).chain}, fails: "transaction.sent", says: `took effect \[`},
	{protection: noChecks, calls: calls{(*load).atomically, (*load).look}, rows: 3, says: `view shows`},
	{protection: noRelying, calls: calls{(*load).atomically}, rows: 16, says: `took effect \[`},
	{protection: noDecision, calls: calls{(*load).chain}, groupSize: 1, rows: 1, says: lost},
	{protection: noAdvance, calls: calls{(*load).alarm}, fails: "timer.after", says: twice},
	{protection: noAgenda, calls: calls{(*load).post}, fails: "posted.after", says: lost},
	{protection: noFence, calls: calls{(*load).enter}, fails: "commit.before", stop: true, groupSize: 100, rows: 16, says: lost},
	{protection: noWaiting, calls: calls{(*load).enter}, fails: "reply.after", says: lost},
	{protection: noWatermark, calls: calls{(*load).enterOnce}, says: `is deleted, because`},
	{protection: noRecognised, calls: calls{(*load).enterLoosely}, repeats: 0.5, says: twice},
}

// TestProtections removes one protection of the runtime after the other, and checks that the audit finds a violation
// each time. With -failpoint.controls it also makes the same failures with all protections in place. TestEveryPoint
// covers that, too.
func TestProtections(t *testing.T) {
	thorough.Only(t, "causing a violation of each guarantee takes minutes")
	etcd := startEtcd(t)
	for _, p := range protections {
		t.Run(p.protection, func(t *testing.T) {
			t.Parallel()
			t.Run("without", func(t *testing.T) { p.without(t, etcd) })
			if *controls {
				t.Run("with", func(t *testing.T) { p.with(t, etcd) })
			}
		})
	}
}

// rounds limits the attempts to cause a violation, because not every failure causes one.
const rounds = 10

func (p protected) without(t *testing.T, etcd string) {
	c := p.cluster(t, etcd, p.protection)
	says := regexp.MustCompile(p.says)
	for round := range rounds {
		found := p.round(c, fmt.Sprint("round-", round), time.Second)
		if i := slices.IndexFunc(found, says.MatchString); i >= 0 {
			t.Logf("the audit noticed the missing protection in round %d: %s", round, found[i])
			return
		}
		t.Logf("round %d did not show the missing protection; the audit found %q", round, found[:min(3, len(found))])
	}
	t.Errorf("the audit did not notice the missing protection: no complaint matches %q", says)
}

func (p protected) with(t *testing.T, etcd string) {
	for _, complaint := range p.round(p.cluster(t, etcd, ""), "round", auditTimeout) {
		t.Error(complaint)
	}
}

func (p protected) cluster(t *testing.T, etcd, without string) *cluster {
	s := settings{Cluster: fmt.Sprintf("%s-%t", p.protection, without == ""), Etcd: etcd, TTL: 5 * time.Second, Repeats: p.repeats, Without: without}
	return startCluster(t, 2, s)
}

// round makes failures under load and returns the complaints of the audit.
func (p protected) round(c *cluster, name string, within time.Duration) []string {
	c.t.Helper()
	const callers, calls = 6, 200
	l := begin(c, name, callers, 0, cmp.Or(p.groupSize, 40), cmp.Or(p.rows, 2), p.calls)
	if at, known := pointNamed(p.fails); known {
		aims := make([]aim, 2)
		for i := range aims {
			aims[i] = at.aim(c.random.Rand)
			aims[i].stop = p.stop
		}
		c.fail(newDeck(aims))
	}
	c.until("the load has made enough calls", func() bool { return l.next.Load() >= calls })
	l.end()
	return l.audit(within)
}
