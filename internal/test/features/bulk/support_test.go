//go:build slow

package bulk_test

import (
	"context"
	"os"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/bulk/bulkapi"
	"github.com/cajun-go/cajun/internal/extend"
	tenantsv1 "github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1/tenantsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
	"github.com/cajun-go/cajun/metadata/embedetcd"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate"
)

func TestMain(m *testing.M) { os.Exit(pgtest.Main(m)) }

const (
	invoiceKind = tenantsv1cajun.InvoiceKind
	// invoiceShards is the option of the kinds of tenants.
	invoiceShards = 4

	insert, overwrite, update = statev1.Patch_MODE_INSERT, statev1.Patch_MODE_OVERWRITE, statev1.Patch_MODE_UPDATE
)

// invoices is a cluster with the invoices of tenants.
type invoices struct {
	*harness.World
	*homeadmin.Program
	// node makes the calls and the imports.
	node *cajun.Node
	// folder has the progress of imports.
	folder string
}

// newInvoices returns the fixture without a cluster.
func newInvoices(t *testing.T) *invoices {
	return &invoices{World: &harness.World{TB: t}, Program: new(homeadmin.Program), folder: t.TempDir()}
}

// startInvoices starts nodes that host invoices.
func startInvoices(t *testing.T, nodes int, opts ...cajun.Option) *invoices {
	w := newInvoices(t)
	w.start(nodes, w.Host(), cajun.Options(opts...))
	return w
}

// start goes on with a new cluster, whose first node makes the calls. An earlier cluster runs until the end of the test.
func (w *invoices) start(nodes int, opts ...cajun.Option) {
	w.World = harness.Start(w.TB, nodes, opts...)
	w.node = w.Node(0)
}

// startWithClient is start for calls from a node that hosts nothing.
func (w *invoices) startWithClient(nodes int, opts ...cajun.Option) {
	w.start(nodes, opts...)
	w.node = w.Client()
}

func (w *invoices) invoice(key string) tenantsv1cajun.InvoicePid {
	return tenantsv1cajun.NewInvoicePid(w.node, key)
}

// run calls f in a turn of an invoice, and returns the state after it. f may be nil.
func (w *invoices) run(key string, f homeadmin.Function) *tenantsv1.InvoiceState {
	w.Helper()
	return w.Program.Run(w, w.invoice(key), f) // w has the context with the neutral deadline
}

func (w *invoices) wantCents(key string, want int64) {
	w.Helper()
	if got := w.run(key, nil).GetCents(); got != want {
		w.Errorf("%s has %d cents, want %d", key, got, want)
	}
}

// tell returns a function that sends a message to another invoice.
func (w *invoices) tell(to string, f homeadmin.Function) homeadmin.Function {
	r := w.Request(f)
	return func(ctx context.Context, i *homeadmin.Invoice) error {
		return tenantsv1cajun.NewInvoicePid(i.Self, to).Tell(ctx, r)
	}
}

// appendDigit returns a function that appends a digit to the cents, so that they show the order of the calls.
func appendDigit(d int64) homeadmin.Function {
	return func(_ context.Context, i *homeadmin.Invoice) error {
		i.State.Cents = 10*i.State.Cents + d
		return nil
	}
}

// serviceOf returns the BulkService of a node.
func serviceOf(n *cajun.Node) *bulkapi.Service {
	return bulkapi.New(engine.InspectorOf(extend.Engine(n)))
}

// openPostgres opens a store in a new schema. The caller closes it.
func openPostgres(t *testing.T) state.Store {
	return harness.Must(pgstate.Open(neutral.Context(t), pgtest.Server(t), pgstate.WithSchema(pgtest.Schema(t))))
}

// startEtcd returns the client of a new server. Both end with the test.
func startEtcd(t *testing.T) *clientv3.Client {
	server := harness.Must(embedetcd.Start(neutral.Context(t), ""))
	t.Cleanup(func() { server.Close() })
	client := harness.Must(clientv3.New(server.Config()))
	t.Cleanup(func() { client.Close() })
	return client
}
