package memstate

import (
	"bytes"
	"cmp"
	"context"
	"math"
	"slices"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/state"
)

// agenda is the agenda of one actor.
type agenda struct {
	actor state.Actor
	state.Agenda
}

// indexEntry is an index entry of one actor.
type indexEntry struct {
	actor state.Actor
	state.IndexEntry
}

// compare orders entries by kind, index and position.
func (e indexEntry) compare(other indexEntry) int {
	return cmp.Or(cmp.Compare(e.actor.Shard.Kind, other.actor.Shard.Kind), cmp.Compare(e.Index, other.Index),
		cmp.Compare(e.Value, other.Value), cmp.Compare(e.actor.Key, other.actor.Key))
}

// compareActors orders actors by kind, shard and key.
func compareActors(a, b state.Actor) int {
	return cmp.Or(compareShards(a.Shard, b.Shard), cmp.Compare(a.Key, b.Key))
}

// compareShards orders shards by kind and number.
func compareShards(a, b state.Shard) int {
	return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Number, b.Number))
}

// Fences implements state.Store.
func (s *Store) Fences(ctx context.Context, after state.Shard, limit int) ([]state.Seal, error) {
	unlock, err := s.enter(ctx, state.CheckLimit(limit))
	if err != nil {
		return nil, err
	}
	defer unlock()
	var list []state.Seal
	for shard, fence := range s.fences {
		if compareShards(shard, after) > 0 {
			list = append(list, state.Seal{Shard: shard, Fence: fence})
		}
	}
	slices.SortFunc(list, func(a, b state.Seal) int { return compareShards(a.Shard, b.Shard) })
	return list[:min(len(list), limit)], nil
}

// Agenda implements state.Store.
func (s *Store) Agenda(ctx context.Context, shard state.Shard, after string, limit int) ([]state.Entry, error) {
	unlock, err := s.enter(ctx, state.CheckList(shard, limit))
	if err != nil {
		return nil, err
	}
	defer unlock()
	var list []state.Entry
	from := agenda{actor: state.Actor{Shard: shard, Key: after}}
	for a := range s.agendas.From(from) {
		if a.actor.Shard != shard || len(list) == limit {
			break
		}
		if a.actor.Key != after {
			list = append(list, state.Entry{Key: a.actor.Key, Agenda: a.Agenda})
		}
	}
	return list, nil
}

// AgendaShards implements state.Store.
func (s *Store) AgendaShards(ctx context.Context, kind string, from uint32, limit int) ([]uint32, error) {
	unlock, err := s.enter(ctx, state.CheckList(state.Shard{Kind: kind}, limit))
	if err != nil {
		return nil, err
	}
	defer unlock()
	var list []uint32
	for next := uint64(from); next <= math.MaxUint32 && len(list) < limit; {
		found := false
		first := agenda{actor: state.Actor{Shard: state.Shard{Kind: kind, Number: uint32(next)}}}
		for a := range s.agendas.From(first) {
			found = a.actor.Shard.Kind == kind
			if found {
				list = append(list, a.actor.Shard.Number)
				next = uint64(a.actor.Shard.Number) + 1
			}
			break
		}
		if !found {
			break
		}
	}
	return list, nil
}

// Find implements state.Store.
func (s *Store) Find(ctx context.Context, r state.Range) ([]state.Found, error) {
	unlock, err := s.enter(ctx, r.Check())
	if err != nil {
		return nil, err
	}
	defer unlock()
	return s.findLocked(r), nil
}

func (s *Store) findLocked(r state.Range) []state.Found {
	invariant.Held(&s.mu)

	if w := r.Witness; w != nil {
		w.Report(cmp.Or(s.actors[w.Actor], new(actor)).version)
	}
	at := func(index string, p state.Position) indexEntry {
		return indexEntry{state.Actor{Shard: state.Shard{Kind: r.Kind}, Key: p.Key},
			state.IndexEntry{Index: index, Value: p.Value}}
	}
	from := at(r.Index, r.From)
	to := at(r.Index, r.To)
	if r.To == (state.Position{}) {
		to = at(r.Index+"\x00", state.Position{}) // no index has a name between the two
	}
	var list []state.Found
	entries := s.index.From(from)
	if r.Descending {
		entries = s.index.Below(to)
	}
	for e := range entries {
		if len(list) == r.Limit || e.compare(from) < 0 || e.compare(to) >= 0 {
			break
		}
		list = append(list, state.Found{Value: e.Value, Actor: e.actor})
	}
	return list
}

// Read implements state.Store.
func (s *Store) Read(ctx context.Context, r state.Range, row string, yield func(state.FoundActor) bool) error {
	if err := r.Check(); err != nil {
		return err
	}
	unlock, err := s.enter(ctx, nil)
	if err != nil {
		return err
	}
	var list []state.FoundActor
	for _, f := range s.findLocked(r) {
		if a := s.actors[f.Actor]; a != nil {
			found := state.FoundActor{Found: f, Snapshot: state.Snapshot{Version: a.version, Record: bytes.Clone(a.record)}}
			a.rows.within(state.KeySpan(row), false, func(r state.Row) bool {
				found.Rows = []state.Row{{Name: row, Value: bytes.Clone(r.Value)}}
				return false
			})
			list = append(list, found)
		}
	}
	unlock()
	slices.Values(list)(yield)
	return nil
}

// Count implements state.Store.
func (s *Store) Count(ctx context.Context, r state.Range) (int, error) {
	if r.Limit > 0 {
		r.Limit = math.MaxInt
	}
	found, err := s.Find(ctx, r)
	return len(found), err
}

// Scan implements state.Store.
func (s *Store) Scan(ctx context.Context, shard state.Shard, after string, limit int) ([]state.Stored, error) {
	unlock, err := s.enter(ctx, state.CheckList(shard, limit))
	if err != nil {
		return nil, err
	}
	defer unlock()
	var list []state.Stored
	for a := range s.keys.From(state.Actor{Shard: shard, Key: after}) {
		if a.Shard != shard || len(list) == limit {
			break
		}
		if a.Key != after {
			list = append(list, state.Stored{Key: a.Key, Snapshot: s.actors[a].snapshot(state.FirstRowsFrom(ctx))})
		}
	}
	return list, nil
}
