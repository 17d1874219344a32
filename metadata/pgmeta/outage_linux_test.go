//go:build slow

package pgmeta

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/metadata"
)

// TestOutages kills the server several times, for a shorter and for a longer time than the leases last. It also lets
// the server wait for a standby that does not exist. Meanwhile, several nodes renew leases, count, and watch. No node
// may lose its lease, no watch may miss a change, and no confirmed commit may be lost.
func TestOutages(t *testing.T) {
	t.Parallel()
	server := pgtest.New(t, "") // with fsync
	const ttl = 3 * time.Second
	granted := ttl
	if !thorough.On() {
		granted = time.Hour // a busy machine may delay the renewals for longer than ttl
	}
	ctx, stop := context.WithCancel(pgtest.Deadline(t))
	defer stop()
	var nodes []*node
	var running sync.WaitGroup
	for i := range 4 {
		s, err := Open(ctx, server.Conn)
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		n := &node{T: t, store: s, key: fmt.Sprint("node/", i)}
		n.lease = grant(t, s, granted)
		put(t, s, n.key, "0", n.lease.ID)
		nodes = append(nodes, n)
	}
	for _, n := range nodes {
		running.Go(func() { n.renew(ctx, ttl) })
		running.Go(func() { n.count(ctx) })
		running.Go(func() { metadata.Follow(ctx, n.store, "node/", n, nil) })
	}
	progress := func() {
		for _, n := range nodes {
			number := n.confirmed.Load()
			revision := n.followed.Load()
			pgtest.Until(t, "each node commits and follows", func() bool {
				return n.confirmed.Load() > number && n.followed.Load() > revision
			})
		}
	}
	crash := func(outage time.Duration) {
		server.Kill()
		sleep.For(ctx, outage)
		if err := server.Start(); err != nil {
			t.Fatal(err)
		}
	}
	standbys := func(names string) {
		a := pgtest.Connect(t, server.Conn)
		a.Do("set synchronous_commit = local")
		a.Do("alter system set synchronous_standby_names = '" + names + "'")
		a.Do("select pg_reload_conf()")
	}
	outages := []func(){
		func() { crash(0) },
		func() { crash(2 * ttl) },
		func() { standbys("missing"); sleep.For(ctx, 2*ttl); standbys("") }, // no commit is confirmed
		func() { crash(0) },
	}
	if !thorough.On() {
		outages = outages[:1]
	}
	for _, outage := range outages {
		progress()
		outage()
	}
	progress()
	stop()
	running.Wait()
	for _, n := range nodes {
		e, found, err := n.store.Get(pgtest.Deadline(t), n.key)
		stored, _ := strconv.Atoi(string(e.Value))
		if err != nil || !found || int64(stored) < n.confirmed.Load() {
			t.Errorf("%s has %q, found %v, %v, and %d was confirmed", n.key, e.Value, found, err, n.confirmed.Load())
		}
	}
}

// node behaves like a member of a cluster.
type node struct {
	*testing.T
	store *Store
	key   string
	lease metadata.Lease
	// confirmed is the highest number that was confirmed by the store.
	confirmed atomic.Int64
	// followed is the revision up to which the watch was read.
	followed atomic.Int64
}

func (n *node) renew(ctx context.Context, ttl time.Duration) {
	for sleep.For(ctx, ttl/10) {
		short, cancel := context.WithTimeout(ctx, ttl/4)
		err := n.store.KeepAlive(short, n.lease.ID)
		cancel()
		if errors.Is(err, metadata.ErrLeaseGone) {
			n.Errorf("%s has lost its lease", n.key)
			return
		}
	}
}

func (n *node) count(ctx context.Context) {
	for i := int64(1); sleep.For(ctx, 5*time.Millisecond); i++ {
		short, cancel := context.WithTimeout(ctx, 2*time.Second)
		r, err := n.store.Commit(short, metadata.Txn{
			If:   []metadata.Cond{metadata.Present(n.key)},
			Then: []metadata.Op{metadata.Put(n.key, []byte(strconv.FormatInt(i, 10)), n.lease.ID)},
		})
		cancel()
		if errors.Is(err, metadata.ErrLeaseGone) || (err == nil && !r.Applied) {
			n.Errorf("%s has lost its entry: %v", n.key, err)
			return
		}
		if err == nil {
			n.confirmed.Store(i)
		}
	}
}

func (n *node) Reset(s metadata.Snapshot) {
	if n.followed.Swap(s.Revision) != 0 {
		n.Errorf("%s had to list again", n.key)
	}
}

// Apply checks that there is no gap. Each revision is one number of one node.
func (n *node) Apply(b metadata.Batch) {
	for _, e := range b.Events {
		if followed := n.followed.Load(); e.Deleted || e.Entry.Modified != followed+1 {
			n.Errorf("%s got %+v after revision %d", n.key, e, followed)
		}
		n.followed.Store(e.Entry.Modified)
	}
}
