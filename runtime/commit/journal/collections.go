package journal

import (
	"context"
	"fmt"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/state"
)

// This file connects the collections of an actor to its turns. See package collection.

// collections is the part of an actor that has used a collection. It stays as long as the Actor, because reads of the store must know
// all turns that are on their way.
type collections struct {
	rows *collection.Rows
	// headers are those after the staged turns, and flushed those of the latest commit.
	headers, flushed collection.Headers
}

// HeadersIn returns the headers of the collections of a stored actor.
func HeadersIn(stored state.Snapshot) (collection.Headers, error) {
	record := new(statev1.ActorRecord)
	if err := proto.Unmarshal(stored.Record, record); err != nil {
		return nil, fmt.Errorf("%w: the record cannot be read: %w", ErrCorrupt, err)
	}
	hs, err := collection.HeadersIn(stored.Rows, record.GetLastNumbers())
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrCorrupt, err)
	}
	return hs, nil
}

// openCollections gives the actor its part for collections, unless it has one. hs has the stored headers.
func (a *Actor) openCollections(hs collection.Headers) *collections {
	if a.collections == nil {
		j := a.shard.Journal
		rows := collection.New(a.ReadRows, j.store.Limits(), j.Cache, hs, a.loaded[:])
		a.own().collections = &collections{rows: rows, headers: hs, flushed: hs}
	}
	return a.collections
}

// ReadRows reads stored rows of the actor under its fence. It may be called at any time, beside the other methods.
func (a *Actor) ReadRows(ctx context.Context, q state.RowQuery) (page state.RowPage, err error) {
	j := a.shard.Journal
	q.Actor = a.id()
	q.Fence = a.shard.Fence
	j.rowReads.Add(1)
	err = j.read(ctx, q.Actor.Shard, func(ctx context.Context) (err error) {
		page, err = j.store.Rows(ctx, q)
		return err
	})
	return page, err
}

// RowReads returns how often the actors have asked the store for rows.
func (j *Journal) RowReads() int64 { return j.rowReads.Load() }

// Headers returns the headers of the collections after all turns, including the prepared ones.
func (a *Actor) Headers() collection.Headers {
	a.assertLocked()
	if a.collections == nil {
		return nil
	}
	if turns := a.preparedRows(); len(turns) > 0 {
		return turns[len(turns)-1].Headers()
	}
	return a.collections.headers
}

// UsedCollections returns the numbers of the collections that may have rows before the prepared turns.
func (a *Actor) UsedCollections() (numbers []uint32) {
	a.assertLocked()
	if a.collections == nil {
		return nil
	}
	for _, h := range a.collections.headers {
		if !h.IsDropped && !h.IsBacklog() {
			numbers = append(numbers, h.Number())
		}
	}
	return numbers
}

func (a *Actor) preparedRows() []*collection.Changes {
	if a.draft == nil {
		return nil
	}
	return a.prepared.stage.rows
}

// BeginRows returns the collections for the next turn. beforeWait is called before each read of the store.
func (a *Actor) BeginRows(beforeWait func()) *collection.Turn {
	a.assertLocked()
	return a.openCollections(nil).rows.Begin(a.Headers(), a.preparedRows(), beforeWait)
}

// addRows makes the changes of a turn visible to all later turns. c may be nil.
func (a *Actor) addRows(c *collection.Changes) {
	if c != nil {
		a.noteValues(a.collections.headers, c)
		a.collections.rows.Add(c)
		a.collections.headers = c.Headers()
	}
}

// InheritRows takes the cached rows of an earlier load of the actor, if they are still valid. Call it before the first turn.
func (a *Actor) InheritRows(old *Actor) {
	a.assertLocked()
	if a.collections != nil && old.collections != nil {
		a.collections.rows.Inherit(old.collections.rows)
	}
}

// ReleaseRows frees the cached rows of an actor that leaves memory.
func (a *Actor) ReleaseRows() {
	a.assertLocked()
	if a.collections != nil {
		a.collections.rows.Release()
	}
}

// lastNumbers returns the numbers of the logs in the latest commit.
func (a *Actor) lastNumbers() []*statev1.LastNumber {
	if a.collections == nil {
		return nil
	}
	return a.collections.flushed.LastNumbers()
}

// lastNumbersBytes returns more than the numbers of the logs take in the record after a turn.
func (a *Actor) lastNumbersBytes(t Write) int {
	const each = 32
	if t.Rows != nil {
		return each * len(t.Rows.Headers())
	}
	return each * len(a.Headers())
}

// encodeRows adds the collections to a commit that is complete otherwise. They have limits of their own.
func (a *Actor) encodeRows(s *stage, c *state.Commit) (err error) {
	if numbers := a.Headers().LastNumbers(); numbers != nil {
		c.Record, err = (proto.MarshalOptions{}).MarshalAppend(c.Record, &statev1.ActorRecord{LastNumbers: numbers})
		if err != nil {
			return notEncoded(err)
		}
	}
	if len(s.rows) == 0 {
		return nil
	}
	collection.Encode(s.rows, c)
	return checkTogether(a.shard.Journal.store.Limits(), c.Actor, sizeOf([]state.Commit{*c}, 1), nil)
}
