package demo

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"strings"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/types/known/durationpb"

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

// buy makes the order with a double click, follows it to its end, and then reloads the page. The audit finds each further charge.
func (c *customer) buy(ctx context.Context, m *Market) error {
	if err := errors.Join(c.send(ctx, m), c.send(ctx, m)); err != nil {
		return err
	}
	if _, err := c.request(ctx, m, http.MethodGet, "", ""); err != nil { // an order that is stored has a status
		return err
	}
	if err := c.mayReturn(ctx, m); err != nil {
		return err
	}

	want := shopv1.Status_STATUS_PAID
	if c.isPoor() {
		want = shopv1.Status_STATUS_DECLINED
	} else if c.refund {
		want = shopv1.Status_STATUS_REFUNDED
	}
	if err := c.expect(ctx, m, "/result", want.String()); err != nil {
		return err
	}
	return errors.Join(c.send(ctx, m), c.expect(ctx, m, "", "completed"))
}

// send sends the order.
func (c *customer) send(ctx context.Context, m *Market) error {
	if c.asked.IsZero() {
		c.asked = time.Now()
	}
	order, err := protojson.Marshal(&shopv1.FulfilRequest{
		Card: c.card(), Email: c.email(), Cents: c.cents(), ReturnPeriod: durationpb.New(returnPeriod),
	})
	if err != nil {
		return err
	}
	_, err = c.request(ctx, m, http.MethodPut, "", string(order))
	return err
}

// mayReturn lets half of the customers ask for their money back some time later. A person approves most of that.
func (c *customer) mayReturn(ctx context.Context, m *Market) error {
	random := rand.New(rand.NewPCG(m.seed, uint64(c.number)))
	if c.isPoor() || random.IntN(2) == 0 {
		return nil
	}
	sleep.For(ctx, time.Duration(random.Int64N(int64(2*returnPeriod))))
	approved := random.IntN(4) > 0
	_, err := shopv1cajun.NewOrderPid(m.Node, c.order()).DecideRefund(ctx, &shopv1.DecideRefundRequest{Refund: approved})
	if connect.CodeOf(err) == connect.CodeFailedPrecondition {
		return nil // it is too late
	}
	c.refund = approved && err == nil
	return err
}

// expect returns an error unless a page of the order has a text.
func (c *customer) expect(ctx context.Context, m *Market, page, text string) error {
	body, err := c.request(ctx, m, http.MethodGet, page, "")
	if err == nil && !strings.Contains(body, text) {
		return fmt.Errorf("the shop has answered %q instead of %s", body, text)
	}
	return err
}

// request makes an HTTP request about the order, and returns the body of a successful response.
func (c *customer) request(ctx context.Context, m *Market, method, page, body string) (string, error) {
	request, err := http.NewRequestWithContext(ctx, method, m.URL+"/orders/"+c.order()+page, strings.NewReader(body))
	if err != nil {
		return "", err
	}
	response, err := m.HTTP.Do(request)
	if err != nil {
		return "", err
	}
	defer response.Body.Close()

	answer, err := io.ReadAll(response.Body)
	if err == nil && response.StatusCode >= http.StatusMultipleChoices {
		return "", fmt.Errorf("%s %s: %s", method, request.URL.Path, response.Status)
	}
	return string(answer), err
}
