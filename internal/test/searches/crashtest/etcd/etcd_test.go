//go:build slow

package etcd

import (
	"context"
	"fmt"
	"net/url"
	"sync/atomic"
	"testing"
	"time"

	"go.etcd.io/etcd/client/pkg/v3/types"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/embed"
)

// cluster is an etcd with three members and default timeouts.
type cluster struct {
	t       *testing.T
	faults  *faults
	members [3]*embed.Etcd
	ids     [3]atomic.Uint64 // member IDs; 0 if unknown
	clients [3]*proxy
}

func startEtcd(t *testing.T) *cluster {
	t.Helper()
	c := &cluster{t: t, faults: &faults{changed: make(chan struct{})}}
	var peers [3]*proxy
	initial := ""
	for i := range c.members {
		c.clients[i] = newProxy(t, c.faults, func([]byte) fault { return c.faults.clients[i] })
		peers[i] = newProxy(t, c.faults, func(first []byte) fault { return max(c.faults.peers[i], c.from(first)) })
		initial += fmt.Sprintf("m%d=http://%s,", i, peers[i].address())
	}
	started := make(chan error, len(c.members))
	for i := range c.members {
		cfg := embed.NewConfig()
		cfg.Name, cfg.Dir, cfg.LogLevel = fmt.Sprintf("m%d", i), t.TempDir(), "fatal"
		cfg.InitialCluster = initial[:len(initial)-1]
		cfg.ListenClientUrls, cfg.AdvertiseClientUrls = local("127.0.0.1:0"), local(c.clients[i].address())
		cfg.ListenPeerUrls, cfg.AdvertisePeerUrls = local("127.0.0.1:0"), local(peers[i].address())
		cfg.UnsafeNoFsync = true // the test does not depend on the disk
		cfg.BcryptCost = 4       // makes password checks fast
		member, err := embed.StartEtcd(cfg)
		if err != nil {
			t.Fatal(err)
		}
		c.members[i] = member
		c.ids[i].Store(uint64(member.Server.MemberID()))
		t.Cleanup(func() {
			member.Server.HardStop()
			member.Close()
		})
		c.clients[i].serve(member.Clients[0].Addr().String())
		peers[i].serve(member.Peers[0].Addr().String())
		go func() { <-member.Server.ReadyNotify(); started <- nil }()
	}
	for range c.members {
		select {
		case <-started:
		case <-time.After(time.Minute):
			t.Fatal("etcd did not start")
		}
	}
	return c
}

func local(address string) []url.URL { return []url.URL{{Scheme: "http", Host: address}} }

// from returns the fault of the member that sent a request to another member.
func (c *cluster) from(request []byte) fault {
	found := sender.FindSubmatch(request)
	if found == nil {
		return none
	}
	for i := range c.ids {
		if types.ID(c.ids[i].Load()).String() == string(found[1]) {
			return c.faults.peers[i]
		}
	}
	return none
}

func (c *cluster) config() clientv3.Config {
	var cfg clientv3.Config
	for _, p := range c.clients {
		cfg.Endpoints = append(cfg.Endpoints, "http://"+p.address())
	}
	return cfg
}

// pick returns the leader if leads is true, and otherwise a follower.
func (c *cluster) pick(leads bool) int {
	c.t.Helper()
	for ctx, cancel := context.WithTimeout(c.t.Context(), time.Minute); ; {
		for i, m := range c.members {
			if lead := m.Server.Leader(); lead != 0 && (lead == m.Server.MemberID()) == leads {
				cancel()
				return i
			}
		}
		select {
		case <-time.After(50 * time.Millisecond):
		case <-ctx.Done():
			cancel()
			c.t.Fatal("etcd has no leader")
		}
	}
}

// setFault sets the fault of member i.
func (c *cluster) setFault(i int, clients, peers fault) {
	c.faults.set(func() { c.faults.clients[i], c.faults.peers[i] = clients, peers })
}
