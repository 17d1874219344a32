//go:build slow

// Package etcdtest tests etcdstate with a real etcd server. The tests have their own folder, so that importers of
// etcdstate do not need the modules of the etcd server.
package etcdtest

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun/metadata/embedetcd"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/etcdstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// start runs an etcd server and returns a client of it.
func start(t testing.TB) *clientv3.Client {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	server, err := embedetcd.Start(ctx, "")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := server.Close(); err != nil {
			t.Error(err)
		}
	})
	client, err := clientv3.New(server.Config())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { client.Close() })
	return client
}

// stores returns a function that opens stores in one etcd, each under its own prefix of the maximum length.
func stores(client *clientv3.Client) func(t testing.TB) state.Store {
	var n atomic.Int64
	return func(t testing.TB) state.Store {
		store, err := etcdstate.New(client, longPrefix(n.Add(1)))
		if err != nil {
			t.Fatal(err)
		}
		return store
	}
}

func longPrefix(n int64) string {
	tail := fmt.Sprintf("%d/", n)
	return "/" + strings.Repeat("p", 127-len(tail)) + tail
}

func TestConformance(t *testing.T) { statetest.Run(t, stores(start(t))) }

// TestSecondHandle opens the same store twice, like two nodes.
func TestSecondHandle(t *testing.T) {
	client := start(t)
	ctx := t.Context()
	open := func(prefix string) state.Store {
		store, err := etcdstate.New(client, prefix)
		if err != nil {
			t.Fatal(err)
		}
		return store
	}
	one := open("/cajun/a/")
	two := open("/cajun/a/")
	other := open("/cajun/ab/")
	if err := one.Bind(ctx, "id"); err != nil {
		t.Fatal(err)
	}
	var wrong *state.ClusterError
	if err := two.Bind(ctx, "di"); !errors.As(err, &wrong) || wrong.Bound != "id" {
		t.Errorf("Bind to another cluster by another handle: %v", err)
	}
	if err := other.Bind(ctx, "di"); err != nil {
		t.Errorf("Bind under another prefix: %v", err)
	}
	shard := state.Shard{Kind: "k", Number: 3}
	fence := state.Fence{Epoch: 4, Session: "s"}
	if err := one.Seal(ctx, []state.Seal{{Shard: shard, Fence: fence}})[0]; err != nil {
		t.Fatal(err)
	}
	if err := one.Close(); err != nil {
		t.Fatal(err)
	}
	// Close of one handle closes neither the client nor the other handle.
	commit := state.Commit{Actor: state.Actor{Shard: shard, Key: "a"}, Fence: fence, Record: []byte("r")}
	if err := two.Commit(ctx, []state.Commit{commit}); err != nil {
		t.Errorf("Commit by the second handle: %v", err)
	}
	if err := one.Commit(ctx, []state.Commit{commit}); !errors.Is(err, state.ErrClosed) {
		t.Errorf("Commit by the closed handle: %v", err)
	}
}

// TestLayout checks the keys, because operators see them and other versions read them.
func TestLayout(t *testing.T) {
	client := start(t)
	ctx := t.Context()
	store, err := etcdstate.New(client, "/cajun/prod/")
	if err != nil {
		t.Fatal(err)
	}
	if err := store.Bind(ctx, "id"); err != nil {
		t.Fatal(err)
	}
	shard := state.Shard{Kind: "bank.v1.Account", Number: 12}
	fence := state.Fence{Epoch: 258, Session: "s1"}
	if err := store.Seal(ctx, []state.Seal{{Shard: shard, Fence: fence}})[0]; err != nil {
		t.Fatal(err)
	}
	for version, record := range []string{"r0", "r1", "r2"} {
		err := store.Commit(ctx, []state.Commit{{
			Actor: state.Actor{Shard: shard, Key: "a\x00b"}, Fence: fence, Version: uint64(version),
			Record: []byte(record), Put: []state.Row{{Name: "row/\x00", Value: []byte("v")}},
			Agenda:      &state.Agenda{Due: 258, Dead: uint32(version)},
			PutIndex:    []state.IndexEntry{{Index: "owner", Value: "b\x01b/"}},
			Collections: []state.CollectionChange{{Collection: 10<<32 + 1, Put: []state.Row{{Name: "\x00k", Value: []byte("w")}}}},
		}})
		if err != nil {
			t.Fatal(err)
		}
	}
	want := map[string]string{
		"/cajun/prod/state-cluster":                                                 "id v1",
		"/cajun/prod/fences/bank.v1.Account/12":                                     "\x00\x00\x00\x00\x00\x00\x01\x02s1 v1",
		"/cajun/prod/actors/bank.v1.Account/12/a\x01\x01b\x00":                      "r2 v3",
		"/cajun/prod/actors/bank.v1.Account/12/a\x01\x01b\x00row/\x00":              "v v3",
		"/cajun/prod/agendas/bank.v1.Account/0000000012/a\x01\x01b":                 "\x00\x00\x00\x00\x00\x00\x01\x02\x00\x00\x00\x02 v3",
		"/cajun/prod/indexes/bank.v1.Account/owner/b\x01\x02b/\x00a\x01\x01b\x0012": " v3",
		"/cajun/prod/rows/_xb-a4TjS1CgVisdxELQUDlr76CCYMTV/0000000a00000001/\x00k":  "w v3",
	}
	resp, err := client.Get(ctx, "\x00", clientv3.WithFromKey())
	if err != nil {
		t.Fatal(err)
	}
	for _, kv := range resp.Kvs {
		if got := fmt.Sprintf("%s v%d", kv.Value, kv.Version); got != want[string(kv.Key)] {
			t.Errorf("%q is %q, want %q", kv.Key, got, want[string(kv.Key)])
		}
		delete(want, string(kv.Key))
	}
	for key := range want {
		t.Errorf("%q is missing", key)
	}
}

// TestLongIndex reads an index in descending order that is too long for etcd to sort.
func TestLongIndex(t *testing.T) {
	store := stores(start(t))(t)
	ctx := t.Context()
	shard := state.Shard{Kind: "k", Number: 1}
	fence := state.Fence{Epoch: 1, Session: "s"}
	if err := store.Seal(ctx, []state.Seal{{Shard: shard, Fence: fence}})[0]; err != nil {
		t.Fatal(err)
	}
	var want []string
	for n := range 30 {
		c := state.Commit{Actor: state.Actor{Shard: shard, Key: fmt.Sprint(n)}, Fence: fence}
		for i := range store.Limits().Rows {
			want = append(want, fmt.Sprintf("2026-12-%02d/%d", i%30, n*1000+i))
			c.PutIndex = append(c.PutIndex, state.IndexEntry{Index: "i", Value: want[len(want)-1]})
		}
		if err := store.Commit(ctx, []state.Commit{c}); err != nil {
			t.Fatal(err)
		}
	}
	slices.Sort(want)
	slices.Reverse(want)
	r := state.Range{Kind: "k", Index: "i", Descending: true, Limit: 700}
	var got []string
	for {
		page, err := store.Find(ctx, r)
		if err != nil {
			t.Fatal(err)
		}
		for _, f := range page {
			got = append(got, f.Value)
			r.To = f.Position()
		}
		if len(page) < r.Limit {
			break
		}
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %d entries, want %d in descending order", len(got), len(want))
	}
}

func BenchmarkStore(b *testing.B) { statetest.Bench(b, stores(start(b))) }
