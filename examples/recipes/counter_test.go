package recipes

import (
	"errors"
	"fmt"
	"sync/atomic"
	"testing"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/examples/gen/recipes/v1/recipesv1cajun"
)

func TestCounter(t *testing.T) {
	inCluster(t, recipesv1cajun.HostCounterPart(newCounterPart), func(t *testing.T, c *cajuntest.Cluster) {
		const n = 200
		ctx, node := t.Context(), c.Client()
		var begun, ended atomic.Int64
		withCrashes(t, c, part(node, "views", 0), n, func(i int) error {
			begun.Add(1)
			err := errors.Join(add(ctx, node, "views", 1), addOnce(ctx, node, "likes", fmt.Sprint(i/2), 1))
			least := ended.Add(1)
			if i%10 != 0 || err != nil {
				return err
			}
			sum, err := total(ctx, node, "views")
			if most := begun.Load(); sum < least || sum > most {
				t.Errorf("the total %d is not between %d and %d", sum, least, most)
			}
			return err
		})
		wantEqual(t, "views", must(total(ctx, node, "views"))(t), n)
		wantEqual(t, "likes", must(total(ctx, node, "likes"))(t), n/2)
		for _, counter := range []string{"views", "likes"} {
			if count := must(part(node, counter, 0).Get(ctx, &emptypb.Empty{}))(t).GetValue(); count >= n/2 {
				t.Errorf("one part of %s has %d calls", counter, count)
			}
		}
		for i := range 3 {
			c.Kill(i)
		}
		if sum, err := total(ctx, node, "views"); err == nil {
			t.Errorf("without nodes, the total is %d", sum)
		}
	})
}
