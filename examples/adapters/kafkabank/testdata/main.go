// The test builds examples/bank with this file in place of its main.go. So the bank runs over Kafka, and its module does not need the client.
package main

import (
	"context"
	"os"
	"strings"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl/plain"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/examples/bank/demo"
	"github.com/cajun-go/cajun/examples/gen/bank/v1/bankv1cajun"
	"github.com/cajun-go/cajun/link/brokerlink/kafkalink"
)

func main() {
	var login []kgo.Opt
	if user := os.Getenv("KAFKA_USER"); user != "" {
		login = append(login, kgo.SASL(plain.Auth{User: user, Pass: os.Getenv("KAFKA_PASSWORD")}.AsMechanism()))
	}
	link := cajun.WithTransport(kafkalink.New(strings.Split(os.Getenv("KAFKA_BROKERS"), ","), login...))
	os.Exit(demo.Run(os.Args[1:], demo.Bank{StartNode: startNode, Transfer: transfer, SumInGo: nightlyGo, SumInSQL: nightlySQL, Link: link}))
}

func startNode(ctx context.Context, cluster cajun.Option) (*cajun.Node, error) {
	return cajun.Start(ctx, cluster, bankv1cajun.HostAccount(newAccount), bankv1cajun.HostMailbox(newMailbox))
}
