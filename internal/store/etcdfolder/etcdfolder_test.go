//go:build slow

package etcdfolder

import (
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// TestLeasesEnd checks that a start does not wait for the lease of a node that was killed.
func TestLeasesEnd(t *testing.T) {
	dir, ctx := t.TempDir(), t.Context()
	f := mustOpen(t, dir)
	lease, err := f.Client.Grant(ctx, 3600)
	if err != nil {
		t.Fatal(err)
	}
	_, err = f.Client.Txn(ctx).Then(clientv3.OpPut("key/member", "", clientv3.WithLease(lease.ID)), clientv3.OpPut("key/state", "")).Commit()
	if err != nil {
		t.Fatal(err)
	}
	if err := f.Close(); err != nil {
		t.Fatal(err)
	}
	found, err := mustOpen(t, dir).Client.Get(ctx, "key/", clientv3.WithPrefix())
	if err != nil || len(found.Kvs) != 1 || string(found.Kvs[0].Key) != "key/state" {
		t.Errorf("the next start finds %v, %v", found, err)
	}
}
