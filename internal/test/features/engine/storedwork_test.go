package engine_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/cluster/storedwork"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/statetest"
)

const year = 365 * 24 * time.Hour

// bills is a program whose methods of each sort have the request R. No work ends.
type bills[R proto.Message] struct {
	kind                        *cajun.Kind
	note, doomed, book, collect *cajun.OneWay[R]
}

func newBills[R proto.Message](name string, aliases ...string) bills[R] {
	kind := &cajun.Kind{Name: name, Aliases: aliases, Shards: 4, Delivery: guarantee.ExactlyOnce}
	return bills[R]{kind, cajun.NewOneWay[R](kind, "Note", cajun.MethodOptions{}),
		cajun.NewOneWay[R](kind, "Doomed", cajun.MethodOptions{Retry: guarantee.RetryPolicy{MaxAttempts: 1}}),
		cajun.NewOneWay[R](kind, "Book", cajun.MethodOptions{Queue: &cajun.QueueOptions{StrictOrder: true}}),
		cajun.NewOneWay[R](kind, "Collect", cajun.MethodOptions{})}
}

func (b bills[R]) host() cajun.Option {
	fail := func(*cell, context.Context, R) error { return errors.New("not now") }
	return b.hostOnly(cajun.HandleOneWay(b.note, fail), cajun.HandleOneWay(b.doomed, fail), cajun.HandleOneWay(b.book, fail),
		cajun.HandleProcess(b.collect, func(p *cajun.Process[*cell], _ R) error { p.Sleep("pause", year); return nil }))
}

func (b bills[R]) hostOnly(handlers ...cajun.Handler[*cell]) cajun.Option {
	return cajun.HostWithState(b.kind, func(_ *cajun.Self, s *wrapperspb.Int64Value) (*cell, error) { return &cell{s}, nil }, handlers...)
}

type (
	number   = *wrapperspb.Int64Value
	unsigned = *wrapperspb.UInt64Value // reads each stored value without an error
)

// storers store each sort of work. Their names are what Cajun counts.
func storers(ctx context.Context, b bills[number], n *cajun.Node) map[string]func() error {
	send := func(m *cajun.OneWay[number]) func(context.Context, number) error {
		return func(ctx context.Context, r number) error { return m.Send(ctx, cajun.NewPid(n, b.kind, "a"), r) }
	}
	debt := wrapperspb.Int64(-900)
	return map[string]func() error{
		"Note: 1 message":       func() error { return send(b.note)(ctx, debt) },
		"Note: 1 timer":         func() error { return cajun.Schedule(ctx, send(b.note), debt, cajun.Timer{Name: "t", After: year}) },
		"Doomed: 1 dead letter": func() error { return send(b.doomed)(ctx, debt) },
		"Collect: 1 process":    func() error { return send(b.collect)(ctx, debt) },
		"Book: 200 elements of queues": func() (err error) {
			for range 200 {
				err = errors.Join(err, send(b.book)(ctx, debt))
			}
			return err
		},
	}
}

func (v *versions) mustStart(opts ...cajun.Option) *cajun.Node {
	v.t.Helper()
	node, err := v.start(opts...)
	if err != nil {
		v.t.Fatal(err)
	}
	v.t.Cleanup(func() { node.Close() })
	return node
}

// afterWork runs f for each sort of work, after a program has stored it and has stopped.
func afterWork(t *testing.T, f func(t *testing.T, v *versions, old bills[number], work string)) {
	old := newBills[number]("test.Bill")
	for work := range storers(t.Context(), old, nil) {
		t.Run(work, func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				v := newVersions(t)
				node := v.mustStart(old.host())
				if err := storers(t.Context(), old, node)[work](); err != nil {
					t.Fatal(err)
				}
				time.Sleep(time.Second)
				node.Close()
				f(t, v, old, work)
			})
		})
	}
}

func TestChangedRequestOfStoredWorkIsRefused(t *testing.T) {
	afterWork(t, func(t *testing.T, v *versions, old bills[number], work string) {
		node, err := v.start(newBills[unsigned]("test.Invoice", "test.Bill").host())
		if err == nil {
			node.Close()
		}
		// The other methods have changed, too, but have no work.
		if text := fmt.Sprint(err); !errors.Is(err, cajun.ErrSchemaRefused) || !strings.Contains(text, "Stored for test.Bill/"+work+".") ||
			strings.Count(text, "/request:") != 1 || !strings.Contains(text, "That reset also accepts the changes of test.Bill/") {
			t.Errorf("the error is %v", err)
		}
		v.mustStart(old.host())
	})
}

// TestChangedRequestInOutboxIsRefused has a message that waits at its sender, which is another kind and knows the receiver by an alias.
func TestChangedRequestInOutboxIsRefused(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		v := newVersions(t)
		receiver := newBills[number]("test.Invoice", "test.Bill")
		sender := newBills[number]("test.Shop")
		v.mustStart(newBills[number]("test.Bill").host()).Close()
		v.mustStart(receiver.host()).Close()
		var node *cajun.Node
		node = v.mustStart(sender.hostOnly(cajun.HandleOneWay(sender.note, func(_ *cell, ctx context.Context, r number) error {
			return receiver.note.Send(ctx, cajun.NewPid(node, receiver.kind, "a"), r)
		})))
		if err := sender.note.Send(t.Context(), cajun.NewPid(node, sender.kind, "a"), wrapperspb.Int64(-1)); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Second)
		changed, err := v.start(newBills[unsigned]("test.Bill").host())
		if err == nil {
			changed.Close()
		}
		if !strings.Contains(fmt.Sprint(err), "Stored for test.Bill/Note: 1 message.") {
			t.Errorf("the error is %v", err)
		}
	})
}

func TestChangedRequestWithoutWork(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		v := newVersions(t)
		old := newBills[number]("test.Bill")
		next := newBills[unsigned]("test.Bill")
		node := v.mustStart(old.host(), cajun.WithName("earlier"))
		changed, err := v.start(next.host())
		if err == nil {
			changed.Close()
		}
		if !errors.Is(err, cajun.ErrSchemaRefused) || !strings.Contains(err.Error(), "running nodes can change that: earlier.") {
			t.Errorf("beside an earlier node, the error is %v", err)
		}
		time.AfterFunc(time.Second, func() { node.Close() }) // like the end of the lease of a killed node
		first := v.mustStart(next.host())
		second := v.mustStart(next.host())
		if err := next.collect.Send(t.Context(), cajun.NewPid(first, next.kind, "a"), wrapperspb.UInt64(1<<63)); err != nil {
			t.Fatal(err)
		}
		first.Close()
		second.Close()
		if node, err = v.start(old.host()); err == nil {
			node.Close()
			t.Error("the earlier program has started with the work of the later one")
		}
	})
}

// heldStore returns a store that calls hold after each search for work.
func heldStore(inner state.Store, hold func()) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{
		FindAgendas: func(ctx context.Context, q state.AgendaQuery, next statetest.FindAgendasFunc) ([]state.FoundAgenda, error) {
			defer hold()
			return next(ctx, q)
		},
	})
}

// TestOtherNodeStartsDuringCount lets a node come, store work and go, after a start has found none.
func TestOtherNodeStartsDuringCount(t *testing.T) {
	old := newBills[number]("test.Bill")
	next := newBills[unsigned]("test.Bill")
	start := func(t *testing.T, meanwhile func(v *versions)) error {
		v := newVersions(t)
		v.mustStart(old.host()).Close()
		node, err := v.start(next.host(), cajun.WithState(heldStore(v.state, sync.OnceFunc(func() { meanwhile(v) }))))
		if err == nil {
			node.Close()
		}
		return err
	}
	bubble.Test(t, func(t *testing.T) {
		if err := start(t, func(v *versions) { v.mustStart(next.host()) }); err != nil {
			t.Errorf("beside a node of the same program: %v", err)
		}
		err := start(t, func(v *versions) {
			node := v.mustStart(old.host())
			defer node.Close()
			if err := old.collect.Send(t.Context(), cajun.NewPid(node, old.kind, "a"), wrapperspb.Int64(-1)); err != nil {
				t.Error(err)
			}
			time.Sleep(time.Second)
		})
		if !errors.Is(err, cajun.ErrSchemaRefused) {
			t.Errorf("after a node of the earlier program, the error is %v", err)
		}
	})
}

// silentAgendas returns a store that never answers a search for work.
func silentAgendas(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Before: func(ctx context.Context, call statetest.Call) error {
		if call.Method != statetest.FindAgendas {
			return nil
		}
		<-ctx.Done()
		return ctx.Err()
	}})
}

func TestFailedCountNamesChangedRequests(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		v := newVersions(t)
		v.mustStart(newBills[number]("test.Bill").host()).Close()
		_, err := v.start(newBills[unsigned]("test.Bill").host(), cajun.WithState(silentAgendas(v.state)))
		if !errors.Is(err, cajun.ErrSchemaRefused) || !strings.Contains(err.Error(), "the state store does not answer") {
			t.Errorf("the error is %v", err)
		}
	})
}

// heldMetadata calls hold before a node gets its lease.
type heldMetadata struct {
	metadata.Store
	hold func()
}

func (s heldMetadata) Grant(ctx context.Context, ttl time.Duration) (metadata.Lease, error) {
	s.hold()
	return s.Store.Grant(ctx, ttl)
}

// TestRequestChangesBeforeNodeJoins starts the next program when a node of the earlier one has compared its requests, and is no member yet.
func TestRequestChangesBeforeNodeJoins(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		v := newVersions(t)
		node, err := v.start(newBills[number]("test.Bill").host(),
			cajun.WithMetadata(heldMetadata{v.metadata, sync.OnceFunc(func() { v.mustStart(newBills[unsigned]("test.Bill").host()) })}))
		if err == nil {
			node.Close()
		}
		if !errors.Is(err, cajun.ErrSchemaRefused) {
			t.Errorf("the error is %v", err)
		}
	})
}

func unservedOf(t *testing.T, n *cajun.Node) (lines []string) {
	t.Helper()
	reply, err := extend.Engine(n).Admin().ListFailingMessages(t.Context(), new(adminv1.ListFailingMessagesRequest))
	if err != nil {
		t.Fatal(err)
	}
	for _, w := range reply.GetUnserved() {
		lines = append(lines, w.GetKind()+"/"+w.GetMethod()+": "+storedwork.Text(w))
	}
	return lines
}

// warningsTo sends each warning to a channel that has room.
type warningsTo chan string

func (w warningsTo) Write(line []byte) (int, error) {
	if strings.Contains(string(line), "no running node can serve") {
		w <- string(line)
	}
	return len(line), nil
}

func TestUnservedWorkIsReported(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics) // the test reads metrics
	for name, program := range map[string]cajun.Option{
		"method": newBills[number]("test.Bill").hostOnly(), "kind": newBills[number]("test.Invoice").host(),
	} {
		t.Run(name, func(t *testing.T) {
			afterWork(t, func(t *testing.T, v *versions, old bills[number], work string) {
				warnings := make(warningsTo, 100)
				leader := v.mustStart(program, cajun.WithLogger(slog.New(slog.NewTextHandler(warnings, nil))))
				other := v.mustStart(program)
				time.Sleep(35 * time.Second)
				// A message that has failed for long is a dead letter that is retried.
				if got := strings.Replace(fmt.Sprint(unservedOf(t, other)), "Note: 1 dead letter", "Note: 1 message", 1); got != "[test.Bill/"+work+"]" {
					t.Errorf("the list is %s", got)
				}
				if value := metricsOf(t, leader)[`cajun_unserved{cajun_kind="test.Bill"}`]; !strings.Contains(work, ": "+value+" ") {
					t.Errorf("the metric is %q", value)
				}
				time.Sleep(time.Minute)
				if len(warnings) != 1 {
					t.Errorf("there are %d warnings", len(warnings))
				}
				v.mustStart(old.host())
				if got := unservedOf(t, other); got != nil {
					t.Errorf("with a host, the list is %s", got)
				}
			})
		})
	}
}

// TestUnservedActorsAreReported has a kind that is empty at first. A node then stores an actor, and leaves before the leader looks again.
func TestUnservedActorsAreReported(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		v := newVersions(t)
		v.mustStart(cells[number]()).Close()
		leader := v.mustStart(newBills[number]("test.Bill").host())
		time.Sleep(time.Minute)
		if unservedOf(t, leader) != nil {
			t.Errorf("for an empty kind, the list is %s", unservedOf(t, leader))
		}
		v.holds(cells[number](), "a", "0", wrapperspb.Int64(7))
		time.Sleep(2 * time.Minute)
		if fmt.Sprint(unservedOf(t, leader)) != "[test.Cell/: 1 actor]" {
			t.Errorf("the list is %s", unservedOf(t, leader))
		}
	})
}

func TestHopelessQueueCountsAsBlocked(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics) // the test reads metrics
	bubble.Test(t, func(t *testing.T) {
		const blocked = `cajun_queue_blocked{cajun_kind="test.Bill",rpc_method="test.Bill/Book"}`
		v := newVersions(t)
		b := newBills[number]("test.Bill")
		node := v.mustStart(b.host())
		if err := b.book.Send(t.Context(), cajun.NewPid(node, b.kind, "a"), wrapperspb.Int64(1)); err != nil {
			t.Fatal(err)
		}
		time.Sleep(10 * time.Millisecond)
		wantMetrics(t, node, map[string]string{blocked: "0"})
		node.Close()

		node = v.mustStart(b.hostOnly())
		time.Sleep(5 * time.Second)
		list, err := extend.Engine(node).Queues().ListQueues(t.Context(), new(adminv1.ListQueuesRequest))
		if q := list.GetQueues(); len(q) != 1 || q[0].GetStatus() != adminv1.QueueStatus_QUEUE_STATUS_BLOCKED || !strings.Contains(q[0].GetError(), "no node has") {
			t.Errorf("without the method: %v, %v", list, err)
		}
		node.Close()

		node = v.mustStart(b.host())
		time.Sleep(5 * time.Minute)
		wantMetrics(t, node, map[string]string{blocked: "1"})
	})
}
