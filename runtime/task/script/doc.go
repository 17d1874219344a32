// Package script leads the code of a process through its log. It has no store, no clock and no effects. So the same function serves a
// run, the search for the conditions of waits, a move to another version, and a check before a deployment.
//
// # The log
//
// An entry is the begin of a step, the end of a step, or the cancellation of the process. First and All are steps too, and end when they
// decide. The numbers of the entries are in the rows of the steps (log.go).
//
// # The rules
//
//  1. Branches take turns. One runs until it comes to a step or returns. Which one is next follows from the log alone (branch.go).
//  2. Replay is strict. Entry n of the code must be entry n of the log. A begin has the same name, kind and branch, and follows no fewer
//     compensations. Anything else is a Difference. Behind the end of the log, the code is free (script.go). Between two entries,
//     it calls Compensate no less often than the log says (compensate.go).
//  3. Only the method, its branches and its compensations begin steps. A step in another goroutine, inside of a step, or in a deferred
//     function of code that is cancelled or panics is a Misuse (code.go).
//  4. A cancelled branch begins no step. Its open step ends without a result, unless the caller of End gives it one, because its effect is
//     certain. Then the compensations of the branch run, the latest one first. Nothing cancels them (group.go). A loser of First gets
//     such a result only if it then adds a compensation (loser.go).
//
// # Invariants
//
//   - One goroutine, the leader, calls Replay, End, Cancel and Close, and owns all state. Between these calls, it may hand that role on.
//     The goroutines of the branches only send it requests. The leader waits while one of them runs, so no two run at the same time.
//   - Between the calls of the leader, each branch waits at a step or has ended.
//   - Host.Write gets the entries in their order, and none during a replay or after a failure. Each prefix of them is a valid log.
//     The latest one can come again, with the calls of Compensate behind it.
//   - Rows are never modified after the host has seen them.
package script
