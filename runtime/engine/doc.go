// Package engine joins the parts of a node, and starts and stops them. Begin to read the engine here: start.go starts the parts in
// their order, connect.go joins them, and drain.go stops them. The parts are beside this package.
//
// A call passes these packages:
//
//  1. runtime/dispatch prepares the call, finds the owner of the actor with package placement, and retries failed attempts.
//  2. runtime/call/peer sends the request over a link to the owner's node, if that is another one, and waits for the response.
//  3. runtime/actor queues the call in the mailbox of its actor, and runs the handler. Its comment lists the stages of calls,
//     transactions, messages, timers and processes.
//  4. runtime/commit/group joins the turns of actors, and runtime/commit/journal writes them to the state store.
//
// The other parts are in groups, too:
//
//   - runtime/call has the types that all stages share (rpc), streams of events, and metrics and traces.
//   - runtime/task has the work that no caller waits for: stored messages, timers and processes.
//   - internal/cluster knows the members of the cluster and its time. Package leader moves shards between them.
//   - internal/query, internal/schema and internal/admin show actors to queries, gateways and operators.
//
// docs/architecture.md gives the reasons for this design. The tests of whole nodes are in internal/test/features/engine.
package engine
