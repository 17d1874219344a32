package spread

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/state"
)

const (
	// bindTimeout is how long Bind waits for another node that binds the stores.
	bindTimeout = 5 * time.Second
	bindPause   = 50 * time.Millisecond
)

// place is what a store is bound to: a cluster, the position of the store in the list, and the length of the list.
type place struct {
	cluster         string
	position, total int
}

// String returns the ID that the store keeps. A list of one store has the same ID as the store alone.
func (p place) String() string {
	if p.total == 1 {
		return p.cluster
	}
	return fmt.Sprintf("%s, database %d of %d", p.cluster, p.position, p.total)
}

func parsePlace(bound string) place {
	if i := strings.LastIndex(bound, ", database "); i >= 0 {
		p := place{cluster: bound[:i]}
		if n, err := fmt.Sscanf(bound[i:], ", database %d of %d", &p.position, &p.total); n == 2 && err == nil &&
			p.String() == bound {
			return p
		}
	}
	return place{cluster: bound, position: 1, total: 1}
}

// Cluster implements state.Store. It returns the ID that the first bound store has.
func (s *Store) Cluster(ctx context.Context) (string, error) {
	bound, err := each(s, func(one state.Store) (string, error) { return one.Cluster(ctx) })
	if err != nil {
		return "", err
	}
	for _, id := range bound {
		if id != "" {
			return parsePlace(id).cluster, nil
		}
	}
	return "", nil
}

// Bind implements state.Store. It also binds each store to its position in the list. So a wrong order or number of
// stores is refused, before a node looks for an actor in the wrong database.
//
// If only some of the stores are bound, another node may be starting the cluster for the first time. Otherwise the
// empty store is not the one that the cluster has used. So Bind waits, and then returns an error.
func (s *Store) Bind(ctx context.Context, clusterID string) error {
	var reason error
	for began := time.Now(); ; {
		bound, err := each(s, func(one state.Store) (string, error) { return one.Cluster(ctx) })
		if err != nil {
			return sleep.KeepReason(ctx, err, reason)
		}
		empty, err := s.checkPlaces(clusterID, bound)
		if err != nil {
			return err
		}
		switch empty {
		case 0:
			return nil
		case len(bound):
			return s.bindAll(ctx, clusterID)
		}
		reason = incomplete(clusterID, bound)
		if time.Since(began) > bindTimeout || !sleep.For(ctx, bindPause) {
			return reason
		}
	}
}

// checkPlaces compares what the stores are bound to with their places in the list. It returns how many are not bound.
func (s *Store) checkPlaces(clusterID string, bound []string) (empty int, err error) {
	if clusterID == "" {
		return 0, fmt.Errorf("%w: the cluster ID is empty", state.ErrInvalid)
	}
	for i, id := range bound {
		if id == "" {
			empty++
			continue
		}
		is := parsePlace(id)
		want := place{clusterID, i + 1, len(bound)}
		if is.cluster != clusterID {
			return 0, &state.ClusterError{Bound: is.cluster, Asked: clusterID}
		}
		if is != want {
			return 0, fmt.Errorf("state: database %d of %d in the list is database %d of %d of cluster %q: list the same "+
				"databases in the same order as at the first start of the cluster", i+1, len(bound), is.position, is.total, clusterID)
		}
	}
	return empty, nil
}

func (s *Store) bindAll(ctx context.Context, clusterID string) error {
	for i, one := range s.stores {
		if err := one.Bind(ctx, place{clusterID, i + 1, len(s.stores)}.String()); err != nil {
			return err
		}
	}
	return nil
}

// incomplete returns the error for a list in which only some stores are bound.
func incomplete(clusterID string, bound []string) error {
	return fmt.Errorf("state: database %d of %d in the list is empty, but others belong to cluster %q: check its address, "+
		"or restore its backup; if the first start of a new cluster was interrupted, empty all databases and start again",
		slices.Index(bound, "")+1, len(bound), clusterID)
}

// Check returns an error unless the stores are all those of one cluster, in their order. Unlike Bind, it writes nothing.
func (s *Store) Check(ctx context.Context) error {
	bound, err := each(s, func(one state.Store) (string, error) { return one.Cluster(ctx) })
	if err != nil {
		return err
	}
	clusterID := parsePlace(bound[0]).cluster
	empty, err := s.checkPlaces(clusterID, bound)
	if err == nil && empty > 0 {
		err = errors.New("state: a store has no state of a cluster")
	}
	return err
}
