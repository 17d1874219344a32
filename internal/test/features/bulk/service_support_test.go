//go:build slow

package bulk_test

import (
	"context"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/approval"
	"github.com/cajun-go/cajun/internal/bulk/bulkapi"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	tenantsv1 "github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/programs/auditlog"
)

// bulkService is a cluster of two nodes with invoices and accounts. The first node has the service, and the second one makes the calls.
type bulkService struct {
	*invoices
	accounts *auditlog.Program
	api      *bulkapi.Service
	// ctx is that of an operator.
	ctx context.Context
}

// onBulkService runs a test in fake time.
func onBulkService(t *testing.T, test func(w *bulkService), opts ...cajun.Option) {
	harness.FakeTime(t, func(t *testing.T) {
		w := &bulkService{invoices: newInvoices(t), accounts: new(auditlog.Program)}
		w.ctx = cajun.WithPrincipal(w.Context(), "operator:olga")
		w.start(2, append(w.accounts.Host(), w.Host(), approval.Host(), cajun.Options(opts...))...)
		w.api = serviceOf(w.Node(0))
		w.node = w.Node(1)
		test(w)
	})
}

// restartAll replaces both nodes, and returns a new one.
func (w *bulkService) restartAll() *cajun.Node {
	w.Crash(0)
	w.Crash(1)
	harness.Pass(time.Minute)
	w.node = w.Node(1)
	return w.Node(0)
}

// wantCode wants an error with a code and a text.
func (w *bulkService) wantCode(err error, code connect.Code, text string) {
	w.Helper()
	harness.WantError(w.TB, err, text)
	if connect.CodeOf(err) != code {
		w.Errorf("the error is %v, want the code %v", err, code)
	}
}

func oneStep(key string, step *statev1.ImportStep) *adminv1.ActorSteps {
	step.Run = 7
	return &adminv1.ActorSteps{Kind: invoiceKind, Key: key, Steps: []*statev1.ImportStep{step}}
}

func emptyPatch(mode statev1.Patch_Mode, collection uint32, fields ...int32) *statev1.ImportStep {
	p := &statev1.Patch{Mode: mode, Collection: collection}
	for _, number := range fields {
		p.Fields = append(p.Fields, &statev1.FieldPath{Numbers: []int32{number}})
	}
	return &statev1.ImportStep{Action: statev1.ImportStep_ACTION_PATCH, Patch: p}
}

// stateStep writes the cents, the number and the scan of an invoice.
func stateStep(key string, mode statev1.Patch_Mode, s *tenantsv1.InvoiceState) *adminv1.ActorSteps {
	step := emptyPatch(mode, 0, 1, 2, 5)
	step.Rows = []*statev1.ImportedRow{{Value: harness.Must(proto.Marshal(s))}}
	return oneStep(key, step)
}

// linesStep writes the texts of lines.
func linesStep(key string, mode statev1.Patch_Mode, lines ...*tenantsv1.Line) *adminv1.ActorSteps {
	step := emptyPatch(mode, 1, 2)
	for _, l := range lines {
		step.Rows = append(step.Rows, &statev1.ImportedRow{Key: []byte(rowspec.Encode(l.GetNumber())), Value: harness.Must(proto.Marshal(l))})
	}
	return oneStep(key, step)
}

func (w *bulkService) checkSteps(a *adminv1.ActorSteps) *adminv1.CheckedActor {
	return harness.Must(w.api.CheckImport(w.ctx, &adminv1.CheckImportRequest{Actors: []*adminv1.ActorSteps{a}})).GetActors()[0]
}

func (w *bulkService) write(actors ...*adminv1.ActorSteps) []*adminv1.ImportedActor {
	return harness.Must(w.api.Import(w.ctx, &adminv1.ImportRequest{Actors: actors})).GetActors()
}
