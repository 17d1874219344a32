// Package member has the limits and errors of a node's lease, and the clock that measures the lease.
//
// A node is a member of its cluster while it renews a lease in the metadata store. cajun.WithLeaseTTL sets the length of the
// lease, and cajun.WithClock replaces the clock in tests.
//
//	node, err := cajun.Start(ctx, store, cajun.WithLeaseTTL(2*member.DefaultTTL))
package member

import (
	"errors"
	"time"
)

// Values for cajun.WithLeaseTTL.
const (
	// DefaultTTL is the default.
	DefaultTTL = 5 * time.Second
	// MinTTL is the minimum. With a shorter TTL, short delays of the store or the scheduler would suspend nodes.
	MinTTL = time.Second
)

var (
	// ErrSuspended is returned while the node's lease may have expired. The node neither accepts nor answers calls until the
	// metadata store confirms the lease.
	ErrSuspended = errors.New("member: the session is suspended: the metadata store did not confirm its lease in time")
	// ErrLost is returned after the node's session has ended, because its member key or its lease is gone. The node has dropped its actors.
	// Start a new node. A client node rejoins the cluster instead, if it can.
	ErrLost = errors.New("member: the session is lost")
)
