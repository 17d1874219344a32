package memstate

import (
	"context"
	"maps"

	"github.com/cajun-go/cajun/state"
)

// OpenMoment implements state.Store with a copy of the store, which shares the values.
func (s *Store) OpenMoment(ctx context.Context) (state.Moment, error) {
	unlock, err := s.enter(ctx, nil)
	if err != nil {
		return nil, err
	}
	defer unlock()
	m := New()
	m.fences, m.keys = maps.Clone(s.fences), s.keys.Clone()
	for id, a := range s.actors {
		m.actors[id] = &actor{a.version, a.record, &rows{a.rows.Clone()}}
	}
	for id, all := range s.collections {
		m.collections[id] = &rows{all.Clone()}
	}
	return m, nil
}
