package dispatch

import (
	"context"
	"sync"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/runtime/actor"
)

// This file bounds the pages above MaxMessage that wait for the readers of a node. A feed without room forgets its page, waits in a queue, and
// runs again. The first in the queue takes the room of pages that have waited for long, so slow readers stop no others.

const (
	maxReservedBytes = 2 * actor.MaxPage
	// reserveTime is how long a page keeps its room while other feeds wait.
	reserveTime = 2 * time.Second
)

// largePages has the room of a node's feeds. Its mutex comes before that of a feed.
type largePages struct {
	// first is full while a feed waits for freed.
	first chan struct{}
	freed sleep.Bell

	mu       sync.Mutex
	reserved map[*feed]reservedPage
	free     int
}

type reservedPage struct {
	size int
	// since is zero until the feed has published the page.
	since time.Time
}

func (p *largePages) init() {
	p.first = make(chan struct{}, 1)
	p.freed = sleep.NewBell()
	p.reserved = make(map[*feed]reservedPage)
	p.free = maxReservedBytes
}

func (f *feed) isLarge(u *Update) bool { return f.read.Next != 0 && len(u.Payload) > f.MaxMessage }

// dropped returns the update without its page.
func (u *Update) dropped() *Update {
	return &Update{Hash: u.Hash, HasNext: u.HasNext, lives: u.lives, isDropped: true}
}

// publishIfRoom publishes a result, unless it is a large page without room.
func (f *feed) publishIfRoom(u *Update, isPersonal bool) bool {
	if !f.isLarge(u) {
		f.publish(u, isPersonal)
		f.releasePage()
		return true
	}
	p := &f.watches.pages
	p.mu.Lock()
	defer p.mu.Unlock()
	page, hasRoom := p.reserved[f]
	page.size = len(u.Payload)
	if page.since.IsZero() {
		page.since = time.Now()
	}

	fits := false
	othersWait := len(p.first) > 0
	if hasRoom || !othersWait {
		fits = p.replace(f, page)
	}
	if !fits {
		p.drop(f)
		return false
	}
	f.publish(u, isPersonal)
	return true
}

// awaitRoom reserves room for the page of the feed's next evaluation, unless ctx ends.
func (f *feed) awaitRoom(ctx context.Context, size int) {
	p := &f.watches.pages
	select {
	case p.first <- struct{}{}:
	case <-ctx.Done():
		return
	}
	for ctx.Err() == nil {
		isReserved := p.reserve(f, size)
		if isReserved {
			break
		}
		p.freed.Sleep(ctx, reserveTime/4)
	}
	<-p.first
}

func (p *largePages) reserve(f *feed, size int) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	for other, page := range p.reserved {
		if size > p.free && !page.since.IsZero() && time.Since(page.since) >= reserveTime {
			p.drop(other)
		}
	}
	return p.replace(f, reservedPage{size: size})
}

// releasePage gives back the room of the feed.
func (f *feed) releasePage() {
	if !f.mayHaveRoom {
		return
	}

	p := &f.watches.pages
	p.mu.Lock()
	defer p.mu.Unlock()
	p.drop(f)
	f.mayHaveRoom = false
}

// replace changes the room of a feed if the page fits. The feed's goroutine calls it, and holds p.mu.
func (p *largePages) replace(f *feed, page reservedPage) bool {
	invariant.Held(&p.mu)

	page.size = min(page.size, maxReservedBytes) // an interceptor can reply with any size
	free := p.free + p.reserved[f].size - page.size
	if free >= 0 {
		p.reserved[f] = page
		p.free = free
		f.mayHaveRoom = true
	}
	return free >= 0
}

// drop takes the room and the large page from a feed. A reader that still needs the page asks for an evaluation. The caller holds p.mu.
func (p *largePages) drop(f *feed) {
	invariant.Held(&p.mu)

	p.free += p.reserved[f].size
	delete(p.reserved, f)
	p.freed.Ring()
	f.mu.Lock()
	defer f.mu.Unlock()
	if result := *f.result.Load(); result.latest != nil && f.isLarge(result.latest) {
		result.latest = result.latest.dropped()
		f.result.Store(&result)
	}
}
