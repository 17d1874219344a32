// Package process runs processes: one-way methods that may take months.
//
// The code of a process runs beside its actor. It consists of steps, whose results are stored under their names. A run
// begins at the top, and skips the steps that have a result. It ends when the code returns, or when the
// process only waits. So a waiting process has no goroutine, and its actor need not be in memory.
//
// An Engine leads the code through its stored steps, and decides when a step runs. This package has all that engines share, and imports
// none of them. So a program links only the engines of its methods. Package versioned runs processes with a version (version.go), and
// package unversioned the others.
//
//   - A process and its steps are rows of the actor, see package journal. The actor stores each of them in a turn.
//   - Processes has the processes of one shard. The actor tells it when a process may run, and when its state changes.
//   - Run is one run of a process, and Step one of its steps. The engine's parts of them are Driver and Scope (engine.go).
//
// The life of a run:
//
//  1. Processes.Start makes it (processes.go, run.go), and Driver.Execute runs the code.
//  2. A step makes attempts (attempt.go), waits (condition.go), or awaits a child (await.go). Its result is stored (commit.go), and a large
//     one apart from its row (large.go). The runs of a queue share turns (shared.go). A step that fails gets a plan for its next attempt
//     (retry.go).
//  3. The driver ends the run. A move or an import ends it early (drain.go, interrupt.go).
//  4. Run.conclude stores how it has ended (conclude.go), and who has to be told (end.go).
//
// Package waitgraph finds processes that wait for each other. It only needs to know what each one waits for (deadlock.go).
//
// A wait must not miss a change of the state. So the actor checks its waits in the turn that changes the state, and their
// results are in the same commit (condition.go). After a wait has ended in this way, or its time is over, the process runs again.
package process
