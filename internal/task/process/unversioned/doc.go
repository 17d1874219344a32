// Package unversioned is the engine for processes without a version.
//
// It is frozen. Their rows do not store that a step has begun, in which order goroutines got their results, or with which code a process has
// begun. The engine infers that from times, call sites, goroutine profiles and repeated runs, so no further rule can make it exact. Stored
// processes depend on each of its present rules. The answer to a new corner case is therefore to give the method a version.
//
// Step.site is stored, so findSource must keep its results. The same holds for process.Stopped, which begins the reasons of stops.
//
// The life of a run:
//
//  1. run.execute starts the code (run.go).
//  2. step.do takes each step through its stages (step.go). Stored results return in their first order (replay.go), and an unknown
//     step does not run before stored ones (unknown.go), unless the code only has another order (survey.go).
//  3. A step runs a function (attempt.go), waits (wait.go), awaits a child (await.go), or runs branches (first.go, all.go, lane.go), which may
//     be cancelled (cancel.go). The result of the last step needs no commit before the end (held.go). A step that fails waits for its
//     next attempt (retry.go).
//  4. run.watch ends the run (watch.go), and run.unwind its goroutines (unwind.go).
package unversioned
