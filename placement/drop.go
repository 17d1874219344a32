package placement

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/state"
)

// This file removes a kind from the cluster. A mark keeps new hosts away meanwhile. Its writer reads the members afterwards, and a new
// member reads the marks after it has joined (see Confirm). So one of the two sees the other one.

// markSuffix follows the key of a kind in the key of its mark.
const markSuffix = "/dropped"

// askTimeout bounds the question of WhyUnknown.
const askTimeout = 5 * time.Second

// InTheWayError is the error of Register if the node could start after one of some kinds was dropped. It wraps ErrKindRefused.
type InTheWayError struct {
	// Kinds has their identities.
	Kinds []string
	text  string
}

func (e *InTheWayError) Error() string { return fmt.Sprintf("%v: %s", ErrKindRefused, e.text) }

// Unwrap returns ErrKindRefused.
func (e *InTheWayError) Unwrap() error { return ErrKindRefused }

func beingDropped(identity string) error {
	return &InTheWayError{[]string{identity}, fmt.Sprintf("%q is being dropped: start again when that has ended. If it was interrupted, "+
		"run cajun drop %s again", identity, identity)}
}

// Confirm returns an error if a kind that Register has returned is dropped since, or is being dropped. Call it as a member.
func Confirm(ctx context.Context, store metadata.Store, space metadata.Space, kinds []HostedKind) error {
	if len(kinds) == 0 {
		return nil
	}
	known, marked, _, err := listKinds(ctx, store, space)
	if err != nil {
		return err
	}
	for _, k := range kinds {
		if slices.Contains(marked, k.Identity) || int(known[k.Identity].GetShards()) != k.Shards {
			return beingDropped(k.Identity)
		}
	}
	return nil
}

// WhyUnknown tells why the table lacks a kind for which a message is stored. Either the kind was dropped, or the table is behind the store.
func (t *Table) WhyUnknown(ctx context.Context, name string) (reason string, isDropped bool) {
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	known, _, _, err := listKinds(ctx, t.store, t.space)
	for identity, k := range known {
		if identity == name || slices.Contains(k.GetNames(), name) {
			return "this node does not know the kind " + name + " yet", false
		}
	}
	if err != nil {
		return fmt.Sprintf("this node does not know the kind %s, and cannot ask the metadata store: %v", name, err), false
	}
	return "the cluster does not have the kind " + name + " any more", true
}

// Mark says that a kind is being dropped. It stays until Withdraw or Finish, even if its node stops.
type Mark struct {
	// IsNew is false if an earlier or a concurrent drop has written the mark.
	IsNew    bool
	store    metadata.Store
	space    metadata.Space
	identity string
	entry    metadata.Entry
}

// ErrNoKind is the error of MarkKind if the cluster does not have the kind.
var ErrNoKind = errors.New("the cluster does not have the kind any more")

var errMarkGone = errors.New("another drop of the kind has begun or ended meanwhile")

// MarkKind marks a kind, unless it has a mark.
func MarkKind(ctx context.Context, store metadata.Store, space metadata.Space, identity string) (*Mark, error) {
	m := &Mark{store: store, space: space, identity: identity}
	key := space.Kind(identity) + markSuffix
	for {
		var found bool
		var err error
		m.entry, found, err = store.Get(ctx, key)
		if found || err != nil {
			return m, err
		}
		kind, found, err := store.Get(ctx, space.Kind(identity))
		if err != nil {
			return nil, err
		} else if !found {
			return nil, ErrNoKind
		}
		written, err := store.Commit(ctx, metadata.Txn{If: []metadata.Cond{metadata.Absent(key), metadata.Unchanged(kind.Key, kind, true)},
			Then: []metadata.Op{metadata.Put(key, nil, 0), metadata.Put(space.Kinds(), nil, 0)}})
		m.IsNew = written.Applied
		if err != nil {
			return nil, err
		}
	}
}

// Take writes the mark again. So another drop can neither go on with it nor withdraw it.
func (m *Mark) Take(ctx context.Context) error {
	value := []byte(rand.Text())
	if err := m.commit(ctx, metadata.Put(m.entry.Key, value, 0)); err != nil {
		return err
	}
	now, _, err := m.store.Get(ctx, m.entry.Key)
	if err == nil && !bytes.Equal(now.Value, value) {
		return errMarkGone
	} else if err == nil {
		m.entry = now
	}
	return err
}

// Check returns an error if the mark is gone. The kind may then have new data.
func (m *Mark) Check(ctx context.Context) error {
	now, found, err := m.store.Get(ctx, m.entry.Key)
	if err == nil && (!found || now.Modified != m.entry.Modified) {
		return errMarkGone
	}
	return err
}

// commit applies operations while the mark is there.
func (m *Mark) commit(ctx context.Context, ops ...metadata.Op) error {
	written, err := m.store.Commit(ctx, metadata.Txn{If: []metadata.Cond{metadata.Unchanged(m.entry.Key, m.entry, true)}, Then: ops})
	if err == nil && !written.Applied {
		return errMarkGone
	}
	return err
}

// Withdraw removes the mark, and keeps the kind.
func (m *Mark) Withdraw(ctx context.Context) error {
	return m.commit(ctx, metadata.Delete(m.entry.Key))
}

// Finish removes the kind from both stores, with its names, the records of its shards, and the mark.
func (m *Mark) Finish(ctx context.Context, records state.Store) error {
	shards, err := m.store.List(ctx, m.space.ShardsOf(m.identity))
	if err != nil {
		return err
	}
	for chunk := range slices.Chunk(shards.Entries, metadata.MaxTxn) {
		var ops []metadata.Op
		for _, e := range chunk {
			ops = append(ops, metadata.Delete(e.Key))
		}
		if err := m.commit(ctx, ops...); err != nil {
			return err
		}
	}
	if err := m.removeCopy(ctx, records); err != nil { // first, because a start would repair the metadata store with it
		return err
	}
	return m.commit(ctx, metadata.Delete(m.space.Kind(m.identity)), metadata.Delete(m.entry.Key), metadata.Put(m.space.Kinds(), nil, 0))
}

// removeCopy removes the kind from the state store's copy. It also writes if the copy lacks the kind, so that a node fails that is
// about to add it.
func (m *Mark) removeCopy(ctx context.Context, records state.Store) error {
	for {
		_, version, err := loadKinds(ctx, records)
		if err != nil {
			return err
		}
		err = m.Check(ctx)
		if err == nil {
			err = records.Commit(ctx, []state.Commit{{Actor: kindsActor, Fence: kindsFence, Version: version, Delete: []string{m.identity}}})
		}
		if !errors.As(err, new(*state.ConflictError)) {
			return err
		}
	}
}
