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

	"github.com/cajun-go/cajun/internal/base/invariant"
)

// Small is the most that a client can hold without counting as large, in bytes. Its lasting charges do not count.
const Small = 256 << 10

// These are the eighths of a budget that can be taken after a charge of each sort.
const (
	largeShare   = 6
	lastingShare = 7
	smallShare   = 8
)

// sizePeriod is how long a budget keeps its size before it asks again.
const sizePeriod = time.Second

var (
	// ErrFull says that a charge does not fit now.
	ErrFull = errors.New("the node's memory for requests is full")
	// ErrTooLarge says that a charge would not even fit into an empty budget.
	ErrTooLarge = errors.New("the request needs more memory than the node has for requests")
)

// Budget is the memory for all clients of a node. It is safe for concurrent use, and so are its clients and their charges.
type Budget struct {
	sizeOf func() int64

	mu      sync.Mutex
	size    int64
	sizedAt time.Time
	// used is the sum of all charges, and idle that of the idle clients.
	used, idle int64
	// idlers is the head of a ring of the idle clients. Its next one has been idle for longest.
	idlers Client
}

// New returns a budget of size() bytes. It follows changes of that value, and never calls size concurrently.
func New(size func() int64) *Budget {
	b := &Budget{sizeOf: size}
	b.idlers.previous = &b.idlers
	b.idlers.next = &b.idlers
	return b
}

// Use returns the sum of all charges and the size, in bytes.
func (b *Budget) Use() (used, size int64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.used, b.share(smallShare)
}

// share returns some eighths of the size.
func (b *Budget) share(eighths int64) int64 {
	invariant.Held(&b.mu)

	if time.Since(b.sizedAt) >= sizePeriod {
		b.size = b.sizeOf()
		b.sizedAt = time.Now()
	}
	return b.size / 8 * eighths
}

// evictSurplus takes the memory of idle clients until the rest fits. The caller has to end them, after it has unlocked.
func (b *Budget) evictSurplus() (evicted []Evictable) {
	invariant.Held(&b.mu)

	for b.used > b.size && b.idlers.next != &b.idlers {
		c := b.idlers.next
		c.close()
		evicted = append(evicted, c.owner)
	}
	return evicted
}
