package engine_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/link/memlink"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/runtime/dispatch"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

// TestStartNextToOtherProtocols starts a node in a cluster with a member of another version. If the two cannot work
// together, Start fails before it opens the state store. If the member was only killed, Start waits for the end of its
// lease.
func TestStartNextToOtherProtocols(t *testing.T) {
	const up = statev1.MemberPhase_MEMBER_PHASE_UP
	kinds := []*statev1.HostedKind{{Identity: "shop.v1.Cart", Methods: []string{"Add"}}}
	for name, test := range map[string]struct {
		member *statev1.Member
		want   string
	}{
		"host without a number":   {&statev1.Member{Kinds: kinds, Phase: up}, "node other runs v0.2.0 or older, this one v0.8.0: stop all nodes first"},
		"client without a number": {&statev1.Member{ClientOnly: true, Phase: up}, "node other runs v0.2.0 or older, this one v0.8.0"},
		"host of 3":               {&statev1.Member{Kinds: kinds, Phase: up, Protocol: 3}, "node other runs v0.3.0, this one v0.8.0"},
		"host of 6":               {&statev1.Member{Kinds: kinds, Phase: up, Protocol: 6}, "node other runs v0.6.0, this one v0.8.0"},
		"client of 6":             {&statev1.Member{ClientOnly: true, Phase: up, Protocol: 6}, "node other runs v0.6.0, this one v0.8.0"},
		"version before":          {&statev1.Member{Kinds: kinds, Phase: up, Protocol: 7}, ""},
		"next version":            {&statev1.Member{Kinds: kinds, Phase: up, Protocol: 9}, ""},
		"version after that":      {&statev1.Member{Kinds: kinds, Phase: up, Protocol: 10}, "(protocol 10), this one v0.8.0"},
		"with an unknown phase":   {&statev1.Member{Kinds: kinds, Phase: 9, Protocol: 10}, "(protocol 10), this one v0.8.0"},
	} {
		t.Run(name, func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				meta := memmeta.New()
				records := memstate.New()
				defer meta.Close()
				defer records.Close()
				space, err := metadata.NewSpace(cajun.DefaultCluster)
				if err != nil {
					t.Fatal(err)
				}
				lease, err := meta.Grant(t.Context(), time.Hour)
				if err != nil {
					t.Fatal(err)
				}
				test.member.Session = "s"
				test.member.Name = "other"
				value, err := proto.Marshal(test.member)
				if err != nil {
					t.Fatal(err)
				}
				writes := []metadata.Op{metadata.Put(space.Member("s"), value, lease.ID)}
				if _, err := meta.Commit(t.Context(), metadata.Txn{Then: writes}); err != nil {
					t.Fatal(err)
				}
				opened := false
				start := func() error {
					node, err := cajun.Start(context.Background(), cajun.WithMetadata(meta),
						cajun.WithStores(func(context.Context, string, *slog.Logger) (metadata.Store, state.Store, func() error, error) {
							opened = true
							return nil, records, nil, nil
						}),
						cajun.WithTransport(memlink.NewNetwork().Transport()), harness.Quiet())
					if err == nil {
						err = node.Close()
					}
					return err
				}
				if test.want == "" {
					if err := start(); err != nil {
						t.Error(err)
					}
					return
				}
				if err := start(); err == nil || !strings.Contains(err.Error(), test.want) || opened {
					t.Errorf("the start says %v, want %q; it has opened the state store: %t", err, test.want, opened)
				}
				time.AfterFunc(3*time.Second, func() { _ = meta.Revoke(context.Background(), lease.ID) })
				if err := start(); err != nil {
					t.Errorf("after the end of the other node: %v", err)
				}
			})
		})
	}
}

// TestOlderNodeJoinsDuringStart lets a node of v0.6.0 join after the starting node has looked at the members. The older one has seen
// no reason to stop, so this one must.
func TestOlderNodeJoinsDuringStart(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		meta := memmeta.New()
		records := memstate.New()
		defer meta.Close()
		defer records.Close()
		join := func(ctx context.Context, _ string, _ *slog.Logger) (metadata.Store, state.Store, func() error, error) {
			_, err := joinWithProtocol(ctx, meta, 6)
			return nil, records, nil, err
		}
		node, err := cajun.Start(t.Context(), cajun.WithMetadata(meta), cajun.WithStores(join),
			cajun.WithTransport(memlink.NewNetwork().Transport()), harness.Quiet())
		if err == nil {
			node.Close()
		}
		if err == nil || !strings.Contains(err.Error(), "node other runs v0.6.0, this one v0.8.0") {
			t.Errorf("the start returns %v", err)
		}
	})
}

// joinWithProtocol writes the record of a client with the name "other", and returns its key.
func joinWithProtocol(ctx context.Context, meta metadata.Store, protocol uint32) (key string, err error) {
	session := fmt.Sprint("s", protocol)
	space, err := metadata.NewSpace(cajun.DefaultCluster)
	lease, err2 := meta.Grant(ctx, time.Hour)
	value, err3 := proto.Marshal(&statev1.Member{Session: session, Name: "other", Phase: statev1.MemberPhase_MEMBER_PHASE_UP,
		ClientOnly: true, Protocol: protocol})
	_, err4 := meta.Commit(ctx, metadata.Txn{Then: []metadata.Op{metadata.Put(space.Member(session), value, lease.ID)}})
	return space.Member(session), errors.Join(err, err2, err3, err4)
}

// lateRevoker fails the first three calls of Revoke.
type lateRevoker struct {
	metadata.Store
	calls atomic.Int32
}

func (s *lateRevoker) Revoke(ctx context.Context, id metadata.LeaseID) error {
	if s.calls.Add(1) <= 3 {
		return errors.New("the connection was lost")
	}
	return s.Store.Revoke(ctx, id)
}

// TestOutdatedNodeIsExpelled lets nodes join that have not seen the running one. Only those that are too old lose their sessions.
func TestOutdatedNodeIsExpelled(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		meta := memmeta.New()
		defer meta.Close()
		node, err := cajun.Start(t.Context(), cajun.WithMetadata(&lateRevoker{Store: meta}),
			cajun.WithTransport(memlink.NewNetwork().Transport()), harness.Quiet())
		if err != nil {
			t.Fatal(err)
		}
		defer node.Close()
		for protocol := uint32(2); protocol <= 10; protocol++ {
			key, err := joinWithProtocol(t.Context(), meta, protocol)
			<-time.After(time.Second)
			if _, stays, err2 := meta.Get(t.Context(), key); err != nil || err2 != nil || stays != (protocol >= 7) {
				t.Errorf("the node with protocol %d is a member: %t (%v, %v)", protocol, stays, err, err2)
			}
		}
	})
}

// TestClusterVersionWaitsForOlderNodes checks that the leader raises the version when the last older node has left.
func TestClusterVersionWaitsForOlderNodes(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		start := func(meta metadata.Store) (version func() string) {
			node, err := cajun.Start(t.Context(), cajun.WithMetadata(meta), cajun.WithTransport(memlink.NewNetwork().Transport()), harness.Quiet())
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() { node.Close() })
			return func() string {
				return engine.PartsOf(extend.Engine(node)).Members().ClusterVersion().String()
			}
		}
		fresh, mixed := memmeta.New(), memmeta.New()
		t.Cleanup(func() { fresh.Close(); mixed.Close() })
		if got := start(fresh)(); got != "v0.8.0" {
			t.Errorf("a new cluster has the version %s", got)
		}

		older, err := joinWithProtocol(t.Context(), mixed, 7)
		if err != nil {
			t.Fatal(err)
		}
		version := start(mixed)
		<-time.After(time.Minute)
		if got := version(); got != "v0.7.0" {
			t.Errorf("beside an older node, the cluster has the version %s", got)
		}
		_, err = mixed.Commit(t.Context(), metadata.Txn{Then: []metadata.Op{metadata.Delete(older)}})
		<-time.After(time.Second)
		if got := version(); err != nil || got != "v0.8.0" {
			t.Errorf("after the older node has left, the cluster has the version %s: %v", got, err)
		}
	})
}

const upgradedReason = "the cluster was upgraded to a version after v0.8.0"

// laterVersion returns the record of the cluster version after a later release has raised the minimum.
func laterVersion() []byte {
	return harness.Must(proto.Marshal(&statev1.ClusterVersion{Version: 8, Minimum: 9}))
}

func TestStartInUpgradedCluster(t *testing.T) { wantRefusedStart(t, laterVersion(), upgradedReason) }

func TestStartWithDamagedVersion(t *testing.T) {
	wantRefusedStart(t, []byte("\xff"), "is damaged: restore that store")
}

// wantRefusedStart writes a record of the cluster version before a start, or during it. The start must fail, and keep the record.
func wantRefusedStart(t *testing.T, record []byte, reason string) {
	key := harness.Must(metadata.NewSpace(cajun.DefaultCluster)).ClusterVersion()
	for _, isDuringStart := range []bool{false, true} {
		bubble.Test(t, func(t *testing.T) {
			meta := memmeta.New()
			records := memstate.New()
			defer meta.Close()
			defer records.Close()
			write := func() error {
				_, err := meta.Commit(t.Context(), metadata.Txn{Then: []metadata.Op{metadata.Put(key, record, 0)}})
				return err
			}
			open := func(context.Context, string, *slog.Logger) (metadata.Store, state.Store, func() error, error) {
				if !isDuringStart {
					t.Error("the node has opened the state store")
				}
				return nil, records, nil, write()
			}
			if !isDuringStart && write() != nil {
				t.Fatal("the record is not written")
			}

			node, err := cajun.Start(t.Context(), cajun.WithMetadata(meta), cajun.WithStores(open),
				cajun.WithTransport(memlink.NewNetwork().Transport()), harness.Quiet())
			if err == nil {
				node.Close()
			}
			harness.WantError(t, err, reason)
			if e, _, err := meta.Get(t.Context(), key); err != nil || !bytes.Equal(e.Value, record) {
				t.Errorf("after the start, the record is %q, want %q: %v", e.Value, record, err)
			}
		})
	}
}

// TestListOfDeadLettersIsRefused sends a request that only stands for a read of the store. It must not pass for an empty list.
func TestListOfDeadLettersIsRefused(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		node := harness.Start(t, 1, hostArchives()).Node(0)
		_, err := dispatch.Change(t.Context(), extend.Engine(node), probev1cajun.ShelfKind, "a", link.Task{Kind: link.TaskListDead})
		if connect.CodeOf(err) != connect.CodeUnimplemented {
			t.Errorf("the request returns %v", err)
		}
	})
}
