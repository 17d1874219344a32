//go:build slow

package bulk_test

import (
	"context"
	"log/slog"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	tenantsv1 "github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1/tenantsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// The actors of a home have the same shard.
const asking, asked = "acme/asking", "acme/asked"

// hooked is an invoice. That with the key asking calls another one in OnActivate.
type hooked struct {
	self    *cajun.Self
	state   *tenantsv1.InvoiceState
	hook    string
	results chan<- error
}

func (h *hooked) OnActivate(ctx context.Context) error { return h.ask(ctx, "OnActivate") }

func (h *hooked) ask(ctx context.Context, hook string) error {
	if hook != h.hook || h.self.Key() != asking {
		return nil
	}
	_, err := tenantsv1cajun.NewInvoicePid(h.self, asked).Run(ctx, new(tenantsv1.Request))
	if connect.CodeOf(err) != connect.CodeAborted { // otherwise the hook runs again
		h.results <- err
	}
	return err
}

func (h *hooked) Run(context.Context, *tenantsv1.Request) (*tenantsv1.InvoiceState, error) {
	return h.state, nil
}

func (h *hooked) Tell(context.Context, *tenantsv1.Request) error { return nil }

func (h *hooked) Collect(*cajun.Process[*hooked], *tenantsv1.Request) error { return nil }

// hookedVisitor has no state, so it can make that call in OnPassivate.
type hookedVisitor struct{ asker *hooked }

func (v hookedVisitor) OnPassivate(ctx context.Context) error { return v.asker.ask(ctx, "OnPassivate") }

func (hookedVisitor) Visit(context.Context, *emptypb.Empty) (*tenantsv1.InvoiceState, error) {
	return new(tenantsv1.InvoiceState), nil
}

// TestRestoreGoesOnDuringHandoff has a handoff that waits for a hook, which waits for a closed actor of the same home.
func TestRestoreGoesOnDuringHandoff(t *testing.T) {
	for _, hook := range []string{"OnActivate", "OnPassivate"} {
		for _, hasKeys := range []bool{false, true} { // idempotency keys are unpacked in further commits
			bubble.Test(t, func(t *testing.T) {
				w, results := startHooked(t, hook)
				steps := w.dumpAsked(hasKeys)
				w.want(done, asked, stepOf(closeIt))

				harness.Must(tenantsv1cajun.NewVisitorPid(w.Client(), asking).Visit(w.Context(), new(emptypb.Empty)))

				var waiting sync.WaitGroup
				defer waiting.Wait()
				waiting.Go(func() {
					if _, err := w.invoice(asking).Run(w.Context(), new(tenantsv1.Request)); err != nil {
						t.Errorf("%s: the call has failed: %v", hook, err)
					}
				})
				harness.Pass(time.Second)
				owner := w.Node(w.Owner(w.invoice(asked)))
				began := time.Now()
				waiting.Go(func() {
					if err := owner.Drain(t.Context()); err != nil {
						t.Error(err)
					}
				})
				harness.Pass(time.Second)

				w.want(done, asked, steps...)
				waiting.Wait()
				if err := <-results; err != nil || time.Since(began) > 4*time.Second {
					t.Errorf("%s has got %v, and the restore and the handoff have taken %v", hook, err, time.Since(began))
				}
			})
		}
	}
}

func startHooked(t *testing.T, hook string) (heldActors, <-chan error) {
	results := make(chan error, 100)
	spawn := func(self *cajun.Self, s *tenantsv1.InvoiceState) (*hooked, error) {
		return &hooked{self, s, hook, results}, nil
	}
	spawnVisitor := func(self *cajun.Self) (hookedVisitor, error) {
		return hookedVisitor{&hooked{self, nil, hook, results}}, nil
	}
	w := newHeldActors(t)
	w.startWithClient(2, tenantsv1cajun.HostVisitor(spawnVisitor), tenantsv1cajun.HostInvoice(spawn, new(hooked)), cajun.WithState(w.store),
		cajun.WithLogger(slog.New(slog.DiscardHandler)))
	return w, results
}

// dumpAsked calls the actor, and returns the steps that restore it.
func (w heldActors) dumpAsked(hasKeys bool) []*statev1.ImportStep {
	ctx := w.Context()
	if hasKeys {
		ctx = cajun.WithIdempotencyKey(ctx, "key")
	}
	harness.Must(w.invoice(asked).Run(ctx, new(tenantsv1.Request)))
	return w.dump(asked, replace)
}
