package agenda

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/cajun-go/cajun/state"
)

const (
	// Page is the maximum number of entries that one request returns.
	Page = 1000
	// maxReads is the maximum number of agendas that a node reads from one partition at the same time.
	maxReads = 8
	// readTimeout limits a request from the moment when the store gets it. So a long queue makes no read fail.
	readTimeout = 5 * time.Second
	// spreadTimeout replaces readTimeout for a list that needs several databases. If one of them is down, the shards of the others
	// wait this long.
	spreadTimeout = time.Second
)

// A Reader reads the stored agendas for one node. Its methods are safe for concurrent use.
type Reader struct {
	store state.Store
	// slots has a channel for each partition of the store, with a token for each running request.
	slots []chan struct{}
	// run starts a goroutine for which the node waits. ctx ends when the node stops.
	run func(func())
	ctx context.Context

	mu sync.Mutex
	// next has the questions that were not sent yet, with one for each kind. isAsking is true while a goroutine sends them.
	next     []*question
	isAsking bool
}

// question asks which shards of a kind have an agenda. It is sent after all its shards were added.
type question struct {
	kind   string
	shards []uint32
	// done is closed when the answer is known: the shards below known have an agenda only if they are in found.
	done  chan struct{}
	known uint32
	found []uint32
}

// NewReader returns a Reader of store. ctx ends when the node stops, and run starts a goroutine for which the node waits.
func NewReader(ctx context.Context, store state.Store, run func(func())) *Reader {
	r := &Reader{store: store, run: run, ctx: ctx}
	for range max(store.Limits().Partitions, 1) {
		r.slots = append(r.slots, make(chan struct{}, maxReads))
	}
	return r
}

// Read returns the page of a shard's agenda that begins behind a key. It waits for its turn until ctx ends.
func (r *Reader) Read(ctx context.Context, shard state.Shard, after string) ([]state.Entry, error) {
	slots := r.slots[r.store.Limits().Partition(shard)]
	select {
	case slots <- struct{}{}:
		defer func() { <-slots }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	return r.store.Agenda(ctx, shard, after, Page)
}

// IsEmpty returns true if the agenda of a shard was empty at a moment during the call. The result false means that the caller must
// read the agenda. Calls for the shards of one kind share a request, because most agendas are empty.
func (r *Reader) IsEmpty(ctx context.Context, shard state.Shard) bool {
	q := r.add(shard)
	select {
	case <-q.done:
		_, found := slices.BinarySearch(q.found, shard.Number)
		return shard.Number < q.known && !found
	case <-ctx.Done():
		return false
	}
}

// add adds a shard to the next question about its kind.
func (r *Reader) add(shard state.Shard) *question {
	r.mu.Lock()
	defer r.mu.Unlock()
	i := slices.IndexFunc(r.next, func(q *question) bool { return q.kind == shard.Kind })
	if i < 0 {
		i, r.next = len(r.next), append(r.next, &question{kind: shard.Kind, done: make(chan struct{})})
	}
	r.next[i].shards = append(r.next[i].shards, shard.Number)
	if !r.isAsking {
		r.isAsking = true
		r.run(r.askAll)
	}
	return r.next[i]
}

// askAll sends one question after the other, until none is left.
func (r *Reader) askAll() {
	for {
		r.mu.Lock()
		r.isAsking = len(r.next) > 0
		if !r.isAsking {
			r.mu.Unlock()
			return
		}
		q := r.next[0]
		r.next = slices.Delete(r.next, 0, 1)
		r.mu.Unlock()
		r.ask(q)
		close(q.done)
	}
}

// ask finds the answer to a question. It ignores errors, because the shards then read their agendas, and report the errors.
func (r *Reader) ask(q *question) {
	timeout := readTimeout
	if len(r.slots) > 1 {
		timeout = spreadTimeout
	}
	slices.Sort(q.shards)
	for left := q.shards; len(left) > 0; {
		limit := int(min(left[len(left)-1]-left[0]+1, Page))
		ctx, cancel := context.WithTimeout(r.ctx, timeout)
		page, err := r.store.AgendaShards(ctx, q.kind, left[0], limit)
		cancel()
		if err != nil {
			return
		}
		q.found = append(q.found, page...)
		if len(page) < limit {
			q.known = left[len(left)-1] + 1
			return
		}
		q.known = page[len(page)-1] + 1
		rest, _ := slices.BinarySearch(left, q.known)
		left = left[rest:]
	}
}
