//go:build slow && unix

package update

import (
	"context"
	"os/exec"
	"runtime"
	"strings"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/test/features/rowadmin"
	"github.com/cajun-go/cajun/internal/test/released"
	"github.com/cajun-go/cajun/internal/test/released/forum"
	"github.com/cajun-go/cajun/internal/test/released/forum/testdata/gen/forum/v1/forumv1cajun"
	crowdv1 "github.com/cajun-go/cajun/internal/test/support/gen/crowd/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/crowd/v1/crowdv1cajun"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/etcdmeta"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state"
)

// This file checks that releases which cannot run beside this version are refused, and do not damage its data.

const (
	// unchecked is the last release whose nodes do not compare protocols. Only records in the stores refuse them.
	unchecked = "v0.2.0"
	// withoutRows is the last release that knows no collections, homes, queues or SendAll.
	withoutRows = "v0.3.0"
	// outdated is the last release that cannot run beside this version. The newest release runs beside both.
	outdated = "v0.4.0"
	// notAHost is in the error of a node that may not host a kind.
	notAHost = "with collections (this release of Cajun does not know them: use v0.4.0 or a newer one)"
)

// TestUncheckedRelease checks that this version does not start beside the release unchecked, which cannot host its kinds later.
func TestUncheckedRelease(t *testing.T) {
	beside(t, unchecked, func(t *testing.T) {
		s := newEtcd(t)
		old := compile(t, unchecked, starter)
		current := compile(t, present, starter)
		first := s.launch(old, "first")
		s.refuse("node first runs v0.2.0", current)
		first.terminate()
		s.launch(old, "again").terminate() // the refused node has changed nothing
		s.launch(current, "current")
		s.refuse(notAHost, old)
		if runtime.GOOS == "linux" { // elsewhere, the record of this client does not tell its release
			s.refuse("the session is lost", old, "-client") // it joins, and is expelled
		}
	})
}

// TestThreeVersions starts nodes of the release outdated and of this version beside one that works with both. The later one is
// refused.
func TestThreeVersions(t *testing.T) {
	beside(t, outdated, func(t *testing.T) {
		s := newEtcd(t)
		old := compile(t, outdated, starter)
		current := compile(t, present, starter)
		s.launch(compile(t, released.Newest(t).Version, starter), "bridge")
		first := s.launch(old, "first", "-client")
		s.refuse("node first runs "+outdated, current)
		first.terminate()
		s.launch(old, "again").terminate() // the refused node has changed nothing

		s.launch(current, "recent")
		s.refuse("stop all nodes first", old)
		s.refuse("stop all nodes first", old, "-client")
	})
}

// TestKindsRefuseRelease checks that the release withoutRows cannot host a kind that this version has hosted, although no row was
// written.
func TestKindsRefuseRelease(t *testing.T) {
	beside(t, withoutRows, func(t *testing.T) {
		s := newEtcd(t)
		old := compile(t, withoutRows, starter)
		s.launch(old, "first").terminate()
		recent := s.launch(compile(t, present, starter), "recent")
		s.refuse("stop all nodes first", old, "-client")
		recent.terminate()

		s.refuse(notAHost, old)
		s.changeKinds(func(space metadata.Space) []metadata.Op {
			return []metadata.Op{metadata.Delete(space.Kind(probev1cajun.ShelfKind))}
		})
		s.refuse(notAHost, old) // by the copy in the state store
	})
}

// TestHomesRefuseRelease checks that no node of the release withoutRows starts after a kind with homes, because it would look for the
// actors in other shards. The state store refuses it, too, if the metadata store is restored from an earlier backup.
func TestHomesRefuseRelease(t *testing.T) {
	beside(t, withoutRows, func(t *testing.T) {
		s := newEtcd(t)
		old := compile(t, withoutRows, starter)
		s.node(forum.Program{}.Host()).Close()
		refused := func() {
			t.Helper()
			s.refuse("is damaged: it has 0 shards", old)
			s.refuse("is damaged: it has 0 shards", old, "-client")
		}
		refused()
		s.changeKinds(func(space metadata.Space) []metadata.Op {
			return []metadata.Op{metadata.Delete(space.Kind(forumv1cajun.SiteKind)), metadata.Delete(space.Kind(forumv1cajun.BoardKind))}
		})
		refused()
	})
}

// shelf writes a row or calls SendAll, depending on its key. The starter only changes the state.
type shelf struct {
	probev1cajun.UnimplementedShelf
	self *cajun.Self
}

func (s shelf) Write(ctx context.Context, _ *probev1.ShelfRequest) (*probev1.ShelfReply, error) {
	if s.self.Key() == "rows" {
		return new(probev1.ShelfReply), probev1cajun.NewShelfCollections(s.self).Lines.Append(ctx, new(probev1.ShelfRow))
	}
	return new(probev1.ShelfReply), cajun.SendAll(ctx, crowdv1cajun.FanPid.Hear, new(crowdv1.Song), cajun.Keys{"ann"})
}

type noWork struct{}

func (noWork) Work(*cajun.Process[shelf], *probev1.ShelfRequest) error { return nil }

// TestActorsRefuseRelease lets the release withoutRows host a kind all the same, as if it had started at the same moment as this version.
// It must refuse the actors that have rows, or a SendAll under way.
func TestActorsRefuseRelease(t *testing.T) {
	beside(t, withoutRows, func(t *testing.T) {
		s := newEtcd(t)
		old := compile(t, withoutRows, starter)
		s.node(crowdv1cajun.HostFan(func(*cajun.Self, *crowdv1.FanState) (crowdv1cajun.UnimplementedFan, error) {
			return crowdv1cajun.UnimplementedFan{}, nil
		})).Close() // so the message stays under way
		node := s.node(probev1cajun.HostShelf(func(self *cajun.Self, _ *probev1.ShelfState) (shelf, error) { return shelf{self: self}, nil }, noWork{}))
		for _, key := range []string{"rows", "sender"} {
			if _, err := probev1cajun.NewShelfPid(node, key).Write(t.Context(), new(probev1.ShelfRequest)); err != nil {
				t.Fatal(err)
			}
		}
		s.forgetExclusion(engine.PartsOf(node.Runtime()).Indexes().State, probev1cajun.ShelfKind)
		node.Close()
		for key, want := range map[string]string{"rows": "data_loss", "sender": "data_loss", "new": "ok"} {
			p := s.launch(old, "old", "-write", key)
			p.terminate()
			if p.ready != want {
				t.Errorf("the call of %s returns %s, want %s", key, p.ready, want)
			}
		}
	})
}

// forgetExclusion takes back in both stores that older nodes must not host a kind with 8 shards.
func (s stores) forgetExclusion(records state.Store, kind string) {
	record, err := proto.Marshal(&statev1.Kind{Shards: 8, Hash: placement.HashName, Names: []string{kind}})
	if err != nil {
		s.t.Fatal(err)
	}
	c := state.Commit{Actor: state.Actor{Shard: state.Shard{Kind: "cajun.state.v1.Kind"}, Key: "kinds"},
		Fence: state.Fence{Epoch: 1, Session: "kinds"}, Put: []state.Row{{Name: kind, Value: record}}}
	kinds, err := records.Load(s.t.Context(), c.Actor, c.Fence)
	c.Version = kinds.Version
	if err == nil {
		err = records.Commit(s.t.Context(), []state.Commit{c})
	}
	if err != nil {
		s.t.Fatal(err)
	}
	s.changeKinds(func(space metadata.Space) []metadata.Op {
		return []metadata.Op{metadata.Put(space.Kind(kind), record, 0)}
	})
}

// changeKinds changes the metadata in etcd.
func (s stores) changeKinds(changes func(metadata.Space) []metadata.Op) {
	meta, err := etcdmeta.Open(clientv3.Config{Endpoints: []string{s.address}})
	if err != nil {
		s.t.Fatal(err)
	}
	defer meta.Close()
	space, err := metadata.NewSpace(cajun.DefaultCluster)
	if err == nil {
		_, err = meta.Commit(s.t.Context(), metadata.Txn{Then: changes(space)})
	}
	if err != nil {
		s.t.Fatal(err)
	}
}

// TestCopyWithoutRows runs "cajun state copy" of the release withoutRows. It must work until a program declares a collection, and then fail.
func TestCopyWithoutRows(t *testing.T) {
	beside(t, withoutRows, func(t *testing.T) {
		s := newEtcd(t)
		command := compile(t, withoutRows, "cmd/cajun")
		copyToNew := func() []string {
			url := func(s stores) string { return strings.Replace(s.address, "http://", "etcd://", 1) }
			return []string{"state", "copy", "--from", url(s), "--to", url(newEtcd(t))}
		}
		s.launch(compile(t, present, starter), "current", "-write", "a").terminate()
		if out, err := exec.CommandContext(t.Context(), command, copyToNew()...).CombinedOutput(); err != nil {
			t.Fatalf("without collections: %v\n%s", err, out)
		}
		s.node(new(rowadmin.Club).Host()).Close()
		wantRefusal(t, "shard cajun.collections/0: the record of an actor is damaged, or a newer version", command, copyToNew()...)
	})
}
