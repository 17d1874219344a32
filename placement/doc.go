// Package placement decides which node owns which shard, and implements the decision.
//
// Rendezvous hashing proposes an owner (Order, Plan). One record per shard in the metadata store decides (Record,
// Table), and a fence in the state store enforces the decision. Each node has a Manager, which claims, seals, hands
// over and drops shards.
//
// Kinds with the same homes are planned together (Convoy). If their calls are uneven for minutes, Traffic proposes moves.
package placement
