package process

import (
	"bytes"
	"runtime"
	"strings"
)

// This file finds the runs of goroutines whose labels the program has replaced, as pprof.Do does. A trace of all goroutines names the
// parent of each one. It stops the program meanwhile, so it is only taken if such labels exist.

const (
	// maxTraced is the number of goroutines up to which a trace is taken. traceBytes is its room for each one.
	maxTraced, traceBytes = 10_000, 4 << 10
	// parentMark precedes the number of the parent in the trace of a goroutine.
	parentMark = " in goroutine "
)

// placeInProfile returns the file and the line at which the goroutines of a record are.
func placeInProfile(record string) string {
	_, frame, _ := strings.Cut(record, "\n#\t")
	frame, _, _ = strings.Cut(frame, "\n")
	return frame[strings.LastIndexByte(frame, '\t')+1:]
}

// ancestorsAt returns the numbers of the goroutines that are at one of these places, and those of their ancestors. A goroutine that has
// ended is the last one that it finds.
func ancestorsAt(places map[string]bool) map[uint64]bool {
	traces := make([]byte, (runtime.NumGoroutine()+256)*traceBytes)
	parents, ancestors := make(map[uint64]uint64), make(map[uint64]bool)
	var found []uint64
	for trace := range bytes.SplitSeq(traces[:runtime.Stack(traces, true)], []byte("\n\n")) {
		id := goroutineID(trace)
		if _, parent, ok := bytes.Cut(trace, []byte(parentMark)); ok {
			parent, _, _ = bytes.Cut(parent, []byte("\n"))
			parents[id] = goroutineID(parent)
		}
		_, place, _ := bytes.Cut(trace, []byte("\n\t"))
		place, _, _ = bytes.Cut(place, []byte("\n"))
		if place, _, _ = bytes.Cut(place, []byte(" +0x")); places[string(place)] {
			found = append(found, id)
		}
	}
	for _, id := range found {
		for ; id != 0 && !ancestors[id]; id = parents[id] {
			ancestors[id] = true
		}
	}
	return ancestors
}
