package recipes

import (
	"context"
	"fmt"
	"hash/crc32"
	"math/rand/v2"
	"sync/atomic"

	"golang.org/x/sync/errgroup"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	recipesv1 "github.com/cajun-go/cajun/examples/gen/recipes/v1"
	"github.com/cajun-go/cajun/examples/gen/recipes/v1/recipesv1cajun"
)

type counterPart struct{ state *recipesv1.Count }

func newCounterPart(_ *cajun.Self, state *recipesv1.Count) (*counterPart, error) {
	return &counterPart{state}, nil
}

func (c *counterPart) Add(_ context.Context, r *recipesv1.Count) (*emptypb.Empty, error) {
	c.state.Value += r.GetValue()
	return &emptypb.Empty{}, nil
}

func (c *counterPart) Get(context.Context, *emptypb.Empty) (*recipesv1.Count, error) {
	return proto.CloneOf(c.state), nil
}

const parts = 16

func part(from cajun.Caller, counter string, number uint32) recipesv1cajun.CounterPartPid {
	return recipesv1cajun.NewCounterPartPid(from, fmt.Sprint(counter, "#", number%parts))
}

// add adds n to a counter.
func add(ctx context.Context, from cajun.Caller, counter string, n int64) error {
	_, err := part(from, counter, rand.Uint32()).Add(ctx, &recipesv1.Count{Value: n})
	return err
}

// addOnce is add for a caller that may repeat itself. The ID chooses the part, because only that part remembers the ID.
func addOnce(ctx context.Context, node *cajun.Node, counter, id string, n int64) error {
	_, err := part(node, counter, crc32.ChecksumIEEE([]byte(id))).Add(cajun.WithIdempotencyKey(ctx, id), &recipesv1.Count{Value: n})
	return err
}

// total returns the value of a counter.
func total(ctx context.Context, node *cajun.Node, counter string) (int64, error) {
	var sum atomic.Int64
	g, ctx := errgroup.WithContext(ctx)
	for number := range uint32(parts) {
		g.Go(func() error {
			count, err := part(node, counter, number).Get(ctx, &emptypb.Empty{})
			sum.Add(count.GetValue())
			return err
		})
	}
	if err := g.Wait(); err != nil {
		return 0, err // a sum without one part would be wrong
	}
	return sum.Load(), nil
}
