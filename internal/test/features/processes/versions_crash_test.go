package processes

import (
	"sync/atomic"
	"testing"
	"time"
)

// The node dies between a stored step and the place of a new one. The next node must not take the process for an old one.
func TestCrashBeforeNewStepDoesNotSkipIt(t *testing.T) {
	for name, isNew := range map[string]func(*process) bool{
		"IsNew":   func(p *process) bool { return p.IsNew("fraud check") },
		"Version": func(p *process) bool { return p.Version() >= 1 },
	} {
		t.Run(name, func(t *testing.T) {
			withPlainVersions(t, func(s *versionedOrders) {
				var hasCrashed atomic.Bool
				c := func(p *process) error {
					if err := countingTurn(p, "reserve", "reserved"); err != nil {
						return err
					}
					if !hasCrashed.Load() {
						time.Sleep(time.Second)
					}
					if isNew(p) {
						if err := s.step(p, "check", 0); err != nil {
							return err
						}
					}
					return s.step(p, "ship", 0)
				}
				s.deploy(0, 1, c)
				s.start("")
				s.wantEffects(time.Second/2, "")

				hasCrashed.Store(true)
				s.deploy(0, 1, c)
				s.wantEnded(time.Minute, "check, ship")
				if n := s.signal("").count("reserved"); n != 1 {
					s.Errorf("the order is reserved %d times", n)
				}
			})
		})
	}
}
