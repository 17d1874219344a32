package processes

import (
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
)

// The condition comes from a run that is idle, from one that a test cluster has replaced after a step, and from a search after a crash.
func TestDeferredFunctionLeavesCondition(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		var open atomic.Int32
		c := func(p *process) error {
			open.Add(1)
			defer open.Add(-1)
			needed := map[string]bool{"ann": true, "bob": true, "eve": true, "joe": true}
			defer clear(needed)
			approval := func(p *process) error {
				cajun.Wait(p, "approved", 24*time.Hour, func(o *order) (bool, bool) {
					for name := range needed {
						if o.count(name) == 0 {
							return false, false
						}
					}
					return true, true
				})
				return s.step(p, "pay", 0)
			}
			return cajun.All(p, "all", 0, approval, func(p *process) error {
				_ = s.step(p, "ask", 0)
				return s.step(p, "remind", 2*time.Second)
			})
		}
		s.run(c)
		time.Sleep(time.Second)
		s.signal("ann")
		s.wantEffects(5*time.Second, "ask, remind")
		s.signal("bob")
		s.wantEffects(time.Second, "ask, remind")
		if n := open.Load(); n != 1 {
			s.Errorf("the code is parked %d times", n)
		}

		s.deploy(1, 1, c)
		s.signal("eve")
		s.wantEffects(time.Second, "ask, remind")
		s.signal("joe")
		s.wantEnded(time.Second, "ask, remind, pay")
		if n := open.Load(); n != 0 {
			s.Errorf("the code is still parked %d times", n)
		}
	})
}

func TestParkedCodeEndsWithItsNode(t *testing.T) {
	withPlainVersions(t, func(s *versionedOrders) {
		s.run(func(p *process) error {
			defer s.note("ended")
			defer time.Sleep(100 * time.Millisecond)
			waitFor(p, "never", cajun.NoLimit)
			return nil
		})
		s.wantEffects(time.Second, "")
		s.Must(s.Node(s.node).Close())
		if effects := strings.Join(s.effectsSoFar(), ", "); effects != "ended" {
			s.Errorf("after Close, the effects are %q", effects)
		}
	})
}
