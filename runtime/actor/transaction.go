package actor

// Transactions
//
// A handler and the calls that join it change the stored state of their actors serializably. The protocol is optimistic concurrency
// control: a write locks its actor, and a read only notes a version, which the commit validates. A retry also locks what it reads, so
// that readers of hot actors get through. Wound-wait orders the locks. There is no two-phase commit, and no log of decisions: one atomic
// commit of the state store writes all actors. For each one, it compares the version, and the fence that names the owner of its shard.
//
// The root is the actor of the outermost handler, and its node is the coordinator. The actors that it calls, directly or not, are the
// participants. Each adds a part: the version that was read, or a prepared commit, which is the encoded change and exists only in memory.
// Without "prepared", a commit is always the atomic write of the state store.
//
// # Stages
//
//  1. Begin. The first call of the root's handler opens the transaction (Turn.openScope). Each call lists the versions and prepared
//     commits that its caller relies on, and has a place in the order of all calls (Scope.Next).
//  2. Execute. The participant discards its prepared commits that the call does not list (activation.follow), and runs its handler.
//     If that changes it, it locks itself (durable.lockWith). Its reply carries its part, and those of its own calls (call.endJoined,
//     Scope.Returned). An error carries only the versions that were read, unless it keeps the changes (turn_keep.go).
//  3. Submit. The root's handler returns, and its turn enters the next batch of group commit with all parts (durable.submitFor).
//     Participants that were called within the coordinator's node are validated and unlocked now, before the flush (Scope.afterStaging).
//     Whoever sees their changes commits in the same batch or later, and is rolled back with them: see package group.
//  4. Commit. The store accepts all parts, or none. After a conflict, the root's handler runs again (call.retryTurn). A transaction
//     that changes nothing, and has read the stored state of only one participant, needs no commit (mustStore).
//  5. Decide. The coordinator tells the other participants which prepared commits are stored (node.Decide). They roll back the rest,
//     and unlock (actorLock.end). A decision is sent once, and may get lost.
//
// A hot participant on another node would stay locked for a round trip to the store in each transaction. So its node becomes the storer,
// a commit delegate as in the last-agent optimization, and keeps the prepared commit. The root prepares its own turn, locks itself, and
// sends all parts there (durable.handToStorer). The storer runs stages 3 and 4 (call.storeTransaction), and the coordinator stage 5.
// A function of Atomically is a root without an actor, so it always delegates: to the storer, or else to one of its participants.
// A participant is hot if it has queued calls or unstored turns. Its own node decides that, if the call allows a storer
// (call.becomesStorer). A transaction has at most one storer: see transaction_storer.go.
//
// # Invariants
//
//  1. Only the commit of the state store decides. A decision merely reports its result, or says that it is unknown.
//  2. A locked actor runs only calls of its transaction, and only that transaction stages its turns.
//  3. A prepared commit that leaves its node is based on a stored version: the actor's earlier turns are stored first.
//  4. An actor follows the latest call. It rolls back each change that the call does not list, and refuses a call with an earlier place.
//     So a call that has timed out needs no message to undo it.
//  5. Safety does not depend on locks, because the commit validates locked actors, too. So an actor may give up its lock at any time.
//     If its prepared commit has left the node, the actor is in doubt, and first sends a probe (actorLock.resolve): it writes its old
//     state under the version that the commit needs. If the probe succeeds, the commit never can, and the actor rolls back. If it
//     conflicts, the stored record names the write that has won. The actor keeps its change if that is its prepared commit.
//  6. The root's reply, and the messages and timers of all turns, leave only after the commit.
//  7. The age of a transaction is the time of its first attempt on the coordinator, and a retry there keeps it. An older transaction
//     makes a younger one that blocks it run again, and a younger one waits (activation.woundYounger). Scope.nextAge has the exception.
//     Package deadlock breaks the cycles that this rule misses.
//
// # Order of mutexes
//
// The lock of a transaction on an actor (actorLock) is no mutex: other calls wait in the mailbox. Mutexes are taken in this order:
// effects.mu, the commit groups (durable.participant, several only through group.Participant.Stage), activation.mu, Turn.mu. None of
// these is taken under Scope.mu, or under the mutex of the registry.
//
// # When a node dies
//
// Its actors get new owners. Each raises the fence before it loads, so it sees all of a transaction or nothing, and no late commit follows.
//
// The coordinator dies. A participant that has been locked for inquireAfter asks it for the decision (actorLock.inquire), gets no answer,
// and applies invariant 5. It does not wait for the coordinator's successor.
//   - In stages 1 to 3, no commit was sent. The participant's probe succeeds, and it rolls back.
//   - In stage 4, the commit races with the probes of the participants, and with the new fence of the root. It wins against all of them
//     or fails as a whole, so all find the same result. The same is true for a commit that was delegated already.
//   - In stage 5, the participant finds its commit in the store, and keeps the change.
//
// The root's caller retries if its level allows that, and otherwise gets MaybeExecuted. At EXACTLY_ONCE, the reply is a part of the commit,
// so the retry gets it or runs for the first time (call_recall.go). It is a new transaction, so it waits for participants that are still
// locked. Nobody repeats a function of Atomically whose node has died.
//
// A participant's node dies, and loses its locks and prepared commits.
//   - In stage 2, the call is retried at the new owner. If its level forbids that, or it lists a lost change, the whole transaction runs
//     again. If no attempt is answered, the calling handler gets an error, and the transaction does not contain the call.
//   - In stages 3 and 4, the coordinator has the part. If the commit comes before the new fence, it succeeds, and the new owner loads the
//     change. Otherwise the store refuses it, all roll back, and the transaction runs again.
//   - In stage 5, nothing is lost. The new owner loads the result, and needs no decision.
//
// The storer dies, and loses the only copy of its prepared commit.
//   - Before the request to store is sent, nothing can be stored. The request fails, all roll back, and the transaction runs again.
//   - Later, the coordinator gets no answer within storeTimeout, and decides "unknown". The root and the other participants apply
//     invariant 5. Then the root replies if the commit has won, and runs again if not. Atomically repeats its request instead, at
//     EXACTLY_ONCE: the new owner has the stored reply, or reports the lost change. If the deadline comes first, it returns MaybeExecuted.
//
// # A failure that this prevents
//
// A transfer debits the root A, and credits B on another node. A's node sends the commit, which is delayed in the network, and dies. If
// B only read the store, it would find its old balance, roll back, and unlock. Then the commit arrives. A is debited, but B answers
// reads from memory without the credit, so the money seems lost. With invariant 5, B's probe has used up the version, and the store
// refuses the late commit for both actors.
//
// model/README.md describes the models that check these rules. call_order.go explains how calls and messages keep their order.
