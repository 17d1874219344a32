package leader

import (
	"context"
	"time"

	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/stall"
)

// gatherStops is the delay between the end of the last older member and the raise. If all nodes are stopped together, the leader drains by then.
const gatherStops = 500 * time.Millisecond

// raiseVersion raises the cluster version when the last older member has left. It returns when the version is that of this release, or ctx ends.
func (l *Leader) raiseVersion(ctx context.Context) {
	view := l.cfg.View
	task := stall.Task{Work: stall.Version}
	defer l.cfg.Stalled.Note(task, nil)

	wasMixed := !isRaised(view.Snapshot()) && !view.Snapshot().MayRaiseVersion()
	for failures := 0; !isRaised(view.Snapshot()); {
		_, err := view.Wait(ctx, func(s *member.Snapshot) bool { return isRaised(s) || l.shouldRaise(s) })
		if err != nil || !sleep.For(ctx, gatherStops) {
			return
		}
		if !l.shouldRaise(view.Snapshot()) {
			continue
		}

		attempt, cancel := context.WithTimeout(ctx, storeTimeout)
		err = view.RaiseVersion(attempt)
		cancel()
		l.cfg.Stalled.Note(task, err)
		if err == nil {
			continue
		}
		failures++
		if !campaignBackoff.Wait(ctx, failures) {
			return
		}
	}

	if wasMixed {
		l.cfg.Logger.Info("the cluster version has risen, so older nodes can no longer join", "version", protocol.Own)
	}
}

func isRaised(s *member.Snapshot) bool { return s.ClusterVersion() >= protocol.Own }

// shouldRaise is false while the leader drains. The older nodes may have left only because the whole cluster stops.
func (l *Leader) shouldRaise(s *member.Snapshot) bool {
	self, isMember := s.Get(l.me)
	return isMember && !self.Draining && s.MayRaiseVersion()
}
