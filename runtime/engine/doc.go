// Package engine joins the parts of a node, and starts and stops them. Begin to read the engine here: start.go starts the parts in
// their order, connect.go joins them, and drain.go stops them. The parts are in the folder internal.
//
// A call passes these packages:
//
//  1. internal/dispatch prepares the call, finds the owner of the actor with package placement, and retries failed attempts.
//  2. internal/call/peer sends the request over a link to the owner's node, if that is another one, and waits for the response.
//  3. internal/actor queues the call in the mailbox of its actor, and runs the handler. Its comment lists the stages of calls,
//     transactions, messages, timers and processes.
//  4. internal/commit/group joins the turns of actors, and internal/commit/journal writes them to the state store.
//
// The other parts are in groups, too:
//
//   - internal/call has the types that all stages share (rpc), streams of events, and metrics and traces.
//   - internal/task has the work that no caller waits for: stored messages, timers and processes.
//   - internal/cluster knows the members of the cluster and its time. Package leader moves shards between them.
//   - internal/view shows actors to queries, gateways and operators.
//
// docs/architecture.md gives the reasons for this design. The tests of whole nodes are in internal/test/features/engine.
package engine
