//go:build linux

package main

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"io"
	"math/big"
	"net"
	"net/http"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

// TestRollout starts the pods of the manifests, updates all nodes and then all members of etcd, and renews the nodes'
// certificate. Clients call actors through the gateways all the time, and no call may fail.
func TestRollout(t *testing.T) {
	c := newCluster(t)
	var members, nodes []*pod
	for i := range int(*c.manifests.statefulSets["etcd"].Spec.Replicas) {
		members = append(members, c.start("etcd", fmt.Sprint("etcd-", i), c.member(i)))
	}
	for i := range int(*c.manifests.deployments["greeter"].Spec.Replicas) {
		nodes = append(nodes, c.start("greeter", fmt.Sprint("old-", i), c.network+fmt.Sprint(10+i)))
	}
	for _, p := range append(nodes, members...) {
		c.awaitReady(p)
	}
	c.services["greeter"].updates.Wait() // the clients know the nodes
	load := c.begin()
	load.await(t, 100)

	nodes = c.updateNodes(nodes)
	serial := c.writeSecret(c.manifests.certificates["greeter"])
	c.updateMembers(members)
	c.awaitCertificate(nodes[0], serial)
	c.checkConsole(nodes[0])
	load.await(t, 100)
	load.end(t)
}

// updateNodes replaces all nodes like the controller of the Deployment: it starts a new pod, waits until the pod is
// available, and then terminates an old one. It does not wait for the end of the old pod.
func (c *cluster) updateNodes(old []*pod) []*pod {
	c.t.Helper()
	var replaced []*pod
	var ending sync.WaitGroup
	defer ending.Wait()
	for i, p := range old {
		next := c.start("greeter", fmt.Sprint("new-", i), c.network+fmt.Sprint(20+i))
		c.awaitReady(next)
		pause(c.t.Context(), seconds(c.manifests.deployments["greeter"].Spec.MinReadySeconds)/hurry)
		ending.Go(p.terminate)
		replaced = append(replaced, next)
	}
	return replaced
}

// updateMembers restarts all members of etcd like the controller of the StatefulSet: one at a time, and the last one
// first.
func (c *cluster) updateMembers(members []*pod) {
	c.t.Helper()
	for i := len(members) - 1; i >= 0; i-- {
		members[i].terminate()
		members[i] = c.start("etcd", members[i].name, members[i].ip)
		c.awaitReady(members[i])
	}
}

// awaitCertificate waits until a gateway that runs already shows a new certificate.
func (c *cluster) awaitCertificate(p *pod, serial *big.Int) {
	c.t.Helper()
	ctx, cancel := context.WithTimeout(c.t.Context(), time.Minute)
	defer cancel()
	dialer := tls.Dialer{Config: &tls.Config{RootCAs: c.authority.pool(), ServerName: "greeter"}}
	for {
		conn, err := dialer.DialContext(ctx, "tcp", net.JoinHostPort(p.ip, p.ports["gateway"]))
		if err != nil {
			c.t.Fatalf("%s still shows its first certificate: %v", p.name, err)
		}
		shown := conn.(*tls.Conn).ConnectionState().PeerCertificates[0].SerialNumber
		conn.Close()
		if shown.Cmp(serial) == 0 {
			return
		}
		pause(ctx, 100*time.Millisecond)
	}
}

// checkConsole checks that the console needs the password or the token of its Secrets.
func (c *cluster) checkConsole(p *pod) {
	c.t.Helper()
	statuses := map[string]int{secretValue + "password": http.StatusOK, secretValue + "token": http.StatusOK, "wrong": http.StatusUnauthorized}
	for password, want := range statuses {
		url := "https://" + net.JoinHostPort(p.ip, p.ports["console"]) + "/metrics"
		request, err := http.NewRequestWithContext(c.t.Context(), http.MethodGet, url, http.NoBody)
		if err != nil {
			c.t.Fatal(err)
		}
		request.Header.Set("Authorization", "Bearer "+password)
		response, err := c.prober.Do(request)
		if err != nil {
			c.t.Fatal(err)
		}
		response.Body.Close()
		if response.StatusCode != want {
			c.t.Errorf("with the password %q the console answers %s, want %d", password, response.Status, want)
		}
	}
}

const (
	clients = 8
	// actorsPerClient is the number of actors that only one client calls.
	actorsPerClient = 10
)

// load is the calls of all clients.
type load struct {
	cancel  context.CancelFunc
	clients sync.WaitGroup
	made    atomic.Int64
	slowest atomic.Int64 // as a time.Duration
	counts  [clients][actorsPerClient]uint64
	errs    chan error // one per client
}

// begin starts the clients. Half of them use HTTP/2.
func (c *cluster) begin() *load {
	ctx, cancel := context.WithCancel(context.Background())
	l := &load{cancel: cancel, errs: make(chan error, clients)}
	for i := range clients {
		transport := &http.Transport{
			DialContext:       func(ctx context.Context, _, _ string) (net.Conn, error) { return c.dial(ctx, "greeter") },
			TLSClientConfig:   &tls.Config{RootCAs: c.authority.pool()},
			ForceAttemptHTTP2: i%2 == 0,
		}
		client := &http.Client{Transport: transport, Timeout: 20 * time.Second}
		l.clients.Go(func() { l.errs <- l.run(ctx, client, i) })
	}
	c.t.Cleanup(func() { cancel(); l.clients.Wait() })
	return l
}

// run makes calls until ctx ends, or a call fails.
func (l *load) run(ctx context.Context, client *http.Client, i int) error {
	for n := 0; pause(ctx, 5*time.Millisecond); n++ {
		actor := n % actorsPerClient
		began := time.Now()
		reply, err := call(client, key(i, actor), "Greet")
		took := time.Since(began)
		if err != nil {
			return fmt.Errorf("client %d failed after %d calls and %v: %w", i, n, took, err)
		}
		l.counts[i][actor]++
		if reply.Greetings != l.counts[i][actor] {
			return fmt.Errorf("%s has counted %d calls, want %d", key(i, actor), reply.Greetings, l.counts[i][actor])
		}
		l.made.Add(1)
		for old := l.slowest.Load(); int64(took) > old && !l.slowest.CompareAndSwap(old, int64(took)); {
			old = l.slowest.Load()
		}
	}
	return nil
}

func key(client, actor int) string { return fmt.Sprintf("guest-%d-%d", client, actor) }

type reply struct {
	Greetings uint64 `json:"greetings,string"`
}

// call calls an actor through the service, without a retry.
func call(client *http.Client, key, method string) (r reply, err error) {
	request, err := http.NewRequest(http.MethodPost, "https://greeter/actors/"+key+"/greeter.v1.Greeter/"+method, bytes.NewReader([]byte("{}")))
	if err != nil {
		return r, err
	}
	request.Header = http.Header{"Content-Type": {"application/json"}, "Authorization": {"Bearer " + secretValue + "token"}}
	response, err := client.Do(request)
	if err != nil {
		return r, err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil {
		return r, err
	}
	if response.StatusCode != http.StatusOK {
		return r, fmt.Errorf("%s: %s", response.Status, text)
	}
	return r, json.Unmarshal(text, &r)
}

// await waits until the clients have made n more calls, or one has failed.
func (l *load) await(t *testing.T, n int64) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	for want := l.made.Load() + n; l.made.Load() < want && len(l.errs) == 0; {
		if !pause(ctx, time.Millisecond) {
			t.Fatalf("the clients have made only %d calls", l.made.Load())
		}
	}
}

// end stops the clients, and reports failed calls.
func (l *load) end(t *testing.T) {
	t.Helper()
	l.cancel()
	l.clients.Wait()
	for range clients {
		if err := <-l.errs; err != nil {
			t.Error(err)
		}
	}
	t.Logf("%d calls, the slowest took %v", l.made.Load(), time.Duration(l.slowest.Load()))
}
