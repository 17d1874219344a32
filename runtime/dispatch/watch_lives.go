package dispatch

import (
	"encoding/binary"
	"errors"
	"maps"
	"slices"

	"connectrpc.com/connect/v2"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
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

// seenLives is what an evaluation has seen of the lives of its actors.
type seenLives struct {
	byActor map[uint64]*linkv1.Life
	// keepers are the actors with the highest source. The others may only have permissions or names, and their deletion changes no place.
	keepers Lives
	source  linkv1.Life_Source
}

func livesIn(seen transaction.Seen) (s seenLives) {
	if len(seen.Lives) == 0 {
		return s
	}
	if seen.IsPolled || len(seen.Lives) < len(seen.Stamps) { // an index, a table or an actor without a life has stored data
		s.source = linkv1.Life_SOURCE_STATE
	}
	s.byActor = make(map[uint64]*linkv1.Life, len(seen.Lives))
	for _, life := range seen.Lives {
		s.byActor[life.GetActor()] = life
		s.source = max(s.source, life.GetSource())
	}
	keepers := make(map[uint64]uint32)
	for _, life := range seen.Lives {
		if life.GetSource() == s.source && journal.HasData(life.GetBirth()) {
			keepers[life.GetActor()] = life.GetBirth()
		}
	}
	s.keepers = livesOf(keepers)
	return s
}

func (s seenLives) equals(other seenLives) bool {
	return s.keepers == other.keepers && maps.EqualFunc(s.byActor, other.byActor, func(a, b *linkv1.Life) bool { return a.GetBirth() == b.GetBirth() })
}

// surviving returns the lives that go on in an evaluation. isDeleted is true if a deletion has ended one. Otherwise an actor has only lost its Go
// fields, and nobody knows whether the log was there.
func (l Lives) surviving(seen seenLives) (rest Lives, isDeleted bool) {
	if l == "" || l == seen.keepers {
		return l, false
	}
	births := maps.Collect(l.all)
	for actor, birth := range births {
		switch now := seen.byActor[actor]; {
		case now == nil, now.GetBirth() == birth, now.GetBirth() == journal.UnknownBirth:
		case now.GetSource() == linkv1.Life_SOURCE_FIELDS: // others may still be deleted
			delete(births, actor)
		case journal.IsDeletedBetween(birth, now.GetBirth()):
			births[actor] = now.GetBirth()
			isDeleted = true
		}
	}
	return livesOf(births), isDeleted
}

// noteLives takes over the lives of an update, and reports whether the log has begun anew. If that is only possible, it logs a warning. An
// error would end many loops over logs that are intact.
func (r *Reader) noteLives(u *Update) (isAnew bool) {
	rest, isDeleted := r.read.Lives.surviving(u.lives)
	if !isDeleted && rest != r.read.Lives {
		method := r.read.Method.Path()
		if r.feed.watches.warned.Allow(method) {
			r.feed.Logger.Warn("the reader of a log keeps its place, although an actor has lost its Go fields; "+
				"if the log was there, the reader may miss entries: keep it in rows", "method", method)
		}
	}
	r.read.Lives = rest
	if u.Err == nil {
		r.read.Lives = rest.after(u.lives, u.HasNext && u.Next != r.id.request)
	}
	return isDeleted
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
	r.last = newUpdate(nil, rpc.Refuse(connect.CodeOutOfRange, "the log of %s has begun anew, because an actor was deleted: drop the "+
		"entries that you have, because the watch goes on with its first request", r.read.Method.Path()).WithCause(ErrLogRestarted).Err(), 0)
	r.last.IsRestart = true
	r.read.Lives = ""
	if r.id.request == r.firstRequest {
		r.bell.Ring()
	} else {
		r.id.request = r.firstRequest
		r.join(false)
	}
	return r.last
}
