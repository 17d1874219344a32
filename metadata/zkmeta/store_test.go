package zkmeta

import (
	"testing"

	"github.com/go-zookeeper/zk"

	"github.com/cajun-go/cajun/internal/testserver"
	"github.com/cajun-go/cajun/internal/testserver/servertest"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/logmeta"
	"github.com/cajun-go/cajun/metadata/logmeta/logtest"
	"github.com/cajun-go/cajun/metadata/metatest"
)

func connect(servers []string) (*zk.Conn, error) {
	return (&dialer{hosts: HostProvider()}).connect(servers)
}

// openLog returns a log with the name of the test.
func openLog(t testing.TB, s *testserver.Server) *znodes {
	t.Helper()
	return openCluster(t, s, t.Name())
}

// openCluster returns the log of a cluster.
func openCluster(t testing.TB, s *testserver.Server, cluster string) *znodes {
	t.Helper()
	conn, err := connect([]string{s.Address()})
	if err != nil {
		t.Fatal(err)
	}
	z := newZnodes(conn, cluster, zk.WorldACL(zk.PermAll))
	t.Cleanup(func() {
		if err := z.Close(); err != nil {
			t.Error(err)
		}
	})
	if err := z.create(); err != nil {
		t.Fatal(err)
	}
	return z
}

func TestLog(t *testing.T) {
	server := servertest.Start(t, testserver.ZooKeeper)
	open := func(t testing.TB) logmeta.Log { return openLog(t, server) }
	logtest.Run(t, open)
	logtest.RunNotified(t, open)
}

func openStore(t testing.TB, s *testserver.Server) *logmeta.Store {
	t.Helper()
	store, err := Open(t.Context(), []string{s.Address()}, t.Name())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := store.Close(); err != nil {
			t.Error(err)
		}
	})
	return store
}

func TestConformance(t *testing.T) {
	server := servertest.Start(t, testserver.ZooKeeper)
	metatest.Run(t, func(t testing.TB) metadata.Store { return openStore(t, server) })
}
