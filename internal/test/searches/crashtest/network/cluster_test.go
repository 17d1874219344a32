//go:build slow && linux

package network

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/searches/crashtest/internal/process"
)

// machine is a host with the process that runs on it.
type machine struct {
	*host
	*process.Process
	name     string
	launch   func(restarted bool) *process.Process
	question int
}

// ask sends a question to the process and returns its answer.
func (m *machine) ask(question string) string {
	m.question++
	m.Tell("%d %s", m.question, question)
	return m.Await(fmt.Sprintf("answer-%d ", m.question))
}

// restart starts the process again after it was killed.
func (m *machine) restart() { m.Process = m.launch(true) }

// cluster consists of three etcd members, three nodes and a client. Each process has its own host.
type cluster struct {
	t      testing.TB
	lan    *lan
	etcd   []*machine
	nodes  []*machine
	client *machine
}

const members = 3

func newCluster(t testing.TB) *cluster {
	c := &cluster{t: t, lan: newLAN(t)}
	c.startEtcd()
	endpoints := make([]string, members)
	for i, m := range c.etcd {
		endpoints[i] = m.Ready()
	}
	start := func(role, name string) *machine {
		h := c.lan.host(name)
		s := nodeSettings{Name: name, Address: h.addr, Etcd: endpoints}
		return c.start(h, name, func(bool) *process.Process { return process.LaunchIn(t, h.namespace, role, name, s) })
	}
	for i := range members {
		c.nodes = append(c.nodes, start(roleNode, fmt.Sprint("node-", i)))
	}
	for _, m := range c.nodes {
		m.Ready()
	}
	c.client = start(roleClient, "client")
	c.client.Ready()
	c.eventually("every node hosts actors", func() bool {
		owners := make(map[string]bool)
		for _, r := range c.view("view").Actors {
			owners[r.Node] = true
		}
		return len(owners) == members && !owners[""]
	})
	return c
}

func (c *cluster) startEtcd() {
	hosts := make([]*host, members)
	all := make([]string, members)
	for i := range hosts {
		hosts[i] = c.lan.host(fmt.Sprint("etcd-", i))
		all[i] = fmt.Sprintf("etcd-%d=http://%s:2380", i, hosts[i].addr)
	}
	dir := c.t.TempDir()
	for i, h := range hosts {
		name := fmt.Sprint("etcd-", i)
		c.etcd = append(c.etcd, c.start(h, name, func(restarted bool) *process.Process {
			s := etcdSettings{Name: name, Dir: filepath.Join(dir, name), Address: h.addr, Cluster: all, Restarted: restarted}
			return process.LaunchIn(c.t, h.namespace, roleEtcd, name, s)
		}))
	}
}

func (c *cluster) start(h *host, name string, launch func(bool) *process.Process) *machine {
	return &machine{host: h, name: name, launch: launch, Process: launch(false)}
}

// view returns the client's answer to a question.
func (c *cluster) view(question string) (v view) {
	c.t.Helper()
	if err := json.Unmarshal([]byte(c.client.ask(question)), &v); err != nil {
		c.t.Fatal(err)
	}
	return v
}

// etcdLeader returns the leader of etcd and the other members.
func (c *cluster) etcdLeader() (leader *machine, followers []*machine) {
	c.t.Helper()
	c.eventually("etcd has a leader", func() bool {
		leader = nil
		followers = nil
		for _, m := range c.etcd {
			if m.ask("leads?") == "true" {
				leader = m
			} else {
				followers = append(followers, m)
			}
		}
		return leader != nil
	})
	return leader, followers
}

// leader returns the leader of the cluster and the other nodes.
func (c *cluster) leader() (leader *machine, others []*machine) {
	c.t.Helper()
	c.eventually("the cluster has a leader", func() bool {
		leader = nil
		others = nil
		name := c.view("view").Leader
		for _, m := range c.nodes {
			if m.name == name {
				leader = m
			} else {
				others = append(others, m)
			}
		}
		return leader != nil
	})
	return leader, others
}

// lostSessions returns the reasons for restarts of nodes, except for kills.
func (c *cluster) lostSessions() (reasons []string) {
	for _, m := range c.nodes {
		for _, event := range m.Said() {
			if reason, lost := strings.CutPrefix(event, "restart "); lost {
				reasons = append(reasons, m.name+": "+reason)
			}
		}
	}
	return reasons
}

// eventually polls until the condition is true.
func (c *cluster) eventually(what string, holds func() bool) {
	c.t.Helper()
	limit := time.NewTimer(process.Limit(time.Minute))
	defer limit.Stop()
	tick := time.NewTicker(50 * time.Millisecond)
	defer tick.Stop()
	for !holds() {
		select {
		case <-tick.C:
		case <-limit.C:
			c.t.Fatalf("never: %s", what)
		}
	}
}

// hostsOf returns the hosts of machines.
func hostsOf(groups ...[]*machine) (hosts []*host) {
	for _, group := range groups {
		for _, m := range group {
			hosts = append(hosts, m.host)
		}
	}
	return hosts
}
