package member

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/internal/ended"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/metadata"
)

// View is a node's local copy of the members. It follows the metadata store with a short delay. Where the delay
// matters, use a condition in a transaction, or Sync. Its methods are safe for concurrent use.
type View struct {
	store metadata.Store
	space metadata.Space
	log   *slog.Logger

	mu       sync.Mutex // protects writes of snapshot, and all fields below
	snapshot atomic.Pointer[Snapshot]
	ring     ring
	records  decoder
	// subscribers contains the subscribers, which are notified of changes that concern them.
	subscribers map[*subscriber]struct{}
	reports     map[string]storedReport // the key is the author's session
	reported    chan struct{}           // closed when the reports change
	// unevaluated rings when the reports must be evaluated.
	unevaluated sleep.Bell
	// hurried rings when the next changes must be applied without a delay.
	hurried sleep.Bell

	stop context.CancelFunc
	work sync.WaitGroup
	done chan struct{}
}

// NewView returns a view with the current members, which follows the store until Close. ctx limits only the initial
// load. The logger may be nil.
func NewView(ctx context.Context, store metadata.Store, space metadata.Space, logger *slog.Logger) (*View, error) {
	if logger == nil {
		logger = slog.New(slog.DiscardHandler)
	}
	v := &View{
		store: store, space: space, log: logger, done: make(chan struct{}), hurried: sleep.NewBell(),
		subscribers: make(map[*subscriber]struct{}),
		reports:     make(map[string]storedReport), reported: make(chan struct{}), unevaluated: sleep.NewBell(),
	}
	v.snapshot.Store(&Snapshot{generation: 1, changed: make(chan struct{}), advanced: make(chan struct{})})
	if err := v.Refresh(ctx); err != nil {
		return nil, err
	}
	v.evaluate()
	followCtx, stop := context.WithCancel(context.WithoutCancel(ctx))
	v.stop = stop
	v.work.Go(func() { v.keepEvaluating(followCtx) })
	v.work.Go(func() {
		defer close(v.done)
		metadata.FollowAfter(followCtx, store, space.Members(), v.Revision(), follower{v, followCtx}, logger)
	})
	return v, nil
}

// Close stops following the store. The view keeps its last contents.
func (v *View) Close() {
	v.stop()
	v.work.Wait()
}

// Snapshot returns the current snapshot.
func (v *View) Snapshot() *Snapshot { return v.snapshot.Load() }

// Get returns a copy of the member with this session, and whether it exists.
func (v *View) Get(session string) (Member, bool) { return v.Snapshot().Get(session) }

// Find returns the member with this session, or nil. See Snapshot.Find.
func (v *View) Find(session string) *Member { return v.Snapshot().Find(session) }

// Revision returns the revision of the store up to which the view is complete.
func (v *View) Revision() int64 { return v.Snapshot().revision }

// Generation returns the number of changes of the members that the view has seen.
func (v *View) Generation() uint64 { return v.Snapshot().generation }

// Changed returns a channel that is closed at the next change of the members. Call Changed before reading the view, so
// that no change is missed.
func (v *View) Changed() <-chan struct{} { return v.Snapshot().changed }

// Wait returns the first snapshot that meets the condition, starting with the current one. It returns an error if ctx
// or the view ends first. It checks the condition after each change of the members or of the revision.
func (v *View) Wait(ctx context.Context, condition func(*Snapshot) bool) (*Snapshot, error) {
	for {
		snap := v.Snapshot()
		if condition(snap) {
			return snap, nil
		}
		select {
		case <-snap.advanced:
		case <-v.done:
			return nil, errors.New("member: the view was closed")
		case <-ctx.Done():
			return nil, fmt.Errorf("member: waiting for a change of the members: %w", ended.Why(ctx))
		}
	}
}

// syncTimeout is the time after which Sync stops waiting for the watch, and lists the members.
const syncTimeout = time.Second

// Sync returns a snapshot that is complete up to revision. If a member has changed at that revision, the watch soon
// delivers the change, and Sync waits for it. If the watch delivers nothing, Sync lists the members.
func (v *View) Sync(ctx context.Context, revision int64) (*Snapshot, error) {
	reached := func(s *Snapshot) bool { return s.revision >= revision }
	if snap := v.Snapshot(); reached(snap) {
		return snap, nil
	}
	v.hurried.Ring()
	waiting, cancel := context.WithTimeout(ctx, syncTimeout)
	snap, err := v.Wait(waiting, reached)
	cancel()
	if err == nil {
		return snap, nil
	}
	if err := v.Refresh(ctx); err != nil {
		return nil, err
	}
	snap = v.Snapshot()
	if !reached(snap) {
		return nil, fmt.Errorf("member: the metadata store is at revision %d and does not know revision %d: was it "+
			"restored from a backup while nodes ran?", snap.revision, revision)
	}
	return snap, nil
}

// Refresh lists the members. When it returns nil, the view contains at least all changes from before the call.
func (v *View) Refresh(ctx context.Context) error {
	listed, err := v.store.List(ctx, v.space.Members())
	if err != nil {
		return fmt.Errorf("member: cannot list the members: %w", err)
	}
	v.reset(listed)
	return nil
}

// The cost of each change of the members grows with their number, on each node. So after a change, a view waits before
// it applies the next changes, and then applies them together. It waits for lagPerMember times the number of members,
// and for at most maxLag. Small clusters do not wait.
const (
	lagPerMember = 100 * time.Microsecond
	minLag       = time.Millisecond
	maxLag       = 100 * time.Millisecond
)

// Lag returns the maximum time by which the views of this cluster delay a change, at its current size. A node that
// waits for another node's reaction to a change must add Lag to its timeout.
func (v *View) Lag() time.Duration {
	lag := min(lagPerMember*time.Duration(v.Snapshot().Len()), maxLag)
	if lag < minLag {
		return 0
	}
	return lag
}

// follower updates the view with the events of metadata.Follow. ctx ends with the view.
type follower struct {
	v   *View
	ctx context.Context
}

func (f follower) Reset(snap metadata.Snapshot) { f.v.reset(snap) }

func (f follower) Apply(b metadata.Batch) {
	f.v.apply(b)
	if lag := f.v.Lag(); lag > 0 {
		f.v.hurried.Sleep(f.ctx, lag)
	}
}

// reset replaces the members, unless the view is newer than the list. Refresh and the follower may list concurrently.
func (v *View) reset(listed metadata.Snapshot) {
	v.mu.Lock()
	defer v.mu.Unlock()
	old := v.snapshot.Load()
	if listed.Revision < old.revision {
		return
	}
	d := draft{Snapshot: *old}
	d.revision = listed.Revision
	d.version = clusterVersion{}
	reports := v.reports
	v.reports = make(map[string]storedReport)
	// The oldest members come first, because members are kept in this order.
	slices.SortFunc(listed.Entries, func(a, b metadata.Entry) int { return cmp.Compare(a.Created, b.Created) })
	present := make(map[string]bool, old.Len())
	for _, e := range listed.Entries {
		if e.Key == v.space.ClusterVersion() {
			d.version = decodeVersion(e)
			continue
		}
		if v.putReport(e, false) {
			continue
		}
		if session := v.put(&d, e); old.Len() > 0 {
			present[session] = true
		}
	}
	for m := range old.members.all() {
		if !present[m.Session] {
			d.remove(m.Session)
		}
	}
	v.publish(old, &d)
	if !maps.EqualFunc(v.reports, reports, func(a, b storedReport) bool { return a.modified == b.modified }) {
		v.reportsChanged()
	} else if len(d.changes) > 0 {
		v.evaluateLater()
	}
}

// apply applies a batch. It skips events that are older than the view.
func (v *View) apply(b metadata.Batch) {
	v.mu.Lock()
	defer v.mu.Unlock()
	old := v.snapshot.Load()
	if b.Revision <= old.revision {
		return
	}
	d := draft{Snapshot: *old}
	d.revision = b.Revision
	reported := false
	for _, ev := range b.Events {
		if ev.Entry.Modified <= old.revision {
			continue
		}
		if ev.Entry.Key == v.space.ClusterVersion() {
			d.version = clusterVersion{}
			if !ev.Deleted {
				d.version = decodeVersion(ev.Entry)
			}
		} else if v.putReport(ev.Entry, ev.Deleted) {
			reported = true
		} else if !ev.Deleted {
			v.put(&d, ev.Entry)
		} else if session, ok := v.space.ParseMember(ev.Entry.Key); ok {
			d.remove(session)
		}
	}
	v.publish(old, &d)
	if reported {
		v.reportsChanged()
	} else if len(d.changes) > 0 {
		v.evaluateLater()
	}
}

// put adds the member of an entry to a draft, and returns its session. If the record cannot be decoded, or if the node
// cannot work with this one, put adds a ClientOnly member. The session is still alive, so it may call, and its shards are
// not orphans. If the draft already has the record, put does not decode it again.
func (v *View) put(d *draft, e metadata.Entry) string {
	session, ok := v.space.ParseMember(e.Key)
	if !ok {
		v.log.Error("ignoring an invalid key among the member records", "key", e.Key)
		return ""
	}
	known := d.members.get(session)
	if known != nil && known.Modified == e.Modified {
		return session
	}
	m, err := v.records.decode(session, e)
	if err == nil {
		err = m.CheckProtocol()
	}
	if err != nil {
		v.log.Error("a member cannot host actors for this node, and counts as ClientOnly", "error", err)
		m = &Member{Session: session, Name: m.Name, Protocol: m.Protocol, ClientOnly: true,
			Created: e.Created, Modified: e.Modified, Lease: e.Lease}
	}
	m.Unreachable = d.unreachable[session]
	d.set(change{known, m})
	return session
}

// publish replaces the snapshot old with a draft. The caller holds v.mu.
func (v *View) publish(old *Snapshot, d *draft) {
	invariant.Held(&v.mu)

	next := d.Snapshot
	next.advanced = make(chan struct{})
	if len(d.changes) > 0 {
		next.ages = old.ages.after(d.changes, &next.members)
		next.generation++
		next.changed = make(chan struct{})
		v.ring.change(d.changes, &next.members)
	}
	v.snapshot.Store(&next)
	close(old.advanced)
	if len(d.changes) > 0 {
		close(old.changed)
		v.notify(d.changes)
	}
}
