//go:build slow

package bulk_test

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/bulk"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

func (w *invoices) importOneCall() {
	w.apply(fmt.Sprintf("key,function\nacme/1,%d\n", w.Request(homeadmin.Add(1)).GetFunction()), bulk.Options{Kind: invoiceKind, Call: "Run"})
	w.wantCents("acme/1", 1)
}

func TestImportWaitsForFullMailbox(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startInvoices(t, 1, extend.WithConfig(func(c *engine.Config) error {
			for i, h := range c.Hosts {
				small := *h.Kind
				small.MailboxCapacity, c.Hosts[i].Kind = 2, &small
			}
			return nil
		}))
		var calls sync.WaitGroup
		defer calls.Wait()
		var isFull atomic.Bool
		end := time.Now().Add(3 * time.Second)
		slow := w.Request(func(context.Context, *homeadmin.Invoice) error { time.Sleep(time.Until(end)); return nil })
		for range 5 {
			calls.Go(func() {
				if _, err := w.invoice("acme/1").Run(w.Context(), slow); errors.Is(err, cajun.ErrMailboxFull) {
					isFull.Store(true)
				}
			})
		}
		time.Sleep(time.Second)
		if !isFull.Load() {
			w.Fatal("the mailbox has room")
		}
		w.importOneCall()
	})
}

type fullStore struct {
	isFull atomic.Bool
}

func (s *fullStore) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Commit: s.commit})
}

func (s *fullStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	if s.isFull.Load() {
		return state.ErrFull
	}
	return next(ctx, commits)
}

func TestImportWaitsForFullStore(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		store := new(fullStore)
		w := startInvoices(t, 1, cajun.WithState(store.wrap(memstate.New())))
		w.wantCents("acme/1", 0)
		store.isFull.Store(true)
		time.AfterFunc(time.Second, func() { store.isFull.Store(false) })
		w.importOneCall()
	})
}
