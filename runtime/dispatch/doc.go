// Package dispatch brings a call to the owner of its actor, and the answer back.
//
// Pid.Invoke prepares a call, and the interceptors run around it. The Dispatcher finds the owner of the actor's shard,
// sends the call to it, and retries failed attempts as far as the delivery level allows. The owner can be this node.
//
// Schedule, SendAll, QueueOf and Watch get a method as a Go function. capture.go finds the call that it stands for.
package dispatch
