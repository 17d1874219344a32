package etcdstate

import (
	"context"
	"hash/fnv"
	"sync/atomic"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// Etcd counts all keys of a range for each request, whatever its limit is. So the time to read a large range page by page would grow
// with the square of its size. Instead, a request reads only a window of the range: the keys that share some leading bytes with its start.
// The number of these bytes is the depth. It rises while etcd counts too many keys, and falls when a window ends before the page is full.

const (
	// maxCounted is how many keys etcd may count behind a page. That takes about as long as a further request.
	maxCounted = 2048
	// maxWindows is how many windows one page reads before it reads the whole rest of its range.
	maxWindows = 16
)

// depths remembers the depths of large ranges from one page to the next, by the ends of the ranges. An entry has a part of the hash of
// the end, and the depth in the bits of depthMask. A lost or wrong depth only costs time.
type depths [256]atomic.Uint64

const depthMask = 1<<16 - 1

// of returns the depth of the range with this end, or 0, and a function that replaces it.
func (d *depths) of(end string) (depth int, set func(int)) {
	h := fnv.New64a()
	h.Write([]byte(end))
	entry := &d[h.Sum64()%uint64(len(d))]
	tag := h.Sum64() &^ depthMask
	if stored := entry.Load(); stored&^depthMask == tag {
		depth = int(stored & depthMask)
	}
	return depth, func(depth int) { entry.Store(tag | uint64(depth)&depthMask) }
}

// keyPage names the first keys of a range.
type keyPage struct {
	from, end string
	limit     int
	keysOnly  bool
}

// first reads a page, and returns it after the results of the other reads, which are part of its first request. The page has no Count.
// Its field More may be true for a full page although no key follows.
func (v *view) first(ctx context.Context, p keyPage, others ...clientv3.Op) (results []*pb.RangeResponse, _ error) {
	known, remember := v.store.depths.of(p.end)
	depth := known
	page := new(pb.RangeResponse)
	for windows := 0; ; windows++ {
		whole := sharedBytes(p.from, p.end)
		bound := p.end
		depth = max(min(depth, len(p.from)), whole)
		if depth > whole && windows < maxWindows {
			bound = min(clientv3.GetPrefixRangeEnd(p.from[:depth]), p.end)
		}
		read := clientv3.OpGet(p.from, clientv3.WithRange(bound), clientv3.WithLimit(int64(p.limit-len(page.Kvs))))
		if p.keysOnly {
			clientv3.WithKeysOnly()(&read)
		}
		found, err := v.read(ctx, append(others, read)...)
		if err != nil {
			return nil, err
		}
		window := found[len(others)]
		results = append(results, found[:len(others)]...)
		others = nil
		page.Kvs = append(page.Kvs, window.Kvs...)
		page.More = window.More || bound < p.end
		if !window.More && bound < p.end && len(page.Kvs) < p.limit {
			p.from = bound
			depth = depth - 1
			continue
		}
		n := len(window.Kvs)
		if n > 0 && window.Count-int64(n) > maxCounted && sharedBytes(p.from, string(window.Kvs[n-1].Key)) > depth {
			remember(depth + 1)
		} else if known != 0 {
			remember(depth)
		}
		return append(results, page), nil
	}
}

// sharedBytes returns the length of the common prefix of two keys.
func sharedBytes(a, b string) (n int) {
	for n < min(len(a), len(b)) && a[n] == b[n] {
		n++
	}
	return n
}
