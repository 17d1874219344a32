// Package versioned runs processes that have a version. Package script leads their code through its log. This package stores the new
// entries, makes the attempts, and brings their results.
//
// A run is one goroutine, the driver, which repeats these stages (driver.go):
//
//  1. It collects what has happened: attempts that have returned, answers of children, and times that are over (step.go).
//  2. It gives the script all results, the earliest one first, and then the cancellation. The code runs up to its next steps (pass.go, code.go).
//  3. It stores the new entries (log.go).
//  4. If that has brought nothing new, the attempts begin (attempt.go).
//
// When all steps only wait, the run ends (end.go). Compare does only the replay (compare.go).
//
// # Invariants
//
//   - The function of a Step begins only after all entries are stored. A turn of the actor can take the last few along, because it has
//     no effect without its commit.
//   - Entries are stored in their order, so the store always has a valid log.
//   - The driver waits for its turns of the actor. So no Turn is under way while the code runs, and the code gets each one that is stored.
//   - Only the functions of Steps run beside the driver. It waits for all of them before the run ends.
//   - The driver visits a step only when something has happened to it. The exception is a Wait, which each change of the state visits anyway.
package versioned
