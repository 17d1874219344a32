package journal

import (
	"context"
	"time"

	"github.com/cajun-go/cajun/internal/inflight"
	"github.com/cajun-go/cajun/runtime/commit/delay"
	"github.com/cajun-go/cajun/state"
)

const (
	// maxLoads is the maximum number of loads that each partition of the store has at the same time. The stores for PostgreSQL and
	// etcd join them to few requests. In other stores, a commit waits behind at most this many loads.
	maxLoads = 128
	// loadTimeout limits a load from the moment when the store gets it. So a long queue makes no load fail.
	loadTimeout = 5 * time.Second
)

// loading bounds and measures the loads of a journal.
type loading struct {
	// slots has a channel for each partition of the store, with a token for each load that the store has.
	slots  []chan struct{}
	delays []delay.Meter
}

func newLoading(partitions int) *loading {
	l := &loading{delays: make([]delay.Meter, partitions)}
	for range partitions {
		l.slots = append(l.slots, make(chan struct{}, maxLoads))
	}
	return l
}

// read calls load when the partition of a shard has room for a load. If ctx ends before, the store is not asked.
func (j *Journal) read(ctx context.Context, shard state.Shard, load func(context.Context) error) (err error) {
	partition := j.store.Limits().Partition(shard)
	slots := j.loading.slots[partition]
	waiting := &j.loading.delays[partition]
	request := waiting.Begin()
	defer func() { waiting.End(request, 1, err == nil) }()
	select {
	case slots <- struct{}{}:
		defer func() { <-slots }()
	case <-ctx.Done():
	}
	if err := ctx.Err(); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, loadTimeout)
	defer cancel()
	return load(inflight.WithPatience(ctx)) // the callers of an actor wait on other goroutines
}
