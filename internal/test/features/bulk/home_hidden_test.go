//go:build slow

package bulk_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1/tenantsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// earlierEntries has the history that a program without debug_redact would have stored.
type earlierEntries struct{}

func (s earlierEntries) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Rows: s.rows})
}

func (s earlierEntries) rows(ctx context.Context, q state.RowQuery, next statetest.RowsFunc) (state.RowPage, error) {
	page, err := next(ctx, q)
	for i, row := range page.Rows {
		page.Rows[i].Value = bytes.ReplaceAll(row.Value, []byte("(hidden)"), []byte(`"before"`)) // the size stays
	}
	return page, err
}

func TestOperatorsSeeNoHiddenField(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		const kind, key = tenantsv1cajun.InvoiceKind, "acme/1"
		w := startHomes(t, 1, cajun.WithState(earlierEntries{}.wrap(memstate.New())))
		w.Fill(t, w.invoice(key))
		node := extend.Engine(w.Node(0))
		for view, got := range map[string]string{
			"actor":   fmt.Sprint(node.Admin().GetActor(neutral.Context(t), &adminv1.GetActorRequest{Kind: kind, Key: key})),
			"history": fmt.Sprint(node.Collections().ReadHistory(neutral.Context(t), &adminv1.ReadHistoryRequest{Kind: kind, Key: key})),
			"export":  w.exportHome("acme"),
		} {
			if strings.Contains(got, homeadmin.Secret) || strings.Contains(got, "before") || !strings.Contains(got, "cents") {
				t.Errorf("the %s is %s", view, got)
			}
		}
	})
}

func TestDeadLetterShowsRequestWithoutHiddenFields(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startHomes(t, 1)
		w.Fill(t, w.invoice("acme/1"))
		w.Advance(10 * time.Minute)

		list, err := extend.Engine(w.Node(0)).Admin().ListDeadLetters(neutral.Context(t), &adminv1.ListDeadLettersRequest{WithRequests: true})
		if got := list.String(); err != nil || strings.Contains(got, homeadmin.Secret) || !strings.Contains(got, "hello") {
			t.Errorf("the dead letters are %s: %v", got, err)
		}
	})
}

// fullForSeals refuses seals while it is full.
type fullForSeals struct {
	isFull atomic.Bool
}

func (s *fullForSeals) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Seal: s.seal})
}

func (s *fullForSeals) seal(ctx context.Context, seals []state.Seal, next statetest.SealFunc) []error {
	if s.isFull.Load() {
		return slices.Repeat([]error{errors.New("the store is full")}, len(seals))
	}
	return next(ctx, seals)
}

func TestHistoryIsReadWithoutSeal(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		const kind, key = tenantsv1cajun.InvoiceKind, "acme/1"
		store := new(fullForSeals)
		w := startHomes(t, 1, cajun.WithState(store.wrap(memstate.New())))
		w.Fill(t, w.invoice(key))
		store.isFull.Store(true)
		defer store.isFull.Store(false)
		for _, field := range []string{"", "cents"} {
			got, err := extend.Engine(w.Node(0)).Collections().ReadHistory(neutral.Context(t), &adminv1.ReadHistoryRequest{Kind: kind, Key: key, Field: field})
			if len(got.GetEntries()) == 0 {
				t.Errorf("the history of the field %q is empty: %v", field, err)
			}
		}
	})
}
