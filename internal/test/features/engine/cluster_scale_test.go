package engine_test

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// manyKinds holds ten kinds whose actors return their requests, and a method of each kind.
type manyKinds struct {
	kinds   [10]*cajun.Kind
	methods [10]*cajun.Method[*probev1.EchoRequest, *probev1.EchoReply]
}

func newManyKinds() *manyKinds {
	k := new(manyKinds)
	for i := range k.kinds {
		k.kinds[i] = &cajun.Kind{Name: fmt.Sprint("scale.v1.Kind", i)}
		k.methods[i] = cajun.NewMethod[*probev1.EchoRequest, *probev1.EchoReply](k.kinds[i], "Echo", cajun.MethodOptions{Delivery: guarantee.AtLeastOnce})
	}
	return k
}

// plainEcho is an actor without state.
type plainEcho struct{}

func (plainEcho) Echo(_ context.Context, r *probev1.EchoRequest) (*probev1.EchoReply, error) {
	return &probev1.EchoReply{Text: r.GetText()}, nil
}

func (k *manyKinds) host() cajun.Option {
	var all []cajun.Option
	for i, kind := range k.kinds {
		all = append(all, cajun.Host(kind, func(*cajun.Self) (plainEcho, error) { return plainEcho{}, nil }, cajun.Handle(k.methods[i], plainEcho.Echo)))
	}
	return cajun.Options(all...)
}

// call calls a random actor of a random kind.
func (k *manyKinds) call(ctx context.Context, from cajun.Caller, random seed.Random) error {
	i := random.IntN(len(k.kinds))
	pid := cajun.NewPid(from, k.kinds[i], fmt.Sprint("actor-", random.IntN(200)))
	if _, err := k.methods[i].Call(ctx, pid, &probev1.EchoRequest{Text: "hello"}); err != nil {
		return fmt.Errorf("%v: %w", pid, err)
	}
	return nil
}

// TestManyNodesLoseTheirLeader checks that calls succeed while many nodes start, and while the leader is
// killed. The leader also hosts actors. With the race detector, the test starts fewer nodes.
func TestManyNodesLoseTheirLeader(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	nodes := rounds(50, 150)
	kinds := newManyKinds()
	random := seed.For(t)
	c := harness.Start(t, 5, kinds.host(), cajun.WithLeaseTTL(time.Hour)) // so many nodes keep a slow machine from renewing
	callers := []*cajun.Node{c.Client(), c.Node(1), c.Node(2), c.Node(3), c.Node(4)}

	var calls atomic.Int64
	ctx, stop := context.WithCancel(t.Context())
	var calling sync.WaitGroup
	defer calling.Wait()
	defer stop()
	for _, from := range callers {
		calling.Go(func() {
			pace := time.NewTicker(2 * time.Millisecond) // limits the CPU time that calls take from the nodes
			defer pace.Stop()
			for ; ctx.Err() == nil; <-pace.C {
				if err := kinds.call(context.WithoutCancel(ctx), from, random); err != nil {
					t.Error(err)
					return
				}
				calls.Add(1)
			}
		})
	}

	var starting sync.WaitGroup
	for range 8 {
		starting.Go(func() {
			for range (nodes - 5) / 8 {
				c.Add()
			}
		})
	}
	starting.Wait()
	leader := c.Node(0).Cluster().Leader
	if leader != c.Node(0).ID() {
		t.Fatalf("the leader is session %s, want the oldest node", leader)
	}
	c.Kill(0)
	killed := calls.Load()
	harness.Until(t, 30*time.Second, "a new leader, and further calls", func() bool {
		now := c.Node(1).Cluster().Leader
		return (now != "" && now != leader && calls.Load() > killed+1000) || t.Failed()
	})
}
