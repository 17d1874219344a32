package pgstate

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/state"
)

// beginMoment begins the transaction of a moment. An open one keeps vacuum from removing old rows, so the server ends it if its reader
// does not go on. The parameter has further tables.
//
// Only "lock table" takes its locks before the snapshot. With a later lock, the moment would take a replaced table for an empty one.
const beginMoment = `begin isolation level repeatable read read only; set local idle_in_transaction_session_timeout = '5min';
lock table {schema}.fences, {schema}.actors, {schema}.actor_rows %s in access share mode; select 1`

// momentTimeout limits each statement of a moment, because nothing else notices that its connection is dead.
const momentTimeout = time.Minute

// OpenMoment implements state.Store with a transaction that only reads. Moments use at most an eighth of the connections, and
// further ones wait. A moment is lost after five minutes without a read. A store with one connection has none.
func (s *Store) OpenMoment(ctx context.Context) (state.Moment, error) {
	connections := s.connections.Pool.Config().MaxConns
	if connections < 2 { // a moment in the only connection would block all commits
		return nil, state.ErrNoMoments
	}
	ctx, leave, err := s.connections.EnterSlot(ctx, s.moments, "other exports still read")
	if err != nil {
		return nil, err
	}
	m := &moment{turn: make(chan struct{}, 1), ctx: ctx, leave: leave}
	m.store = &Store{schema: s.schema, sql: s.sql, connections: s.connections, lacksCollections: s.lacksCollections, pinned: m}
	further := ", {schema}.collections, {schema}.collection_rows"
	if s.lacksCollections {
		further = ""
	}
	for range connections + 1 { // each idle connection may be dead
		var isDead bool
		isDead, err = m.begin(inSchema(s.schema, fmt.Sprintf(beginMoment, further)))
		if !isDead {
			break
		}
	}
	if err != nil {
		leave()
		return nil, fmt.Errorf("state: a transaction that reads one moment could not begin: %w", err)
	}
	m.unwatch = context.AfterFunc(ctx, m.end)
	return m, nil
}

// moment is an open transaction.
type moment struct {
	// store sends its statements to the transaction. It has only what its reads need.
	store *Store
	// turn has a token while somebody uses c, which is nil after the end.
	turn chan struct{}
	c    *pgxpool.Conn
	// ctx also ends when the store is closed.
	ctx     context.Context
	leave   func()
	unwatch func() bool
}

func (m *moment) begin(sql string) (isDead bool, err error) {
	ctx, cancel := context.WithTimeout(m.ctx, momentTimeout)
	defer cancel()
	m.c, err = m.store.connections.Pool.Acquire(ctx)
	if err != nil {
		return false, err
	}
	_, err = m.c.Conn().PgConn().Exec(ctx, sql).ReadAll()
	if err != nil {
		isDead = m.c.Conn().IsClosed() && ctx.Err() == nil
		m.c.Release()
	}
	return isDead, err
}

func (m *moment) send(ctx context.Context, r request, read func(pgx.Rows) error) error {
	select {
	case m.turn <- struct{}{}:
		defer func() { <-m.turn }()
	case <-ctx.Done():
		return ctx.Err()
	}
	if m.c == nil {
		return errors.New("the moment has ended")
	}
	ctx, cancel := context.WithTimeout(ctx, momentTimeout)
	defer cancel()
	return r.send(ctx, m.c, read)
}

// end ends the transaction, unless that has happened. The pool closes a connection whose rollback has failed.
func (m *moment) end() {
	m.turn <- struct{}{}
	defer func() { <-m.turn }()
	if m.c == nil {
		return
	}
	ctx, cancel := context.WithTimeout(m.ctx, queryTimeout)
	defer cancel()
	_, _ = m.c.Conn().PgConn().Exec(ctx, "rollback").ReadAll()
	m.c.Release()
	m.c = nil
	m.leave()
}

// Load implements state.Moment.
func (m *moment) Load(ctx context.Context, actor state.Actor, fence state.Fence) (state.Snapshot, error) {
	if err := actor.Check(); err != nil {
		return state.Snapshot{}, err
	}
	return m.store.loadOne(ctx, actor, fence)
}

// Scan implements state.Moment.
func (m *moment) Scan(ctx context.Context, shard state.Shard, after string, limit int) ([]state.Stored, error) {
	return m.store.Scan(ctx, shard, after, limit)
}

// Rows implements state.Moment.
func (m *moment) Rows(ctx context.Context, q state.RowQuery) (state.RowPage, error) {
	return m.store.Rows(ctx, q)
}

// Close implements state.Moment.
func (m *moment) Close() error {
	m.unwatch()
	m.end()
	return nil
}
