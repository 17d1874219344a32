package refresh

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/cajun-go/cajun/internal/commit/features"
)

// ErrNoStore is returned by nodes without a state store.
var ErrNoStore = errors.New("cajun: the node has no state store, so it cannot read indexes")

// ErrNoHost is returned for a kind whose actors no live node stores.
var ErrNoHost = errors.New("cajun: no live node hosts the kind with stored state")

// maxReads is how often While calls a function at most.
const maxReads = 3

// While calls read if an index is complete. It returns complete if the index was complete during the whole call. The
// results of read are then complete, and otherwise they may lack actors. If the index became incomplete and complete
// again meanwhile, While calls read again. Of all shards, done were added to the index.
func (r *Refresher) While(ctx context.Context, identity, index string, read func(context.Context) error) (
	complete bool, done, shards int, err error,
) {
	since, complete, done, shards, err := r.since(ctx, identity, index)
	for range maxReads {
		if err != nil || !complete {
			return false, done, shards, err
		}
		if err := read(ctx); err != nil {
			return false, done, shards, err
		}
		before := since
		if since, complete, done, shards, err = r.since(ctx, identity, index); since == before {
			return complete && err == nil, done, shards, err
		}
	}
	return false, done, shards, err
}

// since reports whether an index lists all actors of a kind, and returns the number of the pass that has completed it.
// Of all shards, done were added to the index. The result is linearizable.
func (r *Refresher) since(ctx context.Context, identity, index string) (pass uint64, complete bool, done, shards int,
	err error) {
	if r.State == nil {
		return 0, false, 0, 0, ErrNoStore
	}
	kind, known := r.Table.Kind(identity)
	if !known {
		return 0, false, 0, 0, fmt.Errorf("cajun: no node has ever hosted the kind %s", identity)
	}
	record, err := features.Load(ctx, r.State, kind.Identity)
	if err != nil {
		return 0, false, 0, kind.Shards, err
	}
	feature := features.IndexFeature(index)
	if pass, complete = record.Since(feature); complete {
		return pass, true, kind.Shards, kind.Shards, nil
	}
	if record.IsRunning() && slices.Contains(record.Pass.GetFeatures(), feature) {
		done = record.Done()
	}
	return 0, false, done, kind.Shards, nil
}

// Request starts a pass that activates all actors of a kind. It returns false if such a pass runs already. With again,
// that pass begins from the start.
func (r *Refresher) Request(ctx context.Context, identity string, again bool) (started bool, err error) {
	if r.State == nil {
		return false, ErrNoStore
	}
	stores := false
	for _, have := range r.hosts(identity) {
		stores = stores || len(have) > 0
	}
	if !stores {
		return false, ErrNoHost
	}
	_, err = features.Update(ctx, r.State, identity, func(record features.Record) bool {
		started = record.Request(again)
		return started
	})
	if started && err == nil {
		r.wake.Ring()
	}
	return started && err == nil, err
}

// Status tells how far the indexes and the latest pass of a kind are.
type Status struct {
	// Record has the details of the latest pass.
	features.Record
	// Shards is the number of shards of the kind.
	Shards int
	// Complete and Incomplete are the sorted names of the indexes that the hosts of the kind have.
	Complete, Incomplete []string
	// Refreshed is true if every actor was stored by programs with the present schema of the state. A refresh makes it
	// true, and a node with another schema makes it false.
	Refreshed bool
	// WaitsFor has the names of the nodes that must leave before the pass can go on. They run another version of the
	// program than the youngest host.
	WaitsFor []string
}

// Status returns the status of each kind that has a live host and stored actors, ordered by identity.
func (r *Refresher) Status(ctx context.Context) ([]Status, error) {
	if r.State == nil {
		return nil, ErrNoStore
	}
	records, err := features.List(ctx, r.State)
	if err != nil {
		return nil, err
	}
	var all []Status
	for _, record := range records {
		if kind, known := r.Table.Kind(record.Identity); known {
			if s := (Status{Record: record, Shards: kind.Shards}); r.describe(&s) {
				all = append(all, s)
			}
		}
	}
	return all, nil
}

// describe adds what the hosts of the kind need. It returns false if no host stores actors.
func (r *Refresher) describe(s *Status) bool {
	var newest []string // the features of the youngest host
	for _, have := range r.hosts(s.Identity) {
		newest = have
	}
	var needed []string
	for _, f := range newest {
		name, isIndex := features.IsIndex(f)
		_, complete := s.Since(f)
		switch {
		case isIndex && complete:
			s.Complete = append(s.Complete, name)
		case isIndex:
			s.Incomplete = append(s.Incomplete, name)
			needed = append(needed, f)
		case s.IsRunning() && s.Pass.GetActivates():
			needed = append(needed, f)
		default:
			s.Refreshed = complete
		}
	}
	s.WaitsFor = r.lacking(s.Identity, needed)
	return len(newest) > 0
}
