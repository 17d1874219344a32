package refresh

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/runtime/commit/coverage"
	"github.com/cajun-go/cajun/state"
)

// ErrNoStore is returned by nodes without a state store.
var ErrNoStore = errors.New("cajun: the node has no state store, so it cannot read indexes")

// ErrNoHost is returned for a kind whose actors no live node stores.
var ErrNoHost = errors.New("cajun: no live node hosts the kind with stored state")

// maxReads is how often While calls a function at most.
const maxReads = 3

// A Read reads an index. It puts the witness into its state.Range. If it passes entries on before it returns, it must call isComplete
// before the first one, and end if the result is false.
type Read = func(witness *state.Witness, isComplete func() bool) error

// While calls read, unless an index is known to be incomplete. It returns complete if the index was complete during the whole call.
// The results of read are then complete, and otherwise they may lack actors. If the index became incomplete and complete
// again meanwhile, While calls read again. Of all shards, done were added to the index.
//
// While sends no request of its own if the index was complete at the last call, and the store confirms the witness.
func (r *Refresher) While(ctx context.Context, identity, index string, read Read) (complete bool, done, shards int, err error) {
	if r.State == nil {
		return false, 0, 0, ErrNoStore
	}
	kind, known := r.Table.Kind(identity)
	if !known {
		return false, 0, 0, fmt.Errorf("cajun: no node has ever hosted the kind %s", identity)
	}
	s := &status{refresher: r, feature: coverage.IndexFeature(index), record: coverage.Empty(kind.Identity)}
	if latest, found := r.records.Load(kind.Identity); found {
		s.record = latest.(coverage.Record)
	}
	if _, complete := s.record.Since(s.feature); !complete {
		s.load(ctx)
	}
	for range maxReads {
		pass, complete := s.record.Since(s.feature)
		if s.err != nil || !complete {
			break
		}
		witness := s.record.Witness()
		isLost := false
		isComplete := func() bool {
			if !isLost && !witness.Holds() {
				s.load(ctx)
				now, complete := s.record.Since(s.feature)
				isLost = s.err != nil || !complete || now != pass
			}
			return !isLost
		}
		if err := read(witness, isComplete); err != nil {
			return false, 0, kind.Shards, err
		}
		if isComplete() {
			return true, kind.Shards, kind.Shards, nil
		}
	}
	if s.record.IsRunning() && slices.Contains(s.record.Pass.GetFeatures(), s.feature) {
		done = s.record.Done()
	}
	return false, done, kind.Shards, s.err
}

// status is what one call of While knows about an index.
type status struct {
	refresher *Refresher
	feature   string
	record    coverage.Record
	// err is the error of load.
	err error
}

// load reads the record, which is linearizable, and keeps it for later queries.
func (s *status) load(ctx context.Context) {
	record, err := coverage.Load(ctx, s.refresher.State, s.record.Identity)
	s.err = err
	if err == nil {
		s.record = record
		s.refresher.records.Store(record.Identity, record)
	}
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
	_, err = coverage.Update(ctx, r.State, identity, func(record coverage.Record) bool {
		started = record.Request(again)
		return started
	})
	if started && err == nil {
		r.wake.Ring()
	}
	return started && err == nil, err
}

// Drop deletes collections of a kind, unless the owner of an actor declares them. It calls progress with the number of actors that it has
// changed, after a new look at the members, and returns when all are done. The nodes go on after the end of ctx.
func (r *Refresher) Drop(ctx context.Context, identity string, collections []uint32, progress func(actors uint64) error) error {
	check := func() error {
		if indexes, _ := r.common(identity); !r.agree(identity, indexes) {
			return errors.New("the kind has no host, or hosts with different indexes: finish the update")
		}
		return nil
	}
	if err := check(); err != nil {
		return err
	}
	record, err := coverage.Update(ctx, r.State, identity, func(record coverage.Record) bool {
		record.Drop(collections)
		return true
	})
	r.wake.Ring()
	for err == nil && len(record.GetDrops()) > 0 {
		if !sleep.For(ctx, reportInterval) {
			return ctx.Err()
		}
		record, err = coverage.Load(ctx, r.State, identity)
		if err != nil {
			return err
		}
		if record.IsRunning() && len(record.GetPass().GetFailed()) > 0 {
			return errors.New("some actors cannot be stored: cajun indexes shows them")
		}

		// All three steps run, and the first error counts.
		viewErr := r.View.Refresh(ctx)
		checkErr := check()
		progressErr := progress(record.GetPass().GetStored())
		err = cmp.Or(viewErr, checkErr, progressErr)
	}
	return err
}

// Status tells how far the indexes and the latest pass of a kind are.
type Status struct {
	// Record has the details of the latest pass.
	coverage.Record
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
	records, err := coverage.List(ctx, r.State)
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
		name, isIndex := coverage.IsIndex(f)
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
