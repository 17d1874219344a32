package engine_test

import (
	"context"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/link/memlink"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

// TestRestoredCopyOfTheMetadata starts a node with a copy of the metadata of a running cluster, as a test of a backup
// does. The copy still has the record of the running node. That node must run no call of the other cluster.
func TestRestoredCopyOfTheMetadata(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		running := memmeta.New()
		restored := memmeta.New()
		defer running.Close()
		defer restored.Close()
		network := memlink.NewNetwork()
		start := func(m metadata.Store, records *memstate.Store) *cajun.Node {
			node, err := cajun.Start(testContext(t), cajun.WithMetadata(m), cajun.WithState(records),
				cajun.WithTransport(network.Transport()), newStage().hostVersion(1))
			if err != nil {
				t.Fatal(err)
			}
			return node
		}
		records := memstate.New()
		owner := start(running, records)
		defer owner.Close()
		id, err := records.Cluster(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		backup := memstate.New()
		if err := backup.Bind(t.Context(), id); err != nil {
			t.Fatal(err)
		}
		if sum := add(t, owner); sum != 1 {
			t.Fatalf("the sum is %d", sum)
		}
		list, err := running.List(t.Context(), "/")
		if err != nil {
			t.Fatal(err)
		}
		lease, err := restored.Grant(t.Context(), 5*time.Second)
		if err != nil {
			t.Fatal(err)
		}
		for _, e := range list.Entries {
			if e.Lease != 0 {
				e.Lease = lease.ID
			}
			if _, err := restored.Commit(t.Context(), metadata.Txn{Then: []metadata.Op{metadata.Put(e.Key, e.Value, e.Lease)}}); err != nil {
				t.Fatal(err)
			}
		}
		tester := start(restored, backup)
		defer tester.Close()
		for range 5 {
			add(t, tester)
		}
		if sum := add(t, owner); sum != 2 {
			t.Errorf("the running node has run %d calls of the restored cluster", sum-2)
		}
	})
}

// add adds 1 to an actor with the level AT_MOST_ONCE. It tries again until the call runs.
func add(t *testing.T, from *cajun.Node) (sum int64) {
	t.Helper()
	eventually(t, "a call runs", func() bool {
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		reply, err := counterFrom(from, "a").Add(ctx, &probev1.AddRequest{Amount: 1})
		sum = reply.GetSum()
		return err == nil
	})
	return sum
}
