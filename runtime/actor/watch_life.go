package actor

import (
	"crypto/sha256"
	"encoding/binary"
	"math/rand/v2"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// life describes the data that a watched handler has read of its actor. The reader of a log compares it with that of earlier pages.
func (a *activation) life(e *effects) *linkv1.Life {
	hash := sha256.Sum256([]byte(a.shard.id.Kind + "/" + a.self.key))
	life := &linkv1.Life{Actor: binary.BigEndian.Uint64(hash[:]), Birth: journal.UnknownBirth, Source: linkv1.Life_SOURCE_STATE}
	if e.hasReadNumbered {
		life.Source = linkv1.Life_SOURCE_NUMBERED_ROWS
	}
	if a.shard.kind.newState == nil && len(a.shard.kind.collections) == 0 {
		own := &a.rareFields().birth
		own.CompareAndSwap(journal.NoBirth, max(rand.Uint32(), journal.UnknownBirth+1)|1) // see journal.HasData
		life.Birth = own.Load()
		life.Source = linkv1.Life_SOURCE_FIELDS
	} else if d := a.durable; d != nil {
		d.participant.Lock()
		defer d.participant.Unlock()
		life.Birth = d.journal.Birth()
	}
	return life
}

// endLife notes that the Go fields of the actor begin anew.
func (a *activation) endLife() {
	if rare := a.rare.Load(); rare != nil {
		rare.birth.Store(journal.NoBirth)
	}
}
