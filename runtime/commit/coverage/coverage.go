// Package coverage remembers which features all stored actors of a kind have. A feature is an index that lists the actors,
// or the schema with which their states were written. A query of an index is complete only if every stored actor has this
// feature.
//
// # Why a complete index misses no actor
//
// A node gives the features of its program to each actor that it stores. A node with another program can remove them
// again, because it does not know them. So the following rules apply. "Record" is the record of the kind in the state
// store, and "hosts" are the members that host the kind.
//
//  1. A node publishes its features in its member record. After that, and before it owns a shard, it calls Join. Join
//     removes the features that the node lacks from the record, and makes a running pass begin again.
//  2. A node works on a pass only after it has read the pass, and then the members, and all hosts had the features of
//     the pass. A host that joins later calls Join after the pass began, and so ends it.
//  3. Only the owner of a shard passes it, after it has raised the shard's fence. So no commit of an earlier owner
//     follows. A shard without an owner counts as done only if it is empty.
//  4. A node reports shards with the number of the pass. The record refuses the report if the pass has begun again.
//
// Rules 1 and 2 exclude that a host without a feature owns a shard while a pass runs that gives this feature. So a
// shard that is done stays done. When all shards are done, each stored actor has the features. They stay complete until
// a node without them joins, and this node removes them before it can store an actor.
//
// A query needs the record from before and from after its read of the index (see While in package refresh). A node without the
// index that has joined in between has changed the record before it stored an actor. The first record may be old, and the store
// confirms its version together with the entries. So a query takes one round trip.
//
// The record is in the state store, so it is always as old as the actors, also after a restore of one of the stores. It
// is written in the same commit as the first copy of the kind (see New). No node can have stored an actor before. So
// all features of a new kind are complete without a pass. A loss of the metadata store does not make a kind new.
//
// A program that writes actors without a node, for example to copy them from another store, must call Join without
// features after that. Then the nodes check all actors.
package coverage

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/state"
)

// The records are actors in the state store. No service can have the name of their kind, because it is the name of a
// message. All nodes share one fence, which is never raised. The version of a record detects concurrent writes.
var (
	shard = state.Shard{Kind: "cajun.state.v1.KindFeatures"}
	fence = state.Fence{Epoch: 1, Session: "features"}
)

func actorOf(identity string) state.Actor { return state.Actor{Shard: shard, Key: identity} }

// Record is the record of a kind. The zero Record of a kind without a record has no complete features.
type Record struct {
	*statev1.KindFeatures
	// Identity is the identity of the kind.
	Identity string
	version  uint64
}

// Empty returns the record of a kind without one. No feature is complete.
func Empty(identity string) Record {
	return Record{KindFeatures: new(statev1.KindFeatures), Identity: identity}
}

// Witness returns a witness that holds if the stored record is still r.
func (r Record) Witness() *state.Witness {
	return &state.Witness{Actor: actorOf(r.Identity), Version: r.version}
}

// Prepare makes the state store accept records. Call it once before the other functions.
func Prepare(ctx context.Context, records state.Store) error {
	if err := records.Seal(ctx, []state.Seal{{Shard: shard, Fence: fence}})[0]; err != nil {
		return fmt.Errorf("features: cannot prepare the state store: %w", err)
	}
	return nil
}

// New returns the commit that writes the record of a new kind, without any stored actor. The caller must store it
// together with the first record of the kind.
func New(identity string) state.Commit {
	value, err := proto.Marshal(&statev1.KindFeatures{Unused: true})
	if err != nil {
		panic(err) // the message has only one field, of type bool
	}
	return state.Commit{Actor: actorOf(identity), Fence: fence, Record: value}
}

// Load reads the record of a kind.
func Load(ctx context.Context, records state.Store, identity string) (Record, error) {
	snap, err := records.Load(ctx, actorOf(identity), fence)
	if err != nil {
		return Record{}, fmt.Errorf("features: cannot read which indexes of %s are complete: %w", identity, err)
	}
	return decode(identity, snap)
}

func decode(identity string, snap state.Snapshot) (Record, error) {
	r := Record{KindFeatures: new(statev1.KindFeatures), Identity: identity, version: snap.Version}
	if err := proto.Unmarshal(snap.Record, r.KindFeatures); err != nil {
		return Record{}, fmt.Errorf("features: the record of %s is damaged: %w", identity, err)
	}
	return r, nil
}

// pageSize is the number of records that one call of the store returns.
const pageSize = 100

// List reads the records of all kinds, ordered by identity.
func List(ctx context.Context, records state.Store) ([]Record, error) {
	var all []Record
	for after := ""; ; {
		page, err := records.Scan(ctx, shard, after, pageSize)
		if err != nil {
			return nil, fmt.Errorf("features: cannot list the kinds: %w", err)
		}
		if len(page) == 0 {
			return all, nil
		}
		for _, stored := range page {
			r, err := decode(stored.Key, stored.Snapshot)
			if err != nil {
				return nil, err
			}
			all = append(all, r)
		}
		after = page[len(page)-1].Key
	}
}

// conflictPause is the longest pause before Update tries again, because another node has written the record.
const conflictPause = 20 * time.Millisecond

// Update changes the record of a kind, and returns it. The function change can run several times. If it returns false,
// Update writes nothing.
func Update(ctx context.Context, records state.Store, identity string, change func(Record) bool) (Record, error) {
	for {
		r, err := Load(ctx, records, identity)
		if err != nil || !change(r) {
			return r, err
		}
		value, err := proto.MarshalOptions{Deterministic: true}.Marshal(r.KindFeatures)
		if err != nil {
			return r, fmt.Errorf("features: the record of %s cannot be encoded: %w", identity, err)
		}
		err = records.Commit(ctx, []state.Commit{{Actor: actorOf(identity), Fence: fence, Version: r.version, Record: value}})
		if conflict := new(state.ConflictError); !errors.As(err, &conflict) {
			if err != nil {
				return r, fmt.Errorf("features: the record of %s cannot be written: %w", identity, err)
			}
			r.version++
			return r, nil
		}
		if !sleep.For(ctx, rand.N(conflictPause)) {
			return r, fmt.Errorf("features: the record of %s changes too often: %w", identity, ctx.Err())
		}
	}
}

// Join removes the features that a new node lacks. See rule 1 of the package.
func Join(ctx context.Context, records state.Store, identity string, own []string) error {
	_, err := Update(ctx, records, identity, func(r Record) bool { return r.join(own) })
	return err
}

// JoinWithoutState is Join for a node whose actors of this kind have no state. If no other node has stored a state, all
// indexes stay complete, because they are empty.
func JoinWithoutState(ctx context.Context, records state.Store, identity string) error {
	_, err := Update(ctx, records, identity, func(r Record) bool { return !r.Unused && r.join(nil) })
	return err
}

func (r Record) join(own []string) (changed bool) {
	if r.Unused {
		r.Unused = false
		for _, name := range own {
			r.Complete = append(r.Complete, &statev1.CompleteFeature{Name: name})
		}
		return true
	}
	isLacking := func(f *statev1.CompleteFeature) bool { return !slices.Contains(own, f.GetName()) }
	changed = r.noteOtherIndexes(own) || slices.ContainsFunc(r.Complete, isLacking)
	r.Complete = slices.DeleteFunc(r.Complete, isLacking)
	if r.IsRunning() && len(without(r.Pass.GetFeatures(), own)) > 0 {
		r.begin(nil)
		changed = true
	}
	return changed
}

// without returns the elements of list that others does not contain.
func without(list, others []string) (rest []string) {
	for _, e := range list {
		if !slices.Contains(others, e) {
			rest = append(rest, e)
		}
	}
	return rest
}
