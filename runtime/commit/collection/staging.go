package collection

import (
	"slices"
	"time"

	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/state"
)

// This file lets an import fill generations in many commits, and show them in one. A staged generation counts as dropped, so no reader
// and no SQL view sees it, but the sweep leaves it alone.
//
// Rows that are no part of a collection, or that have to be merged with others, are packed: they wait in one more staged generation, in
// the order of their arrival. Its header also counts the steps of the import, and has the time at which all staged rows are dropped.

const (
	// packedNumber is the number of the collection with the packed rows. No field can have it.
	packedNumber = rowspec.HistoryNumber + 1
	// StagingTime is how long staged rows wait for the next step.
	StagingTime = time.Hour
	// stagedDistance is how many generations handlers can begin before they pass a staged one.
	stagedDistance = maxHeaders
)

// IsStaged reports whether an import fills the generation.
func (h Header) IsStaged() bool { return h.StagedBy != 0 }

// Packed returns the header of the packed rows. Its field Last counts them.
func (hs Headers) Packed() (h Header, exists bool) { return hs.staged(packedNumber) }

// IsStaging reports whether an import fills a generation of a collection.
func (hs Headers) IsStaging(number uint32) bool {
	_, exists := hs.staged(number)
	return exists
}

func (hs Headers) staged(number uint32) (h Header, exists bool) {
	if i := slices.IndexFunc(hs, func(h Header) bool { return h.IsStaged() && h.Number() == number }); i >= 0 {
		return hs[i], true
	}
	return h, false
}

// unstage leaves all staged rows to the sweep.
func (c *Changes) unstage() {
	for _, h := range slices.Clone(c.headers) {
		if h.IsStaged() {
			c.set(Header{ID: h.ID, Gaps: h.Gaps, IsDropped: true})
		}
	}
}

// WithoutStaged returns c with the deletion of all staged rows. If c is nil, hs has the headers of the actor.
func (c *Changes) WithoutStaged(hs Headers) *Changes {
	c = c.continued(hs)
	c.unstage()
	return c
}

// Staging makes the changes of one step of an import.
type Staging struct {
	c     *Changes
	run   uint64
	steps uint32
}

func (hs Headers) countStaged() (n uint32) {
	for _, h := range hs {
		if h.IsStaged() {
			n++
		}
	}
	return n
}

// StagedSteps returns how many steps of an import the actor has. It returns 0 if some of them are gone.
func (hs Headers) StagedSteps(run uint64) uint32 {
	if h, _ := hs.Packed(); h.StagedBy == run && h.StagedGenerations == hs.countStaged() {
		return h.StagedSteps
	}
	return 0
}

// BeginStaging begins the step of an import behind so many staged ones. The first one drops what other imports have staged. It returns nil if
// the actor does not have exactly these steps.
func BeginStaging(hs Headers, run uint64, steps uint32) *Staging {
	s := &Staging{newChanges(hs), run, steps}
	if steps == 0 {
		s.c.unstage()
	} else if hs.StagedSteps(run) != steps {
		return nil
	}
	return s
}

// Generation returns the header of the staged generation of a collection, which it begins if necessary.
func (s *Staging) Generation(number uint32) Header {
	h, exists := s.c.headers.staged(number)
	if exists {
		return h
	}
	h = Header{ID: uint64(number) << 32, Gaps: []state.Span{state.AllKeys()}, IsDropped: true, StagedBy: s.run}
	for _, other := range s.c.headers {
		if other.Number() == number {
			h.ID = other.ID
		}
	}
	h.ID += stagedDistance
	s.c.set(h)
	return h
}

// Put stages a row. last is the number in its key if the collection is a log, and otherwise 0.
func (s *Staging) Put(number uint32, key string, value []byte, last int64) {
	s.c.add(op{kind: put, id: s.Generation(number).ID, span: state.KeySpan(key), value: value})
	s.Raise(number, last)
}

// Raise notes the highest number that a row of a collection has had.
func (s *Staging) Raise(number uint32, last int64) {
	h := s.Generation(number)
	h.Last = max(h.Last, last)
	s.c.set(h)
}

// Pack stages a packed row. isWork is true if the actor has to be held for it.
func (s *Staging) Pack(value []byte, isWork bool) {
	last := s.Generation(packedNumber).Last + 1
	s.Put(packedNumber, rowspec.Encode(last), value, last)
	if isWork {
		s.noteValues(packedNumber)
	}
}

// HasWork reports whether a call of Pack in any step had isWork.
func (s *Staging) HasWork() bool {
	h, _ := s.c.headers.Packed()
	return h.HasValues
}

// NoteHistoryValues notes that the staged history has an entry with values.
func (s *Staging) NoteHistoryValues() { s.noteValues(rowspec.HistoryNumber) }

func (s *Staging) noteValues(number uint32) {
	h := s.Generation(number)
	h.HasValues = true
	s.c.set(h)
}

// Keep returns the changes of a step that others follow. The error wraps ErrLimit.
func (s *Staging) Keep(now time.Time) (*Changes, error) {
	h := s.Generation(packedNumber)
	h.StagedSteps, h.StagedGenerations, h.Due = s.steps+1, s.c.headers.countStaged(), now.Add(StagingTime).UnixMilli()&^3
	s.c.set(h)
	return s.c, s.room()
}

func (s *Staging) room() error {
	if len(s.c.headers) > max(maxHeaders, len(s.c.before)) {
		return ErrGaps
	}
	return nil
}

// Show returns the changes of the last step, in which the staged generations take the place of the live ones. If replacesAll is true, it
// drops all other collections. Packed rows stay until WithoutStaged. It returns nil if handlers have passed a staged generation, because the
// live one must be the last.
func (s *Staging) Show(specs Specs, now time.Time, replacesAll bool) (*Changes, error) {
	c, before := s.c, slices.Clone(s.c.headers)
	for _, h := range before {
		staged, isReplaced := before.staged(h.Number())
		switch {
		case isReplaced && h.ID > staged.ID:
			return nil, nil
		case !h.IsDropped && (replacesAll || isReplaced):
			c.drop(h.ID)
		case !h.IsStaged():
		case h.Number() != packedNumber:
			c.set(shown(h, before, specs[h.Number()], now, replacesAll))
		case h.Last == 0:
			c.set(Header{ID: h.ID, IsDropped: true})
		default:
			h.Due = 0
			c.set(h)
		}
	}
	return c, s.room()
}

// shown returns the live header of a staged generation. spec may be nil.
func shown(staged Header, before Headers, spec *rowspec.Spec, now time.Time, beginsAnew bool) Header {
	h := Header{ID: staged.ID, Last: staged.Last, HasValues: staged.HasValues}
	if old, _ := before.Live(h.Number()); !beginsAnew {
		h.Last = max(h.Last, old.Last)
	}
	if spec != nil && spec.TTL > 0 {
		h.Due = nextSearch(spec, now)
		h.TTL = spec.TTL
	}
	return h
}

// GapCount foresees whether rows can be put into a collection while no sweep runs.
type GapCount struct {
	gaps        []state.Span
	added, size int
}

// CountGaps returns the GapCount of a collection.
func CountGaps(h Header) *GapCount { return &GapCount{gaps: h.Gaps, size: bytesOf(h.Gaps)} }

// Put notes a row. It returns ErrGaps if Turn.Put may do so.
func (g *GapCount) Put(key string) error {
	if !isInGap(g.gaps, key) {
		return nil
	}
	g.added++
	g.size += 2*len(key) + 1
	if len(g.gaps)+g.added > MaxGaps || g.size > maxGapBytes {
		return ErrGaps
	}
	return nil
}
