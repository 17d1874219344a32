// Package clustertime provides a time that is the same on all nodes of a cluster. Stored times, such as the due time of a
// timer, are times of this clock.
//
// A wall clock can be wrong, and it jumps when it is corrected. So the nodes use wall clocks only if there is no other
// source: at the first start of a cluster, and after all nodes and their machines were off. After that, each node
// measures the time that passes, and a record in the metadata store synchronizes the nodes.
package clustertime

import (
	"context"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/cluster/onekey"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/nanos"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/metadata"
)

const (
	// Interval is the age at which a node writes the record again.
	Interval = 10 * time.Second
	// gatherJoins is the minimum age of the record when it is written for new members. Often many members join
	// together.
	gatherJoins = 250 * time.Millisecond
	// checkInterval is how often a node checks whether the time has jumped.
	checkInterval = time.Second
	// writeTimeout limits one write of the record. The next attempt follows after checkInterval at the earliest.
	writeTimeout = 5 * time.Second
	// minJump is the minimum change of the time at once for which Config.Jumped is called.
	minJump = 50 * time.Millisecond
	// maxClockError is the maximum difference between two wall clocks that are considered equal.
	maxClockError = time.Minute
)

// Config contains the parameters of Start.
type Config struct {
	Store metadata.Store
	Space metadata.Space
	// View contains the members of the cluster. Session is the session of this node and must be in View.
	View    *member.View
	Session *member.Session
	// Machine is the clock of this machine.
	Machine member.Clock
	// Jumped is called after the cluster's time has advanced by more than Go's timers have measured. Timers that were
	// set before are now late. Jumped must not block.
	Jumped func()
	Logger *slog.Logger
}

// Clock provides the cluster's time on one node. The time never goes back while the node runs. Its methods are safe for
// concurrent use.
type Clock struct {
	cfg  Config
	stop context.CancelFunc
	work sync.WaitGroup
	// advanced wakes keep after a record has advanced the time.
	advanced sleep.Bell
	// isOldest is true if this node was the oldest keeper at the last check. See rank.
	isOldest atomic.Bool

	// bootID identifies the current boot of this machine.
	bootID string

	mu      sync.Mutex
	machine stopwatch
	// offset is the cluster's time at which machine read 0.
	offset time.Duration
	// maxOffset bounds the offsets of the other nodes, and latest is the previous result of Latest. See lag.go.
	maxOffset time.Duration
	latest    int64
	// corrected is the sum of the steps by which records have corrected the time, since the first record.
	corrected time.Duration
	// record is the latest known record. Its revision is 0 if the record does not exist in the store. The field seen is
	// the reading of machine when the record became known.
	record   *statev1.ClusterTime
	revision int64
	seen     time.Duration
	// missed is the age that the first record had when this node read it. It is 0 if this machine cannot tell.
	missed time.Duration
	// confirmed is true if another node has confirmed the time, or if no other node knew it. Until then, the time may
	// be behind.
	confirmed bool
}

// Start reads the cluster's time and keeps it up to date until Close is called. ctx limits only Start itself. Start
// returns an error if the metadata store does not respond.
func Start(ctx context.Context, cfg Config) (_ *Clock, err error) {
	c := &Clock{cfg: cfg, advanced: sleep.NewBell(), machine: newStopwatch(cfg.Machine),
		bootID: cfg.Machine.BootID()}
	for done := false; !done; {
		err = c.read(ctx)
		if err != nil {
			return nil, err
		}
		done, err = c.writeIfDue(ctx)
		if err != nil {
			return nil, fmt.Errorf("clustertime: cannot write the cluster's time: %w", err)
		}
	}
	ctx, c.stop = context.WithCancel(context.WithoutCancel(ctx))
	record := onekey.Follower{Key: cfg.Space.Time(), Observe: func(e metadata.Entry, _ int64) { c.receive(e) }}
	c.work.Go(func() { metadata.Follow(ctx, cfg.Store, cfg.Space.Time(), record, cfg.Logger) })
	c.work.Go(func() { c.keep(ctx) })
	return c, nil
}

// Close stops the synchronization with other nodes and waits until it has stopped. Now still works afterwards.
func (c *Clock) Close() {
	c.stop()
	c.work.Wait()
}

// Now returns the cluster's time in Unix nanoseconds. Parts of it may have been measured with a wall clock. Use Now if
// an action must not be late.
func (c *Clock) Now() int64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.now()
}

// NowAndCorrected returns Now, and the sum of all corrections on this node. A node is behind by the delay with which it gets the record,
// and steps forward when a record comes sooner. No time passes in such a step, so subtract the corrections from a duration that must not
// be too long. The time that AdvanceTo skips is no correction.
func (c *Clock) NowAndCorrected() (now int64, corrected time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.now(), c.corrected
}

// Until returns the duration until the cluster's time reaches at, in Unix nanoseconds. Go timers with this duration
// must be set again after Config.Jumped was called.
func (c *Clock) Until(at int64) time.Duration {
	return time.Duration(nanos.Add(at, -time.Duration(c.Now())))
}

// Elapsed returns the time that has certainly passed since a fixed point, in nanoseconds. Wall clocks do not affect it.
// Use Elapsed for data that must not be deleted too early, and compare the stored value with Since.
func (c *Clock) Elapsed() int64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.now() - c.record.GetIdleNanos()
}

// Since returns how much time has certainly passed since Elapsed returned the value stored, on any node. The result is
// too small if the metadata store has lost the cluster's time in between.
func (c *Clock) Since(stored int64) time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	return time.Duration(c.now() - c.record.GetIdleNanos() - max(stored, c.record.GetBeganNanos()))
}

// now is like Now. The caller holds c.mu.
func (c *Clock) now() int64 {
	invariant.Held(&c.mu)
	return int64(c.offset + c.machine.read())
}

// keep writes the record whenever this node has to do it, and calls Jumped.
func (c *Clock) keep(ctx context.Context) {
	ticker := time.NewTicker(checkInterval)
	defer ticker.Stop()
	ahead := c.aheadOfTimers()
	// If a member joins, only the oldest keeper has to write the record.
	changed, cancel := c.cfg.View.Subscribe(func(before, after *member.Member) bool {
		return after == nil || (before == nil && c.isOldest.Load())
	})
	defer cancel()
	for {
		if _, err := c.writeIfDue(ctx); err != nil && ctx.Err() == nil {
			c.cfg.Logger.Debug("the cluster's time was not written; retrying", "error", err)
		}
		if now := c.aheadOfTimers(); now-ahead > minJump {
			ahead = now
			c.cfg.Jumped()
		}
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		case <-changed:
		case <-c.advanced:
		}
	}
}

// aheadOfTimers returns the difference between the cluster's time and the clock that Go's timers use. It changes only
// when the time jumps.
func (c *Clock) aheadOfTimers() time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.offset + c.machine.slept
}

// writeIfDue writes the record if this node has to do it now. The result done is false if another node has written a
// record at the same time.
func (c *Clock) writeIfDue(ctx context.Context) (done bool, err error) {
	c.mu.Lock()
	next := c.next()
	revision := c.revision
	c.mu.Unlock()
	if next == nil {
		return true, nil
	}
	return c.write(ctx, next, revision)
}

// write writes the record, if its revision in the store is still the given one. The result done is false if not.
func (c *Clock) write(ctx context.Context, next *statev1.ClusterTime, revision int64) (done bool, err error) {
	next.BootId, next.BootNanos = c.bootID, int64(c.cfg.Machine.Boot())
	value, err := proto.Marshal(next)
	if err != nil {
		return false, err
	}
	ctx, cancel := context.WithTimeout(ctx, writeTimeout)
	defer cancel()
	key := c.cfg.Space.Time()
	unchanged := metadata.Unchanged(key, metadata.Entry{Modified: revision}, revision != 0)
	r, err := c.cfg.Store.Commit(ctx, metadata.Txn{If: []metadata.Cond{unchanged},
		Then: []metadata.Op{metadata.Put(key, value, 0)}})
	if err != nil || !r.Applied {
		return false, err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.confirmed = true
	c.accept(next, r.Revision)
	return true, nil
}

// read reads the record from the store, and applies it.
func (c *Clock) read(ctx context.Context) error {
	e, found, err := c.cfg.Store.Get(ctx, c.cfg.Space.Time())
	if err != nil {
		return fmt.Errorf("clustertime: cannot read the cluster's time: %w", err)
	}
	if !found {
		e = metadata.Entry{}
	}
	c.receive(e)
	return nil
}

// receive applies a record that a node has written. If the entry is zero, the store has no record, and a node will write
// it again.
func (c *Clock) receive(e metadata.Entry) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if e.Key == "" {
		c.revision = 0
		return
	}
	record := new(statev1.ClusterTime)
	err := proto.Unmarshal(e.Value, record)
	if err != nil {
		c.cfg.Logger.Error("the record of the cluster's time is damaged; a node will write it again", "error", err)
		record = c.record
	}
	// Only nodes with a confirmed time change an existing record. After a loss, the store gives the same record a new revision.
	c.confirmed = c.confirmed || (c.record != nil && c.revision != e.Modified && (err != nil || !proto.Equal(record, c.record)))
	if c.accept(record, e.Modified) {
		c.advanced.Ring()
	}
}

// accept makes a record the current one, and advances the time to it. The time never goes back, because the time in the
// record was correct when the record was written. The caller holds c.mu.
func (c *Clock) accept(record *statev1.ClusterTime, revision int64) (jumped bool) {
	invariant.Held(&c.mu)

	if c.revision == revision && c.record != nil {
		return false
	}
	age, _ := c.age(record)
	seen := c.machine.read()
	step := max(0, time.Duration(record.GetNowNanos())+age-seen-c.offset)
	switch {
	case c.record == nil:
		c.missed = age
	case record.GetSkippedNanos() == c.record.GetSkippedNanos():
		c.corrected += step
	}

	c.record, c.revision, c.seen = record, revision, seen
	c.offset += step
	return step > minJump
}

// age returns how long ago a record was written. That is known only if it was written on this machine and since its
// last boot.
func (c *Clock) age(record *statev1.ClusterTime) (time.Duration, bool) {
	if c.bootID == "" || record.GetBootId() != c.bootID {
		return 0, false
	}
	age := c.cfg.Machine.Boot() - time.Duration(record.GetBootNanos())
	return max(age, 0), age >= 0
}
