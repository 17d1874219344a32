package process

import (
	"context"
	"math/rand/v2"
	"runtime"
	"runtime/pprof"
	"strconv"
	"strings"
	"sync"
	"time"
)

// This file finds runs whose goroutines are blocked at channels of the program, such as the stages of a pipeline. Code often
// leaves them behind after an error. So such a run stays in memory while it waits, because its end would look like an error.

const (
	// runLabel is the profiler label of the goroutines of a run. Goroutines inherit it.
	runLabel = "cajun.run"
	// lookShare bounds the cost: after a look at all goroutines, the next one waits this many times as long as it took.
	lookShare = 100
)

// newLabel returns the label of a run, and a context with it.
func newLabel() (string, context.Context) {
	label := strconv.FormatUint(rand.Uint64(), 36)
	return label, pprof.WithLabels(context.Background(), pprof.Labels(runLabel, label))
}

// enterCode labels a goroutine that runs code of the process.
func (r *Run) enterCode() { pprof.SetGoroutineLabels(r.labelled) }

// leaveCode removes the label from a goroutine, so that goroutines of the engine and of steps do not inherit it.
func leaveCode() { pprof.SetGoroutineLabels(context.Background()) }

// labelledGoroutines calls yield for the goroutines that run code of processes, with their label and their record in the profile.
func labelledGoroutines(yield func(label, record string) bool) {
	var profile strings.Builder
	_ = pprof.Lookup("goroutine").WriteTo(&profile, 1) // a Builder does not fail
	for record := range strings.SplitSeq(profile.String(), "\n\n") {
		if _, rest, found := strings.Cut(record, `"`+runLabel+`":"`); found {
			if label, _, _ := strings.Cut(rest, `"`); !yield(label, record) {
				return
			}
		}
	}
}

// lingers reports whether other goroutines of the run exist at a step of the method's goroutine. That is slow, so it is only for tests,
// and does not look again at a place without any. r.mu is held.
func (r *Run) lingers(site uint32) bool {
	had, isKnown := r.process.lingering[site]
	if !r.mayHaveSpawned || isKnown && !had {
		return false
	}
	found := false
	for label, record := range labelledGoroutines {
		found = found || label == r.label && !strings.Contains(record, "/internal/task/process.(*Branch).runCode")
	}
	r.process.lingering[site] = had || found
	return found
}

// blockedRuns is the latest look at all goroutines. The runs of a node share it.
type blockedRuns struct {
	mu          sync.Mutex
	taken, next time.Time
	runs        map[string]bool
}

// has reports whether a run that is idle since a time has blocked goroutines. If it is too early for another look, it returns the
// time until then.
func (b *blockedRuns) has(run string, since time.Time) (isBlocked bool, wait time.Duration) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.taken.Before(since) {
		if wait = time.Until(b.next); wait > 0 {
			return false, wait
		}
		b.taken, b.runs = time.Now(), make(map[string]bool)
		for label, record := range labelledGoroutines {
			b.runs[label] = b.runs[label] || isAtChannel(record)
		}
		b.next = time.Now().Add(lookShare * time.Since(b.taken))
	}
	return b.runs[run], 0
}

// isAtChannel reports whether a record of the profile has goroutines that wait to send, or to receive beside the method. The method
// itself may receive, because its goroutines send their errors.
func isAtChannel(record string) bool {
	_, counters, _ := strings.Cut(record, " @ ")
	stack := strings.SplitN(counters, " ", 3)
	if len(stack) < 3 {
		return false
	}
	pc, _ := strconv.ParseUint(stack[1], 0, 64) // the caller of runtime.gopark
	switch runtime.FuncForPC(uintptr(pc) - 1).Name() {
	case "runtime.chansend":
		return true
	case "runtime.chanrecv":
		return !strings.Contains(record, "/internal/task/process.")
	}
	return false
}
