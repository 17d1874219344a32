package simulation

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/cajun-go/cajun/internal/simulation/faults"
)

// These faults need a point, so package faults does not have them.
const (
	evict       faults.Kind = "evict"        // the actor leaves memory after its turn
	delay       faults.Kind = "delay"        // 2 s pass
	slowRequest faults.Kind = "slow-request" // the request to a fake service takes 2 s
	slowReply   faults.Kind = "slow-reply"   // its reply does
	crash       faults.Kind = "crash"        // a worker ends, and begins again
	timeout     faults.Kind = "timeout"      // a call has its effect, and its reply comes after its deadline
	undo        faults.Kind = "undo"         // each handler runs twice
	rerun       faults.Kind = "rerun"        // each process runs from its top after each step
	deploy      faults.Kind = "deploy"       // all nodes are replaced, while the point waits
	slowDeploy  faults.Kind = "slow-deploy"  // old and new nodes work side by side for some seconds
	rollBack    faults.Kind = "roll-back"    // the first program comes back

	loseUnstored faults.Kind = "lose-unstored" // a node is killed while an actor has unstored write-behind turns
)

// kinds returns all faults in the order of the search. Those that are easy to understand come first.
func kinds() []faults.Kind {
	return []faults.Kind{evict, delay, timeout, crash, loseUnstored, faults.Kill, faults.LoseReply, faults.LoseRequest, slowRequest, slowReply,
		undo, rerun, deploy, slowDeploy, rollBack,
		faults.Partition, faults.Pause, faults.Late, faults.Lose, faults.Close, faults.Link, faults.Store, faults.Clock}
}

// A fault happens when a run comes to a point for the count-th time.
type fault struct {
	kind  faults.Kind
	point string
	count int
}

func (f fault) String() string { return fmt.Sprintf("%s at %s#%d", f.kind, f.point, f.count) }

// A plan describes one run.
type plan struct {
	seed   uint64
	faults []fault
}

func (p plan) String() string {
	parts := []string{strconv.FormatUint(p.seed, 10)}
	for _, f := range p.faults {
		parts = append(parts, f.String())
	}
	return strings.Join(parts, "; ")
}

// without returns the plan without its i-th fault.
func (p plan) without(i int) plan { return plan{p.seed, slices.Delete(slices.Clone(p.faults), i, i+1)} }

func parsePlan(text string) (p plan, err error) {
	parts := strings.Split(text, ";")
	p.seed, err = strconv.ParseUint(strings.TrimSpace(parts[0]), 10, 64)
	if err != nil {
		return plan{}, fmt.Errorf("the plan %q does not begin with a seed: copy it from a report", text)
	}
	for _, part := range parts[1:] {
		kind, place, _ := strings.Cut(strings.TrimSpace(part), " at ")
		end := strings.LastIndex(place, "#")
		count, err := strconv.Atoi(place[end+1:])
		if end < 1 || err != nil || count < 1 || !slices.Contains(kinds(), faults.Kind(kind)) {
			return plan{}, fmt.Errorf("the plan has the fault %q: write FAULT at POINT#COUNT, with one of the faults %v", part, kinds())
		}
		p.faults = append(p.faults, fault{faults.Kind(kind), place[:end], count})
	}
	return p, nil
}

// escape returns a text of the program in a form that a plan, a terminal and a shell take as text.
func escape(text string) string {
	var b strings.Builder
	for len(text) > 0 {
		r, size := utf8.DecodeRuneInString(text)
		if r == utf8.RuneError || !unicode.IsPrint(r) || strings.ContainsRune(`%;'"*\`, r) {
			for _, c := range []byte(text[:size]) {
				fmt.Fprintf(&b, "%%%02X", c)
			}
		} else {
			b.WriteRune(r)
		}
		text = text[size:]
	}
	return b.String()
}
