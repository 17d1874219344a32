package allfeatures

import (
	"context"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/cajun-go/cajun"
	promisesv1 "github.com/cajun-go/cajun/internal/test/support/gen/promises/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/promises/v1/promisesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// TestSabotage checks that the checks can fail. Each case adds an operation that does something else than the trace says.
func TestSabotage(t *testing.T) {
	thorough.Slow(t, "it plays several histories")
	for broken, operation := range map[promise]func(context.Context, *client){
		workStays: sendTimes(0), storedOnce: sendTimes(2), messagesInOrder: sendBackwards,
		failuresUndo: callOutside(true), allOrNothing: callOutside(false), serializable: readTwoMoments,
	} {
		w := playWatched(t, newSummary(), func() *history {
			w := newHistory(1, func(name string, _ bool) bool {
				return slices.Contains([]string{"calls", "transactions", "work", "messages"}, name)
			})
			w.clients, w.operations = 1, []func(context.Context, *client){operation}
			return w
		})
		if v, found := w.broken[broken]; !found || !strings.Contains(w.describe(v), "request") {
			t.Errorf("the checks have missed %q, and have found %v", broken, slices.Collect(maps.Keys(w.broken)))
		}
	}
}

func (c *client) plain(by way) *request { return &request{way: by, to: c.w.cells[0], plan: c.planOf()} }

func sendTimes(n int) func(context.Context, *client) {
	return func(ctx context.Context, c *client) {
		_ = send(ctx, c, c.plain(wayTell), func(p promisesv1cajun.CellPid, ctx context.Context, m *promisesv1.Request) (err error) {
			for range n {
				err = p.Tell(ctx, m)
			}
			return err
		})
	}
}

func sendBackwards(ctx context.Context, c *client) {
	var late func() error
	_ = send(ctx, c, c.plain(wayTell), func(p promisesv1cajun.CellPid, ctx context.Context, m *promisesv1.Request) error {
		late = func() error { return p.Tell(ctx, m) }
		return nil
	})
	_ = send(ctx, c, c.plain(wayTell), promisesv1cajun.CellPid.Tell)
	_ = late()
}

// pretend records a transaction, and runs its steps without one.
func (c *client) pretend(ctx context.Context, steps ...*step) {
	c.transact(&request{way: wayAtomically, plan: c.planOf(steps...)}, func(_ *cajun.Node, f func(context.Context) error) error { return f(ctx) })
}

func callOutside(fails bool) func(context.Context, *client) {
	return func(ctx context.Context, c *client) {
		c.pretend(ctx, callStep(*c.plain(wayDo)), callStep(*c.plain(wayDo)), failStep(func() bool { return fails }, false))
	}
}

func readTwoMoments(ctx context.Context, c *client) {
	change := &step{text: "change", do: func(ctx context.Context, _ *run) error { return call(ctx, c, c.plain(wayDo)) }}
	c.pretend(ctx, callStep(*c.plain(wayGet)), change, callStep(*c.plain(wayGet)))
}
