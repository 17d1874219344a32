package placement

import (
	"slices"

	"github.com/cajun-go/cajun/internal/cluster/member"
)

// peers tells which members can own shards, according to the view of this node.
type peers struct {
	me   string // the session of this node
	view *member.View
}

// live reports whether a session is a member according to this node's view.
func (p peers) live(session string) bool {
	if session == p.me {
		return true // the store notices the end of this node's session before the view does
	}
	return p.view.Snapshot().Has(session)
}

// orphaned reports whether any node may claim a shard with this record.
func (p peers) orphaned(rec Record) bool {
	if rec.Phase == Released {
		return !p.live(rec.Target) // an empty target is never live
	}
	return !p.live(rec.Owner)
}

// othersHost reports whether another member takes shards of a kind.
func (p peers) othersHost(kind string) bool {
	return slices.ContainsFunc(Candidates(kind, p.view.Snapshot().All()), func(c Candidate) bool {
		return c.Session != p.me && !c.Draining
	})
}

// excluded reports whether this node takes no shards of a kind according to the member records.
func (p peers) excluded(kind string) bool {
	return slices.ContainsFunc(Candidates(kind, p.view.Snapshot().All()), func(c Candidate) bool {
		return c.Session == p.me && c.Draining
	})
}

// leaving returns the members that drain or are unreachable, except for those that host nothing.
func (p peers) leaving() (sessions []string) {
	for m := range p.view.Snapshot().All() {
		if (m.Draining || m.Unreachable != "") && !m.ClientOnly && len(m.Kinds) > 0 {
			sessions = append(sessions, m.Session)
		}
	}
	return sessions
}

// oldestHost reports whether this node is the oldest member that hosts a kind.
func (p peers) oldestHost(kind string) bool {
	for other := range p.view.Snapshot().All() {
		if other.Hosts(kind) {
			return other.Session == p.me
		}
	}
	return false
}
