package process

import (
	"container/list"
	"sync"
)

// This file bounds the code that the processes of a node keep for their next runs. See resume.go.

// maxCached is the total size of that code in bytes, as pass.size estimates it.
const maxCached = 256 << 20

// Cache has the kept code of the waiting processes of a node. The zero value is ready for use.
type Cache struct {
	// mu comes after Processes.mu.
	mu sync.Mutex
	// byAge has a *kept for each process, the one that has waited longest first.
	byAge list.List
	bytes int64
}

func (c *Cache) add(k *kept) {
	c.mu.Lock()
	defer c.mu.Unlock()
	k.place = c.byAge.PushBack(k)
	c.bytes += k.size
}

// remove does nothing if the cache does not have k.
func (c *Cache) remove(k *kept) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.removeLocked(k)
}

func (c *Cache) removeLocked(k *kept) {
	if k.place != nil {
		c.byAge.Remove(k.place)
		c.bytes -= k.size
		k.place = nil
	}
}

// Clear drops all kept code, and returns its estimated size in bytes. The next runs of these processes replay their logs.
func (c *Cache) Clear() (bytes int64) { return c.shrink(0) }

// shrink drops the oldest code until the cache has at most so many bytes. The caller holds the lock of no shard.
func (c *Cache) shrink(most int64) (freed int64) {
	var dropped []*kept
	c.mu.Lock()
	for c.bytes > most {
		k := c.byAge.Front().Value.(*kept)
		c.removeLocked(k)
		dropped = append(dropped, k)
	}
	c.mu.Unlock()

	for _, k := range dropped {
		k.evict()
		freed += k.size
	}
	return freed
}
