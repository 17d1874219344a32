// Package actor is a part of the engine, and programs use package cajun instead.
//
// It runs the actors of one node. The System owns the shards of the node. A Shard has the activations of its actors in memory.
//
// # A call
//
//  1. Shard.Call takes a call from this node, and System.Accept one from another node.
//  2. activation.enqueue puts it into the mailbox, and wakes a worker. activation.runTurns takes one call at a time.
//  3. durable.recall returns the stored reply, if the call is a repeat.
//  4. call.handle runs the handler. Its context is a Turn, which prepares the calls that the handler makes (nested.go).
//  5. durable.endTurn encodes the changes, and durable.handOver passes them to package group, which stores them.
//  6. durable.answer sends the reply after the commit.
//
// # A transaction
//
//  1. Turn.openScope begins it with the first call of a handler. The actor of this handler is the root (root.go).
//  2. call.join runs the handler of a called actor, and call.prepare locks the actor with its changes (lock.go).
//  3. The root's turn ends. The called actors of its node are handed over with it (called.go). If a busy actor is on another
//     node, that node stores the transaction instead (storer.go).
//  4. node.Decide tells the result to the actors that are still locked.
//
// # A message
//
//  1. Turn.Store adds it to the commit of its sender. Package outbox delivers it after the commit, as a call.
//  2. A message of a caller that is no actor goes to the receiver at once, and durable.changeTasks stores it there. It then runs
//     like a timer that is due.
//
// # A timer
//
//  1. Turn.Store or durable.changeTasks stores it, and the agenda of the shard gets its due time.
//  2. agenda.fire loads the actor at that time, and activation.runBackground runs between its calls.
//  3. durable.nextTask makes a call of the timer. It passes stages 4 and 5 of a call.
//  4. durable.changesAfterSuccess adds the next due time to the same commit, or durable.changesAfterFailure a retry.
//
// # A process
//
//  1. It begins as a message, whose handler startProcess only stores it.
//  2. startProcesses passes it to package process after that commit, which runs its code in a goroutine.
//  3. processShard.Turn stores the result of each step, as a call.
//  4. checkWaits ends its waits, in the turns that change the state.
package actor
