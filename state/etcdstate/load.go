package etcdstate

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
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
	// laterKeys is the number of keys at which a request for the further rows of several actors ends.
	laterKeys = 2048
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
	for {
		l := &loads.Load{Actor: actor, Fence: fence}
		switch err := s.latest().load(ctx, []*loads.Load{l}, 0); {
		case errors.Is(err, rpctypes.ErrCompacted): // the revision was removed between two requests
		case err != nil:
			return state.Snapshot{}, fmt.Errorf("state: an actor of shard %s could not be loaded: %w", actor.Shard, err)
		default:
			return l.Snapshot, l.Err
		}
	}
}

func (s *Store) loadMany(ctx context.Context, all []*loads.Load) error {
	err := s.latest().load(ctx, all, loadKeys)
	if errors.Is(err, state.ErrTooLarge) || errors.Is(err, rpctypes.ErrCompacted) {
		return loads.ErrAlone
	}
	if err != nil {
		return fmt.Errorf("state: actors could not be loaded: %w", err)
	}
	return nil
}

// load sets the results of loads. An actor that needs more than limit keys of a range gets loads.ErrAlone. The limit 0 reads all keys.
//
// One request reads the fences and the first keys of the actors. Only actors with more keys need to know the state.FirstRows.
func (v *view) load(ctx context.Context, all []*loads.Load, limit int64) error {
	cut := loads.CutOf(ctx)
	first := limit
	if cut.Limit > 0 && limit == 0 {
		first = scanKeys
	}
	ops := make([]clientv3.Op, 0, 2*len(all))
	for _, l := range all {
		ops = append(ops, clientv3.OpGet(v.store.keys.fence(l.Actor.Shard)),
			clientv3.OpGet(v.store.keys.record(l.Actor), clientv3.WithPrefix(), clientv3.WithLimit(first)))
	}
	found, err := v.read(ctx, ops...)
	if err != nil {
		return err
	}
	var later []laterRange
	for i, l := range all {
		l.Snapshot = state.Snapshot{}
		l.Err = nil
		switch fence, keys := value(found[2*i]), found[2*i+1]; {
		case string(fence) != encodeFence(l.Fence):
			l.Err = fenced(l.Actor.Shard, fence)
		case keys.More && cut.Limit == 0:
			l.Err = loads.ErrAlone
		default:
			v.addKeys(l, keys)
			if keys.More {
				later = append(later, v.laterRanges(l, cut, limit)...)
			}
		}
	}
	return v.loadLater(ctx, later)
}

func (v *view) addKeys(l *loads.Load, keys *pb.RangeResponse) {
	skip := len(v.store.keys.record(l.Actor))
	for _, kv := range keys.Kvs {
		add(&l.Snapshot, string(kv.Key[skip:]), kv)
	}
}

// laterRange is a range of an actor's rows behind those of the first request. isCut is true if the load needs only its beginning.
type laterRange struct {
	of    *loads.Load
	read  clientv3.Op
	isCut bool
	limit int64
}

// laterRanges returns what a load needs behind the rows that it has.
func (v *view) laterRanges(l *loads.Load, cut loads.Cut, limit int64) (later []laterRange) {
	record := v.store.keys.record(l.Actor)
	rows := l.Snapshot.Rows
	for i := range len(cut.Bounds) - 1 {
		from := record + max(string(cut.Bounds[i]), rows[len(rows)-1].Name+"\x00")
		end := record + string(cut.Bounds[i+1])
		if cut.Bounds[i+1] == nil {
			end = clientv3.GetPrefixRangeEnd(record)
		}
		most := limit
		isCut := i%2 == 1
		if isCut {
			most = int64(cut.Limit - rowsFrom(rows, cut.Bounds[i]))
		}
		if from < end && (most > 0 || !isCut) {
			later = append(later, laterRange{l, clientv3.OpGet(from, clientv3.WithRange(end), clientv3.WithLimit(most)), isCut, most})
		}
	}
	return later
}

// rowsFrom returns the number of rows that are not before a name.
func rowsFrom(rows []state.Row, name []byte) int {
	before, _ := slices.BinarySearchFunc(rows, string(name), func(r state.Row, name string) int { return strings.Compare(r.Name, name) })
	return len(rows) - before
}

func (v *view) loadLater(ctx context.Context, later []laterRange) error {
	for len(later) > 0 {
		var ops []clientv3.Op
		for keys := int64(0); len(ops) < min(len(later), maxParts) && keys < laterKeys; {
			r := later[len(ops)]
			ops = append(ops, r.read)
			keys = keys + r.limit
		}
		found, err := v.read(ctx, ops...)
		if err != nil {
			return err
		}
		for i, r := range later[:len(ops)] {
			v.addKeys(r.of, found[i])
			if found[i].More && !r.isCut {
				r.of.Err = loads.ErrAlone
			}
		}
		later = later[len(ops):]
	}
	return nil
}

// behindCut returns the name at which a scan continues behind the rows of an actor. It skips the rest of a prefix of which it has enough.
func behindCut(rows []state.Row, cut loads.Cut) string {
	if len(rows) == 0 {
		return "\x00"
	}
	next := rows[len(rows)-1].Name + "\x00"
	for i := 1; i < len(cut.Bounds)-1; i += 2 {
		if rowsFrom(rows, cut.Bounds[i]) >= cut.Limit {
			next = max(next, string(cut.Bounds[i+1]))
		}
	}
	return next
}
