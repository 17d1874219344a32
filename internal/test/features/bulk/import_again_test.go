//go:build slow

package bulk_test

import (
	"context"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun/bulk"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/bulk/bulkapi"
	"github.com/cajun-go/cajun/internal/bulk/importer"
	"github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1/tenantsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
)

// This file has the sequences in which an import could lose the keys of its calls.

// After a kill, the operator runs the same command, which has --again.
func TestKilledNewBeginningGoesOn(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		file, o := w.interruptedCall()
		w.apply(file, o)
		o.Again = true
		w.killAt(file, o, "writing")
		w.apply(file, o)
		w.wantCents("acme/1", 2)

		file = "key,cents\nacme/2,2\n"
		o = bulk.Options{Kind: invoiceKind, Replace: true, Again: true}
		w.killAt(file, o, "writing")
		w.run("acme/2", homeadmin.Add(10))
		w.apply(file, o)
		w.wantCents("acme/2", 12)
	})
}

// Production has got the line with other keys than the copy.
func TestNewBeginningOnACopyRepeatsNoCallInProduction(t *testing.T) {
	for _, isKilled := range []bool{false, true} {
		t.Run(fmt.Sprint("isKilled=", isKilled), func(t *testing.T) {
			onInvoices(t, func(w *invoices) {
				file, o := w.interruptedCall()
				w.killAt(file, o, "writing")
				production := w.node
				again := o
				w.useCopy()
				again.Again = true
				if isKilled {
					w.killAt(file, again, "writing")
				} else {
					w.apply(file, again)
				}
				w.node = production
				w.refused(file, o, "--again", "also repeats the lines")
				w.wantCents("acme/1", 1)
			})
		})
	}
}

// The same command, with --again, runs in production, on a copy, and in production once more.
func TestSameNewBeginningRepeatsNoCall(t *testing.T) {
	for _, isKilled := range []bool{false, true} {
		t.Run(fmt.Sprint("isKilled=", isKilled), func(t *testing.T) {
			onInvoices(t, func(w *invoices) {
				file, o := w.interruptedCall()
				o.Again = true
				if isKilled {
					w.killAt(file, o, "writing")
				} else {
					w.apply(file, o)
				}
				production := w.node
				w.useCopy()
				w.apply(file, o)
				w.wantCents("acme/1", 1)
				w.node = production
				w.fails(file, o, "nothing was called", "remove "+w.folder)
				w.wantCents("acme/1", 1)

				w.ageLog()
				w.refused(file, o, "already given", "remove "+w.folder)
			})
		})
	}
}

// The operator keeps --again to go on, but forgets another flag.
func TestKilledNewBeginningRefusesOtherFlags(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		file := manyLines("key,function", fmt.Sprintf("acme/%%d,%d", w.Request(homeadmin.Add(1)).GetFunction()), 3)
		o := bulk.Options{Kind: invoiceKind, Call: "Run", Again: true}
		o.Table.SkipLines = []int{4}
		w.killAt(file, o, "writing")
		for _, o.Again = range []bool{true, false} {
			o.Table.SkipLines = []int{3}
			w.refused(file, o, "other flags", "lines [4]", "remove "+w.folder)
		}
	})
}

func TestKilledNewBeginningIsRefusedAfterADay(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		file, o := w.interruptedCall()
		o.Again = true
		w.killAt(file, o, "writing")
		w.ageLog()
		for range 2 { // the first one removes the plan
			w.refused(file, o, "cannot go on", "remove "+w.folder)
		}
	})
}

func TestStoppedRestoreAdvisesNoNewBeginning(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		w.run("acme/1", homeadmin.Add(1))
		ctx, cancel := context.WithCancel(w.Context())
		cancel()
		_, err := w.check(w.export(true), bulk.Options{Hidden: true, As: bulk.Home("tenant", "copy"), Again: true}).Apply(ctx)
		harness.WantError(w.TB, err, "without --again")
	})
}

// The operator may have tried the line again from another file, after the panic was mended.
func TestLineThatHasPanickedIsNotCalledAgain(t *testing.T) {
	for _, isNested := range []bool{false, true} {
		t.Run(fmt.Sprint("isNested=", isNested), func(t *testing.T) {
			onInvoices(t, func(w *invoices) {
				var isMended atomic.Bool
				add := w.Request(homeadmin.Add(10))
				faulty := w.Request(func(ctx context.Context, i *homeadmin.Invoice) (err error) {
					i.State.Cents++
					if isNested {
						_, err = tenantsv1cajun.NewInvoicePid(i.Self, "beta/1").Run(ctx, add)
					}
					if !isMended.Load() {
						panic("a bug")
					}
					return err
				})
				file := fmt.Sprintf("key,function\nacme/1,%d\nacme/1,%d\n", faulty.GetFunction(), add.GetFunction())
				for range 2 {
					w.fails(file, bulk.Options{Kind: invoiceKind, Call: "Run"}, "line 2", "panicked")
					w.wantCents("acme/1", 10)
					w.wantCents("beta/1", 0)
					isMended.Store(true)
				}
			})
		})
	}
}

// suspendedService loses the answer to the last call of the first request. The command then stands still for more than a day.
type suspendedService struct {
	*bulkapi.Service
	w       *invoices
	isAwake bool
}

func (s *suspendedService) CallEach(ctx context.Context, r *adminv1.CallEachRequest) (*adminv1.CallEachResponse, error) {
	reply, err := s.Service.CallEach(ctx, r)
	if err != nil || s.isAwake {
		return reply, err
	}
	reply.Results[len(reply.GetResults())-1].Failure = &adminv1.BulkFailure{IsTransient: true}
	for i := range 3 {
		s.w.Kill(i)
	}
	time.Sleep(60 * time.Hour)
	for i := range 3 {
		s.w.Restart(i)
	}
	s.w.node = s.w.Node(0)
	s.w.wantCents("acme/2", 1)
	time.Sleep(time.Minute)
	s.Service = serviceOf(s.w.node)
	s.isAwake = true
	return reply, nil
}

func TestSuspendedCommandRepeatsNoForgottenCall(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		file := manyLines("key,function", fmt.Sprintf("acme/%%d,%d", w.Request(homeadmin.Add(1)).GetFunction()), 2)
		service := &suspendedService{Service: serviceOf(w.node), w: w}
		m, err := importer.Check(w.Context(), service, strings.NewReader(file), importer.Options{Kind: invoiceKind, Call: "Run", Folder: w.folder})
		w.Must(err)
		defer m.Close()
		_, err = m.Apply(w.Context())
		harness.WantError(w.TB, err, "too long ago")
		w.wantCents("acme/2", 1)
	})
}
