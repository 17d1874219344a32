package main

import (
	"context"
	"fmt"
	"strings"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
)

// hostPost hosts senders, boxes or both, as they were before the method Put got a queue. A sender passes numbers on to the box with its
// key, which lists them.
func hostPost(kinds string) cajun.Option {
	type text = wrapperspb.StringValue
	senders := &cajun.Kind{Name: "update.v1.Sender", Shards: 8, Delivery: guarantee.ExactlyOnce}
	boxes := &cajun.Kind{Name: "update.v1.Box", Shards: 8, Delivery: guarantee.ExactlyOnce}
	put := cajun.NewOneWay[*number](boxes, "Put", cajun.MethodOptions{})
	host := cajun.Host(senders, func(self *cajun.Self) (*cajun.Self, error) { return self, nil },
		cajun.Handle(cajun.NewMethod[*number, *number](senders, "Pass", cajun.MethodOptions{}),
			func(self *cajun.Self, ctx context.Context, n *number) (*number, error) {
				return n, put.Send(ctx, cajun.NewPid(self, boxes, self.Key()), n)
			}))
	if !strings.Contains(kinds, "Box") {
		return host
	}
	return cajun.Options(host, cajun.HostWithState(boxes, func(_ *cajun.Self, list *text) (*text, error) { return list, nil },
		cajun.HandleOneWay(put, func(list *text, _ context.Context, n *number) error {
			list.Value += fmt.Sprint(n.GetValue(), " ")
			return nil
		})))
}
