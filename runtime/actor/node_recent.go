package actor

import (
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/mono"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/state"
)

// This file remembers the latest calls of a node for operators.

const (
	// maxFailures is how many failed calls a node remembers.
	maxFailures = 1024
	// recentParts and partCalls are how many calls a node remembers. Calls of different shards seldom share a lock.
	recentParts, partCalls = 16, 64
	// maxPastError bounds the error of a past call in bytes.
	maxPastError = 500
)

// PastCall is a call that was answered.
type PastCall struct {
	Shard       state.Shard
	Key, Method string
	Began       time.Time
	// Waited is the time in the mailbox. Took is the time of the handler and its commit.
	Waited, Took time.Duration
	// Code is 0 for a success.
	Code  connect.Code
	Error string
	// CallID is zero for a timer and for a delivered message.
	CallID guarantee.CallID
}

// record is a PastCall in little memory, so that the records of a node fit into the cache of a processor.
type record struct {
	method *hostedMethod
	key    string
	// began is the time since the start of the recording.
	began, took time.Duration
	waited      float32 // seconds
	shard       uint32
	code        connect.Code
	text        string
	id          guarantee.CallID
}

// turnTiming has the times of a turn for operators. It has 8 bytes, because a call fills a size class of the allocator.
type turnTiming struct {
	// waited is the time in the mailbox in seconds.
	waited float32
	// began is the start in ticks since the start of the recording, or 0. Operators read it during the turn.
	began atomic.Uint32
}

// tick is the precision of turnTiming.began.
const tick = 10 * time.Millisecond

func (t *turnTiming) begin(h *recentCalls, now mono.Time) {
	if h != nil {
		t.began.Store(uint32(now.Sub(h.started)/tick) + 1)
	}
}

// since returns the start of the turn, or the zero time if it is unknown.
func (t *turnTiming) since(h *recentCalls) time.Time {
	ticks := t.began.Load()
	if h == nil || ticks == 0 {
		return time.Time{}
	}
	return h.started.Add(time.Duration(ticks-1) * tick).Std()
}

// recentCalls has the latest calls of a node. A nil value has none.
type recentCalls struct {
	started  mono.Time
	parts    [recentParts]ring[record]
	failures ring[PastCall]
}

// ring has the latest elements.
type ring[T any] struct {
	mu   sync.Mutex
	all  []T
	next int
}

func (r *ring[T]) add(e *T, most int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(r.all) < most {
		r.all = append(r.all, *e)
		return
	}
	r.all[r.next] = *e
	r.next = (r.next + 1) % most
}

// newestFirst calls yield for each element until yield returns false.
func (r *ring[T]) newestFirst(yield func(*T) bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for i := range r.all {
		if !yield(&r.all[(r.next+len(r.all)-1-i)%len(r.all)]) {
			return
		}
	}
}

// add records the answer to a call in a shard. It sets the other fields of r.
func (h *recentCalls) add(id state.Shard, r *record, began mono.Time, fail *rpc.Failure) {
	if h == nil {
		return
	}
	r.shard = id.Number
	r.began = began.Sub(h.started)
	if fail != nil {
		r.text = strings.Clone(rpc.CutText(fail.Message, maxPastError))
		past := h.pastCall(id, r)
		h.failures.add(&past, maxFailures)
	}
	h.parts[id.Number%recentParts].add(r, partCalls)
}

// pastCall returns the call of a record.
func (h *recentCalls) pastCall(id state.Shard, r *record) PastCall {
	return PastCall{Shard: id, Key: r.key, Method: r.method.spec.Name, Began: h.started.Add(r.began).Std(),
		Waited: time.Duration(float64(r.waited) * 1e9), Took: r.took, Code: r.code, Error: r.text, CallID: r.id}
}

// calls returns the latest calls of an actor. The newest one is the first.
func (h *recentCalls) calls(kind *Hosted, id state.Actor) (found []PastCall) {
	if h == nil {
		return nil
	}
	for r := range h.parts[id.Shard.Number%recentParts].newestFirst {
		if r.shard == id.Shard.Number && r.key == id.Key && r.method.spec.Kind == kind.spec {
			found = append(found, h.pastCall(id.Shard, r))
		}
	}
	return found
}
