package versions

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
)

// The losers of a First are undone whatever its winner returns. So their compensations do not handle the winner's error, as those of the
// other branches of an All do.
func TestErrorBesideUndoneBranch(t *testing.T) {
	for name, c := range map[string]struct {
		group  func(p *process, branches ...code) error
		isDead bool
	}{
		"First": {func(p *process, branches ...code) error {
			_, err := cajun.First(p, "group", branches...)
			return err
		}, true},
		"All": {func(p *process, branches ...code) error { return cajun.All(p, "group", 0, branches...) }, false},
	} {
		t.Run(name, func(t *testing.T) {
			inShop(t, func(s *shop) {
				rival := func(p *process) error {
					p.Compensate(s.stepCode("undo rival", 0))
					return s.step(p, "rival", time.Minute)
				}
				failing := func(p *process) error {
					p.Sleep("pause", time.Second)
					return p.Step("check", func(context.Context, string) error { return cajun.Final(errors.New("declined")) })
				}
				s.run(func(p *process) error { return c.group(p, rival, failing) })

				if !c.isDead {
					s.wantEnded(time.Minute, "rival, undo rival")
					return
				}
				s.wantEffects(time.Minute, "rival, undo rival")
				s.wantOpen(true, "declined")
			})
		})
	}
}
