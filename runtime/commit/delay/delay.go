// Package delay measures how long requests wait for something that they share, such as the state store.
package delay

import (
	"sync"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
)

// A Meter has the requests that have begun and not ended. The zero value is ready to use.
type Meter struct {
	mu    sync.Mutex
	count int64
	// sum is the sum of the begins of the requests, since origin.
	origin time.Time
	sum    time.Duration
	// fastest is the duration of the fastest request since Relearn and since the latest one that was alone, or 0.
	fastest  time.Duration
	relearns bool
	// markedUntil is the end of MarkBusy.
	markedUntil time.Time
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

// advance adds the time until now to m.busy. The caller holds m.mu.
func (m *Meter) advance(now time.Time) {
	invariant.Held(&m.mu)
	if !now.After(m.busyUntil) {
		return
	}
	if passed := now.Sub(m.busyUntil); m.count > 0 {
		m.busy += passed
	} else if m.ended > 1 { // the rate stays, but the next requests weigh more
		kept := max(float64(memory)/float64(memory+min(passed, time.Hour)), 1/m.ended)
		m.ended *= kept
		m.busy = time.Duration(float64(m.busy) * kept)
	}
	m.busyUntil = now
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
func (m *Meter) Begin() Request {
	now := time.Now()
	m.mu.Lock()
	defer m.mu.Unlock()
	m.advance(now)
	m.count++
	if m.count == 1 {
		m.origin = now
	}
	m.sum += now.Sub(m.origin)
	return Request{began: now, isAlone: m.count <= 1+fewOthers && now.After(m.markedUntil)}
}

// End removes a request that was sent with this number of actors, its own and those of others.
// Only one that has succeeded shows how long a request has to take.
func (m *Meter) End(r Request, actors int, succeeded bool) {
	now := time.Now()
	took := max(now.Sub(r.began), 1)
	m.mu.Lock()
	defer m.mu.Unlock()
	m.advance(now)
	if longest := max(memory, 2*took); m.busy > longest {
		m.ended = m.ended * float64(longest) / float64(m.busy)
		m.busy = longest
	}
	m.count--
	m.sum -= r.began.Sub(m.origin)
	if !succeeded {
		return
	}
	m.ended++
	if now.Sub(m.lastEnd) > max(m.latest, memory/4) {
		m.latest = took
	}
	m.latest = m.latest + (took-m.latest)/8
	m.lastEnd = now
	if m.relearns || took < m.fastest || (actors <= fewActors && (r.isAlone || m.fastest == 0)) {
		m.fastest = took
		m.relearns = false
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
func (m *Meter) Durations() Durations {
	now := time.Now()
	m.mu.Lock()
	defer m.mu.Unlock()
	d := Durations{Fastest: m.fastest}
	m.advance(now)
	d.Each = time.Duration(float64(m.busy) / max(m.ended, 1))
	if now.Sub(m.lastEnd) < max(m.latest, memory/4) {
		d.Latest = m.latest
	}
	if n := time.Duration(m.count); n > 0 {
		d.Aged = max(0, 2*(now.Sub(m.origin)*n-m.sum)/n) // the terms may overflow, but their difference does not
		d.Expected = n * d.Each
	}
	return d
}

// MarkBusy lets no request count as alone for some time. The requests are few then because others, such as those of other nodes, fill
// the queue. Nodes that took these times as the least ones would raise them for each other without end.
func (m *Meter) MarkBusy(d time.Duration) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.markedUntil = time.Now().Add(d)
}

// Relearn lets the next request replace the fastest one, because requests may take longer now even without others.
func (m *Meter) Relearn() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.relearns = true
}
