package journal

import (
	"context"
	"errors"
	"slices"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/state"
)

// This file removes the actors of a kind that no node hosts, and leaves no tombstones.

const (
	// erasedActors is the number of actors that one call of Erase removes at most.
	erasedActors = 100
	// erasedRows is the number of rows of a collection that one commit removes.
	erasedRows = 2000
)

// Erase removes the first actors of a shard behind a key, with their rows, index entries and claims. The caller must have sealed the shard.
// It returns how many it has removed, which is 0 at the end, and the last key. After an error, call it again.
func Erase(ctx context.Context, store state.Store, of state.Seal, after string) (n int, last string, err error) {
	page, err := store.Scan(WithFirstRows(ctx), of.Shard, after, erasedActors)
	if err != nil || len(page) == 0 {
		return 0, "", err
	}
	var batch []state.Commit
	limits := store.Limits()
	commits := 0
	rows := 0
	bytes := 0
	for _, stored := range page {
		c := state.Commit{Actor: state.Actor{Shard: of.Shard, Key: stored.Key}, Fence: of.Fence, Version: stored.Version, Record: stored.Record}
		c.Version, err = eraseCollections(ctx, store, c, stored.Rows)
		if err != nil {
			return 0, "", err
		}
		record := new(statev1.ActorRecord)
		if proto.Unmarshal(stored.Record, record) != nil { // a store that wraps another one may decrypt only the results of Load
			loaded, err := store.Load(WithFirstRows(ctx), c.Actor, c.Fence)
			if err != nil {
				return 0, "", err
			}
			_ = proto.Unmarshal(loaded.Record, record) // a damaged actor has to go, too
		}
		c.Record, c.Remove, c.DeleteIndex = nil, true, state.DecodeIndex(record.GetIndex())
		size := (1 + len(c.DeleteIndex)) * c.Size() // each entry can have a claim
		commits, rows, bytes = commits+1+len(c.DeleteIndex), rows+c.RowCount(), bytes+size
		if len(batch) > 0 && (commits > limits.Commits || rows > limits.Rows || bytes > limits.Bytes/2) {
			if err := removeWithClaims(ctx, store, batch); err != nil {
				return 0, "", err
			}
			batch, commits, rows, bytes = nil, 1+len(c.DeleteIndex), c.RowCount(), size
		}
		batch = append(batch, c)
	}
	return len(page), page[len(page)-1].Key, removeWithClaims(ctx, store, batch)
}

// eraseCollections removes the rows of all collections of an actor, and returns its version after that. unchanged is a commit that keeps
// its record.
func eraseCollections(ctx context.Context, store state.Store, unchanged state.Commit, rows []state.Row) (version uint64, err error) {
	c := unchanged
	for _, row := range rowsWith(rows, collection.HeaderRow) {
		id, ok := collection.IDIn(row.Name)
		for span := state.AllKeys(); ok && !span.IsEmpty(); c.Version++ {
			page, err := store.Rows(ctx, state.RowQuery{Actor: c.Actor, Fence: c.Fence, Collection: id, Spans: []state.Span{span},
				Limit: erasedRows, KeysOnly: true})
			if err != nil {
				return 0, err
			}
			purged := span
			if page.More {
				purged.To = state.KeySpan(page.Rows[len(page.Rows)-1].Name).To
			}
			c.Collections = []state.CollectionChange{{Collection: id, Purge: []state.Span{purged}, Remove: !page.More}}
			if err := store.Commit(ctx, []state.Commit{c}); err != nil {
				return 0, err
			}
			span.From = purged.To
		}
	}
	return c.Version, nil
}

// removeWithClaims writes commits that remove actors, and frees their unique values.
func removeWithClaims(ctx context.Context, store state.Store, commits []state.Commit) error {
	for claims, _ := claimsOf(commits); ; {
		all := slices.Clone(commits)
		for _, c := range claims {
			all = append(all, c.Commit)
		}
		err := store.Commit(ctx, all)
		conflict := new(state.ConflictError)
		if !errors.As(err, &conflict) {
			return err
		}
		missing := slices.IndexFunc(claims, func(c claim) bool { return c.Actor == conflict.Actor })
		if missing < 0 {
			return err
		}
		claims = slices.Delete(claims, missing, missing+1)
	}
}
