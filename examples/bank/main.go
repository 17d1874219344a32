// The bank example moves money between actors while it kills their nodes, and checks that no cent
// is lost or created.
//
// The file transfer.go shows the two ways to change several actors in one transaction: a handler
// that calls another actor, and cajun.Atomically in a client. Accounts also have timers and send
// stored messages, for interest and notifications. Each account keeps its entries in a collection.
//
// The example starts an etcd, three nodes and eight clients in child processes. It kills a node
// with SIGKILL every second, a client process from time to time, and etcd once, and restarts them.
// Clients retry orders without an answer with the same keys. Meanwhile, the entries of each account
// are compared with its money. An audit at the end compares the accounts, the entries, the
// notifications, the ticks of the timers and the answers.
//
//	go run ./examples/bank
//
// With the URL of a PostgreSQL database, the bank needs no etcd. Its data stays in a schema, which begins with
// "cajun_bank_":
//
//	go run ./examples/bank -postgres postgres://postgres@127.0.0.1/postgres
package main

import (
	"context"
	"os"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/examples/bank/demo"
	"github.com/cajun-go/cajun/examples/gen/bank/v1/bankv1cajun"
)

// bank returns what the demonstration needs of the application.
func bank() demo.Bank {
	return demo.Bank{StartNode: startNode, Transfer: transfer, SumInGo: nightlyGo, SumInSQL: nightlySQL}
}

func main() { os.Exit(demo.Run(os.Args[1:], bank())) }

// startNode starts a node with the bank. The option has the stores and the names of the cluster and of the node.
// A program of your own passes cajunpg.With(url), and then calls node.Run.
func startNode(ctx context.Context, cluster cajun.Option) (*cajun.Node, error) {
	return cajun.Start(ctx, cluster, hostBank())
}

// hostBank returns the options of a node that hosts all actors of the bank.
func hostBank() cajun.Option {
	return cajun.Options(
		bankv1cajun.HostAccount(newAccount),
		bankv1cajun.HostMailbox(newMailbox),
	)
}
