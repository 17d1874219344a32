//go:build slow

package bulk_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/admin/homeclient"
	"github.com/cajun-go/cajun/internal/extend"
	tenantsv1 "github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1/tenantsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/etcdstate"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/spread"
	"github.com/cajun-go/cajun/state/statetest"
)

// startHomes starts a cluster with tenants, which a client calls.
func startHomes(t *testing.T, nodes int, opts ...cajun.Option) *invoices {
	w := newInvoices(t)
	w.startWithClient(nodes, w.Host(), cajun.Options(opts...))
	return w
}

func (w *invoices) home(name string) cajun.Home { return w.Client().Home("tenant", name) }

// homeTotals returns the numbers of all kinds of a home together.
func (w *invoices) homeTotals(name string) *adminv1.HomeKind {
	w.Helper()
	home, err := w.home(name).Show(w.Context())
	w.Must(err)

	all := new(adminv1.HomeKind)
	for _, k := range home.GetKinds() {
		homeclient.Add(all, k)
	}
	return all
}

func (w *invoices) exportHome(name string) string {
	w.Helper()
	var text strings.Builder
	w.Must(w.home(name).Export(w.Context(), &text))
	return text.String()
}

// outline returns the key and the types of the lines of each actor.
func outline(t testing.TB, export string) (actors []string) {
	t.Helper()
	for text := range strings.Lines(export) {
		var line homeclient.Line
		if err := json.Unmarshal([]byte(text), &line); err != nil {
			t.Fatal(err)
		}
		if line.Type == homeclient.ActorLine {
			actors = append(actors, line.Key+":")
		} else {
			actors[len(actors)-1] += " " + line.Type
		}
	}
	return actors
}

// visit returns the number of the visits of a visitor, with this one.
func visit(t testing.TB, from *cajun.Node, key string) int64 {
	t.Helper()
	visits, err := tenantsv1cajun.NewVisitorPid(from, key).Visit(neutral.Context(t), new(emptypb.Empty))
	if err != nil {
		t.Fatal(err)
	}
	return visits.GetCents()
}

// neighbour returns a home in the shard of acme that begins with a prefix.
func neighbour(prefix string) string {
	for i := 0; ; i++ {
		if name := fmt.Sprint(prefix, i); placement.ShardOf(name, invoiceShards) == placement.ShardOf("acme", invoiceShards) {
			return name
		}
	}
}

// stateStores returns functions that open each sort of state store.
func stateStores() map[string]func(*testing.T) state.Store {
	return map[string]func(*testing.T) state.Store{
		"memory":   func(*testing.T) state.Store { return memstate.New() },
		"postgres": openPostgres,
		"etcd":     func(t *testing.T) state.Store { return harness.Must(etcdstate.New(startEtcd(t), "/test/")) },
	}
}

// TestHome shows, exports and deletes a home that has actors of each sort. The keys of its neighbours lie before, between and behind its
// own ones.
func TestHome(t *testing.T) {
	for name, open := range stateStores() {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			store := open(t)
			t.Cleanup(func() { store.Close() })
			w := startHomes(t, 2, cajun.WithState(store))
			neighbours := []string{neighbour("acm"), neighbour("acme-"), neighbour("acme."), neighbour("acme0"), neighbour("acme\x00")}
			for _, home := range neighbours {
				w.run(home, homeadmin.Add(100))
				w.run(home+"/1", homeadmin.Add(100))
				visit(t, w.Client(), home)
			}
			before := w.exportHome(neighbours[1])
			w.fillAcme()
			w.checkHomeExport()
			if err := w.home("acme").Delete(neutral.Context(t)); err != nil {
				t.Fatal(err)
			}
			if got := w.homeTotals("acme"); got.GetActors() != 0 || got.GetTraces() == 0 || w.exportHome("acme") != "" {
				t.Errorf("the deleted home has %v", got)
			}
			if n, err := tenantsv1cajun.InvoicesByCents(w.Client()).Is(100).Count(neutral.Context(t)); n != 2*len(neighbours) || w.exportHome(neighbours[1]) != before {
				t.Errorf("%d invoices are left, error %v", n, err)
			}
			for _, home := range neighbours {
				if visit(t, w.Client(), home) != 2 {
					t.Errorf("the visitor of %q was deleted", home)
				}
			}
			w.run("other/1", func(_ context.Context, i *homeadmin.Invoice) error { i.State.Number = "acme/1"; return nil }) // the claim is free
			w.run("acme/rows", func(ctx context.Context, i *homeadmin.Invoice) error {
				rows, err := i.Lines.Collect(ctx)
				if len(rows) > 0 {
					t.Errorf("the deleted actor has the rows %v", rows)
				}
				return err
			})
			if n := visit(t, w.Client(), "acme/ann"); n != 1 {
				t.Errorf("the deleted visitor remembers %d visits", n)
			}
		})
	}
}

// fillAcme creates actors of each sort, and checks their counts.
func (w *invoices) fillAcme() {
	w.run("acme", homeadmin.Add(5))
	w.run("acme/", homeadmin.Add(5))
	w.Fill(w, w.invoice("acme/1"))
	w.run("acme/history", homeadmin.Add(5))
	w.run("acme/history", homeadmin.Add(-5))
	w.run("acme/rows", func(ctx context.Context, i *homeadmin.Invoice) error { return i.Lines.Append(ctx, new(tenantsv1.Line)) })
	w.Must(cajun.Schedule(w.Context(), w.invoice("acme/timer").Tell, w.Request(nil), cajun.Timer{Name: "t", After: time.Hour}))
	visit(w.TB, w.Client(), "acme/ann")
	harness.Must(tenantsv1cajun.NewPlayerPid(w.Client(), "acme").Visit(w.Context(), new(emptypb.Empty)))
	pgtest.Until(w, "the process waits, and the message is given up", func() bool {
		export := w.exportHome("acme")
		return strings.Count(export, `"type":"step"`) == 2 && strings.Contains(export, `"type":"dead_letter"`)
	})
	got := w.homeTotals("acme")
	want := &adminv1.HomeKind{Actors: 7, InMemory: 6, WithRows: 2, WithHistory: 5, StateBytes: 22, Timers: 2, Processes: 1, DeadLetters: 1}
	if !proto.Equal(got, want) {
		w.Errorf("the home has %v, want %v", got, want)
	}
}

func (w *invoices) checkHomeExport() {
	export := w.exportHome("acme")
	want := []string{"acme: history", "acme/: history", "acme/1: dead_letter process step step timer row row hidden_rows history", "acme/history: history history",
		"acme/rows: row history", "acme/timer: timer", "acme/ann:"}
	if got := outline(w.TB, export); !slices.Equal(got, want) || strings.Contains(export, homeadmin.Secret) {
		w.Errorf("the export has %q:\n%s", got, export)
	}
	for _, part := range []string{
		`{"kind":"tenants.v1.Invoice","key":"acme/1","type":"actor","value":{"cents":"100","number":"acme/1"},"hidden":["tenants.v1.InvoiceState.iban"]}`,
		`"type":"row","name":"lines","value":{"number":"1","text":"tea"},"hidden":["tenants.v1.Line.discount"]}`,
		`"text":"hello"},"hidden":["tenants.v1.Request.password"]}`, `"type":"hidden_rows","name":"notes"}`, `"key":"acme/ann","type":"actor","isOnlyInMemory":true}`,
	} {
		if !strings.Contains(export, part+"\n") {
			w.Errorf("the export lacks %s:\n%s", part, export)
		}
	}
}

// countingStore counts the actors that scans return.
type countingStore struct {
	scanned atomic.Int64
}

func (c *countingStore) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Scan: c.scan})
}

func (c *countingStore) scan(ctx context.Context, shard state.Shard, after string, limit int, next statetest.ScanFunc) ([]state.Stored, error) {
	page, err := next(ctx, shard, after, limit)
	if shard.Kind == tenantsv1cajun.InvoiceKind {
		c.scanned.Add(int64(len(page)))
	}
	return page, err
}

// TestCostOfSmallHome checks that the large homes in the same shard are not read.
func TestCostOfSmallHome(t *testing.T) {
	store := new(countingStore)
	w := startHomes(t, 1, cajun.WithState(store.wrap(memstate.New())))
	for i := range 100 {
		for _, home := range []string{neighbour("a"), neighbour("acme-"), neighbour("b")} {
			w.run(fmt.Sprint(home, "/", i), homeadmin.Add(1))
		}
	}
	w.run("acme/1", homeadmin.Add(1))
	store.scanned.Store(0)
	if got := w.homeTotals("acme"); got.GetActors() != 1 || store.scanned.Load() > 4 {
		t.Errorf("the home has %v, and %d actors were read", got, store.scanned.Load())
	}
}

// TestWrongHomes checks that a wrong name selects nothing.
func TestWrongHomes(t *testing.T) {
	w := startHomes(t, 1)
	w.run("acme/1", homeadmin.Add(1))
	for _, test := range []struct {
		option, name string
		want         connect.Code
	}{
		{"tenant", "", connect.CodeInvalidArgument}, {"tenant", "acme/", connect.CodeInvalidArgument}, {"tenant", "acme/1", connect.CodeInvalidArgument},
		{"tenant", "\xff", connect.CodeInvalidArgument}, {"tenant", strings.Repeat("a", 513), connect.CodeInvalidArgument},
		{"", "acme", connect.CodeNotFound}, {"tenants", "acme", connect.CodeNotFound},
		{"match", "acme", 0}, {"tenant", "ac", 0}, {"tenant", strings.Repeat("a", 512), 0}, {"tenant", strings.Repeat("a", 511), 0},
	} {
		if err := w.Client().Home(test.option, test.name).Delete(neutral.Context(t)); (err == nil && test.want != 0) || (err != nil && connect.CodeOf(err) != test.want) {
			t.Errorf("%q/%.20q: %v", test.option, test.name, err)
		}
	}
	homes := extend.Engine(w.Node(0)).Homes()
	token := harness.Must(homes.ExportHome(neutral.Context(t), &adminv1.ExportHomeRequest{Option: "tenant", Name: "acme"})).GetNextPageToken()
	_, other := homes.ExportHome(neutral.Context(t), &adminv1.ExportHomeRequest{Option: "tenant", Name: "other", PageToken: token})
	_, method := homes.DeleteHome(neutral.Context(t), &adminv1.DeleteHomeRequest{Option: "tenant", Name: "acme", PageToken: token})
	_, from := homes.ExportHome(neutral.Context(t), &adminv1.ExportHomeRequest{Option: "tenant", Name: "acme", FromKind: tenantsv1cajun.InvoiceKind, FromKey: "b/1"})
	for _, err := range []error{other, method, from} {
		if connect.CodeOf(err) != connect.CodeInvalidArgument {
			t.Errorf("a foreign position has the error %v", err)
		}
	}
	if got := w.homeTotals("acme"); got.GetActors() != 1 {
		t.Errorf("the home has %v", got)
	}
}

// TestHomeInDatabases checks the database and the node of a home, with a store and without.
func TestHomeInDatabases(t *testing.T) {
	for databases, store := range map[uint32]state.Store{0: nil, 3: spread.New(memstate.New(), memstate.New(), memstate.New())} {
		node := harness.Must(cajun.Start(neutral.Context(t), cajun.WithMetadata(memmeta.New()), cajun.WithState(store), homeadmin.Visitors()))
		defer node.Close()
		visit(t, node, "acme/ann")
		home := node.Home("tenant", "acme")
		shard := placement.ShardOf("acme", invoiceShards)
		want := &adminv1.GetHomeResponse{Shard: shard, Database: min(databases, shard%3+1), Databases: databases,
			Kinds: []*adminv1.HomeKind{{Kind: tenantsv1cajun.VisitorKind, Node: node.Name(), Actors: 1, InMemory: 1}}}
		if got, err := home.Show(neutral.Context(t)); !proto.Equal(got, want) {
			t.Errorf("the home is %v, want %v, error %v", got, want, err)
		}
		if err := home.Delete(neutral.Context(t)); err != nil || visit(t, node, "acme/ann") != 1 {
			t.Errorf("with %d databases, the visitor stays: %v", databases, err)
		}
	}
}

// TestKindWithoutHost checks that the actors of a kind that the program has lost are not passed over.
func TestKindWithoutHost(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := newInvoices(t)
		w.World = harness.Start(t, 0)
		w.Add(homeadmin.Visitors())
		w.Add(w.Host())
		w.node = w.Client()
		w.run("acme/1", homeadmin.Add(1))
		if err := w.Node(1).Close(); err != nil {
			t.Fatal(err)
		}
		visit(t, w.Client(), "acme/ann")
		var export strings.Builder
		if err := w.home("acme").Export(neutral.Context(t), &export); !errors.Is(err, cajun.ErrUnreadable) || len(outline(t, export.String())) != 2 {
			t.Errorf("the export has the error %v:\n%s", err, &export)
		}
		name := filepath.Join(t.TempDir(), "export")
		for range 2 { // a job takes ErrExist for a complete export
			err := w.home("acme").ExportFile(neutral.Context(t), name)
			if text, _ := os.ReadFile(name + ".part"); !errors.Is(err, cajun.ErrUnreadable) || string(text) != export.String() {
				t.Errorf("the export to a file has the error %v:\n%s", err, text)
			}
		}
		err := w.home("acme").Delete(neutral.Context(t))
		if connect.CodeOf(err) != connect.CodeFailedPrecondition || !strings.Contains(err.Error(), "no node hosts") || w.homeTotals("acme").GetActors() != 1 {
			t.Errorf("the deletion has the error %v", err)
		}
		if err := w.home("other").Delete(neutral.Context(t)); err != nil {
			t.Error(err)
		}
	})
}
