package member

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/cajun-go/cajun/internal/ended"
	"github.com/cajun-go/cajun/metadata"
)

// This file tells sessions that were closed from those that have crashed. One key lists the latest closed ones, a line each.

// maxClosed is the length of that list, and the number of ended sessions that an Endings remembers.
const maxClosed = 256

// RecordClose stores that a session ends on purpose. Call it before the session is closed.
func RecordClose(ctx context.Context, store metadata.Store, space metadata.Space, session string) error {
	key := space.Closed()
	for {
		e, found, err := store.Get(ctx, key)
		if err != nil {
			return fmt.Errorf("member: cannot read the list of closed sessions: %w", err)
		}
		unchanged := metadata.Absent(key)
		if found {
			unchanged = metadata.ModifiedAt(key, e.Modified)
		}
		list := append(strings.Fields(string(e.Value)), session)
		value := strings.Join(list[max(0, len(list)-maxClosed):], "\n")
		result, err := store.Commit(ctx, metadata.Txn{If: []metadata.Cond{unchanged}, Then: []metadata.Op{metadata.Put(key, []byte(value), 0)}})
		if err != nil {
			return fmt.Errorf("member: cannot write the list of closed sessions: %w", err)
		}
		if result.Applied {
			return nil
		}
	}
}

// Endings finds out how other sessions have ended.
type Endings struct {
	store metadata.Store
	space metadata.Space
	// known has the only map with the results, unless a caller reads the store. So many shards of one node cost one read.
	known chan map[string]bool
}

// NewEndings returns the endings of a cluster's sessions.
func NewEndings(store metadata.Store, space metadata.Space) *Endings {
	e := &Endings{store: store, space: space, known: make(chan map[string]bool, 1)}
	e.known <- make(map[string]bool)
	return e
}

// HasCrashed reports whether a session has ended without RecordClose. It returns false for a member, and an error if the store
// does not answer before ctx ends.
func (e *Endings) HasCrashed(ctx context.Context, session string) (bool, error) {
	var known map[string]bool
	select {
	case known = <-e.known:
		defer func() { e.known <- known }()
	case <-ctx.Done():
		return false, ended.Why(ctx)
	}
	if crashed, ok := known[session]; ok {
		return crashed, nil
	}
	if _, lives, err := e.store.Get(ctx, e.space.Member(session)); lives || err != nil {
		return false, err
	}
	closed, _, err := e.store.Get(ctx, e.space.Closed())
	if err != nil {
		return false, err
	}
	if len(known) >= maxClosed {
		clear(known)
	}
	known[session] = !slices.Contains(strings.Fields(string(closed.Value)), session)
	return known[session], nil
}
