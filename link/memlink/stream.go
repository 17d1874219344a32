package memlink

import (
	"context"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/encoding/protowire"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/link"
)

// stream connects two endpoints.
type stream struct {
	in    [2]*inbox // the owner of the first one has opened the stream
	ended atomic.Bool
	// The fields below are guarded by Network.mu. detect ends the stream after a partition, and is nil without one.
	detect  *time.Timer
	readers int
}

// stopDetection keeps an earlier partition from ending the stream. The caller holds Network.mu.
func (s *stream) stopDetection() {
	invariant.Held(&s.in[0].owner.network.mu)

	if s.detect != nil {
		s.detect.Stop()
		s.detect = nil
	}
}

// to returns the inbox for frames to the session.
func (s *stream) to(session string) *inbox {
	if s.in[0].owner.cfg.Session == session {
		return s.in[0]
	}
	return s.in[1]
}

// severed reports whether a partition drops frames in at least one direction.
func (s *stream) severed() bool { return s.in[0].severed.Load() || s.in[1].severed.Load() }

// inbox contains the frames from one endpoint that another one has not received yet. Its goroutine, run, belongs to the
// receiving endpoint.
type inbox struct {
	queue
	stream *stream
	owner  *endpoint
	from   *endpoint
}

func newInbox(s *stream, owner, from *endpoint) *inbox {
	in := &inbox{stream: s, owner: owner, from: from}
	in.encoder = from.encoder
	in.faults = &from.network.faults
	in.stopped = from.stopped
	in.wake = sleep.NewBell()
	in.late.route = from.number<<32 | owner.number
	return in
}

// run delivers frames until the stream has ended or the owner is gone.
func (in *inbox) run() {
	defer in.owner.network.release(in.stream)
	decoder := link.NewDecoder(in.owner.cfg.MaxMessage)
	timer := time.NewTimer(time.Hour)
	defer timer.Stop()
	var batch []byte
	for in.owner.mayRun(context.Background()) == nil {
		var wait time.Duration
		var reason error
		batch, wait, reason = in.take(batch)
		switch {
		case len(batch) > 0:
			in.deliver(decoder, batch)
			in.done(len(batch))
		case reason != nil:
			// If the stream has ended because the owner was killed, the owner gets no more calls.
			if in.owner.mayRun(context.Background()) == nil {
				in.owner.cfg.Receiver.PeerDown(in.from.cfg.Session, reason)
			}
			return
		default:
			timer.Reset(wait)
			select {
			case <-in.wake:
			case <-timer.C:
			case <-in.owner.stopped:
			}
		}
	}
}

// deliver calls the receiver with each frame of a batch, until the owner stops or the frames are dropped.
func (in *inbox) deliver(decoder *link.Decoder, batch []byte) {
	err := link.WalkBatch(batch, func(field protowire.Number, content []byte) error {
		f, err := decoder.Frame(field, content)
		if err != nil {
			return err
		}
		if in.owner.mayRun(context.Background()) != nil || in.drop.Load() {
			return errEnded
		}
		in.owner.cfg.Receiver.Receive(in.from.cfg.Session, f)
		return nil
	})
	if err != nil && err != errEnded {
		panic("memlink: a frame that was checked does not decode: " + err.Error())
	}
}
