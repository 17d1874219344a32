package spread

import (
	"context"
	"errors"

	"github.com/cajun-go/cajun/state"
)

// OpenMoment implements state.Store. It needs all the stores, and each has a moment of its own.
func (s *Store) OpenMoment(ctx context.Context) (state.Moment, error) {
	all := &moments{limits: s.limits}
	for _, one := range s.stores { // in order, so that no two callers wait for each other
		m, err := one.OpenMoment(ctx)
		if err != nil {
			return nil, errors.Join(err, all.Close())
		}
		all.parts = append(all.parts, m)
	}
	return all, nil
}

type moments struct {
	parts  []state.Moment
	limits state.Limits
}

func (m *moments) of(shard state.Shard) state.Moment { return m.parts[m.limits.Partition(shard)] }

// Load implements state.Moment.
func (m *moments) Load(ctx context.Context, a state.Actor, fence state.Fence) (state.Snapshot, error) {
	return m.of(a.Shard).Load(ctx, a, fence)
}

// Scan implements state.Moment.
func (m *moments) Scan(ctx context.Context, shard state.Shard, after string, limit int) ([]state.Stored, error) {
	return m.of(shard).Scan(ctx, shard, after, limit)
}

// Rows implements state.Moment.
func (m *moments) Rows(ctx context.Context, q state.RowQuery) (state.RowPage, error) {
	return m.of(q.Actor.Shard).Rows(ctx, q)
}

// Close implements state.Moment.
func (m *moments) Close() (err error) {
	for _, part := range m.parts {
		err = errors.Join(err, part.Close())
	}
	return err
}
