//go:build slow

package pgstate

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/internal/test/support/unreachable"
	"github.com/cajun-go/cajun/state"
)

// forgetful opens a store with the maximum number of connections through a proxy that can drop their state.
func forgetful(t *testing.T) (*pgtest.Proxy, *Store) {
	t.Helper()
	p, through := pgtest.NewProxy(t)
	s := open(t, newSchema(t), through, func(c *pgxpool.Config) { c.ShouldPing = nil })
	mustSeal(t, s, older)
	mustCommit(t, s, aCommit(older, 0, "first"))
	var conns []*pgxpool.Conn
	for range DefaultMaxConns {
		c, err := s.connections.Pool.Acquire(deadline(t))
		if err != nil {
			t.Fatal(err)
		}
		conns = append(conns, c)
	}
	for _, c := range conns {
		c.Release()
	}
	return p, s
}

// TestForgottenConnections drops the state of all connections while they are idle. One of them costs a timeout, and the
// store closes the others.
func TestForgottenConnections(t *testing.T) {
	t.Parallel()
	p, s := forgetful(t)
	p.Forgets.Add(1)
	idle := time.Now()
	until(t, "the connections are idle for long", func() bool { return time.Since(idle) > pgclient.Silence })
	wantRecord(t, s, older, 1, "first")
	// On a busy machine, the new connection for comparison may be late, too. Then the store tries another old one.
	if n := p.Lost.Load(); n < 1 || n > DefaultMaxConns/2 || (thorough.On() && n != 1) {
		t.Errorf("%d dead connections were tried, want 1", n)
	}
	mustCommit(t, s, aCommit(older, 1, "second"))
}

// TestForgottenByHurried checks callers whose deadlines are shorter than a check. They must not fail once per dead
// connection.
func TestForgottenByHurried(t *testing.T) {
	t.Parallel()
	p, s := forgetful(t)
	p.Forgets.Add(1)
	idle := time.Now()
	until(t, "the connections are idle for long", func() bool { return time.Since(idle) > pgclient.Silence })
	failures := 0
	until(t, "a load succeeds", func() bool {
		ctx, cancel := context.WithTimeout(deadline(t), pgclient.PingTimeout*9/10)
		defer cancel()
		_, err := s.Load(ctx, aCommit(older, 0, "").Actor, older)
		if err != nil {
			failures++
		}
		return err == nil
	})
	if failures > DefaultMaxConns/2 {
		t.Errorf("%d loads have failed", failures)
	}
}

// TestForgottenRequest drops the state of the connections during requests. A commit fails with an unknown outcome long
// before its deadline, and a load is retried.
func TestForgottenRequest(t *testing.T) {
	t.Parallel()
	p, s := forgetful(t)
	p.Forgets.Add(1)
	var calls sync.WaitGroup
	calls.Go(func() {
		err := s.Commit(deadline(t), []state.Commit{aCommit(older, 1, "second")})
		wantUnknown(t, err)
		if !errors.Is(err, pgclient.ErrSilent) || errors.Is(err, context.Canceled) || !strings.Contains(err.Error(), "may or may not") {
			t.Errorf("Commit = %v, want pgclient.ErrSilent and an unknown outcome", err)
		}
	})
	calls.Go(func() { wantRecord(t, s, older, 1, "first") })
	calls.Wait()
	mustCommit(t, s, aCommit(older, 1, "third"))
}

// TestSlowIsNotDead checks that the store does not cancel a commit that waits for a lock.
func TestSlowIsNotDead(t *testing.T) {
	t.Parallel()
	_, s := forgetful(t)
	h := holdCommit(t, s, deadline(t), aCommit(older, 1, "second"))
	began := time.Now()
	until(t, "the connections were checked", func() bool { return time.Since(began) > 3*(pgclient.Silence+pgclient.PingTimeout) })
	h.release()
	if err := <-h.done; err != nil {
		t.Errorf("Commit = %v", err)
	}
}

// TestClosedIsNotDead closes the idle connections while a commit waits for a lock, as servers and proxies do with a limit
// for idle connections. The commit must not be cancelled.
func TestClosedIsNotDead(t *testing.T) {
	t.Parallel()
	_, s := forgetful(t)
	h := holdCommit(t, s, deadline(t), aCommit(older, 1, "second"))
	began := time.Now()
	if n := admin(t).number("select count(pg_terminate_backend(pid)) from pg_stat_activity where application_name = $1 and state = 'idle'", s.schema); n == 0 {
		t.Error("no connection was idle")
	}
	until(t, "the connections were checked", func() bool { return time.Since(began) > pgclient.Silence+2*pgclient.PingTimeout })
	h.release()
	if err := <-h.done; err != nil {
		t.Errorf("Commit = %v", err)
	}
}

// TestUnreachable checks that Open fails soon, with an error that contains the address but not the password.
func TestUnreachable(t *testing.T) {
	t.Parallel()
	silent, err := net.Listen("tcp", "127.0.0.1:0") // it accepts connections and never answers
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { silent.Close() })
	for name, address := range map[string]string{"silent": silent.Addr().String(), "closed": unreachable.Address(t)} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			began := time.Now()
			_, err := Open(context.Background(), fmt.Sprintf("postgres://cajun:hunter2@%s/app", address))
			if err == nil || !strings.Contains(err.Error(), address) || strings.Contains(err.Error(), "hunter2") {
				t.Errorf("Open = %v, want an error with the address and without the password", err)
			}
			if took := time.Since(began); took > time.Minute || (thorough.On() && took > 2*pgclient.OpenTimeout) {
				t.Errorf("Open took %v", took)
			}
		})
	}
}

// TestCancelReachesLaterHost gives up a blocked commit on a server that is not the first host of its list, as after a failover.
func TestCancelReachesLaterHost(t *testing.T) {
	t.Parallel()
	s := open(t, newSchema(t), func(c *pgxpool.Config) {
		conn := c.ConnConfig
		conn.Fallbacks = append(conn.Fallbacks, &pgconn.FallbackConfig{Host: conn.Host, Port: conn.Port, TLSConfig: conn.TLSConfig})
		conn.Host = t.TempDir()
	})
	mustSeal(t, s, older)
	ctx, cancel := context.WithCancel(deadline(t))
	defer cancel()
	h := holdCommit(t, s, ctx, aCommit(older, 0, "r"))
	defer h.release()

	cancel()
	wantUnknown(t, <-h.done)
	watch := admin(t)
	until(t, "the server has ended the commit", func() bool { return watch.waiting(s.schema) == 0 })
}
