package engine

import (
	"cmp"
	"context"
	"time"

	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/protocol"
)

// leaveMargin is how much longer than the lease of a killed node the start waits for its end.
const leaveMargin = 2 * time.Second

// followMembers begins to follow the members as soon as there is a metadata store, and does nothing later. It returns an
// error if a member cannot work with this version. So it must run before this node changes a store.
func (n *Node) followMembers(ctx context.Context) (err error) {
	c := n.config
	if n.view != nil || c.Metadata == nil {
		return nil
	}
	if n.view, err = member.NewView(ctx, c.Metadata, n.space, n.logger); err != nil {
		return err
	}
	older := protocol.V1 // the protocol of members whose records do not tell it
	var mismatch error
	fits := func(s *member.Snapshot) bool {
		for m := range s.All() {
			mismatch = protocol.Check(m.Name, cmp.Or(m.Protocol, older), "this one", protocol.Own)
			if mismatch != nil {
				return false
			}
		}
		return true
	}
	if fits(n.view.Snapshot()) {
		return nil
	}
	// Clusters of V1 have no time.
	if _, found, err := c.Metadata.Get(ctx, n.space.Time()); err != nil {
		return err
	} else if found {
		older = protocol.V2
	}
	if fits(n.view.Snapshot()) {
		return nil
	}
	n.logger.Warn("the start waits for the end of another node, which may have been killed", "error", mismatch)
	waiting, cancel := context.WithTimeout(ctx, c.LeaseTTL+leaveMargin)
	defer cancel()
	if _, err := n.view.Wait(waiting, fits); err != nil {
		return mismatch
	}
	return nil
}
