package gateway

import (
	"context"
	"net/http"
	"sync/atomic"
	"time"
)

// This file lets the open streams of a socket use its later headers, and asks the client for new ones.

const (
	renewFrame = `{"renew":true}`
	// renewTimeout bounds how long an event waits for the answer to a renewFrame. The client may have to fetch a token first.
	renewTimeout = 30 * time.Second
)

// headersFrame has the headers that one frame has set. It does not refer to the next frame, or an open stream would keep them all.
type headersFrame struct {
	socket *socket
	header http.Header
	// latest has the socket's latest headers frame.
	latest *atomic.Pointer[headersFrame]
	// replaced is closed when the next headers frame arrives.
	replaced chan struct{}
	// isAsked is set when the client has been asked for the next one, so that all its streams share one question.
	isAsked atomic.Bool
}

// replace returns the headers frame that follows f, or the first one of a socket if f is nil. Only the socket's reader calls it.
func (f *headersFrame) replace(s *socket, header http.Header) *headersFrame {
	next := &headersFrame{socket: s, header: header, replaced: make(chan struct{})}
	if f == nil {
		next.latest = new(atomic.Pointer[headersFrame])
		next.latest.Store(next)
		return next
	}

	next.latest = f.latest
	next.latest.Store(next)
	close(f.replaced)
	return next
}

// askForNext asks the client for the headers frame after f, unless it has come. It returns the latest one, which is f if the client
// has not answered in time.
func (f *headersFrame) askForNext(ctx context.Context) *headersFrame {
	isLatest := f.latest.Load() == f
	if isLatest && !f.isAsked.Swap(true) {
		_ = f.socket.write([]byte(renewFrame)) // an error ends the socket, and so ctx
	}

	select {
	case <-f.replaced:
	case <-time.After(renewTimeout):
	case <-ctx.Done():
	}
	return f.latest.Load()
}
