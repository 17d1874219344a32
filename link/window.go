package link

import "math"

const (
	windowWords = 64 // number of words of 64 IDs; must be a power of two
	allSeen     = math.MaxUint64
)

// Window remembers the frame IDs of one sender, to detect duplicate frames. It remembers at least the 4,032 IDs below
// the highest one, and treats older IDs as duplicates. It takes 8 bytes while IDs arrive without gaps, and at most 512
// bytes. The zero Window is ready to use. It is not safe for concurrent use.
type Window struct {
	// low is the number of the first remembered word of 64 IDs. All IDs in words below it are refused.
	low uint64
	// words is a ring of bitmaps, starting with the word low. Its length is a power of two.
	words []uint64
}

// Admit returns true exactly once per id. It returns false if id is 0, was admitted before, or is too far below the
// highest one.
func (w *Window) Admit(id uint64) bool {
	word := id / 64
	bit := uint64(1) << (id % 64)
	if id == 0 || word < w.low {
		return false
	}
	w.reach(word)
	slot := w.slot(word)
	if *slot&bit != 0 {
		return false
	}
	*slot |= bit
	for {
		lowest := w.slot(w.low)
		if *lowest != allSeen {
			return true
		}
		*lowest = 0
		w.low++
	}
}

// slot returns the place of a word in the ring.
func (w *Window) slot(word uint64) *uint64 { return &w.words[word&uint64(len(w.words)-1)] }

// reach extends the remembered words up to word.
func (w *Window) reach(word uint64) {
	if w.words == nil {
		w.words = []uint64{1} // mark ID 0 as seen, so that the first word can become full
	}
	if word-w.low >= windowWords {
		w.slide(word - windowWords + 1)
	}
	size := uint64(len(w.words))
	for size <= word-w.low {
		size *= 2
	}
	if size == uint64(len(w.words)) {
		return
	}
	grown := make([]uint64, size)
	for i := range uint64(len(w.words)) {
		grown[(w.low+i)%size] = *w.slot(w.low + i)
	}
	w.words = grown
}

// slide forgets all words below low.
func (w *Window) slide(low uint64) {
	for i := range min(low-w.low, uint64(len(w.words))) {
		*w.slot(w.low + i) = 0
	}
	w.low = low
}
