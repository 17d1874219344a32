package stream

import (
	"maps"
	"slices"
	"sync"

	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// Set has the open streams between this node and another one. The ID of a stream is the ID of the request that has
// opened it.
type Set struct {
	peer Peer

	mu      sync.Mutex
	readers map[uint64]*Reader     // streams from the other node to this one
	sinks   map[uint64]*remoteSink // streams from this node to the other one
}

// NewSet returns an empty set for the streams between this node and a peer.
func NewSet(p Peer) *Set {
	return &Set{peer: p, readers: make(map[uint64]*Reader), sinks: make(map[uint64]*remoteSink)}
}

// Len returns the number of streams that this node reads, and the number that it sends.
func (s *Set) Len() (reading, sending int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.readers), len(s.sinks)
}

// Connect makes the peer the source of the reader's events. Call Opened after it, without locks.
func (s *Set) Connect(id uint64, r *Reader) {
	r.connect(s, id)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.readers[id] = r
}

// Receive passes a part of a stream to its reader. It returns false if the stream has no reader.
func (s *Set) Receive(part *link.Response) bool {
	s.mu.Lock()
	r := s.readers[part.ID]
	s.mu.Unlock()
	if r == nil {
		return false
	}
	r.source.Receive(part)
	return true
}

// Progress handles the report of a reader on the peer.
func (s *Set) Progress(p link.Progress) {
	if o := s.sink(p.ID); o != nil {
		o.progress(p)
	}
}

// Leave ends the stream to a reader on the peer, because the reader has stopped reading.
func (s *Set) Leave(id uint64) {
	if o := s.sink(id); o != nil {
		o.leave()
	}
}

// Interrupted makes the open streams ask for the parts that were lost with a connection.
func (s *Set) Interrupted() {
	_, sinks := s.all()
	for _, o := range sinks {
		o.probeSoon()
	}
}

// End ends all streams because the session of the peer has ended.
func (s *Set) End(why string) {
	readers, sinks := s.all()
	for _, r := range readers {
		r.Fail(rpc.Lost("%s", why))
	}
	for _, o := range sinks {
		o.leave()
	}
}

func (s *Set) all() ([]*Reader, []*remoteSink) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Collect(maps.Values(s.readers)), slices.Collect(maps.Values(s.sinks))
}

func (s *Set) sink(id uint64) *remoteSink {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.sinks[id]
}

func (s *Set) addSink(id uint64, o *remoteSink) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.sinks[id] = o
}

func (s *Set) removeSink(id uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.sinks, id)
}

// removeReader returns true if the set contained the reader.
func (s *Set) removeReader(id uint64) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	_, found := s.readers[id]
	delete(s.readers, id)
	return found
}
