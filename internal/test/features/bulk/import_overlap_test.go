//go:build slow

package bulk_test

import (
	"context"
	"errors"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun/bulk"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
)

// restoreBeside makes a restore on another machine. It calls during once, at the first report of a phase.
func (w *invoices) restoreBeside(ctx context.Context, file, phase string, during func()) error {
	during = sync.OnceFunc(during)
	m, err := bulk.Check(ctx, w.node, strings.NewReader(file), bulk.Options{Replace: true, Hidden: true, Folder: w.TempDir(),
		Progress: func(p bulk.Progress) {
			if p.Phase == phase {
				during()
			}
		}})
	if err != nil {
		return err
	}
	_, err = m.Apply(ctx)
	return errors.Join(err, m.Close())
}

// One operator finishes a restore while that of another one prepares. The end of the latter must not release the imported timer.
func TestEndedRestoreKeepsTheHoldsOfAnother(t *testing.T) {
	for _, phases := range [][2]string{{"sending", "sending"}, {"holding", "holding"}, {"holding", "closing"}} {
		t.Run(phases[0]+" to "+phases[1], func(t *testing.T) {
			onInvoices(t, func(w *invoices) {
				w.Fill(w.TB, w.invoice("acme/1"))
				time.Sleep(time.Minute)
				file := w.export(true)
				ctx, cancel := context.WithCancel(w.Context())
				defer cancel()
				finish := sync.OnceValue(func() error { return w.restoreBeside(w.Context(), file, "", func() {}) })
				m := w.check(file, bulk.Options{Replace: true, Hidden: true, Progress: func(p bulk.Progress) {
					if p.Phase == phases[0] && finish() != nil {
						w.Error(finish())
					}
					if p.Phase == phases[1] {
						cancel()
					}
				}})
				if _, err := m.Apply(ctx); err == nil || !strings.Contains(err.Error(), "no actor was replaced, and none is held") {
					w.Errorf("the restore ends with %v", err)
				}
				w.Advance(2 * time.Hour)
				time.Sleep(time.Minute)
				w.wantCents("acme/1", 100)
			})
		})
	}
}

// A restore begins while another one has closed the actors, and is cancelled after the end of that one.
func TestEndedRestoreClosesNoRestoredActors(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		w.run("acme/1", homeadmin.Add(1))
		file := w.export(true)
		ctx, cancel := context.WithCancel(w.Context())
		begun := make(chan struct{})
		finished := make(chan struct{})
		var second sync.WaitGroup
		err := w.restoreBeside(w.Context(), file, "closing", func() {
			second.Go(func() { _ = w.restoreBeside(ctx, file, "sending", func() { close(begun); <-finished }) })
			<-begun
		})
		cancel()
		close(finished)
		second.Wait()
		w.Must(err)
		w.wantCents("acme/1", 1)
	})
}

// An operator releases the work of an earlier import while a restore prepares. The end of that restore must not hold it again.
func TestEndedRestoreBringsBackNoReleasedHold(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		w.Fill(w.TB, w.invoice("acme/1"))
		time.Sleep(time.Minute)
		file := w.export(true)
		w.apply(file, restoring())
		ctx, cancel := context.WithCancel(w.Context())
		defer cancel()
		if w.restoreBeside(ctx, file, "closing", func() { w.release(bulk.Home("tenant", "acme")); cancel() }) == nil {
			w.Fatal("the cancelled restore has no error")
		}
		if n, err := bulk.Release(w.Context(), w.node, bulk.Home("tenant", "acme")); n != 0 || err != nil {
			w.Errorf("%d actors are held again, error %v", n, err)
		}
	})
}

func TestEndedRestoreNamesActorsThatStayClosed(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		w.run("acme/1", homeadmin.Add(1))
		file := w.export(true)
		ctx, cancel := context.WithCancel(w.Context())
		defer cancel()
		var second error
		first := w.restoreBeside(w.Context(), file, "closing", func() { second = w.restoreBeside(ctx, file, "holding", cancel) })
		if !errors.Is(first, bulk.ErrIncomplete) || second == nil || !strings.Contains(second.Error(), "still refuse calls") {
			w.Errorf("the restores end with %v, and with %v", first, second)
		}
	})
}
