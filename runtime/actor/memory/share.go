package memory

// This file estimates the part of the heap that does not belong to the node's actors. Go cannot measure an actor, so the estimate
// follows from when the heap grows, and from what a removal frees.

// share is that estimate, with the facts behind it. Only Step uses it.
type share struct {
	// others is the live heap without the node's actors.
	others int64
	// level is the live heap whose parts are known. quietUntil is the latest time of the actors' clock at which the heap was not
	// notably above it.
	level, quietUntil int64
}

// explain updates the estimate after a reading. An actor grows only while it is used, and only by a step, so the rest of the
// growth belongs to others. isNew is true after a collection. now is the actors' clock before the reading.
func (k *Keeper) explain(r Reading, m marks, isNew bool, now int64) {
	s := &k.share
	notable := m.step() / 4
	if isNew {
		s.others, s.level = min(s.others, r.Live), min(s.level, r.Live)
		if grown := r.Live - s.level; grown > notable {
			for a := range k.Actors {
				if a.Status != Waiting && (a.LastUsed >= s.quietUntil || a.Status == Busy || a.Status == Running) {
					grown -= m.step()
					if grown <= 0 {
						break
					}
				}
			}
			s.others = s.others + max(0, grown)
			s.level = r.Live
		}
	}
	if r.Heap <= s.level+notable {
		s.quietUntil = now
	}
}

// bound corrects the estimate with a count of the actors.
func (s *share) bound(c *census, live int64, m marks) {
	s.others = max(s.others, live-int64(c.count())*m.step())
	s.others = max(0, min(s.others, live-(c.stored.size+c.leaving)/2))
}

// learn corrects the estimate after actors without a state have left. rest is the size of those that have stayed, by what the
// removal has freed. inUse is the largest size that the other actors may have. The estimate does not rise above most.
func (s *share) learn(live, rest, inUse, most int64) {
	s.others = max(s.others, min(live-rest-inUse, most))
	s.others = max(0, min(s.others, live-rest))
}
