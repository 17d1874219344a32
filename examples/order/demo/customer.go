package demo

import (
	"context"
	"fmt"
	"math/rand/v2"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/durationpb"

	"github.com/cajun-go/cajun"
	shopv1 "github.com/cajun-go/cajun/examples/gen/shop/v1"
	"github.com/cajun-go/cajun/examples/gen/shop/v1/shopv1cajun"
	"github.com/cajun-go/cajun/internal/sleep"
)

// returnPeriod is how long a customer may return an order. In a real shop, it takes weeks.
const returnPeriod = 3 * time.Second

// customer makes one order.
type customer struct {
	number int
	// asked is the time of the order.
	asked time.Time
	// refund is true if a person has approved the refund before the return period was over.
	refund bool
}

func (c *customer) order() string { return fmt.Sprint(c.number) }
func (c *customer) email() string { return fmt.Sprintf("customer-%d@example.com", c.number) }
func (c *customer) cents() int64  { return int64(c.number) * 100 }

// isPoor reports whether the customer has no money. It is true for one in ten.
func (c *customer) isPoor() bool { return c.number%10 == 0 }

func (c *customer) card() string {
	if c.isPoor() {
		return fmt.Sprint(emptyCard, "-", c.number)
	}
	return fmt.Sprint("card-", c.number)
}

// buy makes the order. Half of the customers want their money back some time later, and a person approves most of that.
func (c *customer) buy(ctx context.Context, node *cajun.Node, seed uint64) error {
	random := rand.New(rand.NewPCG(seed, uint64(c.number)))
	order := shopv1cajun.NewOrderPid(node, c.order())
	c.asked = time.Now()
	err := order.Fulfil(ctx, &shopv1.FulfilRequest{
		Card: c.card(), Email: c.email(), Cents: c.cents(), ReturnPeriod: durationpb.New(returnPeriod),
	})
	if err != nil || c.isPoor() || random.IntN(2) == 0 {
		return err
	}
	sleep.For(ctx, time.Duration(random.Int64N(int64(2*returnPeriod))))
	approved := random.IntN(4) > 0
	_, err = order.DecideRefund(ctx, &shopv1.DecideRefundRequest{Refund: approved})
	if connect.CodeOf(err) == connect.CodeFailedPrecondition {
		return nil // it is too late
	}
	c.refund = approved && err == nil
	return err
}
