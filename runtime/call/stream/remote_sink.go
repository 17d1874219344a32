package stream

import (
	"context"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

const (
	// firstProbe is how long a reader may take to confirm events before the sink sends a probe. The
	// answer to a probe shows which events were lost, and they are sent again. The time doubles up to
	// lastProbe, so that many probes fit into streamTimeout, even if half of them are lost. A reader
	// that has confirmed all events gets a probe every idleProbe.
	firstProbe = 500 * time.Millisecond
	lastProbe  = 2 * time.Second
	idleProbe  = 5 * time.Second
	// finalSendTimeout bounds the time to send the beginning and the end of a stream.
	finalSendTimeout = time.Second
)

// remoteSink passes events to a reader on another node. The link may lose, repeat or reorder
// frames. So the parts of the stream have numbers, and are kept until the reader has confirmed
// them.
type remoteSink struct {
	set     *Set
	id      uint64
	life    *lifetime
	onLeave func()     // ends life
	room    sleep.Bell // rings when the reader has confirmed parts

	mu sync.Mutex
	// kept are the parts that the reader has not received. The other fields are numbers of parts: the
	// latest one sent, the last one received by the reader, and the last one consumed by its caller.
	kept                     []*link.Response
	sent, received, consumed uint64
	// sizes are the sizes of the parts after consumed, and bytes is their sum.
	sizes []int
	bytes int
	// probe is the number of the latest probe. asked is the number of the latest part at that time.
	probe, asked uint64
	// fruitless counts the probes since the reader last made progress.
	fruitless   int
	timer       *time.Timer
	lastHeard   time.Time
	ended, gone bool
}

func newRemoteSink(set *Set, id uint64, l *lifetime, onLeave func()) *remoteSink {
	return &remoteSink{set: set, id: id, life: l, onLeave: onLeave, room: sleep.NewBell(), consumed: 1}
}

// open implements sink. After it, a cancel of the reader ends the stream and not the turn. open
// sends nothing, because the link could block the turn.
func (s *remoteSink) open() {
	s.mu.Lock()
	s.lastHeard = time.Now()
	s.timer = time.AfterFunc(firstProbe, s.checkReader)
	s.add(&link.Response{}, 0)
	s.mu.Unlock()
	s.set.addSink(s.id, s)
}

// begin implements sink.
func (s *remoteSink) begin() {
	s.mu.Lock()
	var opening *link.Response
	if len(s.kept) > 0 {
		opening = s.kept[0]
	}
	s.mu.Unlock()
	if opening != nil {
		s.sendWithTimeout(opening)
	}
}

// add adds a response of size bytes as the next part. The caller holds s.mu.
func (s *remoteSink) add(frame *link.Response, size int) *link.Response {
	invariant.Held(&s.mu)

	s.sent++
	frame.ID = s.id
	frame.Part = s.sent
	s.kept = append(s.kept, frame)
	if s.sent > s.consumed {
		s.sizes = append(s.sizes, size)
		s.bytes += size
	}
	return frame
}

// put implements sink.
func (s *remoteSink) put(ctx context.Context, _ proto.Message, payload []byte) *rpc.Failure {
	size := len(payload)
	for {
		s.mu.Lock()
		if s.ended {
			s.mu.Unlock()
			return s.life.reason() // not nil now
		}
		if hasRoom(len(s.sizes), s.bytes, size) {
			frame := s.add(&link.Response{Payload: payload}, size)
			s.mu.Unlock()
			s.send(ctx, frame)
			return nil
		}
		s.mu.Unlock()
		select {
		case <-s.room:
		case <-ctx.Done():
			return s.life.reason() // not nil now
		}
	}
}

// end implements sink.
func (s *remoteSink) end(f *rpc.Failure) {
	frame := &link.Response{Last: true}
	if f != nil {
		rpc.FillFailure(frame, f)
	}
	s.mu.Lock()
	if s.gone {
		s.mu.Unlock()
		return
	}
	s.ended = true
	s.fruitless = 0
	s.add(frame, 0)
	s.timer.Reset(firstProbe)
	s.mu.Unlock()
	s.sendWithTimeout(frame)
}

// sendWithTimeout sends a part that the reader needs even if the stream or the node has ended
// meanwhile.
func (s *remoteSink) sendWithTimeout(frame *link.Response) {
	ctx, cancel := context.WithTimeout(context.Background(), finalSendTimeout)
	defer cancel()
	s.send(ctx, frame)
}

// send passes a part to the link. If the part is lost, the answer to a probe shows that.
func (s *remoteSink) send(ctx context.Context, frame *link.Response) {
	_ = s.set.peer.SendPart(ctx, frame)
}

// progress handles the reader's report of the parts that it has received and consumed.
func (s *remoteSink) progress(p link.Progress) {
	s.mu.Lock()
	if s.gone {
		s.mu.Unlock()
		return
	}
	s.lastHeard = time.Now()
	if p.Received <= s.sent {
		for ; s.received < p.Received; s.received++ {
			dequeue(&s.kept)
		}
	}
	for ; s.consumed < p.Consumed && len(s.sizes) > 0; s.consumed++ {
		s.bytes -= dequeue(&s.sizes)
		s.fruitless = 0
	}
	var again []*link.Response
	if p.Probe != 0 && p.Probe == s.probe {
		for _, frame := range s.kept {
			if frame.Part <= s.asked {
				again = append(again, frame)
			}
		}
	}
	done := s.ended && s.received == s.sent
	s.mu.Unlock()
	s.room.Ring()
	if done {
		s.leave()
		return
	}
	if len(again) > 0 {
		s.set.peer.Go(lastProbe, func(ctx context.Context) {
			for _, frame := range again {
				s.send(ctx, frame)
			}
		})
	}
}

// checkReader sends a probe to the reader. If the reader was silent for streamTimeout, checkReader
// ends the stream.
func (s *remoteSink) checkReader() {
	s.mu.Lock()
	if s.gone {
		s.mu.Unlock()
		return
	}
	if time.Since(s.lastHeard) >= streamTimeout {
		s.mu.Unlock()
		s.leave()
		return
	}
	s.probe++
	s.asked = s.sent
	pause := idleProbe
	if len(s.kept)+len(s.sizes) > 0 {
		s.fruitless++
		pause = sleep.Backoff{First: firstProbe, Longest: lastProbe}.Pause(s.fruitless)
	}
	s.timer.Reset(pause)
	frame := &link.Response{ID: s.id, Part: s.sent, Probe: s.probe}
	s.mu.Unlock()
	s.set.peer.Go(pause, func(ctx context.Context) { s.send(ctx, frame) })
}

// probeSoon sends a probe soon, because the connection has broken and parts may be lost.
func (s *remoteSink) probeSoon() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.gone && len(s.kept) > 0 {
		s.fruitless = 0
		s.timer.Reset(firstProbe)
	}
}

// leave ends the sink: the reader has received everything, has stopped reading, or is silent.
func (s *remoteSink) leave() {
	s.mu.Lock()
	s.gone = true
	s.kept = nil
	s.timer.Stop()
	s.mu.Unlock()
	s.set.removeSink(s.id)
	s.onLeave()
}
