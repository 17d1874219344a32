package natslink

import (
	"context"
	"fmt"
	"net"
	"strings"
	"testing"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/link"
)

// TestCluster stops the server of a node. The next address of the node accepts connections and says nothing, as a server that hangs.
func TestCluster(t *testing.T) {
	thorough.Slow(t, "the client waits 2 s for the silent address")
	servers := startCluster(t, 3)
	silent, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer silent.Close()
	urls := map[string][]string{
		"moved": {servers[2].ClientURL(), "nats://" + silent.Addr().String(), servers[1].ClientURL()},
		"other": {servers[0].ClientURL()},
	}
	nodes := make(map[string]link.Endpoint)
	at := make(map[string]*receiver)
	for name, list := range urls {
		at[name] = new(receiver)
		cfg := link.Config{Cluster: "c", Session: name, Receiver: at[name]}
		nodes[name], err = New(strings.Join(list, ","), nats.DontRandomize()).Open(t.Context(), cfg)
		if err != nil {
			t.Fatal(err)
		}
		defer nodes[name].Close()
	}
	awaitFrame := func(from, to string) {
		t.Helper()
		ctx, cancel := context.WithTimeout(t.Context(), patience)
		defer cancel()
		before := at[to].frames.Load()
		eventually(t, "a frame from "+from, func() bool {
			_ = nodes[from].Send(ctx, link.Peer{Session: to, Address: to}, link.Frame{Request: &link.Request{ID: 1}})
			return at[to].frames.Load() > before
		})
	}
	awaitFrame("other", "moved")

	stop(servers[2])
	eventually(t, "PeerDown", func() bool { return at["moved"].downs.Load() > 0 })
	awaitFrame("moved", "other")
	awaitFrame("other", "moved")
}

// startCluster starts servers that are all connected to each other.
func startCluster(t *testing.T, count int) (servers []*server.Server) {
	for range count {
		o := server.Options{Port: -1, Cluster: server.ClusterOpts{Name: "test", Host: "127.0.0.1", Port: -1, PoolSize: -1}}
		for _, earlier := range servers {
			o.Routes = append(o.Routes, server.RoutesFromStr(fmt.Sprint("nats://", earlier.ClusterAddr()))...)
		}
		servers = append(servers, startWith(t, o))
	}
	for _, s := range servers {
		eventually(t, "the routes", func() bool { return s.NumRemotes() == count-1 })
	}
	return servers
}
