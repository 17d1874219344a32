//go:build slow && unix

package update

import (
	"testing"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/protocol"
)

// outdated is the last release that cannot run beside this version. oldest is the next one, which runs beside both.
const outdated, oldest = "v0.6.0", "v0.7.0"

// TestOutdatedRelease starts nodes of the release outdated and of this version beside one that works with both. The later one is refused.
func TestOutdatedRelease(t *testing.T) {
	beside(t, outdated, func(t *testing.T) {
		const advice = "stop all nodes first"
		s := newEtcd(t)
		old := compile(t, outdated, starter)
		current := compile(t, present, starter)
		s.launch(compile(t, oldest, starter), "bridge")
		first := s.launch(old, "first", "-client")
		s.refuse("node first runs "+outdated, current)
		s.refuse(advice, current, "-client")
		first.terminate()
		s.launch(old, "again").terminate() // the refused nodes have changed nothing

		s.launch(current, "recent")
		s.refuse(advice, old)
		s.refuse(advice, old, "-client")
	})
}

// TestUpgradedClusterRefusesRelease starts the newest release after the cluster version has risen: beside a new node, and alone.
func TestUpgradedClusterRefusesRelease(t *testing.T) {
	beside(t, oldest, func(t *testing.T) {
		const reason = "the cluster was upgraded to v" + protocol.Release
		s := newEtcd(t)
		old := compile(t, oldest, starter)
		last := s.launch(old, "last")
		recent := s.launch(compile(t, present, starter), "recent")
		s.launch(old, "during the upgrade", "-client").terminate()

		observer := s.node(cajun.WithClientOnly())
		last.terminate()
		awaitTrue(t, "the new cluster version", func() bool {
			c, err := extend.Engine(observer).Admin().GetCluster(t.Context(), new(adminv1.GetClusterRequest))
			return err == nil && c.GetClusterVersion() == protocol.Own.String()
		})
		s.refuse(reason, old, "-client")

		observer.Close()
		recent.terminate()
		s.refuse(reason, old)
	})
}
