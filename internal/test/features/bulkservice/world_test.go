package bulkservice

import (
	"context"
	"strings"
	"testing"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/approval"
	"github.com/cajun-go/cajun/internal/bulk/bulkapi"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	tenantsv1 "github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1/tenantsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/programs/auditlog"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
	"github.com/cajun-go/cajun/runtime/engine"
)

const (
	invoices                  = tenantsv1cajun.InvoiceKind
	insert, overwrite, update = statev1.Patch_MODE_INSERT, statev1.Patch_MODE_OVERWRITE, statev1.Patch_MODE_UPDATE
)

// world is a cluster of two nodes, with the service of the first one.
type world struct {
	*testing.T
	*cajuntest.Cluster
	api      *bulkapi.Service
	ctx      context.Context
	invoices *homeadmin.Program
	accounts *auditlog.Program
}

func inWorld(t *testing.T, test func(w *world), opts ...cajun.Option) {
	bubble.Test(t, func(t *testing.T) {
		w := &world{T: t, ctx: cajun.WithPrincipal(neutral.Context(t), "operator:olga"), invoices: new(homeadmin.Program), accounts: new(auditlog.Program)}
		w.Cluster = neutral.Start(t, 2, append(w.accounts.Host(), w.invoices.Host(), approval.Host(), cajun.Options(opts...))...)
		w.api = serviceOf(w.Node(0))
		test(w)
	})
}

func serviceOf(n *cajun.Node) *bulkapi.Service {
	return bulkapi.New(engine.InspectorOf(extend.Engine(n)))
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func (w *world) wantError(err error, code connect.Code, text string) {
	w.Helper()
	if err == nil || connect.CodeOf(err) != code || !strings.Contains(err.Error(), text) {
		w.Errorf("the error is %v, want %v with %q", err, code, text)
	}
}

func (w *world) run(key string, f homeadmin.Function) *tenantsv1.InvoiceState {
	w.Helper()
	return w.invoices.Run(w, tenantsv1cajun.NewInvoicePid(w.Node(1), key), f)
}

func only(key string, step *statev1.ImportStep) *adminv1.ActorSteps {
	step.Run = 7
	return &adminv1.ActorSteps{Kind: invoices, Key: key, Steps: []*statev1.ImportStep{step}}
}

func patchOf(mode statev1.Patch_Mode, collection uint32, fields ...int32) *statev1.ImportStep {
	p := &statev1.Patch{Mode: mode, Collection: collection}
	for _, number := range fields {
		p.Fields = append(p.Fields, &statev1.FieldPath{Numbers: []int32{number}})
	}
	return &statev1.ImportStep{Action: statev1.ImportStep_ACTION_PATCH, Patch: p}
}

// stateStep writes the cents, the number and the scan of an invoice.
func stateStep(key string, mode statev1.Patch_Mode, s *tenantsv1.InvoiceState) *adminv1.ActorSteps {
	step := patchOf(mode, 0, 1, 2, 5)
	step.Rows = []*statev1.ImportedRow{{Value: must(proto.Marshal(s))}}
	return only(key, step)
}

// linesStep writes the texts of lines.
func linesStep(key string, mode statev1.Patch_Mode, lines ...*tenantsv1.Line) *adminv1.ActorSteps {
	step := patchOf(mode, 1, 2)
	for _, l := range lines {
		step.Rows = append(step.Rows, &statev1.ImportedRow{Key: []byte(rowspec.Encode(l.GetNumber())), Value: must(proto.Marshal(l))})
	}
	return only(key, step)
}

func (w *world) check(a *adminv1.ActorSteps) *adminv1.CheckedActor {
	return must(w.api.CheckImport(w.ctx, &adminv1.CheckImportRequest{Actors: []*adminv1.ActorSteps{a}})).GetActors()[0]
}

func (w *world) write(actors ...*adminv1.ActorSteps) []*adminv1.ImportedActor {
	return must(w.api.Import(w.ctx, &adminv1.ImportRequest{Actors: actors})).GetActors()
}
