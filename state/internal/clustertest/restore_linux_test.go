//go:build slow

package clustertest

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/pgserver"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/metadata/embedetcd"
	"github.com/cajun-go/cajun/metadata/etcdmeta"
	"github.com/cajun-go/cajun/state/pgstate"
)

// number is the type of the requests, replies and states of the counters below.
type number = wrapperspb.Int64Value

// These tests follow docs/backup.md. The cluster has one node, with metadata in an embedded etcd and state in
// PostgreSQL.

// TestRestoreEtcd loses etcd, or restores an older backup of it. All state in PostgreSQL must survive, and timers and
// stored messages must run without a call.
func TestRestoreEtcd(t *testing.T) {
	for name, older := range map[string]bool{"new": false, "older": true} {
		t.Run(name, func(t *testing.T) {
			c := newRestored(t)
			n := c.start("")
			c.stop(n)
			c.copyTo("backup")
			n = c.start("")
			c.use(n)
			c.stop(n)
			if older {
				c.copyFrom("backup")
				n = c.start("")
			} else {
				c.remove()
				_, err := c.try("")
				if !errors.Is(err, cajun.ErrMetadataLost) {
					t.Fatalf("Start = %v, want ErrMetadataLost", err)
				}
				n = c.start(c.clusterID())
			}
			c.check(n)
			c.stop(n)
		})
	}
}

// TestRestorePostgres checks that pg_dump and pg_restore restore the state of the dump, while etcd is newer.
func TestRestorePostgres(t *testing.T) {
	thorough.Only(t, "TestRestoreEtcd is similar")
	pgtest.Private(t)
	c := newRestored(t)
	n := c.start("")
	c.use(n)
	dump := filepath.Join(t.TempDir(), "state.dump")
	c.command("pg_dump", "--format=custom", "--schema="+c.schema, "--file="+dump, "--dbname="+pgtest.Server(t))
	if _, err := c.add.Call(pgtest.Deadline(t), c.actor(n, 0), wrapperspb.Int64(1000)); err != nil {
		t.Fatal(err)
	}
	c.stop(n)
	pgtest.Connect(t, pgtest.Server(t)).Do("drop schema " + c.schema + " cascade")
	c.command("pg_restore", "--exit-on-error", "--dbname="+pgtest.Server(t), dump)
	n = c.start("")
	c.check(n)
	c.stop(n)
}

// restored is a cluster that is stopped, restored and started again.
type restored struct {
	*testing.T
	schema, folder, backups string

	kind  *cajun.Kind
	add   *cajun.Method[*number, *number]
	later *cajun.OneWay[*number]

	// etcd, client and records are the stores of the running node.
	etcd    *embedetcd.Server
	client  *clientv3.Client
	records *pgstate.Store

	mu    sync.Mutex
	ready bool           // stored messages and timers fail until ready is set
	ran   map[string]int // by actor and amount
}

func newRestored(t *testing.T) *restored {
	c := &restored{T: t, schema: pgtest.Schema(t), folder: filepath.Join(t.TempDir(), "data"), backups: t.TempDir(), ran: make(map[string]int)}
	c.kind = &cajun.Kind{Name: "restore.v1.Counter", Delivery: guarantee.ExactlyOnce}
	c.add = cajun.NewMethod[*number, *number](c.kind, "Add", cajun.MethodOptions{})
	c.later = cajun.NewOneWay[*number](c.kind, "Later", cajun.MethodOptions{})
	return c
}

type restoredActor struct {
	self  *cajun.Self
	state *number
}

// try starts a node on the current etcd folder.
func (c *restored) try(recover string) (_ *cajun.Node, err error) {
	c.Helper()
	ctx := pgtest.Deadline(c)
	if c.etcd, err = embedetcd.Start(ctx, c.folder); err != nil {
		c.Fatal(err)
	}
	if c.client, err = clientv3.New(c.etcd.Config()); err != nil {
		c.Fatal(err)
	}
	if c.records, err = pgstate.Open(ctx, pgtest.Server(c), pgstate.WithSchema(c.schema)); err != nil {
		c.Fatal(err)
	}
	n, err := cajun.Start(ctx, cajun.WithMetadata(etcdmeta.New(c.client)), cajun.WithState(c.records), cajun.WithRecovery(recover),
		cajun.WithLogger(slog.New(slog.DiscardHandler)),
		cajun.HostWithState(c.kind, func(self *cajun.Self, state *number) (*restoredActor, error) { return &restoredActor{self, state}, nil },
			cajun.Handle(c.add, func(a *restoredActor, _ context.Context, r *number) (*number, error) {
				a.state.Value += r.GetValue()
				return wrapperspb.Int64(a.state.GetValue()), nil
			}),
			cajun.HandleOneWay(c.later, func(a *restoredActor, _ context.Context, r *number) error {
				c.mu.Lock()
				defer c.mu.Unlock()
				if !c.ready {
					return errors.New("not yet")
				}
				c.ran[fmt.Sprint(a.self.Key(), " ", r.GetValue())]++
				a.state.Value += r.GetValue()
				return nil
			})))
	if err != nil {
		c.closeStores()
	}
	return n, err
}

func (c *restored) start(recover string) *cajun.Node {
	c.Helper()
	n, err := c.try(recover)
	if err != nil {
		c.Fatal(err)
	}
	return n
}

func (c *restored) stop(n *cajun.Node) {
	c.Helper()
	if err := n.Close(); err != nil {
		c.Error(err)
	}
	c.closeStores()
}

func (c *restored) closeStores() {
	c.Helper()
	if err := errors.Join(c.records.Close(), c.client.Close(), c.etcd.Close()); err != nil {
		c.Error(err)
	}
}

func (c *restored) clusterID() string {
	c.Helper()
	id := ""
	if err := pgtest.Connect(c, pgtest.Server(c)).QueryRow(pgtest.Deadline(c), "select convert_from(value, 'UTF8') from "+c.schema+".meta where name = 'cluster'").Scan(&id); err != nil {
		c.Fatal(err)
	}
	return id
}

// actor returns one of the ten actors.
func (c *restored) actor(n *cajun.Node, i int) cajun.Pid {
	return cajun.NewPid(n, c.kind, fmt.Sprint("a", i))
}

const restoredActors = 10

// use creates a timer, a stored message and an idempotency key at each actor. The timer is due soon. Its call and the
// message fail until check is called.
func (c *restored) use(n *cajun.Node) {
	c.Helper()
	ctx := pgtest.Deadline(c)
	for i := range restoredActors {
		a := c.actor(n, i)
		if _, err := c.add.Call(cajun.WithIdempotencyKey(ctx, "key"), a, wrapperspb.Int64(1)); err != nil {
			c.Fatal(err)
		}
		if err := c.later.Send(ctx, a, wrapperspb.Int64(10)); err != nil {
			c.Fatal(err)
		}
		later := func(ctx context.Context, r *number) error { return c.later.Send(ctx, a, r) }
		if err := cajun.Schedule(ctx, later, wrapperspb.Int64(100), cajun.Timer{Name: "t", After: time.Second}); err != nil {
			c.Fatal(err)
		}
	}
}

// check waits until each timer and each message has run without a call. Then it repeats the calls with idempotency
// keys.
func (c *restored) check(n *cajun.Node) {
	c.Helper()
	c.mu.Lock()
	c.ready = true
	c.mu.Unlock()
	pgtest.Until(c, "all timers and messages have run", func() bool {
		c.mu.Lock()
		defer c.mu.Unlock()
		return len(c.ran) == 2*restoredActors
	})
	for i := range restoredActors {
		a := c.actor(n, i)
		if r, err := c.add.Call(cajun.WithIdempotencyKey(pgtest.Deadline(c), "key"), a, wrapperspb.Int64(1)); err != nil || r.GetValue() != 1 {
			c.Errorf("%v: the repeated call got %v, %v", a, r, err)
		}
		if r, err := c.add.Call(pgtest.Deadline(c), a, new(number)); err != nil || r.GetValue() != 111 {
			c.Errorf("%v has %v, %v, want 111", a, r, err)
		}
	}
}

// copyTo copies the folder of the stopped etcd to a backup, and copyFrom restores it.
func (c *restored) copyTo(name string) {
	c.Helper()
	if err := os.CopyFS(filepath.Join(c.backups, name), os.DirFS(c.folder)); err != nil {
		c.Fatal(err)
	}
}

func (c *restored) copyFrom(name string) {
	c.Helper()
	c.remove()
	if err := os.CopyFS(c.folder, os.DirFS(filepath.Join(c.backups, name))); err != nil {
		c.Fatal(err)
	}
}

func (c *restored) remove() {
	c.Helper()
	if err := os.RemoveAll(c.folder); err != nil {
		c.Fatal(err)
	}
}

// command runs a PostgreSQL program.
func (c *restored) command(name string, args ...string) {
	c.Helper()
	out, err := exec.CommandContext(pgtest.Deadline(c), filepath.Join(pgserver.Binaries(), name), args...).CombinedOutput()
	if err != nil {
		c.Fatalf("%s: %v\n%s", name, err, out)
	}
}
