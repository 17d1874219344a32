//go:build slow

package pgstate

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/cajun-go/cajun/internal/inflight"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/state"
)

// TestConnectionCut loses either a commit or its answer. The client cannot know which one, so it returns an error with
// an unknown outcome, and does not retry.
func TestConnectionCut(t *testing.T) {
	for name, c := range map[string]struct {
		mode    pgtest.Mode
		version uint64
		record  string
	}{
		"the answer is lost":  {pgtest.DropAnswer, 2, "second"},
		"the request is lost": {pgtest.DropRequest, 1, "first"},
	} {
		t.Run(name, func(t *testing.T) {
			p, through := pgtest.NewProxy(t)
			s := open(t, newSchema(t), through)
			mustSeal(t, s, older)
			mustCommit(t, s, aCommit(older, 0, "first"))
			prepareUpdate(t, s)
			p.Next.Store(int32(c.mode))
			err := s.Commit(deadline(t), []state.Commit{aCommit(older, 1, "second")})
			<-p.Struck
			wantUnknown(t, err)
			if err != nil && !strings.Contains(err.Error(), "may or may not") {
				t.Errorf("Commit = %v", err)
			}
			// The store continues with another connection.
			wantRecord(t, s, older, c.version, c.record)
			mustCommit(t, s, aCommit(older, c.version, "third"))

			p.Next.Store(int32(c.mode))
			err = seal(s, deadline(t), newer)
			<-p.Struck
			wantUnknown(t, err)
			mustSeal(t, s, newer)
		})
	}
}

// prepareUpdate updates another actor. A fault then hits the next update itself, and not the preparation of its statement.
func prepareUpdate(t *testing.T, s *Store) {
	t.Helper()
	for version := range uint64(2) {
		c := aCommit(older, version, "r")
		c.Actor.Key = "other"
		mustCommit(t, s, c)
	}
}

// TestFrozenClient checks that a client that freezes while it sends a commit holds no lock.
func TestFrozenClient(t *testing.T) {
	p, through := pgtest.NewProxy(t)
	schema := newSchema(t)
	frozen := open(t, schema, through)
	s := open(t, schema)
	watch := admin(t)
	mustSeal(t, frozen, older)
	mustCommit(t, frozen, aCommit(older, 0, "first"))
	prepareUpdate(t, frozen)
	ctx, cancel := context.WithCancel(deadline(t))
	defer cancel()
	done := make(chan error, 1)
	p.Next.Store(int32(pgtest.Stall))
	go func() { done <- frozen.Commit(ctx, []state.Commit{aCommit(older, 1, "half")}) }()
	<-p.Struck
	mustSeal(t, s, newer)
	wantRecord(t, s, newer, 1, "first")
	if n := watch.waiting(schema); n != 0 {
		t.Errorf("%d connections wait for a lock", n)
	}
	cancel()
	err := <-done
	wantUnknown(t, err)
	if !errors.Is(err, context.Canceled) {
		t.Errorf("Commit = %v", err)
	}
	p.Cut() // otherwise the pool waits until the server confirms the cancellation
}

// TestBackendTerminated ends the connection during a commit, like an administrator or a shutdown.
func TestBackendTerminated(t *testing.T) {
	s := open(t, newSchema(t))
	a := admin(t)
	mustSeal(t, s, older)
	mustCommit(t, s, aCommit(older, 0, "first"))
	h := holdCommit(t, s, deadline(t), aCommit(older, 1, "second"))
	if n := a.number("select count(pg_terminate_backend(pid)) from pg_stat_activity where application_name = $1 and wait_event_type = 'Lock'", s.schema); n != 1 {
		t.Errorf("%d backends were terminated", n)
	}
	err := <-h.done
	wantUnknown(t, err)
	if refusal := new(pgconn.PgError); err == nil || !errors.As(err, &refusal) || refusal.Code != "57P01" || !strings.Contains(err.Error(), "may or may not") {
		t.Errorf("Commit = %v, want 57P01 and an unknown outcome", err)
	}
	h.release()
	wantRecord(t, s, older, 1, "first")

	// The pool may notice ended idle connections before it sends a request. Otherwise the call fails with an unknown
	// outcome, and the pool recovers.
	a.exec("select pg_terminate_backend(pid) from pg_stat_activity where application_name = $1", s.schema)
	until(t, "the pool has recovered", func() bool {
		_, err := s.Load(deadline(t), aCommit(older, 0, "").Actor, older)
		return err == nil
	})
}

// TestContextEndsOnTheWay checks that a blocked call returns when its context ends, and that the server cancels the
// statement.
func TestContextEndsOnTheWay(t *testing.T) {
	s := open(t, newSchema(t))
	watch := admin(t)
	mustSeal(t, s, older)
	ctx, cancel := context.WithCancel(deadline(t))
	defer cancel()
	h := holdCommit(t, s, ctx, aCommit(older, 0, "first"))
	cancel()
	err := <-h.done
	wantUnknown(t, err)
	if !errors.Is(err, context.Canceled) {
		t.Errorf("Commit = %v, want context.Canceled", err)
	}
	until(t, "the server has given up", func() bool { return watch.waiting(s.schema) == 0 })
	h.release()
	wantRecord(t, s, older, 0, "")
}

// TestCloseCutsCalls checks that Close does not wait for blocked calls, and that these calls fail with an unknown
// outcome.
func TestCloseCutsCalls(t *testing.T) {
	schema := newSchema(t)
	s := open(t, schema)
	watch := admin(t)
	mustSeal(t, s, older)
	h := holdCommit(t, s, deadline(t), aCommit(older, 0, "first"))
	if err := s.Close(); err != nil {
		t.Error(err)
	}
	err := <-h.done
	wantUnknown(t, err)
	if !errors.Is(err, inflight.ErrEnding) {
		t.Errorf("Commit = %v", err)
	}
	until(t, "the connections are gone", func() bool {
		return watch.number("select count(*) from pg_stat_activity where application_name = $1", schema) == 0
	})
	h.release()
	wantRecord(t, open(t, schema), older, 0, "")
}
