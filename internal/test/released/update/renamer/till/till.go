// Package till has a kind before and after the rename of its package and of its methods.
package till

import (
	"context"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
)

// Number is the state, and each request and reply.
type Number = wrapperspb.Int64Value

// Till describes the kind. Add and Ring add to the state, and Collect does after a sleep. Book adds 1 only if its request is the next number.
type Till struct {
	Kind                *cajun.Kind
	Add                 *cajun.Method[*Number, *Number]
	Ring, Book, Collect *cajun.OneWay[*Number]
}

// New returns the kind with its old or its new names.
func New(isRenamed bool) Till {
	kind := &cajun.Kind{Name: "shop.v1.Till", Shards: 16, Delivery: guarantee.ExactlyOnce}
	suffix := ""
	if isRenamed {
		kind.Name, kind.Aliases, suffix = "store.v2.Till", []string{kind.Name}, "Now"
		kind.MethodAliases = map[string][]string{"AddNow": {"Add"}, "RingNow": {"Ring"}, "BookNow": {"Book"}, "CollectNow": {"Collect"}}
	}
	return Till{kind, cajun.NewMethod[*Number, *Number](kind, "Add"+suffix, cajun.MethodOptions{}),
		cajun.NewOneWay[*Number](kind, "Ring"+suffix, cajun.MethodOptions{}),
		cajun.NewOneWay[*Number](kind, "Book"+suffix, cajun.MethodOptions{Queue: &cajun.QueueOptions{StrictOrder: true}}),
		cajun.NewOneWay[*Number](kind, "Collect"+suffix, cajun.MethodOptions{Queue: &cajun.QueueOptions{AtOnce: 16}})}
}

// Host hosts the kind.
func (t Till) Host() cajun.Option {
	add := func(sum *Number, _ context.Context, n *Number) error {
		sum.Value += n.GetValue()
		return nil
	}
	return cajun.HostWithState(t.Kind, func(_ *cajun.Self, sum *Number) (*Number, error) { return sum, nil },
		cajun.Handle(t.Add, func(sum *Number, ctx context.Context, n *Number) (*Number, error) { return sum, add(sum, ctx, n) }),
		cajun.HandleOneWay(t.Ring, add),
		cajun.HandleOneWay(t.Book, func(sum *Number, _ context.Context, n *Number) error {
			if n.GetValue() == sum.Value+1 {
				sum.Value++
			} else {
				sum.Value = -1 << 40
			}
			return nil
		}),
		cajun.HandleProcess(t.Collect, func(p *cajun.Process[*Number], n *Number) error {
			p.Sleep("pause", 200*time.Millisecond)
			return p.Turn("add", func(ctx context.Context, sum *Number) error { return add(sum, ctx, n) })
		}))
}
