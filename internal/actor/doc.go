// Package actor runs the actors of one node. The System owns the shards of the node. A Shard has the activations of its
// actors in memory. Begin to read at call.runStages in turn.go.
//
// # A call
//
//  1. Shard.Call takes a call from this node, and System.Accept one from another node (arrival.go).
//  2. enqueue puts it into the mailbox (mailbox.go). activation.runTurns takes one call at a time (run.go).
//  3. call.runStages runs its turn (turn.go). A repeat gets the stored reply instead (recall.go).
//  4. stage ends the turn (stage.go), and encodeTurn encodes its changes (delta.go).
//  5. durable.handOver passes them to package group (handover.go). That launches them when the mailbox is empty (closeGroup in
//     run.go), and package journal writes them with Commit of the state store.
//  6. answerStored sends the reply after the commit (reply.go), with call.answer (call.go).
//
// # A transaction
//
//  1. Turn.Join begins it with the first call of a handler (nested.go). The actor of this handler is the root.
//  2. activation.follow sets each called actor to the state that the call lists. call.prepare locks it with its changes
//     (participant.go, lock.go).
//  3. The root's turn ends. The called actors of its node are handed over with it (root.go). If a busy actor is on another
//     node, that node stores the transaction instead (storer.go).
//  4. node.Decide tells the result to the actors that are still locked (unlock.go).
//
// A call that takes long searches for a circle of waits with package circle (wait.go, circle.go).
//
// A preview is a transaction that describes its changes before the decision (shown.go).
//
// An undo restores the state, and the next turn makes the instance fit it again (undo.go).
//
// # A message
//
//  1. Turn.Store adds it to the commit of its sender (nested.go).
//  2. Shard.Send delivers it after the commit, as a call (delivery.go). Package outbox decides when.
//  3. A caller that is no actor has no commit, so changeTasks stores its message with the receiver (change.go). The message
//     then runs like a timer that is due.
//
// # A timer
//
//  1. Turn.Store or changeTasks stores it, and the agenda of the shard gets its due time.
//  2. agenda.fire wakes the actor at that time (agenda.go). runBackground runs between its calls (background.go).
//  3. durable.nextTask makes a call of the timer (storedtask.go). It passes stages 3 to 5 of a call.
//  4. durable.changesAfterSuccess adds the next due time to the same commit, or durable.changesAfterFailure a retry.
//
// A task or process that may have killed a node stores a mark before it runs (crash.go).
//
// # A process
//
//  1. It begins as a message, whose handler startProcess only stores it (process.go).
//  2. startProcesses passes it to package process after that commit, which runs its code in a goroutine.
//  3. processShard.Turn stores the result of each step, as a call (step.go).
//  4. checkWaits ends its waits, in the turns that change the state.
package actor
