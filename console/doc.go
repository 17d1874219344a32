// Package console shows and changes a running cluster: in a browser, with the command cajun, and for Prometheus.
//
// One option of cajun.Start adds it to a node:
//
//	console.With("127.0.0.1:9090")
//
// The port serves these paths:
//
//   - / is the web console.
//   - The services of cajun.admin.v1, such as /cajun.admin.v1.AdminService/, are the API for operators, with Connect, gRPC and
//     gRPC-Web.
//   - /metrics has the metrics of this node in the text format of Prometheus.
//   - /livez answers with status 200 while the node runs.
//   - /readyz answers with status 200 while the node can host and call actors, and otherwise with 503 and the reason.
//
// The console of each node answers for the whole cluster, except /metrics and the probes.
package console
