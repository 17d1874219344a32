// Package engine joins the parts of a node, and starts and stops them. Packages that extend the framework, such as gateways,
// also use this one.
//
// A call passes these packages:
//
//   - dispatch prepares the call, finds the owner of the actor, and retries failed attempts.
//   - peer sends the request to the owner's node, if that is another one, and waits for the response.
//   - actor queues the call in the mailbox of its actor, runs the handler, and stores the changes.
//
// rpc has the types of calls that all these packages share. Package outbox delivers stored messages, stream carries
// events, and schema describes kinds without generated code. The file connect.go joins the packages.
package engine
