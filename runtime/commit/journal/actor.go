package journal

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/state"
)

const (
	// maxTurns limits how many turns share a commit, and maxPrepared how many of one actor a transaction has.
	maxTurns, maxPrepared = 256, 64
	// maxCheckpoints is maxTurns for a commit with statements, because each of its turns keeps a copy of the state.
	maxCheckpoints = 64
	// rowOverhead and replyOverhead are estimates of the bytes that a row, or a reply in a row of several replies,
	// takes besides its payload.
	rowOverhead, replyOverhead = 1 << 11, 16
	// maxIndexBytes is more than the key and all index entries take in a commit: in the record, as new rows, and as deleted ones.
	maxIndexBytes = 3 * MaxIndexEntries * rowOverhead
)

// Actor is the durable part of one activation under one fence. Its methods must not be called concurrently. On a node, the lock of the
// actor's commit group ensures that, and the methods assert it, see GuardWith. Only those that use nothing but the actor's identity need
// no lock: Number, Fits, IsForgotten, OwnerOfReply, Failure, and the reads of stored rows.
//
// The struct is small, because a node can have millions of idle actors. See idle.go for the parts that they do not have.
type Actor struct {
	audit invariant.Value[*audit]

	shard   *Shard
	key     string
	version uint64
	state   []byte
	// loaded is the ID of the commit that had written the record before it was loaded.
	loaded [commitIDBytes]byte
	// used is the stored time of the latest use, see lifetime.
	used int64
	// birth is the stored one, see Birth. position changes with each turn, see Position.
	birth, position uint32
	// storedAgenda is the summary of items in the store.
	storedAgenda state.Agenda
	// callers has the answered calls of sessions. Its exported methods, and those of extras, are methods of Actor.
	callers
	*extras
	*draft
	// number is unique, see Number.
	number uint64
}

// Shard has what the actors of one shard have in common under one fence. It must not change after the first Load.
type Shard struct {
	Journal *Journal
	ID      state.Shard
	Fence   state.Fence
	// Index returns the entries that the commits of an actor keep up to date. It may be nil.
	Index Index
	// TTL is the time without use after which an actor is to be deleted, or 0 for never.
	TTL time.Duration
	// KeepsPast is how long records of ended processes are kept.
	KeepsPast time.Duration
	// LatestWake returns when the jobs of an actor need it in memory, in Unix nanoseconds, or 0. It may be nil.
	LatestWake func(*Actor) int64
	// ClusterVersion returns the version whose formats commits may have. It must not block. nil stands for protocol.Own.
	ClusterVersion func() protocol.Version

	hasData atomic.Bool
}

// ClusterVersion returns the version for InFormatOf.
func (a *Actor) ClusterVersion() protocol.Version {
	if a.shard.ClusterVersion == nil {
		return protocol.Own
	}
	return a.shard.ClusterVersion()
}

// HasData reports whether Load has found a stored actor, or an actor has encoded a commit.
func (s *Shard) HasData() bool { return s.hasData.Load() }

func (s *Shard) noteData() {
	if !s.hasData.Load() { // actors on all cores read this memory
		s.hasData.Store(true)
	}
}

// Load is Shard.Load for a single actor without a ttl.
func (j *Journal) Load(ctx context.Context, id state.Actor, fence state.Fence, index Index) (*Actor, error) {
	return (&Shard{Journal: j, ID: id.Shard, Fence: fence, Index: index}).Load(ctx, id.Key)
}

// Load reads the durable part of an actor. It returns a *state.FencedError if another owner has the shard. Load never writes.
func (s *Shard) Load(ctx context.Context, key string) (*Actor, error) {
	return s.load(WithFirstRows(ctx), key, false)
}

// LoadWithFirstTimers is Load for a reader that does not list the timers.
func (s *Shard) LoadWithFirstTimers(ctx context.Context, key string) (*Actor, error) {
	return s.load(withFirstTimers(ctx), key, false)
}

// load is Load with a context that limits the rows. The owner of the actor reads more on demand than other readers.
func (s *Shard) load(ctx context.Context, key string, isOwner bool) (*Actor, error) {
	j := s.Journal
	id := state.Actor{Shard: s.ID, Key: key}
	fence := s.Fence
	var snapshot state.Snapshot
	err := j.read(ctx, s.ID, func(ctx context.Context) (err error) {
		snapshot, err = j.store.Load(ctx, id, fence)
		return err
	})
	if err != nil {
		return nil, err
	}
	if snapshot.Version > 0 {
		s.noteData()
	}

	a := &Actor{shard: s, key: key, version: snapshot.Version, extras: &j.noExtras, number: j.serial.Add(1)}
	a.beginAudit(fence)
	record := new(statev1.ActorRecord)
	if err := proto.Unmarshal(snapshot.Record, record); err != nil {
		return nil, a.corrupt("record", err)
	}
	if !isOwner {
		record.Logs = nil
	}
	if !slices.Contains(state.FirstRowsFrom(ctx).Prefixes, timerRow) {
		record.Timers = nil
	}
	a.state = stateOf(record, snapshot.Rows)
	a.used = record.GetUsed()
	a.birth = record.GetBirth()
	copy(a.loaded[:], record.GetCommitId())
	a.setApart(record.GetApart())
	if err := a.callers.loadRecorded(record); err != nil {
		return nil, a.corrupt("record", err)
	}

	for _, row := range snapshot.Rows {
		if err := a.loadRow(row); err != nil {
			return nil, err
		}
	}
	if err := a.loadArchive(ctx, record, snapshot.Rows); err != nil {
		return nil, err
	}
	if err := a.loadTimers(ctx, record.GetTimers(), rowsWith(snapshot.Rows, timerRow)); err != nil {
		return nil, err
	}
	if err := a.loadPacks(snapshot.Rows); err != nil {
		return nil, err
	}
	a.openKeys(record.GetKeySweep())
	headers, err := collection.HeadersIn(snapshot.Rows, record.GetLastNumbers())
	if err != nil {
		return nil, a.corrupt("collections", err)
	}
	if headers != nil {
		a.openCollections(headers)
	}

	// Note what the store has in the agenda and in the indexes, so that the next commit writes only differences.
	if a.version > 0 {
		a.storedAgenda = a.ownAgenda(a.state, a.used)
	}
	a.doubtAgenda()
	if j.lacksSweep(record, snapshot.Rows) {
		a.ReplaceAgenda()
	}
	a.openWith(indexed{stored: state.DecodeIndex(record.GetIndex())})
	a.index.noteUnclaimed(a.state)
	a.shrink()
	return a, nil
}

// id returns the name of the actor in the store.
func (a *Actor) id() state.Actor { return state.Actor{Shard: a.shard.ID, Key: a.key} }

// loadRow reads a stored row besides the record.
func (a *Actor) loadRow(row state.Row) error {
	isReadElsewhere := row.Name == StateRow || strings.HasPrefix(row.Name, collection.HeaderRow) || isInArchive(row.Name)
	if isReadElsewhere || isPack(row.Name) {
		return nil
	}
	if session, ok := strings.CutPrefix(row.Name, callerRow); ok && !isTurnsRow(row.Name) {
		if err := a.callers.load(session, row.Value, false); err != nil {
			return a.corrupt("row "+row.Name, err)
		}
		return nil
	}
	if name, ok := strings.CutPrefix(row.Name, keyRow); ok {
		stored := new(statev1.KeyRow)
		if err := proto.Unmarshal(row.Value, stored); err != nil {
			return a.corrupt("row "+row.Name, err)
		}
		a.own().keys.remember(name, stored)
		return nil
	}
	known, err := a.own().items.load(row)
	switch {
	case err != nil:
		return a.corrupt(fmt.Sprintf("row %q", row.Name), err)
	case known:
		return nil
	}
	// This release knows the rows of all earlier ones.
	prefix, _, _ := strings.Cut(row.Name, "/")
	return a.corrupt(fmt.Sprintf("row %.32q", prefix+"/"), errNewer)
}

// corrupt returns the error for a part of the stored data that cannot be read.
func (a *Actor) corrupt(what string, err error) error {
	return fmt.Errorf("%w: the %s of an actor in %s cannot be read: %w", ErrCorrupt, what, a.shard.ID, err)
}

// Remembered returns the number of answered calls whose replies are stored. See also HasUnreadKeys.
func (a *Actor) Remembered() int {
	a.assertLocked()
	n := len(a.keys.rows)
	for i := range a.callers.sessions {
		n += a.callers.sessions[i].Len()
	}
	return n
}

// State returns the encoded state of the last commit, or nil if there is none. The caller must not modify it.
func (a *Actor) State() []byte {
	a.assertLocked()
	return bare(a.state)
}

// IsIndexed reports whether the store has exactly the index entries for the stored state. For a kind with a ttl, it
// must also have the time of the latest use. If the kind has got a new index or a ttl, the next commit adds what is
// missing.
func (a *Actor) IsIndexed() bool {
	a.assertLocked()
	if a.shard.TTL > 0 && a.used == 0 && a.version > 0 {
		return false
	}
	return a.draft == nil || a.index.follows(a.state)
}

// Look returns the verdict about a call, and its reply if it is known. Before that it forgets all calls below the
// watermark that are not open. The verdict about an idempotency key may be Unread.
func (a *Actor) Look(call guarantee.CallID, method string, watermark uint64, open ...uint64) (*statev1.Reply,
	guarantee.Verdict) {
	a.assertLocked()
	if call.Key != "" {
		return a.lookKey(keyName(method, call.Key))
	}
	w := a.window(call.Session)
	w.Advance(watermark, open...)
	encoded, verdict := w.Look(call.Sequence)
	if verdict != guarantee.Known {
		return nil, verdict
	}
	return decodeReply(encoded), verdict
}

// CheckSize returns nil if the turn fits into a commit, and the commit with Write.With into a store transaction. Otherwise it
// returns an *Error with the outcome NotCommitted, which wraps state.ErrTooLarge or a *state.PartitionError. Call CheckSize
// before Stage, because a turn that does not fit makes all turns of its commit fail.
func (a *Actor) CheckSize(t Write) error {
	a.assertLocked()
	a.open()
	a.resolve(&t)
	limit := maxCommit(a.shard.Journal.store.Limits(), t.UseReserve)
	if len(t.With)+len(t.Others) == 0 {
		if s := a.size(new(stage), t); s.Bytes+maxIndexBytes <= min(limit, MaxTurn) && (t.Rows == nil || a.Fits(s)) {
			return nil // the estimate is never too low, and costs less
		}
	}

	record := proto.Size(a.record(make([]byte, commitIDBytes), t.state, a.life(t.state).usedAt()))
	c := state.Commit{Actor: a.id(), Agenda: new(state.Agenda)}
	c.PutIndex, c.DeleteIndex = a.index.changes(t.state)
	size := c.Size() + record
	for _, change := range t.Changes {
		size += change.Size()
	}
	others := 0
	switch {
	case t.Reply == nil:
	case t.Call.Key != "":
		size += len(keyRow) + len(keyName(t.Method, t.Call.Key)) + proto.Size(&statev1.KeyRow{Reply: t.Reply,
			Expires: maxExpires})
	default:
		others = a.replyBytes(t.Call.Session, []callOf{{t.Call.Session, t.Call.Sequence}})
		size += len(callerRow) + len(t.Call.Session) + len(a.callerRow(t.Call.Session)) +
			proto.Size(&statev1.CallerRow{Replies: []*statev1.Reply{t.Reply}})
	}
	if size > limit || record > MaxTurn {
		return withHeaders(tooLarge(size, limit, size-others <= limit && record <= MaxTurn), t.Changes)
	}
	if len(t.With)+len(t.Others) == 0 && t.Rows == nil {
		return nil
	}

	// The turn fits into its own commit. Now check the whole transaction of the store.
	if t.clears {
		c.DeletePrefixes = clearedRows()
	}
	rows := len(t.Changes) + c.RowCount() + 1 + a.stateRows(t.state) // one more for the reply
	size += birthBytes + a.lastNumbersBytes(t) + a.sweepBytes(t) + a.summaryBytes(t) + a.recordedBytes()
	own := Size{Commits: 1, Rows: rows, Bytes: size}.Plus(sizeOfRows(t.Rows)).Plus(a.sizeOfRepacking(&t))
	return withHeaders(checkTogether(a.shard.Journal.store.Limits(), a.id(), own, slices.Concat(t.With, t.Others)), t.Changes)
}

// Position returns a number that changes whenever the actor gets another turn. Prepared turns count when they are
// adopted or stored.
func (a *Actor) Position() uint64 {
	a.assertLocked()
	return uint64(a.position)
}

// Number returns a number that no other Actor of the journal has.
func (a *Actor) Number() uint64 { return a.number }

// Fits reports whether one store transaction can contain this much.
func (a *Actor) Fits(total Size) bool { return total.Fits(a.shard.Journal.store.Limits()) }

// Size estimates how much a turn adds to the next commit.
func (a *Actor) Size(t Write) Size {
	a.assertLocked()
	a.open()
	a.resolve(&t)
	return a.size(&a.staged, t)
}

// HasRoom reports whether the next commit has room for this much. The first turn always has.
func (a *Actor) HasRoom(more Size) bool {
	a.assertLocked()
	a.open()
	s := &a.staged
	limits := a.shard.Journal.store.Limits()
	next := s.size.Plus(more)
	if next.statements > 0 && next.Turns > maxCheckpoints && s.size.Turns > 0 {
		return false
	}
	return s.size.Turns == 0 || (next.Turns <= maxTurns && next.own <= maxShared(limits) && next.Fits(limits))
}

// size estimates how much a turn adds to a stage.
func (a *Actor) size(s *stage, t Write) Size {
	if t.IsWriteBehind && s.size.Turns > 0 {
		return a.coalescedSize(s, t)
	}

	size := Size{Turns: 1, Commits: len(t.Reads), Rows: len(t.Changes) + a.indexRows(t.state) - s.indexRows}
	size.Rows += max(a.stateRows(t.state)-s.stateRows, 0)
	if s.size.Turns == 0 {
		size.Commits++
		size.Rows++ // for the agenda
	}
	size.addStatements(t.Statements, 1)

	size.own = len(t.state) - len(s.state)
	if t.Reply != nil {
		size.own += proto.Size(t.Reply) + rowOverhead
		if s.adds(t) {
			size.Rows++
			if t.Call.Key == "" {
				for r := range a.window(t.Call.Session).Answers {
					size.own += len(r) + replyOverhead
				}
			}
		}
	}
	if len(t.Changes) > 0 {
		size.own += rowOverhead // for the agenda
	}
	for _, c := range t.Changes {
		size.own += c.Size()
	}
	for _, key := range t.importedKeys() {
		size.Rows++
		size.own += key.Size()
	}
	if t.replaces {
		size.Rows += len(replacedRows())
	}
	if t.Sweep != nil {
		size.Rows += len(t.Sweep.rows)
		size.own += t.Sweep.bytes
	}

	size.Bytes = size.own + birthBytes + a.sweepBytes(t)
	if len(a.packs) > 0 {
		size = size.Plus(a.sizeOfRepacking(&t))
	}
	if a.collections != nil {
		size = size.Plus(sizeOfRows(t.Rows))
		size.Bytes += a.lastNumbersBytes(t)
	}
	size.Bytes += max(a.summaryBytes(t)-s.summaryBytes, 0)
	if s.size.Turns == 0 {
		size.Bytes += a.recordedBytes()
	}

	if len(t.Others) > 0 {
		size = size.Plus(sizeOf(t.Others, 1))
		size.Awaited = 1
	}
	if t.With != nil { // it replaces the other one
		size = size.Plus(sizeOf(t.With, 1)).Plus(sizeOf(s.with, -1))
	}
	return size
}

// indexRows returns the number of index entries that change with a state.
func (a *Actor) indexRows(encoded []byte) int {
	put, remove := a.index.changes(encoded)
	return len(put) + len(remove)
}

// add adds a turn of this size to a stage.
func (a *Actor) add(s *stage, t Write, size Size) {
	s.birth = a.birthAfter(s, t)
	s.size = s.size.Plus(size)
	s.indexRows = a.indexRows(t.state)
	s.stateRows = max(s.stateRows, a.stateRows(t.state))
	s.summaryBytes = max(s.summaryBytes, a.summaryBytes(t))
	s.limit = max(s.limit, maxCommit(a.shard.Journal.store.Limits(), t.UseReserve))

	s.state = t.state
	s.isUse = s.isUse || t.Cause.rule().renewsTTL
	if t.With != nil {
		s.with = t.With
	}
	s.others = append(s.others, t.Others...)
	s.reads = append(s.reads, t.Reads...)
	s.statements = append(s.statements, t.Statements...)
	s.alone = s.alone || t.Alone
	s.unpacks = s.unpacks || t.Unpacks
	s.repacking = nil
	if t.Rows != nil {
		s.rows = append(s.rows, t.Rows)
	}
	if t.Sweep != nil {
		a.addSweep(s, t.Sweep)
	}
	a.addImport(s, &t)

	archived := a.archived
	if t.clears {
		s.clearedEnds.add(a.ends.first)
		s.clearedEnds.add(a.ends.last)
		s.clearedTimers = cmp.Or(s.clearedTimers, a.unread)
		a.own().items.clear()
		s.clear()
	}
	switch {
	case t.Reply == nil:
	case t.Call.Key != "":
		a.addKey(s, keyName(t.Method, t.Call.Key), t.Reply)
	default:
		w := a.window(t.Call.Session)
		w.Advance(t.Watermark, t.Open...)
		encoded, err := proto.Marshal(t.Reply)
		s.err = cmp.Or(s.err, err)
		w.Remember(t.Call.Sequence, encoded)
		s.callers = appendNew(s.callers, t.Call.Session)
		if t.outgrows {
			s.outgrown = appendNew(s.outgrown, t.Call.Session)
		}
		s.calls = append(s.calls, callOf{t.Call.Session, t.Call.Sequence})
	}

	for _, c := range t.Changes {
		a.assertTimerIsRead(c)
		s.change(c, a.own().items.isNew(c))
		a.items.apply(c)
	}
	s.archived += a.archived - archived
}

// Waiting returns the number of turns that the next commit writes. It does not count the turns that Prepare has added.
func (a *Actor) Waiting() int {
	a.assertLocked()
	if a.draft == nil {
		return 0
	}
	return a.staged.size.Turns
}

// MustStoreUse reports whether a write without changes must be stored, because the stored time of the latest use is too old.
func (a *Actor) MustStoreUse(t Write) bool {
	a.assertLocked()
	a.resolve(&t)
	return t.Cause.rule().renewsTTL && a.shard.TTL > 0 && a.life(t.state).hasData && a.life(t.state).usedAt() != a.used
}

// Lifetime returns whether the actor is at the end of its lifetime. Call Flush before.
func (a *Actor) Lifetime() int {
	a.assertLocked()
	if _, isDue := a.PastSearch(a.shard.Journal.clock.Now()); isDue {
		return Outdated
	}
	if a.version == 0 || a.items.agenda() != (state.Agenda{}) || a.Headers().HaveGaps() {
		return Lives
	}
	if a.used == 0 || (len(a.state) == 0 && a.HasPast()) {
		return Lives
	}
	left, forever := a.life(a.state).left(a.used)
	switch {
	case forever || left > 0:
		return Lives
	case a.life(a.state).hasData:
		return Expired
	case a.Headers().Due() != 0, a.remembersUntil() >= a.shard.Journal.clock.Now(): // rows wait for their ttl, or runs count for a rate
		return Lives
	}
	a.discard(a.keys.expire(a.shard.Journal.clock)...)
	if a.keys.isPartial && isOver(a.shard.Journal.clock, a.keys.plan.firstExpiry) {
		a.keys.plan.due = sweepNow
		a.keys.mustSweep = true // Remove would delete any number of rows in one commit
	}
	if len(a.keys.rows) > 0 || a.keys.isPartial {
		return Lives
	}
	return Removable
}

// ClaimAll makes the next commit claim all values of the present state, also those that are older than their unique index.
func (a *Actor) ClaimAll() {
	a.assertLocked()
	if a.draft != nil && a.index.unclaimed != nil {
		a.index.unclaimed = nil
		a.index.latestOf = nil
	}
}

// Takes reports whether a commit with this state takes the value of a unique index. The store may refuse that.
func (a *Actor) Takes(encoded []byte) bool {
	a.assertLocked()
	a.open()
	put, _ := a.index.changes(encoded)
	return slices.ContainsFunc(put, state.IndexEntry.IsUnique)
}
