package dispatch

import (
	"context"
	"fmt"
	"maps"
	"sync"
	"sync/atomic"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/seldom"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
)

// This file passes the results of feeds to their readers. A feed runs one call again and again (watch_feed.go).

// maxReaders bounds the watches of a node.
const maxReaders = 256 << 10

// watches has the feeds of a node.
type watches struct {
	mu      sync.Mutex
	feeds   map[feedID]*feed
	pacers  map[pacerID]*pacer
	readers atomic.Int64
	// questions counts the questions of other nodes that wait for stamps.
	questions atomic.Int64
	checks    stampChecks
	awaited   awaitedStamps
	evaluationSlots
	counts watchCounts
	pages  largePages
	// warned limits the warnings of noteLives for each method.
	warned seldom.Warnings[string]
}

func (w *watches) init() {
	w.pages.init()
	w.feeds = make(map[feedID]*feed)
	w.pacers = make(map[pacerID]*pacer)
	w.evaluationSlots = newEvaluationSlots()
	w.checks.latest = make(map[string]*stampCheck)
	w.awaited.byStamp = make(map[transaction.Stamp]*awaitedStamp)
}

// feedID is equal for watches that share their evaluations.
type feedID struct {
	method       *rpc.Method
	key, request string
	// headers describes those of the evaluations. It is empty if they have none.
	headers string
	// only is set if no other reader may share the feed.
	only *Reader
}

// Reader is one watch. It has no goroutine, and it copies no results. One goroutine at a time may use it.
type Reader struct {
	read Read
	// values is the context of the caller, for outbound interceptors. headers are those that its calls would have.
	values  context.Context
	headers map[string]string
	bell    sleep.Bell
	id      feedID
	feed    *feed
	// firstRequest is the encoded request with which a log begins.
	firstRequest string
	// first is the number of the first evaluation of the feed that has begun after the reader came.
	first uint64
	// last is the latest update that the reader has taken or left out.
	last *Update
	// forgetContext is nil until the first call of Next.
	forgetContext func() bool
}

// Watch begins a watch of a call with the options of ctx. It rings the bell when Take may have an update. Several readers may share a
// bell. The watch lasts until Close, also if ctx ends.
func Watch(ctx context.Context, read Read, bell sleep.Bell) (*Reader, error) {
	if err := read.check(ctx); err != nil {
		return nil, err
	}
	request, err := encode(read.Request)
	first := request
	if err == nil && read.First != nil {
		first, err = encode(read.First)
	}
	if err != nil {
		return nil, rpc.Refuse(connect.CodeInvalidArgument, "the request of %s cannot be encoded: %v", read.Method.Path(), err).Err()
	}

	d := deref(read.Pid.from)
	read.Pid.from = RefTo(d) // the feed calls with its own context, and for all its readers
	readers := d.watches.readers.Add(1)
	if readers > maxReaders {
		d.watches.readers.Add(-1)
		return nil, rpc.Because(rpc.WatchesFull, "node %s already has %d watches, which is the maximum: use more nodes",
			d.Node, maxReaders).Err()
	}

	r := &Reader{read: read, values: context.Background(), bell: bell, firstRequest: string(first),
		headers: withoutTrace(rpc.AddPrincipal(Headers(ctx), rpc.InheritedPrincipal(ctx))),
		id:      feedID{method: read.Method, key: read.Pid.key, request: string(request)}}
	if d.HasInterceptors() { // they may read any value of ctx
		r.values = context.WithoutCancel(ctx)
		r.id.only = r
		r.id.headers = describeHeaders(r.headers)
	}
	r.join(true)
	return r, nil
}

// check returns an error if a watch of the call can never work.
func (read Read) check(ctx context.Context) error {
	m := read.Method
	p := read.Pid
	_, unusable := dispatcherOf(ctx, p)
	switch {
	case !m.Replies() || !m.Options.NoSideEffects:
		return rpc.Refuse(connect.CodeInvalidArgument, "%s cannot be watched: a method needs one reply, and the option "+
			"idempotency_level = NO_SIDE_EFFECTS", m.Path()).Err()
	case unusable != nil:
		return unusable
	case read.Request == nil || !read.Request.ProtoReflect().IsValid():
		return rpc.Refuse(connect.CodeInvalidArgument, "the request of %s is nil: pass an empty message instead", m.Path()).Err()
	case actor.IsInside(ctx):
		return rpc.FailedPrecondition("a handler or a transaction cannot watch %s, because its actors would wait: call the method, and "+
			"watch the handler", m.Path()).Err()
	}
	if fail := rpc.CheckKey(m.Kind.Name, p.key); fail != nil {
		return fail.Err()
	}
	o := &outgoing{options: callOptionsFrom(ctx)}
	o.Method = m
	return o.applyOptions().Err()
}

// withoutTrace returns the headers without those of a trace, which differ in each call.
func withoutTrace(headers map[string]string) map[string]string {
	own := maps.Clone(headers)
	maps.DeleteFunc(own, func(name, _ string) bool { return name == "traceparent" || name == "tracestate" })
	return own
}

// describeHeaders returns a text that differs for different headers. It is empty without headers.
func describeHeaders(headers map[string]string) string {
	if len(headers) == 0 {
		return ""
	}
	return fmt.Sprintf("%q", headers) // sorted by their names
}

// join moves the reader to the feed with its ID, and asks for an evaluation. The reader takes no result of an earlier evaluation, which could be
// older than what it knows. isNew is true if the watch begins.
func (r *Reader) join(isNew bool) {
	w := &deref(r.read.Pid.from).watches
	w.mu.Lock()
	defer w.mu.Unlock()
	f := w.feeds[r.id]
	if f == nil {
		f = r.startFeed()
		w.feeds[r.id] = f
	}

	r.first = f.add(r, isNew)
	if r.feed != nil {
		w.leave(r)
	}
	r.feed = f
	if f.Context.Err() != nil {
		r.bell.Ring() // the feed may not run at all
	}
}

// leave removes a reader from its feed, which ends with its last reader. The caller holds w.mu.
func (w *watches) leave(r *Reader) {
	invariant.Held(&w.mu)

	f := r.feed
	left := f.remove(r)
	if left == 0 {
		f.stop()
		delete(w.feeds, f.id)
	}
	if f.pacer.readers.Load() == 0 {
		delete(w.pacers, f.pacer.id)
	}
}

// Take returns the latest update, or nil if there is no new one. After a page of a log, the watch continues with its next request.
func (r *Reader) Take() *Update {
	if d := deref(r.read.Pid.from); d.Context.Err() != nil {
		return &Update{Err: rpc.Unavailable("node %s is closed and makes no more calls", d.Node).WithCause(rpc.ErrClosed).Err(), IsLast: true}
	}

	u, isPersonal := r.feed.resultSince(r.first)
	if u != nil && u.isDropped {
		if r.last == nil || !r.last.hasSameResult(u) {
			r.feed.wanted.Ring()
		}
		u = nil
	}

	next := r.id
	switch {
	case r.id.only != nil || len(r.headers) == 0:
	case isPersonal && r.id.headers == "":
		u = nil // the result is for a reader without headers
		next.headers = describeHeaders(r.headers)
	case !isPersonal && u != nil:
		next.headers = ""
	}
	if u != nil && u != r.last {
		mustRestart := r.noteLives(u)
		if mustRestart {
			return r.restart()
		}
	}
	if u != nil && u.HasNext && !r.read.Stays {
		next.request = u.Next
	}
	if next != r.id {
		r.id = next
		r.join(false)
	}
	if u == nil {
		return nil
	}

	last := r.last
	r.last = u
	if r.feed.isLarge(u) {
		r.last = u.dropped()
	}
	if last == nil {
		return u
	}
	isNextPage := last.HasNext && !r.read.Stays
	if last.Hash == u.Hash || (isNextPage && u.isEmpty()) {
		return nil
	}
	return u
}

// Next waits for the next update. The reader must have a bell of its own, and all calls the same ctx. When that ends, the update is the
// last one.
func (r *Reader) Next(ctx context.Context) *Update {
	if r.forgetContext == nil { // a select for each update would cost more
		r.forgetContext = context.AfterFunc(ctx, r.bell.Ring)
	}
	for ctx.Err() == nil {
		if u := r.Take(); u != nil {
			return u
		}
		<-r.bell
	}
	return &Update{Err: rpc.Interrupted(rpc.CauseOf(ctx), guarantee.NotExecuted, "while the method was watched").Err(), IsLast: true}
}

// Close ends the watch. Call it once.
func (r *Reader) Close() {
	if r.forgetContext != nil {
		r.forgetContext()
	}
	w := &deref(r.read.Pid.from).watches
	w.mu.Lock()
	defer w.mu.Unlock()
	w.leave(r)
	w.readers.Add(-1)
}
