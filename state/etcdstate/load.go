package etcdstate

import (
	"context"
	"errors"
	"fmt"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/internal/loads"
)

const (
	// loadRequests is the maximum number of transactions that load at the same time.
	loadRequests = 4
	// loadActors is the maximum number of actors in one of them, and loadKeys that of the keys of each actor. Etcd limits a
	// response only by the number of keys.
	loadActors = 32
	loadKeys   = 16
)

func newLoads(s *Store) *loads.Queue {
	return loads.New(loads.Config{Requests: loadRequests, Actors: loadActors, One: s.loadOne, Many: s.loadMany})
}

// Load implements state.Store. The transaction that reads the actor also reads the fence, and is linearizable. So the
// holder of the fence sees every commit that was applied before its seal.
//
// At most four transactions load at the same time. Loads that wait meanwhile share the next one.
func (s *Store) Load(ctx context.Context, actor state.Actor, fence state.Fence) (state.Snapshot, error) {
	snap, err := s.loads.Load(ctx, actor, fence)
	if err != nil && errors.Is(err, ctx.Err()) {
		err = s.explain(err)
	}
	return snap, err
}

func (s *Store) loadOne(ctx context.Context, actor state.Actor, fence state.Fence) (state.Snapshot, error) {
	found, err := s.latest().read(ctx, s.loadOps(actor, 0)...)
	if err != nil {
		return state.Snapshot{}, fmt.Errorf("state: an actor of shard %s could not be loaded: %w", actor.Shard, err)
	}
	return s.loaded(actor, fence, found)
}

func (s *Store) loadMany(ctx context.Context, all []*loads.Load) error {
	ops := make([]clientv3.Op, 0, 2*len(all))
	for _, l := range all {
		ops = append(ops, s.loadOps(l.Actor, loadKeys)...)
	}
	found, err := s.latest().read(ctx, ops...)
	if errors.Is(err, state.ErrTooLarge) {
		return loads.ErrAlone
	}
	if err != nil {
		return fmt.Errorf("state: actors could not be loaded: %w", err)
	}
	for i, l := range all {
		l.Snapshot, l.Err = s.loaded(l.Actor, l.Fence, found[2*i:])
	}
	return nil
}

// loadOps returns the two reads of a load: that of the fence, and that of the actor's first keys. The limit 0 reads all keys.
func (s *Store) loadOps(actor state.Actor, limit int64) []clientv3.Op {
	return []clientv3.Op{clientv3.OpGet(s.keys.fence(actor.Shard)),
		clientv3.OpGet(s.keys.record(actor), clientv3.WithPrefix(), clientv3.WithLimit(limit))}
}

// loaded returns the result of a load. found begins with the responses to loadOps.
func (s *Store) loaded(actor state.Actor, fence state.Fence, found []*pb.RangeResponse) (snap state.Snapshot, err error) {
	if stored := value(found[0]); string(stored) != encodeFence(fence) {
		return snap, fenced(actor.Shard, stored)
	}
	if found[1].More {
		return snap, loads.ErrAlone
	}
	skip := len(s.keys.record(actor))
	for _, kv := range found[1].Kvs {
		add(&snap, string(kv.Key[skip:]), kv)
	}
	return snap, nil
}
