package cajuntest

import (
	"context"
	"errors"
	"log/slog"
	"slices"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state"
)

// This file combines the options of a test with those that the cluster needs.

// base returns the options that come before those of the test.
func (c *Cluster) base(name string, g *gate, clock *machineClock) cajun.Option {
	log := slog.NewTextHandler(c.t.Output(), &slog.HandlerOptions{Level: slog.LevelWarn})
	return cajun.Options(
		cajun.WithMetadata(c.metadata), cajun.WithState(c.state), cajun.WithTransport(c.transport),
		cajun.WithName(name), cajun.WithClock(clock),
		cajun.WithProcessReplay(true), cajun.WithWaitSkipping(true),
		cajun.WithLogger(slog.New(gatedLog{log, g})),
	)
}

// finish returns the option that comes after those of the test. It puts each store behind the gate of the node, and notes
// in the gate what the test has replaced.
func (c *Cluster) finish(g *gate) cajun.Option {
	return extend.WithConfig(func(cfg *engine.Config) error {
		g.given = *cfg
		if checker, isChecked := cfg.ProcessObserver.(processChecker); isChecked {
			checker.noteNode(cfg)
			c.mu.Lock()
			c.checker = checker
			c.mu.Unlock()
		}
		if cfg.Link.TLS != nil && cfg.Link.Transport == c.transport {
			// Tests may pass all options of their program, so this is no failure.
			c.t.Log("cajuntest: WithTLS has no effect, because the link of the cluster is in memory: to test it, add " +
				"cajun.WithTransport(connectlink.New())")
		}
		if cfg.Metadata == nil && len(cfg.OpenStores) == 0 {
			return nil // Start explains the mistake
		}
		if len(cfg.OpenStores) > 0 {
			c.openBehind(g, cfg)
			return nil
		}
		cfg.Metadata, cfg.State = c.behind(g, cfg.Metadata, cfg.State)
		return c.checkState(g.state)
	})
}

// openBehind makes a node open its stores behind its gate. It gets the cluster's store only of a sort that no option opens.
func (c *Cluster) openBehind(g *gate, cfg *engine.Config) {
	var meta metadata.Store
	var records state.Store
	if cfg.Metadata == c.metadata {
		meta = c.metadata
		cfg.Metadata = nil
	}
	if cfg.State == c.state {
		records = c.state
		cfg.State = nil
	}
	cfg.Metadata, cfg.State = c.behind(g, cfg.Metadata, cfg.State)
	cfg.OpenStores = slices.Clone(cfg.OpenStores)
	for i, open := range cfg.OpenStores {
		cfg.OpenStores[i] = func(ctx context.Context, cluster string, log *slog.Logger) (metadata.Store, state.Store, func() error, error) {
			m, s, closeStores, err := open(ctx, cluster, log)
			if err != nil {
				return nil, nil, nil, err
			}
			if m != nil {
				meta = nil
				g.openMetadata = open
			}
			if s != nil {
				records = nil
			}
			m, s = c.behind(g, m, s)
			return m, s, closeStores, nil
		}
	}
	cfg.OpenStores = append(cfg.OpenStores, func(context.Context, string, *slog.Logger) (metadata.Store, state.Store, func() error, error) {
		m, s := c.behind(g, meta, records)
		return m, s, nil, c.checkState(g.state)
	})
}

// behind returns stores behind a gate. A store that is nil stays nil.
func (c *Cluster) behind(g *gate, m metadata.Store, s state.Store) (metadata.Store, state.Store) {
	if m != nil {
		g.metadata = m
		m = gatedMetadata{m, g}
	}
	if s == nil {
		return m, nil
	}
	g.state = s
	return m, g.gateState(s, &c.agendas)
}

// checkState returns an error if one node uses the state store of the cluster, and another one a store of the test. Actors
// would lose their state when they move.
func (c *Cluster) checkState(s state.Store) error {
	if s == nil {
		return nil
	}
	if err := state.CheckWrapper(s); err != nil { // the node would name the type of the gate
		return err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	isOwn := s == c.state
	if (isOwn && c.usesGivenState) || (!isOwn && c.usesOwnState) {
		return errors.New("some nodes would use the state store of cajuntest, and others that of an option: " +
			"give the option to Start, so that all nodes have it")
	}
	c.usesOwnState = isOwn
	c.usesGivenState = !isOwn
	return nil
}

// asClient returns the option that turns the options of Start into those of the client. If Start has no stores, link or
// name of the cluster, the client takes those that Add has given to a node.
func (c *Cluster) asClient(clock *machineClock) cajun.Option {
	return extend.WithConfig(func(cfg *engine.Config) error {
		if node := c.model(); node != nil {
			if cfg.Metadata == c.metadata {
				cfg.Metadata = node.Metadata
			}
			if cfg.State == c.state {
				cfg.State = node.State
			}
			if cfg.Link.Transport == c.transport || (cfg.Link.TLS == nil && node.Link.TLS != nil) {
				cfg.Link = node.Link
			}
			cfg.Cluster = node.Cluster
			cfg.OpenStores = node.OpenStores
		}
		cfg.Name = "client"
		cfg.Clock = clock
		cfg.ClientOnly = true
		cfg.Recovery.Pause = false
		cfg.Hosts = nil
		cfg.Services = nil
		cfg.Link.Listen = ""
		cfg.Link.Advertise = ""
		cfg.MemoryLimit = 0
		cfg.RowCache = 0 // they only concern actors
		return nil
	})
}

// model returns the config of the first node with a state store, or of the first node, or nil without nodes.
func (c *Cluster) model() (first *engine.Config) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, h := range slices.Backward(c.nodes) {
		if h.gate != nil && (h.gate.state != nil || first == nil) {
			first = &h.gate.given
		}
	}
	return first
}

// needLink fails the test if a node does not use the link of the cluster, because a fault would then have no effect.
func (c *Cluster) needLink(method string, hosts ...*host) {
	c.t.Helper()
	for _, h := range hosts {
		if g := c.gateOf(h); g != nil && g.given.Link.Transport != c.transport {
			c.t.Fatalf("cajuntest: %s cannot disturb the link of %s, because an option has replaced it: leave out "+
				"WithTransport, or disturb that transport", method, h.name)
		}
	}
}

func (c *Cluster) gateOf(h *host) *gate {
	c.mu.Lock()
	defer c.mu.Unlock()
	return h.gate
}
