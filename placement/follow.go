package placement

import (
	"maps"
	"slices"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/state"
)

// kindFollower updates a table when kinds change.
type kindFollower struct{ t *Table }

func (f kindFollower) Reset(snap metadata.Snapshot) {
	f.t.mu.Lock()
	defer f.t.mu.Unlock()
	kinds := make(map[string]*kindTable)
	for _, e := range snap.Entries {
		f.t.putKindLocked(kinds, e)
	}
	f.t.publishKindsLocked(kinds)
}

func (f kindFollower) Apply(b metadata.Batch) {
	if len(b.Events) == 0 {
		return
	}
	f.t.mu.Lock()
	defer f.t.mu.Unlock()
	kinds := maps.Clone(f.t.kinds.Load().byIdentity)
	for _, ev := range b.Events {
		if !ev.Deleted {
			f.t.putKindLocked(kinds, ev.Entry)
		} else if identity, ok := f.t.space.ParseKind(ev.Entry.Key); ok {
			delete(kinds, identity)
		}
	}
	f.t.publishKindsLocked(kinds)
}

// putKindLocked adds the kind of an entry, with its known records.
func (t *Table) putKindLocked(kinds map[string]*kindTable, e metadata.Entry) {
	invariant.Held(&t.mu)

	identity, ok := t.space.ParseKind(e.Key)
	if !ok {
		return // this is the key that guards Register, or a mark
	}
	stored, err := decodeKind(e)
	if err != nil {
		t.log.Error("ignoring a damaged kind record", "error", err)
		return
	}
	k := &kindTable{info: kindInfo(identity, stored), records: t.recordsOf(identity)}
	if len(k.records) != k.info.Shards {
		k.records = make(shardRecords, k.info.Shards)
	}
	kinds[identity] = k
}

func kindInfo(identity string, stored *statev1.Kind) KindInfo {
	names := stored.GetNames()
	if !slices.Contains(names, identity) {
		names = append([]string{identity}, names...)
	}
	return KindInfo{Identity: identity, Names: names, Shards: int(stored.GetShards()), Home: stored.GetHome()}
}

func (t *Table) publishKindsLocked(kinds map[string]*kindTable) {
	invariant.Held(&t.mu)

	index := &kindIndex{byIdentity: kinds, byName: make(map[string]*kindTable), generation: t.KindsGeneration() + 1}
	for _, k := range kinds {
		for _, name := range k.info.Names {
			index.byName[name] = k
		}
	}
	t.kinds.Store(index)
	for s, r := range t.withoutKind {
		if k := kinds[s.Kind]; k != nil {
			k.set(s.Number, r, r.Modified)
			delete(t.withoutKind, s)
		}
	}
	t.changedLocked()
}

// shardFollower updates a table when shard records change.
type shardFollower struct{ t *Table }

func (f shardFollower) Reset(snap metadata.Snapshot) {
	t := f.t
	events := make([]metadata.Event, 0, len(snap.Entries))
	listed := make(map[string]bool, len(snap.Entries))
	for _, e := range snap.Entries {
		events, listed[e.Key] = append(events, metadata.Event{Entry: e}), true
	}
	for identity, k := range t.kinds.Load().byIdentity {
		for n := range k.records.claimed {
			if key := t.space.Shard(identity, n); !listed[key] {
				// Records that are newer than the list stay, because they were learned from another source.
				gone := metadata.Entry{Key: key, Modified: snap.Revision + 1}
				events = append(events, metadata.Event{Entry: gone, Deleted: true})
			}
		}
	}
	f.Apply(metadata.Batch{Events: events, Revision: snap.Revision})
}

func (f shardFollower) Apply(b metadata.Batch) {
	t := f.t
	var news []state.Shard
	t.mu.Lock()
	for _, ev := range b.Events {
		identity, n, ok := t.space.ParseShard(ev.Entry.Key)
		if !ok {
			t.log.Error("ignoring an invalid key among the shard records", "key", ev.Entry.Key)
			continue
		}
		s := state.Shard{Kind: identity, Number: n}
		var record *Record
		if !ev.Deleted {
			r, err := Decode(ev.Entry)
			if err != nil {
				t.log.Error("ignoring a damaged shard record; the shard counts as unclaimed", "error", err)
			} else {
				record = &r
			}
		}
		if t.setLocked(s, record, ev.Entry.Modified) {
			news = append(news, s)
		}
	}
	t.revision = max(t.revision, b.Revision)
	observe := t.observe
	t.mu.Unlock()
	if observe != nil {
		for _, s := range news {
			observe(s)
		}
	}
}
