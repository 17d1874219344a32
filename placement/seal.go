package placement

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/cajun-go/cajun/internal/ended"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/state"
)

// sealTimeout limits how long the seal of a claimed shard may take. After that, the shard is released to any node.
const sealTimeout = 5 * time.Second

// sealer raises the fences of shards for one node. It joins concurrent requests.
type sealer struct {
	ctx   context.Context // for all requests to the store
	store state.Store     // nil if nothing is sealed
	// stored has the epochs of the fences at the start, see storedEpochs.
	stored  map[state.Shard]uint64
	session string
	// requests has a batcher for each partition of the store, so that a slow database does not delay the others.
	requests []*batcher[sealing]
}

func newSealer(ctx context.Context, store state.Store, stored map[state.Shard]uint64, session string,
	spawn func(func())) *sealer {
	r := &sealer{ctx: ctx, store: store, stored: stored, session: session}
	if store != nil {
		for range max(store.Limits().Partitions, 1) {
			r.requests = append(r.requests,
				&batcher[sealing]{size: batchSize, parallel: batchesAtOnce, run: r.sealAll, spawn: spawn})
		}
	}
	return r
}

// sealing is a request to raise the fence of one shard.
type sealing struct {
	seal state.Seal
	done chan error
}

// seal raises the fence of a shard. If ctx ends first, the fence may still be raised later. That is safe, because it
// could only affect a claim with a lower epoch, and no such claim follows.
func (r *sealer) seal(ctx context.Context, s state.Shard, epoch uint64) error {
	if r.store == nil {
		return nil
	}
	req := sealing{state.Seal{Shard: s, Fence: state.Fence{Epoch: epoch, Session: r.session}}, make(chan error, 1)}
	r.requests[r.store.Limits().Partition(s)].add(req)
	select {
	case err := <-req.done:
		return err
	case <-ctx.Done():
		return fmt.Errorf("placement: sealing shard %s: %w", s, ended.Why(ctx))
	}
}

// sealAll sends a group of seals, with one call per kind.
func (r *sealer) sealAll(group []sealing) {
	byKind := make(map[string][]sealing)
	for _, req := range group {
		byKind[req.seal.Shard.Kind] = append(byKind[req.seal.Shard.Kind], req)
	}
	for _, reqs := range byKind {
		seals := make([]state.Seal, len(reqs))
		for i, req := range reqs {
			seals[i] = req.seal
		}
		ctx, cancel := context.WithTimeout(r.ctx, storeTimeout)
		errs := r.store.Seal(ctx, seals)
		cancel()
		for i, req := range reqs {
			req.done <- errs[i]
		}
	}
}

// sealInTime raises the fence. It retries until the fence is raised or refused, or until sealTimeout has passed.
func (r *sealer) sealInTime(s state.Shard, epoch uint64) error {
	ctx, cancel := context.WithTimeout(r.ctx, sealTimeout)
	defer cancel()
	backoff := sleep.Backoff{First: 50 * time.Millisecond, Longest: time.Second}
	for attempt := 1; ; attempt++ {
		err := r.seal(ctx, s, epoch)
		_, fenced := errors.AsType[*state.FencedError](err)
		if err == nil || fenced || errors.Is(err, state.ErrClosed) || !backoff.Wait(ctx, attempt) {
			return err
		}
	}
}

// floors returns the epochs that the next claim of a shard must exceed, besides the one in the shard's record.
//
// The time in the new epoch makes the fence accept it, even if the record is older than the fence. So the number of the
// latest owner must be known before the claim. It was in the fence at the start, or is in the record. If the record is
// missing or wrong, recorded is false, and floors reads the fence. If that fails, the epoch gets no time, so that the
// fence decides.
func (r *sealer) floors(s state.Shard, recorded bool) []uint64 {
	floors := []uint64{r.stored[s]}
	if !recorded && r.store != nil {
		fence, err := r.read(s)
		if err != nil {
			return floors
		}
		floors = append(floors, fence)
	}
	return append(floors, epochAt(time.Now()))
}

// fenceTimeout limits the time to read the fence of one shard.
const fenceTimeout = time.Second

// read returns the epoch of a shard's fence. It is 0 if the shard was never sealed.
func (r *sealer) read(s state.Shard) (uint64, error) {
	ctx, cancel := context.WithTimeout(r.ctx, fenceTimeout)
	defer cancel()
	none := state.Fence{Epoch: 1, Session: "?"}
	_, err := r.store.Load(ctx, state.Actor{Shard: s, Key: "?"}, none) // the error contains the fence
	if fenced := new(state.FencedError); errors.As(err, &fenced) {
		return fenced.Current.Epoch, nil
	}
	return none.Epoch, err
}
