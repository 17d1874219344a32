//go:build slow

package cajunpg

import (
	"context"
	"crypto/tls"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http/httptest"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun"
	greeterv1 "github.com/cajun-go/cajun/examples/gen/greeter/v1"
	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/internal/test/support/unreachable"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/pgstate"
)

func TestMain(m *testing.M) { os.Exit(pgtest.Main(m)) }

// newServer returns the connection string of a server whose schemas only this test process has created.
func newServer(t *testing.T) string {
	t.Helper()
	pgtest.Private(t)
	return pgtest.Server(t)
}

// counting is a kind whose actors count their calls.
type counting struct {
	kind *cajun.Kind
	add  *cajun.Method[*greeterv1.GreetRequest, *greeterv1.GreetResponse]
}

type counter struct{ state *greeterv1.GreeterState }

func (c *counter) add(context.Context, *greeterv1.GreetRequest) (*greeterv1.GreetResponse, error) {
	c.state.AtMostOnce++
	return &greeterv1.GreetResponse{Greetings: c.state.AtMostOnce}, nil
}

func newCounting() counting {
	kind := &cajun.Kind{Name: "test.v1.Counter"}
	return counting{kind, cajun.NewMethod[*greeterv1.GreetRequest, *greeterv1.GreetResponse](kind, "Add", cajun.MethodOptions{})}
}

// start starts a node that hosts the kind.
func (k counting) start(t *testing.T, opts ...cajun.Option) (*cajun.Node, error) {
	t.Helper()
	spawn := func(_ *cajun.Self, s *greeterv1.GreeterState) (*counter, error) { return &counter{s}, nil }
	opts = append(opts, cajun.HostWithState(k.kind, spawn, cajun.Handle(k.add, (*counter).add)),
		cajun.WithLogger(slog.New(slog.DiscardHandler)))
	node, err := cajun.Start(t.Context(), opts...)
	if err == nil {
		t.Cleanup(func() { node.Close() })
	}
	return node, err
}

func (k counting) mustStart(t *testing.T, opts ...cajun.Option) *cajun.Node {
	t.Helper()
	node, err := k.start(t, opts...)
	if err != nil {
		t.Fatal(err)
	}
	return node
}

// want calls the actor "a", and checks the number of its calls.
func (k counting) want(t *testing.T, node *cajun.Node, calls uint64) {
	t.Helper()
	reply, err := k.add.Call(t.Context(), cajun.NewPid(node, k.kind, "a"), &greeterv1.GreetRequest{})
	if err != nil || reply.GetGreetings() != calls {
		t.Errorf("the actor has counted %d calls, want %d: %v", reply.GetGreetings(), calls, err)
	}
}

// TestCluster checks that two nodes form a cluster, that the state survives them, and that each node keeps to its
// maximum of connections. One node has a connection string, and the other one a configuration.
func TestCluster(t *testing.T) {
	server := newServer(t)
	t.Parallel()
	k := newCounting()
	name := cajun.WithCluster("two-nodes")
	first := k.mustStart(t, With(server+" application_name=string"), name)
	cfg := pgtest.Config(t, "config")
	cfg.MaxConns = 1
	second := k.mustStart(t, With(cfg), name)
	if cfg.MaxConns != 1 {
		t.Errorf("the option has set MaxConns to %d", cfg.MaxConns)
	}
	k.want(t, first, 1)
	k.want(t, second, 2)
	var calls sync.WaitGroup
	for i := range 200 {
		calls.Go(func() {
			if _, err := k.add.Call(t.Context(), cajun.NewPid(first, k.kind, fmt.Sprint(i)), &greeterv1.GreetRequest{}); err != nil {
				t.Error(err)
			}
		})
	}
	calls.Wait()
	for client, most := range map[string]int{"string": DefaultMaxConns, "config": MinMaxConns} {
		n := pgtest.Connect(t, server).Number("select count(*) from pg_stat_activity where application_name = $1", client)
		if n == 0 || n > most {
			t.Errorf("the node %q has %d connections, want 1 to %d", client, n, most)
		}
	}
	first.Close()
	second.Close()
	c := pgtest.Connect(t, server)
	pgtest.Until(t, "all connections are closed", func() bool {
		return c.Number("select count(*) from pg_stat_activity where application_name in ('string', 'config')") == 0
	})
	k.want(t, k.mustStart(t, With(server), name), 3)
}

// TestMaxConns checks that a configuration has the same maximum of connections as its string.
func TestMaxConns(t *testing.T) {
	for conn, want := range map[string]int32{
		"postgres://db/app": DefaultMaxConns, "postgres://db/app?pool_max_conns=4": 4, "postgres://db/app?pool_max_conns=30": 30,
	} {
		cfg, err := pgxpool.ParseConfig(conn)
		if err != nil {
			t.Fatal(err)
		}
		fromConfig, _, err1 := prepare(cfg, cajun.DefaultCluster, nil)
		fromString, _, err2 := prepare(conn, cajun.DefaultCluster, nil)
		if err1 != nil || err2 != nil || fromConfig.MaxConns != want || fromString.MaxConns != want {
			t.Errorf("%s: %d connections with a configuration and %d with a string, want %d", conn, fromConfig.MaxConns, fromString.MaxConns, want)
		}
		if cfg.MaxConns = 9; conn == "postgres://db/app" && cfg.MaxConns != int32(runtime.NumCPU()) {
			if fromConfig, _, err := prepare(cfg, cajun.DefaultCluster, nil); err != nil || fromConfig.MaxConns != 9 {
				t.Errorf("%d connections, want the 9 that the program has set, %v", fromConfig.MaxConns, err)
			}
		}
	}
}

// TestBeforeConnect checks that a configuration can get its settings before each connection, such as a password that
// changes.
func TestBeforeConnect(t *testing.T) {
	newServer(t)
	t.Parallel()
	cfg := pgtest.Config(t, "before")
	user := cfg.ConnConfig.User
	cfg.ConnConfig.User = "nobody"
	cfg.BeforeConnect = func(_ context.Context, c *pgx.ConnConfig) error { c.User = user; return nil }
	k := newCounting()
	k.want(t, k.mustStart(t, With(cfg), cajun.WithCluster("before")), 1)
}

// TestSchemas checks that clusters with different names can share a database, and that two clusters never share their
// state.
func TestSchemas(t *testing.T) {
	server := newServer(t)
	t.Parallel()
	k := newCounting()
	for cluster, schema := range map[string]string{cajun.DefaultCluster: "cajun", "prod-eu": "cajun_prod_eu"} {
		k.want(t, k.mustStart(t, With(server), cajun.WithCluster(cluster)), 1)
		if pgtest.Connect(t, server).Number("select count(*) from pg_tables where schemaname = $1 and tablename in ('actors', 'metadata_entries')", schema) != 2 {
			t.Errorf("schema %s of cluster %s lacks tables", schema, cluster)
		}
	}
	k.want(t, k.mustStart(t, With(server, WithSchema("chosen")), cajun.WithCluster("Größe")), 1)
	for cluster, want := range map[string]string{
		"prod_eu":               "another cluster uses this", // like prod-eu
		"Größe":                 "cajunpg.WithSchema",        // no valid name
		strings.Repeat("x", 60): "cajunpg.WithSchema",        // too long
		"also":                  "another cluster uses this", // see below
	} {
		var opts []Option
		if cluster == "also" {
			opts = append(opts, WithSchema("chosen"))
		}
		if _, err := k.start(t, With(server, opts...), cajun.WithCluster(cluster)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("cluster %s: %v, want %q", cluster, err, want)
		}
	}
}

// TestOneStore checks the options for only one of the stores.
func TestOneStore(t *testing.T) {
	server := newServer(t)
	t.Parallel()
	k := newCounting()
	name := cajun.WithCluster("one_store")
	if _, err := k.start(t, Metadata(server), name); err == nil || !strings.Contains(err.Error(), "no state store") {
		t.Errorf("without a state store: %v", err)
	}
	if _, err := k.start(t, State(server), name); err == nil || !strings.Contains(err.Error(), "no metadata store") {
		t.Errorf("without a metadata store: %v", err)
	}
	k.want(t, k.mustStart(t, State(server), cajun.WithMetadata(memmeta.New()), name), 1)
}

// TestErrors checks that errors contain the server's address and the reason, and never the password.
func TestErrors(t *testing.T) {
	newServer(t)
	t.Parallel()
	closed := unreachable.Address(t)
	encrypted, _ := encrypt(t)
	for name, c := range map[string]struct{ conn, host, reason string }{
		"refused":       {"postgres://cajun:hunter2@" + closed + "/app", closed, "connection refused"},
		"several":       {"postgres://cajun:hunter2@" + closed + "," + closed + "/app", closed, "connection refused"},
		"unknown host":  {"postgres://cajun:hunter2@db.invalid/app", "db.invalid", "lookup"},
		"certificate":   {"postgres://cajun:hunter2@" + encrypted + "/app?sslmode=verify-full", encrypted, "certificate"},
		"port":          {"postgres://cajun:hunter2@db:x/app", "", "invalid"},
		"escape":        {"postgres://cajun:hunter2%zz@db/app", "", "invalid"},
		"setting":       {"host=db password=hunter2 port=x", "", "invalid"},
		"missing quote": {"host=db password='hunter2", "", "invalid"},
		"no scheme":     {"cajun:hunter2@db/app", "", "invalid"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			for _, option := range []cajun.Option{With(c.conn), Metadata(c.conn), cajun.Options(cajun.WithMetadata(memmeta.New()), State(c.conn))} {
				// On a busy machine, the time may be over before the first attempt has found the reason.
				for limit := time.Second; ; limit *= 2 {
					began := time.Now()
					ctx, cancel := context.WithTimeout(t.Context(), limit)
					node, err := cajun.Start(ctx, option)
					cancel()
					if err == nil {
						node.Close()
						t.Fatal("started without a database")
					}
					text := err.Error()
					if strings.Contains(text, "hunter2") {
						t.Fatalf("%v, want no password", err)
					}
					if strings.Contains(text, c.host) && strings.Contains(text, c.reason) {
						break
					}
					if thorough.On() || time.Since(began) < limit || limit >= 8*time.Second {
						t.Fatalf("%v, want the address %q and the reason %q", err, c.host, c.reason)
					}
				}
			}
		})
	}
	if _, err := cajun.Start(t.Context(), With[*pgxpool.Config](nil)); err == nil || !strings.Contains(err.Error(), "pgxpool.ParseConfig") {
		t.Errorf("without a configuration: %v", err)
	}
}

// startWaits starts a node, and checks that it waits for its server. The channel gets the result of the start.
func startWaits(t *testing.T, conn string) (started chan error) {
	t.Helper()
	started = make(chan error)
	go func() {
		node, err := cajun.Start(t.Context(), With(conn), cajun.WithClientOnly())
		if err == nil {
			err = node.Close()
		}
		started <- err
	}()
	select {
	case err := <-started:
		t.Fatalf("the node did not wait: %v", err)
	case <-time.After(2 * awaitPause):
	}
	return started
}

// TestStartWaits checks that a node waits for a server that is away or starting.
func TestStartWaits(t *testing.T) {
	t.Parallel()
	server := pgtest.New(t, "fsync = off\n")
	server.Kill()
	started := startWaits(t, server.Conn)
	if err := server.Start(); err != nil {
		t.Fatal(err)
	}
	if err := <-started; err != nil {
		t.Error(err)
	}
}

// TestFailover checks that a node waits for a standby that takes over, also if the string prefers standbys for other
// programs.
func TestFailover(t *testing.T) {
	t.Parallel()
	server := pgtest.New(t, "fsync = off\n")
	var data string
	if err := pgtest.Connect(t, server.Conn).QueryRow(t.Context(), "show data_directory").Scan(&data); err != nil {
		t.Fatal(err)
	}
	server.Kill()
	if err := errors.Join(os.WriteFile(filepath.Join(data, "standby.signal"), nil, 0o600), server.Start()); err != nil {
		t.Fatal(err)
	}
	conn := server.Conn + " target_session_attrs=prefer-standby"
	if _, err := pgstate.Open(t.Context(), conn); !errors.Is(err, pgclient.ErrStandby) {
		t.Errorf("Open = %v, want ErrStandby", err)
	}
	started := startWaits(t, conn)
	pgtest.Connect(t, server.Conn).Do("select pg_promote()")
	if err := <-started; err != nil {
		t.Error(err)
	}
}

// TestTLS checks the TLS settings of a URL.
func TestTLS(t *testing.T) {
	newServer(t)
	t.Parallel()
	address, authority := encrypt(t)
	k := newCounting()
	k.want(t, k.mustStart(t, With("postgres://postgres@"+address+"/postgres?sslmode=verify-full&sslrootcert="+authority), cajun.WithCluster("tls")), 1)
}

// encrypt starts a proxy that accepts only encrypted connections, because PostgreSQL does not encrypt the connections
// of its socket. It returns the proxy's address and the file of its authority.
func encrypt(t *testing.T) (address, authority string) {
	t.Helper()
	web := httptest.NewTLSServer(nil) // for its certificate
	t.Cleanup(web.Close)
	authority = filepath.Join(t.TempDir(), "ca.pem")
	block := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: web.Certificate().Raw})
	if err := os.WriteFile(authority, block, 0o600); err != nil {
		t.Fatal(err)
	}
	upstream := pgtest.Config(t, "").ConnConfig
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	go func() {
		for {
			plain, err := l.Accept()
			if err != nil {
				return
			}
			go func() {
				defer plain.Close()
				request := make([]byte, 8)
				if _, err := io.ReadFull(plain, request); err != nil || request[7] != 0x2f { // SSLRequest
					return
				}
				_, _ = plain.Write([]byte("S"))
				forward(tls.Server(plain, &tls.Config{Certificates: web.TLS.Certificates}), upstream)
			}()
		}
	}()
	return l.Addr().String(), authority
}

// forward connects a client with a server.
func forward(client *tls.Conn, upstream *pgx.ConnConfig) {
	network, address := pgconn.NetworkAddress(upstream.Host, upstream.Port)
	server, err := net.Dial(network, address)
	if err != nil {
		return
	}
	defer server.Close()
	go func() { _, _ = io.Copy(server, client); server.Close() }()
	_, _ = io.Copy(client, server)
}
