package dispatch

import (
	"context"
	"slices"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
)

// This file gives watched handlers the replies that the same calls had in other evaluations. If many watches read the same actors, a change
// of one of them then runs the handlers of the others only a few times. A reply comes with its stamps, and the feed checks all stamps
// of an evaluation. So an outdated reply costs an evaluation, but never reaches a reader.

const (
	// A node keeps two generations of replies. It drops the older one after reuseTime, or when the newer one has maxReusedBytes.
	reuseTime      = 10 * time.Second
	maxReusedBytes = 8 << 20
	// maxReusedReply bounds the size of one reply. replyOverhead and stampSize are about what it takes besides its bytes.
	maxReusedReply           = 256 << 10
	replyOverhead, stampSize = 256, 64
)

// reuseKey identifies a call.
type reuseKey struct {
	actor           rpc.ActorID
	method, request string
	// isLog is true for the watches of logs, whose replies come with lives.
	isLog bool
	// isPersonal is true if the reply is only for calls with these headers.
	isPersonal bool
	headers    string
}

// reusedReply is immutable.
type reusedReply struct {
	payload []byte
	seen    transaction.Seen
}

// reusedReplies has the latest replies that the watched handlers of a node have got. The zero value is ready to use.
type reusedReplies struct {
	mu           sync.Mutex
	newer, older map[reuseKey]*reusedReply
	// began is the beginning of the newer generation, and bytes its size.
	began time.Time
	bytes int
}

// age drops replies that are too old or too many. The caller holds rs.mu.
func (rs *reusedReplies) age() {
	invariant.Held(&rs.mu)

	age := time.Since(rs.began)
	if age < reuseTime && rs.bytes < maxReusedBytes {
		return
	}
	rs.older = rs.newer
	if age >= 2*reuseTime {
		rs.older = nil
	}
	rs.newer = make(map[reuseKey]*reusedReply)
	rs.began = time.Now()
	rs.bytes = 0
}

// find returns the reply to a call, or nil. It drops a reply with one of the ended stamps.
func (rs *reusedReplies) find(key reuseKey, ended []transaction.Stamp) *reusedReply {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	rs.age()
	r := rs.newer[key]
	if r == nil {
		r = rs.older[key]
	}
	if r != nil && slices.ContainsFunc(r.seen.Stamps, func(s transaction.Stamp) bool { return slices.Contains(ended, s) }) {
		delete(rs.newer, key)
		delete(rs.older, key)
		return nil
	}
	return r
}

// replace keeps the reply to a call. With nil, it only drops the earlier one.
func (rs *reusedReplies) replace(key reuseKey, r *reusedReply) {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	rs.age()
	delete(rs.older, key)
	delete(rs.newer, key)
	if r != nil {
		rs.newer[key] = r
		rs.bytes += replyOverhead + len(key.actor.Key) + len(key.request) + len(key.headers) + len(r.payload) + stampSize*(len(r.seen.Stamps)+len(r.seen.Lives))
	}
}

// sendOrReuse is sendInTransaction for the call of a watched handler.
func (d *Dispatcher) sendOrReuse(ctx context.Context, o *outgoing) rpc.Result {
	request, err := encode(o.Request)
	if err != nil || len(request) > maxReusedReply {
		return d.sendInTransaction(ctx, o)
	}

	shared := reuseKey{actor: o.ActorID, method: o.Method.Name, request: string(request), isLog: o.joined.Watch.IsLog}
	personal := func() reuseKey {
		key := shared
		key.isPersonal = true
		key.headers = describeHeaders(withoutTrace(o.Headers))
		return key
	}

	if w := o.joined.Watch; w.Reuses {
		found := d.reused.find(shared, w.Ended)
		if found == nil {
			found = d.reused.find(personal(), w.Ended)
		}
		if found != nil {
			d.watches.counts.reuses.Add(1)
			o.joined.See(found.seen)
			r := rpc.Result{Payload: found.payload}
			r.Decode(o.Method)
			return r
		}
	}

	r := d.sendInTransaction(ctx, o)
	reply := reusable(r)
	if reply != nil && reply.seen.IsPersonal {
		d.reused.replace(personal(), reply)
		reply = nil
	}
	d.reused.replace(shared, reply)
	return r
}

// reusable returns the reply of a result if its stamps cover all that it depends on, and otherwise nil.
func reusable(r rpc.Result) *reusedReply {
	if r.Fail != nil || r.Changes == nil || r.Changes.Seen == nil {
		return nil
	}
	if r.Changes.Seen.IsPolled || proto.Size(r.Message) > maxReusedReply {
		return nil
	}

	payload, err := proto.Marshal(r.Message)
	if err != nil {
		return nil
	}
	return &reusedReply{payload: payload, seen: *r.Changes.Seen}
}
