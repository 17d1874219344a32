package query

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"math"
	"sync"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/dispatch"
	"github.com/cajun-go/cajun/state"
)

const (
	// maxReading bounds readEntries with its loop, because a store cannot clean up while it keeps a moment for a reader.
	maxReading = time.Minute
	// maxCursors bounds how many loops of other nodes a node serves.
	maxCursors = 64
	// maxBatch is the size in bytes up to which a reply to another node gets more states.
	maxBatch = 512 << 10
)

// readEntries calls yield with the entries in a range of the index and the states of their actors, until it returns false. All
// are as of one moment. r.Limit may be 0 for all.
func (q Query) readEntries(ctx context.Context, r state.Range, yield func(entry) bool) error {
	// A store may have read ahead. The limit holds then, too, so that it does not depend on the number of actors.
	inTime := func(read func(*search, context.Context, func(entry) bool) *rpc.Failure) searchFunc {
		return func(limited context.Context, s *search) *rpc.Failure {
			isLate := false
			hasLeft := false
			fail := read(s, limited, func(f entry) bool {
				s.leave() // the program's loop may take long, and may make further queries
				isLate = limited.Err() != nil
				hasLeft = !isLate && !yield(f)
				return !isLate && !hasLeft
			})
			switch {
			case hasLeft:
				s.building = nil
				return nil
			case !isLate && (fail == nil || limited.Err() == nil):
				return fail
			case ctx.Err() != nil:
				return rpc.Interrupted(rpc.CauseOf(ctx), guarantee.NotExecuted, "while the states of "+q.kind.Name+" were read")
			}
			return rpc.Refuse(connect.CodeDeadlineExceeded, "the loop over the states of %s has not ended within %v: collect what "+
				"you need in the loop and work afterwards, or use StatesPage", q.kind.Name, maxReading)
		}
	}
	return runSearch(ctx, q, r, maxReading, inTime((*search).read), inTime((*search).readElsewhere))
}

// read is Query.readEntries with the node's state store.
func (s *search) read(ctx context.Context, yield func(entry) bool) *rpc.Failure {
	s.part.Limit = cmp.Or(s.part.Limit, math.MaxInt32)
	hasYielded := false
	return s.whileComplete(ctx, func(part state.Range, isComplete func() bool) (damage error) {
		if hasYielded {
			return errors.New("the index was built again during the loop, so actors may be missing: begin again")
		}
		err := s.State.Read(journal.WithFirstRows(ctx), part, journal.StateRow, func(a state.FoundActor) bool {
			if !hasYielded && !isComplete() {
				return false
			}
			encoded, err := journal.StateIn(a.Snapshot)
			hasYielded = true
			if err != nil {
				damage = fmt.Errorf("the actor %q: %w", a.Actor.Key, err)
			}
			return err == nil && yield(entry{a.Found, encoded})
		})
		return cmp.Or(damage, err)
	})
}

// readElsewhere is read for a node without a state store. Another node keeps a cursor for it.
func (s *search) readElsewhere(ctx context.Context, yield func(entry) bool) *rpc.Failure {
	cursor := rand.Text()
	reply := new(adminv1.ReadActorsReply)
	to, fail := s.askAny(ctx, &adminv1.ReadActors{Cursor: cursor, Range: s.encode()}, reply)
	defer func() {
		if reply.GetMore() { // without an answer, the cursor ends after maxReading
			_ = s.ask(context.WithoutCancel(ctx), to, &adminv1.ReadActors{Cursor: cursor, Close: true}, reply)
		}
	}()
	for fail == nil {
		for _, f := range reply.GetFound() {
			if !yield(s.decodeFound(f)) {
				return nil
			}
		}
		s.building = reply.GetBuilding()
		if !reply.GetMore() {
			return nil
		}
		reply.Reset()
		fail = s.ask(ctx, to, &adminv1.ReadActors{Cursor: cursor}, reply)
	}
	return fail
}

// Cursors serves the loops of Query.readEntries on other nodes. The zero value is ready for use.
type Cursors struct {
	mu   sync.Mutex
	open map[string]*cursor
}

// cursor passes the replies of one loop on. Its goroutine prepares one reply ahead.
type cursor struct {
	replies chan rpc.Result
	ended   <-chan struct{}
	cancel  context.CancelFunc
}

// Answer answers the request of another node's Query.readEntries.
func (cs *Cursors) Answer(ctx context.Context, d *dispatch.Dispatcher, r *adminv1.ReadActors) (proto.Message, *rpc.Failure) {
	c, fail := cs.find(d, r)
	switch {
	case fail != nil:
		return nil, fail
	case r.GetClose():
		c.cancel()
		return new(adminv1.ReadActorsReply), nil
	}
	select {
	case next := <-c.replies:
		return next.Message, next.Fail
	case <-c.ended:
	case <-ctx.Done():
		c.cancel()
	}
	return nil, rpc.Unavailable("node %s has not read the states in time: begin again", d.Node)
}

// find returns the cursor of a request, which it opens if the request is the first one.
func (cs *Cursors) find(d *dispatch.Dispatcher, r *adminv1.ReadActors) (*cursor, *rpc.Failure) {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	switch c := cs.open[r.GetCursor()]; {
	case c != nil && r.GetRange() == nil:
		return c, nil
	case c != nil || r.GetRange() == nil:
		return nil, rpc.Unavailable("node %s has ended the loop over the states: begin again", d.Node)
	case len(cs.open) >= maxCursors:
		return nil, rpc.Because(rpc.NodeBusy, "node %s reads states for %d other loops: try again later", d.Node, maxCursors)
	case cs.open == nil:
		cs.open = make(map[string]*cursor)
	}
	ctx, cancel := context.WithTimeout(d.Context, maxReading)
	c := &cursor{replies: make(chan rpc.Result), ended: ctx.Done(), cancel: cancel}
	cs.open[r.GetCursor()] = c
	d.Tasks.Go(func() {
		defer cancel()
		c.fill(ctx, decodeSearch(d, r.GetRange()))
		cs.mu.Lock()
		defer cs.mu.Unlock()
		delete(cs.open, r.GetCursor())
	})
	return c, nil
}

// fill reads the states, and divides them into replies.
func (c *cursor) fill(ctx context.Context, s *search) {
	send := func(r rpc.Result) bool {
		select {
		case c.replies <- r:
			return true
		case <-ctx.Done():
			return false
		}
	}
	reply := new(adminv1.ReadActorsReply)
	size := 0
	isOpen := true
	fail := s.read(ctx, func(f entry) bool {
		found := encodeFound(f)
		size += proto.Size(found) + 8
		if size > min(maxBatch, s.MaxMessage) && len(reply.Found) > 0 {
			reply.More = true
			isOpen = send(rpc.Result{Message: reply})
			reply, size = new(adminv1.ReadActorsReply), proto.Size(found)+8
		}
		reply.Found = append(reply.Found, found)
		return isOpen
	})
	reply.Building = s.building
	switch {
	case fail != nil:
		send(rpc.Failed(fail))
	case isOpen:
		send(rpc.Result{Message: reply})
	}
}
