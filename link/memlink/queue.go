package memlink

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/link"
)

// SendBuffer is the number of bytes that can be queued from one sender to one receiver. Then Send waits for room.
const SendBuffer = 4 << 20

// errEnded is returned for a frame that is added after the end of a stream.
var errEnded = errors.New("memlink: the stream has ended")

// keepBuffer limits the memory that an idle queue keeps.
const keepBuffer = 256 << 10

// queue contains frames from one endpoint to another. Any number of senders may add frames, and one reader takes them.
type queue struct {
	encoder *link.Encoder
	faults  *atomic.Pointer[link.Faults]
	stopped chan struct{} // closed when the sender is gone
	wake    sleep.Bell    // rings when the reader must check the queue
	drop    atomic.Bool   // queued frames are dropped
	severed atomic.Bool   // a partition drops all new frames

	mu     sync.Mutex
	ready  []byte // a cajun.link.v1.Batch
	late   transit
	size   int           // bytes in ready, in late, and in the batch of the reader
	room   chan struct{} // closed when size has decreased; nil when no sender waits
	reason error         // why the stream has ended, or nil
}

// put queues a frame, and waits for room if necessary. It returns errEnded or the context's error if the frame was not
// queued.
func (q *queue) put(ctx context.Context, f *link.Frame, encoded *link.Encoded) error {
	for {
		q.mu.Lock()
		if q.reason != nil {
			q.mu.Unlock()
			return errEnded
		}
		if q.severed.Load() {
			f.AssignID()
			q.mu.Unlock()
			return nil
		}
		if q.size < SendBuffer {
			q.add(f, encoded)
			q.mu.Unlock()
			q.wake.Ring()
			return nil
		}
		if q.room == nil {
			q.room = make(chan struct{})
		}
		room := q.room
		q.mu.Unlock()
		select {
		case <-room:
		case <-ctx.Done():
			return ctx.Err()
		case <-q.stopped:
			return link.ErrClosed
		}
	}
}

// add queues a frame. The caller holds q.mu.
func (q *queue) add(f *link.Frame, encoded *link.Encoded) {
	invariant.Held(&q.mu)

	if plan := q.faults.Load(); plan != nil {
		q.size += q.late.add(q.encoder.Append(nil, f, encoded), plan)
		return
	}
	before := len(q.ready)
	q.ready = q.encoder.Append(q.ready, f, encoded)
	q.size += len(q.ready) - before
}

// take returns the frames that are due, and reuses the memory of batch. If there are none, it returns the time until
// the next frame. If the stream has ended, it also returns the reason.
func (q *queue) take(batch []byte) ([]byte, time.Duration, error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	ready, wait := q.late.arrived(q.ready)
	if cap(batch) > keepBuffer {
		batch = nil
	}
	batch, q.ready = ready, batch[:0]
	return batch, wait, q.reason
}

// done releases the room of n bytes.
func (q *queue) done(n int) {
	q.mu.Lock()
	q.size = max(0, q.size-n)
	q.makeRoom()
	q.mu.Unlock()
}

// discard drops all queued frames.
func (q *queue) discard() {
	q.mu.Lock()
	q.ready = q.ready[:0]
	q.late.frames = nil
	q.size = 0
	q.makeRoom()
	q.mu.Unlock()
}

// end refuses new frames. Queued frames are delivered before PeerDown, unless drop is set.
func (q *queue) end(reason error, drop bool) {
	q.mu.Lock()
	q.reason = reason
	q.late.frames = nil
	if drop {
		q.drop.Store(true)
		q.ready = q.ready[:0]
	}
	q.makeRoom()
	q.mu.Unlock()
	q.wake.Ring()
}

func (q *queue) makeRoom() {
	if q.room != nil {
		close(q.room)
		q.room = nil
	}
}
