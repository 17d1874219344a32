package cajuntest

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/nanos"
	"github.com/cajun-go/cajun/internal/simulation"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state"
)

// simCluster implements simulation.Cluster. A run moves the time itself, because only it knows whether a fault delays the work.
type simCluster struct {
	*Cluster
	pass *advance
}

func newSimCluster(t testing.TB) simulation.Cluster {
	c := Start(t, 0)
	c.agendas.setAdvancing(true)
	return simCluster{c, c.newAdvance()}
}

// Launch implements simulation.Cluster.
func (c simCluster) Launch(isClient bool, program, last cajun.Option) (int, error) {
	h, i := c.newHost(nil)
	h.options = []cajun.Option{program, c.refuseReplacements(h)}
	h.last = []cajun.Option{last}
	if isClient {
		h.options = append(h.options, c.asClient(h.clock))
	}
	ctx, cancel := context.WithTimeout(context.Background(), startTimeout)
	defer cancel()
	if err := c.launch(ctx, h); err != nil {
		return 0, errors.Unwrap(err) // a run has other names for its nodes
	}
	c.becomesMember(ctx, c.nodeOf(h)) // a fault may keep it from some
	return i, nil
}

// refuseReplacements returns an option that refuses what a run could not disturb, and what would stop the time of its bubble.
func (c simCluster) refuseReplacements(h *host) cajun.Option {
	return extend.WithConfig(func(cfg *engine.Config) error {
		switch {
		case cfg.State != c.state || cfg.Metadata != c.metadata || len(cfg.OpenStores) > 0:
			return errors.New("a simulation has its own stores: leave out the options that set one, and test SQL statements with cajuntest.Start")
		case cfg.Link.Transport != c.transport || cfg.Clock != h.clock:
			return errors.New("a simulation has its own link and clocks: leave out WithTransport and WithClock")
		case len(cfg.Services) > 0:
			return errors.New("a socket would stop the time of a simulation: leave out the options that start a gateway, a console or another service")
		}
		return nil
	})
}

// Store implements simulation.Cluster.
func (c simCluster) Store() state.Store { return c.state }

// Due implements simulation.Cluster.
func (c simCluster) Due() (due []state.Actor, next time.Time, err error) {
	work, at, err := c.pass.upcoming()
	if isOnlyUpkeep(work) {
		c.pass.keepUp(work)
	}
	for _, w := range work {
		due = append(due, w.Actor)
	}
	return due, time.Unix(0, nanos.Add(at, journal.DueStep)), err
}

// Jump implements simulation.Cluster.
func (c simCluster) Jump(to time.Time) {
	if c.now() != 0 {
		c.pass.jump(to.UnixNano())
	}
}

// Tidy implements simulation.Cluster.
func (c simCluster) Tidy() {
	c.pass.pruneKeys()
	c.pass.passivate()
}
