package turns

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"connectrpc.com/connect/v2"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	auditv1 "github.com/cajun-go/cajun/internal/test/support/gen/audit/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/audit/v1/auditv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/programs/auditlog"
)

// pages returns the numbers of the entries and their changed fields, page by page. It asks a node that hosts nothing.
func (w *accounts) pages(r *adminv1.ReadHistoryRequest) (text string) {
	for r.Kind = accountKind; ; {
		page, err := extend.Engine(w.client).Collections().ReadHistory(w.Context(), r)
		w.Must(err)
		for _, e := range page.GetEntries() {
			text += fmt.Sprint(" ", e.GetNumber())
			for _, c := range e.GetChanges() {
				text += ":" + c.GetField()
			}
		}
		r.PageToken = page.GetNextPageToken()
		if r.GetPageToken() == "" {
			return strings.TrimSpace(text)
		}
		text += " |"
	}
}

func TestReadHistory(t *testing.T) {
	withAccounts(t, 2, func(w *accounts) {
		w.change("a", cents(9))
		w.change("a", w.Do(deleteAccount))
		for _, set := range []*auditv1.AccountState{{Cents: 1, Address: &auditv1.Address{City: "Ulm"}}, {Address: &auditv1.Address{Street: "Au"}},
			{Address: &auditv1.Address{City: "Bonn"}, Budgets: map[string]int64{"a": 1}}} {
			w.change("a", &auditv1.Request{Set: set})
		}
		for i := range 20 {
			w.change("large", w.Do(func(_ context.Context, a *auditlog.Actor) error {
				a.Owner = strings.Repeat(fmt.Sprint(i%2), 40_000)
				return nil
			}))
		}
		for r, want := range map[*adminv1.ReadHistoryRequest]string{
			{Key: "a", PageSize: 2}:                      `5:address.city:budgets["a"] 4:address.street | 3:cents:address 2`,
			{Key: "a", Field: "address.city"}:            `5:address.city 3:address 2`,
			{Key: "a", Field: "address", PageToken: "5"}: `4:address.street 3:address 2`,
			{Key: "a", Field: "budgets", PageSize: 1}:    `5:budgets["a"] | 2`,
			{Key: "a", PageToken: "1"}:                   ``,
			{Key: "never"}:                               ``,
		} {
			if got := w.pages(r); got != want {
				w.Errorf("%v: %s, want %s", r, got, want)
			}
		}
		if got := w.pages(&adminv1.ReadHistoryRequest{Key: "large"}); strings.Count(got, "owner") != 20 || strings.Count(got, "|") != 1 {
			w.Errorf("the large entries are %s", got)
		}
		for r, want := range map[*adminv1.ReadHistoryRequest]connect.Code{
			{Kind: auditv1cajun.PlainKind, Key: "a"}:      connect.CodeFailedPrecondition,
			{Kind: accountKind, Key: "a", PageToken: "x"}: connect.CodeInvalidArgument,
			{Kind: accountKind, Key: "a", Field: "cent"}:  connect.CodeInvalidArgument,
		} {
			if err := errOf(extend.Engine(w.client).Collections().ReadHistory(w.Context(), r)); connect.CodeOf(err) != want {
				w.Errorf("%v: %v", r, err)
			}
		}
	})
}
