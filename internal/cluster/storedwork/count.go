// Package storedwork counts what is stored for the parts of kinds: the messages, timers, queues, processes, dead letters and replies of
// methods, and the actors that have a state or a collection. A start needs that to judge a changed request, and operators need it to see
// what no running node can serve.
//
// It reads the state store, and asks no owner, because a kind may have none.
package storedwork

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

const (
	// loadsAtOnce leaves the store to the calls.
	loadsAtOnce = 16
	// patience is how long the store may be silent. The whole count has no limit, because it reads each actor that has work.
	patience = 30 * time.Second
	// keysPage and actorsPage are the numbers of keys, and of whole actors, in one read.
	keysPage, actorsPage = 1000, 100
)

var errSilent = errors.New("the state store does not answer")

// Target is a part of the kind with an identity.
type Target struct {
	Kind string
	Part declared.Part
}

// TargetOf returns what a count is about.
func TargetOf(w *adminv1.StoredWork) Target { return Target{w.GetKind(), declared.Part(w.GetPart())} }

// Count returns what is stored for some targets, ordered by kind and part. It leaves out those without anything. For a whole kind, it also
// returns the requests of each method, and the messages for other kinds. The actors are read one by one, so the numbers of parts that are in
// use are estimates.
func Count(ctx context.Context, store state.Store, table *placement.Table, targets []Target) ([]*adminv1.StoredWork, error) {
	if len(targets) == 0 {
		return nil, nil
	}
	ctx, cancel := context.WithCancelCause(journal.WithFirstRows(ctx))
	defer cancel(nil)
	c := &counter{store: store, table: table, wanted: make(map[string][]declared.Part), found: make(map[Target]*adminv1.StoredWork),
		silence: time.AfterFunc(patience, func() { cancel(errSilent) })}
	defer c.silence.Stop()
	for _, t := range targets {
		c.wanted[t.Kind] = append(c.wanted[t.Kind], t.Part)
		c.wantsMessages = c.wantsMessages || (isWork(t.Part) && !isVersions(t.Part))
	}
	for _, kind := range table.Kinds() {
		workErr := c.countWork(ctx, kind.Identity)
		statesErr := c.countStates(ctx, kind.Identity)
		scanErr := c.scan(ctx, kind)
		if err := cmp.Or(workErr, statesErr, scanErr); err != nil || ctx.Err() != nil {
			return nil, fmt.Errorf("the stored work of %s cannot be read: %w", kind.Identity, cmp.Or(context.Cause(ctx), err))
		}
	}
	return slices.SortedFunc(maps.Values(c.found), compare), nil
}

func compare(a, b *adminv1.StoredWork) int {
	return cmp.Or(cmp.Compare(a.GetKind(), b.GetKind()), cmp.Compare(a.GetMethod(), b.GetMethod()), cmp.Compare(a.GetPart(), b.GetPart()))
}

// isWork reports whether a part can have messages, timers or processes.
func isWork(p declared.Part) bool { return p == declared.Whole || (p.Method() != "" && !p.IsReplies()) }

// counter is one call of Count.
type counter struct {
	store state.Store
	table *placement.Table
	// wanted has the parts by the identities of their kinds. wantsMessages is true if other kinds can have messages for one of them.
	wanted        map[string][]declared.Part
	wantsMessages bool
	silence       *time.Timer

	mu    sync.Mutex
	found map[Target]*adminv1.StoredWork
	// fence is that of the latest actor. The next one usually has the same shard.
	fence state.Fence
}

func (c *counter) wants(kind string, parts ...declared.Part) bool {
	return slices.ContainsFunc(parts, func(p declared.Part) bool { return slices.Contains(c.wanted[kind], p) })
}

// add counts something for a target.
func (c *counter) add(t Target, count func(*adminv1.StoredWork)) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.found[t] == nil {
		c.found[t] = &adminv1.StoredWork{Kind: t.Kind, Method: t.Part.Method(), Part: string(t.Part), Data: declared.Lineage(nil).Label(t.Part)}
	}
	count(c.found[t])
}

// countWork counts the work that the actors of a kind have stored. Each kind can have messages for the wanted ones.
func (c *counter) countWork(ctx context.Context, kind string) error {
	wantsWork := slices.ContainsFunc(c.wanted[kind], isWork)
	if !c.wantsMessages && !wantsWork {
		return nil
	}
	loads, ctx := errgroup.WithContext(ctx)
	loads.SetLimit(loadsAtOnce)
	err := state.Agendas(ctx, c.store, kind, state.Actor{}, func(a state.Actor, agenda state.Agenda) bool {
		c.silence.Reset(patience)
		if agenda.Dead > 0 || agenda.Due == journal.AtOnce || (wantsWork && agenda.Due != 0 && !journal.IsUpkeep(agenda)) {
			loads.Go(func() error { return c.countActor(ctx, a) })
		}
		return ctx.Err() == nil
	})
	if loadErr := loads.Wait(); loadErr != nil {
		return loadErr
	}
	return err
}

func (c *counter) load(ctx context.Context, a state.Actor) (state.Snapshot, error) {
	c.mu.Lock()
	fence := c.fence
	c.mu.Unlock()
	stored, err := state.Peek(ctx, c.store, a, &fence)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.fence = fence
	return stored, err
}

func (c *counter) countActor(ctx context.Context, a state.Actor) error {
	kind := a.Shard.Kind
	stored, err := c.load(ctx, a)
	if err != nil {
		return err
	}
	for method, n := range journal.Backlogs(stored) {
		if c.wants(kind, declared.Whole, declared.Requests(method)) {
			c.add(Target{kind, declared.Requests(method)}, func(w *adminv1.StoredWork) { w.Queued += n })
		}
	}

	versions := versionCount{counter: c, kind: kind, stepless: make(map[uint64][]versionMatch)}
	for task, err := range journal.ReadTasks(ctx, c.store, a, stored, "") {
		if err != nil {
			return err
		}
		c.silence.Reset(patience)
		if task.Damage != nil {
			continue
		}
		versions.read(task)
		if task.Sort != journal.Step && task.Sort != journal.EndedProcess { // the others call no method
			c.countTask(kind, task)
		}
	}
	return nil
}

// countReplies loads an actor, because a store that wraps another one may decrypt only the results of Load.
func (c *counter) countReplies(ctx context.Context, a state.Actor) error {
	kind := a.Shard.Kind
	stored, err := c.load(ctx, a)
	if err != nil {
		return err
	}
	for _, part := range c.wanted[kind] {
		if !part.IsReplies() {
			continue
		}
		for n, err := range journal.KeptReplies(ctx, c.store, a, stored, part.Method()) {
			c.silence.Reset(patience)
			if err != nil {
				return err
			} else if n > 0 {
				c.add(Target{kind, part}, func(w *adminv1.StoredWork) { w.Replies += n })
			}
		}
	}
	return nil
}

// countTask counts a task that an actor of a kind has stored.
func (c *counter) countTask(kind string, task journal.Task) {
	to := cmp.Or(task.GetMessage().GetKind(), kind)
	method := task.GetMessage().GetMethod()
	if info, isKnown := c.table.Kind(to); isKnown { // a sender may know the kind by an alias
		to = info.Identity
	}
	count := func(w *adminv1.StoredWork) { *numberOf(w, task.Sort)++ }
	if to != kind && c.wants(kind, declared.Whole) {
		c.add(Target{kind, declared.Sent}, count)
	}
	if method != "" && c.wants(to, declared.Whole, declared.Requests(method)) {
		c.add(Target{to, declared.Requests(method)}, count)
	}
	if task.Sort == journal.Process && c.wants(to, declared.Processes(method)) {
		c.add(Target{to, declared.Processes(method)}, count)
	}
}

// countStates counts the actors of a kind that have a state. It reads pages, so that each has its own time.
func (c *counter) countStates(ctx context.Context, kind string) error {
	if !c.wants(kind, declared.Whole, declared.State) {
		return nil
	}
	for r := (state.Range{Kind: kind, Index: journal.Directory, Limit: keysPage}); ; {
		page, err := c.store.Find(ctx, r)
		c.silence.Reset(patience)
		for _, part := range []declared.Part{declared.Whole, declared.State} {
			if len(page) > 0 && c.wants(kind, part) {
				c.add(Target{kind, part}, func(w *adminv1.StoredWork) { w.Actors += uint64(len(page)) })
			}
		}
		if err != nil || len(page) < r.Limit {
			return err
		}
		r = r.Behind(page[len(page)-1].Position())
	}
}

// scan counts the actors of a kind that have a collection, and their replies. Nothing lists these, so it reads all actors. It also looks for any actor.
func (c *counter) scan(ctx context.Context, kind placement.KindInfo) error {
	wantsAny := c.wants(kind.Identity, declared.Any)
	wantsRows := slices.ContainsFunc(c.wanted[kind.Identity], func(p declared.Part) bool { return p == declared.Rows || p.Collection() != 0 })
	wantsReplies := slices.ContainsFunc(c.wanted[kind.Identity], declared.Part.IsReplies)
	if !wantsAny && !wantsRows && !wantsReplies {
		return nil
	}
	for number := range uint32(kind.Shards) {
		shard := state.Shard{Kind: kind.Identity, Number: number}
		for after := ""; ; {
			page, err := c.store.Scan(ctx, shard, after, actorsPage)
			c.silence.Reset(patience)
			if err != nil {
				return err
			} else if len(page) == 0 {
				break
			}
			if wantsAny {
				c.add(Target{kind.Identity, declared.Any}, func(w *adminv1.StoredWork) { w.Actors = 1 })
			}
			if !wantsRows && !wantsReplies {
				return nil
			}
			var loads errgroup.Group
			loads.SetLimit(loadsAtOnce)
			for _, stored := range page {
				c.countHeaders(kind.Identity, stored.Snapshot)
				if wantsReplies && journal.HasKeys(stored.Rows) {
					loads.Go(func() error { return c.countReplies(ctx, state.Actor{Shard: shard, Key: stored.Key}) })
				}
			}
			if err := loads.Wait(); err != nil {
				return err
			}
			after = page[len(page)-1].Key
		}
	}
	return nil
}

// countHeaders counts the collections of an actor. A history with a ttl or without values counts only for declared.Rows, because it ends by itself,
// or says little.
func (c *counter) countHeaders(kind string, stored state.Snapshot) {
	headers, _ := journal.HeadersIn(stored) // calls and passes report damaged actors
	for _, h := range headers {
		part := declared.Collection(h.Number())
		isHistory := h.Number() == rowspec.HistoryNumber
		if h.IsDropped || h.IsBacklog() || (isHistory && h.TTL > 0 && h.Due == 0) { // the latest search has left no entry
			continue
		}
		if c.wants(kind, declared.Rows) || (c.wants(kind, part) && (!isHistory || (h.TTL == 0 && h.HasValues))) {
			c.add(Target{kind, part}, func(w *adminv1.StoredWork) { w.Actors++ })
		}
	}
}

func numberOf(w *adminv1.StoredWork, sort journal.TaskSort) *uint64 {
	switch sort {
	case journal.Timer:
		return &w.Timers
	case journal.Queued:
		return &w.Queued
	case journal.Process:
		return &w.Processes
	case journal.DeadLetter:
		return &w.DeadLetters
	}
	return &w.Messages
}

// Total returns the sum of all numbers.
func Total(w *adminv1.StoredWork) uint64 {
	return w.GetActors() + w.GetMessages() + w.GetTimers() + w.GetQueued() + w.GetProcesses() + w.GetDeadLetters() + w.GetReplies()
}

// Text returns the numbers for people, such as "1 timer, 3 processes".
func Text(w *adminv1.StoredWork) string {
	var parts []string
	add := func(n uint64, one, many string) {
		if n == 1 {
			parts = append(parts, "1 "+one)
		} else if n > 1 {
			parts = append(parts, fmt.Sprintf("%d %s", n, many))
		}
	}
	add(w.GetActors(), "actor", "actors")
	add(w.GetMessages(), "message", "messages")
	add(w.GetTimers(), "timer", "timers")
	add(w.GetQueued(), "element of a queue", "elements of queues")
	add(w.GetProcesses(), "process", "processes")
	add(w.GetDeadLetters(), "dead letter", "dead letters")
	add(w.GetReplies(), "reply of an idempotency key", "replies of idempotency keys")
	return strings.Join(parts, ", ")
}
