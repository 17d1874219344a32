// Package nodes tests how nodes are configured, observed and connected, and where their actors run. It contains only tests. The name of
// a file begins with its feature:
//
//   - options: the effects of the options that no test of a feature checks
//   - telemetry: runtime/call/telemetry with the SDK of OpenTelemetry
//   - colocation: the shards and databases of actors with homes
//   - rebalancing: on which nodes homes run, and how the work of a cluster grows with its nodes, in fake time
//   - application: a chat, a ledger and a district of TPC-C, written as users write them, and audited after kills of nodes
//   - grpc: package connectlink and the gateway with the libraries for gRPC and HTTP/2
//
// No program imports this package, so its tests may use modules that programs do not need. In a user's module, `go mod tidy` downloads
// what the tests of imported packages need.
package nodes
