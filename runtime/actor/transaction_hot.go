package actor

import (
	"maps"
	"sync"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file finds, for operators, the hot actors whose throughput is limited by transactions across nodes. Such an actor takes no
// other call while it is locked for another node, calls one, or stores its earlier turns for one. Only a delay that keeps other calls
// waiting is counted, so local transactions and rarely used actors never reach the table.

const (
	// An actor is hot if it is blocked for minHotShare of a hotWindow, by at least minHotDelays delays. Fewer and longer delays come from
	// slow handlers, not from round trips.
	hotWindow    = time.Second
	minHotShare  = 0.5
	minHotDelays = 20
	// maxDelayedActors bounds the table. A full one drops the actors without a delay in the last forgetDelaysAfter.
	maxDelayedActors  = 1024
	forgetDelaysAfter = hotWindow / 10
)

// RemoteDelay describes an actor whose calls mostly wait for transactions across nodes. It is zero for other actors.
type RemoteDelay struct {
	// Share is the part of the latest window in which the actor was blocked, up to 1.
	Share float64
	// Since is the begin of the first window without an interruption since.
	Since time.Time
}

// remoteDelays is the table of a node. The zero value is empty.
type remoteDelays struct {
	mu    sync.Mutex
	of    map[rpc.ActorID]delayWindow
	swept time.Time
}

// delayWindow has the delays of an actor since began, and the result of the window before.
type delayWindow struct {
	began, latest time.Time
	blocked       time.Duration
	count         int
	previous      RemoteDelay
}

// noteRemoteDelay notes that a transaction across nodes has blocked the actor from began until now.
func (a *activation) noteRemoteDelay(began time.Time) {
	if a.hasQueuedCalls() {
		a.shard.node.remoteDelays.add(a.id(), began, time.Now())
	}
}

// flushForOtherNode is durable.flush before another node stores a transaction of the actor.
func (a *activation) flushForOtherNode() error {
	began := time.Now()
	err := a.durable.flush()
	a.noteRemoteDelay(began)
	return err
}

// add counts a delay. Delays that overlap, such as those of concurrent calls, count their common time once.
func (r *remoteDelays) add(id rpc.ActorID, began, now time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()

	w, isKnown := r.of[id]
	if !isKnown {
		r.makeRoom(now)
		if len(r.of) == maxDelayedActors {
			return
		}
		w.began = began
	}

	if began.Before(w.latest) {
		began = w.latest
	}
	if !now.After(began) {
		return
	}
	w.blocked += now.Sub(began)
	w.count++
	w.latest = now

	if now.Sub(w.began) >= hotWindow {
		w = delayWindow{began: now, latest: now, previous: w.result()}
	}
	r.of[id] = w
}

// makeRoom tries to make room for another actor. The caller holds r.mu.
func (r *remoteDelays) makeRoom(now time.Time) {
	invariant.Held(&r.mu)
	if r.of == nil {
		r.of = make(map[rpc.ActorID]delayWindow)
	}
	if len(r.of) < maxDelayedActors || now.Sub(r.swept) < forgetDelaysAfter {
		return
	}

	r.swept = now
	maps.DeleteFunc(r.of, func(_ rpc.ActorID, w delayWindow) bool { return now.Sub(w.latest) > forgetDelaysAfter })
}

// result judges a window that has ended with its latest delay.
func (w delayWindow) result() RemoteDelay {
	share := w.blocked.Seconds() / w.latest.Sub(w.began).Seconds()
	if share < minHotShare || w.count < minHotDelays {
		return RemoteDelay{}
	}

	since := w.previous.Since
	if since.IsZero() {
		since = w.began
	}
	return RemoteDelay{Share: share, Since: since}
}

// hot returns the actors that were hot in their latest window, and have been delayed within the length of a window.
func (r *remoteDelays) hot(now time.Time) map[rpc.ActorID]RemoteDelay {
	r.mu.Lock()
	defer r.mu.Unlock()

	found := make(map[rpc.ActorID]RemoteDelay)
	for id, w := range r.of {
		if w.previous.Share > 0 && now.Sub(w.latest) < hotWindow {
			found[id] = w.previous
		}
	}
	return found
}
