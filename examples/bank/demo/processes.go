package demo

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/examples/internal/harness"
	"github.com/cajun-go/cajun/metadata/embedetcd"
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
	etcd     harness.Group // empty with -etcd or -postgres
	nodes    harness.Group
	clients  harness.Group
	// clientErr is the error of clients that did not finish.
	clientErr error
	// answered counts the answers that clients have received.
	answered atomic.Int64
	// killed counts the killed processes.
	killed struct{ nodes, clients, etcd atomic.Int64 }
}

// start starts the nodes, and waits until they are ready. Without -etcd and -postgres, it first starts an etcd. After
// an error, stop stops the processes that were started.
func (c *processes) start(ctx context.Context) (err error) {
	if c.settings.Store == (harness.Store{}) {
		if err := c.startEtcd(ctx); err != nil {
			return err
		}
	}
	c.nodes, err = c.settings.StartNodes(ctx, c.settings.forRole(roleNode)...)
	return err
}

// startEtcd starts etcd, and waits until it is ready.
func (c *processes) startEtcd(ctx context.Context) error {
	const name = "etcd"
	etcd, err := harness.Supervise(ctx, name, nil, c.settings.ChildArgs(name, c.settings.forRole(roleEtcd)...)...)
	if err != nil {
		return err
	}
	c.etcd = harness.Group{etcd}
	endpoint, err := etcd.AwaitReady(ctx)
	if err != nil {
		return err
	}
	c.settings.Store.Etcd = endpoint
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
		first := i * c.settings.clients / clientProcesses
		until := (i + 1) * c.settings.clients / clientProcesses
		name := fmt.Sprintf("clients-%d", i+1)
		args := c.settings.ChildArgs(name, c.settings.forRole(roleClients)...)
		s, err := harness.Supervise(ctx, name, tell, append(args, "-first", fmt.Sprint(first), "-until", fmt.Sprint(until))...)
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
	return c.settings.KillInRounds(ctx, func(round int) error {
		err := kill(c.nodes[rnd.IntN(len(c.nodes))], &c.killed.nodes)
		if round%clientsEvery == clientsEvery-1 {
			err = errors.Join(err, kill(c.clients[rnd.IntN(len(c.clients))], &c.killed.clients))
		}
		if round == c.settings.Rounds()/2 && len(c.etcd) > 0 {
			err = errors.Join(err, kill(c.etcd[0], &c.killed.etcd))
		}
		return err
	})
}

// kill kills a process and counts it.
func kill(s *harness.Supervisor, count *atomic.Int64) error {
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
	harness.Stop(c.nodes, c.etcd)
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

// serveEtcd runs etcd until standard input ends.
func serveEtcd(ctx context.Context, s settings) error {
	server, err := embedetcd.Start(ctx, filepath.Join(s.dir, "etcd"), embedetcd.WithClientAddress(s.listen),
		embedetcd.WithLogger(s.Logger()))
	if err != nil {
		return err
	}
	fmt.Println(harness.ReadyLine, server.Config().Endpoints[0])
	<-harness.UntilStdinEnds(ctx).Done()
	return server.Close()
}
