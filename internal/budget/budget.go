// Package budget bounds the memory that a node holds for the clients of its servers.
//
// Each connection, request or socket is a [Client], and takes a [Charge] before it allocates. Nothing ever waits for room. Two rules keep
// a flood from locking ordinary clients out:
//
//   - Large clients can fill six eighths of the budget, and lasting ones seven. The rest stays for small requests.
//   - A small client for which the node only waits is idle. It holds its memory until somebody else needs it, and is then evicted. The
//     one that has been idle for longest goes first.
package budget

import (
	"errors"
	"sync"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
)

// Small is the most that a client can hold without counting as large, in bytes. Its lasting charges do not count.
const Small = 256 << 10

// These are the eighths of a budget that can be taken after a charge of each sort.
const (
	largeShare   = 6
	lastingShare = 7
	smallShare   = 8
	// overdraftShare is for clients that have just become idle.
	overdraftShare = 9
)

// roomPeriod is how long a budget keeps its Room before it asks again.
const roomPeriod = 100 * time.Millisecond

// patience is how long an idle client is spared, because an ordinary one also makes the node wait for a moment.
const patience = time.Second

// Room is the memory that a budget has.
type Room struct {
	Bytes int64
	// IsHeapFull refuses all large charges. The heap also has what no client holds, such as actors.
	IsHeapFull bool
}

var (
	// ErrFull says that a charge does not fit now.
	ErrFull = errors.New("the node's memory for requests is full")
	// ErrTooLarge says that a charge would not even fit into an empty budget.
	ErrTooLarge = errors.New("the request needs more memory than the node has for requests")
)

// Budget is the memory for all clients of a node. It is safe for concurrent use, and so are its clients and their charges.
type Budget struct {
	measure func() Room

	mu         sync.Mutex
	room       Room
	measuredAt time.Time
	// used is the sum of all charges, and idle that of the idle clients.
	used, idle int64
	// idlers is the head of a ring of the idle clients. Its next one has been idle for longest.
	idlers Client
}

// New returns a budget that follows the results of measure, which it never calls concurrently.
func New(measure func() Room) *Budget {
	b := &Budget{measure: measure}
	b.room = measure()
	b.measuredAt = time.Now()
	b.idlers.previous = &b.idlers
	b.idlers.next = &b.idlers
	return b
}

// Use returns the sum of all charges and the size, in bytes.
func (b *Budget) Use() (used, size int64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.renewRoom()
	return b.used, b.share(smallShare)
}

// renewRoom measures the room if its value is old.
func (b *Budget) renewRoom() {
	invariant.Held(&b.mu)

	if time.Since(b.measuredAt) >= roomPeriod {
		b.room = b.measure()
		b.measuredAt = time.Now()
	}
}

// share returns some eighths of the size.
func (b *Budget) share(eighths int64) int64 {
	invariant.Held(&b.mu)
	return b.room.Bytes / 8 * eighths
}

// evictSurplus takes the memory of idle clients until the rest fits. The caller has to end them, after it has unlocked.
func (b *Budget) evictSurplus() (evicted []Evictable) {
	invariant.Held(&b.mu)

	for b.used > b.room.Bytes && b.idlers.next != &b.idlers {
		c := b.idlers.next
		if time.Since(c.idleSince) < patience && b.used <= b.share(overdraftShare) {
			break
		}
		c.close()
		evicted = append(evicted, c.owner)
	}
	return evicted
}
