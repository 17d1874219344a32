package gateway

import (
	"fmt"
	"log/slog"
	"net/http"
	"sync"
	"time"

	"connectrpc.com/connect/v2"
)

// This file finds out what the middlewares of a program's server leave of a ResponseWriter.

// unwrap returns the writer inside of that of a middleware, or nil.
func unwrap(w http.ResponseWriter) http.ResponseWriter {
	if outer, ok := w.(interface{ Unwrap() http.ResponseWriter }); ok {
		return outer.Unwrap()
	}
	return nil
}

func hasFlush(w http.ResponseWriter) bool {
	switch w.(type) {
	case http.Flusher, interface{ FlushError() error }:
		return true
	}
	return false
}

// flushThrough flushes a writer. Many middlewares pass Flush on only if the next writer has that method, and know nothing of Unwrap. So
// it begins again behind each writer without it.
func flushThrough(w http.ResponseWriter) error {
	for isReached := false; w != nil; w = unwrap(w) {
		canFlush := hasFlush(w)
		if canFlush && !isReached {
			if err := http.NewResponseController(w).Flush(); err != nil {
				return err
			}
		}
		isReached = canFlush
	}
	return nil
}

// checkFlush returns an error if the messages of a stream would stay in a buffer. The innermost writer decides, because Flush of the
// others only passes the call on.
func checkFlush(w http.ResponseWriter) error {
	for inner := unwrap(w); inner != nil; inner = unwrap(w) {
		w = inner
	}
	if hasFlush(w) {
		return nil
	}
	return noFlush(w)
}

func noFlush(w http.ResponseWriter) error {
	const text = "the stream cannot be sent, because a middleware of the server hides Flush: give its ResponseWriter the method Flush or Unwrap"
	return ownError(refuse(connect.CodeUnimplemented, text)).WithCause(hide(fmt.Errorf("%s (%T)", text, w)))
}

// warnWithoutDeadlines warns once if the gateway cannot disconnect a slow client.
func warnWithoutDeadlines(w http.ResponseWriter, once *sync.Once, logger *slog.Logger) {
	for {
		if _, ok := w.(interface{ SetWriteDeadline(time.Time) error }); ok {
			return
		}
		inner := unwrap(w)
		if inner == nil {
			break
		}
		w = inner
	}
	once.Do(func() {
		logger.Warn("a middleware of the server hides the deadlines of connections, so the gateway cannot disconnect slow clients, and "+
			"they can delay Shutdown: give its ResponseWriter the method Unwrap", "type", fmt.Sprintf("%T", w))
	})
}
