package outbox

import (
	"cmp"
	"math"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// Sequencer numbers the calls and messages of one caller, and knows which of them each actor may still receive.
// The caller is a node, or a shard for the messages of its actors. The zero value is ready to use. The calls in
// progress, those that have gone ahead of them, and the stored messages bound its size.
type Sequencer struct {
	last atomic.Uint64
	mu   sync.Mutex
	// windows has the receivers of EXACTLY_ONCE calls and of messages.
	windows map[rpc.ActorID]*window
}

// Reservation is the number of a message that may or may not be stored.
type Reservation struct {
	To       rpc.ActorID
	Sequence uint64
}

// window has the calls to one actor in ascending order. Finished calls at its beginning are removed.
type window struct {
	calls []numbered
	// room is nil, or closed when there is room for another call.
	room chan struct{}
}

// numbered is the number of a call in a window.
type numbered struct {
	sequence uint64
	status   callStatus
}

// callStatus shows whether an actor may still receive a call.
type callStatus uint8

const (
	outstanding callStatus = iota
	// excepted is a dead letter that may be sent again, or a message that waits for one. The watermark passes guarantee.MaxOpen of them.
	excepted
	finished
)

// Next returns the number of a call that the receiver does not remember.
func (s *Sequencer) Next() uint64 { return s.last.Add(1) }

// Last returns the highest number so far.
func (s *Sequencer) Last() uint64 { return s.last.Load() }

// window returns the window of an actor, and creates it if necessary. s.mu is held.
func (s *Sequencer) window(to rpc.ActorID) *window {
	invariant.Held(&s.mu)

	w, ok := s.windows[to]
	if !ok {
		if s.windows == nil {
			s.windows = make(map[rpc.ActorID]*window)
		}
		w = new(window)
		s.windows[to] = w
	}
	return w
}

// Begin returns the number of an EXACTLY_ONCE call. While the caller has guarantee.MaxOutstanding calls to the actor in
// progress, it returns a channel instead. Call Begin again when that is closed.
func (s *Sequencer) Begin(to rpc.ActorID) (sequence uint64, room <-chan struct{}) {
	s.mu.Lock()
	defer s.mu.Unlock()
	w := s.window(to)
	if len(w.calls) < guarantee.MaxOutstanding {
		return s.append(w), nil
	}
	return 0, w.nextRoom()
}

// BeginAhead is Begin for a call that the earlier ones may wait for, so they must not delay it. Its attempts use WatermarkAt.
func (s *Sequencer) BeginAhead(to rpc.ActorID) (sequence uint64, room <-chan struct{}) {
	s.mu.Lock()
	defer s.mu.Unlock()
	w := s.window(to)
	if len(w.openBelow(math.MaxUint64)) < guarantee.MaxOpen {
		return s.append(w), nil
	}
	return 0, w.nextRoom()
}

func (w *window) nextRoom() <-chan struct{} {
	if w.room == nil {
		w.room = make(chan struct{})
	}
	return w.room
}

// openBelow returns the calls before a number that the actor may still receive.
func (w *window) openBelow(sequence uint64) (open []uint64) {
	for _, c := range w.calls {
		if c.sequence < sequence && c.status != finished {
			open = append(open, c.sequence)
		}
	}
	return open
}

// append adds a call to a window. s.mu is held, so that the numbers in the window ascend.
func (s *Sequencer) append(w *window) uint64 {
	invariant.Held(&s.mu)

	sequence := s.last.Add(1)
	w.calls = append(w.calls, numbered{sequence: sequence})
	return sequence
}

// Reserve returns the number of a message that will be stored first and sent later.
func (s *Sequencer) Reserve(to rpc.ActorID) Reservation {
	s.mu.Lock()
	defer s.mu.Unlock()
	return Reservation{to, s.append(s.window(to))}
}

// track makes a stored message outstanding.
func (s *Sequencer) track(to rpc.ActorID, sequence uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.window(to).put(numbered{sequence: sequence})
}

// except lets the watermark pass some messages, which may be sent later.
func (s *Sequencer) except(to rpc.ActorID, sequences ...uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	w := s.window(to)
	for _, sequence := range sequences {
		w.put(numbered{sequence, excepted})
	}
	s.trim(to, w)
}

func (w *window) put(c numbered) {
	i, found := w.find(c.sequence)
	if !found {
		w.calls = slices.Insert(w.calls, i, c)
		return
	}
	w.calls[i] = c
}

// Open returns the number of the calls that an actor may still receive, with the finished ones between them.
func (s *Sequencer) Open(to rpc.ActorID) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	if w, ok := s.windows[to]; ok {
		return len(w.calls)
	}
	return 0
}

// hasRoom reports whether the actor has room to remember the answer to a call: the call must be among the first
// guarantee.MaxOutstanding calls in its window.
func (s *Sequencer) hasRoom(to rpc.ActorID, sequence uint64) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	before := 0
	for _, c := range s.window(to).calls {
		if c.sequence >= sequence || before == guarantee.MaxOutstanding {
			break
		}
		if c.status != excepted {
			before++
		}
	}
	return before < guarantee.MaxOutstanding
}

// Watermark returns the number below which the actor will receive no more calls, except for the calls in open.
// It returns 0 if the actor has to remember no call.
func (s *Sequencer) Watermark(to rpc.ActorID) (watermark uint64, open []uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	w, ok := s.windows[to]
	if !ok {
		return 0, nil
	}
	for _, c := range w.calls {
		if c.status != excepted || len(open) == guarantee.MaxOpen {
			return c.sequence, open
		}
		open = append(open, c.sequence)
	}
	return s.last.Load() + 1, open // later calls get higher numbers
}

// WatermarkAt is Watermark for an outstanding call from BeginAhead. It passes the earlier calls, so the actor forgets the finished ones among them.
func (s *Sequencer) WatermarkAt(to rpc.ActorID, sequence uint64) (watermark uint64, open []uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return sequence, s.window(to).openBelow(sequence)
}

// Finish notes that a call will not be sent again: it was answered or given up.
func (s *Sequencer) Finish(to rpc.ActorID, sequence uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if w, ok := s.windows[to]; ok {
		if i, found := w.find(sequence); found {
			w.calls[i].status = finished
		}
		s.trim(to, w)
	}
}

// trim removes the finished calls that the watermark passes. s.mu is held.
func (s *Sequencer) trim(to rpc.ActorID, w *window) {
	invariant.Held(&s.mu)

	before := len(w.calls)
	passed := true
	open := 0
	w.calls = slices.DeleteFunc(w.calls, func(c numbered) bool {
		if c.status == excepted {
			open++
		}
		passed = passed && c.status != outstanding && open <= guarantee.MaxOpen
		return passed && c.status == finished
	})
	if w.room != nil && (len(w.calls) < before || before >= guarantee.MaxOpen) { // the end of any call makes room for BeginAhead
		close(w.room)
		w.room = nil
	}
	if len(w.calls) == 0 && w.room == nil {
		delete(s.windows, to)
	}
}

func (w *window) find(sequence uint64) (int, bool) {
	return slices.BinarySearchFunc(w.calls, sequence, func(c numbered, s uint64) int { return cmp.Compare(c.sequence, s) })
}
