package processes

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/store/stateschema"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/state/memstate"
)

// TestStoredValuesOfAnotherType has a release that would read the numbers of requests and replies as zero. No start refuses it,
// because the store does not know the earlier declarations, as after an update from v0.4.0.
func TestStoredValuesOfAnotherType(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	harness.FakeTime(t, func(t *testing.T) {
		kind := &cajun.Kind{Name: orders.Name, Delivery: guarantee.ExactlyOnce}
		fulfil2 := cajun.NewOneWay[*wrapperspb.DoubleValue](kind, "Fulfil", cajun.MethodOptions{})
		approve2 := cajun.NewMethod[*wrapperspb.BoolValue, *wrapperspb.DoubleValue](kind, "Approve", cajun.MethodOptions{})
		store := memstate.New()
		c := harness.Start(t, 0, cajun.WithState(store))
		s := newServices()
		stop := func(node int) {
			c.Kill(node)
			if _, err := stateschema.Forget(t.Context(), store, kind.Name); err != nil {
				t.Fatal(err)
			}
		}
		first := host(func(p *process, r *wrapperspb.Int64Value) error {
			p.Sleep("night", day)
			return s.note(p, fmt.Sprint(r.GetValue()))
		})
		node := c.Add(first)
		pid := cajun.NewPid(c.Client(), orders, "17")
		keyed := cajun.WithIdempotencyKey(t.Context(), "k")
		begin(t, pid, 1200)
		if _, err := approve.Call(keyed, pid, wrapperspb.Bool(true)); err != nil {
			t.Fatal(err)
		}
		sleeps(t, c, pid)
		stop(node)
		node = c.Add(cajun.HostWithState(kind, newOrder,
			cajun.HandleProcess(fulfil2, func(p *process, r *wrapperspb.DoubleValue) error {
				p.Sleep("night", day)
				return s.note(p, fmt.Sprint(r.GetValue()))
			}),
			cajun.Handle(approve2, func(*order, context.Context, *wrapperspb.BoolValue) (*wrapperspb.DoubleValue, error) {
				return wrapperspb.Double(1), nil
			})))
		const misfit = "the stored value has another type"
		if reply, err := approve2.Call(keyed, cajun.NewPid(c.Client(), kind, "17"), wrapperspb.Bool(true)); err == nil {
			t.Errorf("the stored reply is read as %v", reply)
		}
		if err := fulfil.Send(t.Context(), cajun.NewPid(c.Client(), orders, "18"), wrapperspb.Int64(5)); !strings.Contains(fmt.Sprint(err), misfit) {
			t.Errorf("the message of an older program has the error %v", err)
		}
		c.Advance(day + time.Second)
		if !strings.Contains(failure(t, c, pid), misfit) {
			t.Errorf("the reason is %q", failure(t, c, pid))
		}
		stop(node)
		c.Add(first)
		harness.Until(t, time.Minute, "the step after the rollback", func() bool { return s.count("1200") == 1 })
		if s.count("0") > 0 {
			t.Error("the process has run with zero")
		}
	})
}
