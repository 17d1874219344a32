// Package backlog measures how long requests wait for something that they share, such as the state store.
package backlog

import (
	"sync"
	"time"
)

// A Backlog has the requests that have begun and not ended. The zero value is ready to use.
type Backlog struct {
	mu    sync.Mutex
	count int64
	// sum is the sum of the begins of the requests, since origin.
	origin time.Time
	sum    time.Duration
	// fastest is the duration of the fastest request since Relearn and since the latest one that was alone, or 0.
	fastest  time.Duration
	relearns bool
	// heldUntil is the end of Hold.
	heldUntil time.Time
	// latest is a moving average of the requests that have succeeded, and lastEnd the end of the last one.
	latest  time.Duration
	lastEnd time.Time
	// ended counts such requests, and busy is the time in which there were any, until busyUntil. Both fade.
	ended     float64
	busy      time.Duration
	busyUntil time.Time
}

// memory is about the busy time over which the rate of requests is measured.
const memory = 200 * time.Millisecond

// advance adds the time until now to b.busy. The caller holds b.mu.
func (b *Backlog) advance(now time.Time) {
	if !now.After(b.busyUntil) {
		return
	}
	if passed := now.Sub(b.busyUntil); b.count > 0 {
		b.busy += passed
	} else if b.ended > 1 { // the rate stays, but the next requests weigh more
		kept := max(float64(memory)/float64(memory+min(passed, time.Hour)), 1/b.ended)
		b.ended, b.busy = b.ended*kept, time.Duration(float64(b.busy)*kept)
	}
	b.busyUntil = now
}

// A Request is a request that has begun.
type Request struct {
	began time.Time
	// isAlone is true if hardly any others were before it. If it is also sent with few actors, its time is not that of a queue.
	isAlone bool
}

// These bound a request that counts as alone.
const (
	fewOthers = 3
	fewActors = 16
)

// Begin adds a request. Pass the result to End.
func (b *Backlog) Begin() Request {
	now := time.Now()
	b.mu.Lock()
	defer b.mu.Unlock()
	b.advance(now)
	if b.count++; b.count == 1 {
		b.origin = now
	}
	b.sum += now.Sub(b.origin)
	return Request{began: now, isAlone: b.count <= 1+fewOthers && now.After(b.heldUntil)}
}

// End removes a request that was sent with this number of actors, its own and those of others.
// Only one that has succeeded shows how long a request has to take.
func (b *Backlog) End(r Request, actors int, succeeded bool) {
	now := time.Now()
	took := max(now.Sub(r.began), 1)
	b.mu.Lock()
	defer b.mu.Unlock()
	b.advance(now)
	if longest := max(memory, 2*took); b.busy > longest {
		b.ended, b.busy = b.ended*float64(longest)/float64(b.busy), longest
	}
	b.count--
	b.sum -= r.began.Sub(b.origin)
	if !succeeded {
		return
	}
	b.ended++
	if now.Sub(b.lastEnd) > max(b.latest, memory/4) {
		b.latest = took
	}
	b.latest, b.lastEnd = b.latest+(took-b.latest)/8, now
	if b.relearns || took < b.fastest || actors <= fewActors && (r.isAlone || b.fastest == 0) {
		b.fastest, b.relearns = took, false
	}
}

// Durations are estimates of how long a request takes.
type Durations struct {
	// Aged is twice the mean age of the requests, because the average one is half done. It shows a change late.
	Aged time.Duration
	// Expected is the time that the requests need at the latest rate. It shows a change at once, but it is too high if the rate rises with
	// their number.
	Expected time.Duration
	// Latest is the time of the requests that have just ended. It is 0 if none has.
	Latest time.Duration
	// Each is what one more request adds to Expected.
	Each time.Duration
	// Fastest is the time of a request without others.
	Fastest time.Duration
}

// Durations returns the present estimates. One stuck request among many counts little.
func (b *Backlog) Durations() Durations {
	now := time.Now()
	b.mu.Lock()
	defer b.mu.Unlock()
	d := Durations{Fastest: b.fastest}
	b.advance(now)
	d.Each = time.Duration(float64(b.busy) / max(b.ended, 1))
	if now.Sub(b.lastEnd) < max(b.latest, memory/4) {
		d.Latest = b.latest
	}
	if n := time.Duration(b.count); n > 0 {
		d.Aged = max(0, 2*(now.Sub(b.origin)*n-b.sum)/n) // the terms may overflow, but their difference does not
		d.Expected = n * d.Each
	}
	return d
}

// Hold lets no request count as alone for some time. The requests are few then because others, such as those of other nodes, fill
// the queue. Nodes that took these times as the least ones would raise them for each other without end.
func (b *Backlog) Hold(d time.Duration) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.heldUntil = time.Now().Add(d)
}

// Relearn lets the next request replace the fastest one, because requests may take longer now even without others.
func (b *Backlog) Relearn() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.relearns = true
}
