package history

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	historyv1 "github.com/cajun-go/cajun/gen/cajun/history/v1"
	"github.com/cajun-go/cajun/runtime/commit/collection"
)

// This file makes an entry fit into one row. Several rows would take room from the handler, and the store could refuse the turn.

const (
	// minRoom and maxRoom bound the bytes for the changes of an entry. The rest of a row is for its other fields.
	minRoom, maxRoom = 2 << 10, collection.MaxRowBytes - 32<<10
	// shortText is the length up to which the texts of a change are never cut, and longName is that for the other fields of an entry.
	shortText, longName = 256, 1 << 10
	// changeOverhead is more than a change takes besides its texts.
	changeOverhead = 20
)

// roomFor returns the bytes for the changes of an entry, if a transaction of the store has this limit, and so many bytes are free. Most
// of them are left to the other actors of the transaction.
func roomFor(limit, free int) int { return max(min(limit/16, free/4, maxRoom), minRoom) }

// encode returns an entry as a row whose changes have about room bytes at most. It modifies the entry.
func encode(e *historyv1.Entry, room int) []byte {
	for _, name := range []*string{&e.Principal, &e.Approver, &e.Method, &e.CallId} {
		*name = cut(strings.ToValidUTF8(strings.ReplaceAll(*name, "\x00", "\uFFFD"), "\uFFFD"), longName) // SQL has no text with 00
	}
	e.Changes = fit(e.GetChanges(), room)
	encoded, err := proto.Marshal(e)
	if err != nil {
		panic(err) // package difference escapes invalid text
	}
	return encoded
}

// fit cuts the longest texts, and then leaves changes out if that is not enough.
func fit(changes []*historyv1.Change, room int) []*historyv1.Change {
	longest := room
	for longest > shortText && sizeOf(changes, longest) > room {
		longest = max(longest/4*3, shortText)
	}
	for _, c := range changes {
		for _, text := range []*string{&c.Field, c.Old, c.New} {
			if text != nil && len(*text) > longest {
				*text, c.IsCut = cut(*text, longest), true
			}
		}
	}
	if sizeOf(changes, longest) <= room {
		return changes
	}
	return leaveOut(changes, room)
}

// sizeOf returns the bytes of changes whose texts are cut at a length.
func sizeOf(changes []*historyv1.Change, longest int) (n int) {
	for _, c := range changes {
		n += min(len(c.GetField()), longest) + min(len(c.GetOld()), longest) + min(len(c.GetNew()), longest) + changeOverhead
	}
	return n
}

// cut returns a text with at most so many bytes.
func cut(text string, longest int) string {
	if len(text) <= longest {
		return text
	}
	return strings.ToValidUTF8(text[:longest-len("…")], "") + "…"
}

// group has the changes of one field of the state, or of one collection.
type group struct {
	name    string
	changes []*historyv1.Change
	size    int
}

// leaveOut keeps the first changes of each field, and replaces its other ones by their number. Each field gets an equal part of the
// room. So many changes of one field cannot hide the change of another one.
func leaveOut(changes []*historyv1.Change, room int) (kept []*historyv1.Change) {
	var groups []*group
	byName := make(map[string]*group)
	for i, c := range changes {
		name := c.GetField()[:strings.IndexAny(c.GetField()[1:]+".", ".[")+1]
		g := byName[name]
		if g == nil {
			g = &group{name: name}
			byName[name], groups = g, append(groups, g)
		}
		g.changes, g.size = append(g.changes, c), g.size+sizeOf(changes[i:i+1], shortText)
	}
	for i, g := range slices.SortedStableFunc(slices.Values(groups), func(a, b *group) int { return cmp.Compare(a.size, b.size) }) {
		room -= g.keep(room / (len(groups) - i))
	}
	for _, g := range groups {
		kept = append(kept, g.changes...)
	}
	return kept
}

// keep leaves out the changes that do not fit into the room, and returns the size of the group.
func (g *group) keep(room int) int {
	if g.size <= room {
		return g.size
	}
	const summary = 32 + changeOverhead
	n := 0
	size := len(g.name) + summary
	for ; size+sizeOf(g.changes[n:n+1], shortText) <= room; n++ {
		size += sizeOf(g.changes[n:n+1], shortText)
	}
	g.changes = append(g.changes[:n], &historyv1.Change{Field: g.name, New: new(fmt.Sprintf("(changes not listed: %d)", len(g.changes)-n)), IsCut: true})
	return size
}
