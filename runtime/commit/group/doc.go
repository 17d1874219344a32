// Package group implements pipelined group commit: the turns of one or more actors share a commit of the state store, and the actors
// run further turns while it is written. A turn is one run of a handler. An actor is free as soon as its turn is staged in memory, so
// later turns see changes that are not durable yet (early lock release). This is safe because their replies wait, and because a failed
// commit aborts all turns that have seen its changes.
//
// # Terms
//
//   - A participant is an actor that takes part in group commit, from its load until it leaves memory. Unlike in a transaction, that
//     includes the root. Its journal (journal.Actor) has its stored data, its version, and its staged turns.
//   - A group is a set of participants whose staged turns must commit atomically. Each participant has its own group. A transaction
//     merges the groups of the actors that it has changed, locked, or read while they had unstored turns.
//   - A batch is the staged turns of a group, with the callbacks and deferred replies that wait for them. A flush writes one batch.
//
// The protocol of transactions is in runtime/actor/transaction.go. This package gets a transaction when its handlers have returned.
//
// # Stages
//
//  1. Stage. Participant.Stage locks the groups, and validates that the called actors of this node have had no other turn since the
//     transaction called them. It adds a turn to the journal of each changed actor, and merges the groups. If the batch is full, it
//     first flushes it and waits. A turn that writes nothing only defers its reply, with Participant.DeferReply.
//  2. Gather. The batch takes further turns until the last participant that has added one runs out of calls (Participant.Close), until
//     maxGathering has passed, or until somebody needs it stored (Participant.Settle).
//  3. Begin the flush. group.beginFlush encodes each participant's share of the commit, and sends it back to its own group. New
//     turns go to a new batch, whose flush waits for this one.
//  4. Write. batch.run calls journal.Flush.Write without a lock. The journal may put unrelated batches into one transaction of the
//     store. If the store refuses one of them, it writes the others again.
//  5. Complete or abort. For each participant, batch.complete runs the callbacks, such as those that send the stored messages, and then
//     the replies. batch.abort tells them the error instead. Then the next batch is flushed, if it is ready.
//
// # Invariants
//
//  1. The staged turns of an actor are in exactly one group.
//  2. An actor is in at most one flush, and its next flush begins only if that one is stored. So its turns become durable in order.
//  3. A successful reply leaves only when all turns that it may show are stored. Replies within a transaction are the exception:
//     the reply of the whole transaction waits instead. So are write-behind turns, see below.
//  4. A commit has the fence under which its actor was loaded, and the version that it replaces. The store checks both atomically.
//  5. A participant that has failed stages nothing more. The actor is loaded again, and not before its flush has ended.
//  6. The unstored turns of an actor are either all write-behind turns, or none of them is.
//
// Builds with invariants assert 2, 3, 6 and the fence of 4 (journal/invariants.go, runtime/actor/turn_invariants.go).
//
// # Write-behind
//
// A write-behind turn has replied before its commit, so nobody would repeat it after an abort. Therefore it never shares the fate of a
// turn that the store may refuse (invariant 6): Participant.Stage first stores the write-behind turns, and Participant.StageWriteBehind
// first stores the others. A write-behind batch differs in three ways:
//
//   - It has one participant, and gathers until it is due, or until something waits for it. Its turns coalesce, so it only grows with
//     the number of different timers that they change.
//   - After a failure that may pass, it is written again until the node loses the shard. The next batch gathers meanwhile.
//   - The Backlog of its shard lists it. A shard that moves closes the backlog, and waits until it is empty. A move for balance
//     begins only after that (Backlog.Empty).
//
// runtime/actor/turn_writebehind.go decides which turns these are, and who may see them.
// runtime/actor/model/write-behind.md has the model.
//
// # Fencing
//
// The fence of a shard is a fencing token in the state store: the epoch and the session of the shard's owner. A new owner raises it
// before it loads an actor. From then on, the store refuses each commit of the old owner, however late it arrives. No clock is
// involved. A node that gets such a refusal gives up the shard (Owner.Failed).
//
// # Unknown results
//
// After a timeout or a lost connection, the store may have applied the commit, or may still apply it. So the replies keep waiting, and
// journal.Flush.findStored sends a probe: it writes the old state of one changed actor under the version that the commit requires.
//
//   - If the probe is stored, the commit never can be. The batch is written again with the new version, a few times at most.
//   - If the version has changed, the record has the ID of the write that has won: the commit or the probe. The store has refused the probe
//     only after its standbys had that write.
//   - If the shard has a new fence, or has left the node, the next changed actor of the batch is probed. If none is left, the batch
//     aborts with the outcome MaybeExecuted.
//
// # Cascading aborts
//
// If a batch fails, each of its participants fails, and so does each member of the group that it is in by then (batch.abandon). Those
// members may have seen the lost changes. The cascade ends there: by invariant 2, no flush has begun with a turn that has seen them.
// These later turns are certainly not stored, so package actor loads the actors again and reruns their calls. It does the same for
// turns of the batch itself if another actor is the reason of the refusal. Their other callers get the error (durable.answerStored).
//
// If the store refuses an SQL statement of the program, only its transaction and those that depend on it are aborted. The rest of the
// batch is written again (refusal.go).
//
// # Order of locks
//
// The lock of a group guards its batch, and the journals and unexported state of its participants. A goroutine that needs several
// takes them in the order of group.order, and starts over if a participant has changed its group meanwhile (lockGroups). In package
// actor, effects.mu comes before the lock of a group. activation.mu, Turn.mu and the journal's own mutex come after it. A flush is
// written, and its callbacks and replies run, without the lock of a group.
//
// # If the node dies
//
//   - In stages 1 to 3, the staged turns are lost. No stored message has shown them, and no reply, except for write-behind turns.
//   - In stage 4, the store applies the whole batch before the next owner raises the fence, or none of it. That owner loads the result.
//   - In stage 5, the batch is durable, and replies and callbacks may be lost. The next owner finds the stored messages and timers.
//
// A caller cannot tell these cases apart. Its node retries the call if the delivery level allows that. At EXACTLY_ONCE, the reply is in
// the same commit as the state, so the next owner returns it or runs the call for the first time (runtime/actor/call_recall.go).
//
// # A failure that this prevents
//
// An account has a balance of 0. A deposit of 100 is staged, and its flush is slow. The account goes on: a read sees 100, and a transfer
// moves 80 to a second account. Meanwhile, another node takes the shard, and the store refuses the deposit. Had the read replied at
// once, its caller would have seen money that never existed. Had the second account committed alone, it would keep 80 that nobody
// has paid. Instead, the reply is deferred, and the second account is in the group of the first. All three turns abort.
package group
