package logmeta

import (
	"context"
	"math/rand/v2"
	"sync"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/internal/contents"
)

const (
	// outage is the time without a successful read or append after which all leases start again with their whole TTL.
	outage = 1500 * time.Millisecond
	// listTime is the maximum time between the list of a reader and its watch.
	listTime = 10 * time.Second
	// maxSpread limits the random delay after which a node ends an expired lease. Otherwise all nodes would try at once.
	maxSpread = 200 * time.Millisecond
	// minLimit is the minimum size of the log before a node cleans it.
	minLimit = 8 << 20
	// recordOverhead is the assumed size of a record in the database without its content.
	recordOverhead = 1 << 10
	// copySize is the size of the entries in one record of copies.
	copySize = 256 << 10
)

// replica has the entries and leases that result from the records that this node has read. Only the call that has the
// turn changes it, with the lock held.
type replica struct {
	sync.Mutex
	contents *contents.Contents
	leases   map[metadata.LeaseID]*lease
	// position is the position of the last record that was applied.
	position int64
	// start is the position of the first record that was applied.
	start int64
	// pending is the ID of a record of this node, until the record is applied.
	pending uint64
	// contact is the time of the last successful read.
	contact time.Time
	// trying is the time when this node has tried to append a record, if there is no new record since then. Only the call
	// that has the turn uses it.
	trying time.Time
	// size is the size of the records since the last cleaning has started. limit is the size for the next one.
	size, limit int
	// cleaned is the position where the last cleaning has started. The records before it were probably deleted.
	cleaned int64
	// lost is the highest revision that this node knew when the log lost records, and lostAt is that time.
	lost   int64
	lostAt time.Time
	// resets counts how often this node has read the whole log again.
	resets int
}

// lease is a lease that has not ended.
type lease struct {
	ttl time.Duration
	// expires is the time when this node ends the lease, unless it is renewed.
	expires time.Time
}

func (l *lease) restart() { l.expires = time.Now().Add(l.ttl + rand.N(maxSpread)) }

// expired reports whether the lease was not renewed in time.
func (l *lease) expired() bool { return time.Now().After(l.expires) }

func newReplica() *replica {
	r := &replica{leases: make(map[metadata.LeaseID]*lease), limit: minLimit}
	r.contents = contents.New(r)
	return r
}

// revisionOf returns the revision of the record at a position. Without records, the revision is 1.
func revisionOf(position int64) int64 { return position + 1 }

// reset forgets everything, and ends the watches with an error. The next record to apply follows the given position. It
// is 0 if the log has lost records.
func (r *replica) reset(position int64, reason error) {
	r.Lock()
	defer r.Unlock()
	if position == 0 {
		r.lost, r.lostAt = max(r.lost, r.contents.Revision()), time.Now()
	}
	r.position, r.start, r.cleaned, r.size = position, position+1, position, 0
	r.resets++
	r.contents.Reset(revisionOf(position), reason)
	clear(r.leases)
}

// watch starts a watch. A reader may have listed entries just before the log lost them. So for some seconds after a loss,
// a watch from a revision that the node knew before ends with ErrCompacted, and its reader lists again.
func (r *replica) watch(ctx context.Context, prefix string, after int64) <-chan metadata.Batch {
	r.Lock()
	defer r.Unlock()
	if after <= r.lost && time.Since(r.lostAt) < listTime {
		after = 0
	}
	return r.contents.Watch(ctx, prefix, after)
}

// apply applies the next record, which is encoded in size bytes.
func (r *replica) apply(record *statev1.LogRecord, size int) {
	r.Lock()
	defer r.Unlock()
	r.position++
	if record.Id == r.pending {
		r.pending = 0
	}
	if !r.trying.IsZero() {
		r.restartAfter(r.trying)
		r.trying = time.Time{}
	}
	copies := record.Purpose == statev1.LogPurpose_LOG_PURPOSE_COPY
	r.applyLeases(record, copies)
	events := eventsOf(revisionOf(r.position), record.Changes)
	if copies {
		for _, e := range events {
			r.contents.Set(e.Entry)
		}
		events = nil
	}
	r.contents.Apply(revisionOf(r.position), events)
	if record.Purpose == statev1.LogPurpose_LOG_PURPOSE_COPYING {
		r.size, r.limit, r.cleaned = 0, max(minLimit, 2*r.entrySize()), r.position
	}
	r.size += size + recordOverhead
}

// applyLeases applies the part of a record about leases. A copy does not renew a lease.
func (r *replica) applyLeases(record *statev1.LogRecord, copies bool) {
	invariant.Held(&r.Mutex)

	for _, renewed := range record.Leases {
		id := metadata.LeaseID(renewed.Id)
		l := r.leases[id]
		if l == nil {
			l = &lease{ttl: time.Duration(renewed.TtlMillis) * time.Millisecond}
			r.leases[id] = l
		} else if copies {
			continue
		}
		l.restart()
	}
	for _, id := range record.Ended {
		delete(r.leases, metadata.LeaseID(id))
	}
}

// reached is called after each successful read.
func (r *replica) reached() {
	r.Lock()
	defer r.Unlock()
	r.restartAfter(r.contact)
	r.contact = time.Now()
}

// restartAfter restarts all leases if the database did not work since a time that is long ago. Their holders could not
// renew them either.
func (r *replica) restartAfter(since time.Time) {
	invariant.Held(&r.Mutex)

	if time.Since(since) > outage {
		for _, l := range r.leases {
			l.restart()
		}
	}
}

// entrySize returns the size of all entries.
func (r *replica) entrySize() (size int) {
	for e := range r.contents.From("") {
		size += len(e.Key) + len(e.Value)
	}
	return size
}

// copies returns a record with copies of the entries from a key on, and the last key in it. The last record has the
// leases and no entries.
func (r *replica) copies(key string) (record *statev1.LogRecord, last string) {
	record = &statev1.LogRecord{Purpose: statev1.LogPurpose_LOG_PURPOSE_COPY}
	size := 0
	for e := range r.contents.From(key) {
		size += len(e.Key) + len(e.Value)
		if size > copySize && last != "" {
			return record, last
		}
		record.Changes = append(record.Changes, changeOf(e))
		last = e.Key
	}
	if last != "" {
		return record, last
	}
	for id, l := range r.leases {
		record.Leases = append(record.Leases, &statev1.LogLease{Id: int64(id), TtlMillis: l.ttl.Milliseconds()})
	}
	return record, ""
}

// changesOf converts events for a record.
func changesOf(events []metadata.Event) []*statev1.LogChange {
	changes := make([]*statev1.LogChange, len(events))
	for i, e := range events {
		changes[i] = &statev1.LogChange{Key: []byte(e.Entry.Key)}
		if !e.Deleted {
			changes[i] = changeOf(e.Entry)
		}
	}
	return changes
}

func changeOf(e metadata.Entry) *statev1.LogChange {
	return &statev1.LogChange{
		Key: []byte(e.Key), Value: e.Value, Created: e.Created, Modified: e.Modified, Lease: int64(e.Lease),
	}
}

// eventsOf converts the changes of a record.
func eventsOf(revision int64, changes []*statev1.LogChange) []metadata.Event {
	events := make([]metadata.Event, len(changes))
	for i, c := range changes {
		events[i] = metadata.Event{Entry: metadata.Entry{Key: string(c.Key), Modified: revision}, Deleted: true}
		if c.Modified != 0 {
			events[i] = metadata.Event{Entry: metadata.Entry{
				Key: string(c.Key), Value: c.Value, Created: c.Created, Modified: c.Modified, Lease: metadata.LeaseID(c.Lease),
			}}
		}
	}
	return events
}
