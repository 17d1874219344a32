package processes

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/cajun-go/cajun"
)

// TestKeepInTurn checks that a Turn whose error would keep its changes is refused with the reason.
func TestKeepInTurn(t *testing.T) {
	fakeTime(t, func(t *testing.T) {
		c, pid := startOne(t, func(p *process) error {
			return p.Turn("count", func(_ context.Context, o *order) error {
				return errors.Join(o.set("count", 1), cajun.Keep(errors.New("refused")))
			})
		})
		if reason := letter(t, c).Reason; !strings.Contains(reason, "cajun.Keep does not work in a Turn") {
			t.Errorf("the dead letter says %q", reason)
		}
		if state := stateOf(t, pid); len(state.GetFields()) != 0 {
			t.Errorf("the state is %v", state)
		}
	})
}
