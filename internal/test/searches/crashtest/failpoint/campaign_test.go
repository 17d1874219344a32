//go:build slow && unix

package failpoint

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

func (p point) aim(rnd *rand.Rand) aim { return aim{point: p.name, hit: 1 + rnd.IntN(p.within)} }

// stores is the number of stores that eachStore tests.
const stores = 2

// eachStore runs a test on PostgreSQL and on etcd.
func eachStore(t *testing.T, test func(t *testing.T, part int, s settings)) {
	t.Run("PostgreSQL", func(t *testing.T) {
		thorough.Only(t, "a second store doubles the time")
		test(t, 1, settings{Postgres: pgtest.New(t, "fsync = off\n").Conn})
	})
	t.Run("etcd", func(t *testing.T) { test(t, 0, settings{Etcd: startEtcd(t)}) })
}

// fewPoints is the number of points that are tested unless everything runs.
const fewPoints = 6

// TestEveryPoint makes nodes fail once at each point while they are called. Then it checks the guarantees. Each store
// gets a random half of the points.
func TestEveryPoint(t *testing.T) {
	rnd := seed.For(t).Rand
	order := rnd.Perm(len(points))
	if !thorough.On() {
		order = order[:stores*fewPoints]
	}
	eachStore(t, func(t *testing.T, part int, s settings) {
		var aims, last []aim
		for n, i := range order {
			if n%stores != part {
				continue
			}
			if a := points[i].aim(rnd); strings.HasPrefix(a.point, "answer.") {
				last = append(last, a) // the node that sends the inquiry must run for a second first
			} else {
				aims = append(aims, a)
			}
		}
		s.Cluster = "every"
		s.TTL = 5 * time.Second
		s.Repeats = 0.02
		failAt(t, s, append(aims, last...))
	})
}

// TestSamePoint lets each node fail before it removes its first delivered message. So the same messages meet many crashes, and the deck pauses.
func TestSamePoint(t *testing.T) {
	thorough.Only(t, "it takes half a minute")
	s := settings{Cluster: "same", Postgres: pgtest.New(t, "fsync = off\n").Conn, TTL: 5 * time.Second}
	failAt(t, s, slices.Repeat([]aim{{point: "removed.before", hit: 1}}, 40))
}

// failAt makes nodes fail at each of the aims, and checks the guarantees.
func failAt(t *testing.T, s settings, aims []aim) {
	c := startCluster(t, 3, s)
	d := newDeck(slices.Clone(aims))
	began := time.Now()
	for round := 0; len(d.aims) > 0 && !t.Failed(); round++ { // a pause ends a round
		l := begin(c, fmt.Sprint("every-", round), 6, 3, 40, 2, everything)
		c.fail(d)
		t.Logf("%d failures in %v: %v", len(d.log), time.Since(began), d)
		l.end()
		for _, w := range l.audit(auditTimeout) {
			t.Error(w)
		}
		compareCopies(t, s)
		t.Logf("%d calls; audited after %v", l.next.Load(), time.Since(began))
	}
	for _, a := range aims {
		if d.done[a.point] == 0 {
			t.Errorf("no node reached the point %s, so no failure was tested there", a.point)
		}
	}
}

// compareCopies checks that the table of sql_copy equals the actors.
func compareCopies(t *testing.T, s settings) {
	if s.Postgres != "" && s.Without == "" {
		db := pgtest.Connect(t, s.Postgres)
		defer db.Close(t.Context())
		db.CompareCopies(cajunpg.Schema(s.Cluster), 1)
	}
}

// TestLongCampaign makes nodes fail at random points until it has made -failpoint.kills failures, half of them with
// each store. Without the flag, CAJUN_ROUNDS decides.
func TestLongCampaign(t *testing.T) {
	failures := cmp.Or(*kills, 50*(thorough.Rounds(1, 1)-1))
	if failures == 0 {
		t.Skip("a long campaign needs the flags -failpoint.kills 500 -timeout 0")
	}
	rnd := seed.For(t).Rand
	chosen := points
	if *only != "" {
		chosen = nil
		for name := range strings.SplitSeq(*only, ",") {
			p, known := pointNamed(name)
			if !known {
				t.Fatalf("there is no point %q", name)
			}
			chosen = append(chosen, p)
		}
	}
	eachStore(t, func(t *testing.T, _ int, s settings) {
		s.Cluster, s.TTL, s.Repeats, s.Without = "long", 5*time.Second, 0.02, *lacking
		failAtRandom(t, rnd, chosen, failures/stores, s)
	})
}

// failAtRandom makes nodes fail at random points, and checks the guarantees after each 25 failures.
func failAtRandom(t *testing.T, rnd *rand.Rand, chosen []point, kills int, s settings) {
	const inRound = 25
	c := startCluster(t, 3, s)
	done := make(map[string]int)
	missed := make(map[string]int)
	calls := int64(0)
	for round, total := 0, 0; total < kills && !t.Failed(); round++ {
		var aims []aim
		for range inRound {
			a := chosen[rnd.IntN(len(chosen))].aim(rnd)
			a.stop = rnd.IntN(20) == 0 && !strings.HasPrefix(a.point, "claim") && !strings.HasPrefix(a.point, "seal")
			aims = append(aims, a)
		}
		l := begin(c, fmt.Sprint("round-", round), 6, 3, 40, 2, everything)
		d := newDeck(aims)
		c.fail(d)
		l.end()
		for _, w := range l.audit(auditTimeout) {
			t.Errorf("round %d: %s", round, w)
		}
		compareCopies(t, s)
		if t.Failed() {
			t.Logf("the failures of round %d: %v", round, d)
		}
		for name, n := range d.done {
			done[name] += n
			total += n
		}
		for name, n := range d.misses {
			missed[name] += n
		}
		calls += l.next.Load()
		t.Logf("round %d: %d failures so far, %d calls", round, total, calls)
	}
	for _, name := range slices.Sorted(maps.Keys(done)) {
		t.Logf("%-20s %d", name, done[name])
	}
	t.Logf("points that were not reached in time: %v", missed)
}
