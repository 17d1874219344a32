package redismeta

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/cajun-go/cajun/internal/testserver"
	"github.com/cajun-go/cajun/internal/testserver/servertest"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/logmeta"
)

// until waits until a condition holds.
func until(t *testing.T, what string, condition func() bool) {
	t.Helper()
	for deadline := time.Now().Add(30 * time.Second); !condition(); time.Sleep(5 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("waited too long: %s", what)
		}
	}
}

func do(t *testing.T, c *redis.Client, args ...any) {
	t.Helper()
	if err := c.Do(t.Context(), args...).Err(); err != nil {
		t.Fatalf("%v: %v", args, err)
	}
}

func mustAppend(t *testing.T, log *stream, position int64, record string) {
	t.Helper()
	if done, err := log.Append(t.Context(), position, []byte(record)); !done || err != nil {
		t.Fatalf("Append at %d: %v, %v", position, done, err)
	}
}

func wantRecords(t *testing.T, log *stream, from int64, want ...string) {
	t.Helper()
	first, records, _, err := log.Read(t.Context(), from)
	if err != nil || first != from || fmt.Sprintf("%s", records) != fmt.Sprint(want) {
		t.Fatalf("Read from %d: %d, %s, %v", from, first, records, err)
	}
}

// TestFailover replaces the primary by a replica that does not have the last two records. Until the replica becomes the
// primary, calls fail, but the records do not count as lost.
func TestFailover(t *testing.T) {
	each(t, func(t *testing.T, start func(...string) *testserver.Server) {
		primary := start("repl-diskless-sync-delay 0")
		replica := start()
		var current atomic.Pointer[testserver.Server]
		current.Store(primary)
		connect := func() *redis.Client {
			return redis.NewClient(&redis.Options{Dialer: func(ctx context.Context, network, _ string) (net.Conn, error) {
				return new(net.Dialer).DialContext(ctx, network, current.Load().Address())
			}})
		}
		admin := client(replica)
		defer admin.Close()
		do(t, admin, "replicaof", "127.0.0.1", primary.Port)

		writer := openLog(t, connect())
		for i, record := range []string{"a", "b", "c"} {
			mustAppend(t, writer, int64(i)+1, record)
		}
		until(t, "the replica has three records", func() bool { return admin.XLen(t.Context(), writer.key).Val() == 3 })
		do(t, admin, "replicaof", "127.0.0.1", 1) // nobody has this port
		mustAppend(t, writer, 4, "lost")
		mustAppend(t, writer, 5, "lost")

		calls := map[string]func(*stream) error{
			"Append": func(log *stream) error { _, err := log.Append(t.Context(), 6, nil); return err },
			"Read":   func(log *stream) error { _, _, _, err := log.Read(t.Context(), 6); return err },
			"Trim":   func(log *stream) error { return log.Trim(t.Context(), 5) },
		}
		logs := make(map[string]*stream)
		for name := range calls {
			logs[name] = openLog(t, connect())
			wantRecords(t, logs[name], 1, "a", "b", "c", "lost", "lost")
		}
		each := func(what string, right func(error) bool) {
			t.Helper()
			for name, call := range calls {
				if err := call(logs[name]); !right(err) {
					t.Errorf("%s, %s returns %v", what, name, err)
				}
			}
		}
		lost := func(err error) bool { return errors.Is(err, logmeta.ErrLost) }
		current.Store(replica)
		primary.Kill()
		each("with a replica", func(err error) bool { return err != nil && !lost(err) })
		do(t, admin, "replicaof", "no", "one")
		each("without the records", lost)
		for position := int64(4); position <= 7; position++ {
			if position == 4 {
				wantRecords(t, writer, 1, "a", "b", "c")
			}
			mustAppend(t, writer, position, "new")
		}
		each("with other records in their place", lost)
		for _, log := range logs {
			wantRecords(t, log, 1, "a", "b", "c", "new", "new", "new", "new")
			wantRecords(t, log, 7, "new")
		}
	})
}

func put(t *testing.T, s metadata.Store, key, value string) error {
	t.Helper()
	_, err := s.Commit(t.Context(), metadata.Txn{Then: []metadata.Op{metadata.Put(key, []byte(value), 0)}})
	return err
}

// TestCrash kills the server, and starts it again with the same data.
func TestCrash(t *testing.T) {
	each(t, func(t *testing.T, start func(...string) *testserver.Server) {
		server := start()
		s := openStore(t, server)
		if err := put(t, s, "k", "v"); err != nil {
			t.Fatal(err)
		}
		server.Kill()
		if err := server.Start(); err != nil {
			t.Fatal(err)
		}
		if e, found, err := s.Get(t.Context(), "k"); string(e.Value) != "v" || !found || err != nil {
			t.Errorf("after the crash: %q, found %v, %v", e.Value, found, err)
		}
	})
}

// TestFull checks that the metadata does not depend on the memory that other users of the server need.
func TestFull(t *testing.T) {
	each(t, func(t *testing.T, start func(...string) *testserver.Server) {
		server := start("maxmemory 10mb")
		s := openStore(t, server)
		admin := client(server)
		defer admin.Close()
		var err error
		for i := 0; i < 1000 && err == nil; i++ {
			err = admin.Set(t.Context(), fmt.Sprint(i), strings.Repeat("v", 100_000), 0).Err()
		}
		if err == nil {
			t.Fatal("the server is not full")
		}
		lease, err := s.Grant(t.Context(), time.Minute)
		if err == nil {
			err = s.KeepAlive(t.Context(), lease.ID)
		}
		if err := errors.Join(err, put(t, s, "k", "v")); err != nil {
			t.Error(err)
		}
	})
}

// silent is a connection that loses all data after a firewall has forgotten it.
type silent struct {
	net.Conn
	forgotten *atomic.Bool
}

func (c silent) Read(b []byte) (int, error) {
	for {
		if n, err := c.Conn.Read(b); err != nil || !c.forgotten.Load() {
			return n, err
		}
	}
}

// TestSilentConnections lets a firewall forget all connections. New ones work.
func TestSilentConnections(t *testing.T) {
	server := servertest.Start(t, func() (*testserver.Server, error) { return testserver.Redis() })
	options, err := parse("redis://" + server.Address())
	if err != nil {
		t.Fatal(err)
	}
	var forgotten atomic.Pointer[atomic.Bool]
	forgotten.Store(new(atomic.Bool))
	options.Dialer = func(ctx context.Context, network, address string) (net.Conn, error) {
		c, err := new(net.Dialer).DialContext(ctx, network, address)
		return silent{c, forgotten.Load()}, err
	}
	s, err := OpenClient(t.Context(), redis.NewClient(options), "c")
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	if err := put(t, s, "k", "v"); err != nil {
		t.Fatal(err)
	}
	forgotten.Swap(new(atomic.Bool)).Store(true)
	if err := put(t, s, "k", "v"); err != nil {
		t.Error(err)
	}
}
