// Package rpc describes a call as one value: its kind, method, actor and deadline, and its result or failure. The caller's
// node and the actor's node share these types.
package rpc
