package engine

import (
	"context"
	"time"

	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/internal/sleep"
)

// leaveMargin is how much longer than the lease of a killed node the start waits for its end.
const leaveMargin = 2 * time.Second

// followMembers begins to follow the members as soon as there is a metadata store, and does nothing later. It returns an
// error if a member cannot work with this version. So it must run before this node changes a store.
func (n *Parts) followMembers(ctx context.Context) (err error) {
	c := n.config
	if n.view != nil || c.Metadata == nil {
		return nil
	}
	n.view, err = member.NewView(ctx, c.Metadata, n.space, n.logger)
	if err != nil {
		return err
	}
	if err := n.view.Snapshot().CheckClusterVersion(); err != nil {
		return err
	}
	// Unlike CheckProtocol, this also refuses a member whose record cannot be read.
	return n.awaitMembers(ctx, func(m *member.Member) error {
		return protocol.Check(m.Name, m.Protocol, "this one", protocol.Own)
	})
}

// awaitMembers returns the error of check for a member, unless that member ends as soon as a killed node would.
func (n *Parts) awaitMembers(ctx context.Context, check func(*member.Member) error) error {
	mismatch := firstMismatch(n.view.Snapshot(), check)
	if mismatch == nil {
		return nil
	}
	n.logger.Warn("the start waits for the end of another node, which may have been killed", "error", mismatch)
	waiting, cancel := context.WithTimeout(ctx, n.config.LeaseTTL+leaveMargin)
	defer cancel()
	_, _ = n.view.Wait(waiting, func(s *member.Snapshot) bool { // mismatch has the result
		mismatch = firstMismatch(s, check)
		return mismatch == nil
	})
	return mismatch
}

// checkVersions returns an error if the cluster version or a member rules out this release.
func checkVersions(s *member.Snapshot) error {
	if err := s.CheckClusterVersion(); err != nil {
		return err
	}
	return firstMismatch(s, (*member.Member).CheckProtocol)
}

// raiseVersion lets a host do what the leader would do a moment later. So a new cluster has the version of this release before its first call.
func (n *Parts) raiseVersion(ctx context.Context) error {
	if n.config.ClientOnly {
		return nil
	}
	return n.repeat(ctx, n.view.RaiseVersion)
}

// firstMismatch returns the first error of check for a member, or nil.
func firstMismatch(s *member.Snapshot, check func(*member.Member) error) error {
	for m := range s.All() {
		if err := check(m); err != nil {
			return err
		}
	}
	return nil
}

// expelOutdated ends the session of each member that joins later and is too old to work with this node. Such a release looks at the
// members only before it joins, or never, and would damage data that it does not know. It stops when its session has ended.
func (n *Parts) expelOutdated() {
	joined, cancel := n.view.Subscribe(func(_, after *member.Member) bool { return after != nil && isOutdated(after) })
	defer cancel()
	for {
		for m := range n.view.Snapshot().All() {
			if isOutdated(m) {
				n.expel(m)
			}
		}
		select {
		case <-joined:
		case <-n.ctx.Done():
			return
		}
	}
}

// isOutdated reports whether a member is too old to work with this node. A member that is too new ends its own start.
// One with an unknown protocol stays, because its record cannot be read.
func isOutdated(m *member.Member) bool { return m.Protocol < protocol.Own && m.CheckProtocol() != nil }

// expel revokes the lease of a member. It tries again until the member is gone, or this node stops.
func (n *Parts) expel(m *member.Member) {
	n.logger.Error("a node of an outdated release has joined, so this node ends its session", "error", m.CheckProtocol())
	pauses := sleep.Backoff{First: 10 * time.Millisecond, Longest: time.Second}
	for attempt := 1; n.view.Find(m.Session) != nil; attempt++ {
		ctx, cancel := context.WithTimeout(n.ctx, membersTimeout)
		err := n.config.Metadata.Revoke(ctx, m.Lease)
		cancel()
		if err == nil || !pauses.Wait(n.ctx, attempt) {
			return
		}
		n.logger.Warn("the session of an outdated node could not be ended: stop that node", "other", m.Name, "error", err)
	}
}
