//go:build slow

package pgstate

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"sync/atomic"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/state"
)

// eachRead returns the reads of a store. Each result differs after changeAll.
func eachRead(ctx context.Context, s *Store) map[string]func() (any, error) {
	actor := actorOf(0, "a")
	entries := state.Range{Kind: "k", Index: "i", Limit: 10}
	rows := state.RowQuery{Actor: actor, Collection: testCollection, Spans: []state.Span{state.AllKeys()}, Limit: 10}
	return map[string]func() (any, error){
		"Cluster":      func() (any, error) { return s.Cluster(ctx) },
		"Fences":       func() (any, error) { return s.Fences(ctx, state.Shard{}, 10) },
		"Load":         func() (any, error) { return s.Load(ctx, actor, older) },
		"Scan":         func() (any, error) { return s.Scan(ctx, actor.Shard, "", 10) },
		"Agenda":       func() (any, error) { return s.Agenda(ctx, actor.Shard, "", 10) },
		"AgendaShards": func() (any, error) { return s.AgendaShards(ctx, "k", 0, 10) },
		"CountDead":    func() (any, error) { return s.CountDead(ctx, "k") },
		"Find":         func() (any, error) { return s.Find(ctx, entries) },
		"Count":        func() (any, error) { return s.Count(ctx, entries) },
		"Rows":         func() (any, error) { return s.Rows(ctx, rows) },
		"Read": func() (found any, err error) {
			err = s.Read(ctx, entries, "", func(a state.FoundActor) bool {
				found = a
				return true
			})
			return found, err
		},
		"a moment": func() (any, error) {
			m, err := s.OpenMoment(ctx)
			if err != nil {
				return nil, err
			}
			defer m.Close()
			return m.Rows(ctx, rows)
		},
		"a query of the program": func() (n any, err error) {
			err = s.encoder.ReadTables(ctx, nil, "select count(*) from cajun.actors", nil, func(rows pgx.Rows) (err error) {
				n, err = pgclient.One[int](rows)
				return err
			})
			return n, err
		},
	}
}

func changeAll(t *testing.T, s *Store) {
	t.Helper()
	if err := errors.Join(s.Bind(deadline(t), "cluster"), sealOf(t, s, 0, older), sealOf(t, s, 1, older)); err != nil {
		t.Fatal(err)
	}
	c := writing(0, "a", 0)
	c.Agenda = &state.Agenda{Due: 1, Dead: 1}
	c.PutIndex = []state.IndexEntry{{Index: "i", Value: "v"}}
	c.Collections = []state.CollectionChange{{Collection: testCollection, Put: []state.Row{{Name: "x"}}}}
	mustCommit(t, s, c, writing(1, "a", 0))
}

// TestStandbyIsNeverCurrent uses a standby that has only empty tables.
func TestStandbyIsNeverCurrent(t *testing.T) {
	t.Parallel()
	servers := pgtest.NewReplicated(t)
	connect := func(ctx context.Context, t *testing.T, conn string, adjust func(*pgxpool.Config)) *Store {
		t.Helper()
		cfg, err := pgclient.Parse(conn, DefaultMaxConns)
		if err != nil {
			t.Fatal(err)
		}
		adjust(cfg)
		s, err := OpenConfig(ctx, cfg)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { s.Close() })
		return s
	}
	direct := connect(deadline(t), t, servers.Primary.Conn, func(*pgxpool.Config) {})
	pgtest.Connect(t, servers.Primary.Conn).Do("create table notes (n int)")
	servers.StopReplay(t)
	changeAll(t, direct)

	t.Run("behind Pgpool-II", func(t *testing.T) {
		balancer := servers.NewBalancer(t, "disable_load_balance_on_write = off")
		s := connect(deadline(t), t, balancer, func(*pgxpool.Config) {})
		reader := connect(pgclient.AsReader(deadline(t)), t, balancer, func(*pgxpool.Config) {})
		for name, read := range eachRead(deadline(t), direct) {
			want := fmt.Sprint(read())
			for _, balanced := range []*Store{s, reader} {
				if got := fmt.Sprint(eachRead(deadline(t), balanced)[name]()); got != want {
					t.Errorf("%s: got %s, want %s", name, got, want)
				}
			}
		}

		refused := writing(0, "a", 7)
		refused.Statements = []state.Statement{{SQL: "insert into notes values (1)"}}
		if err := s.Commit(deadline(t), []state.Commit{refused}); !reflect.DeepEqual(err, conflictAt(0, "a", 7)) {
			t.Errorf("got %v, want a conflict", err)
		}
		stored := writing(1, "b", 0)
		stored.Statements = []state.Statement{{SQL: "insert into notes values (2)"}}
		mustCommit(t, s, stored)
		if sum := pgtest.Connect(t, servers.Primary.Conn).Number("select sum(n) from notes"); sum != 2 {
			t.Errorf("the notes have the sum %d, want only that of the stored commit", sum)
		}
	})

	// Such a pooler checks a new connection on the primary, and knows no volatile functions.
	t.Run("behind a pooler that sends everything to the standby", func(t *testing.T) {
		standby, err := pgx.ParseConfig(servers.Standby.Conn)
		if err != nil {
			t.Fatal(err)
		}
		var isOpen bool
		s := connect(deadline(t), t, servers.Primary.Conn, func(c *pgxpool.Config) {
			c.BeforeConnect = func(_ context.Context, c *pgx.ConnConfig) error {
				if isOpen {
					c.Host = standby.Host
					c.ValidateConnect = nil
					c.RuntimeParams["log_parameter_max_length_on_error"] = "64" // adds a context to each error
				}
				return nil
			}
		})
		isOpen = true
		s.connections.Pool.Reset()

		all := eachRead(deadline(t), s)
		all["a commit"] = func() (any, error) {
			return nil, s.Commit(deadline(t), []state.Commit{writing(0, "a", 1), writing(1, "a", 1)})
		}
		wantOutdated(t, all)
	})

	t.Run("after a change of the isolation level", func(t *testing.T) {
		s := connect(deadline(t), t, servers.Primary.Conn, func(c *pgxpool.Config) { c.MaxConns = 1 })
		if _, err := s.connections.Pool.Exec(deadline(t), "set default_transaction_isolation = 'repeatable read'"); err != nil {
			t.Fatal(err)
		}
		all := eachRead(deadline(t), s)
		delete(all, "a moment")
		wantOutdated(t, all)
	})
}

// TestAnswerAcrossFailover lets each wait for the standby reach the next primary, as after a switch of the address. That server cannot
// confirm what was read on the old one.
func TestAnswerAcrossFailover(t *testing.T) {
	t.Parallel()
	servers := pgtest.NewReplicated(t)
	cfg, err := pgclient.Parse(servers.Primary.Conn, DefaultMaxConns)
	if err != nil {
		t.Fatal(err)
	}
	var isSwitching atomic.Bool
	var connections atomic.Int32
	cfg.AfterRelease = func(*pgx.Conn) bool { return !isSwitching.Load() }
	cfg.BeforeConnect = func(_ context.Context, c *pgx.ConnConfig) error {
		if isSwitching.Load() && connections.Add(1) > 1 {
			c.Host = servers.Standby.Dir
		}
		return nil
	}
	s, err := OpenConfig(deadline(t), cfg)
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	changeAll(t, s)
	if err := servers.Standby.Promote(); err != nil {
		t.Fatal(err)
	}
	next := pgtest.Alone{Conn: servers.Standby.Conn}
	next.SetStandbys(t, "")

	reads := eachRead(deadline(t), s)
	requests := map[string]func() (any, error){
		"a refusal": func() (any, error) {
			return nil, s.Commit(deadline(t), []state.Commit{writing(0, "a", 7), writing(1, "a", 7)})
		},
		"Bind": func() (any, error) { return nil, s.Bind(deadline(t), "cluster") },
	}
	for _, name := range []string{"Find", "Count", "Read", "a query of the program"} {
		requests[name] = reads[name]
	}
	isSwitching.Store(true)
	for name, request := range requests {
		s.connections.Pool.Reset()
		connections.Store(0)
		if got, err := request(); !errors.Is(err, pgclient.ErrOtherPrimary) {
			t.Errorf("%s: got %v, %v, want no answer", name, got, err)
		}
	}
}

func wantOutdated(t *testing.T, requests map[string]func() (any, error)) {
	t.Helper()
	for name, request := range requests {
		if got, err := request(); !errors.Is(err, pgclient.ErrOutdated) || errors.Is(err, state.ErrInvalid) {
			t.Errorf("%s: got %v, %v, want a refusal that may pass", name, got, err)
		}
	}
}
