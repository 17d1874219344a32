// The order example sells things while it kills its nodes. Each order takes money from a card, sends mails, and waits until
// a person decides about a refund.
//
// Read order.go first: it has the process of an order in plain Go. In api.go, customers start it over HTTP, and get its
// status and its result later. In sales.go, a timer starts a process each night. In webhooks.go, a queue tells a help desk
// about declined cards and refunds, in order and at most five times in a second.
//
// The services for cards and mails are simulated in this program. Half of their requests fail, and half of these have
// charged the card or sent the mail before. The example starts three nodes in child processes, and kills one with SIGKILL
// every second. Halfway, it deploys version 2 of the process, which has a further step. An audit at the end compares the
// orders with what the services have done: each card was charged once, no order is lost, and the nightly reports contain
// every cent. The endpoint of the help desk is away for a while, and the audit checks what it has seen: no webhook is lost
// or out of order, and no second is above the rate.
//
//	go run ./examples/order
//
// With a console, the cluster runs until Ctrl-C. See its orders in a browser, or with the command cajun:
//
//	go run ./examples/order -console 127.0.0.1:9090
//	go run ./cmd/cajun show Order/17
//
// With the URL of a PostgreSQL database, the example needs no etcd. Its data stays in a schema, which begins with
// "cajun_order_":
//
//	go run ./examples/order -postgres postgres://postgres@127.0.0.1/postgres
package main

import (
	"context"
	"os"
	_ "time/tzdata" // the time zone of the nightly report, for machines without a list of zones

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/examples/gen/shop/v1/shopv1cajun"
	"github.com/cajun-go/cajun/examples/order/demo"
)

func main() { os.Exit(demo.Run(os.Args[1:], startNode, newAPI)) }

// startNode starts a node with the shop. The option has the stores and the names of the cluster and of the node.
// A program of your own passes cajunpg.With(url), and then calls node.Run.
func startNode(ctx context.Context, cluster cajun.Option, servicesURL string) (*cajun.Node, error) {
	node, err := cajun.Start(ctx, cluster, hostShop(shop{url: servicesURL}))
	if err != nil {
		return nil, err
	}
	return node, scheduleReport(ctx, node)
}

// hostShop returns the options of a node that hosts all actors of the shop, and runs their processes.
func hostShop(s shop) cajun.Option {
	return cajun.Options(shopv1cajun.HostOrder(newOrder, s), shopv1cajun.HostSales(s.newSales, s), shopv1cajun.HostEndpoint(newEndpoint, s))
}
