//go:build slow && unix

package failpoint

import (
	"context"
	"slices"
	"sync"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
)

// watchedTransport is a transport with points around sending and receiving. It delivers some requests twice, and some
// of the duplicates late.
type watchedTransport struct {
	link.Transport
	trap *trap
	// repeats is the fraction of requests that arrive twice.
	repeats float64
	random  seed.Random
}

// Open implements link.Transport.
func (t *watchedTransport) Open(ctx context.Context, cfg link.Config) (link.Endpoint, error) {
	e := &watchedEndpoint{transport: t, trap: t.trap, receiver: cfg.Receiver,
		requests: make(map[frameID]link.TaskKind), received: make(map[frameID]link.TaskKind), marks: make(map[conversation]uint64)}
	cfg.Receiver = e
	var err error
	if e.Endpoint, err = t.Transport.Open(ctx, cfg); err != nil {
		return nil, err
	}
	return e, nil
}

// watchedEndpoint wraps the endpoint of a node and its receiver.
type watchedEndpoint struct {
	link.Endpoint
	transport *watchedTransport
	trap      *trap
	receiver  link.Receiver

	mu sync.Mutex
	// requests holds the sent requests without a response. received holds the requests that this node has not
	// answered. Calls outside of transactions are in neither.
	requests, received map[frameID]link.TaskKind
	// marks holds the highest watermarks that were sent and received.
	marks map[conversation]uint64
	// late is a request that will arrive a second time later.
	late     *link.Request
	lateFrom string
}

type frameID struct {
	peer string
	id   uint64
}

// conversation identifies the calls of one caller to one actor. peer is empty for calls that this node sends.
type conversation struct{ peer, caller, kind, key string }

// Send implements link.Endpoint.
func (e *watchedEndpoint) Send(ctx context.Context, to link.Peer, f link.Frame) error {
	if isDecision(f) && e.trap.aimsAt("answer") {
		return nil // the frame is lost, so the other node has to ask
	}
	var names []string
	switch {
	case f.Response != nil:
		names = append(names, "reply")
		switch e.take(e.received, frameID{to.Session, f.Response.ID}) {
		case link.TaskJoin:
			if hasPrepared(f.Response) {
				names = append(names, "prepared")
			}
			if hasPartAtStorer(f.Response.Payload) {
				names = append(names, "storer")
			}
		case link.TaskStore:
			names = append(names, "settled")
		case link.TaskInquire:
			names = append(names, "answer")
		}
	case f.Request != nil:
		task := taskOf(f.Request)
		if name := map[link.TaskKind]string{link.TaskDeliver: "message", link.TaskDecide: "decision", link.TaskInquire: "inquiry"}[task]; name != "" {
			names = append(names, name)
		}
		if isToStorer(f.Request) {
			names = append(names, "asked")
		}
		if f.Number != nil && task == link.TaskDeliver {
			f.Number = noted{f.Number, e, to.Session}
		}
		if e.advances("", f.Request) {
			names = append(names, "watermark")
		}
	}
	for _, name := range names {
		e.trap.at(name + ".before")
	}
	if err := e.Endpoint.Send(ctx, to, f); err != nil {
		return err
	}
	for _, name := range names {
		e.trap.at(name + ".after")
	}
	return nil
}

func taskOf(r *link.Request) link.TaskKind {
	if r.Task == nil {
		return link.TaskCall
	}
	return r.Task.Kind
}

// isDecision reports whether a frame contains the result of a transaction.
func isDecision(f link.Frame) bool { return f.Request != nil && taskOf(f.Request) == link.TaskDecide }

// hasPrepared reports whether the response to a joined call has a prepared commit.
func hasPrepared(r *link.Response) bool {
	reply, _, err := transaction.DecodeReply(r.Payload)
	return err == nil && slices.ContainsFunc(reply.Parts, func(p transaction.Part) bool { return p.Writes() })
}

// hasPartAtStorer reports whether a payload has the ID of a prepared commit that stays at the storer.
func hasPartAtStorer(payload []byte) bool {
	reply, _, err := transaction.DecodeReply(payload)
	return err == nil && slices.ContainsFunc(reply.Parts, func(p transaction.Part) bool { return p.IsAtStorer() })
}

// isToStorer reports whether a request hands a transaction to the node of a busy actor, which is its storer.
func isToStorer(r *link.Request) bool {
	if taskOf(r) != link.TaskStore {
		return false
	}
	request := new(statev1.Message)
	if err := proto.Unmarshal(r.Payload, request); err != nil {
		return false
	}
	_, payload, err := transaction.DecodeCall(request.GetPayload())
	return err == nil && hasPartAtStorer(payload)
}

// noted records the number of a request that delivers a message.
type noted struct {
	link.Numberer
	e    *watchedEndpoint
	peer string
}

// Number implements link.Numberer.
func (n noted) Number() uint64 {
	id := n.Numberer.Number()
	n.e.mu.Lock()
	defer n.e.mu.Unlock()
	n.e.requests[frameID{n.peer, id}] = link.TaskDeliver
	return id
}

// advances reports whether a request has a higher watermark than the earlier ones.
func (e *watchedEndpoint) advances(peer string, r *link.Request) bool {
	if r.Watermark == 0 {
		return false
	}
	c := conversation{peer, r.CallID.Session, r.Kind, r.Key}
	e.mu.Lock()
	defer e.mu.Unlock()
	last, known := e.marks[c]
	if r.Watermark > last {
		e.marks[c] = r.Watermark
	}
	return known && r.Watermark > last
}

// Receive implements link.Receiver.
func (e *watchedEndpoint) Receive(from string, f link.Frame) {
	if isDecision(f) && e.trap.aimsAt("inquiry") {
		return // the frame is lost, so this node has to ask
	}
	var names []string
	switch {
	case f.Response != nil:
		if e.take(e.requests, frameID{from, f.Response.ID}) == link.TaskDeliver {
			names = append(names, "delivery")
		} else if hasPartAtStorer(f.Response.Payload) {
			names = append(names, "returned")
		}
	case f.Request != nil:
		switch task := taskOf(f.Request); task {
		case link.TaskJoin:
			names = append(names, "joined")
			e.expectAnswer(from, f.Request)
		case link.TaskInquire:
			e.expectAnswer(from, f.Request)
		case link.TaskStore:
			if isToStorer(f.Request) {
				names = append(names, "storing")
				e.expectAnswer(from, f.Request)
			}
		case link.TaskDecide:
			names = append(names, "decided")
		}
		if e.advances(from, f.Request) {
			names = append(names, "watermark")
		}
	}
	for _, name := range names {
		e.trap.at(name + ".before")
	}
	e.receiver.Receive(from, f)
	for _, name := range names {
		e.trap.at(name + ".after")
	}
	if f.Request != nil && e.transport.random.Float64() < e.transport.repeats {
		e.repeat(from, f.Request)
	}
}

// expectAnswer records a request, so that Send recognizes its response.
func (e *watchedEndpoint) expectAnswer(from string, r *link.Request) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.received[frameID{from, r.ID}] = taskOf(r)
}

// take removes a request from a map of the endpoint and returns its task.
func (e *watchedEndpoint) take(from map[frameID]link.TaskKind, id frameID) link.TaskKind {
	e.mu.Lock()
	defer e.mu.Unlock()
	task := from[id]
	delete(from, id)
	return task
}

// repeat delivers a request a second time, and then the request that an earlier call has kept.
func (e *watchedEndpoint) repeat(from string, r *link.Request) {
	e.receiver.Receive(from, link.Frame{Request: cloned(r)})
	e.mu.Lock()
	late := e.late
	lateFrom := e.lateFrom
	e.late = cloned(r)
	e.lateFrom = from
	e.mu.Unlock()
	if late != nil {
		e.receiver.Receive(lateFrom, link.Frame{Request: late})
	}
}

// cloned copies a request, because the link reuses the original.
func cloned(r *link.Request) *link.Request {
	c := *r
	c.Chain, c.Headers, c.Payload = slices.Clone(r.Chain), r.Headers, slices.Clone(r.Payload)
	if r.Task != nil {
		task := *r.Task
		c.Task = &task
	}
	return &c
}

// PeerDown implements link.Receiver.
func (e *watchedEndpoint) PeerDown(session string, err error) { e.receiver.PeerDown(session, err) }
