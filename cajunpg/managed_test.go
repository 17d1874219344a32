//go:build slow

package cajunpg

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	greeterv1 "github.com/cajun-go/cajun/examples/gen/greeter/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
)

// TestRotatingLogins starts nodes with different members of the role that owns the schema, as a secret manager creates them.
func TestRotatingLogins(t *testing.T) {
	t.Parallel()
	server := pgtest.New(t, "fsync = off\n")
	admin := pgtest.Connect(t, server.Conn)
	admin.Do("create role cajun; create role first login in role cajun; create role second login in role cajun; create schema cajun authorization cajun")
	k := newCounting()

	for i, login := range []string{"first", "second"} {
		node := k.mustStart(t, With(strings.Replace(server.Conn, "user=postgres", "user="+login, 1)))
		k.want(t, node, uint64(i+1))
		if err := errors.Join(node.Drain(t.Context()), node.Close()); err != nil {
			t.Fatal(err)
		}
		admin.Do("drop role " + login) // fails if it owns something
	}
}

// TestReadOnlyDatabase makes the server read-only, as managed services do when the disk is nearly full.
func TestReadOnlyDatabase(t *testing.T) {
	t.Parallel()
	server := pgtest.New(t, "fsync = off\n")
	k := newCounting()
	node := k.mustStart(t, With(server.Conn), cajun.WithLeaseTTL(5*time.Second))
	k.want(t, node, 1)

	allowWrites := makeReadOnly(t, server.Conn)
	pgtest.Until(t, "the lease has expired", func() bool { return node.Ready() != nil })
	ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
	defer cancel()
	_, err := k.add.Call(ctx, cajun.NewPid(node, k.kind, "a"), &greeterv1.GreetRequest{})
	isFull := connect.CodeOf(err) == connect.CodeResourceExhausted && strings.Contains(err.Error(), "disk space")
	if got := cajun.OutcomeOf(err); !isFull || got != guarantee.NotExecuted {
		t.Fatalf("the call has the outcome %v: %v", got, err)
	}

	allowWrites()
	pgtest.Until(t, "the node is ready", func() bool { return node.Ready() == nil })
	k.want(t, node, 2)
}

// TestShortReadOnlyPhase makes the server read-only as a switchover does. A call is retried until its deadline.
func TestShortReadOnlyPhase(t *testing.T) {
	t.Parallel()
	server := pgtest.New(t, "fsync = off\n")
	k := newCounting()
	node := k.mustStart(t, With(server.Conn))
	k.want(t, node, 1)
	pid := cajun.NewPid(node, k.kind, "a")

	allowWrites := makeReadOnly(t, server.Conn)
	ctx, cancel := context.WithTimeout(t.Context(), 200*time.Millisecond)
	defer cancel()
	if _, err := k.add.Call(ctx, pid, &greeterv1.GreetRequest{}); connect.CodeOf(err) == connect.CodeResourceExhausted {
		t.Errorf("the call was not retried: %v", err)
	}

	allowWrites()
	if _, err := k.add.Call(pgtest.Deadline(t), pid, &greeterv1.GreetRequest{}); err != nil {
		t.Error(err)
	}
}

// makeReadOnly sets default_transaction_read_only for a whole server.
func makeReadOnly(t *testing.T, conn string) (undo func()) {
	t.Helper()
	admin := pgtest.Connect(t, conn)
	observer := pgtest.Connect(t, conn)
	admin.Do("set default_transaction_read_only = off")
	set := func(value string) {
		admin.Do("alter system set default_transaction_read_only = " + value)
		admin.Do("select pg_reload_conf()")
	}

	set("on")
	pgtest.Until(t, "the server is read-only", func() bool {
		return observer.Number("select current_setting('transaction_read_only')::boolean::int") == 1
	})
	return func() { set("off") }
}

// TestRoleWithoutRightsOnRows starts a program that declares no collections. Nodes keep idempotency keys and large values in rows, too.
func TestRoleWithoutRightsOnRows(t *testing.T) {
	t.Parallel()
	server := pgtest.New(t, "fsync = off\n")
	k := newCounting()
	owner := k.mustStart(t, With(server.Conn))
	k.want(t, owner, 1)
	if err := errors.Join(owner.Drain(t.Context()), owner.Close()); err != nil {
		t.Fatal(err)
	}
	const grant = "grant select, insert, update, delete on all tables in schema cajun to plain"
	admin := pgtest.Connect(t, server.Conn)
	admin.Do("create role plain login; grant usage on schema cajun to plain; grant execute on all functions in schema cajun to plain")
	admin.Do(grant + "; revoke all on cajun.collection_rows from plain")
	plain := With(strings.Replace(server.Conn, "user=postgres", "user=plain", 1))

	node, err := cajun.Start(t.Context(), plain)
	if err == nil {
		node.Close()
	}
	if err == nil || !strings.Contains(err.Error(), "lacks rights on collection_rows") || !strings.Contains(err.Error(), "grant it SELECT") {
		t.Fatalf("the start has returned %v", err)
	}

	admin.Do(grant)
	k.want(t, k.mustStart(t, plain), 2)
}
