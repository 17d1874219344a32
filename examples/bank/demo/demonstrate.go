// Package demo demonstrates the bank: it runs clients, kills processes, and audits every cent.
package demo

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/cajun-go/cajun"
	bankv1 "github.com/cajun-go/cajun/examples/gen/bank/v1"
	"github.com/cajun-go/cajun/examples/internal/audit"
	"github.com/cajun-go/cajun/examples/internal/harness"
	"github.com/cajun-go/cajun/internal/sleep"
)

// tickTimeout is the time for each timer to fire after the last kill.
const tickTimeout = 20 * time.Second

// Bank is the application.
type Bank struct {
	StartNode harness.StartNode
	// Transfer moves money from an account in a client.
	Transfer func(ctx context.Context, node *cajun.Node, account string, req *bankv1.TransferRequest) error
	// SumInGo and SumInSQL add up all money. SumInSQL has a %s for the schema.
	SumInGo  func(context.Context, *cajun.Node) (cents int64, err error)
	SumInSQL string
	// Link is the option for the link of all nodes and clients. With nil, they connect directly.
	Link cajun.Option
}

// Run runs the program, and returns its exit code.
func Run(args []string, bank Bank) int {
	s, err := parse(args, os.Stdout)
	s.Link = bank.Link
	return harness.Main("bank", err, func(ctx context.Context) error {
		switch s.role {
		case roleEtcd:
			return serveEtcd(ctx, s)
		case roleNode:
			return s.Serve(ctx, bank.StartNode)
		case roleClients:
			return serveClients(ctx, s, bank)
		}
		return demonstrate(ctx, s, bank)
	})
}

// demonstrate runs the example: the bank, its clients, the kills, and the audit.
func demonstrate(ctx context.Context, s settings, bank Bank) error {
	began := time.Now()
	removeDir, err := s.prepareDir()
	if err != nil {
		return err
	}
	defer removeDir()
	harness.Say("Starting %d nodes of cluster %s; -seed %d …", s.Nodes, s.Cluster, s.seed)
	c := &processes{settings: s}
	defer c.stop()
	if err := c.start(ctx); err != nil {
		return err
	}
	harness.Say("Opening %d accounts …", s.accounts)
	opened := time.Now()
	if err := c.settings.withTeller(ctx, Teller.Open); err != nil {
		return err
	}
	harness.Say("Moving money, while a node is killed every %v …", s.KillEvery)
	r := newReport(s)
	if err := c.runClientsAndKill(ctx, bank, &r.Nightly); err != nil {
		return err
	}
	if c.clientErr != nil {
		harness.Say("Some clients did not finish: %v", c.clientErr)
	}
	harness.Say("Auditing …")
	r.countExits(c)
	r.AddViolations(r.Nightly.violations(s)...)
	err = c.settings.withTeller(ctx, func(t Teller, ctx context.Context) error { return t.Close(ctx, s.dir, opened, &r) })
	if err != nil {
		return err
	}
	r.Elapsed = time.Since(began).Milliseconds()
	err = r.SetVerdict()
	return errors.Join(r.print(os.Stdout, s.JSON), err)
}

// prepareDir ensures that there is an empty folder for the child processes.
func (s *settings) prepareDir() (remove func(), err error) {
	if s.dir == "" {
		s.dir, err = os.MkdirTemp("", "cajun-bank-")
		return func() { os.RemoveAll(s.dir) }, err
	}
	s.dir, err = filepath.Abs(s.dir)
	if err != nil {
		return nil, err
	}
	if err := os.MkdirAll(s.dir, 0o700); err != nil {
		return nil, err
	}
	inside, err := os.ReadDir(s.dir)
	if err == nil && len(inside) > 0 {
		err = fmt.Errorf("-dir %s: the folder is not empty: use an empty one, because the audit would count orders of an "+
			"earlier run", s.dir)
	}
	return func() {}, err
}

// withTeller calls do with a node that hosts no actors.
func (s settings) withTeller(ctx context.Context, do func(Teller, context.Context) error) error {
	node, err := s.StartClient(ctx, "teller")
	if err != nil {
		return err
	}
	defer node.Close()
	return do(Teller{Plan: s.plan(), Node: node}, ctx)
}

// runClientsAndKill runs the clients and kills processes. It returns after all clients have
// finished.
func (c *processes) runClientsAndKill(ctx context.Context, bank Bank, reports *nightly) error {
	var reporting sync.WaitGroup
	defer reporting.Wait()
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	s := c.settings
	reporting.Go(func() { reports.repeat(ctx, s, bank) })
	reporting.Go(func() { reports.Entries, reports.wrongEntries = repeatEntries(ctx, s) })
	defer harness.ShowProgress(c.progress)()
	if err := c.startClients(ctx); err != nil {
		return err
	}
	if err := c.killRandomly(ctx); err != nil {
		return err
	}
	if err := c.nodes.AwaitReady(ctx); err != nil {
		return err
	}
	c.clientErr = c.finishClients(ctx)
	return ctx.Err()
}

// Close checks that timers still fire, stops them, and audits the bank.
func (t Teller) Close(ctx context.Context, dir string, opened time.Time, r *Report) error {
	silent, err := t.awaitTicks(ctx)
	if err != nil {
		return err
	}
	if err := t.StopInterest(ctx); err != nil {
		return err
	}
	most := maxTicks(time.Since(opened))
	entries, err := readOrderLogs(dir, t.Plan.Clients)
	if err != nil {
		return err
	}
	began := time.Now()
	e, found, err := audit.Repeat(ctx, func(ctx context.Context) (*evidence, error) { return t.collect(ctx, entries, most) },
		(*evidence).audit)
	if err != nil {
		return err
	}
	r.AuditTime = time.Since(began).Milliseconds()
	r.describe(e)
	r.AddViolations(append(silent, found...)...)
	return nil
}

// awaitTicks waits until every timer has fired again. It returns an error text for each timer that
// has not.
func (t Teller) awaitTicks(ctx context.Context) (silent []string, err error) {
	deadline := time.Now().Add(tickTimeout)
	before, err := t.Accounts(ctx)
	for err == nil {
		sleep.For(ctx, audit.Pause)
		silent = nil
		now, e := t.Accounts(ctx)
		for _, key := range t.Plan.customers() {
			if len(now[key].GetTicks()) <= len(before[key].GetTicks()) {
				silent = append(silent, fmt.Sprintf("the timer of %s has not fired for %v since the kills", key, tickTimeout))
			}
		}
		err = errors.Join(e, ctx.Err())
		if err == nil && (len(silent) == 0 || time.Now().After(deadline)) {
			return silent, nil
		}
	}
	return nil, err
}

// readOrderLogs reads the order logs of all clients.
func readOrderLogs(dir string, clients int) (all []entry, err error) {
	for i := range clients {
		entries, _, err := readEntries(orderLogPath(dir, i))
		if err != nil {
			return nil, err
		}
		all = append(all, entries...)
	}
	slices.SortFunc(all, func(a, b entry) int { return a.answered.Compare(b.answered) })
	return all, nil
}
