package unversioned

import (
	"bytes"
	"runtime"
	"runtime/debug"
	"strings"

	"github.com/cajun-go/cajun/internal/base/goroutineid"
)

// This file finds the runs of goroutines whose labels the program has replaced, as pprof.Do does. A trace of all goroutines names the
// parent of each one. It stops the program meanwhile, so it is only taken if such labels exist.

const (
	// maxTraced is the number of goroutines up to which a trace is taken. traceBytes is its room for each one.
	maxTraced, traceBytes = 10_000, 4 << 10
	// parentMark precedes the number of the parent in the trace of a goroutine.
	parentMark = " in goroutine "
	// stepMark is the function that starts the goroutine of a step. runMark is in the trace of a goroutine in the code of a process.
	stepMark, runMark = "/internal/task/process.(*Step).Call", "/internal/task/process/unversioned.(*Branch)."
)

// ownAndParent returns the number of the goroutine that calls it, and that of the one that has started it.
func ownAndParent() (own, parent uint64) {
	trace := debug.Stack()
	_, number, _ := bytes.Cut(framesInTrace(trace), []byte(parentMark))
	number, _, _ = bytes.Cut(number, []byte("\n"))
	return goroutineid.In(trace), goroutineid.In(number)
}

// framesInTrace returns the trace of a goroutine without its first line, whose profiler labels can have any text.
func framesInTrace(trace []byte) []byte {
	_, frames, _ := bytes.Cut(trace, []byte("\n"))
	return frames
}

// framesInProfile returns a record of the profile without its counters and labels.
func framesInProfile(record string) string {
	_, frames, _ := strings.Cut(record, "\n#\t")
	return frames
}

// placeInProfile returns the file and the line at which the goroutines of a record are.
func placeInProfile(record string) string {
	frame, _, _ := strings.Cut(framesInProfile(record), "\n")
	return frame[strings.LastIndexByte(frame, '\t')+1:]
}

// ancestry is the result of a trace.
type ancestry struct {
	// ancestors has the numbers of the goroutines that were looked for, and of those that have started them.
	ancestors map[uint64]bool
	// unrelated has their records in the profile, unless one of the ancestors was in the code of a process.
	unrelated map[string]bool
}

// update finds the ancestors of the goroutines in these records. It takes no trace if the last one has found all of them unrelated.
func (a *ancestry) update(records map[string]bool) {
	places := make(map[string]bool)
	isKnown := true
	for record := range records {
		places[placeInProfile(record)], isKnown = true, isKnown && a.unrelated[record]
	}
	if isKnown {
		return
	}
	*a = ancestry{}
	if runtime.NumGoroutine() <= maxTraced {
		var hasRun bool
		a.ancestors, hasRun = ancestorsAt(places)
		if !hasRun {
			a.unrelated = records
		}
	}
}

// ancestorsAt returns the numbers of the goroutines that are at one of these places, and those of their ancestors. A goroutine that has
// ended, or that runs the function of a step, is the last one that it finds. hasRun is true if one of them is in the code of a process.
func ancestorsAt(places map[string]bool) (ancestors map[uint64]bool, hasRun bool) {
	traces := make([]byte, (runtime.NumGoroutine()+256)*traceBytes)
	parents := make(map[uint64]uint64)
	isInRun := make(map[uint64]bool)
	var found []uint64
	for trace := range bytes.SplitSeq(traces[:runtime.Stack(traces, true)], []byte("\n\n")) {
		id := goroutineid.In(trace)
		frames := framesInTrace(trace)
		if before, parent, ok := bytes.Cut(frames, []byte(parentMark)); ok && !bytes.HasSuffix(before, []byte(stepMark)) {
			parent, _, _ = bytes.Cut(parent, []byte("\n"))
			parents[id], isInRun[id] = goroutineid.In(parent), bytes.Contains(frames, []byte(runMark))
		}
		_, place, _ := bytes.Cut(frames, []byte("\n\t"))
		place, _, _ = bytes.Cut(place, []byte("\n"))
		place, _, _ = bytes.Cut(place, []byte(" +0x"))
		if places[string(place)] {
			found = append(found, id)
		}
	}
	ancestors = make(map[uint64]bool)
	for _, id := range found {
		for ; id != 0 && !ancestors[id]; id = parents[id] {
			ancestors[id], hasRun = true, hasRun || isInRun[id]
		}
	}
	return ancestors, hasRun
}
