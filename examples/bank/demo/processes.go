package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/examples/internal/process"
	"github.com/cajun-go/cajun/examples/internal/store"
)

const (
	// minRounds is the minimum number of rounds, so that each kind of process is killed.
	minRounds = 4
	// clientsEvery is the number of rounds between two kills of client processes.
	clientsEvery = 4
	// clientProcesses is the number of processes for the clients.
	clientProcesses = 2
	// finishTimeout is the time for clients to get their last answers.
	finishTimeout = time.Minute
)

// processes are all child processes of the example.
type processes struct {
	settings settings
	etcd     process.Group // empty with -etcd or -postgres
	nodes    process.Group
	clients  process.Group
	// clientErr is the error of clients that did not finish.
	clientErr error
	// answered counts the answers that clients have received.
	answered atomic.Int64
	// killed counts the killed processes.
	killed struct{ nodes, clients, etcd atomic.Int64 }
}

// start starts the nodes, and waits until they are ready. Without -etcd and -postgres, it first starts an etcd. After
// an error, stop stops the processes that were started.
func (c *processes) start(ctx context.Context) error {
	if c.settings.store == (store.Address{}) {
		if err := c.startEtcd(ctx); err != nil {
			return err
		}
	}
	for i := range c.settings.nodes {
		name := fmt.Sprintf("node-%d", i+1)
		s, err := process.Supervise(ctx, name, nil, append(c.settings.forChild(roleNode, name), c.settings.store.Args()...)...)
		if err != nil {
			return err
		}
		c.nodes = append(c.nodes, s)
	}
	return c.nodes.AwaitReady(ctx)
}

// startEtcd starts etcd, and waits until it is ready.
func (c *processes) startEtcd(ctx context.Context) error {
	const name = "etcd"
	etcd, err := process.Supervise(ctx, name, nil, c.settings.forChild(roleEtcd, name)...)
	if err != nil {
		return err
	}
	c.etcd = process.Group{etcd}
	endpoint, err := etcd.AwaitReady(ctx)
	if err != nil {
		return err
	}
	c.settings.store.Etcd = endpoint
	// After a restart, etcd must have the same address.
	etcd.AddArguments("-listen", strings.TrimPrefix(endpoint, "http://"))
	return nil
}

// startClients starts the client processes.
func (c *processes) startClients(ctx context.Context) error {
	tell := func(line string) {
		if strings.HasPrefix(line, answeredLine) {
			c.answered.Add(1)
		}
	}
	for i := range clientProcesses {
		first, until := i*c.settings.clients/clientProcesses, (i+1)*c.settings.clients/clientProcesses
		name := fmt.Sprintf("clients-%d", i+1)
		args := append(c.settings.forChild(roleClients, name), c.settings.store.Args()...)
		s, err := process.Supervise(ctx, name, tell, append(args, "-first", fmt.Sprint(first), "-until", fmt.Sprint(until))...)
		if err != nil {
			return err
		}
		c.clients = append(c.clients, s)
	}
	return nil
}

// killRandomly kills processes for the configured duration: one node in each round, a client
// process in some rounds, and etcd once.
func (c *processes) killRandomly(ctx context.Context) error {
	rnd := rand.New(rand.NewPCG(c.settings.seed, 0))
	rounds := int(c.settings.duration / c.settings.killEvery)
	ticker := time.NewTicker(c.settings.killEvery)
	defer ticker.Stop()
	for round := 1; round <= rounds; round++ {
		select {
		case <-ticker.C:
		case <-ctx.Done():
			return context.Cause(ctx)
		}
		err := kill(c.nodes[rnd.IntN(len(c.nodes))], &c.killed.nodes)
		if round%clientsEvery == clientsEvery-1 {
			err = errors.Join(err, kill(c.clients[rnd.IntN(len(c.clients))], &c.killed.clients))
		}
		if round == rounds/2 && len(c.etcd) > 0 {
			err = errors.Join(err, kill(c.etcd[0], &c.killed.etcd))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// kill kills a process and counts it.
func kill(s *process.Supervisor, count *atomic.Int64) error {
	done, err := s.Kill()
	if done {
		count.Add(1)
	}
	return err
}

// finishClients waits until the clients have received their last answers and ended.
func (c *processes) finishClients(ctx context.Context) error {
	ctx, cancel := context.WithTimeoutCause(ctx, finishTimeout,
		fmt.Errorf("some of its orders had no answer for %v", finishTimeout))
	defer cancel()
	return c.clients.Finish(ctx)
}

// stop ends all processes. It ends etcd last, because the others need it for their shutdown.
func (c *processes) stop() {
	for _, s := range c.clients {
		s.Cancel()
	}
	ctx, cancel := context.WithTimeout(context.Background(), grace+5*time.Second)
	defer cancel()
	_ = c.nodes.Finish(ctx) // the exit status no longer matters
	_ = c.etcd.Finish(ctx)
}

// exits counts the processes that ended without a kill, and how many of them have crashed.
func (c *processes) exits() (unexpected, crashed int) {
	return slices.Concat(c.nodes, c.clients, c.etcd).Exits()
}

// progress describes the progress of the orders and the kills.
func (c *processes) progress() string {
	return fmt.Sprintf("  %5d orders answered; killed: %d nodes, %d client processes, %d etcd",
		c.answered.Load(), c.killed.nodes.Load(), c.killed.clients.Load(), c.killed.etcd.Load())
}
