package member

import (
	"context"
	"maps"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/metadata"
)

// gatherReports is the time for which the view gathers reports before it evaluates them, because several watchers
// usually report the same fault at once. After a slow evaluation, the view waits for evaluateShare times its duration.
const (
	gatherReports = 50 * time.Millisecond
	evaluateShare = 20
)

// storedReport is a report with the revision that wrote it.
type storedReport struct {
	Report
	modified int64
}

// Reported returns a channel that is closed at the next change of a report. Call it before reading the data that
// depends on reports.
func (v *View) Reported() <-chan struct{} {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.reported
}

// Refusals returns the reports of a member's watchers that its process is probably gone. Reports from before the
// member's latest record do not count, because that record shows that the member was alive.
func (v *View) Refusals(session string) []Refusal {
	v.mu.Lock()
	defer v.mu.Unlock()
	snap := v.snapshot.Load()
	m := snap.Find(session)
	if m == nil || len(v.reports) == 0 {
		return nil
	}
	var found []Refusal
	for _, watcher := range v.ring.watchersOf(session) {
		report := v.reports[watcher]
		if u, ok := report.Report[session]; ok && u.Refused && u.Record == m.Modified {
			found = append(found, Refusal{Watcher: *snap.Find(watcher), Reported: report.modified, Ended: u.Ended})
		}
	}
	return found
}

// putReport updates v.reports for a changed key. It returns false if the key does not belong to a report. The caller
// holds v.mu.
func (v *View) putReport(e metadata.Entry, deleted bool) bool {
	invariant.Held(&v.mu)

	session, ok := v.space.ParseReport(e.Key)
	if !ok {
		return false
	}
	if deleted {
		delete(v.reports, session)
		return true
	}
	report, err := decodeReport(e)
	if err != nil {
		v.log.Error("ignoring a damaged report about unreachable members", "error", err)
	}
	v.reports[session] = storedReport{report, e.Modified}
	return true
}

// reportsChanged wakes all waiters after a change of reports. The caller holds v.mu.
func (v *View) reportsChanged() {
	invariant.Held(&v.mu)

	close(v.reported)
	v.reported = make(chan struct{})
	v.evaluateLater()
}

// evaluateLater requests a new evaluation of the reports. The caller holds v.mu.
func (v *View) evaluateLater() {
	invariant.Held(&v.mu)

	if len(v.reports) > 0 || len(v.snapshot.Load().unreachable) > 0 {
		v.unevaluated.Ring()
	}
}

// keepEvaluating evaluates the reports after each change of reports or members, until ctx ends.
func (v *View) keepEvaluating(ctx context.Context) {
	for pause := gatherReports; v.unevaluated.Wait(ctx) && sleep.For(ctx, pause); {
		began := time.Now()
		v.evaluate()
		pause = max(gatherReports, evaluateShare*time.Since(began))
	}
}

// evaluate finds the unreachable members, and publishes a new snapshot if they have changed.
func (v *View) evaluate() {
	v.mu.Lock()
	defer v.mu.Unlock()
	old := v.snapshot.Load()
	unreachable := findUnreachable(v.ring, &old.members, v.reports)
	if maps.Equal(unreachable, old.unreachable) {
		return
	}
	d := draft{Snapshot: *old}
	d.unreachable = unreachable
	for _, marks := range []map[string]string{old.unreachable, unreachable} {
		for session := range marks {
			if m := d.members.get(session); m != nil && m.Unreachable != unreachable[session] {
				marked := *m // the old snapshot shares m
				marked.Unreachable = unreachable[session]
				d.set(change{m, &marked})
			}
		}
	}
	v.publish(old, &d)
}

// WatchedBy returns the sessions that a member must watch. They are a few other members, and every node computes the
// same ones.
//
// In a large cluster, most members that join or leave do not change the result. It can change if matters returns true
// for their session, and otherwise only in rare cases.
func (v *View) WatchedBy(session string) (watched []string, matters func(session string) bool) {
	v.mu.Lock()
	defer v.mu.Unlock()
	near := v.ring.arcsOf(session)
	return v.ring.watchedBy(session), near.have
}

// WatchersOf returns the sessions that must watch a member.
func (v *View) WatchersOf(session string) []string {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.ring.watchersOf(session)
}
