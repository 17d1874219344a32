package tpcc

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/cajun-go/cajun"
)

// process is a worker as its parent sees it. It ends with its parent, because its input then ends.
type process struct {
	cmd     *exec.Cmd
	in      io.WriteCloser
	out     *json.Decoder
	session string
	// warehouses are those whose terminals it runs.
	warehouses []int32
}

// startProcess starts a worker, which is killed when ctx ends.
func startProcess(ctx context.Context, s settings) (*process, error) {
	encoded, err := json.Marshal(s)
	if err != nil {
		return nil, err
	}
	p := &process{cmd: exec.CommandContext(ctx, os.Args[0])}
	p.cmd.Env = append(os.Environ(), workerVariable+"="+string(encoded))
	p.cmd.Stderr = os.Stderr
	p.in, err = p.cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	out, err := p.cmd.StdoutPipe()
	if err == nil {
		err = p.cmd.Start()
	}
	if err != nil {
		return nil, err
	}
	p.out = json.NewDecoder(out)
	first, err := p.answer()
	if err != nil {
		p.kill()
		return nil, err
	}
	p.session = first.Session
	return p, nil
}

func (p *process) answer() (a answer, err error) {
	if err := p.out.Decode(&a); err != nil {
		return a, fmt.Errorf("a worker does not answer: %w", err)
	}
	if a.Error != "" {
		return a, errors.New(a.Error)
	}
	return a, nil
}

func (p *process) kill() {
	_ = p.cmd.Process.Kill()
	_ = p.cmd.Wait()
}

// cluster is the workers of one system, with a database of their own.
type cluster struct {
	settings
	server    *pgx.Conn
	database  string
	processes []*process
}

// startCluster starts the workers of a case, and fills their database. server is the connection string of a PostgreSQL, as a list
// of settings. Close the cluster also after an error.
func startCluster(ctx context.Context, server string, of Case) (c *cluster, err error) {
	c = &cluster{database: fmt.Sprint("tpcc_", time.Now().UnixNano()), processes: make([]*process, of.Nodes)}
	c.settings = settings{System: of.System, Scale: of.Scale, Database: server + " dbname=" + c.database}
	c.server, err = pgx.Connect(ctx, server)
	if err != nil {
		return c, err
	}
	if _, err := c.server.Exec(ctx, "create database "+c.database); err != nil {
		return c, err
	}
	err = atOnce(of.Nodes, func(i int) (err error) {
		c.processes[i], err = startProcess(ctx, c.settings)
		return err
	})
	if err == nil {
		err = c.asClient(ctx, func(s system) error { return c.create(ctx, s) })
	}
	if err == nil {
		_, err = c.tell(command{})
	}
	if err != nil {
		return c, err
	}
	conn, err := pgx.Connect(ctx, c.Database)
	if err != nil {
		return c, err
	}
	defer conn.Close(ctx)
	_, err = conn.Exec(ctx, "vacuum analyze")
	return c, err
}

// asClient opens the system in this process, without actors.
func (c *cluster) asClient(ctx context.Context, f func(system) error) error {
	client := c.settings
	client.IsClient = true
	s, err := client.open(ctx, new(meter))
	if err != nil {
		return err
	}
	defer s.close()
	return f(s)
}

// create creates the warehouses, and gives them to the workers.
func (c *cluster) create(ctx context.Context, s system) error {
	if err := s.create(ctx, c.Scale); err != nil {
		return err
	}
	if a, ok := s.(actors); ok {
		return c.settle(ctx, a)
	}
	for w := range c.Scale.Warehouses {
		p := c.processes[int(w)%len(c.processes)]
		p.warehouses = append(p.warehouses, w+1)
	}
	return nil
}

// settle waits until each home is on one node, and the nodes have about the same number of homes.
func (c *cluster) settle(ctx context.Context, client actors) error {
	ctx, cancel := context.WithTimeout(ctx, transactionTimeout)
	defer cancel()
	tick := time.NewTicker(20 * time.Millisecond)
	defer tick.Stop()
	for !c.assign(client) {
		select {
		case <-tick.C:
		case <-ctx.Done():
			return fmt.Errorf("the homes are not together, or not even: %w", ctx.Err())
		}
	}
	return nil
}

// assign gives each warehouse to the worker of its home, and reports whether the cluster has settled.
func (c *cluster) assign(client actors) bool {
	view := client.node.Cluster()
	if slices.ContainsFunc(view.Shards, func(s cajun.ClusterShard) bool { return s.Target != "" }) {
		return false
	}
	mean := int(c.Scale.Warehouses) / len(c.processes)
	assigned := 0
	for _, p := range c.processes {
		p.warehouses = nil
		for w := int32(1); w <= c.Scale.Warehouses; w++ {
			if !slices.ContainsFunc(client.homeOf(w), func(t cajun.Target) bool { s, _ := view.Owner(t); return s.Owner != p.session }) {
				p.warehouses = append(p.warehouses, w)
			}
		}
		assigned += len(p.warehouses)
		if len(p.warehouses) < mean || len(p.warehouses) > mean+1 {
			return false
		}
	}
	return assigned == int(c.Scale.Warehouses)
}

// tell gives a command to all workers, each for its warehouses. It returns the sum of their answers. Only the first one makes a profile.
func (c *cluster) tell(what command) (sum answer, err error) {
	for _, p := range c.processes {
		what.Warehouses = p.warehouses
		if err := json.NewEncoder(p.in).Encode(what); err != nil {
			return sum, err
		}
		what.Profile = ""
	}
	for _, p := range c.processes {
		a, err := p.answer()
		if err != nil {
			return sum, err
		}
		sum.Tally.add(a.Tally)
		sum.Good = goodput{sum.Good.Transactions + a.Good.Transactions, sum.Good.Orders + a.Good.Orders}
		sum.CPU = sum.CPU + a.CPU
		sum.Allocations = sum.Allocations + a.Allocations
		sum.RoundTrips = sum.RoundTrips + a.RoundTrips
		sum.Messages = sum.Messages + a.Messages
	}
	return sum, nil
}

// audit stops the workers, and checks the data with a new node. So it sees only what is stored.
func (c *cluster) audit(ctx context.Context, acknowledged tally) error {
	for _, p := range c.processes {
		p.in.Close()
	}
	if err := atOnce(len(c.processes), func(i int) error { return c.processes[i].cmd.Wait() }); err != nil {
		return err
	}
	s, err := c.open(ctx, new(meter))
	if err != nil {
		return err
	}
	defer s.close()
	return check(ctx, s, c.Scale, acknowledged)
}

func (c *cluster) close(ctx context.Context) {
	for _, p := range c.processes {
		if p != nil {
			p.kill()
		}
	}
	if c.server != nil {
		_, _ = c.server.Exec(ctx, "drop database if exists "+c.database+" with (force)")
		_ = c.server.Close(ctx)
	}
}
