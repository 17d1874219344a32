package gateway

import (
	"net"
	"sync/atomic"

	"github.com/coder/websocket"

	"github.com/cajun-go/cajun/internal/budget"
	"github.com/cajun-go/cajun/internal/input"
)

// This file charges a socket to the node's budget. Anybody can open a socket, so it is idle until one of its frames is authorized.

// socketBytes is the memory of a socket besides that of its handshake: two more goroutines, and buffers.
const socketBytes = 24 << 10

const noMemoryText = "the node's memory for requests is full: connect again later"

// socketMemory has the charges of a socket and of all its frames. So a socket with many small frames counts as large.
type socketMemory struct {
	client    *budget.Client
	isSettled atomic.Bool
}

// takeMemory moves the memory of the handshake to the socket. It ends a socket that does not fit. Close the client afterwards.
func (s *socket) takeMemory(handshake *transfer) {
	handshake.input.End()
	s.client = s.budget.NewClient(s)
	s.client.Wait()
	charge := s.client.NewCharge()
	if charge.Keep(socketBytes+input.BytesOf(s.handshake)) != nil {
		s.end(closeWith(websocket.StatusTryAgainLater, noMemoryText))
	}
}

// settle keeps the socket from being evicted.
func (s *socket) settle() error {
	if s.isSettled.Load() {
		return nil
	}
	err := s.client.Settle()
	if err == nil {
		s.isSettled.Store(true)
	}
	return err
}

// Evict implements budget.Evictable. It sends no close frame, because a client can delay that.
func (s *socket) Evict() {
	conn := s.raw
	if secure, ok := conn.(interface{ NetConn() net.Conn }); ok {
		conn = secure.NetConn() // TLS would write first, too
	}
	_ = conn.Close()
}
