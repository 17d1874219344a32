package peer

import (
	"fmt"

	"github.com/cajun-go/cajun/internal/cluster/member"
)

// This file explains the commonest reason why nodes cannot reach each other: the default address is a loopback address.

// listenAdvice says how a node gets an address that other machines can reach.
const listenAdvice = "give it a reachable address with cajun.WithListen, and add cajun.WithTLS"

// WarnOfLoopback logs one warning if this node advertises a loopback address, as soon as a member on another machine exists. It returns
// after that, or when the node stops.
func (ps *Peers) WarnOfLoopback() {
	self := ps.Session.Member()
	if !self.HasLoopbackAddress() {
		return
	}

	joined, cancel := ps.View.Subscribe(func(_, after *member.Member) bool { return after != nil && self.IsHiddenFrom(after) })
	defer cancel()

	for {
		if other := ps.memberElsewhere(); other != nil {
			ps.Logger.Warn("this node advertises a loopback address, which a member on another machine or in another container "+
				"cannot reach: "+listenAdvice, "address", self.Address, "other", other.Name)
			return
		}

		select {
		case <-joined:
		case <-ps.Context.Done():
			return
		}
	}
}

// memberElsewhere returns a member that cannot reach the loopback address of this node, or nil.
func (ps *Peers) memberElsewhere() *member.Member {
	self := ps.Session.Member()
	for other := range ps.View.Snapshot().All() {
		if self.IsHiddenFrom(other) {
			return other
		}
	}
	return nil
}

// ownAdvice returns what to do if the other nodes cannot reach this one.
func (ps *Peers) ownAdvice() string {
	if ps.memberElsewhere() == nil {
		return connectionAdvice
	}
	self := ps.Session.Member()
	return loopbackAdvice(&self)
}

// advice returns what to do if this node cannot reach the member with this session.
func (d *Endpoint) advice(session string) string {
	self := d.view.Find(d.session)
	other := d.view.Find(session)
	if self == nil || other == nil || !other.IsHiddenFrom(self) {
		return connectionAdvice
	}
	return loopbackAdvice(other)
}

func loopbackAdvice(m *member.Member) string {
	return fmt.Sprintf("node %s advertises the loopback address %s, which other machines and containers cannot reach: %s",
		m.Name, m.Address, listenAdvice)
}
