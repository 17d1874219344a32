package guarantee_test

import (
	"fmt"
	"time"

	"github.com/cajun-go/cajun/guarantee"
)

// A call can raise the level of its method, and cannot lower it.
func ExampleResolve() {
	method := guarantee.Unspecified
	service := guarantee.AtLeastOnce
	fmt.Println(guarantee.Resolve(guarantee.ExactlyOnce, method, service))
	fmt.Println(guarantee.Resolve(guarantee.AtMostOnce, method, service))
	// Output:
	// EXACTLY_ONCE
	// AT_LEAST_ONCE
}

// The first attempt has timed out, and the second one was rejected. So the handler may have run.
func ExampleOutcome_After() {
	fmt.Println(guarantee.MaybeExecuted.After(guarantee.NotExecuted) == guarantee.MaybeExecuted)
	// Output: true
}

// The maximum backoff doubles after each attempt. A node passes a random number instead of 0.5.
func ExampleRetryPolicy() {
	policy := guarantee.RetryPolicy{InitialBackoff: time.Second, MaxBackoff: 4 * time.Second, MaxAttempts: 5}
	for attempt := 1; policy.Allows(attempt + 1); attempt++ {
		fmt.Println(policy.Pause(attempt, 0.5))
	}
	// Output:
	// 500ms
	// 1s
	// 2s
	// 2s
}

// A retried call gets its first answer, until the caller has acknowledged that answer.
func ExampleWindow() {
	var window guarantee.Window[string]
	window.Remember(1, "paid")
	answer, verdict := window.Look(1)
	fmt.Println(answer, verdict == guarantee.Known)

	window.Advance(2) // the caller has the answers of all calls below 2
	_, verdict = window.Look(1)
	fmt.Println(verdict == guarantee.Forgotten)
	// Output:
	// paid true
	// true
}
