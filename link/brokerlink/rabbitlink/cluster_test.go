//go:build slow && unix

package rabbitlink

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/internal/testserver"
	"github.com/cajun-go/cajun/internal/testserver/servertest"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/link/brokerlink"
	"github.com/cajun-go/cajun/link/brokerlink/brokertest"
)

const (
	// afterCrash is the time in which a node must be reachable again if its server has crashed.
	afterCrash = 30 * time.Second
	// afterFreeze is that time for a frozen server, which the other servers may wait for during 75 s.
	afterFreeze = 150 * time.Second
)

// TestCluster lets one of three servers fail.
func TestCluster(t *testing.T) {
	thorough.Only(t, "three servers of RabbitMQ start slowly")
	for name, settings := range map[string][]string{"Default": nil, "OnlyDurableQueues": {onlyDurableQueues}} {
		t.Run(name, func(t *testing.T) {
			servers, err := testserver.NewRabbitMQCluster(3, settings...)
			servertest.Check(t, err)
			t.Cleanup(servers.Stop)
			c := cluster{servers}

			t.Run("SameName", func(t *testing.T) { testSameName(t, c.through(0), c.through(1)) })
			t.Run("Crash", c.testCrash)
			t.Run("Freeze", c.testFreeze)
		})
	}
}

type cluster struct{ *testserver.RabbitMQCluster }

// through returns a broker that connects to server n.
func (c cluster) through(n int) broker { return newBroker("amqp://" + c.Servers[n].Address()) }

// first returns a broker for a name that has the address of server n for the first connection, and later those of all servers.
func (c cluster) first(n int) broker {
	b := c.through(n)
	var lookups atomic.Int64
	b.lookUp = func(context.Context, amqp.URI) ([]string, error) {
		addresses := []string{c.Servers[n].Address()}
		if lookups.Add(1) == 1 {
			return addresses, nil
		}
		for other, s := range c.Servers {
			if other != n {
				addresses = append(addresses, s.Address())
			}
		}
		return addresses, nil
	}
	return b
}

// testCrash kills the server of three nodes. One node goes on, one starts again with its name, and one is gone.
func (c cluster) testCrash(t *testing.T) {
	moved := startNode(t, c.first(2), "crash.moved")
	current := startNode(t, c.through(0), "crash.current")
	previous := startNode(t, previousRelease{c.through(1)}, "crash.previous")
	restarted := brokertest.Connect(t, c.through(2), "crash.restarted")
	gone := brokertest.Connect(t, c.through(2), "crash.gone")
	awaitFrames(t, afterCrash, moved, current, previous)

	c.Servers[2].Kill()
	restarted.AwaitLost()
	gone.AwaitLost()
	awaitFrames(t, afterCrash, moved, current, previous)
	successor := startNode(t, c.through(1), "crash.restarted")
	awaitFrames(t, afterCrash, successor, moved, previous)
	wantInUse(t, c.through(0), moved.name)
	poll(t, afterCrash, "the node without a server counts as dead", func(ctx context.Context) error {
		err := current.Probe(ctx, link.Peer{Session: "crash.gone", Address: "crash.gone"})
		if errors.Is(err, link.ErrRefused) {
			return nil
		}
		return fmt.Errorf("the probe says %v", err)
	})

	if err := c.Servers[2].Start(); err != nil {
		t.Fatal(err)
	}
	late := startNode(t, c.through(2), "crash.late")
	awaitFrames(t, afterCrash, late, successor, moved, previous)
	c.awaitNoQueue(t, "crash.gone")
	_ = moved.Close()
	c.awaitNoQueue(t, moved.name)
}

// testFreeze stops the server of a node, which still accepts connections then. When the server continues, it deletes the former
// queue of the node, whose name now belongs to the new one.
func (c cluster) testFreeze(t *testing.T) {
	moved := startNode(t, c.first(1), "freeze.moved")
	current := startNode(t, c.through(0), "freeze.current")
	previous := startNode(t, previousRelease{c.through(2)}, "freeze.previous")
	gone := brokertest.Connect(t, c.through(1), "freeze.gone")
	awaitFrames(t, afterCrash, moved, current, previous)

	if err := c.Signal(1, syscall.SIGSTOP); err != nil {
		t.Fatal(err)
	}
	gone.AwaitLost()
	awaitFrames(t, afterFreeze, moved, current, previous)

	if err := c.Signal(1, syscall.SIGCONT); err != nil {
		t.Fatal(err)
	}
	c.awaitNoQueue(t, "freeze.gone")
	late := startNode(t, c.through(1), "freeze.late")
	awaitFrames(t, afterFreeze, late, moved, current, previous)
}

// awaitNoQueue waits until the servers return the messages to an inbox. It does not declare the queue, which would keep it alive.
func (c cluster) awaitNoQueue(t *testing.T, inbox string) {
	t.Helper()
	reports := make(returns, 1)
	sender, err := c.through(0).Connect(t.Context(), "observer", reports)
	if err != nil {
		t.Fatal(err)
	}
	defer sender.Close()
	poll(t, afterFreeze, "the queue "+inbox+" is deleted", func(ctx context.Context) error {
		select {
		case <-reports:
			return nil
		default:
			return errors.Join(errors.New("no message was returned"), sender.Publish(ctx, inbox, []byte("m")))
		}
	})
}

// returns is a Handler that signals returned messages.
type returns chan struct{}

func (returns) Receive([]byte) {}
func (returns) Lost(error)     {}
func (r returns) NoInbox(string) {
	select {
	case r <- struct{}{}:
	default:
	}
}

// A node is an endpoint that remembers the highest ID of its requests.
type node struct {
	link.Endpoint
	name   string
	latest atomic.Uint64
}

func (n *node) PeerDown(string, error) {}
func (n *node) Receive(_ string, f link.Frame) {
	if f.Request.ID > n.latest.Load() {
		n.latest.Store(f.Request.ID)
	}
}

func startNode(t *testing.T, b brokerlink.Broker, name string) *node {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), afterCrash)
	defer cancel()
	n := &node{name: name}
	var err error
	n.Endpoint, err = brokerlink.New(b).Open(ctx, link.Config{Cluster: "c", Session: name, Receiver: n})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = n.Close() })
	return n
}

// awaitFrames waits until a new frame of each node has reached each other node.
func awaitFrames(t *testing.T, limit time.Duration, nodes ...*node) {
	t.Helper()
	started := time.Now()
	for _, from := range nodes {
		for _, to := range nodes {
			if from == to {
				continue
			}
			id := to.latest.Load() + 1
			poll(t, limit-time.Since(started), from.name+" reaches "+to.name, func(ctx context.Context) error {
				if to.latest.Load() == id {
					return nil
				}
				err := from.Send(ctx, link.Peer{Session: to.name, Address: to.name}, link.Frame{Request: &link.Request{ID: id}})
				return errors.Join(errors.New("no frame has arrived"), err)
			})
		}
	}
	t.Logf("all nodes reach each other after %v", time.Since(started).Round(time.Millisecond))
}

// poll calls check until it returns nil.
func poll(t *testing.T, limit time.Duration, what string, check func(context.Context) error) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), limit)
	defer cancel()
	tick := time.NewTicker(50 * time.Millisecond)
	defer tick.Stop()
	for {
		err := check(ctx)
		if err == nil {
			return
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			t.Fatalf("timeout while waiting until %s: %v", what, err)
		}
	}
}
