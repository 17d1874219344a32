package cajuntest

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"math"
	"slices"
	"sync"

	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// agendas tells Advance the stored work of all actors. It reads the store once, and after that only the shards that commits
// have touched. So a due time costs no reads for the actors that it does not concern.
type agendas struct {
	mu sync.Mutex
	// writing counts the running commits of each shard. written has the shards whose commits have ended since the last read.
	// doubted has those with a failed commit, which the store may still apply.
	writing          map[state.Shard]int
	written, doubted map[state.Shard]bool
	// copies follows the commits of the actors with messages or retries, because their agendas do not tell enough. A copy is nil
	// until it is read. The map is nil outside of Advance, so that other commits stay fast.
	copies map[state.Actor]*journal.Copy
	// isKnown has the kinds whose shards are in work.
	isKnown map[string]bool

	// work has the work of each shard, ordered by time. Only Advance uses it, without the lock.
	work map[state.Shard][]journal.Work
}

func (g *agendas) init() {
	g.writing, g.work = make(map[state.Shard]int), make(map[state.Shard][]journal.Work)
	g.written, g.doubted, g.isKnown = make(map[state.Shard]bool), make(map[state.Shard]bool), make(map[string]bool)
}

// begin notes that a commit begins.
func (g *agendas) begin(commits []state.Commit) {
	g.mu.Lock()
	defer g.mu.Unlock()
	for i := range commits {
		g.writing[commits[i].Actor.Shard]++
	}
}

// end notes that a commit has ended.
func (g *agendas) end(commits []state.Commit, err error) {
	g.mu.Lock()
	defer g.mu.Unlock()
	for i := range commits {
		shard := commits[i].Actor.Shard
		g.writing[shard]--
		if g.writing[shard] == 0 {
			delete(g.writing, shard)
		}
		g.written[shard] = true
		if isUnknown(err) {
			g.doubted[shard] = true
		}
		actor := commits[i].Actor
		c, isCopied := g.copies[actor]
		if (c != nil && (err != nil || !c.Follow(&commits[i]))) || (!isCopied && g.copies != nil && journal.PlansRetry(&commits[i])) {
			g.copies[actor] = nil
		}
	}
}

// isUnknown reports whether a commit with this error may be applied later.
func isUnknown(err error) bool {
	_, isConflict := errors.AsType[*state.ConflictError](err)
	_, isFenced := errors.AsType[*state.FencedError](err)
	return err != nil && !isConflict && !isFenced
}

// setAdvancing notes whether Advance runs.
func (g *agendas) setAdvancing(is bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.copies = nil
	if is {
		g.copies = make(map[state.Actor]*journal.Copy)
	}
}

// dropCopies makes the next update read the rows again. A copy lacks the commits that are still running.
func (g *agendas) dropCopies() {
	g.mu.Lock()
	defer g.mu.Unlock()
	for actor := range g.copies {
		g.copies[actor] = nil
	}
}

// forget makes the next update read all shards, because the store may have changed without a commit of the nodes.
func (g *agendas) forget() {
	g.dropCopies()
	g.mu.Lock()
	defer g.mu.Unlock()
	clear(g.isKnown)
}

// isQuiet reports whether no commit has run since the last update began.
func (g *agendas) isQuiet() bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return len(g.writing)+len(g.written) == 0
}

// agendaPage is how many agendas one read returns.
const agendaPage = 1000

// update reads what may have changed. stores has the store of each kind that a node hosts. idle is for journal.Copy.
func (g *agendas) update(ctx context.Context, stores map[string]state.Store, idle int64) error {
	shards, kinds := g.takeChanges(stores)
	found := make(map[state.Shard][]state.Entry)
	for _, kind := range kinds {
		maps.DeleteFunc(g.work, func(s state.Shard, _ []journal.Work) bool { return s.Kind == kind })
		err := state.Agendas(ctx, stores[kind], kind, state.Actor{}, func(a state.Actor, agenda state.Agenda) bool {
			found[a.Shard] = append(found[a.Shard], state.Entry{Key: a.Key, Agenda: agenda})
			return true
		})
		if err != nil {
			return err
		}
	}
	for shard := range shards {
		for after, more := "", stores[shard.Kind] != nil && !slices.Contains(kinds, shard.Kind); more; {
			page, err := stores[shard.Kind].Agenda(ctx, shard, after, agendaPage)
			if err != nil {
				return err
			}
			found[shard] = append(found[shard], page...)
			more = len(page) == agendaPage
			if more {
				after = page[agendaPage-1].Key
			}
		}
	}
	for shard, entries := range found {
		var all []journal.Work
		for _, e := range entries {
			w, err := g.workOf(ctx, stores[shard.Kind], state.Actor{Shard: shard, Key: e.Key}, e.Agenda, idle)
			if err != nil {
				return err
			}
			if e.Agenda.Due != 0 {
				all = append(all, w)
			}
		}
		slices.SortStableFunc(all, func(x, y journal.Work) int { return cmp.Compare(x.Due, y.Due) })
		g.work[shard] = all
		if len(all) == 0 {
			delete(g.work, shard)
		}
	}
	return nil
}

// workOf returns the work of an actor with this agenda.
func (g *agendas) workOf(ctx context.Context, store state.Store, a state.Actor, agenda state.Agenda, idle int64) (w journal.Work, err error) {
	g.mu.Lock()
	defer g.mu.Unlock()
	c, isCopied := g.copies[a]
	if agenda.Due == 0 || journal.IsUpkeep(agenda) || (agenda.Due != journal.AtOnce && !isCopied) {
		return journal.WorkOf(a, agenda), nil
	}
	if c == nil || g.doubted[a.Shard] {
		g.mu.Unlock()
		c, err = journal.ReadCopy(ctx, store, a)
		g.mu.Lock()
		if err != nil {
			return w, err
		}
		if g.writing[a.Shard] == 0 && !g.written[a.Shard] { // otherwise it may have missed a commit
			g.copies[a] = c
		}
	}
	return c.Work(idle), nil
}

// takeChanges returns the shards and the whole kinds that update has to read.
func (g *agendas) takeChanges(stores map[string]state.Store) (shards map[state.Shard]bool, kinds []string) {
	g.mu.Lock()
	defer g.mu.Unlock()
	shards, g.written = g.written, make(map[state.Shard]bool)
	maps.Copy(shards, g.doubted)
	for shard := range g.writing {
		shards[shard] = true
	}
	maps.DeleteFunc(g.isKnown, func(kind string, _ bool) bool { return stores[kind] == nil })
	for kind := range stores {
		if !g.isKnown[kind] {
			g.isKnown[kind], kinds = true, append(kinds, kind)
		}
	}
	return shards, kinds
}

// due returns the work of some kinds that is due, ordered by actor.
func (g *agendas) due(now int64, stores map[string]state.Store) (due []journal.Work) {
	for shard, all := range g.work {
		for i := 0; i < len(all) && all[i].Due <= now && stores[shard.Kind] != nil; i++ {
			due = append(due, all[i])
		}
	}
	slices.SortFunc(due, compareWork)
	return due
}

// compareWork orders work by actor.
func compareWork(x, y journal.Work) int {
	return cmp.Or(cmp.Compare(x.Actor.Shard.Kind, y.Actor.Shard.Kind), cmp.Compare(x.Actor.Key, y.Actor.Key))
}

// manyRetries is the number of planned retries above which they may be late. Each has a random time of its own, so they would
// need a jump each, and a day has a thousand attempts of each message.
const manyRetries = 100

// next returns the time after now to which Advance jumps, or math.MaxInt64.
func (g *agendas) next(now int64, stores map[string]state.Store) int64 {
	first := int64(math.MaxInt64)
	latest := int64(math.MaxInt64)
	retries := 0
	for shard, all := range g.work {
		for _, w := range all {
			if w.Due > now && stores[shard.Kind] != nil {
				first, latest, retries = min(first, w.Due), min(latest, w.Latest), retries+w.Retries
			}
		}
	}
	if retries > manyRetries {
		return latest
	}
	return first
}
