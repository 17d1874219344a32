package leader

import (
	"context"

	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/internal/stall"
)

// raiseVersion raises the cluster version when the last older member has left. It returns when the version is that of this release, or ctx ends.
func (l *Leader) raiseVersion(ctx context.Context) {
	view := l.cfg.View
	task := stall.Task{Work: stall.Version}
	defer l.cfg.Stalled.Note(task, nil)

	isRaised := func(s *member.Snapshot) bool { return s.ClusterVersion() >= protocol.Own }
	for failures := 0; !isRaised(view.Snapshot()); {
		_, err := view.Wait(ctx, func(s *member.Snapshot) bool { return isRaised(s) || s.MayRaiseVersion() })
		if err != nil {
			return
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
}
