// The assistant example answers questions with a mock of a language model, while it kills its nodes. Read assistant.go first.
//
//	go run ./examples/assistant
//
// With a console, the cluster runs until Ctrl-C:
//
//	go run ./examples/assistant -console 127.0.0.1:9090
//	go run ./cmd/cajun processes show Conversation/17 Ask
package main

import (
	"context"
	"os"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/examples/assistant/demo"
	"github.com/cajun-go/cajun/examples/gen/assistant/v1/assistantv1cajun"
)

func main() { os.Exit(demo.Run(os.Args[1:], startNode)) }

// startNode starts a node. The option has the stores and the names of the cluster and of the node.
// A program of your own passes cajunpg.With(url), and then calls node.Run.
func startNode(ctx context.Context, cluster cajun.Option) (*cajun.Node, error) {
	return cajun.Start(ctx, cluster, host(assistant{demo.Model}))
}

// host returns the options of a node that hosts all actors, and runs their processes.
func host(a assistant) cajun.Option {
	return cajun.Options(assistantv1cajun.HostConversation(newConversation, a), assistantv1cajun.HostResearcher(newResearcher, a),
		assistantv1cajun.HostBudget(newBudget))
}
