//go:build slow

package storecopytest

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cmd/cajun/internal/storecopy"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

const actorsPerShard = 700

// fill writes shards with actors of very different sizes.
func fill(t *testing.T, s state.Store) {
	t.Helper()
	for n := range uint32(4) {
		f := state.Fence{Epoch: uint64(n) + 5, Session: fmt.Sprint("owner ", n)}
		shard := state.Shard{Kind: fmt.Sprint("shop.v1.Cart", n%2), Number: n}
		if err := errors.Join(s.Seal(t.Context(), []state.Seal{{Shard: shard, Fence: f}})...); err != nil {
			t.Fatal(err)
		}
		for i := range actorsPerShard {
			key := fmt.Sprintf("%d/%d", n, i)
			index := []state.IndexEntry{{Index: "*"}, {Index: "total", Value: fmt.Sprint(i % 7)}}
			record, err := proto.Marshal(&statev1.ActorRecord{State: []byte(key), Index: state.EncodeIndex(index)})
			if err != nil {
				t.Fatal(err)
			}
			c := state.Commit{Actor: state.Actor{Shard: shard, Key: key}, Fence: f, Record: record, PutIndex: index}
			if i%3 == 0 {
				c.Agenda = &state.Agenda{Due: int64(i), Dead: 1}
			}
			rows := i % 5
			size := 100
			if i == 300 { // more rows and bytes than one commit takes
				rows = 300
				size = 9000
			}
			for r := range rows {
				c.Put = append(c.Put, state.Row{Name: fmt.Sprintf("%03d", r), Value: make([]byte, size)})
				if len(c.Put) == 100 || r == rows-1 {
					commit(t, s, c)
					c = state.Commit{Actor: c.Actor, Fence: f, Version: c.Version + 1, Record: record}
				}
			}
			if rows == 0 {
				commit(t, s, c)
			}
		}
	}
}

func commit(t *testing.T, s state.Store, c state.Commit) {
	t.Helper()
	if err := s.Commit(t.Context(), []state.Commit{c}); err != nil {
		t.Fatal(err)
	}
}

func sumOf(t *testing.T, s state.Store) storecopy.Sum {
	t.Helper()
	sum, err := storecopy.Of(t.Context(), s, nil)
	if err != nil {
		t.Fatal(err)
	}
	return sum
}

func TestState(t *testing.T) {
	from := memstate.New()
	to := memstate.New()
	fill(t, from)
	read, err := storecopy.State(t.Context(), from, to, nil)
	if err != nil {
		t.Fatal(err)
	}
	if read.Shards != 4 || read.Actors != 4*actorsPerShard || read.IndexEntries != 2*read.Actors || read.OwnEntries != read.Actors {
		t.Errorf("read %+v", read)
	}
	if source, target := sumOf(t, from), sumOf(t, to); read != source || read != target {
		t.Errorf("the copy reports %+v, the source has %+v, and the target has %+v", read, source, target)
	}
	if _, err := storecopy.State(t.Context(), from, to, nil); !errors.Is(err, storecopy.ErrNotEmpty) {
		t.Errorf("a second copy to the same store: got %v, want ErrNotEmpty", err)
	}
}

// TestSumNoticesDifferences changes one part of a copy at a time.
func TestSumNoticesDifferences(t *testing.T) {
	shard := state.Shard{Kind: "shop.v1.Cart0", Number: 0}
	f := state.Fence{Epoch: 5, Session: "owner 0"}
	for name, change := range map[string]func(*state.Commit){
		"record":      func(c *state.Commit) { c.Record = append(c.Record, 15<<3, 1) },
		"row":         func(c *state.Commit) { c.Put = []state.Row{{Name: "000", Value: []byte{1}}} },
		"missing row": func(c *state.Commit) { c.Delete = []string{"000"} },
		"agenda":      func(c *state.Commit) { c.Agenda = &state.Agenda{Due: 7} },
		"index":       func(c *state.Commit) { c.DeleteIndex = []state.IndexEntry{{Index: "*"}} },
	} {
		t.Run(name, func(t *testing.T) {
			s := memstate.New()
			fill(t, s)
			before := sumOf(t, s)
			a := state.Actor{Shard: shard, Key: "0/1"}
			stored, err := s.Load(t.Context(), a, f)
			if err != nil {
				t.Fatal(err)
			}
			c := state.Commit{Actor: a, Fence: f, Version: stored.Version, Record: stored.Record}
			change(&c)
			commit(t, s, c)
			if sumOf(t, s).Hash == before.Hash {
				t.Error("the hash is the same")
			}
		})
	}
}

// TestRunningCluster gives each shard a new owner while it is read.
func TestRunningCluster(t *testing.T) {
	from := memstate.New()
	fill(t, from)
	takenOver := statetest.Wrap(from, statetest.Hooks{
		Scan: func(ctx context.Context, shard state.Shard, after string, limit int, next statetest.ScanFunc) ([]state.Stored, error) {
			from.Seal(ctx, []state.Seal{{Shard: shard, Fence: state.Fence{Epoch: 99, Session: "new"}}})
			return next(ctx, shard, after, limit)
		},
	})
	if _, err := storecopy.State(t.Context(), takenOver, memstate.New(), nil); err == nil {
		t.Error("a copy of a running cluster succeeds")
	}
}

func TestMetadata(t *testing.T) {
	from := memmeta.New()
	to := memmeta.New()
	t.Cleanup(func() { from.Close(); to.Close() })
	space, err := metadata.NewSpace("shop")
	if err != nil {
		t.Fatal(err)
	}
	lease, err := from.Grant(t.Context(), time.Minute)
	if err != nil {
		t.Fatal(err)
	}
	txn := metadata.Txn{Then: []metadata.Op{metadata.Put(space.Member("a"), []byte("m"), lease.ID), metadata.Put("/cajun/other/x", nil, 0)}}
	txn.Then = append(txn.Then, metadata.Put(space.ClusterVersion(), []byte("version"), 0))
	for n := range uint32(100) {
		txn.Then = append(txn.Then, metadata.Put(space.Shard("k", n), fmt.Append(nil, n), 0))
	}
	if _, err := from.Commit(t.Context(), txn); err != nil {
		t.Fatal(err)
	}
	if n, err := storecopy.Metadata(t.Context(), from, to, space); n != 101 || err != nil {
		t.Fatalf("copied %d keys: %v", n, err)
	}
	list, err := to.List(t.Context(), "/")
	if err != nil || len(list.Entries) != 101 {
		t.Fatalf("the target has %d keys: %v", len(list.Entries), err)
	}
	for _, e := range list.Entries {
		_, n, isShard := space.ParseShard(e.Key)
		isCopiedShard := isShard && string(e.Value) == fmt.Sprint(n)
		isCopiedVersion := e.Key == space.ClusterVersion() && string(e.Value) == "version"
		if !isCopiedShard && !isCopiedVersion {
			t.Errorf("the target has %q = %q", e.Key, e.Value)
		}
	}
	if _, err := storecopy.Metadata(t.Context(), from, to, space); !errors.Is(err, storecopy.ErrNotEmpty) {
		t.Errorf("a second copy: got %v, want ErrNotEmpty", err)
	}
}

// TestAwaitStopped waits for the end of a member's lease, and gives up if the member stays. The cluster version is no member.
func TestAwaitStopped(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		s := memmeta.New()
		defer s.Close()
		space, err := metadata.NewSpace("shop")
		if err != nil {
			t.Fatal(err)
		}
		lease, err := s.Grant(t.Context(), 5*time.Second)
		if err != nil {
			t.Fatal(err)
		}
		version := metadata.Txn{Then: []metadata.Op{metadata.Put(space.ClusterVersion(), []byte("version"), 0)}}
		if _, err := s.Commit(t.Context(), version); err != nil {
			t.Fatal(err)
		}
		member := metadata.Txn{Then: []metadata.Op{metadata.Put(space.Member("a"), nil, lease.ID)}}
		if _, err := s.Commit(t.Context(), member); err != nil {
			t.Fatal(err)
		}
		if err := storecopy.AwaitStopped(t.Context(), s, space); err != nil {
			t.Errorf("a node that was killed: %v", err)
		}
		member.Then[0].Lease = 0
		if _, err := s.Commit(t.Context(), member); err != nil {
			t.Fatal(err)
		}
		if err := storecopy.AwaitStopped(t.Context(), s, space); !errors.Is(err, storecopy.ErrRunning) {
			t.Errorf("a running node: got %v, want ErrRunning", err)
		}
	})
}

// TestNodeRefusesIncompleteCopy starts a node on a copy that lacks its last step. The node would serve the missing actors as new ones.
func TestNodeRefusesIncompleteCopy(t *testing.T) {
	from := memstate.New()
	to := memstate.New()
	if err := from.Seal(t.Context(), []state.Seal{{Shard: state.Shard{Kind: "a"}, Fence: state.Fence{Epoch: 1, Session: "s"}}})[0]; err != nil {
		t.Fatal(err)
	}
	if _, err := storecopy.State(t.Context(), from, to, func(storecopy.Sum) {}); err != nil {
		t.Fatal(err)
	}
	node, err := cajun.Start(t.Context(), cajun.WithMetadata(memmeta.New()), cajun.WithState(to))
	if err == nil {
		node.Close()
	}
	if bound, _ := to.Cluster(t.Context()); err == nil || !strings.Contains(err.Error(), "copy again") || bound != "" {
		t.Errorf("the store belongs to %q, and the start has the error %v", bound, err)
	}
}
