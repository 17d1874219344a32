// Package stall lists the background work of a node that fails and is retried. No call fails for such work, so operators only see it here:
// the list feeds the gauge cajun.background.behind and the command "cajun waiting".
package stall

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"
)

// Work is a sort of background work. Its values are attributes of a metric, so they must not change.
type Work string

// The sorts of work. docs/operations.md describes them.
const (
	SQLCopy     Work = "sql_copy"
	SQLViews    Work = "sql_views"
	SQLIndexes  Work = "sql_indexes"
	Refresh     Work = "refresh"
	Timers      Work = "timers"
	Expiry      Work = "expiry"
	ActorUpkeep Work = "actor_upkeep"
	KeyPruning  Work = "key_pruning"
	Balancing   Work = "balancing"
	Version     Work = "cluster_version"
	Schemas     Work = "schemas"
	Unserved    Work = "unserved_search"
)

// Works returns all sorts of work.
func Works() []Work {
	return []Work{SQLCopy, SQLViews, SQLIndexes, Refresh, Timers, Expiry, ActorUpkeep, KeyPruning, Balancing, Version, Schemas, Unserved}
}

// Task is one piece of work. No field may depend on an actor, so the kinds and shards of a node bound the number of tasks.
type Task struct {
	Work Work
	// Subject is what operators see, such as the name of a kind. It may be empty.
	Subject string
	// Part tells tasks with the same subject apart, such as those of two shards. It is nil or comparable.
	Part any
}

// Stalled is the work on a subject whose latest attempt has failed.
type Stalled struct {
	Work    Work
	Subject string
	// Since is the time of the first failure in a row, and Err is the latest error.
	Since time.Time
	Err   error
}

const (
	// repeatGap is the longest time between two failures of NoteFailure that count as one series.
	repeatGap = time.Minute
	// minSeries is how long such a series must last until it is listed.
	minSeries = 30 * time.Second
)

// Board has the stalled tasks of a node. The zero value is empty. Its methods are safe for concurrent use, and a nil Board ignores notes.
type Board struct {
	mu    sync.Mutex
	tasks map[Task]failures
}

// failures are those of one task in a row.
type failures struct {
	first, latest time.Time
	err           error
	// expires is true if no success will be noted.
	expires bool
}

func (f failures) isOver(now time.Time) bool { return f.expires && now.Sub(f.latest) > repeatGap }

func (f failures) isListed(now time.Time) bool {
	return !f.expires || (!f.isOver(now) && f.latest.Sub(f.first) >= minSeries)
}

// Note records the result of an attempt. After an error, the task is stalled until Note gets nil. So whoever gives a task up must note nil.
func (b *Board) Note(t Task, err error) { b.note(t, err, false) }

// NoteFailure records a failure of a task that many actors share, so that the success of one says nothing. The task is stalled while
// such failures go on.
func (b *Board) NoteFailure(t Task, err error) { b.note(t, err, true) }

func (b *Board) note(t Task, err error, expires bool) {
	if b == nil {
		return
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	if err == nil {
		delete(b.tasks, t)
		return
	}

	now := time.Now()
	f, isKnown := b.tasks[t]
	if !isKnown || f.isOver(now) {
		f.first = now
	}
	if b.tasks == nil {
		b.tasks = make(map[Task]failures)
	}
	b.tasks[t] = failures{first: f.first, latest: now, err: err, expires: expires}
}

// List returns the stalled work, ordered by sort and subject. Of the parts of a subject, it has the one that has failed for the longest time.
func (b *Board) List() (all []Stalled) {
	if b == nil {
		return nil
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	now := time.Now()
	for t, f := range b.tasks {
		if f.isListed(now) {
			all = append(all, Stalled{Work: t.Work, Subject: t.Subject, Since: f.first, Err: f.err})
		}
	}

	slices.SortFunc(all, func(x, y Stalled) int {
		return cmp.Or(cmp.Compare(x.Work, y.Work), cmp.Compare(x.Subject, y.Subject), x.Since.Compare(y.Since))
	})
	return slices.CompactFunc(all, func(x, y Stalled) bool { return x.Work == y.Work && x.Subject == y.Subject })
}

type boardKey struct{}

// With returns a context that carries a board to a store, through the wrappers of users.
func With(ctx context.Context, b *Board) context.Context {
	return context.WithValue(ctx, boardKey{}, b)
}

// From returns the board of With, or nil.
func From(ctx context.Context) *Board {
	b, _ := ctx.Value(boardKey{}).(*Board)
	return b
}
