package pgclient

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgproto3"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
)

const (
	askVersion = "select version()"
	askSpanner = "show spanner.readonly"
	askDSQL    = "select * from sys.dsql_major_version()"

	cockroachVersion = "CockroachDB CCL v25.4.0 (x86_64-pc-linux-gnu, built 2025/10/28)"
	debianVersion    = "PostgreSQL 17.2 (Debian 17.2-1.pgdg120+1) on x86_64-pc-linux-gnu, compiled by gcc (Debian 12.2.0-14) 12.2.0, 64-bit"
)

// answers maps statements to their only value.
type answers map[string]string

// fakeServer answers simple queries, and refuses all that it does not know with SQLSTATE 42501. Like a pooler, it does not pass on the
// engine's startup parameters.
type fakeServer struct {
	address string
	answers answers

	mu         sync.Mutex
	statements []string
}

func newFakeServer(t *testing.T, a answers) *fakeServer {
	listener, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	s := &fakeServer{address: listener.Addr().String(), answers: a}

	var running sync.WaitGroup
	running.Go(func() {
		for {
			c, err := listener.Accept()
			if err != nil {
				return
			}
			context.AfterFunc(t.Context(), func() { _ = c.Close() })
			running.Go(func() { s.serve(c) })
		}
	})
	t.Cleanup(func() {
		_ = listener.Close()
		running.Wait()
	})
	return s
}

func (s *fakeServer) serve(c net.Conn) {
	defer func() { _ = c.Close() }()
	backend := pgproto3.NewBackend(c, c)
	if _, err := backend.ReceiveStartupMessage(); err != nil {
		return
	}
	backend.Send(&pgproto3.AuthenticationOk{})
	backend.Send(&pgproto3.ParameterStatus{Name: "server_version", Value: "9.6.0"}) // invented, so it must not count

	for {
		backend.Send(&pgproto3.ReadyForQuery{TxStatus: 'I'})
		if err := backend.Flush(); err != nil {
			return
		}
		message, err := backend.Receive()
		if err != nil {
			return
		}
		query, isQuery := message.(*pgproto3.Query)
		if !isQuery {
			return
		}
		s.answer(backend, query.String)
	}
}

func (s *fakeServer) answer(backend *pgproto3.Backend, sql string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.statements = append(s.statements, sql)

	value, isKnown := s.answers[sql]
	if !isKnown {
		backend.Send(&pgproto3.ErrorResponse{Severity: "ERROR", Code: insufficientPrivilege, Message: "refused"})
		return
	}
	backend.Send(&pgproto3.RowDescription{Fields: []pgproto3.FieldDescription{{Name: []byte("value")}}})
	backend.Send(&pgproto3.DataRow{Values: [][]byte{[]byte(value)}})
	backend.Send(&pgproto3.CommandComplete{CommandTag: []byte("SELECT 1")})
}

func (s *fakeServer) received() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.statements)
}

// fakeConfig returns the configuration for a list of addresses.
func fakeConfig(t *testing.T, attrs string, addresses ...string) *pgxpool.Config {
	cfg, err := Parse(fmt.Sprintf("postgres://cajun@%s/app?sslmode=disable&target_session_attrs=%s", strings.Join(addresses, ","), attrs), 1)
	if err != nil {
		t.Fatal(err)
	}
	return cfg
}

func TestUnsupportedServerIsRefusedByName(t *testing.T) {
	const platform = " on x86_64-pc-linux-gnu, compiled by clang version 17.0.6, 64-bit"
	for _, c := range []struct {
		name, advice string
		answers      answers
	}{
		{"CockroachDB", "use PostgreSQL 13 or later", answers{askVersion: cockroachVersion}},
		{"YugabyteDB", "use PostgreSQL 13 or later", answers{askVersion: "PostgreSQL 15.2-YB-2.25.1.0-b0" + platform}},
		{"YugabyteDB", "use PostgreSQL 13 or later", answers{askVersion: "PostgreSQL 11.2-YB-2.18.1.0-b0" + platform}},
		{"Spanner", "Cloud SQL", answers{askVersion: "PostgreSQL 14.1", askSpanner: "f"}},
		{"Aurora DSQL", "RDS", answers{askVersion: "PostgreSQL 16", askDSQL: "1"}},
		{"PostgreSQL 12", "upgrade it to version 13", answers{askVersion: "PostgreSQL 12.22" + platform}},
		{"PostgreSQL 9", "upgrade it to version 13", answers{askVersion: "PostgreSQL 9.6.24" + platform}},
	} {
		for role, ctx := range map[string]context.Context{"node": t.Context(), "reader": AsReader(t.Context())} {
			for _, attrs := range []string{"any", "read-write", "prefer-standby"} {
				t.Run(c.name+"/"+role+"/"+attrs, func(t *testing.T) {
					server := newFakeServer(t, c.answers)
					_, err := Open(ctx, fakeConfig(t, attrs, server.address), errors.New("closed"))

					text := fmt.Sprint(err)
					if !strings.HasPrefix(text, "the server is "+c.name+",") || !strings.Contains(text, c.advice) {
						t.Errorf("Open = %v", err)
					}
					for _, sql := range server.received() {
						if !slices.Contains([]string{askVersion, askSpanner, askDSQL}, sql) {
							t.Errorf("the server got %q", sql)
						}
					}
				})
			}
		}
	}
}

// TestRefusalEndsTheListOfHosts checks that the error has no network error, after which cajunpg would try again.
func TestRefusalEndsTheListOfHosts(t *testing.T) {
	down := newFakeServer(t, nil)
	cockroach := newFakeServer(t, answers{askVersion: cockroachVersion})
	postgres := newFakeServer(t, answers{askVersion: debianVersion})
	cfg := fakeConfig(t, "any", down.address, cockroach.address, postgres.address)
	dial := cfg.ConnConfig.DialFunc
	cfg.ConnConfig.DialFunc = func(ctx context.Context, network, address string) (net.Conn, error) {
		if address == down.address {
			return nil, &net.OpError{Op: "dial", Err: errors.New("connection refused")}
		}
		return dial(ctx, network, address)
	}

	_, err := Open(t.Context(), cfg, errors.New("closed"))
	_, isNetwork := errors.AsType[*net.OpError](err)
	if !errors.Is(err, errUnsupported) || isNetwork {
		t.Errorf("Open = %v", err)
	}
	if got := postgres.received(); len(got) > 0 {
		t.Errorf("the next host got %q", got)
	}
}

func TestPostgreSQLIsAccepted(t *testing.T) {
	// On PostgreSQL, anyone can define the setting or the function of a probe.
	lookalikes := answers{askSpanner: "f", askDSQL: "1"}
	for _, c := range []struct {
		version  string
		isProbed bool
	}{
		{debianVersion, false},
		{"PostgreSQL 13.0 on aarch64-unknown-linux-gnu, compiled by gcc (GCC) 7.3.1, 64-bit", false},
		{"PostgreSQL 16.1, compiled by Visual C++ build 1937, 64-bit", false},
		{"PostgreSQL 17.2 on x86_64-windows, compiled by msvc-19.42.34435, 64-bit", false},
		{"PostgreSQL 15.4 (EnterpriseDB Advanced Server 15.4.0) on x86_64-pc-linux-gnu, compiled by gcc (GCC) 8.5.0, 64-bit", false},
		{"PostgreSQL 19beta1 on x86_64-pc-linux-musl, compiled by gcc (Alpine 14.2.0) 14.2.0, 64-bit", false},
		{"PostgreSQL 16.4", true},
		{"A vendor's name 1.0", true},
		{"", true}, // version() is revoked
	} {
		t.Run(c.version, func(t *testing.T) {
			known := answers{}
			if c.version != "" {
				known[askVersion] = c.version
			}
			if !c.isProbed {
				maps.Copy(known, lookalikes)
			}
			conn, err := pgconn.ConnectConfig(t.Context(), &fakeConfig(t, "any", newFakeServer(t, known).address).ConnConfig.Config)
			if err != nil {
				t.Fatal(err)
			}
			defer func() { _ = conn.Close(t.Context()) }()

			if err := checkEngine(t.Context(), conn); err != nil {
				t.Error(err)
			}
		})
	}
}

func TestPoolDoesNotCheckTheEngineAgain(t *testing.T) {
	server := newFakeServer(t, answers{askVersion: debianVersion})
	cfg := fakeConfig(t, "any", server.address)
	errValidated := errors.New("the other checks have run")
	cfg.ConnConfig.ValidateConnect = func(context.Context, *pgconn.PgConn) error { return errValidated }

	if _, err := fitSupportedServer(t.Context(), cfg); !errors.Is(err, errValidated) {
		t.Fatalf("the first connection: %v", err)
	}
	if _, err := connect(t.Context(), cfg); !errors.Is(err, errValidated) {
		t.Fatalf("a later connection: %v", err)
	}
	if got := server.received(); !slices.Equal(got, []string{askVersion}) {
		t.Errorf("the server got %q", got)
	}
}

func TestFailedMigrationBlamesRightsOnlyIfTheyAreMissing(t *testing.T) {
	cfg, err := Parse(pgtest.New(t, "fsync = off\n").Conn, 1)
	if err != nil {
		t.Fatal(err)
	}
	cs, err := Open(t.Context(), cfg, errors.New("closed"))
	if err != nil {
		t.Fatal(err)
	}
	defer cs.Close()

	const featureNotSupported = "0A000"
	for _, code := range []string{insufficientPrivilege, featureNotSupported, diskFull} {
		step := "do $$ begin raise sqlstate '" + code + "'; end $$"
		err := Tables{Schema: "failing", Meta: "meta", Steps: []string{step}}.Prepare(t.Context(), cs)
		if Code(err) != code {
			t.Fatalf("Prepare = %v, want SQLSTATE %s", err, code)
		}
		blamesRights := strings.Contains(err.Error(), "allowed to create")
		if blamesRights != (code == insufficientPrivilege) {
			t.Errorf("Prepare = %v", err)
		}
	}
}
