package journal

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/state"
)

// maxObsolete limits how many rows of ended sessions and expired keys one commit deletes.
const maxObsolete = 16

// beginFlush returns the commit of the added turns, and its ID. It changes the actor as if the commit was stored. The
// transaction has room for left more. Without turns, the commit only checks the actor, and has no ID.
func (a *Actor) beginFlush(left Size) (state.Commit, []byte, error) {
	if a.Waiting() == 0 {
		return a.Check(), nil, nil
	}
	defer a.shrink()
	if len(a.prepared.steps) > 0 {
		hidden := a.hidePrepared()
		defer a.showPrepared(hidden)
	}

	ended := a.callers.forgetEnded(a.shard.Journal.sessions, a.staged.callers)
	a.discard(ended...)
	c, id, err := a.encode(&a.staged)
	if err != nil {
		return c, nil, err
	}
	a.sweep(&c, left.Rows, left.Bytes)
	a.applied(c)
	return c, id, nil
}

// hidePrepared undoes the prepared turns until showPrepared, because a commit must not contain what they have changed.
func (a *Actor) hidePrepared() []step {
	steps := a.prepared.steps
	a.restore(0)
	return steps
}

// showPrepared takes the result of hidePrepared.
func (a *Actor) showPrepared(steps []step) {
	a.prepared.steps = steps
	a.restore(len(steps))
}

// encode returns the commit of the turns in a stage, and its commit ID.
func (a *Actor) encode(s *stage) (state.Commit, []byte, error) {
	id := a.shard.Journal.commitID()
	a.shard.noteData()
	c := state.Commit{Actor: a.id(), Fence: a.shard.Fence, Version: a.version, Statements: s.statements}
	a.assertFence(&c)

	s.used = a.life(s.state).usedAt()
	keepsUse := !s.isUse && (a.life(s.state).hasData || s.onlySweeps())
	if keepsUse && a.used != 0 {
		s.used = a.used
	}

	// Encode the index entries and the rows.
	var err error
	c.PutIndex, c.DeleteIndex = a.index.changes(s.state)
	c.Put, err = a.replyRows(s)
	if err != nil {
		return c, nil, notEncoded(err)
	}
	if s.cleared || len(s.changes) > 0 {
		if err := s.addItemRows(&c, a.ClusterVersion()); err != nil {
			return c, nil, notEncoded(err)
		}
	}
	if s.sweep != nil {
		s.sweep.addDeletions(&c)
	}
	agenda := a.agenda(s.state, s.used)
	a.assertAgendaInTime(agenda)
	if agenda != a.storedAgenda {
		c.Agenda = new(agenda)
	}

	// Encode the record.
	a.putState(&c, s.state)
	c.Record = a.encodeRecord(id, s.state, s.used)
	if size := c.Size(); size > s.limit || len(c.Record) > MaxTurn {
		return c, nil, tooLarge(size, s.limit, size-a.othersReplies(s) <= s.limit && len(c.Record) <= MaxTurn)
	}

	// Add what does not count against the limit.
	a.repack(s, &c, s != &a.staged)
	if a.sweepAt() != 0 {
		c.Record, err = a.keys.plan.appendTo(c.Record)
		if err != nil {
			return c, nil, notEncoded(err)
		}
	}
	if summary := a.summary(); summary != nil { // behind the check, because it must not take room from the state
		c.Record, err = (proto.MarshalOptions{}).MarshalAppend(c.Record, summary)
		if err != nil {
			return c, nil, notEncoded(err)
		}
	}
	c.Record = a.appendRecorded(appendBirth(c.Record, s.birth), s)
	if a.collections != nil {
		err = a.encodeRows(s, &c)
	}
	return c, id, err
}

// record returns the record of a commit. Its index entries are those that the store has after the commit.
func (a *Actor) record(id, encoded []byte, used int64) *statev1.ActorRecord {
	return &statev1.ActorRecord{CommitId: id, State: encoded, Index: state.EncodeIndex(a.index.entries(encoded)),
		Used: used}
}

// othersReplies returns the size of the replies to other calls in the rows that the commit writes.
func (a *Actor) othersReplies(s *stage) (bytes int) {
	for _, session := range s.callers {
		bytes += a.replyBytes(session, s.calls)
	}
	return bytes
}

// replyRows encodes the rows with replies: one row per caller with all replies that it has not acknowledged, and one
// row per idempotency key.
func (a *Actor) replyRows(s *stage) (rows []state.Row, err error) {
	for _, session := range s.callers {
		if !a.callers.isRecorded(session, s) {
			rows = append(rows, state.Row{Name: callerRow + session, Value: a.callerRow(session)})
		}
	}
	for _, name := range s.keys {
		value, err := proto.Marshal(a.keys.rows[name])
		if err != nil {
			return nil, err
		}
		rows = append(rows, state.Row{Name: keyRow + name, Value: value})
	}
	return rows, s.err
}

// addItemRows adds the changes of items to a commit.
func (s *stage) addItemRows(c *state.Commit, version protocol.Version) error {
	if s.replaced {
		c.DeletePrefixes = replacedRows()
	} else if s.cleared {
		c.DeletePrefixes = clearedRows()
	}
	for _, name := range slices.Sorted(maps.Keys(s.changes)) {
		row := s.changes[name]
		if removesSteps(name) {
			if !s.cleared { // otherwise clearedRows has a prefix of this one
				c.DeletePrefixes = append(c.DeletePrefixes, name)
			}
			continue
		}
		if row == nil {
			c.Delete = append(c.Delete, name)
			continue
		}
		if invariant.Enabled {
			staged := asStaged().Size(row)
			invariant.Check(staged == proto.Size(row), "nobody modifies a staged row")
		}
		stored := InFormatOf(version, row)
		options := asStaged()
		options.UseCachedSize = stored == row // nobody has measured a copy
		value, err := options.Marshal(stored)
		if err != nil {
			return err
		}
		c.Put = append(c.Put, state.Row{Name: name, Value: value})
	}
	return nil
}

// sweep adds deletions of obsolete rows to a commit, if there is room for rows more. It skips rows that the commit
// writes again, and keys that were used again in a commit of another node.
func (a *Actor) sweep(c *state.Commit, rows, bytes int) {
	expired := a.keys.expire(a.shard.Journal.clock)
	a.discard(expired...)
	if len(a.obsolete) == 0 {
		return
	}
	a.obsolete = slices.DeleteFunc(a.obsolete, func(name string) bool { return a.keys.isCached(name) || writes(c, name) })

	rows = min(rows, maxObsolete, len(a.obsolete))
	bytes = min(bytes, a.staged.limit-c.Size())
	n := 0
	for n < rows && len(a.obsolete[n]) <= bytes {
		bytes -= len(a.obsolete[n])
		n++
	}
	a.staged.swept = n
	c.Delete = append(c.Delete, a.obsolete[:n]...)
}

// applied makes a commit the base of the next one, before it is stored. After a failure, the actor is loaded again.
func (a *Actor) applied(c state.Commit) {
	a.applyRepacking(&a.staged)
	a.version++
	a.state = a.staged.state
	a.birth = a.staged.birth
	a.setApart(a.isApart(a.state))
	a.used = a.staged.used
	a.moveToRows(a.staged.outgrown)
	a.index.stored = a.index.entries(a.state)
	if len(a.index.unclaimed) > 0 {
		a.index.noteUnclaimed(a.state)
	}
	if a.staged.swept > 0 {
		a.obsolete = a.obsolete[a.staged.swept:]
	}
	if len(a.staged.keys)+len(a.keys.flushed) > 0 {
		a.own().keys.flushed = a.staged.keys
	}
	if c.Agenda != nil {
		a.storedAgenda = *c.Agenda
	}
	if a.collections != nil {
		a.collections.flushed = a.collections.headers
	}
	a.staged = stage{}
}

// flushError is the error of an actor whose turns cannot be stored.
type flushError struct {
	of *Actor
	error
}

// Unwrap returns the error.
func (e *flushError) Unwrap() error { return e.error }

// Failure converts an error of BeginFlush or Write into the *Error of one of the actors. If another actor is the reason,
// the error is Outdated.
func (a *Actor) Failure(err error) error {
	if err == nil {
		return nil
	}
	if failed := new(flushError); errors.As(err, &failed) && failed.of != a {
		return &Error{Outcome: guarantee.NotCommitted, Outdated: true, Err: err}
	}
	if e := new(Error); errors.As(err, &e) {
		return e
	}
	return a.refused(err)
}

// refused converts a store's error, for which notWritten is true, into an *Error. It distinguishes a refusal of the
// actor itself from a refusal of an actor in Write.With.
func (a *Actor) refused(err error) *Error {
	e := &Error{Outcome: guarantee.NotCommitted, Err: err}
	if fenced := new(state.FencedError); errors.As(err, &fenced) {
		e.Fenced = fenced.Shard == a.shard.ID && fenced.Current != a.shard.Fence
		e.Outdated = !e.Fenced
	} else if conflict := new(state.ConflictError); errors.As(err, &conflict) {
		e.Outdated = conflict.Actor != a.id()
	} else if taken := new(TakenError); errors.As(err, &taken) {
		e.Outdated = taken.Actor != a.id()
	} else if statement := new(state.StatementError); errors.As(err, &statement) {
		e.Outdated = statement.Actor != a.id()
	}
	return e
}

// resolvePause gives the pauses between attempts to find out the outcome of a commit.
var resolvePause = sleep.Backoff{First: 20 * time.Millisecond, Longest: time.Second, Jitter: sleep.BelowStep}

// findStored finds out which of several commits of the actor was stored, if any, and returns its ID. All of them
// require the actor's current version, so at most one can be stored.
//
// findStored writes the old state under that version. If the write succeeds, none of the commits was stored, and none
// ever will be, however late it arrives. If the version has changed, the record contains the ID of the commit that
// changed it. Neither case depends on a clock. The refusal of the write confirms that commit, so no failover can undo it: see state.Store.
func (a *Actor) findStored(ctx context.Context, ids ...[]byte) (stored []byte, err error) {
	probe := a.shard.Journal.commitID()
	used := a.life(a.state).usedAt()
	record, err := proto.Marshal(withoutState(&statev1.ActorRecord{CommitId: probe, State: a.state,
		Index: state.EncodeIndex(a.storedIndex()), Used: used, Birth: a.birth, LastNumbers: a.lastNumbers()}, a.apart))
	if err == nil && a.callers.recorded() > 0 {
		record, err = a.withStoredCallers(ctx, record)
	}
	if err != nil {
		return nil, unknownOutcome(err)
	}

	for n := 1; ; n++ {
		err := a.shard.Journal.write([]state.Commit{{Actor: a.id(), Fence: a.shard.Fence, Version: a.version, Record: record}}, true)
		conflict := new(state.ConflictError)
		switch {
		case err == nil:
			a.version++
			a.used = used
			return nil, nil
		case errors.As(err, &conflict):
			var decided bool
			stored, decided, err = a.author(ctx, ids, probe)
			if decided {
				if stored == nil && err == nil { // the probe was stored
					a.used = used
				}
				return stored, err
			}
		case errors.Is(err, state.ErrFull):
			// The first write may still be applied when the store has free space again.
		case notWritten(err):
			// A refusal by the fence means that there is a new owner. Only the new owner can know whether the commit
			// was applied before the seal.
			return nil, unknownOutcome(err)
		}
		if !resolvePause.Wait(ctx, n) {
			return nil, unknownOutcome(fmt.Errorf("%w before it was known whether a commit was stored: %w", context.Cause(ctx),
				err))
		}
	}
}

// author reads which commit wrote the version after a.version: one of ids, or the probe. It returns decided as false if
// the store did not answer.
func (a *Actor) author(ctx context.Context, ids [][]byte, probe []byte) (stored []byte, decided bool, err error) {
	ctx, cancel := context.WithTimeout(ctx, writeTimeout)
	defer cancel()
	snapshot, err := a.shard.Journal.store.Load(withFirstTimers(ctx), a.id(), a.shard.Fence)
	if err != nil {
		if fenced := new(state.FencedError); errors.As(err, &fenced) {
			return nil, true, unknownOutcome(err)
		}
		return nil, false, err
	}
	record := new(statev1.ActorRecord)
	if err := proto.Unmarshal(snapshot.Record, record); err != nil {
		return nil, true, unknownOutcome(a.corrupt("record", err))
	}

	id := record.GetCommitId()
	switch {
	case snapshot.Version == 0:
		return nil, true, unknownOutcome(errRemoved)
	case snapshot.Version != a.version+1:
	case bytes.Equal(id, probe):
		a.version++
		return nil, true, nil
	case slices.ContainsFunc(ids, func(of []byte) bool { return bytes.Equal(id, of) }):
		return id, true, nil
	}
	return nil, true, unknownOutcome(fmt.Errorf("version %d was written by another process with the fence of this owner",
		snapshot.Version))
}

// Remove deletes everything that the store has about an actor whose Lifetime is Removable. It returns false if the
// actor stays, because a message to it may be repeated, or because the store did not confirm the deletion. Then try
// again later. After an error the Actor must not be used any more.
func (a Writer) Remove(ctx context.Context) (removed bool, err error) {
	a.assertLocked()
	if open, err := a.shard.Journal.senders.mayRepeat(ctx, a.key, a.callers.sessions, a.used); open || err != nil {
		return false, err
	}

	c := state.Commit{Actor: a.id(), Fence: a.shard.Fence, Version: a.version, DeleteIndex: a.storedIndex(), Remove: true}
	a.assertFence(&c)
	err = a.shard.Journal.write([]state.Commit{c}, false)
	switch {
	case err == nil:
	case notWritten(err):
		return false, a.refused(err)
	default:
		if _, err := a.findStored(ctx); !errors.Is(err, errRemoved) {
			return false, err
		}
	}

	a.ReleaseRows()
	*a.actor = Actor{audit: a.audit, shard: a.shard, key: a.key, extras: &a.shard.Journal.noExtras, position: a.position + 1,
		number: a.number}
	a.allTurns().confirm()
	return true, nil
}

// errRemoved is the reason of an unknown outcome if the actor is not stored any more.
var errRemoved = errors.New("the actor was removed")
