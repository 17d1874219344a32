package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"net/http"
	"os"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/console"
	"github.com/cajun-go/cajun/examples/internal/process"
	"github.com/cajun-go/cajun/examples/internal/progress"
)

// demonstrate runs the example: the shop, its customers, the kills, and the audit.
func demonstrate(ctx context.Context, s settings) error {
	began := time.Now()
	progress.Say("Starting %d nodes of cluster %s …", s.nodes, s.cluster)
	m := &market{foreign: newForeign()}
	services, stopServices, err := serveForeign(m.foreign)
	if err != nil {
		return err
	}
	defer stopServices()
	s.services = services
	address, stopStore, err := s.store.Open(ctx, "")
	if err != nil {
		return err
	}
	defer stopStore()
	s.store = address
	nodes, err := startNodes(ctx, s)
	defer stopNodes(nodes)
	if err != nil {
		return err
	}
	s.name = "market"
	m.node, err = s.startNode(ctx, cajun.WithClientOnly(), s.consoleOption())
	if err != nil {
		return err
	}
	defer m.node.Close()

	r, err := m.open(ctx, s, nodes)
	if err != nil {
		return err
	}
	r.Elapsed = time.Since(began).Milliseconds()
	err = r.setVerdict()
	err = errors.Join(r.print(os.Stdout, s.json), err)
	if s.console != "" {
		progress.Say("The cluster runs until Ctrl-C. See http://%s, or: go run ./cmd/cajun show Order/17 -a %s", s.console, s.console)
		<-ctx.Done()
	}
	return err
}

// open sells things while nodes are killed, and audits the result.
func (m *market) open(ctx context.Context, s settings, nodes process.Group) (*report, error) {
	nights, cancel := context.WithCancel(ctx)
	reporting := make(chan struct{})
	go func() { defer close(reporting); m.nights(nights) }()
	defer func() { cancel(); <-reporting }()

	progress.Say("Selling things, while a node is killed every %v …", s.killEvery)
	enough, enoughSold := context.WithCancel(ctx)
	sold := make(chan error, 1)
	go func() { sold <- m.sell(ctx, enough) }()
	err := m.kill(ctx, s, nodes)
	enoughSold()
	if err := errors.Join(err, <-sold, ctx.Err()); err != nil {
		return nil, err
	}
	if err := nodes.AwaitReady(ctx); err != nil {
		return nil, err
	}
	progress.Say("Waiting for the last orders …")
	e, found, err := m.audit(ctx)
	if err != nil {
		return nil, err
	}
	return newReport(m, e, found, nodes), nil
}

// kill kills a random node again and again for the configured duration.
func (m *market) kill(ctx context.Context, s settings, nodes process.Group) error {
	defer progress.Show(os.Stderr, m.progress)()
	ticker := time.NewTicker(s.killEvery)
	defer ticker.Stop()
	for range s.duration / s.killEvery {
		select {
		case <-ticker.C:
		case <-ctx.Done():
			return context.Cause(ctx)
		}
		began := time.Now()
		killed, err := nodes[rand.IntN(len(nodes))].Kill()
		if err != nil {
			return err
		}
		if killed {
			m.mu.Lock()
			m.kills = append(m.kills, kill{began, time.Now()})
			m.mu.Unlock()
		}
	}
	return nil
}

// progress describes the progress of the orders and the kills.
func (m *market) progress() string {
	m.mu.Lock()
	defer m.mu.Unlock()
	return fmt.Sprintf("  %3d orders made; %2d nodes killed", len(m.customers), len(m.kills))
}

// startNodes starts the nodes in child processes, and waits until they are ready.
func startNodes(ctx context.Context, s settings) (nodes process.Group, err error) {
	for i := range s.nodes {
		name := fmt.Sprintf("node-%d", i+1)
		node, err := process.Supervise(ctx, name, nil, s.forChild(name)...)
		if err != nil {
			return nodes, err
		}
		nodes = append(nodes, node)
	}
	return nodes, nodes.AwaitReady(ctx)
}

// stopNodes ends the nodes normally.
func stopNodes(nodes process.Group) {
	ctx, cancel := context.WithTimeout(context.Background(), grace+5*time.Second)
	defer cancel()
	_ = nodes.Finish(ctx) // the exit status no longer matters
}

// serveForeign serves the services of other companies on a free port.
func serveForeign(f *foreign) (url string, stop func(), err error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", nil, err
	}
	server := &http.Server{Handler: f}
	done := make(chan struct{})
	go func() { defer close(done); _ = server.Serve(listener) }()
	return "http://" + listener.Addr().String(), func() { server.Close(); <-done }, nil
}

func (s settings) consoleOption() cajun.Option {
	if s.console == "" {
		return nil
	}
	return console.With(s.console)
}
