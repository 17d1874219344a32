//go:build slow

package etcdtest

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/embedetcd"
	"github.com/cajun-go/cajun/metadata/etcdmeta"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/etcdstate"
)

// TestNoSpace checks that a full etcd refuses commits with ErrFull, also when several commits use up the last space at
// once. Reads and leases still work. Commits work again after an operator has freed space.
func TestNoSpace(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	server, err := embedetcd.Start(ctx, t.TempDir(), embedetcd.WithQuota(16<<20))
	if err != nil {
		t.Fatal(err)
	}
	defer server.Close()
	client, err := clientv3.New(server.Config())
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	store, err := etcdstate.New(client, "/cajun/test/")
	if err != nil {
		t.Fatal(err)
	}
	meta := etcdmeta.New(client)
	defer meta.Close()
	lease, err := meta.Grant(ctx, time.Minute)
	if err != nil {
		t.Fatal(err)
	}
	shard := state.Shard{Kind: "k", Number: 1}
	fence := state.Fence{Epoch: 1, Session: "s"}
	if err := store.Seal(ctx, []state.Seal{{Shard: shard, Fence: fence}})[0]; err != nil {
		t.Fatal(err)
	}

	const actors = 16
	var stored [actors]uint64
	commit := func(i int) error {
		record := append(fmt.Appendf(nil, "%d/%d ", i, stored[i]), bytes.Repeat([]byte("x"), 200<<10)...)
		err := store.Commit(ctx, []state.Commit{{Actor: state.Actor{Shard: shard, Key: fmt.Sprint(i)}, Fence: fence, Version: stored[i], Record: record}})
		if err == nil {
			stored[i]++
		}
		return err
	}
	var filling sync.WaitGroup
	for i := range actors {
		filling.Go(func() {
			var err error
			for err == nil {
				err = commit(i)
			}
			if !errors.Is(err, state.ErrFull) {
				t.Errorf("a commit to a full store: %v, want ErrFull", err)
			}
		})
	}
	filling.Wait()
	for i := range actors {
		snap, err := store.Load(ctx, state.Actor{Shard: shard, Key: fmt.Sprint(i)}, fence)
		if err != nil || snap.Version != stored[i] {
			t.Errorf("actor %d is at version %d after %d commits, %v", i, snap.Version, stored[i], err)
		}
	}
	if err := meta.KeepAlive(ctx, lease.ID); err != nil {
		t.Errorf("a lease cannot be renewed: %v", err)
	}
	if _, err := meta.Commit(ctx, metadata.Txn{Then: []metadata.Op{metadata.Put("/cajun/test/k", nil, 0)}}); !errors.Is(err, metadata.ErrFull) {
		t.Errorf("a metadata commit: %v, want ErrFull", err)
	}

	// Removals need no space, so an operator can remove actors now.
	remove := state.Commit{Actor: state.Actor{Shard: shard, Key: "1"}, Fence: fence, Version: stored[1], Remove: true}
	if err := store.Commit(ctx, []state.Commit{remove}); err != nil {
		t.Errorf("a removal from a full store: %v", err)
	}
	var conflict *state.ConflictError
	if err := store.Commit(ctx, []state.Commit{remove}); !errors.As(err, &conflict) {
		t.Errorf("a second removal from a full store: %v, want a *ConflictError", err)
	}

	at, err := client.Get(ctx, "k")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := client.Compact(ctx, at.Header.Revision, clientv3.WithCompactPhysical()); err != nil {
		t.Fatal(err)
	}
	if _, err := client.Defragment(ctx, server.Config().Endpoints[0]); err != nil {
		t.Fatal(err)
	}
	if _, err := client.AlarmDisarm(ctx, &clientv3.AlarmMember{}); err != nil {
		t.Fatal(err)
	}
	if err := commit(0); err != nil {
		t.Errorf("with room again: %v", err)
	}
}
