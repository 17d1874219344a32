// Package process runs processes: one-way methods that may take months.
//
// The code of a process runs beside its actor. It consists of steps, whose results are stored under their names. A run
// begins at the top, and skips the steps that have a result. It ends when the code returns, or when the
// process only waits. So the actor of a waiting process need not be in memory. While it is, the code stays parked at its Waits (parked.go).
// After a long log, the next run goes on with that code instead of a replay (resume.go, cache.go).
//
// Package script leads the code through its log. This package stores the new entries, makes the attempts, and brings their results. A
// process that was stored without a log is converted in its first run (upgrade.go).
//
//   - A process and its steps are rows of the actor, see package journal. The actor stores each of them in a turn.
//   - Processes has the processes of one shard. The actor tells it when a process may run, and when its state changes.
//   - Run is one run of a process, and Step one of its steps.
//
// The life of a run:
//
//  1. Processes.Start makes it (processes.go, run.go), and its driver runs the code.
//  2. A step makes attempts (attempt.go), waits (condition.go), or awaits a child (await.go). Its result is stored (commit.go), and a large
//     one apart from its row (large.go). The runs of a queue share turns (shared.go). A step that fails gets a plan for its next attempt
//     (retry.go).
//  3. The driver ends the run. A move or an import ends it early (drain.go, interrupt.go).
//  4. Run.conclude stores how it has ended (conclude.go), and who has to be told (end.go).
//
// With the option once, the end also stores a result (once.go). Programs get the status of a process (status.go).
//
// Package waitgraph finds processes that wait for each other. It only needs to know what each one waits for (deadlock.go).
//
// A wait must not miss a change of the state. So the actor checks its waits in the turn that changes the state, and their
// results are in the same commit (condition.go). After a wait has ended in this way, or its time is over, the process runs again.
//
// # The driver
//
// A run is one goroutine, the driver, which repeats these stages (driver.go):
//
//  1. It collects what has happened: attempts that have returned, answers of children, and times that are over (driver_steps.go).
//  2. It gives the script all results, the earliest one first, and then the cancellation. The code runs up to its next steps (pass.go, branch.go).
//  3. It stores the new entries (driver_log.go). Slow code does not delay that (driver_held.go).
//  4. If that has brought nothing new, the attempts begin (driver_attempts.go).
//
// When all steps only wait, the run ends (driver_end.go). Compare does only the replay (compare.go).
//
// # Invariants
//
//   - The function of a Step begins only after all entries are stored. A turn of the actor can take the last few along, because it has
//     no effect without its commit.
//   - Entries are stored in their order, so the store always has a valid log.
//   - The driver waits for its turns of the actor. So no Turn is under way while the code runs, and the code gets each one that is stored.
//   - Only the functions of Steps run beside the driver. It waits for all of them before the run ends.
//   - The driver visits a step only when something has happened to it. The exception is a Wait, which each change of the state visits anyway.
package process
