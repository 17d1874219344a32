//go:build slow

package zkmeta

import (
	"errors"
	"fmt"
	"math"
	"reflect"
	"slices"
	"sync/atomic"
	"testing"

	"github.com/go-zookeeper/zk"

	"github.com/cajun-go/cajun/internal/testserver"
	"github.com/cajun-go/cajun/internal/testserver/servertest"
	"github.com/cajun-go/cajun/metadata/logmeta"
	"github.com/cajun-go/cajun/metadata/logmeta/logtest"
)

// TestCounters runs on a server whose counters are just below their limits. Its transaction IDs pass 2^32.
func TestCounters(t *testing.T) {
	snapshot := &testserver.ZooKeeperSnapshot{Zxid: 1<<32 - 20, Znodes: []testserver.Znode{{Path: "/cajun"}, {Path: root}}}
	// Cversion becomes negative after 2^30 children, the server's own counter after 2^31, and both are 0 again after 2^32.
	children := []int32{1<<30 - 3, math.MaxInt32 - 3, math.MinInt32, -3}
	for _, created := range children {
		log := znodes{path: fmt.Sprintf("%s/children%d", root, created)}
		snapshot.Znodes = append(snapshot.Znodes, testserver.Znode{Path: log.path, Created: created}, testserver.Znode{Path: log.record(1)})
	}
	versions := []int32{0, math.MaxInt32, -2, -1}
	for _, version := range versions {
		snapshot.Znodes = append(snapshot.Znodes, testserver.Znode{Path: fmt.Sprintf("%s/version%d", root, version), Version: version})
	}
	server := servertest.Start(t, snapshot.Start)

	for _, created := range children {
		cluster := fmt.Sprint("children", created)
		t.Run(cluster, func(t *testing.T) { testChildren(t, server, cluster) })
	}
	for _, version := range versions {
		cluster := fmt.Sprint("version", version)
		t.Run(cluster, func(t *testing.T) { testLateBegin(t, server, cluster) })
	}
	t.Run("RequestIDs", func(t *testing.T) { testRequestIDs(t, server) })
	open := func(t testing.TB) logmeta.Log { return openLog(t, server) }
	logtest.RunCounters(t, open, func(t testing.TB, position int64) {
		z := openLog(t, server)
		_, err := z.conn.Multi(&zk.CreateRequest{Path: z.record(position), Acl: z.rights}, &zk.DeleteRequest{Path: z.record(0), Version: -1})
		if err != nil {
			t.Fatal(err)
		}
	})
}

// testChildren starts a node after each change of a log that has a record at position 1.
func testChildren(t *testing.T, server *testserver.Server, cluster string) {
	z := openCluster(t, server, cluster)
	for position := int64(2); position < 10; position++ {
		mustAppend(t, z, position)
		wantPositions(t, openCluster(t, server, cluster), position-1, position)
		mustTrim(t, z, position)
		wantPositions(t, openCluster(t, server, cluster), position)
	}
}

// testLateBegin freezes a node that has seen a znode without records, while another node begins the log there and trims it.
func testLateBegin(t *testing.T, server *testserver.Server, cluster string) {
	late := openLog(t, server)
	late.path = root + "/" + cluster
	_, seen, err := late.conn.Exists(late.path)
	if err != nil {
		t.Fatal(err)
	}

	z := openCluster(t, server, cluster)
	mustAppend(t, z, 1)
	mustTrim(t, z, 1)

	if err := late.beginIn(seen); !errors.Is(err, zk.ErrBadVersion) {
		t.Errorf("the late node gets %v, want ErrBadVersion", err)
	}
	wantPositions(t, z, 1)
}

// testRequestIDs lets the client's IDs of requests wrap. Negative ones are reserved for notifications and pings.
func testRequestIDs(t *testing.T, server *testserver.Server) {
	z := openLog(t, server)
	xid := (*uint32)(reflect.ValueOf(z.conn).Elem().FieldByName("xid").Addr().UnsafePointer())
	position := int64(0)
	for _, limit := range []uint32{math.MaxInt32, math.MaxUint32} {
		atomic.StoreUint32(xid, limit-4)
		for range 8 {
			position++
			mustAppend(t, z, position)
		}
	}
}

// TestEmptiedLog deletes all records, but not their parent, as a user without rights on the root may do to start again.
func TestEmptiedLog(t *testing.T) {
	server := servertest.Start(t, testserver.ZooKeeper)
	z := openLog(t, server)
	if err := z.conn.Delete(z.record(0), -1); err != nil {
		t.Fatal(err)
	}
	wantPositions(t, openLog(t, server), 0)
}

func mustAppend(t *testing.T, z *znodes, position int64) {
	t.Helper()
	if done, err := z.Append(t.Context(), position, nil); !done || err != nil {
		t.Fatalf("Append at %d: %v, %v", position, done, err)
	}
}

func mustTrim(t *testing.T, z *znodes, below int64) {
	t.Helper()
	if err := z.Trim(t.Context(), below); err != nil {
		t.Fatalf("Trim below %d: %v", below, err)
	}
}

func wantPositions(t *testing.T, z *znodes, want ...int64) {
	t.Helper()
	if got, err := z.positions(); !slices.Equal(got, want) || err != nil {
		t.Fatalf("the log has the positions %v, %v, want %v", got, err, want)
	}
}
