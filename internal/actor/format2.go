package actor

import (
	"context"

	"github.com/cajun-go/cajun/internal/call/rpc"
)

// This file has what only nodes of release v0.2.0 need. They know neither processes nor unique fields, and do not compare
// protocols. So they would start with the stores of a later release.

// These texts begin the failures of what nodes of v0.2.0 do not know.
const (
	aProcess     = "a process cannot start"
	aUniqueValue = "the value of a unique field cannot be stored"
)

// excludeOlderHosts keeps nodes of v0.2.0 from starting as hosts of the kind. It returns a failure if it cannot store that.
func (n *node) excludeOlderHosts(ctx context.Context, kind, what string) *rpc.Failure {
	if _, done := n.excluded.Load(kind); done || n.State == nil {
		return nil
	}
	if err := n.Network.ExcludeOlderHosts(ctx, kind); err != nil {
		return rpc.Unavailable("%s now, because the record of its kind cannot be written: %v", what, err).WithCause(err)
	}
	n.excluded.Store(kind, true)
	return nil
}
