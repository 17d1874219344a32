//go:build slow

package pgstate

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/internal/loads"
)

// statementCounter is a tracer of pgx.
type statementCounter struct{ atomic.Int64 }

func (c *statementCounter) TraceQueryStart(ctx context.Context, _ *pgx.Conn, _ pgx.TraceQueryStartData) context.Context {
	c.Add(1)
	return ctx
}

func (c *statementCounter) TraceQueryEnd(context.Context, *pgx.Conn, pgx.TraceQueryEndData) {}

// watchedContext reports when a load begins to wait.
type watchedContext struct {
	context.Context
	waits func()
}

func (c watchedContext) Done() <-chan struct{} { c.waits(); return c.Context.Done() }

// TestLoadsShareStatements holds 1,000 loads up with a lock. They leave connections for a seal, and then need few statements.
func TestLoadsShareStatements(t *testing.T) {
	var sent statementCounter
	s := open(t, newSchema(t), func(c *pgxpool.Config) { c.ConnConfig.Tracer = &sent })
	mustSeal(t, s, older)
	mustCommit(t, s, aCommit(older, 0, "r"))
	locker := admin(t)
	locker.exec(inSchema(s.schema, "begin; lock table {schema}.actors"))
	sent.Store(0)
	var waiting, all sync.WaitGroup
	for range 1000 {
		waiting.Add(1)
		ctx := watchedContext{state.WithFirstRows(deadline(t), &state.FirstRows{Prefixes: []string{"k/"}, Limit: 1}), sync.OnceFunc(waiting.Done)}
		all.Go(func() {
			if snap, err := s.Load(ctx, aCommit(older, 0, "").Actor, older); err != nil || string(snap.Record) != "r" {
				t.Error(snap, err)
			}
		})
	}
	waiting.Wait()
	mustSeal(t, s, older)
	locker.exec("commit")
	all.Wait()
	if n := sent.Load(); n > 1+4+8 {
		t.Errorf("a seal and 1,000 loads took %d statements", n)
	}
}

// TestCancelledLoadsKeepConnections cancels loads while the server works on them.
func TestCancelledLoadsKeepConnections(t *testing.T) {
	s := open(t, newSchema(t))
	mustSeal(t, s, older)
	locker := admin(t)
	watcher := admin(t)
	for range 20 {
		locker.exec(inSchema(s.schema, "begin; lock table {schema}.actors"))
		ctx, cancel := context.WithCancel(deadline(t))
		result := make(chan error)
		go func() {
			_, err := s.Load(ctx, aCommit(older, 0, "").Actor, older)
			result <- err
		}()
		until(t, "the load waits", func() bool { return watcher.waiting(s.schema) > 0 })
		cancel()
		if err := <-result; !errors.Is(err, context.Canceled) {
			t.Fatal(err)
		}
		locker.exec("commit")
	}
	if n := s.connections.Pool.Stat().NewConnsCount(); n > 10 {
		t.Errorf("20 cancelled loads have opened %d connections", n)
	}
}

// TestSharedLoadOfBadActors checks that a huge actor, and one that the server cannot read, get requests of their own.
func TestSharedLoadOfBadActors(t *testing.T) {
	s := open(t, newSchema(t))
	mustSeal(t, s, older)
	mustCommit(t, s, aCommit(older, 0, "r"))
	admin(t).exec(inSchema(s.schema, `insert into {schema}.actors values ($1::bytea, $2, 'huge', 1, repeat('x', $3)::bytea)`),
		[]byte(testShard.Kind), int64(testShard.Number), loadBytes)
	load := func(keys ...string) string {
		var all []*loads.Load
		for _, key := range keys {
			all = append(all, &loads.Load{Actor: state.Actor{Shard: testShard, Key: key}, Fence: older})
		}
		if err := s.loadMany(deadline(t), all); err != nil {
			return err.Error()
		}
		var results []string
		for _, l := range all {
			results = append(results, fmt.Sprint(len(l.Snapshot.Record), l.Err == loads.ErrAlone))
		}
		return strings.Join(results, ", ")
	}
	if got, want := load("a", "none", "huge"), "1 false, 0 false, 0 true"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	admin(t).exec(inSchema(s.schema, `alter table {schema}.actors rename to intact; create view {schema}.actors as
		select kind, shard, key, version / (length(key) - 4) as version, record from {schema}.intact`))
	if got := load("a", "huge"); got != loads.ErrAlone.Error() {
		t.Errorf("with an actor that the server cannot read: %s", got)
	}
}
