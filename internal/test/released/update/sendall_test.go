//go:build unix

package update

import (
	"context"
	"log/slog"
	"strings"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	"github.com/cajun-go/cajun/internal/protocol"
	crowdv1 "github.com/cajun-go/cajun/internal/test/gen/crowd/v1"
	"github.com/cajun-go/cajun/internal/test/gen/crowd/v1/crowdv1cajun"
	probev1 "github.com/cajun-go/cajun/internal/test/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/thorough"
	"github.com/cajun-go/cajun/metadata/embedetcd"
	"github.com/cajun-go/cajun/metadata/etcdmeta"
	"github.com/cajun-go/cajun/runtime/engine"
)

// singingShelf has no rows, and tells a fan about each write.
type singingShelf struct {
	probev1cajun.UnimplementedShelf
}

func (singingShelf) Write(ctx context.Context, _ *probev1.ShelfRequest) (*probev1.ShelfReply, error) {
	return new(probev1.ShelfReply), cajun.SendAll(ctx, crowdv1cajun.FanPid.Hear, new(crowdv1.Song), cajun.Keys{"ann"})
}

type fan struct {
	crowdv1cajun.UnimplementedFan
	state *crowdv1.FanState
	heard chan<- struct{}
}

func (f fan) Hear(context.Context, *crowdv1.Song) error {
	f.state.Heard = append(f.state.Heard, 1)
	select {
	case f.heard <- struct{}{}:
	default:
	}
	return nil
}

func (f fan) Get(context.Context, *emptypb.Empty) (*crowdv1.FanState, error) { return f.state, nil }

type noSongs struct{}

func (noSongs) Work(*cajun.Process[singingShelf], *probev1.ShelfRequest) error { return nil }

// TestFirstSendAll calls SendAll beside a released node, and starts released nodes while a message is under way.
func TestFirstSendAll(t *testing.T) {
	t.Parallel()
	thorough.Only(t, "it compiles an earlier release")
	quiet := slog.New(slog.DiscardHandler)
	etcd, err := embedetcd.Start(t.Context(), t.TempDir(), embedetcd.WithLogger(quiet))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { etcd.Close() })
	meta, err := etcdmeta.Open(etcd.Config())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { meta.Close() })
	l := &library{t: t, metadata: meta, released: compile(t, withoutRows), address: etcd.Config().Endpoints[0],
		options: cajun.Options(cajunetcd.With(etcd.Config()), cajun.WithLogger(quiet))}
	heard := make(chan struct{}, 1)
	shelves := probev1cajun.HostShelf(func(*cajun.Self, *probev1.ShelfState) (singingShelf, error) { return singingShelf{}, nil }, noSongs{})
	fans := crowdv1cajun.HostFan(func(_ *cajun.Self, s *crowdv1.FanState) (fan, error) { return fan{state: s, heard: heard}, nil })
	l.startNode(fans).Close() // so the message stays under way
	l.client = l.startNode(cajun.WithClientOnly())
	l.shelf = probev1cajun.NewShelfPid(l.client, "a")
	old, node := l.startOld(), l.startNode(shelves)
	short, cancel := context.WithTimeout(t.Context(), 3*time.Second)
	defer cancel()
	if err := l.write(short); err == nil || !strings.Contains(err.Error(), "runs v0.3.0, which does not know SendAll") {
		t.Fatalf("beside the released node, SendAll returns %v", err)
	}
	old.terminate()
	l.mustWrite()
	wantRefusal(t, "with collections (this release of Cajun does not know them", l.released, "-shelves", "-etcd", l.address)

	// A released node that was starting at that moment must not misread the message as one to an empty key.
	l.forgetExclusion(node)
	old = l.startOld("-shelves")
	if err := node.Drain(t.Context()); err != nil {
		t.Fatal(err)
	}
	if err := l.write(t.Context()); connect.CodeOf(err) != connect.CodeDataLoss {
		t.Errorf("the released host answers with %v", err)
	}
	node = l.startNode(cajun.Options(shelves, fans))
	old.terminate()
	select {
	case <-heard:
	case <-time.After(time.Minute):
		t.Fatal("the message is not delivered")
	}
	got, err := crowdv1cajun.NewFanPid(l.client, "ann").Get(cajun.WithLevel(t.Context(), cajun.AtLeastOnce), new(emptypb.Empty))
	if err != nil || len(got.GetHeard()) != 1 {
		t.Errorf("the fan has %v, %v", got, err)
	}
	if kind, _ := engine.PartsOf(node.Runtime()).Actors().Table.Kind(crowdv1cajun.FanKind); kind.OldestHost != protocol.V4 {
		t.Errorf("%v may host the fans, and would drop their receipts", kind.OldestHost)
	}
}
