package engine

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/cluster/pause"
	"github.com/cajun-go/cajun/internal/sleep"
)

// resumeInterval is how often a paused node looks for the end of the pause.
const resumeInterval = time.Second

// joinPause reports whether the node must not run timers and stored messages. With Recovery.Pause it begins the pause of
// the cluster, unless other nodes run timers already.
//
// The node is a member already, and owns no shard yet. Each node becomes a member before it reads whether the cluster is
// paused. A node that begins the pause writes this before it looks for other members. So of two nodes that start at the
// same time, one notices the other.
func (n *Parts) joinPause(ctx context.Context) (paused bool, err error) {
	c := n.config
	if c.State == nil {
		if c.Recovery.Pause {
			return false, errors.New("cajun.WithPause: the node has no state store, and so no timers and stored messages: " +
				"remove the option, or add a state store")
		}
		return false, nil
	}
	status, err := pause.Read(ctx, c.State)
	if err != nil {
		return false, err
	}
	if status != pause.Paused && c.Recovery.Pause {
		other, err := n.findUnpaused(ctx)
		if err != nil {
			return false, err
		}
		if other == "" {
			if err := n.repeat(ctx, func(ctx context.Context) error { return pause.Begin(ctx, c.State) }); err != nil {
				return false, err
			}
			status = pause.Paused
			other, err = n.findUnpaused(ctx)
			if err != nil {
				return false, err
			}
		}
		switch {
		case other == "":
		case status == pause.Resumed:
			n.logger.Warn("WithPause has no effect, because the cluster was resumed: remove the option")
		default:
			return false, fmt.Errorf("cajun.WithPause: node %s runs timers and stored messages already: stop all nodes "+
				"without this option first", other)
		}
	}
	paused = status == pause.Paused
	if paused == n.session.Member().Paused {
		return paused, nil
	}
	if err := n.updateMember(ctx, func(m *member.Member) { m.Paused = paused }); err != nil {
		return false, err
	}
	return paused, n.syncView(ctx) // operators read the pause from the view
}

// syncView waits until the node's view of the members has everything that is stored now.
func (n *Parts) syncView(ctx context.Context) error {
	now, err := n.config.Metadata.List(ctx, n.space.Member(n.ID()))
	if err == nil {
		_, err = n.view.Sync(ctx, now.Revision)
	}
	return err
}

// findUnpaused returns the name of another node that runs timers and stored messages, or "". It waits for the end of
// nodes that may have been killed, because a restored metadata store still contains them.
func (n *Parts) findUnpaused(ctx context.Context) (name string, err error) {
	if err := n.syncView(ctx); err != nil {
		return "", err
	}
	waiting, cancel := context.WithTimeout(ctx, n.config.LeaseTTL+leaveMargin)
	defer cancel()
	_, err = n.view.Wait(waiting, func(s *member.Snapshot) bool {
		name = ""
		for m := range s.All() {
			if !m.ClientOnly && !m.Paused {
				name = m.Name
			}
		}
		return name == ""
	})
	if err != nil && ctx.Err() == nil {
		return name, nil
	}
	return name, err
}

// awaitResume waits until an operator has ended the pause. Then the node runs its timers and stored messages.
func (n *Parts) awaitResume() {
	n.logger.Warn(`timers and stored messages are paused; "cajun resume" continues them`)
	for sleep.For(n.ctx, resumeInterval) {
		ctx, cancel := context.WithTimeout(n.ctx, startStepTimeout)
		status, err := pause.Read(ctx, n.config.State)
		if err == nil && status != pause.Paused {
			err = n.session.Update(ctx, func(m *member.Member) { m.Paused = false })
		}
		cancel()
		switch {
		case err != nil:
			n.logger.Debug("cannot find out whether timers and stored messages are still paused; trying again", "error", err)
		case status != pause.Paused:
			n.actors.Resume()
			n.logger.Info("timers and stored messages continue")
			return
		}
	}
}
