// Package storedwork finds out which methods the stored messages, timers, queues, processes and dead letters call. A start needs that
// to judge a changed request, and operators need it to see work that no running node can serve.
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
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/state"
)

const (
	// loadsAtOnce leaves the store to the calls.
	loadsAtOnce = 16
	// patience is how long the store may be silent. The whole count has no limit, because it reads each actor that has work.
	patience = 30 * time.Second
)

var errSilent = errors.New("the state store does not answer")

// Method names a method by the identity of its kind. In a question, an empty Name stands for all methods of the kind.
type Method struct{ Kind, Name string }

// Count returns the stored work for some methods, ordered by kind and method. It leaves out methods without any. The actors are read one
// by one, so the numbers of methods that run meanwhile are estimates.
func Count(ctx context.Context, store state.Store, table *placement.Table, methods []Method) ([]*adminv1.StoredWork, error) {
	if len(methods) == 0 {
		return nil, nil
	}
	ctx, cancel := context.WithCancelCause(journal.WithFirstRows(ctx, store))
	defer cancel(nil)
	c := &counter{store: store, table: table, wanted: methods, found: make(map[Method]*adminv1.StoredWork),
		silence: time.AfterFunc(patience, func() { cancel(errSilent) })}
	defer c.silence.Stop()
	for _, kind := range table.Kinds() {
		if err := c.countKind(ctx, kind.Identity); err != nil || ctx.Err() != nil {
			return nil, fmt.Errorf("the stored work of %s cannot be read: %w", kind.Identity, cmp.Or(context.Cause(ctx), err))
		}
	}
	return slices.SortedFunc(maps.Values(c.found), compare), nil
}

func compare(a, b *adminv1.StoredWork) int {
	return cmp.Or(cmp.Compare(a.GetKind(), b.GetKind()), cmp.Compare(a.GetMethod(), b.GetMethod()))
}

// counter is one run of Count.
type counter struct {
	store   state.Store
	table   *placement.Table
	wanted  []Method
	silence *time.Timer

	mu    sync.Mutex
	found map[Method]*adminv1.StoredWork
	// fence is that of the latest actor. The next one usually has the same shard.
	fence state.Fence
}

// countKind counts what the actors of a kind have stored. Each kind can have messages for the wanted ones.
func (c *counter) countKind(ctx context.Context, kind string) error {
	isWanted := slices.ContainsFunc(c.wanted, func(m Method) bool { return m.Kind == kind })
	loads, ctx := errgroup.WithContext(ctx)
	loads.SetLimit(loadsAtOnce)
	err := state.Agendas(ctx, c.store, kind, state.Actor{}, func(a state.Actor, agenda state.Agenda) bool {
		c.silence.Reset(patience)
		if agenda.Dead > 0 || agenda.Due == journal.AtOnce || isWanted && agenda.Due != 0 && !journal.IsUpkeep(agenda) {
			loads.Go(func() error { return c.countActor(ctx, a) })
		}
		return ctx.Err() == nil
	})
	return cmp.Or(loads.Wait(), err)
}

func (c *counter) countActor(ctx context.Context, a state.Actor) error {
	c.mu.Lock()
	fence := c.fence
	c.mu.Unlock()
	stored, err := state.Peek(ctx, c.store, a, &fence)
	if err != nil {
		return err
	}
	c.mu.Lock()
	c.fence = fence
	c.mu.Unlock()
	for method, n := range journal.Backlogs(stored) {
		c.add(Method{a.Shard.Kind, method}, func(w *adminv1.StoredWork) { w.Queued += n })
	}
	for task, err := range journal.ReadTasks(ctx, c.store, a, stored, "") {
		if err != nil {
			return err
		}
		c.silence.Reset(patience)
		if task.Damage == nil && task.Sort != journal.Step && task.Sort != journal.EndedProcess { // the others call no method
			c.add(c.methodOf(a, task), func(w *adminv1.StoredWork) { *numberOf(w, task.Sort)++ })
		}
	}
	return nil
}

// methodOf returns the method that a task of an actor calls. A sender may know the kind by an alias.
func (c *counter) methodOf(a state.Actor, task journal.Task) Method {
	m := Method{cmp.Or(task.GetMessage().GetKind(), a.Shard.Kind), task.GetMessage().GetMethod()}
	if info, isKnown := c.table.Kind(m.Kind); isKnown {
		m.Kind = info.Identity
	}
	return m
}

// add counts something for a method, if that is wanted.
func (c *counter) add(m Method, count func(*adminv1.StoredWork)) {
	if m.Name == "" || !slices.Contains(c.wanted, m) && !slices.Contains(c.wanted, Method{Kind: m.Kind}) {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.found[m] == nil {
		c.found[m] = &adminv1.StoredWork{Kind: m.Kind, Method: m.Name}
	}
	count(c.found[m])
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
	return w.GetActors() + w.GetMessages() + w.GetTimers() + w.GetQueued() + w.GetProcesses() + w.GetDeadLetters()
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
	return strings.Join(parts, ", ")
}
