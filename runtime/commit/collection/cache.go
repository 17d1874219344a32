package collection

import (
	"math"
	"sync"
	"sync/atomic"

	"github.com/cajun-go/cajun/internal/invariant"
)

const (
	// DefaultCacheBytes is the memory of a node for rows of collections.
	DefaultCacheBytes = 64 << 20
	// shareOverhead estimates the memory of a share besides its facts.
	shareOverhead = 320
	// sample is the number of actors that the cache compares to find old facts.
	sample = 8
	// maxForgotten limits the facts that an actor loses at once, because its reads wait meanwhile.
	maxForgotten = 256
)

// Cache limits the memory for the rows of all actors of a node. Above its limit, it forgets about those facts that were not used for
// the longest time. Each actor has a share with a lock of its own, so that actors do not wait for each other.
type Cache struct {
	limit int64
	bytes atomic.Int64
	// clock counts the bytes that were ever added. It tells the age of facts.
	clock atomic.Int64

	mu sync.Mutex // taken before share.mu
	// shares has those with facts. next is the position of the next sample.
	shares []*share
	next   int
}

// NewCache returns a cache of this size in bytes.
func NewCache(bytes int64) *Cache { return &Cache{limit: bytes} }

// Bytes returns the estimated memory of the cache.
func (c *Cache) Bytes() int64 { return c.bytes.Load() }

// share is the part of one actor in a cache.
type share struct {
	cache *Cache
	mu    sync.Mutex
	facts *facts
	// counted is the part of Cache.bytes for this share. It is 0 without facts.
	counted int
	// oldest is fact.used of the oldest fact.
	oldest atomic.Int64
	// position is that in Cache.shares, counted from 1, or 0. A change needs both locks.
	position int
}

func (s *share) lock() {
	s.mu.Lock()
	s.facts.now = s.cache.clock.Load()
}

// unlock ends a use of the facts, and keeps the cache below its limit.
func (s *share) unlock() {
	c := s.cache
	hasGrown := s.count() > 0
	isMisplaced := (s.counted > 0) != (s.position > 0)
	s.mu.Unlock()
	if !isMisplaced && (!hasGrown || c.bytes.Load() <= c.limit) {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	s.mu.Lock()
	s.place()
	s.mu.Unlock()
	if c.bytes.Load() > c.limit {
		c.shrinkTo(c.limit - c.limit/256) // so that not each new fact comes here
	}
}

// count tells the cache the size of the share, and returns by how much it has grown. The caller holds s.mu.
func (s *share) count() (grown int) {
	invariant.Held(&s.mu)
	bytes := 0
	if f := s.facts.oldest(); f != nil {
		bytes = s.facts.bytes + shareOverhead
		s.oldest.Store(f.used)
	}
	grown = bytes - s.counted
	s.counted = bytes
	if grown != 0 {
		s.cache.bytes.Add(int64(grown))
		s.cache.clock.Add(int64(max(grown, 0)))
	}
	return grown
}

// place makes Cache.shares have the share if it has facts, and only then. The caller holds both locks.
func (s *share) place() {
	invariant.Held(&s.cache.mu)
	invariant.Held(&s.mu)
	c := s.cache
	switch last := len(c.shares) - 1; {
	case s.counted > 0 && s.position == 0:
		c.shares = append(c.shares, s)
		s.position = len(c.shares)
	case s.counted == 0 && s.position > 0:
		if moved := c.shares[last]; moved != s {
			moved.mu.Lock() // only a holder of Cache.mu takes two of these locks
			c.shares[s.position-1] = moved
			moved.position = s.position
			moved.mu.Unlock()
		}
		c.shares[last] = nil
		c.shares = c.shares[:last]
		s.position = 0
	}
}

// shrinkTo forgets old facts until the cache has this size. The caller holds c.mu.
func (c *Cache) shrinkTo(goal int64) {
	invariant.Held(&c.mu)
	for c.bytes.Load() > goal && len(c.shares) > 0 {
		s, until := c.oldestOfSample()
		s.mu.Lock()
		left := c.bytes.Load() - goal
		for n, f := 0, s.facts.oldest(); f != nil && left > 0 && n < maxForgotten && (n == 0 || f.used <= until); n, f = n+1, s.facts.oldest() {
			left -= int64(f.bytes)
			s.facts.forget(f)
		}
		s.count()
		s.place()
		s.mu.Unlock()
	}
}

// oldestOfSample returns the share with the oldest fact among some, and the age of the oldest fact of the others.
func (c *Cache) oldestOfSample() (oldest *share, others int64) {
	least, others := int64(math.MaxInt64), int64(math.MaxInt64)
	for range min(sample, len(c.shares)) {
		c.next = (c.next + 1) % len(c.shares)
		if used := c.shares[c.next].oldest.Load(); used < least {
			oldest, least, others = c.shares[c.next], used, least
		} else {
			others = min(others, used)
		}
	}
	return oldest, others
}
