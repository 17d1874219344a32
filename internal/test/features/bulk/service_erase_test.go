//go:build slow

package bulk_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	historyv1 "github.com/cajun-go/cajun/gen/cajun/history/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/bulk/operator"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	auditv1 "github.com/cajun-go/cajun/internal/test/support/gen/audit/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/audit/v1/auditv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/programs/auditlog"
)

const accountKind = auditv1cajun.AccountKind

func (w *bulkService) changeAccount(f auditlog.Function) {
	harness.Must(auditv1cajun.NewAccountPid(w.Node(1), "7").Change(w.Context(), w.accounts.Do(f)))
}

// history returns one line for each entry of the account, as operators see it.
func (w *bulkService) history() (lines []string) {
	page := harness.Must(extend.Engine(w.Node(0)).Collections().ReadHistory(w.ctx, &adminv1.ReadHistoryRequest{Kind: accountKind, Key: "7", PageSize: 1000}))
	for _, e := range slices.Backward(page.GetEntries()) {
		line := e.GetMethod() + " " + e.GetPrincipal()
		for _, c := range e.GetChanges() {
			line += fmt.Sprintf("|%s:%s>%s", c.GetField(), c.GetOld(), c.GetNew())
		}
		lines = append(lines, strings.ReplaceAll(line, "(erased by operator:olga)", "X"))
	}
	return lines
}

func TestErasureKeepsTheLedger(t *testing.T) {
	onBulkService(t, func(w *bulkService) {
		w.changeAccount(func(ctx context.Context, a *auditlog.Actor) error {
			a.Cents = 5
			a.Owner = "Ann"
			a.Budgets = map[string]int64{"Ann": 1}
			a.Address = &auditv1.Address{City: "Bern", Street: "Ann's way", DoorCode: "1"}
			return a.ByText.Put(ctx, &auditv1.Booking{Number: 3, Text: "for Ann", Cents: 5})
		})
		w.changeAccount(func(_ context.Context, a *auditlog.Actor) error {
			a.Owner = ""
			a.Budgets = nil
			return nil
		})
		for _, fields := range [][]string{{"owner", "ownr"}, {"owner.name"}, {`budgets["Ann"]`}, {""}, nil} {
			_, err := operator.EraseHistory(w.ctx, w.api, accountKind, "7", fields)
			w.wantCode(err, connect.CodeInvalidArgument, "nothing was done")
		}
		_, err := operator.EraseHistory(w.ctx, w.api, accountKind, "8", []string{"owner"})
		w.wantCode(err, connect.CodeFailedPrecondition, "has no history")

		reply := harness.Must(operator.EraseHistory(w.ctx, w.api, accountKind, "7", []string{"owner", "address.street", "budgets", "by_text.text"}))
		if reply.GetErased() != 2 || !slices.Equal(reply.GetStillSet(), []string{"address.street", "by_text.text"}) {
			w.Errorf("the reply is %v", reply)
		}
		w.restartAll()
		want := []string{
			`Change |cents:0>5|owner:X>X|address:>{"city":"Bern","street":"X","door_code":(hidden)}|budgets[(erased)]:>X|` +
				`by_text[(erased), 3]:>{"number":"3","text":"X","cents":"5"}`,
			`Change |owner:X>X|budgets[(erased)]:X>`,
			`(erase owner, address.street, budgets, by_text.text) operator:olga`,
		}
		if got := w.history(); !slices.Equal(got, want) {
			w.Errorf("the history is\n%s", strings.Join(got, "\n"))
		}
		if s := harness.Must(auditv1cajun.NewAccountPid(w.Node(0), "7").Get(w.ctx, new(emptypb.Empty))); s.GetCents() != 5 || s.GetAddress().GetStreet() == "" {
			w.Errorf("the state is %v", s)
		}
	})
}

// An empty list of warnings must mean that the person is gone.
func TestErasureWarnsOfWhatItCannotSee(t *testing.T) {
	onBulkService(t, func(w *bulkService) {
		entry := &historyv1.Entry{Number: 1, Method: "Old", Changes: []*historyv1.Change{{Field: "fax", New: new(`"1"`)}}}
		a := oneStep("7", &statev1.ImportStep{Action: statev1.ImportStep_ACTION_CREATE, State: []byte("\xfa\x07\x011"), // the removed field 127
			Rows: []*statev1.ImportedRow{{Collection: rowspec.HistoryNumber, Key: []byte(rowspec.Encode(int64(1))), Value: harness.Must(proto.Marshal(entry))}}})
		a.Kind = accountKind
		w.write(a)
		reply := harness.Must(operator.EraseHistory(w.ctx, w.api, accountKind, "7", []string{"owner", "pin", "fax"}))
		if !slices.Equal(reply.GetStillSet(), []string{"pin", "fax"}) {
			w.Errorf("the reply is %v", reply)
		}
	})
}

// TestErasureWithoutTheOption erases a field that no schema has from a kind whose program keeps no history any more.
func TestErasureWithoutTheOption(t *testing.T) {
	onBulkService(t, func(w *bulkService) {
		entry := &historyv1.Entry{Number: 1, Method: "Old", Changes: []*historyv1.Change{{Field: "fax", New: new(`"Ann's"`)}, {Field: "cents", New: new("4711")}}}
		a := oneStep("7", &statev1.ImportStep{Action: statev1.ImportStep_ACTION_CREATE,
			Rows: []*statev1.ImportedRow{{Collection: rowspec.HistoryNumber, Key: []byte(rowspec.Encode(int64(1))), Value: harness.Must(proto.Marshal(entry))}}})
		a.Kind = auditv1cajun.PlainKind
		w.write(a)
		harness.Must(operator.EraseHistory(w.ctx, w.api, a.GetKind(), "7", []string{"fax"}))
		var file strings.Builder
		err := w.api.ExportTo(w.ctx, &adminv1.ExportRequest{Selection: &adminv1.Selection{Kinds: []string{a.GetKind()}}}, &file)
		for part, want := range map[string]bool{"Ann": false, "4711": true, "(erased by operator:olga)": true, "(erase fax)": true} {
			if err != nil || strings.Contains(file.String(), part) != want {
				w.Errorf("the export has %s: %t: %v", part, !want, err)
			}
		}
	})
}

// TestErasureOfALongHistory needs several pages for the number of the entries, and for their size.
func TestErasureOfALongHistory(t *testing.T) {
	const entries = 300
	onBulkService(t, func(w *bulkService) {
		for i := range entries {
			w.changeAccount(func(_ context.Context, a *auditlog.Actor) error {
				a.Owner = fmt.Sprint("Ann", i)
				if i < 30 {
					a.Address = &auditv1.Address{City: strings.Repeat(fmt.Sprint(i), 20_000)}
				}
				return nil
			})
		}
		if reply := harness.Must(operator.EraseHistory(w.ctx, w.api, accountKind, "7", []string{"owner"})); reply.GetErased() != entries {
			w.Errorf("the reply is %v", reply)
		}
		var all string
		for request := (&adminv1.ReadHistoryRequest{Kind: accountKind, Key: "7"}); ; {
			page := harness.Must(extend.Engine(w.Node(0)).Collections().ReadHistory(w.ctx, request))
			all, request.PageToken = all+page.String(), page.GetNextPageToken()
			if request.GetPageToken() == "" {
				break
			}
		}
		if strings.Contains(all, "Ann") || strings.Count(all, "(erase owner)") != 1 {
			w.Errorf("the history has %d values and %d erasures", strings.Count(all, "Ann"), strings.Count(all, "(erase owner)"))
		}
	})
}
