package etcdstate

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/internal/loads"
)

// OpenMoment implements state.Store with the present revision. The moment is lost when etcd compacts that.
func (s *Store) OpenMoment(ctx context.Context) (state.Moment, error) {
	if err := s.refuse(nil); err != nil {
		return nil, err
	}
	v := s.latest()
	if _, err := v.read(ctx, clientv3.OpGet(s.keys.cluster())); err != nil {
		return nil, fmt.Errorf("state: the revision of etcd could not be read: %w", err)
	}
	return moment{s, v.revision}, nil
}

// moment reads one revision.
type moment struct {
	store    *Store
	revision int64
}

// read calls f with a view of the revision, unless the arguments are invalid.
func (m moment) read(invalid error, f func(*view) error) error {
	if err := m.store.refuse(invalid); err != nil {
		return err
	}
	switch err := f(&view{store: m.store, revision: m.revision}); {
	case errors.Is(err, rpctypes.ErrCompacted):
		return fmt.Errorf("state: etcd has removed the revision during a long read: repeat it, or raise auto-compaction-retention: %w", err)
	case err != nil:
		return fmt.Errorf("state: a revision of etcd could not be read: %w", err)
	}
	return nil
}

// Load implements state.Moment.
func (m moment) Load(ctx context.Context, actor state.Actor, fence state.Fence) (state.Snapshot, error) {
	l := &loads.Load{Actor: actor, Fence: fence}
	if err := m.read(actor.Check(), func(v *view) error { return v.load(ctx, []*loads.Load{l}, 0) }); err != nil {
		return state.Snapshot{}, err
	}
	return l.Snapshot, l.Err
}

// Scan implements state.Moment.
func (m moment) Scan(ctx context.Context, shard state.Shard, after string, limit int) (list []state.Stored, err error) {
	err = m.read(state.CheckList(shard, limit), func(v *view) (err error) {
		list, err = m.store.scan(ctx, v, shard, after, limit)
		return err
	})
	return list, err
}

// Rows implements state.Moment.
func (m moment) Rows(ctx context.Context, q state.RowQuery) (state.RowPage, error) {
	r := &rowReader{query: q, prefix: m.store.keys.rows(q.Actor, q.Collection), spans: slices.Clone(q.Spans)}
	if err := m.read(q.Check(), func(v *view) error { r.view = v; return r.readPage(ctx) }); err != nil {
		return state.RowPage{}, err
	}
	if q.Fence != (state.Fence{}) && string(r.fence) != encodeFence(q.Fence) {
		return state.RowPage{}, fenced(q.Actor.Shard, r.fence)
	}
	return state.RowPage{Rows: r.rows, More: r.isFull()}, nil
}

// Close implements state.Moment.
func (moment) Close() error { return nil }
