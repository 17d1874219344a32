package main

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
	"github.com/cajun-go/cajun/examples/internal/progress"
	"github.com/cajun-go/cajun/examples/internal/wait"
)

const (
	// tickTimeout is the time for each timer to fire after the last kill. auditTimeout is the time
	// for accepted messages to arrive.
	tickTimeout  = 20 * time.Second
	auditTimeout = time.Minute
	// auditPause is the pause between two audits. After an audit without errors, the next one is secondLook later, to
	// find late duplicates.
	auditPause = 250 * time.Millisecond
	secondLook = 2 * time.Second
)

// demonstrate runs the example: the bank, its clients, the kills, and the audit.
func demonstrate(ctx context.Context, s settings) error {
	began := time.Now()
	removeDir, err := s.prepareDir()
	if err != nil {
		return err
	}
	defer removeDir()
	progress.Say("Starting %d nodes of cluster %s; -seed %d …", s.nodes, s.cluster, s.seed)
	c := &processes{settings: s}
	defer c.stop()
	if err := c.start(ctx); err != nil {
		return err
	}
	progress.Say("Opening %d accounts …", s.accounts)
	opened := time.Now()
	if err := c.settings.withTeller(ctx, teller.open); err != nil {
		return err
	}
	progress.Say("Moving money, while a node is killed every %v …", s.killEvery)
	r := newReport(s)
	if err := c.runClientsAndKill(ctx, &r.Nightly); err != nil {
		return err
	}
	if c.clientErr != nil {
		progress.Say("Some clients did not finish: %v", c.clientErr)
	}
	progress.Say("Auditing …")
	r.countExits(c)
	r.AddViolations(r.Nightly.violations(s)...)
	err = c.settings.withTeller(ctx, func(t teller, ctx context.Context) error { return t.close(ctx, s.dir, opened, &r) })
	if err != nil {
		return err
	}
	r.Elapsed = time.Since(began).Milliseconds()
	err = r.setVerdict()
	return errors.Join(r.print(os.Stdout, s.json), err)
}

// prepareDir ensures that there is an empty folder for the child processes.
func (s *settings) prepareDir() (remove func(), err error) {
	if s.dir == "" {
		s.dir, err = os.MkdirTemp("", "cajun-bank-")
		return func() { os.RemoveAll(s.dir) }, err
	}
	if s.dir, err = filepath.Abs(s.dir); err != nil {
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
func (s settings) withTeller(ctx context.Context, do func(teller, context.Context) error) error {
	s.name = "teller"
	node, err := s.startNode(ctx, cajun.WithClientOnly())
	if err != nil {
		return err
	}
	defer node.Close()
	return do(teller{plan: s.plan(), node: node}, ctx)
}

// runClientsAndKill runs the clients and kills processes. It returns after all clients have
// finished.
func (c *processes) runClientsAndKill(ctx context.Context, reports *nightly) error {
	var reporting sync.WaitGroup
	defer reporting.Wait()
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	s := c.settings
	reporting.Go(func() { reports.repeat(ctx, s) })
	defer progress.Show(os.Stderr, c.progress)()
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

// close checks that timers still fire, stops them, and audits the bank.
func (t teller) close(ctx context.Context, dir string, opened time.Time, r *report) error {
	silent, err := t.awaitTicks(ctx)
	if err != nil {
		return err
	}
	if err := t.stopInterest(ctx); err != nil {
		return err
	}
	most := maxTicks(time.Since(opened))
	entries, err := readOrderLogs(dir, t.plan.clients)
	if err != nil {
		return err
	}
	began := time.Now()
	e, found, err := t.auditUntilConsistent(ctx, entries, most)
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
func (t teller) awaitTicks(ctx context.Context) (silent []string, err error) {
	deadline := time.Now().Add(tickTimeout)
	before, err := t.accounts(ctx)
	for err == nil {
		wait.For(ctx, auditPause)
		silent = nil
		now, e := t.accounts(ctx)
		for _, key := range t.plan.customers() {
			if len(now[key].GetTicks()) <= len(before[key].GetTicks()) {
				silent = append(silent, fmt.Sprintf("the timer of %s has not fired for %v since the kills", key, tickTimeout))
			}
		}
		if err = errors.Join(e, ctx.Err()); err == nil && (len(silent) == 0 || time.Now().After(deadline)) {
			return silent, nil
		}
	}
	return nil, err
}

// auditUntilConsistent repeats the audit until two audits in a row find no errors, because some accepted messages may
// still be in transit. A failed message or tick is even retried after some time. After auditTimeout it returns the errors.
func (t teller) auditUntilConsistent(ctx context.Context, entries []entry, maxTicks int) (*evidence, []string, error) {
	deadline := time.Now().Add(auditTimeout)
	for wasClean := false; ; {
		e, err := t.collect(ctx, entries)
		if err != nil {
			return nil, nil, err
		}
		e.maxTicks = maxTicks
		found := e.audit()
		isClean := len(found) == 0
		if isClean && wasClean || time.Now().After(deadline) {
			return e, found, nil
		}
		if wasClean = isClean; isClean {
			wait.For(ctx, secondLook)
		} else {
			wait.For(ctx, auditPause)
		}
		if ctx.Err() != nil {
			return nil, nil, context.Cause(ctx)
		}
	}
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
