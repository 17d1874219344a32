//go:build slow

package bulk_test

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
)

// reminder has no state, and sets a timer in a call for which its node does not load it.
type reminder struct {
	probev1cajun.UnimplementedEcho
	self  *cajun.Self
	rings *atomic.Int32
}

func (r *reminder) EchoSure(ctx context.Context, _ *probev1.EchoRequest) (*probev1.EchoReply, error) {
	_ = cajun.Schedule(ctx, probev1cajun.NewEchoPid(r.self, r.self.Key()).NoteSure, new(probev1.EchoRequest), cajun.Timer{Name: "t", After: time.Hour})
	return new(probev1.EchoReply), nil // the call has to fail also if the handler ignores the error
}

func (r *reminder) NoteSure(context.Context, *probev1.EchoRequest) error {
	r.rings.Add(1)
	return nil
}

// The replacement would drop the timer, while the restored actors of the same call keep their changes.
func TestClosedActorWithoutAStateTakesNoWork(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		var rings atomic.Int32
		w := newHeldActors(t)
		w.kind = probev1cajun.EchoKind
		w.startWithClient(1, probev1cajun.HostEcho(func(self *cajun.Self) (*reminder, error) {
			return &reminder{self: self, rings: &rings}, nil
		}))
		pid := probev1cajun.NewEchoPid(w.Client(), "e")
		w.want(done, "e", stepOf(closeIt))
		harness.Pass(time.Minute)
		untilTimeout := t.Context() // the call is retried until the default timeout
		if _, err := pid.EchoSure(untilTimeout, new(probev1.EchoRequest)); err == nil || !strings.Contains(err.Error(), "an import restores") {
			t.Errorf("a call of a closed actor: %v", err)
		}
		w.want(done, "e", stepOf(statev1.ImportStep_ACTION_DELETE))
		harness.Must(pid.EchoSure(neutral.Context(t), new(probev1.EchoRequest)))
		harness.Pass(2 * time.Hour)
		if rings.Load() != 1 {
			t.Errorf("the timer has rung %d times", rings.Load())
		}
	})
}
