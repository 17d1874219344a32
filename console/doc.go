// Package console serves a node's dashboard, the admin API that the cajun CLI uses, Prometheus metrics and health probes.
//
// One option of cajun.Start adds it to a node:
//
//	console.With("127.0.0.1:9090")
//
// The port serves these paths:
//
//   - / is the web dashboard.
//   - The services of cajun.admin.v1, such as /cajun.admin.v1.AdminService/, are the API for operators, with Connect, gRPC and gRPC-Web.
//   - /metrics has the metrics of this node in the Prometheus text format.
//   - /livez answers with status 200 while the node runs.
//   - /readyz answers with status 200 while the node can host and call actors, and otherwise with 503 and the reason.
//
// Each node answers for the whole cluster, except at /metrics and the probes. See docs/cli.md.
package console
