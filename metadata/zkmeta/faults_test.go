package zkmeta

import (
	"errors"
	"fmt"
	"io"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/go-zookeeper/zk"

	"github.com/cajun-go/cajun/internal/testserver"
	"github.com/cajun-go/cajun/internal/testserver/servertest"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/logmeta"
	"github.com/cajun-go/cajun/metadata/logmeta/logtest"
)

// TestReplicas runs the suite with nodes that are connected to different servers of three. A server may be behind. The
// leader is left out, because it may answer reads before it has the changes of the last milliseconds.
func TestReplicas(t *testing.T) {
	const servers = 3
	var members []string
	for range servers {
		member := "127.0.0.1"
		for range 2 {
			l, err := net.Listen("tcp", "127.0.0.1:0")
			if err != nil {
				t.Fatal(err)
			}
			member += fmt.Sprintf(":%d", l.Addr().(*net.TCPAddr).Port)
			l.Close()
		}
		members = append(members, member)
	}
	var starting sync.WaitGroup
	started := make([]func() (*testserver.Server, error), servers)
	for id := range servers {
		starting.Go(func() {
			s, err := testserver.ZooKeeperMember(id, members)
			started[id] = func() (*testserver.Server, error) { return s, err }
		})
	}
	starting.Wait()
	var followers []*testserver.Server
	for _, start := range started {
		if s := servertest.Start(t, start); !leads(t, s) {
			followers = append(followers, s)
		}
	}
	var opened atomic.Int32
	logtest.Run(t, func(t testing.TB) logmeta.Log {
		return openLog(t, followers[int(opened.Add(1))%len(followers)])
	})
}

// leads reports whether a server is the leader.
func leads(t *testing.T, s *testserver.Server) bool {
	t.Helper()
	conn, err := net.Dial("tcp", s.Address())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	state, err := testserver.ZooKeeperState(conn)
	if err != nil {
		t.Fatal(err)
	}
	return strings.Contains(state, "Mode: leader")
}

// TestCrash kills the server, and starts it again with the same data, while a node appends records.
func TestCrash(t *testing.T) {
	server := servertest.Start(t, testserver.ZooKeeper)
	log := openLog(t, server)
	var last atomic.Int64
	var restarted atomic.Bool
	var running sync.WaitGroup
	running.Go(func() {
		for !restarted.Load() {
			// If the answer was lost, the client has repeated the request and found its own record.
			if _, err := log.Append(t.Context(), last.Load()+1, nil); err != nil {
				t.Errorf("Append: %v", err)
				return
			}
			last.Add(1)
		}
	})
	for last.Load() < 10 && !t.Failed() {
		log.Wait(t.Context(), 10)
	}
	server.Kill()
	err := server.Start()
	restarted.Store(true)
	running.Wait()
	if err != nil {
		t.Fatal(err)
	}
	for next := int64(1); next <= last.Load(); {
		first, records, _, err := log.Read(t.Context(), next)
		if err != nil || first != next || len(records) == 0 {
			t.Fatalf("Read from %d: %d, %d records, %v; the last one is %d", next, first, len(records), err, last.Load())
		}
		next += int64(len(records))
	}
}

// TestLostRecords deletes the last records, as if an operator had restored an old copy of the data.
func TestLostRecords(t *testing.T) {
	log := openLog(t, servertest.Start(t, testserver.ZooKeeper))
	for position := range int64(5) {
		if done, err := log.Append(t.Context(), position+1, nil); !done || err != nil {
			t.Fatalf("Append: %v, %v", done, err)
		}
	}
	for _, position := range []int64{5, 4} {
		if err := log.conn.Delete(log.record(position), -1); err != nil {
			t.Fatal(err)
		}
	}
	if _, records, _, err := log.Read(t.Context(), 6); !errors.Is(err, logmeta.ErrLost) {
		t.Errorf("Read returns %d records, %v, want ErrLost", len(records), err)
	}
	if done, err := log.Append(t.Context(), 6, nil); done || err != nil {
		t.Errorf("Append after a gap: %v, %v", done, err)
	}
	if first, records, _, err := log.Read(t.Context(), 1); first != 1 || len(records) == 0 || err != nil {
		t.Errorf("Read from 1 returns %d records from %d on, %v", len(records), first, err)
	}
}

// TestDeletedLog deletes all metadata, as an operator may do to start again. Running nodes must continue.
func TestDeletedLog(t *testing.T) {
	log := openLog(t, servertest.Start(t, testserver.ZooKeeper))
	if done, err := log.Append(t.Context(), 1, nil); !done || err != nil {
		t.Fatalf("Append: %v, %v", done, err)
	}
	for _, path := range []string{log.record(1), log.record(0), log.path} {
		if err := log.conn.Delete(path, -1); err != nil {
			t.Fatal(err)
		}
	}
	if _, records, _, err := log.Read(t.Context(), 2); !errors.Is(err, logmeta.ErrLost) {
		t.Errorf("Read returns %d records, %v, want ErrLost", len(records), err)
	}
	if _, records, _, err := log.Read(t.Context(), 1); len(records) > 0 || err != nil {
		t.Errorf("Read returns %d records, %v", len(records), err)
	}
	if done, err := log.Append(t.Context(), 1, nil); !done || err != nil {
		t.Errorf("Append: %v, %v", done, err)
	}
}

// TestRights checks that the metadata of a user is closed to others, and that the user needs no rights on the parents.
func TestRights(t *testing.T) {
	server := servertest.Start(t, testserver.ZooKeeper)
	open := func(cluster, password string) error {
		conn, err := connect([]string{server.Address()})
		if err != nil {
			t.Fatal(err)
		}
		if err := conn.AddAuth("digest", []byte("user:"+password)); err != nil {
			t.Fatal(err)
		}
		s, err := OpenConn(t.Context(), conn, cluster, zk.DigestACL(zk.PermAll, "user", password)...)
		if err != nil {
			return err
		}
		_, err = s.Commit(t.Context(), metadata.Txn{Then: []metadata.Op{metadata.Put("k", nil, 0)}})
		return errors.Join(err, s.Close())
	}
	for _, c := range []struct {
		password string
		want     error
	}{{"right", nil}, {"wrong", zk.ErrNoAuth}, {"right", nil}} {
		if err := open("c/1", c.password); !errors.Is(err, c.want) {
			t.Errorf("with the %s password: %v, want %v", c.password, err, c.want)
		}
	}
	// An administrator takes away the rights on one parent after the other. In the end, only the administrator creates clusters.
	admin, err := connect([]string{server.Address()})
	if err != nil {
		t.Fatal(err)
	}
	defer admin.Close()
	if _, err := admin.Create(root+"/prepared", nil, 0, zk.DigestACL(zk.PermAll&^zk.PermAdmin, "user", "right")); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		closed, cluster string
		want            error
	}{{"/", "a", nil}, {"/cajun", "b", nil}, {root, "b", nil}, {"", "prepared", nil}, {"", "prepared", nil}, {"", "new", zk.ErrNoAuth}} {
		if c.closed != "" {
			if _, err := admin.SetACL(c.closed, zk.DigestACL(zk.PermAll, "admin", "secret"), -1); err != nil {
				t.Fatal(err)
			}
		}
		if err := open(c.cluster, "right"); !errors.Is(err, c.want) {
			t.Errorf("the cluster %s: %v, want %v", c.cluster, err, c.want)
		}
	}
}

// TestNotifications checks that Wait asks the server only once for a notification.
func TestNotifications(t *testing.T) {
	log := openLog(t, servertest.Start(t, testserver.ZooKeeper))
	notify := func(position int64) string {
		c, err := log.notify(position)
		if err != nil {
			t.Fatal(err)
		}
		return fmt.Sprint(c)
	}
	first := notify(1)
	if notify(1) != first {
		t.Error("Wait asked twice")
	}
	if done, err := log.Append(t.Context(), 1, nil); !done || err != nil {
		t.Fatalf("Append: %v, %v", done, err)
	}
	<-log.created
	if notify(1) == first || notify(2) == first {
		t.Error("Wait uses an old notification")
	}
}

// TestSilentServer connects to a server that does not answer the first connection.
func TestSilentServer(t *testing.T) {
	server := servertest.Start(t, testserver.ZooKeeper)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	var running sync.WaitGroup
	defer running.Wait()
	defer l.Close()
	running.Go(func() {
		for first := true; ; first = false {
			in, err := l.Accept()
			if err != nil {
				return
			}
			defer in.Close()
			if first {
				continue
			}
			out, err := net.Dial("tcp", server.Address())
			if err != nil {
				t.Error(err)
				return
			}
			defer out.Close()
			running.Go(func() { _, _ = io.Copy(out, in) })
			running.Go(func() { _, _ = io.Copy(in, out) })
		}
	})
	s, err := Open(t.Context(), []string{l.Addr().String()}, "c")
	if err != nil {
		t.Fatal(err)
	}
	if err := s.Close(); err != nil {
		t.Error(err)
	}
}
