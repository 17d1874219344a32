// The chat example is a web chat with channels, a history, unread counts and typing. Its page watches
// ordinary methods of actors, so no code here sends anything to a browser.
//
// The example starts an etcd, and three nodes in child processes. It prints the address of the page:
//
//	go run ./examples/chat
//
// It can kill the node that serves the page with SIGKILL, again and again, while the page goes on:
//
//	go run ./examples/chat -kill-every 10s
//
// With the URL of a PostgreSQL database, the chat needs no etcd. A later run with the same -cluster has the same messages:
//
//	go run ./examples/chat -postgres postgres://postgres@127.0.0.1/postgres -cluster chat
//
// Users sign in with a name and no password, so the example listens only on 127.0.0.1.
package main

import (
	"context"
	"os"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/examples/chat/demo"
	"github.com/cajun-go/cajun/examples/gen/chat/v1/chatv1cajun"
)

func main() { os.Exit(demo.Run(os.Args[1:], demo.Chat{StartNode: startNode, NewSite: newSite})) }

// startNode starts a node with the chat. The option has the stores and the names of the cluster and of the node.
// A program of your own passes cajunpg.With(url), gives newSite(node) to an http.Server, and calls node.Run.
func startNode(ctx context.Context, cluster cajun.Option) (*cajun.Node, error) {
	return cajun.Start(ctx, cluster, hostChat())
}

// hostChat returns the options of a node that hosts all actors of the chat.
func hostChat() cajun.Option {
	return cajun.Options(
		chatv1cajun.HostChannel(newChannel),
		chatv1cajun.HostUser(newUser),
		chatv1cajun.HostDirectory(newDirectory),
		chatv1cajun.HostTyping(newTyping),
	)
}
