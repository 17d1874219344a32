// Package detector is the failure detector of the cluster. Each node watches a few other members: it checks whether it can
// connect to them. It stores in the metadata store which of them it cannot reach. All decisions are based on the reports of
// several nodes, because a single node cannot know whether its own network has the fault:
//
//   - A member whose process is gone is removed before its lease expires. This needs two watchers that report that its
//     address refuses connections, and the member must not prove that it is alive. One watcher is enough if it runs on
//     the same machine and sees that the process has ended.
//   - A member that most of its watchers cannot reach gets no shards. member.View marks it as Unreachable.
package detector

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/metadata"
)

var (
	// ErrRefused must be wrapped by the error of a Prober if the member's address refuses connections.
	ErrRefused = errors.New("detector: the member refuses connections")
	// ErrReplaced must be wrapped by the error of a Prober if another session answers at the member's address. The
	// detector treats it like ErrRefused.
	ErrReplaced = errors.New("detector: another session answers at the member's address")
)

// Prober checks whether other members can be reached. Its methods are called from several goroutines.
type Prober interface {
	// Probe returns nil if this node can connect to m now, and leaves a stream open. Otherwise it returns an error that
	// wraps ErrRefused or ErrReplaced, or any other error. Probe returns soon after ctx ends.
	Probe(ctx context.Context, m member.Member) error
	// Connected reports whether there is a stream to the session now. Either of the two nodes may have opened it.
	Connected(session string) bool
}

// Config contains the parameters of Start. All fields except Logger are required. Store, Session and View must outlive
// the Detector.
type Config struct {
	Store   metadata.Store
	Space   metadata.Space
	Session *member.Session
	View    *member.View
	Prober  Prober
	// If Logger is nil, nothing is logged.
	Logger *slog.Logger
}

// Detector watches other members for one node. Its methods are safe for concurrent use.
type Detector struct {
	cfg Config
	me  string

	// matters reports whether a member that joins or leaves may change which members this node watches. It is nil at
	// first.
	matters atomic.Pointer[func(session string) bool]

	mu      sync.Mutex
	watches map[string]*watch // by session
	report  member.Report     // the report that must be stored
	// unwritten rings if the report has changed since it was last stored.
	unwritten sleep.Bell

	stop context.CancelFunc
	work sync.WaitGroup
}

// Start watches other members until Close is called. ctx limits only Start itself.
func Start(ctx context.Context, cfg Config) *Detector {
	cfg.Logger = cmp.Or(cfg.Logger, slog.New(slog.DiscardHandler))
	d := &Detector{cfg: cfg, me: cfg.Session.ID(), watches: make(map[string]*watch), report: make(member.Report),
		unwritten: sleep.NewBell()}
	ctx, d.stop = context.WithCancel(context.WithoutCancel(ctx))
	d.work.Go(func() { d.assign(ctx) })
	d.work.Go(func() { d.write(ctx) })
	d.work.Go(func() { d.proveAlive(ctx) })
	return d
}

// Close stops watching and waits until all goroutines have stopped. The stored report of this node is deleted when its
// session ends.
func (d *Detector) Close() {
	d.stop()
	d.work.Wait()
}

// Suspect makes this node check at once whether a session's process still exists, if this node watches the session.
// Call it when the last stream to the session has ended. Suspect does not block.
func (d *Detector) Suspect(session string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if w := d.watches[session]; w != nil {
		w.suspected.Ring()
	}
}

// assignInterval is how often a node checks which members it must watch, even if there was no relevant change.
const assignInterval = time.Second

// assign keeps the watches of this node up to date until ctx ends.
func (d *Detector) assign(ctx context.Context) {
	changed, cancel := d.cfg.View.Subscribe(d.affectsWatches)
	defer cancel()
	ticker := time.NewTicker(assignInterval)
	defer ticker.Stop()
	unreachable := false
	for {
		d.updateWatches(ctx)
		switch self, _ := d.cfg.View.Get(d.me); {
		case self.Unreachable != "" && !unreachable:
			d.cfg.Logger.Warn("most other nodes cannot reach this node: its actors move to others", "reason", self.Unreachable)
			unreachable = true
		case self.Unreachable == "" && unreachable:
			d.cfg.Logger.Info("the other nodes can reach this node again: it can run actors again")
			unreachable = false
		}
		select {
		case <-changed:
		case <-ticker.C:
		case <-d.cfg.Session.Done():
			return
		case <-ctx.Done():
			return
		}
	}
}

// affectsWatches reports whether the change of a member may change which members this node must watch.
func (d *Detector) affectsWatches(before, after *member.Member) bool {
	if before != nil && after != nil {
		return after.Session == d.me
	}
	changed := before
	if changed == nil {
		changed = after
	}
	matters := d.matters.Load()
	return matters == nil || changed.Session == d.me || (*matters)(changed.Session)
}

// updateWatches starts and stops watches, so that there is one for each member that this node must watch. A node that
// is joining watches no members, because it waits for streams that others open.
func (d *Detector) updateWatches(ctx context.Context) {
	wanted, matters := d.cfg.View.WatchedBy(d.me)
	d.matters.Store(&matters)
	if self := d.cfg.View.Find(d.me); self != nil && self.Joining {
		wanted = nil
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	for session, w := range d.watches {
		if !slices.Contains(wanted, session) {
			w.cancel()
			delete(d.watches, session)
			d.setLocked(session, nil)
		}
	}
	for _, session := range wanted {
		if d.watches[session] != nil {
			continue
		}
		if m := d.cfg.View.Find(session); m == nil || m.Address == "" {
			continue
		}
		w := &watch{d: d, session: session, suspected: sleep.NewBell()}
		var watchCtx context.Context
		watchCtx, w.cancel = context.WithCancel(ctx)
		d.watches[session] = w
		d.work.Go(func() { w.run(watchCtx, ctx) })
	}
}

// set changes what this node reports about the member of w. If found is nil, the member is removed from the report.
func (d *Detector) set(w *watch, found *member.Unreached) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.watches[w.session] == w {
		d.setLocked(w.session, found)
	}
}

func (d *Detector) setLocked(session string, found *member.Unreached) {
	invariant.Held(&d.mu)

	old, reported := d.report[session]
	switch {
	case found == nil && !reported, found != nil && reported && *found == old:
		return
	case found == nil:
		delete(d.report, session)
	default:
		d.report[session] = *found
	}
	d.unwritten.Ring()
}

// storeTimeout limits one request to the metadata store.
const storeTimeout = 5 * time.Second

// storeBackoff gives the pauses after failed requests to the metadata store.
var storeBackoff = sleep.Backoff{First: 100 * time.Millisecond, Longest: 5 * time.Second}

// write stores this node's report whenever it has changed, until ctx ends. The report is bound to the lease of the
// session.
func (d *Detector) write(ctx context.Context) {
	key := d.cfg.Space.Report(d.me)
	failures := 0
	var stored []byte // nil if there is no report in the store, as far as this node knows
	for d.unwritten.Wait(ctx) {
		d.mu.Lock()
		value, err := d.report.Encode()
		op := metadata.Put(key, value, d.cfg.Session.Lease())
		if len(d.report) == 0 {
			value, op = nil, metadata.Delete(key)
		}
		d.mu.Unlock()
		if err == nil && string(value) == string(stored) {
			continue
		}
		if err == nil {
			err = d.commit(ctx, op)
		}
		if err == nil {
			stored = value
			failures = 0
			continue
		}
		if errors.Is(err, metadata.ErrLeaseGone) || errors.Is(err, metadata.ErrClosed) || ctx.Err() != nil {
			return
		}
		failures++
		d.cfg.Logger.Log(ctx, levelOf(failures), "could not store which members this node cannot reach; retrying",
			"error", err)
		stored = []byte("unknown") // the request may have been applied, so the next report must be written in any case
		d.unwritten.Ring()
		if !storeBackoff.Wait(ctx, failures) {
			return
		}
	}
}

func (d *Detector) commit(ctx context.Context, op metadata.Op) error {
	ctx, cancel := context.WithTimeout(ctx, storeTimeout)
	defer cancel()
	// If the member key does not exist, this node is no longer a member, and its session ends soon.
	_, err := d.cfg.Store.Commit(ctx, metadata.Txn{If: []metadata.Cond{d.cfg.Session.Present()}, Then: []metadata.Op{op}})
	return err
}

// levelOf returns the log level after a number of failures in a row. Only the first failure of an outage is a warning,
// because an outage may last for hours.
func levelOf(failures int) slog.Level {
	if failures > 1 {
		return slog.LevelDebug
	}
	return slog.LevelWarn
}

// proveAlive rewrites the member record of this node whenever other nodes report that its address refuses connections.
// This proves that the node is alive: a dead member is removed only if its record has not changed. The reason for such
// reports may be a firewall or a wrong address.
func (d *Detector) proveAlive(ctx context.Context) {
	changed, cancel := d.cfg.View.Subscribe(func(_, after *member.Member) bool {
		return after != nil &&
			after.Session == d.me
	})
	defer cancel()
	failures := 0
	for {
		reported := d.cfg.View.Reported()
		var again <-chan time.Time
		self, _ := d.cfg.View.Get(d.me)
		// If the view does not show the latest record yet, that record may already have answered the reports. The view is ahead if the
		// store has given the record a new revision after a loss.
		if self.Modified >= d.cfg.Session.Member().Modified && len(d.cfg.View.Refusals(d.me)) > 0 {
			updateCtx, cancel := context.WithTimeout(ctx, storeTimeout)
			err := d.cfg.Session.Update(updateCtx, func(*member.Member) {})
			cancel()
			if err == nil {
				failures = 0
				d.cfg.Logger.Warn("other nodes report that this node's address refuses connections, although it is alive: " +
					"check the address that it advertises, and firewalls")
			} else if ctx.Err() == nil {
				failures++
				d.cfg.Logger.Log(ctx, levelOf(failures), "could not prove to the other nodes that this node is alive; retrying",
					"error", err)
				again = time.After(storeBackoff.Pause(failures))
			}
		}
		select {
		case <-changed:
		case <-reported:
		case <-again:
		case <-d.cfg.Session.Done():
			return
		case <-ctx.Done():
			return
		}
	}
}
