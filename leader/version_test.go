package leader

import (
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/protocol"
)

// TestStopOfMixedClusterKeepsVersion lets an older client leave a moment before the only host drains.
func TestStopOfMixedClusterKeepsVersion(t *testing.T) {
	run(t, 0, 4, func(t *testing.T, c *cluster) {
		older := c.add(func(m *member.Member) {
			m.ClientOnly = true
			m.Protocol = protocol.Own - 1
		})
		host := c.add(func(m *member.Member) { m.Protocol = protocol.Own })
		c.within(time.Minute, "the host leads", host.leads)

		c.kill(older)
		c.within(time.Minute, "the older client has left", func() bool { return host.view.Snapshot().MayRaiseVersion() })
		c.drain(host)
		pass(time.Minute)
		if isRaised(host.view.Snapshot()) {
			t.Fatal("a leader that drains has raised the version")
		}

		c.add(func(m *member.Member) { m.Protocol = protocol.Own })
		host.stop()
		c.within(time.Minute, "the next leader raises the version", func() bool {
			leaders := c.leaders()
			return len(leaders) == 1 && isRaised(leaders[0].view.Snapshot())
		})
	})
}
