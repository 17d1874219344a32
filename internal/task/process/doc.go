// Package process runs processes: one-way methods that may take months.
//
// The code of a process runs beside its actor. It consists of steps, whose results are stored under their names. A run
// begins at the top, and skips the steps that have a result. It ends when the code returns, or when the
// process only waits. So a waiting process has no goroutine, and its actor need not be in memory.
//
//   - A process and its steps are rows of the actor, see package journal. The actor stores each of them in a turn.
//   - Processes has the processes of one shard. The actor tells it when a process may run, and when its state changes.
//   - Run is one run of a process, and Branch is where its code begins steps.
//
// The life of a run:
//
//  1. Run.execute starts the code (run.go).
//  2. step.do takes each step through its stages (step.go). Stored results return in their first order (replay.go), and an unknown
//     step does not run before stored ones (unknown.go), unless the code only has another order (survey.go).
//  3. A step runs a function (attempt.go), waits (wait.go), awaits a child (await.go), or runs branches (first.go, all.go, lane.go), which may
//     be cancelled (cancel.go). Its result is stored (commit.go).
//     The result of the last step needs no commit before the end (held.go). A step that fails waits for its next attempt (retry.go).
//     A large result is stored apart from its row (large.go).
//  4. Run.watch ends the run (watch.go), and Run.unwind its goroutines (unwind.go). A move or an import ends it early (interrupt.go).
//  5. Run.conclude stores how it has ended (conclude.go), and who has to be told (end.go).
//
// Package waitgraph finds processes that wait for each other. It only needs to know what each one waits for (deadlock.go).
//
// A wait must not miss a change of the state. So the actor checks its waits in the turn that changes the state, and their
// results are in the same commit (condition.go). After a wait has ended in this way, or its time is over, the process runs again.
package process
