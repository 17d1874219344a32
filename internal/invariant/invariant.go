// Package invariant asserts the rules of the engine.
//
// The assertions run in builds with the race detector or with the build tag cajun_invariants. In other builds, [Enabled] is false,
// and the compiler removes them. It still evaluates arguments that have effects, such as function calls, so put those behind
// "if invariant.Enabled".
//
// Users build with the race detector, too. So an assertion that reads what other goroutines change, and could raise a false alarm, goes
// behind [Thorough], which needs the build tag.
//
// A violation ends the program. It is no ordinary panic, because the engine recovers the panics of handlers, and would
// turn the violation into the error of one call.
package invariant

import (
	"fmt"
	"runtime/debug"
)

// A Mutex is a lock that [Held] can check, such as a *sync.Mutex or a *sync.RWMutex.
type Mutex interface {
	TryLock() bool
	Unlock()
}

// Check asserts a condition. rule states what must be true, such as "a reply leaves after its commit".
func Check(condition bool, rule string) {
	if Enabled && !condition {
		Violated("%s", rule)
	}
}

// Held asserts that mu is locked. A mutex does not know its holder, so the check also passes while another goroutine holds it.
func Held(mu Mutex) {
	if Enabled && mu.TryLock() {
		mu.Unlock()
		Violated("the caller holds the lock")
	}
}

// Violated ends the program with the rule and the stack of the caller. Call it behind "if invariant.Enabled".
func Violated(format string, args ...any) {
	report := fmt.Sprintf("cajun: internal invariant violated: %s\nThis is a bug in Cajun. Please report it with this stack:\n\n%s",
		fmt.Sprintf(format, args...), debug.Stack())

	go panic(report) // nothing can recover a panic in a new goroutine
	select {}
}
