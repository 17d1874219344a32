package detector

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/metadata"
)

// A process is considered gone after this number of refused connections, refusalPause apart. Any other result in
// between restarts the count, and there must be no stream to the member. A live process that restarts its listener
// needs less time. One check makes at most maxProbes attempts.
const (
	refusals     = 3
	refusalPause = 20 * time.Millisecond
	maxProbes    = 12
)

const (
	// probeTimeout limits one attempt. The link may continue to connect after it, and the next attempt then uses the
	// same connection.
	probeTimeout = time.Second
	// checkInterval is the minimum time between checks of a reachable member. The maximum is twice as long. The checks
	// find streams whose end was not noticed.
	checkInterval = time.Second
	// redialInterval is the minimum time after which a connected member is dialed again. The maximum is twice as long.
	// Its certificate or a firewall may have changed.
	redialInterval = 30 * time.Second
	// unreachableAfter is how long all attempts must fail before they are reported. If the process is gone, the report
	// is immediate.
	unreachableAfter = 2 * time.Second
	// silentBefore is the minimum time for which a stream was silent before it was closed because of a broken network.
	// That time counts as failed attempts.
	silentBefore = time.Second
	// flapMemory is how long a withdrawn report counts for stableBackoff.
	flapMemory = 5 * time.Minute
	// proveAliveTime is how long a member whose address refuses connections has to prove that it is alive. The time
	// starts when its view shows the reports. Its watchers try to remove it one after the other, rankPause apart, so
	// one transaction is usually enough.
	proveAliveTime = 100 * time.Millisecond
	rankPause      = 50 * time.Millisecond
	// maxReason limits the length of a reason, in bytes.
	maxReason = 300
)

var (
	// checkBackoff gives the pauses between checks of a member that cannot be reached.
	checkBackoff = sleep.Backoff{First: 250 * time.Millisecond, Longest: 2 * time.Second, Jitter: sleep.AboveStep}
	// stableBackoff gives the time for which a member must be reachable before a report about it is withdrawn. The time
	// grows if the member is reported again within flapMemory. So an unstable connection does not move shards each time.
	stableBackoff = sleep.Backoff{First: 3 * time.Second, Longest: 2 * time.Minute}
	// reasonBackoff gives the time after which the reason in a report is updated if the attempts now fail for another
	// reason. The time grows with each update.
	reasonBackoff = sleep.Backoff{First: 5 * time.Second, Longest: 5120 * time.Second}
)

// watch checks one member for this node. All fields except suspected and cancel belong to its goroutine.
type watch struct {
	d         *Detector
	session   string
	suspected sleep.Bell
	cancel    context.CancelFunc

	// Until trustedUntil, an open stream is sufficient proof that the member can be reached. It is zero if a stream has
	// ended since the last successful attempt. The time is limited because the member itself may have opened the
	// stream. Such a stream does not show that others can dial the member.
	trustedUntil time.Time
	// attempts is how many attempts the next check may make if they give no clear result.
	attempts int
	// failingSince and reachableSince are the times since when attempts fail or succeed. One of them is zero.
	failingSince, reachableSince time.Time
	// reported is what this node reports about the member, or nil. The reason in it does not change before nextReason.
	reported      *member.Unreached
	nextReason    time.Time
	reasonUpdates int
	// flaps counts the reports that followed each other within flapMemory. The last one was withdrawn at withdrawn.
	flaps     int
	withdrawn time.Time
}

// run checks the member at regular intervals, and at once if it is suspected. The parameter ctx ends when this node no
// longer has to watch the member. The context removal ends later, because a removal has two steps: the first one
// deletes the member key, which ends ctx, and the second one revokes the lease.
func (w *watch) run(ctx, removal context.Context) {
	defer w.cancel()
	failures := 0
	for {
		began := time.Now()
		refused, err := w.check(ctx)
		if ctx.Err() != nil {
			return
		}
		pause := checkInterval + rand.N(checkInterval)
		w.updateReport(began, refused, err)
		if err == nil {
			failures = 0
		} else {
			failures++
			pause = checkBackoff.Pause(failures)
			if w.reported == nil { // check again when the report is due
				pause = min(pause, max(checkBackoff.First, time.Until(w.failingSince.Add(unreachableAfter))))
			}
		}
		if !w.wait(ctx, removal, pause) {
			return
		}
	}
}

// wait waits until the next check is due. While the member's process seems to be gone, wait also tries to remove the
// member. It returns false when ctx ends.
func (w *watch) wait(ctx, removal context.Context, pause time.Duration) bool {
	timer := time.NewTimer(pause)
	defer timer.Stop()
	for {
		var reports <-chan struct{}
		if w.reported != nil && w.reported.Refused {
			reports = w.d.cfg.View.Reported()
			w.removeIfDead(ctx, removal)
		}
		select {
		case <-reports:
			continue
		case <-w.suspected:
			w.trustedUntil = time.Time{}
			w.attempts = maxProbes
			if w.failingSince.IsZero() {
				w.failingSince = time.Now().Add(-silentBefore)
			}
		case <-timer.C:
		case <-ctx.Done():
		}
		return ctx.Err() == nil
	}
}

// check returns nil if the member can be reached, and otherwise the reason. The result refused is true if the member's
// process seems to be gone.
//
// A process that is ending closes its streams shortly before its address refuses connections, and resets new
// connections in between. So an unclear result restarts the count of refusals, but does not end the check.
func (w *watch) check(ctx context.Context) (refused bool, err error) {
	attempts := max(1, w.attempts)
	w.attempts = 0
	count := 0
	for n := 0; n < attempts; n++ {
		if n > 0 && !sleep.For(ctx, refusalPause) {
			return false, ctx.Err()
		}
		if time.Now().Before(w.trustedUntil) && w.d.cfg.Prober.Connected(w.session) {
			return false, nil
		}
		m, ok := w.d.cfg.View.Get(w.session)
		if !ok {
			return false, nil // the watch ends soon
		}
		err = w.probe(ctx, m)
		switch {
		case err == nil:
			w.trustedUntil = time.Now().Add(redialInterval + rand.N(redialInterval))
			return false, nil
		case errors.Is(err, ErrRefused), errors.Is(err, ErrReplaced):
			attempts = maxProbes
			count++
			if count == refusals {
				if w.hasLeft(ctx) {
					return false, nil // the watch ends soon
				}
				return !w.d.cfg.Prober.Connected(w.session), err
			}
		case errors.Is(err, context.DeadlineExceeded):
			return false, err
		default:
			count = 0
		}
	}
	return false, err
}

// hasLeft reports whether the member key is gone, even if the view does not show that yet. A node that stops leaves the
// cluster before its address refuses connections.
func (w *watch) hasLeft(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	_, found, err := w.d.cfg.Store.Get(ctx, w.d.cfg.Space.Member(w.session))
	return err == nil && !found
}

func (w *watch) probe(ctx context.Context, m member.Member) error {
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	return w.d.cfg.Prober.Probe(ctx, m)
}

// updateReport changes the report according to the result of a check that started at began.
func (w *watch) updateReport(began time.Time, refused bool, err error) {
	now := time.Now()
	if err == nil {
		w.failingSince = time.Time{}
		if w.reachableSince.IsZero() {
			w.reachableSince = now
		}
		if w.reported != nil && now.Sub(w.reachableSince) >= stableBackoff.Pause(w.flaps) {
			w.reported = nil
			w.withdrawn = now
			w.d.set(w, nil)
		}
		return
	}
	w.reachableSince = time.Time{}
	if w.failingSince.IsZero() {
		w.failingSince = began
	}
	if !refused && now.Sub(w.failingSince) < unreachableAfter {
		return
	}
	m, _ := w.d.cfg.View.Get(w.session)
	found := member.Unreached{Refused: refused, Linked: w.d.cfg.Prober.Connected(w.session), Reason: reasonOf(err)}
	if refused {
		found.Record, found.Ended = m.Modified, m.HasEnded()
	}
	switch old := w.reported; {
	case old == nil:
		w.flaps++
		if w.withdrawn.IsZero() || now.Sub(w.withdrawn) > flapMemory {
			w.flaps = 1
		}
	case old.Refused && old.Ended == found.Ended:
		return // the member will prove that it is alive, or its lease will expire
	case found.Refused || old.Linked != found.Linked:
	case now.Before(w.nextReason) || withoutDigits(old.Reason) == withoutDigits(found.Reason):
		return // the change is not relevant for other nodes
	default:
		w.reasonUpdates++
	}
	w.reported, w.nextReason = &found, now.Add(reasonBackoff.Pause(w.reasonUpdates+1))
	w.d.set(w, &found)
}

// reasonOf returns the text of an error for a report.
func reasonOf(err error) string {
	text := strings.ToValidUTF8(err.Error(), "?")
	if len(text) > maxReason {
		text = strings.ToValidUTF8(text[:maxReason], "") + "…"
	}
	return text
}

// withoutDigits returns a reason without its digits, to compare two reasons. Ports and durations differ between
// attempts.
func withoutDigits(reason string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsDigit(r) {
			return -1
		}
		return r
	}, reason)
}

// removeIfDead removes the member if the reports prove that its process is gone, and the member does not prove the
// contrary.
func (w *watch) removeIfDead(ctx, removal context.Context) {
	found := w.d.cfg.View.Refusals(w.session)
	rank := slices.IndexFunc(found, func(r member.Refusal) bool { return r.Watcher.Session == w.d.me })
	if rank < 0 || !member.IsDead(found) || !sleep.For(ctx, proveAliveTime+w.d.cfg.View.Lag()+time.Duration(rank)*rankPause) {
		return
	}
	dead, ok := w.d.cfg.View.Get(w.session)
	found = w.d.cfg.View.Refusals(w.session)
	if !ok || !member.IsDead(found) || w.d.cfg.Session.Check() != nil || w.d.cfg.Prober.Connected(w.session) {
		return
	}
	removal, cancel := context.WithTimeout(removal, storeTimeout)
	defer cancel()
	log := w.d.cfg.Logger.With("member", dead.Session, "name", dead.Name, "address", dead.Address)
	switch err := member.RemoveDead(removal, w.d.cfg.Store, w.d.cfg.Space, dead, found); {
	case err == nil:
		log.Warn("removed a dead node: its process has ended, or several nodes found that its address refuses connections")
	case errors.Is(err, member.ErrNotRemoved):
		log.Debug("did not remove a member whose address refuses connections", "error", err)
	case removal.Err() == nil && !errors.Is(err, metadata.ErrClosed):
		log.Warn("could not remove a dead node; it remains until its lease expires", "error", err)
	}
}
