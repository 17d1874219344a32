// Package loads lets the calls of Store.Load that wait at the same time share one request to the database.
//
// The stores do this behind their method Load. A further method for many actors would bypass the Load of each program that embeds
// a store, for example to decrypt records.
package loads

import (
	"container/list"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/cajun-go/cajun/internal/inflight"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/state"
)

// ErrAlone is the result of a load that must be sent again without others, for example because its actor is large.
var ErrAlone = errors.New("state: the actor needs a request of its own")

// A Load is one call of Store.Load. Config.Many sets Snapshot or Err.
type Load struct {
	Actor    state.Actor
	Fence    state.Fence
	Snapshot state.Snapshot
	Err      error
}

// Config describes the requests of a store.
type Config struct {
	// Requests is the maximum number of requests at the same time, and Actors that of the loads in one request.
	Requests, Actors int
	// Gather is how long loads wait for a request that is on its way before they get a further one. A full request does not wait.
	// The cost of a request is mostly fixed, so a database that answers faster than this gets few and large ones.
	Gather time.Duration
	// Linger is how long a request goes on when nobody waits for it. It is for stores whose cancelled requests cost a connection.
	Linger time.Duration
	// One sends the request for one load, and Many that for several. An error of Many is the result of all its loads.
	// All loads of a request have the state.FirstRows of its context.
	One  func(context.Context, state.Actor, state.Fence) (state.Snapshot, error)
	Many func(context.Context, []*Load) error
}

// A Queue holds the loads that wait for a request. Its length is at most the number of goroutines that wait in Load.
type Queue struct {
	config  Config
	senders sync.WaitGroup

	mu      sync.Mutex
	closed  bool
	waiting list.List // of *waiter
	running int       // the number of senders
	sent    map[*request]struct{}
	// gathering ends the wait of Config.Gather. It is nil if no load waits for that.
	gathering *time.Timer
}

// waiter is a load with its caller. Queue.mu guards the last three fields. The caller reads Load after done is closed.
type waiter struct {
	Load
	ctx  context.Context
	done chan struct{}
	// place is set while the load is in the queue, and request while it is in a request.
	place   *list.Element
	request *request
	alone   bool
}

// request is a request on its way. Queue.mu guards the last two fields.
type request struct {
	ctx     context.Context
	cancel  context.CancelFunc
	waiters []*waiter
	wanted  int         // the number of callers that still wait
	linger  *time.Timer // set when no caller waits
}

// New returns an empty queue.
func New(c Config) *Queue { return &Queue{config: c, sent: make(map[*request]struct{})} }

// Load returns the result of a request that is sent after the call, so it contains all earlier commits. The load waits while all
// requests are in use, and up to Config.Gather while only some are. If ctx ends, Load returns at once, and a load that was not sent
// yet is never sent.
//
// A caller with inflight.WithPatience sends the request itself if no other load is on its way, which saves two switches between
// goroutines. Then Load returns at most Config.Linger after the end of ctx.
func (q *Queue) Load(ctx context.Context, actor state.Actor, fence state.Fence) (state.Snapshot, error) {
	w := &waiter{Load: Load{Actor: actor, Fence: fence}, ctx: ctx, done: make(chan struct{})}
	own, err := q.add(w)
	if err != nil {
		return state.Snapshot{}, err
	}
	if own != nil {
		q.sendOwn(own)
	}
	select {
	case <-w.done:
		return w.Snapshot, w.Err
	case <-ctx.Done():
		q.leave(w)
		return state.Snapshot{}, fmt.Errorf("state: an actor of shard %s could not be loaded, because the database has not "+
			"answered yet: %w", actor.Shard, ctx.Err())
	}
}

// add puts a load into the queue, or returns the request that its caller has to pass to sendOwn.
func (q *Queue) add(w *waiter) (own *request, _ error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.closed {
		return nil, state.ErrClosed
	}
	if err := w.Actor.Check(); err != nil {
		return nil, err
	}
	if q.running == 0 && inflight.HasPatience(w.ctx) && w.ctx.Err() == nil {
		q.running++
		q.senders.Add(1)
		return q.begin([]*waiter{w}), nil
	}
	w.place = q.waiting.PushBack(w)
	q.addSender()
	return nil, nil
}

// sendOwn makes a caller the sender of its own request. Loads that have had to wait meanwhile get another sender.
func (q *Queue) sendOwn(r *request) {
	defer q.senders.Done()
	w := r.waiters[0]
	defer context.AfterFunc(w.ctx, func() { q.leave(w) })()
	q.send(r)
	q.finish(r)
	q.mu.Lock()
	defer q.mu.Unlock()
	q.running--
	q.startSender()
}

// addSender starts a sender for the waiting loads, at once or after Config.Gather. The caller holds q.mu.
func (q *Queue) addSender() {
	invariant.Held(&q.mu)

	isFull := q.waiting.Len() >= q.config.Actors
	if q.running == 0 || isFull || q.config.Gather == 0 {
		q.startSender()
		return
	}
	if q.gathering != nil || !q.needsSender() {
		return
	}
	q.gathering = time.AfterFunc(q.config.Gather, func() {
		q.mu.Lock()
		defer q.mu.Unlock()
		q.stopGathering()
		q.startSender()
	})
}

// needsSender reports whether loads wait although a request is free. The caller holds q.mu.
func (q *Queue) needsSender() bool {
	invariant.Held(&q.mu)
	return q.waiting.Len() > 0 && q.running < q.config.Requests && !q.closed
}

// startSender starts a sender if one is needed. The caller holds q.mu.
func (q *Queue) startSender() {
	invariant.Held(&q.mu)

	if !q.needsSender() {
		return
	}
	q.running++
	q.senders.Go(func() {
		for r := q.take(); r != nil; r = q.take() {
			q.send(r)
			q.finish(r)
		}
	})
}

// stopGathering ends the wait of Config.Gather. The caller holds q.mu.
func (q *Queue) stopGathering() {
	invariant.Held(&q.mu)

	if q.gathering != nil {
		q.gathering.Stop()
		q.gathering = nil
	}
}

// leave removes a load whose caller has stopped waiting. The last caller of a request gives the request up.
func (q *Queue) leave(w *waiter) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if w.place != nil {
		q.waiting.Remove(w.place)
	}
	if r := w.request; r != nil {
		r.wanted--
		if r.wanted == 0 {
			r.linger = time.AfterFunc(q.config.Linger, r.cancel)
		}
	}
	w.place = nil
	w.request = nil
}

// take returns the next request. If no load waits, it returns nil, and the sender must end.
func (q *Queue) take() *request {
	q.mu.Lock()
	defer q.mu.Unlock()
	var all []*waiter
	for next := q.waiting.Front(); next != nil && len(all) < q.config.Actors; {
		w := next.Value.(*waiter)
		if len(all) > 0 && (w.alone || all[0].alone) {
			break
		}
		next = next.Next()
		if len(all) > 0 && !haveSameCut(all[0].ctx, w.ctx) {
			continue
		}
		q.waiting.Remove(w.place)
		w.place = nil
		if w.ctx.Err() == nil {
			all = append(all, w)
		}
	}
	q.stopGathering()
	if len(all) == 0 {
		q.running--
		return nil
	}
	q.addSender() // for the loads that did not fit
	return q.begin(all)
}

// begin returns the request for some loads. The caller holds q.mu.
func (q *Queue) begin(all []*waiter) *request {
	invariant.Held(&q.mu)

	r := &request{waiters: all, wanted: len(all)}
	r.ctx, r.cancel = context.WithCancel(context.WithoutCancel(all[0].ctx)) // a tracer of the driver gets the values
	for _, w := range all {
		w.request = r
	}
	q.sent[r] = struct{}{}
	return r
}

// send sets the results of a request's loads.
func (q *Queue) send(r *request) {
	defer r.cancel()
	if w := r.waiters[0]; len(r.waiters) == 1 {
		w.Snapshot, w.Err = q.config.One(r.ctx, w.Actor, w.Fence)
		return
	}
	all := make([]*Load, len(r.waiters))
	for i, w := range r.waiters {
		all[i] = &w.Load
	}
	if err := q.config.Many(r.ctx, all); err != nil {
		for _, l := range all {
			l.Snapshot = state.Snapshot{}
			l.Err = err
		}
	}
}

// finish gives the callers their results. A load that must be alone returns to the front of the queue.
func (q *Queue) finish(r *request) {
	q.mu.Lock()
	defer q.mu.Unlock()
	delete(q.sent, r)
	if r.linger != nil {
		r.linger.Stop()
	}
	for _, w := range r.waiters {
		switch {
		case w.request == nil: // the caller has left
		case w.Err != ErrAlone:
			close(w.done)
		case q.closed:
			w.fail(state.ErrClosed)
		default:
			w.alone, w.place = true, q.waiting.PushFront(w)
			q.addSender()
		}
		w.request = nil
	}
}

func (w *waiter) fail(err error) {
	w.Snapshot = state.Snapshot{}
	w.Err = err
	w.place = nil
	close(w.done)
}

// Close cancels the requests, and waits for them. Loads that were not sent fail with state.ErrClosed.
func (q *Queue) Close() {
	q.mu.Lock()
	q.closed = true
	q.stopGathering()
	for q.waiting.Len() > 0 {
		q.waiting.Remove(q.waiting.Front()).(*waiter).fail(state.ErrClosed)
	}
	for r := range q.sent {
		r.cancel()
	}
	q.mu.Unlock()
	q.senders.Wait()
}
