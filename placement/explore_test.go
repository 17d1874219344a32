package placement

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/state"
)

// explore tries every interleaving of what a few nodes, the stores and the environment may do. It returns the errors
// that it finds, each with a shortest trace, and the number of states. It stops when it finds the error enough.
func (m model) explore(enough string) (found map[string][]string, states int) {
	type origin struct {
		from int
		name string
	}
	first := m.start()
	index := map[modelState]int{first: 0}
	all := []modelState{first}
	origins := []origin{{-1, ""}}
	back := [][]int32{nil} // predecessors by events with progress
	found = make(map[string][]string)
	report := func(what string, i int, last string) {
		if what == "" || found[what] != nil {
			return
		}
		trace := []string{}
		for ; i > 0; i = origins[i].from {
			trace = append(trace, origins[i].name)
		}
		slices.Reverse(trace)
		if last != "" {
			trace = append(trace, last)
		}
		found[what] = trace
	}
	for i := 0; i < len(all) && found[enough] == nil; i++ {
		report(m.wrong(all[i]), i, "")
		for _, t := range m.next(all[i]) {
			report(t.bad, i, t.name)
			j, known := index[t.to]
			if !known {
				j = len(all)
				index[t.to] = j
				all = append(all, t.to)
				origins = append(origins, origin{i, t.name})
				back = append(back, nil)
			}
			if t.progress {
				back[j] = append(back[j], int32(i))
			}
		}
	}
	// From every state, events with progress must lead to an owner. Exceptions are states without a live member, and
	// states in which the model's limits allow no further claim.
	reaches := make([]bool, len(all))
	var queue []int
	for i, s := range all {
		if good(s) {
			reaches[i], queue = true, append(queue, i)
		}
	}
	for len(queue) > 0 {
		i := queue[0]
		queue = queue[1:]
		for _, j := range back[i] {
			if !reaches[j] {
				reaches[j], queue = true, append(queue, int(j))
			}
		}
	}
	for i, s := range all {
		if found[enough] == nil && !reaches[i] && m.hasMember(s) && max(s.rec.epoch, s.fence.epoch) < maxEpoch-1 {
			report("a shard that nobody ever serves again", i, "")
			break
		}
	}
	return found, len(all)
}

func (m model) hasMember(s modelState) bool {
	for i, n := range s.nodes[:m.bounds.nodes] {
		if n.stage != isGone && !n.suspended && s.member[i] {
			return true
		}
	}
	return false
}

// These bounds together allow every fault.
var (
	movesAndCrashes = bounds{nodes: 3, moves: 2, crashes: 1}
	lostAnswers     = bounds{nodes: 2, moves: 2, crashes: 1, lostAnswers: 1, lostSeals: 1}
	removals        = bounds{nodes: 2, moves: 2, crashes: 1, removals: 1, lostAnswers: 1}
	suspensions     = bounds{nodes: 2, moves: 2, crashes: 1, suspensions: 2, removals: 1}
	restorations    = bounds{nodes: 2, moves: 1, crashes: 1, restorations: 2}
)

func TestModelProtocolHolds(t *testing.T) {
	for name, w := range map[string]bounds{
		"moves and crashes": movesAndCrashes,
		"lost answers":      lostAnswers,
		"removals":          removals,
		"suspensions":       suspensions,
		"restorations":      restorations,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			found, states := model{allRules, w}.explore("")
			t.Logf("%d states", states)
			for what, trace := range found {
				t.Errorf("%s:\n\t%s", what, strings.Join(trace, "\n\t"))
			}
			if states < 1000 {
				t.Errorf("only %d states: the model does not move", states)
			}
		})
	}
}

// TestModelEverySentenceIsNeeded checks that the protocol fails without any of its rules.
func TestModelEverySentenceIsNeeded(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	for _, tc := range []struct {
		name    string
		without protocolRule
		bounds  bounds
		want    string
	}{
		{"a claim compares the record", claimComparesRecord, movesAndCrashes, "a stale read"},
		{"a claim needs the owner's member key to be absent", claimNeedsDeadOwner, movesAndCrashes, "a stale read"},
		{"a released shard whose target is gone may be claimed", claimWhenTargetGone, movesAndCrashes, "a shard that nobody ever serves again"},
		{"a record that names me but that I do not serve is claimed again", claimOwnAgain, lostAnswers, "a shard that nobody ever serves again"},
		{"a seal only raises the fence", sealOnlyRaises, removals, "a commit under an epoch older than a seal"},
		{"the fence names the session", sealNamesSession, restorations, "two committers"},
		{"a refused seal claims above the fence", claimAboveFence, restorations, "a claim refused twice by one fence"},
		{"a commit compares the fence", commitComparesFence, removals, "two committers"},
		{"a shard whose record does not name me is dropped", dropWhenUnnamed, restorations, "a node that serves for ever what it has lost"},
		{"resuming needs the member key", resumeNeedsMemberKey, suspensions, "a stale read"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			t.Parallel()
			found, states := model{tc.without, tc.bounds}.explore(tc.want)
			trace, ok := found[tc.want]
			if !ok {
				t.Fatalf("without it, %d states show no %q, but %v", states, tc.want, found)
			}
			t.Logf("without it, %s:\n\t%s", tc.want, strings.Join(trace, "\n\t"))
		})
	}
}

// TestModelClaimsAsTheManagerDoes checks that the model and the code have the same conditions for a claim.
func TestModelClaimsAsTheManagerDoes(t *testing.T) {
	space, err := metadata.NewSpace("test")
	if err != nil {
		t.Fatal(err)
	}
	session := func(i int8) string {
		if i == nobody {
			return ""
		}
		return fmt.Sprintf("n%d", i)
	}
	records := []modelRecord{{owner: nobody, target: nobody}}
	for owner := range int8(maxNodes) {
		records = append(records, modelRecord{owner, 1, Open, nobody}, modelRecord{owner, 1, Released, nobody})
		for target := range int8(maxNodes) {
			records = append(records, modelRecord{owner, 1, Draining, target}, modelRecord{owner, 1, Released, target})
		}
	}
	m := model{allRules, bounds{nodes: maxNodes}}
	for _, rec := range records {
		for members := range 1 << maxNodes {
			s := m.start()
			s.rec = rec
			keys := map[string]bool{}
			for i := range maxNodes {
				s.member[i] = members&(1<<i) != 0
				keys[space.Member(session(int8(i)))] = s.member[i]
			}
			s.nodes[0] = modelNode{stage: hasRead, read: rec}
			found := rec.owner != nobody
			record := Record{Owner: session(rec.owner), Epoch: 1, Phase: rec.phase, Target: session(rec.target), Modified: 7}
			key := space.Shard("kind", 1)
			allowed := true
			compared := false
			for _, c := range claimConditions(space, state.Shard{Kind: "kind", Number: 1}, "n0", metadata.Present(space.Member("n0")), record, found) {
				switch {
				case c.Key == key:
					compared = (c == metadata.Absent(key) && !found) || (c == metadata.ModifiedAt(key, 7) && found)
				case c.Kind == metadata.CondPresent:
					allowed = allowed && keys[c.Key]
				case c.Kind == metadata.CondAbsent:
					allowed = allowed && !keys[c.Key]
				default:
					t.Errorf("an unexpected condition: %+v", c)
				}
			}
			if allowed != m.mayClaim(s, 0) || !compared {
				t.Errorf("record %+v, members %v: the manager may claim: %v, the model: %v; the record is compared: %v",
					rec, s.member, allowed, m.mayClaim(s, 0), compared)
			}
		}
	}
}
