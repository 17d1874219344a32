package state

import (
	"context"
	"slices"
)

// agendasPage is how many shards or actors one read returns.
const agendasPage = 1000

// An AgendaFinder is a Store that searches the agendas of all shards of a kind at once. The lists for operators use it, such as that of
// dead letters. With other stores, they make a request for each shard. The results contain every commit that was applied before the
// call, and no fence is checked.
type AgendaFinder interface {
	// AllowsAgendaQueries reports whether the other methods may be called for the store outer. The stores of this module allow that
	// only for themselves, because a store that embeds one of them may change keys or agendas.
	AllowsAgendaQueries(outer Store) bool
	// FindAgendas lists the agendas that a query selects, ordered by shard and key. The list has at most q.Limit entries, and a shorter
	// list is the last page.
	FindAgendas(ctx context.Context, q AgendaQuery) ([]FoundAgenda, error)
	// CountDead returns the sum of Agenda.Dead over the actors of a kind.
	CountDead(ctx context.Context, kind string) (uint64, error)
}

// AgendaFinderOf returns a store as an AgendaFinder. It returns nil if the store is none, or has only inherited the methods.
func AgendaFinderOf(s Store) AgendaFinder {
	if f, ok := s.(AgendaFinder); ok && f.AllowsAgendaQueries(s) {
		return f
	}
	return nil
}

// AgendaQuery selects a page of the agendas of a kind.
type AgendaQuery struct {
	// After has the kind. The page begins behind this actor, or at the first agenda of its shard if the key is empty.
	After  Actor
	Filter AgendaFilter
	// Limit is the maximum number of agendas to return, at least 1.
	Limit int
}

// Check returns nil, or an error that wraps ErrInvalid if the query is not valid.
func (q AgendaQuery) Check() error { return CheckList(q.After.Shard, q.Limit) }

// AgendaFilter selects the agendas that meet at least one of its conditions. Without conditions, it selects all.
type AgendaFilter struct {
	// HasDead selects the agendas with dead letters.
	HasDead bool
	// Due selects the agendas with one of these due times.
	Due []int64
	// DueMod4 selects the agendas whose due time is not 0, and leaves one of these remainders when it is divided by 4. Nodes keep the
	// sort of the work in these two bits.
	DueMod4 []int64
}

// IsZero reports whether the filter has no condition.
func (f AgendaFilter) IsZero() bool { return !f.HasDead && len(f.Due) == 0 && len(f.DueMod4) == 0 }

// Selects reports whether an agenda passes the filter.
func (f AgendaFilter) Selects(a Agenda) bool {
	hasRemainder := a.Due != 0 && slices.Contains(f.DueMod4, a.Due%4)
	return f.IsZero() || (f.HasDead && a.Dead > 0) || slices.Contains(f.Due, a.Due) || hasRemainder
}

// FoundAgenda is an agenda with its actor.
type FoundAgenda struct {
	Actor  Actor
	Agenda Agenda
}

// Agendas calls yield for each agenda of a kind, ordered by shard and key, until yield returns false. It starts behind
// the actor after, or at the first agenda if after is the zero Actor.
func Agendas(ctx context.Context, s Store, kind string, after Actor, yield func(Actor, Agenda) bool) error {
	return AgendaFilter{}.Each(ctx, s, kind, after, yield)
}

// Each is Agendas for the agendas that the filter selects.
func (f AgendaFilter) Each(ctx context.Context, s Store, kind string, after Actor, yield func(Actor, Agenda) bool) error {
	finder := AgendaFinderOf(s)
	if finder == nil {
		return agendasByShard(ctx, s, kind, after, func(a Actor, agenda Agenda) bool { return !f.Selects(agenda) || yield(a, agenda) })
	}

	q := AgendaQuery{After: after, Filter: f, Limit: agendasPage}
	q.After.Shard.Kind = kind
	for {
		page, err := finder.FindAgendas(ctx, q)
		if err != nil {
			return err
		}
		for _, found := range page {
			q.After = found.Actor
			if !yield(found.Actor, found.Agenda) {
				return nil
			}
		}
		if len(page) < q.Limit {
			return nil
		}
	}
}

// CountDead returns the number of the dead letters of a kind. After an error, the number is too low.
func CountDead(ctx context.Context, s Store, kind string) (total uint64, err error) {
	if finder := AgendaFinderOf(s); finder != nil {
		return finder.CountDead(ctx, kind)
	}
	err = agendasByShard(ctx, s, kind, Actor{}, func(_ Actor, agenda Agenda) bool {
		total += uint64(agenda.Dead)
		return true
	})
	return total, err
}

// agendasByShard is Agendas for a store that is no AgendaFinder.
func agendasByShard(ctx context.Context, s Store, kind string, after Actor, yield func(Actor, Agenda) bool) error {
	for from := after.Shard.Number; ; {
		shards, err := s.AgendaShards(ctx, kind, from, agendasPage)
		if err != nil {
			return err
		}
		for _, number := range shards {
			key := ""
			if number == after.Shard.Number {
				key = after.Key
			}
			more, err := shardAgendas(ctx, s, Shard{Kind: kind, Number: number}, key, yield)
			if err != nil || !more {
				return err
			}
			from = number + 1
		}
		if len(shards) < agendasPage {
			return nil
		}
	}
}

// shardAgendas is agendasByShard for one shard. It returns false if yield has returned false.
func shardAgendas(ctx context.Context, s Store, id Shard, after string, yield func(Actor, Agenda) bool) (bool, error) {
	for {
		page, err := s.Agenda(ctx, id, after, agendasPage)
		if err != nil {
			return false, err
		}
		for _, e := range page {
			after = e.Key
			if !yield(Actor{Shard: id, Key: e.Key}, e.Agenda) {
				return false, nil
			}
		}
		if len(page) < agendasPage {
			return true, nil
		}
	}
}
