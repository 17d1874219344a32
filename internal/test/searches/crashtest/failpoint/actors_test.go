//go:build slow && unix

package failpoint

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"

	"github.com/cajun-go/cajun/guarantee"
	failpointv1 "github.com/cajun-go/cajun/internal/test/searches/crashtest/gen/failpoint/v1"
	"github.com/cajun-go/cajun/internal/test/searches/crashtest/gen/failpoint/v1/failpointv1cajun"
)

// hostScribes returns the option with which a node hosts the kind Scribe, the actors of these tests.
func hostScribes() cajun.Option {
	return failpointv1cajun.HostScribe(func(self *cajun.Self, state *failpointv1.ScribeState) (*scribe, error) {
		return &scribe{self: self, state: state}, nil
	})
}

// scribe implements failpointv1cajun.Scribe.
type scribe struct {
	self  *cajun.Self
	state *failpointv1.ScribeState
}

func (s *scribe) pid(key string) failpointv1cajun.ScribePid {
	return failpointv1cajun.NewScribePid(s.self, key)
}

// enter records that a call took effect, and returns the number of recorded effects.
func (s *scribe) enter(name string) uint64 {
	if s.state.Entries == nil {
		s.state.Entries = make(map[string]uint32)
	}
	s.state.Entries[name]++
	n := uint64(0)
	for _, times := range s.state.Entries {
		n += uint64(times)
	}
	return n
}

func (s *scribe) fault(format string, args ...any) {
	if len(s.state.Faults) < 20 {
		s.state.Faults = append(s.state.Faults, fmt.Sprintf(format, args...))
	}
}

// send sends the next numbered note to another scribe, and returns its number.
func (s *scribe) send(ctx context.Context, to string) (uint64, error) {
	if s.state.Sent == nil {
		s.state.Sent = make(map[string]uint64)
	}
	s.state.Sent[to]++
	return s.state.Sent[to], s.pid(to).Note(ctx, &failpointv1.NoteRequest{From: s.self.Key(), Number: s.state.Sent[to]})
}

// Enter implements failpointv1cajun.Scribe.
func (s *scribe) Enter(_ context.Context, req *failpointv1.EnterRequest) (*failpointv1.EnterReply, error) {
	return &failpointv1.EnterReply{Entries: s.enter(req.GetName())}, nil
}

// Chain implements failpointv1cajun.Scribe.
func (s *scribe) Chain(ctx context.Context, req *failpointv1.ChainRequest) (*failpointv1.ChainReply, error) {
	reply := &failpointv1.ChainReply{Entries: []uint64{s.enter(req.GetName())}}
	if to := req.GetNoteTo(); to != "" {
		if _, err := s.send(ctx, to); err != nil {
			return nil, err
		}
	}
	for i, next := range req.GetNext() {
		rest := proto.CloneOf(req)
		rest.Next = nil
		if !req.GetSpread() {
			rest.Next = req.GetNext()[i+1:]
		}
		r, err := s.pid(next).Chain(cajun.WithLevel(ctx, guarantee.ExactlyOnce), rest)
		if err != nil && !(isRefusal(err) && req.GetTolerant()) {
			return nil, err
		}
		reply.Entries = append(reply.Entries, r.GetEntries()...)
		if !req.GetSpread() {
			break
		}
	}
	if s.self.Key() == req.GetRefusing() {
		return nil, connect.NewError(connect.CodeOutOfRange, "refused as requested")
	}
	return reply, nil
}

// isRefusal reports whether a scribe has refused a chain as it was asked to.
func isRefusal(err error) bool { return connect.CodeOf(err) == connect.CodeOutOfRange }

// Post implements failpointv1cajun.Scribe.
func (s *scribe) Post(ctx context.Context, req *failpointv1.PostRequest) (*failpointv1.PostReply, error) {
	s.enter(req.GetName())
	reply := new(failpointv1.PostReply)
	for range req.GetNotes() {
		reply.Last = nil
		for _, to := range req.GetTo() {
			last, err := s.send(ctx, to)
			if err != nil {
				return nil, err
			}
			reply.Last = append(reply.Last, last)
		}
	}
	if after := req.GetRingAfterNanos(); after > 0 {
		ring := &failpointv1.RingRequest{Name: req.GetName(), Witness: req.GetWitness()}
		if err := cajun.Schedule(ctx, s.pid(s.self.Key()).Ring, ring, cajun.Timer{Name: req.GetName(), After: time.Duration(after)}); err != nil {
			return nil, err
		}
	}
	return reply, nil
}

// Note implements failpointv1cajun.Scribe.
func (s *scribe) Note(_ context.Context, req *failpointv1.NoteRequest) error {
	if s.state.Notes == nil {
		s.state.Notes = make(map[string]*failpointv1.Notes)
	}
	notes := s.state.Notes[req.GetFrom()]
	if notes == nil {
		notes = new(failpointv1.Notes)
		s.state.Notes[req.GetFrom()] = notes
	}
	notes.Numbers = append(notes.Numbers, req.GetNumber())
	return nil
}

// Ring implements failpointv1cajun.Scribe.
func (s *scribe) Ring(ctx context.Context, req *failpointv1.RingRequest) error {
	if req.GetEveryNanos() > 0 {
		s.tick(ctx, req)
	} else {
		s.enter(ringOf(req.GetName()))
	}
	_, err := s.send(ctx, req.GetWitness())
	return err
}

// ringOf names the entry that a timer without a period makes.
func ringOf(name string) string { return "ring of " + name }

// tick checks a call of a periodic timer: its due time must be later than the last one, and a whole number of periods
// after the first one.
func (s *scribe) tick(ctx context.Context, req *failpointv1.RingRequest) {
	call, _ := cajun.CallFrom(ctx)
	timer, text, _ := strings.Cut(call.ID, "@")
	timer = timer[:max(0, strings.LastIndexByte(timer, '/'))] // each tick has a number of its own
	due, err := strconv.ParseInt(text, 10, 64)
	if err != nil {
		s.fault("the ID %q has no due time", call.ID)
		return
	}
	if s.state.Ticks == nil {
		s.state.Ticks = make(map[string]*failpointv1.Ticks)
	}
	ticks := s.state.Ticks[req.GetName()]
	switch {
	case ticks == nil:
		ticks = &failpointv1.Ticks{Timer: timer, FirstDue: due}
		s.state.Ticks[req.GetName()] = ticks
	case ticks.GetTimer() != timer:
		s.fault("the timer %s has become %s", ticks.GetTimer(), timer)
	case due <= ticks.GetLastDue():
		s.fault("the timer %s called for the due time %d after it had called for %d", timer, due, ticks.GetLastDue())
	case (due-ticks.GetFirstDue())%req.GetEveryNanos() != 0:
		s.fault("the timer %s called for the due time %d, which is no whole number of periods after the first one",
			timer, due)
	}
	ticks.LastDue = due
	ticks.Count++
}

// Read implements failpointv1cajun.Scribe.
func (s *scribe) Read(context.Context, *failpointv1.ReadRequest) (*failpointv1.ScribeState, error) {
	return s.state, nil
}
