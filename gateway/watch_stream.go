package gateway

import (
	"context"
	"errors"
	"net/http"
	"time"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connectproto"

	watchv1 "github.com/cajun-go/cajun/gen/cajun/watch/v1"
	"github.com/cajun-go/cajun/internal/budget"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/runtime/dispatch"
)

// This file serves the watches of one request, in the goroutine of that request. It takes results only while the client keeps up, so a
// slow client skips results, and nothing waits in a queue.

const (
	maxWatchesPerStream = 256
	// heartbeat is the time between two messages without updates. Proxies close quiet connections, nginx after 60 s.
	heartbeat = 15 * time.Second
	// fullBatch is the size from which a stream writes before it takes further results, in bytes.
	fullBatch = 64 << 10
	// beginsFor is how long a stream begins watches before it turns to the results of the others.
	beginsFor = 20 * time.Millisecond
)

// watchStream serves watches until the client leaves, or until all have ended.
type watchStream struct {
	*handler
	request  *http.Request
	transfer *transfer
	// info describes the request for interceptors.
	info   *connect.CallInfo
	format format
	binary *connectproto.BinaryCodec
	send   func(*batch) error
	// client has the charges of the watches.
	client *budget.Client

	watches []*watch
	// bell rings when a watch may have a result, or may begin.
	bell  sleep.Bell
	alarm *time.Timer
	batch batch
	// lastBegin is the start of the last round in which a watch has begun. Each round has time for at least one.
	lastBegin time.Time
}

func (s *watchStream) isIntercepted() bool { return len(s.config.interceptors) > 0 }

// open makes the request a stream with these watches. Call close afterwards, unless it fails.
func (s *watchStream) open(asked []*watchv1.Watch) error {
	if len(asked) == 0 || len(asked) > maxWatchesPerStream {
		return refuse(connect.CodeInvalidArgument, "the stream has %d watches: send 1 to %d, and open more streams for more",
			len(asked), maxWatchesPerStream)
	}
	if err := s.transfer.reserveStreams(len(asked)); err != nil {
		return err
	}
	s.transfer.becomeStream()
	s.client = s.budget.NewClient(nil)
	s.bell, s.binary = sleep.NewBell(), connectproto.NewBinaryCodec()
	for _, a := range asked {
		s.watches = append(s.watches, newWatch(s, a))
	}
	return nil
}

func (s *watchStream) close() {
	if s.alarm != nil {
		s.alarm.Stop()
	}
	for _, w := range s.watches {
		w.stop()
	}
}

// run sends updates and heartbeats.
func (s *watchStream) run(ctx context.Context) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	defer context.AfterFunc(s.transfer.closing, func() { cancel(errClosing) })()
	defer context.AfterFunc(ctx, s.bell.Ring)()
	beat := time.NewTicker(heartbeat)
	defer beat.Stop()
	for {
		left, err := s.round(ctx)
		switch {
		case errors.Is(context.Cause(ctx), errClosing) || errors.Is(err, errClosing):
			return refuse(connect.CodeUnavailable, closingText)
		case err != nil || left == 0:
			return err
		}
		select {
		case <-s.bell:
		case <-beat.C:
			if err := s.send(&s.batch); err != nil {
				return err
			}
			s.stopStale(ctx)
		}
	}
}

// stopStale stops the watches whose schema has changed, although their results have not.
func (s *watchStream) stopStale(ctx context.Context) {
	for _, w := range s.watches {
		if w.reader != nil && w.isStale(ctx) {
			w.stop()
		}
	}
}

// round sends at most one update of each watch. It returns the number of watches that have not ended.
func (s *watchStream) round(ctx context.Context) (left int, err error) {
	began := time.Now()
	var due time.Time // when the next watch begins
	for i, w := range s.watches {
		if w.isEnded {
			continue
		}
		u, err := s.step(ctx, w, began)
		if err != nil {
			return 0, err
		}
		if u != nil {
			s.batch.entries, s.batch.size = append(s.batch.entries, entry{i, w.origin, u}), s.batch.size+len(u.encoded)
		}
		if s.batch.size >= fullBatch {
			if err := s.flush(); err != nil {
				return 0, err
			}
		}
		if w.isEnded {
			s.transfer.place.releaseStream()
			continue
		}
		left++
		if w.reader == nil && !w.beginAt.After(began) {
			s.bell.Ring()
		} else if w.reader == nil && (due.IsZero() || w.beginAt.Before(due)) {
			due = w.beginAt
		}
	}
	s.ringAt(due)
	return left, s.flush()
}

// step lets a watch begin or take a result. An error ends the stream.
func (s *watchStream) step(ctx context.Context, w *watch, began time.Time) (u *update, err error) {
	if w.reader == nil {
		if dispatch.Of(s.node).Context.Err() != nil { // the handler of NewHandler outlives its node
			return nil, errClosing
		}
		if !w.beginAt.After(began) && (time.Since(began) < beginsFor || !s.lastBegin.Equal(began)) {
			s.lastBegin, u = began, w.begin(ctx)
		}
	} else if result := w.reader.Take(); result != nil && result.IsLast {
		return nil, errClosing
	} else if result != nil {
		u = w.deliver(ctx, result, time.Now())
	}
	return u, ctx.Err() // u could be an error that comes from the end of ctx
}

// ringAt rings the bell at a time, unless that is zero.
func (s *watchStream) ringAt(due time.Time) {
	switch {
	case due.IsZero():
	case s.alarm == nil:
		s.alarm = time.AfterFunc(time.Until(due), s.bell.Ring)
	default:
		s.alarm.Reset(time.Until(due))
	}
}

// flush sends the batch, unless it is empty.
func (s *watchStream) flush() error {
	if len(s.batch.entries) == 0 {
		return nil
	}
	err := s.send(&s.batch)
	clear(s.batch.entries)
	s.batch = batch{entries: s.batch.entries[:0]}
	return err
}
