package stateschema

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/state"
)

// This file works on all lineages of a kind. The name of a lineage is the identity of its kind, for the state, or begins with that
// identity and a slash.

// lineagesPage is the number of lineages that one read returns.
const lineagesPage = 256

// LoadKind returns all lineages of the kind with this identity, by their names.
func LoadKind(ctx context.Context, store state.Store, kind string) (map[string]History, error) {
	var names []string
	for after := strings.ToValidUTF8(kind[:max(len(kind)-1, 0)], ""); after < kind+"0"; { // a zero follows the slash
		page, err := store.Scan(ctx, shard, after, lineagesPage)
		if err != nil {
			return nil, fmt.Errorf("the schemas of stored states cannot be read: %w", err)
		}
		if len(page) == 0 {
			break
		}
		for _, stored := range page {
			after = stored.Key
			if after == kind || strings.HasPrefix(after, kind+"/") {
				names = append(names, after)
			}
		}
	}
	return Load(ctx, store, names) // a store that wraps another one may decrypt only these results
}

// Forget removes the stored schemas of a kind. It reports whether there were any. Nodes that start later can declare
// the state, the rows, the requests and the replies in any way. Only the keys of the collections must stay.
func Forget(ctx context.Context, store state.Store, kind string) (bool, error) {
	for {
		known, err := LoadKind(ctx, store, kind)
		if err != nil {
			return false, err
		}
		var commits []state.Commit
		for _, name := range slices.Sorted(maps.Keys(known)) {
			h := known[name]
			if len(h.Schemas) == 0 || isForgotten(name) || h.Schemas[0].Service != nil { // stored work keeps the names of its methods
				continue
			}
			commits, err = h.appendForgotten(ctx, store, commits, name)
			if err != nil {
				return false, err
			}
			commit, err := h.reset(name)
			if err != nil {
				return false, err
			}
			commits = append(commits, commit)
		}
		err = write(ctx, store, commits)
		if !isConflict(err) {
			return err == nil && len(commits) > 0, err
		}
	}
}

// Adopt begins lineages with the schemas of programs that have stored none, the oldest one first. It compares nothing, and leaves the
// lineages that have begun.
func Adopt(ctx context.Context, store state.Store, earlier map[string][]*statev1.StateSchema) error {
	for names := slices.Sorted(maps.Keys(earlier)); ; {
		known, err := Load(ctx, store, names)
		if err != nil {
			return err
		}
		var commits []state.Commit
		for _, name := range names {
			if known[name].version > 0 {
				continue
			}
			commit := known[name].change(name)
			for i, s := range earlier[name] {
				if err := put(&commit, string(binary.BigEndian.AppendUint64(nil, uint64(i+1))), s); err != nil {
					return err
				}
			}
			commits = append(commits, commit)
		}
		if err := write(ctx, store, commits); !isConflict(err) {
			return err
		}
	}
}

// Rewrite changes each schema of a lineage. It does nothing if another node has changed the lineage since it was loaded.
func Rewrite(ctx context.Context, store state.Store, name string, h History, edit func(*statev1.StateSchema)) error {
	commit := h.change(name)
	for i, s := range h.Schemas {
		s = proto.CloneOf(s)
		edit(s)
		if err := put(&commit, h.names[i], s); err != nil {
			return err
		}
	}
	if err := write(ctx, store, []state.Commit{commit}); !isConflict(err) {
		return err
	}
	return nil
}

// Erase removes the lineages of a kind that has no data any more. It fails if one has changed since it was loaded.
func Erase(ctx context.Context, store state.Store, known map[string]History) error {
	var commits []state.Commit
	for _, name := range slices.Sorted(maps.Keys(known)) {
		commit := known[name].change(name)
		commit.Remove = true
		commits = append(commits, commit)
	}
	return write(ctx, store, commits)
}

func isConflict(err error) bool { return errors.As(err, new(*state.ConflictError)) }
