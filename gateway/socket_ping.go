package gateway

import (
	"context"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
)

// This file sends the pings and pongs of a socket. Package websocket would close the connection if one of them waits for 5 s, which is
// less than a slow reader may take.

// maxPongs bounds the unsent pongs of a socket. Beyond it, the oldest is dropped: RFC 6455 demands an answer only to the latest ping.
const maxPongs = 16

// These are the first bytes of control frames.
const (
	pingFrame = 0x89
	pongFrame = 0x8a
)

// pings has the unanswered pings of both sides.
type pings struct {
	mu sync.Mutex
	// received has the payloads of the client's pings. A goroutine sends their pongs while isAnswering is set.
	received    [][]byte
	isAnswering bool
	// sent has the gateway's pings, oldest first. count numbers them.
	sent  []*sentPing
	count uint64
}

type sentPing struct {
	payload  string
	answered chan struct{}
}

// onPing queues the pong for a client's ping. It returns false, so that package websocket sends none.
func (s *socket) onPing(_ context.Context, payload []byte) bool {
	p := &s.pings
	p.mu.Lock()
	defer p.mu.Unlock()

	if len(p.received) == maxPongs {
		p.received = slices.Delete(p.received, 0, 1)
	}
	p.received = append(p.received, slices.Clone(payload))
	if !p.isAnswering {
		p.isAnswering = true
		s.tasks.Go(s.answerPings)
	}
	return false
}

// answerPings sends pongs until none is left, or a write fails.
func (s *socket) answerPings() {
	for s.pings.continueAnswering() {
		if s.beginWrite() != nil {
			return
		}
		s.endWrite()
	}
}

// continueAnswering reports whether pongs wait. Otherwise the next ping starts a new goroutine.
func (p *pings) continueAnswering() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.isAnswering = len(p.received) > 0
	return p.isAnswering
}

// writePongs sends the queued pongs.
func (s *socket) writePongs() error {
	s.pings.mu.Lock()
	payloads := s.pings.received
	s.pings.received = nil
	s.pings.mu.Unlock()

	for _, payload := range payloads {
		if err := s.writeControl(pongFrame, payload); err != nil {
			return err
		}
	}
	return nil
}

// writeControl sends a control frame. Its one Write cannot mix with a close frame, which package websocket also sends with one Write.
func (s *socket) writeControl(first byte, payload []byte) error {
	invariant.Check(len(s.writing) == 1, "a control frame is sent between beginWrite and endWrite")
	_, err := s.raw.Write(append([]byte{first, byte(len(payload))}, payload...))
	return err
}

// ping sends a heartbeat, because scripts cannot see pings, and then a ping. It reports whether the pong has arrived in time.
// The timeout begins when the ping is sent, because it can wait for many replies.
func (s *socket) ping(timeout time.Duration) bool {
	if s.write([]byte("{}")) != nil || s.beginWrite() != nil {
		return false
	}
	sent := s.pings.add()
	defer s.pings.remove(sent)
	err := s.writeControl(pingFrame, []byte(sent.payload))
	s.endWrite()
	if err != nil {
		return false
	}

	select {
	case <-sent.answered:
		return true
	case <-time.After(timeout):
	case <-s.ctx.Done():
	}
	return false
}

func (p *pings) add() *sentPing {
	p.mu.Lock()
	defer p.mu.Unlock()

	p.count++
	sent := &sentPing{payload: strconv.FormatUint(p.count, 10), answered: make(chan struct{})}
	p.sent = append(p.sent, sent)
	return sent
}

func (p *pings) remove(sent *sentPing) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.sent = slices.DeleteFunc(p.sent, func(other *sentPing) bool { return other == sent })
}

// onPong takes a pong as the answer to its ping, and to all earlier ones.
func (p *pings) onPong(_ context.Context, payload []byte) {
	p.mu.Lock()
	defer p.mu.Unlock()

	end := 1 + slices.IndexFunc(p.sent, func(sent *sentPing) bool { return sent.payload == string(payload) })
	for _, sent := range p.sent[:end] {
		close(sent.answered)
	}
	p.sent = slices.Delete(p.sent, 0, end)
}
