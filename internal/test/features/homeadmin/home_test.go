package homeadmin_test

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
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/admin/homeclient"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	tenantsv1 "github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1/tenantsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
	"github.com/cajun-go/cajun/metadata/embedetcd"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/etcdstate"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/pgstate"
	"github.com/cajun-go/cajun/state/spread"
	"github.com/cajun-go/cajun/state/statetest"
)

func TestMain(m *testing.M) { os.Exit(pgtest.Main(m)) }

// shards is the option of the kinds of tenants.
const shards = 4

// world is a cluster with tenants. Its methods use a client.
type world struct {
	*testing.T
	*cajuntest.Cluster
	program *homeadmin.Program
}

func (w world) Context() context.Context { return neutral.Context(w.T) }

func newWorld(t *testing.T, nodes int, opts ...cajun.Option) world {
	p := new(homeadmin.Program)
	return world{t, neutral.Start(t, nodes, p.Host(), cajun.Options(opts...)), p}
}

func must[T any](t testing.TB) func(T, error) T {
	return func(v T, err error) T {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
}

func (w world) invoice(key string) tenantsv1cajun.InvoicePid {
	return tenantsv1cajun.NewInvoicePid(w.Client(), key)
}

func (w world) run(key string, f homeadmin.Function) *tenantsv1.InvoiceState {
	w.Helper()
	return w.program.Run(w, w.invoice(key), f)
}

func (w world) home(name string) cajun.Home { return w.Client().Home("tenant", name) }

// sum returns the numbers of all kinds of a home together.
func sum(t testing.TB, h cajun.Home) *adminv1.HomeKind {
	t.Helper()
	all := new(adminv1.HomeKind)
	for _, k := range must[*adminv1.GetHomeResponse](t)(h.Show(neutral.Context(t))).GetKinds() {
		homeclient.Add(all, k)
	}
	return all
}

func (w world) export(name string) string {
	w.Helper()
	var text strings.Builder
	if err := w.home(name).Export(w.Context(), &text); err != nil {
		w.Fatal(err)
	}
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
	return must[*tenantsv1.InvoiceState](t)(tenantsv1cajun.NewVisitorPid(from, key).Visit(neutral.Context(t), new(emptypb.Empty))).GetCents()
}

// neighbour returns a home in the shard of acme that begins with a prefix.
func neighbour(prefix string) string {
	for i := 0; ; i++ {
		if name := fmt.Sprint(prefix, i); placement.ShardOf(name, shards) == placement.ShardOf("acme", shards) {
			return name
		}
	}
}

// stores returns functions that open each sort of state store.
func stores() map[string]func(*testing.T) state.Store {
	return map[string]func(*testing.T) state.Store{
		"memory": func(*testing.T) state.Store { return memstate.New() },
		"postgres": func(t *testing.T) state.Store {
			return must[*pgstate.Store](t)(pgstate.Open(neutral.Context(t), pgtest.Server(t), pgstate.WithSchema(pgtest.Schema(t))))
		},
		"etcd": func(t *testing.T) state.Store {
			server := must[*embedetcd.Server](t)(embedetcd.Start(neutral.Context(t), ""))
			t.Cleanup(func() { server.Close() })
			client := must[*clientv3.Client](t)(clientv3.New(server.Config()))
			t.Cleanup(func() { client.Close() })
			return must[*etcdstate.Store](t)(etcdstate.New(client, "/test/"))
		},
	}
}

// TestHome shows, exports and deletes a home that has actors of each sort. The keys of its neighbours lie before, between and behind its
// own ones.
func TestHome(t *testing.T) {
	for name, open := range stores() {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			store := open(t)
			t.Cleanup(func() { store.Close() })
			w := newWorld(t, 2, cajun.WithState(store))
			neighbours := []string{neighbour("acm"), neighbour("acme-"), neighbour("acme."), neighbour("acme0"), neighbour("acme\x00")}
			for _, home := range neighbours {
				w.run(home, homeadmin.Add(100))
				w.run(home+"/1", homeadmin.Add(100))
				visit(t, w.Client(), home)
			}
			before := w.export(neighbours[1])
			w.fillAcme()
			w.checkExport()
			if err := w.home("acme").Delete(neutral.Context(t)); err != nil {
				t.Fatal(err)
			}
			if got := sum(t, w.home("acme")); got.GetActors() != 0 || got.GetTraces() == 0 || w.export("acme") != "" {
				t.Errorf("the deleted home has %v", got)
			}
			if n, err := tenantsv1cajun.InvoicesByCents(w.Client()).Is(100).Count(neutral.Context(t)); n != 2*len(neighbours) || w.export(neighbours[1]) != before {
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
func (w world) fillAcme() {
	w.run("acme", homeadmin.Add(5))
	w.run("acme/", homeadmin.Add(5))
	w.program.Fill(w, w.invoice("acme/1"))
	w.run("acme/history", homeadmin.Add(5))
	w.run("acme/history", homeadmin.Add(-5))
	w.run("acme/rows", func(ctx context.Context, i *homeadmin.Invoice) error { return i.Lines.Append(ctx, new(tenantsv1.Line)) })
	if err := cajun.Schedule(w.Context(), w.invoice("acme/timer").Tell, w.program.Request(nil), cajun.Timer{Name: "t", After: time.Hour}); err != nil {
		w.Fatal(err)
	}
	visit(w, w.Client(), "acme/ann")
	must[*tenantsv1.InvoiceState](w)(tenantsv1cajun.NewPlayerPid(w.Client(), "acme").Visit(w.Context(), new(emptypb.Empty)))
	pgtest.Until(w, "the process waits, and the message is given up", func() bool {
		export := w.export("acme")
		return strings.Count(export, `"type":"step"`) == 2 && strings.Contains(export, `"type":"dead_letter"`)
	})
	got := sum(w, w.home("acme"))
	want := &adminv1.HomeKind{Actors: 7, InMemory: 6, WithRows: 2, WithHistory: 5, StateBytes: 22, Timers: 2, Processes: 1, DeadLetters: 1}
	if !proto.Equal(got, want) {
		w.Errorf("the home has %v, want %v", got, want)
	}
}

func (w world) checkExport() {
	export := w.export("acme")
	want := []string{"acme: history", "acme/: history", "acme/1: dead_letter process step step timer row row hidden_rows history", "acme/history: history history",
		"acme/rows: row history", "acme/timer: timer", "acme/ann:"}
	if got := outline(w, export); !slices.Equal(got, want) || strings.Contains(export, homeadmin.Secret) {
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

// counting counts the actors that scans return.
type counting struct {
	scanned atomic.Int64
}

func (c *counting) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Scan: c.scan})
}

func (c *counting) scan(ctx context.Context, shard state.Shard, after string, limit int, next statetest.ScanFunc) ([]state.Stored, error) {
	page, err := next(ctx, shard, after, limit)
	if shard.Kind == tenantsv1cajun.InvoiceKind {
		c.scanned.Add(int64(len(page)))
	}
	return page, err
}

// TestCostOfSmallHome checks that the large homes in the same shard are not read.
func TestCostOfSmallHome(t *testing.T) {
	store := new(counting)
	w := newWorld(t, 1, cajun.WithState(store.wrap(memstate.New())))
	for i := range 100 {
		for _, home := range []string{neighbour("a"), neighbour("acme-"), neighbour("b")} {
			w.run(fmt.Sprint(home, "/", i), homeadmin.Add(1))
		}
	}
	w.run("acme/1", homeadmin.Add(1))
	store.scanned.Store(0)
	if got := sum(t, w.home("acme")); got.GetActors() != 1 || store.scanned.Load() > 4 {
		t.Errorf("the home has %v, and %d actors were read", got, store.scanned.Load())
	}
}

// TestWrongHomes checks that a wrong name selects nothing.
func TestWrongHomes(t *testing.T) {
	w := newWorld(t, 1)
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
	token := must[*adminv1.ExportHomeResponse](t)(homes.ExportHome(neutral.Context(t), &adminv1.ExportHomeRequest{Option: "tenant", Name: "acme"})).GetNextPageToken()
	_, other := homes.ExportHome(neutral.Context(t), &adminv1.ExportHomeRequest{Option: "tenant", Name: "other", PageToken: token})
	_, method := homes.DeleteHome(neutral.Context(t), &adminv1.DeleteHomeRequest{Option: "tenant", Name: "acme", PageToken: token})
	_, from := homes.ExportHome(neutral.Context(t), &adminv1.ExportHomeRequest{Option: "tenant", Name: "acme", FromKind: tenantsv1cajun.InvoiceKind, FromKey: "b/1"})
	for _, err := range []error{other, method, from} {
		if connect.CodeOf(err) != connect.CodeInvalidArgument {
			t.Errorf("a foreign position has the error %v", err)
		}
	}
	if got := sum(t, w.home("acme")); got.GetActors() != 1 {
		t.Errorf("the home has %v", got)
	}
}

// TestHomeInDatabases checks the database and the node of a home, with a store and without.
func TestHomeInDatabases(t *testing.T) {
	for databases, store := range map[uint32]state.Store{0: nil, 3: spread.New(memstate.New(), memstate.New(), memstate.New())} {
		node := must[*cajun.Node](t)(cajun.Start(neutral.Context(t), cajun.WithMetadata(memmeta.New()), cajun.WithState(store), homeadmin.Visitors()))
		defer node.Close()
		visit(t, node, "acme/ann")
		home := node.Home("tenant", "acme")
		shard := placement.ShardOf("acme", shards)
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
	bubble.Test(t, func(t *testing.T) {
		w := world{t, neutral.Start(t, 0), new(homeadmin.Program)}
		w.Add(homeadmin.Visitors())
		w.Add(w.program.Host())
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
		if connect.CodeOf(err) != connect.CodeFailedPrecondition || !strings.Contains(err.Error(), "no node hosts") || sum(t, w.home("acme")).GetActors() != 1 {
			t.Errorf("the deletion has the error %v", err)
		}
		if err := w.home("other").Delete(neutral.Context(t)); err != nil {
			t.Error(err)
		}
	})
}
