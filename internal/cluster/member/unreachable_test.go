package member

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"
	"testing/synctest"

	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/metadata"
)

// testMembers contains members with random sessions, and a simulated network.
type testMembers struct {
	members table
	ring    ring
	hosts   []string // the oldest first
	// fails reports whether a node cannot dial another one.
	fails func(from, to string) bool
}

func newTestMembers(seed uint64, hosts, clients int) *testMembers {
	random := rand.New(rand.NewPCG(seed, 1))
	s := &testMembers{fails: func(string, string) bool { return false }}
	for i := range hosts + clients {
		m := &Member{Session: fmt.Sprintf("%016x", random.Uint64()), Name: fmt.Sprint("n", i), Created: int64(i + 1), Modified: int64(i + 1), ClientOnly: i >= hosts}
		s.members.set(m.Session, m)
		s.ring.members = &s.members
		s.ring.set(m.Session, m)
		if i < hosts {
			s.hosts = append(s.hosts, m.Session)
		}
	}
	return s
}

// unreachable returns the numbers of the unreachable hosts, after all members have reported their failures.
func (s *testMembers) unreachable() []int {
	reports := make(map[string]storedReport)
	for m := range s.members.all() {
		session := m.Session
		r := make(Report)
		for _, other := range s.ring.watchedBy(session) {
			if s.fails(session, other) {
				linked := slices.Contains(s.ring.watchedBy(other), session) && !s.fails(other, session)
				r[other] = Unreached{Reason: "test", Linked: linked}
			}
		}
		if len(r) > 0 {
			reports[session] = storedReport{Report: r}
		}
	}
	found := findUnreachable(s.ring, &s.members, reports)
	var out []int
	for i, host := range s.hosts {
		if _, ok := found[host]; ok {
			out = append(out, i)
		}
	}
	if len(out) != len(found) {
		panic("somebody else than a host is unreachable")
	}
	return out
}

// isolate disconnects the given hosts from all members, including each other.
func (s *testMembers) isolate(hosts ...int) {
	cut := func(session string) bool {
		return slices.ContainsFunc(hosts, func(i int) bool { return s.hosts[i] == session })
	}
	s.fails = func(from, to string) bool { return cut(from) || cut(to) }
}

// all calls test for many random rings.
func all(t *testing.T, hosts, clients int, test func(t *testing.T, s *testMembers)) {
	t.Helper()
	for seed := range uint64(50) {
		test(t, newTestMembers(seed, hosts, clients))
	}
}

func TestEveryHostIsWatched(t *testing.T) {
	for hosts := range 20 {
		for clients := range 5 {
			all(t, hosts, clients, func(t *testing.T, s *testMembers) {
				load := make(map[string]int)
				for _, host := range s.hosts {
					watchers := s.ring.watchersOf(host)
					if want := min(watchersPerMember, hosts+clients-1); len(watchers) != want || slices.Contains(watchers, host) {
						t.Fatalf("%d hosts, %d clients: %d watchers, want %d", hosts, clients, len(watchers), want)
					}
					for _, w := range watchers {
						load[w]++
						if !slices.Contains(s.ring.watchedBy(w), host) {
							t.Fatal("a watcher does not know whom it watches")
						}
					}
				}
				for session, n := range load {
					if n > 2*watchersPerMember || n != len(s.ring.watchedBy(session)) {
						t.Fatalf("%d hosts, %d clients: one watches %d", hosts, clients, n)
					}
				}
			})
		}
	}
}

// TestArcsHoldWhatMatters checks that a joining host usually changes the watched members of another host only if it is
// in the arcs of that host.
func TestArcsHoldWhatMatters(t *testing.T) {
	changed := 0
	missed := 0
	mattered := 0
	all(t, 300, 0, func(_ *testing.T, s *testMembers) {
		joined := &Member{Session: "joined" + s.hosts[0]}
		before := make(map[string][]string)
		near := make(map[string]arcs)
		for _, host := range s.hosts {
			before[host], near[host] = s.ring.watchedBy(host), s.ring.arcsOf(host)
		}
		s.members.set(joined.Session, joined)
		s.ring.set(joined.Session, joined)
		for _, host := range s.hosts {
			a := near[host]
			matters := a.have(joined.Session)
			if matters {
				mattered++
			}
			if !slices.Equal(before[host], s.ring.watchedBy(host)) {
				changed++
				if !matters {
					missed++
				}
			}
		}
	})
	if changed < 100 || missed*100 > changed || mattered > 10*changed {
		t.Errorf("of %d changes %d were missed, and %d members were asked", changed, missed, mattered)
	}
}

func TestAnIsolatedNodeIsUnreachable(t *testing.T) {
	for _, hosts := range []int{2, 3, 4, 5, 8, 50} {
		for _, clients := range []int{0, 2} {
			all(t, hosts, clients, func(t *testing.T, s *testMembers) {
				// Of two hosts, the younger one is excluded, unless a third member can tell which one has the fault.
				last := hosts - 1
				s.isolate(last)
				if got := s.unreachable(); !slices.Equal(got, []int{last}) {
					t.Fatalf("%d hosts, %d clients: unreachable are %v", hosts, clients, got)
				}
				if hosts > 2 || clients > 0 {
					s.isolate(0)
					if got := s.unreachable(); !slices.Equal(got, []int{0}) {
						t.Fatalf("%d hosts, %d clients: unreachable are %v, want the oldest", hosts, clients, got)
					}
				}
			})
		}
	}
}

// TestANodeThatNobodyCanDial checks that a node is excluded if others cannot dial it, even if it can dial them.
func TestANodeThatNobodyCanDial(t *testing.T) {
	for _, hosts := range []int{3, 4, 7, 30} {
		all(t, hosts, 0, func(t *testing.T, s *testMembers) {
			s.fails = func(_, to string) bool { return to == s.hosts[1] }
			if got := s.unreachable(); !slices.Equal(got, []int{1}) {
				t.Fatalf("%d hosts: unreachable are %v", hosts, got)
			}
		})
	}
}

// TestANodeThatCanDialNobody checks that a node with a fault in its own network does not exclude others.
func TestANodeThatCanDialNobody(t *testing.T) {
	for _, hosts := range []int{2, 3, 4, 7, 30} {
		all(t, hosts, 0, func(t *testing.T, s *testMembers) {
			s.fails = func(from, _ string) bool { return from == s.hosts[0] }
			got := s.unreachable()
			linked := slices.ContainsFunc(s.ring.watchedBy(s.hosts[0]), func(host string) bool {
				return slices.Contains(s.ring.watchedBy(host), s.hosts[0])
			})
			switch {
			case hosts == 2: // no other member can tell which of the two has the fault
			case linked && len(got) != 0: // another host has dialed it
				t.Fatalf("%d hosts: unreachable are %v", hosts, got)
			case !linked && !slices.Equal(got, []int{0}):
				t.Fatalf("%d hosts: unreachable are %v, want the one that reaches nobody", hosts, got)
			}
		})
	}
}

func TestOneBrokenLinkChangesNothing(t *testing.T) {
	for _, hosts := range []int{3, 4, 9} {
		all(t, hosts, 0, func(t *testing.T, s *testMembers) {
			a := s.hosts[0]
			b := s.hosts[1]
			s.fails = func(from, to string) bool { return (from == a && to == b) || (from == b && to == a) }
			if got := s.unreachable(); len(got) != 0 {
				t.Fatalf("%d hosts: unreachable are %v", hosts, got)
			}
		})
	}
}

// TestASplitLeavesOnePart partitions the network. The larger part must continue, or of equal parts in a small cluster
// the part with the oldest member. In large clusters, not every pair is watched.
func TestASplitLeavesOnePart(t *testing.T) {
	for _, c := range []struct{ hosts, other, lost int }{
		{4, 2, 0}, {5, 2, 0}, {5, 3, 0}, {6, 3, 0}, {7, 3, 0}, {8, 4, 1}, {20, 10, 3}, {200, 100, 12},
	} {
		all(t, c.hosts, 0, func(t *testing.T, s *testMembers) {
			side := make(map[string]bool) // the youngest hosts
			for _, host := range s.hosts[c.hosts-c.other:] {
				side[host] = true
			}
			s.fails = func(from, to string) bool { return side[from] != side[to] }
			got := s.unreachable()
			loser := 2*c.other <= c.hosts
			if c.hosts > 7 && 2*c.other == c.hosts {
				loser = !side[s.hosts[slices.IndexFunc(s.hosts, func(h string) bool { return !slices.Contains(got, slices.Index(s.hosts, h)) })]]
			}
			kept := 0
			for i, host := range s.hosts {
				if !slices.Contains(got, i) {
					if side[host] == loser {
						t.Fatalf("%d of %d: a host of the wrong part stays: %v", c.other, c.hosts, got)
					}
					kept++
				}
			}
			// In a large cluster, all neighbours of a few hosts may be in the other part.
			if want := max(c.other, c.hosts-c.other) - c.lost; kept < want {
				t.Fatalf("%d of %d: %d stay, want %d: %v", c.other, c.hosts, kept, want, got)
			}
		})
	}
}

func TestNeverEverybody(t *testing.T) {
	for hosts := 1; hosts < 10; hosts++ {
		for clients := range 4 {
			all(t, hosts, clients, func(t *testing.T, s *testMembers) {
				s.fails = func(string, string) bool { return true }
				if got := s.unreachable(); len(got) != hosts-1 || slices.Contains(got, 0) {
					t.Fatalf("%d hosts, %d clients: unreachable are %v", hosts, clients, got)
				}
				random := rand.New(rand.NewPCG(uint64(hosts), uint64(clients)))
				s.fails = func(string, string) bool { return random.IntN(2) == 0 }
				if got := s.unreachable(); len(got) >= hosts {
					t.Fatalf("%d hosts, %d clients: all are unreachable", hosts, clients)
				}
			})
		}
	}
}

// TestRefusalsAreNoVotesUntilTheMemberObjects checks refusals of a member. If it writes its record again, it is alive,
// and the older refusals make it unreachable. Newer refusals mean that the process is dead.
func TestRefusalsAreNoVotesUntilTheMemberObjects(t *testing.T) {
	s := newTestMembers(1, 4, 0)
	suspect := s.hosts[2]
	reports := make(map[string]storedReport)
	for _, w := range s.ring.watchersOf(suspect) {
		reports[w] = storedReport{Report: Report{suspect: {Refused: true, Record: s.members.get(suspect).Modified}}}
	}
	if got := findUnreachable(s.ring, &s.members, reports); len(got) != 0 {
		t.Errorf("before: %v", got)
	}
	m := s.members.get(suspect)
	m.Modified += 100
	if got := findUnreachable(s.ring, &s.members, reports); len(got) != 1 || got[suspect] == "" {
		t.Errorf("after: %v", got)
	}
}

// TestViewEvaluatesReports checks that the view marks unreachable members, and removes the mark when they are reachable
// again.
func TestViewEvaluatesReports(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		w := newFaultyStore(t)
		nodes := []*Session{join(t, w, nil), join(t, w, nil), join(t, w, nil), join(t, w, nil)}
		v := newView(t, w)
		synctest.Wait()
		generation := v.Generation()
		cut := nodes[2]
		for _, n := range nodes {
			if n != cut {
				report(t, w, n, Report{cut.ID(): {Reason: "no answer"}})
			}
		}
		pass(2 * gatherReports)
		m, _ := v.Get(cut.ID())
		if m.Unreachable == "" || v.Generation() != generation+1 {
			t.Fatalf("unreachable: %q, after %d changes", m.Unreachable, v.Generation()-generation)
		}
		late := newView(t, w) // knows the unreachable member from the beginning
		if got := slices.Collect(maps.Keys(late.Snapshot().unreachable)); !slices.Equal(got, []string{cut.ID()}) {
			t.Errorf("a new view: %v", got)
		}
		if err := cut.Update(t.Context(), func(m *Member) { m.Gateway = "x" }); err != nil {
			t.Fatal(err)
		}
		synctest.Wait()
		if m, _ := v.Get(cut.ID()); m.Unreachable == "" || m.Gateway != "x" {
			t.Errorf("after an update: %+v", m)
		}
		for _, n := range nodes[:2] {
			gone := metadata.Delete(testSpace(t).Report(n.ID()))
			if _, err := w.Commit(t.Context(), metadata.Txn{Then: []metadata.Op{gone}}); err != nil {
				t.Fatal(err)
			}
		}
		pass(2 * gatherReports)
		if m, _ := v.Get(cut.ID()); m.Unreachable != "" {
			t.Errorf("still unreachable: %s", m.Unreachable)
		}
	})
}

// BenchmarkFindUnreachable measures the cost of one changed report for each node of a large cluster.
func BenchmarkFindUnreachable(b *testing.B) {
	for name, isolated := range map[string]int{"one": 1, "half": 500} {
		b.Run(name, func(b *testing.B) {
			s := newTestMembers(1, 1000, 0)
			reports := make(map[string]storedReport)
			for _, cut := range s.hosts[1000-isolated:] {
				for _, w := range s.ring.watchersOf(cut) {
					if reports[w].Report == nil {
						reports[w] = storedReport{Report: make(Report)}
					}
					reports[w].Report[cut] = Unreached{Reason: "test"}
				}
			}
			b.ResetTimer()
			for range b.N {
				findUnreachable(s.ring, &s.members, reports)
			}
		})
	}
}

// TestACommonFaultOfDialingTakesNobodyOut checks the case that all certificates expire at once, so that no member can
// dial another one. Excluding members does not help as long as they can communicate.
func TestACommonFaultOfDialingTakesNobodyOut(t *testing.T) {
	for _, hosts := range []int{2, 3, 5, 40} {
		s := newTestMembers(1, hosts, 0)
		reports := make(map[string]storedReport)
		for _, host := range s.hosts {
			r := make(Report)
			for _, other := range s.ring.watchedBy(host) {
				r[other] = Unreached{Linked: true, Reason: "expired"}
			}
			reports[host] = storedReport{Report: r}
		}
		if got := findUnreachable(s.ring, &s.members, reports); len(got) != 0 {
			t.Errorf("%d hosts: %d are unreachable", hosts, len(got))
		}
	}
}

// TestRingDependsOnlyOnTheMembers checks that the order of changes does not matter, because all nodes need the same ring.
func TestRingDependsOnlyOnTheMembers(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	var d draft
	var changed ring
	for step := range 1000 {
		m := &Member{Session: fmt.Sprint("s", random.IntN(30)), Created: int64(step), ClientOnly: random.IntN(4) == 0}
		d.changes = nil
		if random.IntN(3) == 0 {
			d.remove(m.Session)
		} else {
			d.set(change{d.members.get(m.Session), m})
		}
		changed.change(d.changes, &d.members)
		fresh := newRing(&d.members)
		if !slices.Equal(changed.clients, fresh.clients) || !slices.EqualFunc(changed.orders[:], fresh.orders[:], slices.Equal) {
			t.Fatalf("step %d: %v, want %v", step, changed, fresh)
		}
	}
}

// TestWatcherOfAnUndialableHostStays checks that only the host behind a firewall is excluded. In a few rings, another host
// watches nobody else, so that all its checks fail.
func TestWatcherOfAnUndialableHostStays(t *testing.T) {
	for seed := range uint64(3000) {
		s := newTestMembers(seed, 9, 0)
		hidden := s.hosts[1]
		reports := make(map[string]storedReport)
		for _, watcher := range s.ring.watchersOf(hidden) {
			isLinked := slices.Contains(s.ring.watchedBy(hidden), watcher)
			reports[watcher] = storedReport{Report: Report{hidden: {Linked: isLinked}}}
		}
		if got := findUnreachable(s.ring, &s.members, reports); len(got) != 1 || got[hidden] == "" {
			t.Errorf("seed %d: %d hosts are unreachable, want only the hidden one", seed, len(got))
		}
	}
}
