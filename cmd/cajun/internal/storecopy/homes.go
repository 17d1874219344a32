package storecopy

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/commit/coverage"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/spread"
)

// This file gives kinds the option home during a copy, which moves their actors to the shards of their homes. Only fences, agendas and
// index entries have the number of a shard. The IDs of stored calls and the claims of unique values stay as they are.

// ErrNotReady is returned if the data of a kind does not allow it to get homes yet. Nothing was written.
var ErrNotReady = errors.New("the kind cannot get homes yet, and nothing was copied")

// adoption has the kinds that get homes, by identity. The sum of the source describes its data as the target must have them. A nil
// adoption changes nothing.
type adoption map[string]placement.Adopted

// adopt checks that kinds can get homes. homes has the option for full names of kinds.
func adopt(ctx context.Context, from *Stores, space metadata.Space, id string, homes map[string]string) (adoption, error) {
	if len(homes) == 0 {
		return nil, nil
	}
	if cluster, err := spread.New(from.State).Cluster(ctx); err != nil || cluster != id {
		return nil, errors.Join(err, errors.New("the source is one of several databases, and actors would have to move between them: "+
			"declare a new kind with the option home, and move the actors with messages"))
	}
	fences, err := allFences(ctx, from.State)
	if err != nil {
		return nil, err
	}
	kinds, err := placement.Adopt(ctx, from.Metadata, space, from.State, homes, fences)
	if err != nil {
		return nil, err
	}
	for _, identity := range slices.Sorted(maps.Keys(kinds)) {
		switch record, err := coverage.Load(ctx, from.State, identity); {
		case err != nil:
			return nil, err
		case record.IsRunning(): // its progress is stored by shard
			return nil, fmt.Errorf("%s: %w: an index or a refresh is incomplete: start the nodes, and wait until cajun indexes shows its end",
				identity, ErrNotReady)
		}
	}
	g, running := errgroup.WithContext(ctx)
	g.SetLimit(workers)
	for _, f := range fences {
		if _, isAdopted := kinds[f.Shard.Kind]; isAdopted {
			g.Go(func() error { return adoption(kinds).checkShard(running, from.State, f.Shard) })
		}
	}
	return kinds, g.Wait()
}

// checkShard checks the actors of a shard.
func (h adoption) checkShard(ctx context.Context, s state.Store, shard state.Shard) error {
	for after := ""; ; {
		page, err := s.Scan(journal.WithFirstRows(ctx), shard, after, pageSize)
		if err != nil || len(page) == 0 {
			return err
		}
		for _, stored := range page {
			after = stored.Key
			switch obstacle, err := h.obstacle(ctx, s, state.Actor{Shard: shard, Key: stored.Key}, stored.Snapshot); {
			case err != nil:
				return fmt.Errorf("the actor %q of %s: %w", stored.Key, shard.Kind, err)
			case obstacle != "":
				return fmt.Errorf("%s: %w: the actor %q %s", shard.Kind, ErrNotReady, stored.Key, obstacle)
			}
		}
	}
}

// obstacle returns why an actor cannot move to the shard of its home, or "".
//
// A receiver recognizes a repeated message by the shard of its sender and a number, so a message from another shard could be doubled or
// dropped. The order of an actor's messages to itself depends on its shard, too.
func (h adoption) obstacle(ctx context.Context, s state.Store, a state.Actor, stored state.Snapshot) (string, error) {
	const undelivered = "has messages that are not delivered: start the nodes, and stop them when cajun waiting shows none"
	contents, err := journal.ContentsOf(stored)
	switch {
	case err != nil:
		return "", err
	case h.omits(a) && !contents.IsTombstone():
		return "would have an empty home, because its key begins with a slash: give its data to an actor with another key, and delete it", nil
	case h.omits(a) || h.shardOf(a) == a.Shard:
		return "", nil
	case contents.IsUnfinished:
		return undelivered, nil
	}
	itself := guarantee.ShardCaller(a.Shard.Kind, a.Shard.Number) + "/" + a.Key
	for task, err := range journal.ReadTasks(ctx, s, a, stored, "") {
		switch {
		case err != nil || task.Damage != nil:
			return "", errors.Join(err, task.Damage)
		case task.Sort == journal.Sent, task.Sort == journal.Received && task.GetSender() == itself:
			return undelivered, nil
		case task.Sort == journal.DeadLetter && !task.GetInbox():
			return "has dead letters for other actors: start the nodes, and run cajun dead resend or cajun dead discard", nil
		}
	}
	return "", nil
}

// omits reports whether no call can reach an actor afterwards. Only the tombstone of a deleted one may be left out.
func (h adoption) omits(a state.Actor) bool {
	_, isAdopted := h[a.Shard.Kind]
	return isAdopted && strings.HasPrefix(a.Key, "/")
}

// shardOf returns the shard of an actor in the target.
func (h adoption) shardOf(a state.Actor) state.Shard {
	if kind, isAdopted := h[a.Shard.Kind]; isAdopted {
		a.Shard.Number = kind.ShardOf(a.Key)
	}
	return a.Shard
}

// fenceOf returns the fence in the target for the actors of a shard.
func (h adoption) fenceOf(f state.Seal) state.Fence {
	if kind, isAdopted := h[f.Shard.Kind]; isAdopted {
		return kind.Fence
	}
	return f.Fence
}

// seals returns the fences of all shards of the kinds, with a list for each kind. Any shard may get actors.
func (h adoption) seals() (all [][]state.Seal) {
	for identity, kind := range h {
		seals := make([]state.Seal, kind.Shards)
		for n := range seals {
			seals[n] = state.Seal{Shard: state.Shard{Kind: identity, Number: uint32(n)}, Fence: kind.Fence}
		}
		all = append(all, seals)
	}
	return all
}

// replaceKinds changes the rows of an actor if they are the state store's copy of the kinds.
func (h adoption) replaceKinds(a state.Actor, rows []state.Row) {
	for i := 0; i < len(rows) && placement.IsKindsActor(a); i++ {
		if kind, isAdopted := h[rows[i].Name]; isAdopted {
			rows[i].Value = kind.Record
		}
	}
}

// metadata returns the entries of the target. The shards of the kinds have no records, so nodes claim them above their fences.
func (h adoption) metadata(space metadata.Space, entries []metadata.Entry) []metadata.Entry {
	for identity, kind := range h {
		entries = slices.DeleteFunc(entries, func(e metadata.Entry) bool {
			return e.Key == space.Kind(identity) || strings.HasPrefix(e.Key, space.ShardsOf(identity))
		})
		entries = append(entries, metadata.Entry{Key: space.Kind(identity), Value: kind.Record})
	}
	return entries
}
