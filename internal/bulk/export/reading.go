package export

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"sync/atomic"

	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// reading is a store that writes nothing. Its loads, scans and rows are those of a moment if it has one.
type reading struct {
	state.Store
	moment state.Moment
	// reads counts the loads and the reads of rows.
	reads atomic.Int64
	// fences has the latest known fence of each shard that peek has read.
	fences map[state.Shard]state.Fence
}

// newReading returns the reading of a store. m may be nil.
func newReading(store state.Store, m state.Moment) *reading {
	return &reading{Store: store, moment: m, fences: make(map[state.Shard]state.Fence)}
}

// Seal does nothing. Package stateschema seals its shard before it reads, which is only needed in a store without schemas.
func (r *reading) Seal(_ context.Context, seals []state.Seal) []error {
	return make([]error, len(seals))
}

// Commit implements state.Store.
func (r *reading) Commit(context.Context, []state.Commit) error {
	return fmt.Errorf("%w: an export writes nothing", state.ErrInvalid)
}

// Load implements state.Store.
func (r *reading) Load(ctx context.Context, a state.Actor, fence state.Fence) (state.Snapshot, error) {
	r.reads.Add(1)
	if r.moment != nil {
		return r.moment.Load(ctx, a, fence)
	}
	return r.Store.Load(ctx, a, fence)
}

// Scan implements state.Store.
func (r *reading) Scan(ctx context.Context, shard state.Shard, after string, limit int) ([]state.Stored, error) {
	if r.moment != nil {
		return r.moment.Scan(ctx, shard, after, limit)
	}
	return r.Store.Scan(ctx, shard, after, limit)
}

// Rows implements state.Store.
func (r *reading) Rows(ctx context.Context, q state.RowQuery) (state.RowPage, error) {
	r.reads.Add(1)
	if r.moment != nil {
		return r.moment.Rows(ctx, q)
	}
	return r.Store.Rows(ctx, q)
}

// peek reads an actor. Its version is 0 if it is not stored.
func (r *reading) peek(ctx context.Context, id state.Actor) (Actor, error) {
	fence := r.fences[id.Shard]
	snapshot, err := state.Peek(journal.WithFirstRows(ctx), r, id, &fence)
	r.fences[id.Shard] = fence
	if errors.As(err, new(*state.FencedError)) && fence == (state.Fence{}) { // the shard never had an actor
		return Actor{ID: id}, nil
	}
	return Actor{id, snapshot}, err
}

// checkSame returns errChanged if an actor has had a commit since it was read. The record has the ID of its commit, which tells a later life
// of the actor with the same version.
func (r *reading) checkSame(ctx context.Context, a Actor) error {
	now, err := r.peek(ctx, a.ID)
	if err == nil && (now.Version != a.Version || !bytes.Equal(now.Record, a.Record)) {
		return errChanged
	}
	return err
}
