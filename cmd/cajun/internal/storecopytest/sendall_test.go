//go:build slow

package storecopytest

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cmd/cajun/internal/storecopy"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	crowdv1 "github.com/cajun-go/cajun/internal/test/support/gen/crowd/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/crowd/v1/crowdv1cajun"
	"github.com/cajun-go/cajun/state/memstate"
)

const fans = 5

// stage tells its fans that it closes, and deletes itself.
type stage struct {
	crowdv1cajun.UnimplementedStage
	crowdv1cajun.StageCollections
	self *cajun.Self
}

func (s stage) Run(ctx context.Context, r *crowdv1.RunRequest) (_ *crowdv1.RunRequest, err error) {
	for i := range fans {
		err = errors.Join(err, s.Tickets.Put(ctx, &crowdv1.Ticket{Fan: fmt.Sprint(i)}))
	}
	return r, errors.Join(err, cajun.SendAll(ctx, crowdv1cajun.FanPid.Hear, new(crowdv1.Song), s.Tickets), s.self.Delete(ctx))
}

type fan struct {
	crowdv1cajun.UnimplementedFan
	self  *cajun.Self
	state *crowdv1.FanState
	// hangs is true if the first fan never ends its handler.
	hangs bool
}

func (f fan) Hear(ctx context.Context, s *crowdv1.Song) error {
	f.state.Heard = append(f.state.Heard, s.GetNumber())
	if f.hangs && f.self.Key() == "0" {
		<-ctx.Done()
	}
	return ctx.Err()
}

func (f fan) Get(context.Context, *emptypb.Empty) (*crowdv1.FanState, error) { return f.state, nil }

// TestSendAllUnderWay copies a message that all fans but one have got, and whose rows are deleted.
func TestSendAllUnderWay(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		start := func(stores cajun.Option, hangs bool) *cajun.Node {
			node, err := cajun.Start(t.Context(), stores, cajun.WithLogger(slog.New(slog.DiscardHandler)),
				crowdv1cajun.HostStage(func(self *cajun.Self, _ *crowdv1.StageState) (stage, error) {
					return stage{StageCollections: crowdv1cajun.NewStageCollections(self), self: self}, nil
				}),
				crowdv1cajun.HostFan(func(self *cajun.Self, s *crowdv1.FanState) (fan, error) {
					return fan{self: self, state: s, hangs: hangs}, nil
				}))
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() { node.Close() })
			return node
		}
		from, source := inMemory(t)
		to, target := inMemory(t)
		node := start(source, true)
		if _, err := crowdv1cajun.NewStagePid(node, "a").Run(t.Context(), new(crowdv1.RunRequest)); err != nil {
			t.Fatal(err)
		}
		<-time.After(time.Second)
		node.Close()
		if _, err := storecopy.Cluster(t.Context(), from, to, cajun.DefaultCluster, nil, func(string, storecopy.Sum) {}); err != nil {
			t.Fatal(err)
		}
		node = start(target, false)
		<-time.After(time.Minute)
		for i := range fans {
			if got, err := crowdv1cajun.NewFanPid(node, fmt.Sprint(i)).Get(t.Context(), new(emptypb.Empty)); len(got.GetHeard()) != 1 {
				t.Errorf("fan %d has %v, %v", i, got, err)
			}
		}
		if n := to.State.(*memstate.Store).CollectionRows(); n != 0 {
			t.Errorf("%d deleted rows stay in the copy", n)
		}
	})
}
