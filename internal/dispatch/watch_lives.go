package dispatch

import (
	"encoding/binary"
	"errors"
	"maps"
	"slices"

	"connectrpc.com/connect/v2"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/commit/transaction"
)

// This file notices that a log has begun anew. The request of a reader names a place in the log, and that place has a meaning only in the
// present lives of the actors that keep the log. So a reader remembers these lives, also across connections.

// ErrLogRestarted is cajun.ErrLogRestarted.
var ErrLogRestarted = errors.New("the log has begun anew")

// Lives has the births of the actors that keep a log, ordered by the hashes of the actors. Clients keep these bytes across updates of nodes.
type Lives string

// lifeBytes is the size of a hash with a birth. maxLives bounds them, because each update for a client has all.
const lifeBytes, maxLives = 12, 1024

func livesOf(births map[uint64]uint32) Lives {
	var encoded []byte
	for _, actor := range slices.Sorted(maps.Keys(births))[:min(len(births), maxLives)] {
		encoded = binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint64(encoded, actor), births[actor])
	}
	return Lives(encoded)
}

func (l Lives) all(yield func(actor uint64, birth uint32) bool) {
	for len(l) >= lifeBytes && yield(binary.BigEndian.Uint64([]byte(l[:8])), binary.BigEndian.Uint32([]byte(l[8:lifeBytes]))) {
		l = l[lifeBytes:]
	}
}

// seenLives is what a run has seen of the lives of its actors.
type seenLives struct {
	births map[uint64]uint32
	// keepers are the actors with the highest source. The others may only have permissions or names, and their deletion changes no place.
	keepers Lives
	source  linkv1.Life_Source
}

func livesIn(seen transaction.Seen) (s seenLives) {
	if len(seen.Lives) == 0 {
		return s
	}
	if seen.IsPolled || len(seen.Lives) < len(seen.Stamps) { // an index, a table or an older node has stored data
		s.source = linkv1.Life_SOURCE_STATE
	}
	s.births = make(map[uint64]uint32, len(seen.Lives))
	for _, life := range seen.Lives {
		s.births[life.GetActor()], s.source = life.GetBirth(), max(s.source, life.GetSource())
	}
	keepers := make(map[uint64]uint32)
	for _, life := range seen.Lives {
		if life.GetSource() == s.source && life.GetBirth() != journal.NoBirth {
			keepers[life.GetActor()] = life.GetBirth()
		}
	}
	s.keepers = livesOf(keepers)
	return s
}

func (s seenLives) equals(other seenLives) bool {
	return s.keepers == other.keepers && maps.Equal(s.births, other.births)
}

// haveEnded reports whether a run has found one of the actors without data, or in a later life.
func (l Lives) haveEnded(seen seenLives) bool {
	for actor, birth := range l.all {
		if now, ok := seen.births[actor]; ok && now != birth && now != journal.UnknownBirth {
			return true
		}
	}
	return false
}

// after returns what a reader remembers after a reply. Only a page replaces that, because another reply may not have read the log.
func (l Lives) after(seen seenLives, isPage bool) Lives {
	switch {
	case seen.keepers == "" || seen.keepers == l:
	case isPage, l == "" && seen.source != linkv1.Life_SOURCE_FIELDS:
		return seen.keepers
	case seen.source == linkv1.Life_SOURCE_NUMBERED_ROWS:
		both := maps.Collect(l.all)
		maps.Insert(both, seen.keepers.all)
		return livesOf(both)
	}
	return l
}

// Lives returns what the reader has to remember after its latest update, for Read.Lives.
func (r *Reader) Lives() Lives { return r.read.Lives }

// restart takes the reader back to its first request, and returns the update that tells so.
func (r *Reader) restart() *Update {
	r.last = newUpdate(nil, rpc.Refuse(connect.CodeOutOfRange, "the log of %s has begun anew, because an actor has lost its data: drop the "+
		"entries that you have, because the watch goes on with its first request", r.read.Method.Path()).WithCause(ErrLogRestarted).Err(), 0)
	if r.last.IsRestart, r.read.Lives = true, ""; r.id.request == r.firstRequest {
		r.bell.Ring()
	} else {
		r.id.request = r.firstRequest
		r.join(false)
	}
	return r.last
}
