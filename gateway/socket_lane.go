package gateway

import (
	"slices"
	"sync"
)

// This file orders the frames of a socket. The runtime keeps the program order of a sender: a call that is made after another one has
// returned runs after it, at all delivery levels and through moves. So a socket makes one call at a time to each actor, like one
// goroutine, and needs no ordering rules of its own.

// maxPerLane bounds the frames of one socket that wait for one actor. It is below maxOpenPerSocket, so that one slow actor does not
// cost the client its socket.
const maxPerLane = 256

// laneID names an actor. kind is the same for all aliases.
type laneID struct{ kind, key string }

// lanes has a FIFO queue for each actor with unfinished frames. The zero value is ready to use.
type lanes struct {
	mu      sync.Mutex
	byActor map[laneID][]*ticket
}

// ticket is a place in a lane.
type ticket struct {
	lane laneID
	// isFirst is closed when all earlier tickets have left. It is nil if there were none.
	isFirst chan struct{}
}

// join appends a ticket to a lane. It returns nil if the lane is full.
func (l *lanes) join(id laneID) *ticket {
	l.mu.Lock()
	defer l.mu.Unlock()

	queue := l.byActor[id]
	if len(queue) >= maxPerLane {
		return nil
	}
	t := &ticket{lane: id}
	if len(queue) > 0 {
		t.isFirst = make(chan struct{})
	}
	if l.byActor == nil {
		l.byActor = make(map[laneID][]*ticket)
	}
	l.byActor[id] = append(queue, t)
	return t
}

// leave removes a ticket from any place in its lane, unless it has left already.
func (l *lanes) leave(t *ticket) {
	l.mu.Lock()
	defer l.mu.Unlock()

	queue := l.byActor[t.lane]
	at := slices.Index(queue, t)
	if at < 0 {
		return
	}
	queue = slices.Delete(queue, at, at+1)
	if len(queue) == 0 {
		delete(l.byActor, t.lane)
		return
	}
	l.byActor[t.lane] = queue
	if at == 0 {
		close(queue[0].isFirst)
	}
}
