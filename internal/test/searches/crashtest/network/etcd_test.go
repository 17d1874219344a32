//go:build slow && linux

package network

import (
	"fmt"
	"net/url"
	"strings"

	"go.etcd.io/etcd/server/v3/embed"

	"github.com/cajun-go/cajun/internal/test/searches/crashtest/internal/process"
)

// etcdSettings contains the configuration of an etcd member.
type etcdSettings struct {
	Name, Dir, Address string
	// Cluster holds "name=http://address:port" of every member.
	Cluster []string
	// Restarted is true if Dir contains the data of an earlier run.
	Restarted bool
}

// etcdMain runs an etcd member. It answers "leads?" with true or false.
func etcdMain() int {
	out := &process.Speaker{}
	server, err := startEtcd()
	if err != nil {
		out.Say("failed %v", err)
		return 1
	}
	defer server.Close()
	<-server.Server.ReadyNotify()
	out.Say("ready %s", server.Config().AdvertiseClientUrls[0].String())
	answer(out, func(string) string {
		return fmt.Sprint(server.Server.Leader() == server.Server.MemberID())
	})
	return 0
}

func startEtcd() (*embed.Etcd, error) {
	var s etcdSettings
	if err := process.Settings(&s); err != nil {
		return nil, err
	}
	cfg := embed.NewConfig()
	cfg.Name = s.Name
	cfg.Dir = s.Dir
	peers := []url.URL{{Scheme: "http", Host: s.Address + ":2380"}}
	clients := []url.URL{{Scheme: "http", Host: s.Address + ":2379"}}
	cfg.ListenPeerUrls = peers
	cfg.AdvertisePeerUrls = peers
	cfg.ListenClientUrls = clients
	cfg.AdvertiseClientUrls = clients
	cfg.InitialCluster = strings.Join(s.Cluster, ",")
	cfg.LogLevel = "fatal"
	if s.Restarted {
		cfg.ClusterState = embed.ClusterStateFlagExisting
	}
	return embed.StartEtcd(cfg)
}
