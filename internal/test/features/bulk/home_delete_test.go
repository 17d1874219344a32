//go:build slow

package bulk_test

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1/tenantsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// send lets an invoice send a message.
func (w *invoices) send(from, to string, f homeadmin.Function) {
	w.Helper()
	w.run(from, w.tell(to, f))
}

// addSlowly returns a function that adds a cent after a time.
func addSlowly(d time.Duration) homeadmin.Function {
	return func(ctx context.Context, i *homeadmin.Invoice) error {
		time.Sleep(d)
		return homeadmin.Add(1)(ctx, i)
	}
}

// TestDeleteWaitsForMessages deletes a home whose messages create an actor later. That of another home is still delivered.
func TestDeleteWaitsForMessages(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startHomes(t, 2)
		w.send("acme/sender", "other/1", addSlowly(8*time.Second))
		w.send("acme/sender", "acme/failing", homeadmin.Fail)
		w.send("acme/sender", "acme/a", func(ctx context.Context, i *homeadmin.Invoice) error {
			time.Sleep(time.Second)
			return tenantsv1cajun.NewInvoicePid(i.Self, "acme/b").Tell(ctx, w.Request(addSlowly(time.Second)))
		})
		var waited int64
		if err := w.home("acme").WithProgress(func(p cajun.HomeProgress) { waited = max(waited, p.Messages) }).Delete(neutral.Context(t)); err != nil {
			t.Fatal(err)
		}
		delivered := w.homeTotals("other").GetStateBytes() > 0
		time.Sleep(time.Minute)
		if got := w.homeTotals("acme"); got.GetActors() != 0 || waited == 0 || !delivered {
			t.Errorf("the home has %v; the deletion has waited for %d messages", got, waited)
		}
	})
}

// afterScan calls a function after each scan of invoices.
type afterScan struct {
	f func()
}

func (s *afterScan) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Scan: s.scan})
}

func (s *afterScan) scan(ctx context.Context, shard state.Shard, after string, limit int, next statetest.ScanFunc) ([]state.Stored, error) {
	page, err := next(ctx, shard, after, limit)
	if shard.Kind == tenantsv1cajun.InvoiceKind && s.f != nil {
		s.f()
	}
	return page, err
}

// TestDeleteSearchesAgain creates an actor behind the back of the first search, or of each one.
func TestDeleteSearchesAgain(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		store := new(afterScan)
		w := startHomes(t, 1, cajun.WithState(store.wrap(memstate.New())))
		w.run(neighbour("a"), homeadmin.Add(1))
		create := func() {
			if _, err := w.invoice("acme").Run(neutral.Context(t), w.Request(homeadmin.Add(1))); err != nil {
				t.Error(err)
			}
		}
		store.f = sync.OnceFunc(create)
		if err := w.home("acme").Delete(neutral.Context(t)); err != nil || w.homeTotals("acme").GetActors() != 0 {
			t.Errorf("the home still has an actor, error %v", err)
		}
		store.f = func() { visit(t, w.Client(), "acme/ann") }
		if err := w.home("acme").Delete(neutral.Context(t)); connect.CodeOf(err) != connect.CodeFailedPrecondition || !strings.Contains(err.Error(), "stop them") {
			t.Errorf("the deletion of a home in use has the error %v", err)
		}
	})
}

// TestDeleteWhileCallsAreRefused calls an actor after each search. Calls that store nothing must not keep the deletion from its end.
func TestDeleteWhileCallsAreRefused(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		store := new(afterScan)
		w := startHomes(t, 1, cajun.WithState(store.wrap(memstate.New())))
		w.run("acme/1", homeadmin.Add(1))
		call := func(f homeadmin.Function) func() {
			return func() { _, _ = w.invoice("acme").Run(neutral.Context(t), w.Request(f)) } // the deletion shows the effect
		}
		store.f = call(homeadmin.Add(1))
		if err := w.home("acme").Delete(neutral.Context(t)); !strings.Contains(fmt.Sprint(err), "stop them") {
			t.Errorf("with calls that store a state, the deletion has the error %v", err)
		}
		store.f = call(homeadmin.Fail)
		if err := w.home("acme").Delete(neutral.Context(t)); err != nil || w.homeTotals("acme").GetStateBytes() != 0 {
			t.Errorf("with refused calls, the home has %v, error %v", w.homeTotals("acme"), err)
		}
	})
}

// TestDeleteContinues deletes a home of several pages. One actor is stuck at first, a node is killed, and the caller gives up once.
func TestDeleteContinues(t *testing.T) {
	const actors = 1100
	harness.FakeTime(t, func(t *testing.T) {
		w := startHomes(t, 3)
		add := w.Request(homeadmin.Add(1))
		for i := range actors {
			if _, err := w.invoice(fmt.Sprint("acme/", i)).Run(neutral.Context(t), add); err != nil {
				t.Fatal(err)
			}
		}
		var stuck sync.WaitGroup
		defer stuck.Wait()
		ctx, cancel := context.WithCancel(neutral.Context(t))
		defer cancel()
		// This caller gives up, too. Its retry after the kill could create the deleted actor again, which would then count twice.
		stuck.Go(func() { _, _ = w.invoice("acme/0").Run(ctx, w.Request(addSlowly(9*time.Second))) })
		time.Sleep(time.Millisecond)
		err := w.home("acme").WithProgress(func(cajun.HomeProgress) { cancel() }).Delete(ctx)
		left := w.homeTotals("acme").GetActors()
		if err == nil || left < 2 || left == actors {
			t.Fatalf("%d actors are left, error %v", left, err)
		}
		stuck.Wait()
		w.Kill(w.Owner(w.invoice("acme")))
		var done cajun.HomeProgress
		err = w.home("acme").WithProgress(func(p cajun.HomeProgress) { done = p }).Delete(neutral.Context(t))
		if got := w.homeTotals("acme"); err != nil || got.GetActors() != 0 || done.Actors != int64(left) {
			t.Errorf("%d of %d actors were deleted, and the home has %v, error %v", done.Actors, left, got, err)
		}
	})
}

// TestDeleteWhilePaused checks that messages which cannot be delivered are an error, because they would create actors later.
func TestDeleteWhilePaused(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startHomes(t, 1, cajun.WithPause())
		w.run("acme/1", homeadmin.Add(1))
		w.send("acme/1", "acme/2", homeadmin.Add(1))
		err := w.home("acme").Delete(neutral.Context(t))
		if got := w.homeTotals("acme"); err == nil || !strings.Contains(err.Error(), "cajun resume") || got.GetStateBytes() != 0 || got.GetMessages() != 1 {
			t.Errorf("the home has %v, error %v", got, err)
		}
		if export := w.exportHome("acme"); !strings.Contains(export, `"type":"sent"`) {
			t.Errorf("the export lacks the message:\n%s", export)
		}
	})
}

// TestDeleteKeepsDebts deletes a home whose message to another home fails. Only a person may give that message up.
func TestDeleteKeepsDebts(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startHomes(t, 2)
		w.send("acme/sender", "other/1", homeadmin.Fail)
		w.run("acme/2", homeadmin.Add(1))
		err := w.home("acme").Delete(neutral.Context(t))
		if got := w.homeTotals("acme"); !strings.Contains(fmt.Sprint(err), "acme/sender has dead letters") || got.GetActors() != 1 || got.GetDeadLetters() != 1 {
			t.Fatalf("the home has %v, error %v", got, err)
		}
		for letter, err := range w.Node(0).DeadLetters(neutral.Context(t), tenantsv1cajun.InvoiceKind) {
			if err != nil || w.Node(0).Discard(neutral.Context(t), letter) != nil {
				t.Fatal("the dead letter cannot be discarded", err)
			}
		}
		if err := w.home("acme").Delete(neutral.Context(t)); err != nil || w.homeTotals("acme").GetActors() != 0 {
			t.Errorf("the home still has an actor, error %v", err)
		}
	})
}

// TestDeleteIsNoPartOfTransactions checks the refusal in a handler and in Atomically.
func TestDeleteIsNoPartOfTransactions(t *testing.T) {
	w := startHomes(t, 1)
	w.run("acme/1", homeadmin.Add(1))
	try := func(ctx context.Context) error {
		if err := w.Node(0).Home("tenant", "acme").Delete(ctx); !strings.Contains(fmt.Sprint(err), "nothing was deleted") {
			t.Errorf("the error is %v", err)
		}
		return nil
	}
	w.run("other/1", func(ctx context.Context, _ *homeadmin.Invoice) error { return try(ctx) })
	if err := cajun.Atomically(neutral.Context(t), w.Node(0), try); err != nil || w.homeTotals("acme").GetActors() != 1 {
		t.Errorf("the home is deleted, or there is the error %v", err)
	}
}
