// The arena example is a multiplayer game in the browser: eight players or bots collect coins for 30 seconds. Each match
// is an actor with 20 ticks per second and write-behind state. Inputs and frames travel over the gateway's WebSocket.
//
// The example starts an etcd, and three nodes in child processes. It prints the address of the page:
//
//	go run ./examples/arena
//
// It can kill nodes with SIGKILL while the matches go on. At the end, an audit checks that each reward was paid exactly once:
//
//	go run ./examples/arena -kill-every 5s -duration 1m
//
// Users sign in with a name and no password, so the example listens only on 127.0.0.1.
package main

import (
	"context"
	"os"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/examples/arena/demo"
	"github.com/cajun-go/cajun/examples/gen/arena/v1/arenav1cajun"
)

func main() {
	os.Exit(demo.Run(os.Args[1:], demo.Arena{StartNode: startNode, NewSite: newSite, LobbyKey: lobbyKey}))
}

// startNode starts a node with the game. The option has the stores and the names of the cluster and of the node.
// A program of your own passes cajunpg.With(url), gives newSite(node) to an http.Server, and calls node.Run.
func startNode(ctx context.Context, cluster cajun.Option, match time.Duration) (*cajun.Node, error) {
	return cajun.Start(ctx, cluster, hostArena(match))
}

// hostArena returns the options of a node that hosts all actors of the game. A match lasts for the given time.
func hostArena(match time.Duration) cajun.Option {
	return cajun.Options(
		arenav1cajun.HostRoom(newRoom),
		hostLobby(match),
		arenav1cajun.HostPlayer(newPlayer),
	)
}
