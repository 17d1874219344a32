package main

import (
	"context"
	"fmt"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/guarantee"
)

// hostBillers hosts the billers of TestInvoicesBesideRelease, which has the same handlers for its own nodes.
func hostBillers() cajun.Option {
	type text = wrapperspb.StringValue
	type biller struct {
		self  *cajun.Self
		count *wrapperspb.Int64Value
	}
	kind := &cajun.Kind{Name: "probe.v1.Biller", Delivery: guarantee.ExactlyOnce}
	bill := cajun.NewMethod[*text, *text](kind, "Bill", cajun.MethodOptions{})
	spawn := func(self *cajun.Self, count *wrapperspb.Int64Value) (*biller, error) {
		return &biller{self, count}, nil
	}
	return cajun.HostWithState(kind, spawn, cajun.Handle(bill, func(b *biller, ctx context.Context, r *text) (*text, error) {
		var counter, inserter, ref string
		var cents int
		if _, err := fmt.Sscan(r.GetValue(), &counter, &inserter, &ref, &cents); err != nil {
			return wrapperspb.String(fmt.Sprint(b.count.Value)), nil
		}
		b.count.Value++
		number := b.count.Value
		way := ""
		if b.self.Key() != counter {
			reply, err := bill.Call(ctx, cajun.NewPid(b.self, kind, counter), r)
			if err != nil {
				return nil, err
			}
			_, _ = fmt.Sscan(reply.GetValue(), &number, &way)
		}
		reply := wrapperspb.String(fmt.Sprint(number, " old/", way))
		if b.self.Key() != inserter {
			return reply, nil
		}
		return reply, cajunpg.Exec(ctx, "insert into public.invoices values ($1, $2, $3, $4)", counter, number, ref, cents)
	}))
}
