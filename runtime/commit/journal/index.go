package journal

import (
	"fmt"
	"slices"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/state"
)

// Index returns the index entries of an actor with this key and stored state, which may be emptyState. The result depends only on
// these. It contains no entry twice and at most MaxIndexEntries entries. Nobody modifies it.
type Index func(key string, encoded []byte) []state.IndexEntry

// Directory is the index that lists the actors of a kind. Each actor that exists has one entry without a value.
const Directory = "*"

// MaxIndexEntries is the maximum number of index entries of one actor.
const MaxIndexEntries = 16

// indexed has the index entries of an actor.
type indexed struct {
	by  Index // nil if the kind has no index
	key string
	// stored contains the entries in the store. Another version of the program may have written them.
	stored []state.IndexEntry
	// latest contains the entries for the state latestOf. It saves most calls of by.
	latest   []state.IndexEntry
	latestOf []byte
	// unclaimed contains the entries of unique indexes that the store lacks although the state has these values. They are
	// older than the index, or another actor has the same value. Only ClaimAll adds them.
	unclaimed []state.IndexEntry
}

// entries returns the index entries for an encoded state.
func (x *indexed) entries(encoded []byte) []state.IndexEntry {
	if x.by == nil {
		return nil
	}
	same := len(encoded) == len(x.latestOf) && (len(encoded) == 0 || &encoded[0] == &x.latestOf[0])
	if !same || x.latestOf == nil {
		x.latest = x.claimed(x.by(x.key, encoded))
		x.latestOf = encoded
	}
	return x.latest
}

// changes returns the differences between the stored entries and those for an encoded state.
func (x *indexed) changes(encoded []byte) (put, remove []state.IndexEntry) {
	entries := x.entries(encoded)
	if slices.Equal(entries, x.stored) {
		return nil, nil
	}
	return without(entries, x.stored), without(x.stored, entries)
}

// follows reports whether the store has all entries for an encoded state, and no others.
func (x *indexed) follows(encoded []byte) bool {
	put, remove := x.changes(encoded)
	return len(put)+len(remove)+len(x.unclaimed) == 0
}

// IsCurrent reports whether a stored actor has exactly the index entries for its stored state. It also reports whether the actor exists.
func (j *Journal) IsCurrent(stored state.Stored, by Index) (current, exists bool, err error) {
	record := new(statev1.ActorRecord)
	if err := proto.Unmarshal(stored.Record, record); err != nil {
		return false, false, fmt.Errorf("%w: the record cannot be read: %w", ErrCorrupt, err)
	}
	x := indexed{by: by, key: stored.Key, stored: state.DecodeIndex(record.GetIndex())}
	encoded := stateOf(record, stored.Rows)
	return x.follows(encoded) && !j.lacksSweep(record, stored.Rows), len(encoded) > 0, nil
}

// without returns the entries of list that others does not contain.
func without(list, others []state.IndexEntry) (rest []state.IndexEntry) {
	for i, e := range list {
		switch {
		case slices.Contains(others, e):
		case rest == nil:
			rest = list[i : i+1 : i+1] // most turns change one entry at most, which needs no copy
		default:
			rest = append(rest, e)
		}
	}
	return rest
}

// claimed returns those of the entries of a state that the store has, or that the next commit can add.
func (x *indexed) claimed(entries []state.IndexEntry) []state.IndexEntry {
	if !slices.ContainsFunc(entries, state.IndexEntry.IsUnique) {
		return entries
	}
	return slices.DeleteFunc(slices.Clone(entries), func(e state.IndexEntry) bool {
		return e.IsUnique() && !slices.Contains(x.stored, e) && slices.Contains(x.unclaimed, e)
	})
}

// noteUnclaimed notes which entries of the present state are not claimed.
func (x *indexed) noteUnclaimed(encoded []byte) {
	x.unclaimed = nil
	if x.by == nil || len(encoded) == 0 {
		return
	}
	entries := x.by(x.key, encoded)
	for _, e := range entries {
		if e.IsUnique() && !slices.Contains(x.stored, e) {
			x.unclaimed = append(x.unclaimed, e)
		}
	}
	x.latest = x.claimed(entries)
	x.latestOf = encoded
}
