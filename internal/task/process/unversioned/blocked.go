package unversioned

import (
	"context"
	"math/rand/v2"
	"runtime"
	"runtime/pprof"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// This file finds runs whose goroutines are blocked at channels of the program, such as the stages of a pipeline. Code often
// leaves them behind after an error. So such a run stays in memory while it waits, because its end would look like an error.
// The same look finds runs with a goroutine that is only slow.

const (
	// runLabel is the profiler label of the goroutines of a run. Goroutines inherit it.
	runLabel = "cajun.run"
	// lookShare bounds the cost: after a look at all goroutines, the next one waits this many times as long as it took.
	// maxLookPause bounds that wait, because a look also takes long if the program gets no processor meanwhile.
	lookShare, maxLookPause = 100, 15 * time.Second
)

// newLabel returns the label of a run, and a context with it.
func newLabel() (string, context.Context) {
	label := strconv.FormatUint(rand.Uint64(), 36)
	return label, pprof.WithLabels(context.Background(), pprof.Labels(runLabel, label))
}

// enterCode labels a goroutine that runs code of the process.
func (r *run) enterCode() { pprof.SetGoroutineLabels(r.labelled) }

// leaveCode removes the label from a goroutine, so that goroutines of the engine and of steps do not inherit it.
func leaveCode() { pprof.SetGoroutineLabels(context.Background()) }

// sighting is the result of a look at some of the goroutines.
type sighting struct {
	// labels has the labels of their runs. If the program has replaced these, ancestors has the numbers of the goroutines, and of
	// those that have started them.
	labels    map[string]bool
	ancestors map[uint64]bool
	// busy has the labels of all runs with a goroutine that goes on by itself.
	busy map[string]bool
}

// look finds the goroutines for whose records in the profile isWanted is true. It updates the last trace if necessary.
func look(isWanted func(record string) bool, last *ancestry) sighting {
	var profile strings.Builder
	_ = pprof.Lookup("goroutine").WriteTo(&profile, 1) // a Builder does not fail
	s := sighting{labels: make(map[string]bool), busy: make(map[string]bool)}
	foreign := make(map[string]bool)
	_, records, _ := strings.Cut(profile.String(), "\n") // the first line counts all goroutines
	for record := range strings.SplitSeq(records, "\n\n") {
		if _, rest, found := strings.Cut(record, `"`+runLabel+`":"`); found {
			label, _, _ := strings.Cut(rest, `"`)
			s.labels[label], s.busy[label] = s.labels[label] || isWanted(record), s.busy[label] || isBusy(record)
		} else if strings.Contains(record, "\n# labels: ") && isWanted(record) {
			foreign[strings.Clone(record)] = true
		}
	}
	if len(foreign) > 0 {
		last.update(foreign)
		s.ancestors = last.ancestors
	}
	return s
}

// has reports whether one of the goroutines belongs to a run. r.Mu is held.
func (s sighting) has(r *run) bool {
	for id := range r.strands {
		if s.ancestors[id] && !r.ofSteps[id] {
			return true
		}
	}
	return s.labels[r.label] || s.ancestors[r.codeID]
}

// stateIn returns what this engine keeps in a process or a node. The first call makes it.
func stateIn[T any](state *atomic.Value) *T {
	if state.Load() == nil {
		state.CompareAndSwap(nil, new(T))
	}
	return state.Load().(*T)
}

// lingering says for places in the code of a process whether other goroutines have existed there. The lock of the run guards it.
type lingering struct{ sites map[uint32]bool }

// lingers reports whether other goroutines of the run exist at a step of the method's goroutine. That is slow, so it is only for tests,
// and does not look again at a place without any. r.Mu is held.
func (r *run) lingers(site uint32) bool {
	seen := stateIn[lingering](&r.Process.EngineState)
	if seen.sites == nil {
		seen.sites = make(map[uint32]bool)
	}
	had, isKnown := seen.sites[site]
	if !r.mayHaveSpawned || (isKnown && !had) {
		return false
	}
	isOther := func(record string) bool {
		return !strings.Contains(framesInProfile(record), "/internal/task/process/unversioned.(*Branch).runCode")
	}
	found := look(isOther, new(ancestry)).has(r)
	seen.sites[site] = had || found
	return found
}

// blockedRuns is the latest look at all goroutines. The runs of a node share it.
type blockedRuns struct {
	mu          sync.Mutex
	taken, next time.Time
	seen        sighting
	traced      ancestry
}

// after returns the goroutines that were blocked at a moment after a time. If it is too early for another look, it returns the
// time until then.
func (b *blockedRuns) after(since time.Time) (blocked sighting, wait time.Duration) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.taken.Before(since) {
		wait = time.Until(b.next)
		if wait > 0 {
			return sighting{}, wait
		}
		b.taken = time.Now()
		b.seen = look(isAtChannel, &b.traced)
		b.next = time.Now().Add(min(lookShare*time.Since(b.taken), maxLookPause))
	}
	return b.seen, 0
}

// isAtChannel reports whether a record of the profile has goroutines that wait to send, or to receive beside the method. The method
// itself may receive, because its goroutines send their errors.
func isAtChannel(record string) bool {
	switch parkedIn(record) {
	case "runtime.chansend":
		return true
	case "runtime.chanrecv":
		frames := framesInProfile(record)
		return !strings.Contains(frames, "/internal/task/process.") && !strings.Contains(frames, "/internal/task/process/unversioned.")
	}
	return false
}

// isBusy reports whether the goroutines of a record compute, sleep, or wait for a file or the network.
func isBusy(record string) bool {
	in := parkedIn(record)
	return in == "" || in == "time.Sleep" || in == "runtime.netpollblock"
}

// parkedIn returns the function in which the goroutines of a record wait for the scheduler, or "" if they do not.
func parkedIn(record string) string {
	_, counters, _ := strings.Cut(record, " @ ")
	stack := strings.SplitN(counters, " ", 3)
	name := func(i int) string {
		pc, _ := strconv.ParseUint(stack[i], 0, 64)
		return runtime.FuncForPC(uintptr(pc) - 1).Name()
	}
	if len(stack) < 3 || name(0) != "runtime.gopark" {
		return ""
	}
	return name(1)
}
