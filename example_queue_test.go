package cajun_test

import (
	"context"
	"fmt"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	shopv1 "github.com/cajun-go/cajun/examples/gen/shop/v1"
	"github.com/cajun-go/cajun/examples/gen/shop/v1/shopv1cajun"
)

// endpoint implements the service Endpoint of examples/proto/shop/v1/shop.proto.
type endpoint struct{}

func newEndpoint(*cajun.Self) (*endpoint, error) { return &endpoint{}, nil }

// deliverFunc adapts a function to the workflow Deliver.
type deliverFunc func(*cajun.Process[*endpoint], *shopv1.Webhook) error

func (f deliverFunc) Deliver(p *cajun.Process[*endpoint], w *shopv1.Webhook) error { return f(p, w) }

// A webhook fails permanently, and blocks those behind it until an operator skips it.
//
//	rpc Deliver(Webhook) returns (google.protobuf.Empty) {
//	  option (cajun.v1.method) = {process: true, queue: {strict_order: true, rate: {count: 5, per: {seconds: 1}}}};
//	}
func ExampleQueueOf() {
	deliver := func(p *cajun.Process[*endpoint], w *shopv1.Webhook) error {
		return p.Step("post", func(context.Context, string) error {
			if w.GetUrl() == "/gone" {
				return cajun.Final(fmt.Errorf("%s does not exist", w.GetUrl()))
			}
			fmt.Println("post to", w.GetUrl())
			return nil
		})
	}

	t := new(exampleT) // in a test, this is its *testing.T
	defer t.end()
	c := cajuntest.Start(t, 1, shopv1cajun.HostEndpoint(newEndpoint, deliverFunc(deliver)))
	customer := shopv1cajun.NewEndpointPid(c.Node(0), "ada")
	for _, url := range []string{"/first", "/gone", "/last"} {
		check(customer.Deliver(t.Context(), &shopv1.Webhook{Url: url}))
	}
	c.Advance(time.Hour)

	queue := cajun.QueueOf(customer.Deliver)
	status, err := queue.Status(t.Context())
	check(err)
	fmt.Println("blocked:", status.Blocked, "waiting:", status.Length)
	_, err = queue.Skip(t.Context())
	check(err)
	c.Advance(time.Hour)
	// Output:
	// post to /first
	// blocked: true waiting: 1
	// post to /last
}
