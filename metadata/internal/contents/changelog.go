package contents

import (
	"cmp"
	"slices"

	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/internal/feed"
)

// changeLog contains the latest changes, up to the limit of a feed.
type changeLog struct {
	changes []change
	cost    int
	// compacted is the highest revision that was removed from the change log.
	compacted int64
}

// change contains the events of one revision.
type change struct {
	revision int64
	events   []metadata.Event
	cost     int
}

// add appends a revision, and removes the oldest revisions above the limit.
func (h *changeLog) add(revision int64, events []metadata.Event) {
	c := change{revision, events, feed.Cost(events)}
	h.changes = append(h.changes, c)
	h.cost += c.cost
	for h.cost > feed.Limit {
		h.drop()
	}
}

// compact removes all changes below revision.
func (h *changeLog) compact(revision int64) {
	for len(h.changes) > 0 && h.changes[0].revision < revision {
		h.drop()
	}
	h.compacted = max(h.compacted, revision-1)
}

// drop removes the oldest revision.
func (h *changeLog) drop() {
	h.cost -= h.changes[0].cost
	h.compacted = h.changes[0].revision
	h.changes[0] = change{} // frees the values before the array is freed
	h.changes = h.changes[1:]
}

// since returns the changes after a revision.
func (h *changeLog) since(after int64) []change {
	i, found := slices.BinarySearchFunc(h.changes, after, func(c change, revision int64) int {
		return cmp.Compare(c.revision, revision)
	})
	if found {
		i++
	}
	return h.changes[i:]
}
