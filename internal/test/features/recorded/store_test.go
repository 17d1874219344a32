package recorded

import (
	"context"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// These times and handlerTime have no small common multiple, because chance decides the order of events at the same time.
const (
	commitTime = 4001 * time.Microsecond
	readTime   = 1103 * time.Microsecond
)

// store notes the commits of the actors of the tests. It takes statements, and refuses those with the word "refused".
type store struct {
	memory *memstate.Store
	w      *recordedCells
	// failedReads is the number of the next reads of rows that fail, and failedCommits that of the commits without room.
	failedReads, failedCommits atomic.Int64

	mu     sync.Mutex
	events []event
}

func (s *store) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Limits: s.limits, Rows: s.rows, Commit: s.commit, WithoutPruning: s.w.program.sweeps})
}

// An event is the commit of one actor, or a read that has failed.
type event struct {
	state.Commit
	at     time.Time
	others []string
	isRead bool
	// isResult is true if the event has all that is stored of the actor. collectionRows then counts those of all actors.
	isResult       bool
	collectionRows int
	err            error
}

func (s *store) limits(l state.Limits) state.Limits {
	l.Statements = 256
	l.SharesStatements = true
	return l
}

func (s *store) rows(ctx context.Context, q state.RowQuery, next statetest.RowsFunc) (state.RowPage, error) {
	time.Sleep(readTime)
	if s.failedReads.Add(-1) >= 0 {
		s.note(event{Commit: state.Commit{Actor: q.Actor}, at: s.w.Now(), isRead: true, err: errPlanned})
		return state.RowPage{}, errPlanned
	}
	return next(ctx, q)
}

func (s *store) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	if stateOf(commits[0].Actor) == nil { // the records of the cluster itself
		return next(ctx, commits)
	}
	at := s.w.Now()
	time.Sleep(commitTime)
	err := s.apply(ctx, commits)
	for _, c := range commits {
		e := event{Commit: c, at: at, err: err}
		for _, other := range commits {
			if other.Actor != c.Actor {
				e.others = append(e.others, nameOf(other.Actor))
			}
		}
		slices.Sort(e.others)
		s.note(e)
	}
	return err
}

func (s *store) apply(ctx context.Context, commits []state.Commit) error {
	if s.failedCommits.Add(-1) >= 0 {
		return state.ErrFull
	}
	plain := slices.Clone(commits)
	for i, c := range commits {
		for _, statement := range c.Statements {
			if strings.Contains(statement.SQL, "refused") {
				return &state.StatementError{Actor: c.Actor, Transaction: statement.Transaction, Code: "23514", Err: errPlanned}
			}
		}
		plain[i].Statements = nil
	}
	return s.memory.Commit(ctx, plain)
}

// note keeps a copy of an event, because the caller may use its memory again.
func (s *store) note(e event) {
	c := &e.Commit
	c.Record, c.Put = slices.Clone(c.Record), cloneRows(c.Put)
	c.Delete, c.DeletePrefixes = slices.Clone(c.Delete), slices.Clone(c.DeletePrefixes)
	c.PutIndex, c.DeleteIndex = slices.Clone(c.PutIndex), slices.Clone(c.DeleteIndex)
	c.Statements, c.Collections = slices.Clone(c.Statements), slices.Clone(c.Collections)
	for i := range c.Collections {
		c.Collections[i].Put = cloneRows(c.Collections[i].Put)
	}
	if c.Agenda != nil {
		c.Agenda = new(*c.Agenda)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.events = append(s.events, e)
}

func cloneRows(rows []state.Row) (all []state.Row) {
	for _, r := range rows {
		all = append(all, state.Row{Name: r.Name, Value: slices.Clone(r.Value)})
	}
	return all
}

// take returns the events since its last call, ordered by actor.
func (s *store) take() []event {
	s.mu.Lock()
	defer s.mu.Unlock()
	events := s.events
	s.events = nil
	slices.SortStableFunc(events, func(a, b event) int { return strings.Compare(nameOf(a.Actor), nameOf(b.Actor)) })
	return events
}

// results replaces the commits of each actor by what they have left in the store.
func (s *store) results(ctx context.Context, events []event) (all []event, err error) {
	for i, e := range events {
		if e.err != nil {
			all = append(all, event{Commit: state.Commit{Actor: e.Actor, Version: e.Version}, at: e.at, isRead: e.isRead, err: e.err})
		}
		if i+1 < len(events) && events[i+1].Actor == e.Actor {
			continue
		}
		stored, err := state.Peek(ctx, s.memory, e.Actor, new(state.Fence))
		if err != nil {
			return nil, err
		}
		agendas, err := s.memory.Agenda(ctx, e.Actor.Shard, "", 100)
		if err != nil {
			return nil, err
		}
		c := state.Commit{Actor: e.Actor, Record: stored.Record, Put: stored.Rows}
		if i := slices.IndexFunc(agendas, func(a state.Entry) bool { return a.Key == e.Actor.Key }); i >= 0 {
			c.Agenda = &agendas[i].Agenda
		}
		all = append(all, event{Commit: c, at: e.at, isResult: true, collectionRows: s.memory.CollectionRows()})
	}
	return all, nil
}
