package processes

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	shopv1 "github.com/cajun-go/cajun/examples/gen/shop/v1"
	"github.com/cajun-go/cajun/examples/gen/shop/v1/shopv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/link/memlink"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// deletable is an actor that Add deletes.
type deletable struct {
	shopv1cajun.UnimplementedSales
	self *cajun.Self
}

func (d *deletable) Add(ctx context.Context, _ *shopv1.AddRequest) error {
	return d.self.Delete(ctx)
}

// reportCode is the process Report.
type reportCode func(p *cajun.Process[*deletable]) error

func (f reportCode) Report(p *cajun.Process[*deletable], _ *shopv1.ReportRequest) error { return f(p) }

// runReport starts that process, lets a minute pass, and calls after.
func runReport(t *testing.T, ends *endings, f reportCode, after func(shopv1cajun.SalesPid)) {
	harness.FakeTime(t, func(t *testing.T) {
		meta := memmeta.New()
		records := memstate.New()
		defer records.Close()
		defer meta.Close()
		node, err := cajun.Start(t.Context(), cajun.WithMetadata(meta), cajun.WithState(ends.wrap(records)), cajun.WithTransport(memlink.NewNetwork().Transport()),
			shopv1cajun.HostSales(func(self *cajun.Self, _ *shopv1.SalesState) (*deletable, error) { return &deletable{self: self}, nil }, f),
			neutral.Options(t))
		if err != nil {
			t.Fatal(err)
		}
		defer node.Close()
		pid := shopv1cajun.NewSalesPid(node, "1")
		if err := pid.Report(t.Context(), new(shopv1.ReportRequest)); err != nil {
			t.Fatal(err)
		}
		harness.Pass(time.Minute)
		after(pid)
	})
}

// TestDeletionEndsStep checks that the context of a running step ends when the actor is deleted.
func TestDeletionEndsStep(t *testing.T) {
	ended := false
	runReport(t, new(endings), func(p *cajun.Process[*deletable]) error {
		return p.Step("call", func(ctx context.Context, _ string) error {
			<-ctx.Done()
			ended = true
			return ctx.Err()
		})
	}, func(pid shopv1cajun.SalesPid) {
		if err := pid.Add(context.Background(), new(shopv1.AddRequest)); err != nil {
			t.Error(err)
		}
		harness.Pass(time.Second)
		if !ended {
			t.Error("a step goes on although its actor is deleted")
		}
	})
}

// TestNoStepAfterDeletion checks that no step follows the turn that deletes the actor.
func TestNoStepAfterDeletion(t *testing.T) {
	deleted := false
	runReport(t, new(endings), func(p *cajun.Process[*deletable]) error {
		if err := p.Turn("delete", func(ctx context.Context, d *deletable) error {
			deleted = true
			return d.self.Delete(ctx)
		}); err != nil {
			return err
		}
		return p.Step("call", func(context.Context, string) error {
			t.Error("a step has begun after the deletion of its actor")
			return nil
		})
	}, func(shopv1cajun.SalesPid) {
		if !deleted {
			t.Error("the process has not run")
		}
	})
}

// endings notes the steps that a commit stores beside the removal of all steps.
type endings struct {
	left []string
	seen bool
}

func (e *endings) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Commit: e.commit})
}

func (e *endings) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	for _, c := range commits {
		for _, row := range c.Put {
			if len(c.DeletePrefixes) > 0 && strings.HasPrefix(row.Name, "s/") {
				e.left = append(e.left, row.Name)
			}
		}
		e.seen = e.seen || len(c.DeletePrefixes) > 0
	}
	return next(ctx, commits)
}

// TestSleepAtTheEnd checks that nothing remains of a process whose last step is a sleep.
func TestSleepAtTheEnd(t *testing.T) {
	store := new(endings)
	runReport(t, store, func(p *cajun.Process[*deletable]) error {
		p.Sleep("night", time.Millisecond)
		return nil
	}, func(shopv1cajun.SalesPid) {
		if !store.seen || len(store.left) > 0 {
			t.Errorf("the end of the process was stored: %v, and it leaves the steps %q", store.seen, store.left)
		}
	})
}
