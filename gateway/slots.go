package gateway

import (
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/internal/input"
)

// noSlotError returns the error of a request that gets no slot.
func noSlotError() error {
	return noRoom("the gateway already serves the maximum number of requests: try again later")
}

const (
	// crowdedFor is how long a gateway counts as crowded after it has refused a request. Refused clients return within this time.
	crowdedFor = 2 * usualRetry
	// justRefused is shorter than the time that proves an overload to a node, so that the refusals of one burst do not.
	justRefused = 250 * time.Millisecond
	// heldPerFree is how many slots one method may hold for each free one, in a crowded gateway.
	heldPerFree = 8
)

// slots bounds the running requests. Calls that wait for a busy node hold their slots, so a flood of one method would take each slot
// that becomes free. Therefore a crowded gateway keeps some slots free for the methods that hold few.
type slots struct {
	mu   sync.Mutex
	free int
	// held counts the running requests by method. It has no zeros, so the number of slots bounds it.
	held map[string]int
	// refused is the time of the latest refusal.
	refused time.Time
	// freeStreams is the room for further streams and watches, which hold no slots.
	freeStreams atomic.Int64
}

// take reports whether a request of a method gets a slot. Then call release.
func (s *slots) take(method string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.free == 0 || (s.held[method] >= heldPerFree*s.free && time.Since(s.refused) < crowdedFor) {
		s.refused = time.Now()
		return false
	}
	s.free--
	s.held[method]++
	return true
}

func (s *slots) release(method string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.free++
	s.held[method]--
	if s.held[method] == 0 {
		delete(s.held, method)
	}
}

// methodOf returns the last two parts of a path. In a call, these are the service and the method.
func methodOf(path string) string {
	last := max(strings.LastIndexByte(path, '/'), 0)
	return path[strings.LastIndexByte(path[:last], '/')+1:]
}

// place is what a request holds of the limits: a slot, or room for streams. The nil value is for requests that the gateway makes
// itself, within another one.
type place struct {
	slots   *slots
	method  string
	hasSlot bool
	// share has a token for each slot of a socket. It is nil for an HTTP request.
	share   chan struct{}
	streams int64
	// memory is that of the request or of the frame.
	memory interface{ Keep(bytes int64) error }
	// settle is nil, or tells a socket that its client was authorized.
	settle       func() error
	isAuthorized bool
}

// isCrowded reports whether the gateway has just refused a request, and the method of this one holds many slots. Its calls then wait
// at their node, which would never see enough of them to find its overload.
func (p *place) isCrowded() bool {
	if p == nil {
		return false
	}
	s := p.slots
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.held[p.method] > s.free && time.Since(s.refused) < justRefused
}

// reserveStreams takes room for n streams or watches.
func (p *place) reserveStreams(n int) error {
	if p == nil {
		return nil
	}
	if p.slots.freeStreams.Add(-int64(n)) < 0 {
		p.slots.freeStreams.Add(int64(n))
		return noRoom("the gateway already serves the maximum number of streams and watches: try again later, or use more gateways")
	}
	p.streams += int64(n)
	return refusalOf(p.memory.Keep(int64(n) * streamBytes))
}

// streamBytes is the memory of an open stream or watch without its request.
const streamBytes = 8 << 10

// noteAuthorized is called before an authorized call runs. After an error, it must not run.
func (p *place) noteAuthorized() error {
	if p == nil {
		return nil
	}
	p.isAuthorized = true
	if p.settle == nil {
		return nil
	}
	return refusalOf(p.settle())
}

// refusalOf returns the refusal for an error of the budget, and nil for nil.
func refusalOf(full error) error {
	if full == nil {
		return nil
	}
	return notExecuted(input.Refusal(full))
}

// releaseStream returns the room of a watch that has ended.
func (p *place) releaseStream() {
	if p != nil {
		p.streams--
		p.slots.freeStreams.Add(1)
	}
}

// releaseSlot returns the slot, unless that was done before.
func (p *place) releaseSlot() {
	if p != nil && p.hasSlot {
		p.hasSlot = false
		p.slots.release(p.method)
		if p.share != nil {
			<-p.share
		}
	}
}

// Return implements input.Slot. Otherwise clients that send slowly could hold all slots, even without any permission.
func (p *place) Return() { p.releaseSlot() }

// Retake implements input.Slot.
func (p *place) Retake() error {
	p.hasSlot = p.slots.take(p.method)
	if !p.hasSlot {
		return noSlotError()
	}
	return nil
}

// release returns everything.
func (p *place) release() {
	p.releaseSlot()
	p.slots.freeStreams.Add(p.streams)
}
