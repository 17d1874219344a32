// Package harness is what the tests of features share: a cluster with its test, fake time, and the usual checks.
//
// The tests of a feature embed a [World] in a type that has only the actors of that feature, and is named after them.
package harness

import (
	"context"
	"runtime/debug"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
)

// A World is a cluster with the test that owns it.
type World struct {
	testing.TB
	*cajuntest.Cluster
}

// Start starts a cluster with the options that the test has drawn in package neutral. It ends with the test.
func Start(t testing.TB, nodes int, opts ...cajun.Option) *World {
	t.Helper()
	return &World{TB: t, Cluster: neutral.Start(t, nodes, opts...)}
}

// FakeTime runs a test in fake time, beside other tests.
func FakeTime(t *testing.T, test func(*testing.T)) {
	t.Helper()
	t.Parallel()
	bubble.Test(t, test)
}

// Context returns the context for the calls of the test. See [neutral.Context].
func (w *World) Context() context.Context { return neutral.Context(w.TB) }

// Must ends the test if err is not nil.
func (w *World) Must(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

// Crash kills a node, and starts it again.
func (w *World) Crash(node int) {
	w.Helper()
	w.Kill(node)
	w.Restart(node)
}

// Must returns v, and panics if err is not nil.
func Must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// WantError fails the test unless there is an error whose text has all parts.
func WantError(t testing.TB, err error, parts ...string) {
	t.Helper()
	if err == nil {
		t.Errorf("there is no error, want one with %q", parts)
		return
	}
	for _, part := range parts {
		if !strings.Contains(err.Error(), part) {
			t.Errorf("the error is %q, want one with %q", err, part)
		}
	}
}

// Pass lets fake time pass, and waits until all other goroutines of the test are blocked.
func Pass(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

// Until waits for a condition, and ends the test if it does not hold within the limit. The pauses grow, so a long wait is cheap.
func Until(t testing.TB, limit time.Duration, what string, holds func() bool) {
	t.Helper()
	began := time.Now()
	for !holds() {
		waited := time.Since(began)
		if waited > limit {
			t.Fatalf("not after %v: %s", limit, what)
		}
		<-time.After(max(2*time.Millisecond, waited/16)) // unlike Sleep, it orders the timers of a bubble for the race detector
	}
}

// UseDefaultCollector runs a benchmark with Go's default GC percentage, which the TestMain of its package has raised.
func UseDefaultCollector(b *testing.B) {
	before := debug.SetGCPercent(100)
	b.Cleanup(func() { debug.SetGCPercent(before) })
}

// Aside calls f in another goroutine, and waits for it. So a handler, a step or a function of Atomically can play a second client, whose
// context would be refused in its own goroutine.
func Aside(f func()) {
	done := make(chan struct{})
	go func() {
		defer close(done)
		f()
	}()
	<-done
}
