// Package gateway serves the actors of a cluster to clients outside the cluster: curl, browsers, and programs with Connect, gRPC or
// gRPC-Web, in any language. It needs no user code. Any node can have a gateway, and every gateway serves all actor types of the cluster.
//
//	node, err := cajun.Start(ctx, cajunetcd.With(etcd), gateway.With("127.0.0.1:8080"))
//
//	curl -d '{"cents": 100}' -H 'Content-Type: application/json' \
//	  http://127.0.0.1:8080/actors/alice/bank.v1.Account/Deposit
//
// # Paths and keys
//
// The path of a method is /<pkg.Service>/<Method>. A call also needs the key of the actor. There are four ways to send the key:
//
//   - the path /keys/<key>/<pkg.Service>/<Method>, with a key from EscapeKey. BaseURL returns the base URL for a generated client.
//   - the path /actors/<key>/<pkg.Service>/<Method>, with a percent-encoded key
//   - the header Cajun-Key, with a percent-encoded key
//   - the field of the request with the option (cajun.v1.key)
//
// If a call has several keys, they must be equal. A key is any UTF-8 string of 1 to cajun.MaxKey bytes.
//
// # Calls
//
// The gateway routes and retries calls like a Pid, with the client's deadline. The client gets the error's code, message and details. The
// detail cajun.v1.CallStatus contains the outcome. The gateway hides internal error messages, such as node addresses and ordinary Go
// errors.
//
// With the header Idempotency-Key, a client can retry a call of an EXACTLY_ONCE method for a day, and the call commits exactly once. A
// retry gets the recorded reply and the header Idempotency-Replayed: true. Other methods reject the header.
//
// # Live queries
//
// Clients run live queries on methods with NO_SIDE_EFFECTS through the script /cajun/watch.js, through cajun.watch.v1.WatchService, or with
// a GET request that accepts text/event-stream. See docs/live.md, and docs/http.md for the protocol.
//
// # WebSocket
//
// With WithSocket, a WebSocket at /cajun/socket carries calls, streams and watches, in order for each
// actor. Browsers use it through /cajun/watch.js. See docs/websocket.md.
//
// # Security
//
// Every client that reaches a gateway can call every actor, unless WithAuthorize or WithInterceptors reject the call. So on another address
// than the loopback, a gateway needs WithTLS, and also WithAuthorize or verified client certificates. WithInsecure lifts both
// requirements. On loopback addresses without TLS, it accepts only requests for localhost or an IP address (see WithHosts).
// A gateway never serves the service for the communication between nodes.
package gateway
