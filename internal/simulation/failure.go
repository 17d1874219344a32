package simulation

import (
	"context"
	"fmt"
	"io"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"strings"

	"github.com/cajun-go/cajun/internal/invariant"
)

// This file makes a Run a testing.TB. The embedded one is that of the bubble, whose failure would fail the test.

// A failure is the first one of a run.
type failure struct {
	// id is the same for the same failure of another run, although its text may have other numbers.
	id, text string
}

func (r *Run) fail(id, text string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.failLocked(&failure{id, text})
}

// failLocked notes a failure. No fault happens after it, and the timeline ends.
func (r *Run) failLocked(f *failure) {
	invariant.Held(&r.mu)

	if !r.isOver && r.result.failure == nil {
		f.text = strings.TrimSpace(f.text)
		r.result.failure = f
		r.hasFaults = false
	}
}

// failAtCaller notes a failure of the scenario, with the place that has reported it.
func (r *Run) failAtCaller(text string) {
	var callers [32]uintptr
	frames := runtime.CallersFrames(callers[:runtime.Callers(2, callers[:])])
	r.mu.Lock()
	defer r.mu.Unlock()
	var places []string
	for frame, more := frames.Next(); more && len(places) < 3; frame, more = frames.Next() {
		if isOfProgram(frame.Function, frame.File) && !r.helpers[frame.Function] {
			places = append(places, fmt.Sprint(filepath.Base(frame.File), ":", frame.Line))
		}
	}
	if len(places) > 0 {
		text = places[0] + ": " + text
	}
	r.failLocked(&failure{strings.Join(places, " "), text})
}

// guard calls code of the scenario. Its panic fails the run, unless o has crashed before.
func (r *Run) guard(o *origin, f func()) {
	defer func() {
		if cause := recover(); cause != nil && !o.isDead.Load() {
			r.panicked(cause, string(debug.Stack()))
		}
	}()
	f()
}

func (r *Run) panicked(cause any, stack string) {
	places := programFrames(stack)
	r.fail("panic "+places, fmt.Sprintf("panic: %v\n%s", cause, places))
}

// Helper implements testing.TB.
func (r *Run) Helper() {
	var caller [1]uintptr
	frame, _ := runtime.CallersFrames(caller[:runtime.Callers(2, caller[:])]).Next()
	r.mu.Lock()
	defer r.mu.Unlock()
	r.helpers[frame.Function] = true
}

// clusterTB is the testing.TB of the cluster, whose methods a run may call under its lock.
type clusterTB struct{ *Run }

func (clusterTB) Helper() {}

// Fail implements testing.TB.
func (r *Run) Fail() { r.failAtCaller("the scenario has failed") }

// FailNow implements testing.TB. Each goroutine may call it.
func (r *Run) FailNow() { r.Fail(); runtime.Goexit() }

// Error implements testing.TB.
func (r *Run) Error(args ...any) { r.failAtCaller(fmt.Sprintln(args...)) }

// Errorf implements testing.TB.
func (r *Run) Errorf(format string, args ...any) { r.failAtCaller(fmt.Sprintf(format, args...)) }

// Fatal implements testing.TB.
func (r *Run) Fatal(args ...any) { r.Error(args...); runtime.Goexit() }

// Fatalf implements testing.TB.
func (r *Run) Fatalf(format string, args ...any) { r.Errorf(format, args...); runtime.Goexit() }

// Failed implements testing.TB.
func (r *Run) Failed() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.result.failure != nil
}

// Log implements testing.TB.
func (r *Run) Log(args ...any) { r.Logf("%s", fmt.Sprintln(args...)) }

// Logf implements testing.TB.
func (r *Run) Logf(format string, args ...any) {
	r.log("", strings.TrimSpace(fmt.Sprintf(format, args...)), "")
}

// Output implements testing.TB.
func (r *Run) Output() io.Writer { return output{r} }

type output struct{ run *Run }

func (o output) Write(text []byte) (int, error) {
	o.run.Logf("%s", text)
	return len(text), nil
}

// Skip implements testing.TB.
func (r *Run) Skip(args ...any) { r.Skipf("%s", fmt.Sprintln(args...)) }

// SkipNow implements testing.TB.
func (r *Run) SkipNow() { r.Skip() }

// Skipf implements testing.TB.
func (r *Run) Skipf(format string, args ...any) {
	reason := fmt.Sprintf(format, args...)
	r.mu.Lock()
	r.result.skip = &reason
	r.mu.Unlock()
	runtime.Goexit()
}

// Skipped implements testing.TB.
func (r *Run) Skipped() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.result.skip != nil
}

// Context implements testing.TB.
func (r *Run) Context() context.Context { return r.ctx }

// Cleanup implements testing.TB.
func (r *Run) Cleanup(f func()) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.cleanups = append(r.cleanups, f)
}

// runCleanups runs the cleanups, the latest one first. Their failures count, because mocks check their calls there. The first one
// is that of the cluster.
func (r *Run) runCleanups() {
	for {
		r.mu.Lock()
		last := len(r.cleanups) - 1
		r.isOver = last < 1
		if last < 0 {
			r.mu.Unlock()
			return
		}
		f := r.cleanups[last]
		r.cleanups = r.cleanups[:last]
		r.mu.Unlock()
		ended := make(chan struct{})
		go func() { // it may end its goroutine, or hang
			defer close(ended)
			r.guard(&r.main.origin, f)
		}()
		if !r.await(ended, maxSilence) {
			r.fail("cleanup", fmt.Sprintf("a function of Cleanup has not returned after %v", maxSilence))
		}
	}
}
