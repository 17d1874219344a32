//go:build slow

package bulk_test

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/bulk"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// slowStore takes few rows in a commit, and can be slow to read them. So an actor with slowRows needs as long as one with a million.
type slowStore struct {
	isSlow atomic.Bool
}

func (s *slowStore) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Limits: s.limits, Rows: s.rows})
}

const slowRows = 4000

func (s *slowStore) limits(limits state.Limits) state.Limits {
	limits.CollectionRows = 100
	return limits
}

func (s *slowStore) rows(ctx context.Context, q state.RowQuery, next statetest.RowsFunc) (state.RowPage, error) {
	if s.isSlow.Load() {
		sleep.For(ctx, 2*time.Second)
	}
	return next(ctx, q)
}

// onSlowStore gives f the checked update of all rows of an actor, whose store is slow from then on.
func onSlowStore(t *testing.T, f func(w *invoices, update *bulk.Import)) {
	harness.FakeTime(t, func(t *testing.T) {
		store := new(slowStore)
		w := startInvoices(t, 1, cajun.WithState(store.wrap(memstate.New())))
		w.apply(manyLines("key,number,text", "acme/1,%d,old", slowRows), bulk.Options{Kind: invoiceKind, Rows: "lines"})
		m := w.check(manyLines("key,number,text", "acme/1,%d,new", slowRows), bulk.Options{Kind: invoiceKind, Rows: "lines", Update: true})
		store.isSlow.Store(true)
		f(w, m)
	})
}

func TestImportWaitsWhileItsActorUnpacks(t *testing.T) {
	onSlowStore(t, func(w *invoices, m *bulk.Import) {
		began := time.Now()
		if r, err := m.Apply(w.Context()); err != nil || r.Written != 1 || time.Since(began) < 150*time.Second {
			w.Fatalf("the import gives %+v and %v after %v", r, err, time.Since(began))
		}
		if got := strings.Count(w.export(true), `"text":"new"`); got < slowRows {
			w.Errorf("%d rows are new", got)
		}
	})
}

// The actor does not store a refusal, so each repeat would check all rows again, and miss the answer again.
func TestSlowRefusalArrives(t *testing.T) {
	onSlowStore(t, func(w *invoices, m *bulk.Import) {
		w.apply("key,number,text\nacme/1,4000,other\n", bulk.Options{Kind: invoiceKind, Rows: "lines", Update: true})
		if r, err := m.Apply(w.Context()); !errors.Is(err, bulk.ErrIncomplete) || r.Problems[0].Line != slowRows+1 {
			w.Fatalf("the import gives %+v and %v", r, err)
		}
	})
}
