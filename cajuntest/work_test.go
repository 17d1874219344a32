package cajuntest_test

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"log/slog"
	"math"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// This file measures how much Advance costs.

type number = wrapperspb.Int64Value

var (
	// A mill stays in memory between two retries of a message, so that only Advance itself reads its rows again.
	mills  = &cajun.Kind{Name: "test.Mill", Delivery: guarantee.ExactlyOnce, IdleTimeout: 10 * time.Minute}
	grind  = cajun.NewOneWay[*number](mills, "Grind", cajun.MethodOptions{})
	jam    = cajun.NewOneWay[*number](mills, "Jam", cajun.MethodOptions{})
	feed   = cajun.NewOneWay[*number](mills, "Feed", cajun.MethodOptions{})
	waits  = cajun.NewOneWay[*number](mills, "Wait", cajun.MethodOptions{})
	sleeps = cajun.NewOneWay[*number](mills, "Sleep", cajun.MethodOptions{})
	tents  = &cajun.Kind{Name: "test.Tent", TTL: day, Delivery: guarantee.ExactlyOnce}
	watch  = cajun.NewStream[*number, *number](tents, "Watch", cajun.MethodOptions{})
	pitch  = cajun.NewMethod[*number, *number](tents, "Pitch", cajun.MethodOptions{})
)

// countedStore counts the use of a state store.
type countedStore struct {
	// commits counts calls of Commit. lists counts reads of agendas. rows counts the rows and agendas that were read.
	commits, lists, rows atomic.Int64
}

func (s *countedStore) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Commit: s.commit, Load: s.load, Agenda: s.agenda, Rows: s.readRows})
}

func (s *countedStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	s.commits.Add(1)
	return next(ctx, commits)
}

func (s *countedStore) load(ctx context.Context, a state.Actor, f state.Fence, next statetest.LoadFunc) (state.Snapshot, error) {
	snapshot, err := next(ctx, a, f)
	s.rows.Add(int64(len(snapshot.Rows)))
	return snapshot, err
}

func (s *countedStore) readRows(ctx context.Context, q state.RowQuery, next statetest.RowsFunc) (state.RowPage, error) {
	page, err := next(ctx, q)
	s.rows.Add(int64(len(page.Rows)))
	return page, err
}

func (s *countedStore) agenda(ctx context.Context, shard state.Shard, after string, limit int, next statetest.AgendaFunc) ([]state.Entry, error) {
	page, err := next(ctx, shard, after, limit)
	s.lists.Add(1)
	s.rows.Add(int64(len(page)))
	return page, err
}

// plant is a cluster of mills and tents.
type plant struct {
	*cajuntest.Cluster
	t     testing.TB
	store *countedStore
	// done counts the calls of Grind and the ended processes.
	done atomic.Int64
}

type mill struct {
	done  *atomic.Int64
	self  *cajun.Self
	state *number
}

func (m *mill) Grind(context.Context, *number) error {
	m.state.Value++
	m.done.Add(1)
	return nil
}

func (m *mill) Jam(context.Context, *number) error { return errors.New("jammed") }

// Feed starts processes of the mill "one".
func (m *mill) Feed(ctx context.Context, n *number) error {
	for range n.GetValue() {
		if err := waits.Send(ctx, cajun.NewPid(m.self, mills, "one"), wrapperspb.Int64(int64(30*day))); err != nil {
			return err
		}
	}
	return nil
}

func (m *mill) Pitch(_ context.Context, n *number) (*number, error) {
	m.state.Value += n.GetValue()
	return m.state, nil
}

func (m *mill) Watch(ctx context.Context, _ *number) (iter.Seq2[*number, error], error) {
	return func(func(*number, error) bool) { <-ctx.Done() }, nil
}

func newPlant(t testing.TB, store state.Store, opts ...cajun.Option) *plant {
	p := &plant{t: t, store: new(countedStore)}
	build := func(self *cajun.Self, s *number) (*mill, error) { return &mill{&p.done, self, s}, nil }
	wait := func(r *cajun.Process[*mill], d *number) error {
		cajun.Wait(r, "wait", time.Duration(d.GetValue()), func(m *mill) (bool, bool) { return true, m.state.GetValue() > 0 })
		p.done.Add(1)
		return nil
	}
	sleep := func(r *cajun.Process[*mill], d *number) error {
		r.Sleep("sleep", time.Duration(d.GetValue()))
		p.done.Add(1)
		return nil
	}
	p.Cluster = cajuntest.Start(t, 3, cajun.WithState(p.store.wrap(store)), cajun.WithLogger(slog.New(slog.DiscardHandler)),
		cajun.WithProcessReplay(false), cajun.HostWithState(tents, build, cajun.Handle(pitch, (*mill).Pitch),
			cajun.HandleStream(watch, (*mill).Watch)),
		cajun.HostWithState(mills, build, cajun.HandleOneWay(grind, (*mill).Grind), cajun.HandleOneWay(jam, (*mill).Jam),
			cajun.HandleOneWay(feed, (*mill).Feed), cajun.HandleProcess(waits, wait), cajun.HandleProcess(sleeps, sleep)),
		cajun.Options(opts...))
	return p
}

func (p *plant) check(err error) {
	p.t.Helper()
	if err != nil {
		p.t.Fatal(err)
	}
}

func (p *plant) send(m *cajun.OneWay[*number], key any, n int64) {
	p.t.Helper()
	p.check(m.Send(p.t.Context(), cajun.NewPid(p.Client(), mills, fmt.Sprint(key)), wrapperspb.Int64(n)))
}

func (p *plant) schedule(m *cajun.OneWay[*number], key any, n int64, timer cajun.Timer) {
	p.t.Helper()
	p.check(cajun.Schedule(p.t.Context(), func(ctx context.Context, r *number) error {
		return m.Send(ctx, cajun.NewPid(p.Client(), mills, fmt.Sprint(key)), r)
	}, wrapperspb.Int64(n), timer))
}

// workload is stored work of a size n, and how far the time advances then.
type workload struct {
	name    string
	n       int
	advance time.Duration
	// add stores the part i of the work.
	add func(p *plant, i int)
}

func workloads() []workload {
	const month = int64(30 * day)
	return []workload{
		{"waits of one actor", 1500, time.Hour, func(p *plant, _ int) { p.send(waits, "one", month) }},
		{"sleeps of one actor", 1500, time.Hour, func(p *plant, _ int) { p.send(sleeps, "one", month) }},
		{"short sleeps of one actor", 1500, time.Hour, func(p *plant, _ int) { p.send(sleeps, "one", int64(time.Second)) }},
		{"waits from handlers", 30, time.Hour, func(p *plant, i int) { p.send(feed, i, 50) }},
		{"waits from timers", 1500, time.Hour, func(p *plant, i int) {
			p.schedule(waits, "one", month, cajun.Timer{Name: fmt.Sprint(i), After: time.Duration(i+60) * time.Second})
		}},
		{"waits of many actors", 1500, time.Hour, func(p *plant, i int) { p.send(waits, i, month) }},
		{"sleeps of many actors", 1500, time.Hour, func(p *plant, i int) { p.send(sleeps, i, int64(i+60)*int64(time.Second)) }},
		{"timers of many actors", 1500, time.Hour, func(p *plant, i int) {
			p.schedule(grind, i, 0, cajun.Timer{Name: "t", After: time.Duration(i+60) * time.Second})
		}},
		{"timers of one actor", 1500, time.Hour, func(p *plant, i int) {
			p.schedule(grind, "one", 0, cajun.Timer{Name: fmt.Sprint(i), After: time.Duration(i+60) * time.Second})
		}},
		{"monthly timers", 3, 365 * day, func(p *plant, i int) {
			p.schedule(grind, i, 0, cajun.Timer{Name: "t", Cron: fmt.Sprintf("0 2 %d * *", i+1)})
		}},
		{"monthly processes", 3, 365 * day, func(p *plant, i int) {
			p.schedule(sleeps, i, int64(day), cajun.Timer{Name: "t", Cron: fmt.Sprintf("0 2 %d * *", i+1)})
		}},
		{"retries", 3, 2 * day, func(p *plant, i int) { p.send(jam, i, 0) }},
		{"retries of many actors", 500, 2 * day, func(p *plant, i int) { p.send(jam, i, 0) }},
		{"a month of waits", 1500, 29 * day, func(p *plant, _ int) { p.send(waits, "one", month) }},
		{"monthly timers among others", 1000, 365 * day, func(p *plant, i int) {
			timer := cajun.Timer{Name: "t", After: 2 * 365 * day}
			if i < 3 {
				timer = cajun.Timer{Name: "t", Cron: fmt.Sprintf("0 2 %d * *", i+1)}
			}
			p.schedule(grind, i, 0, timer)
		}},
		{"a century", 1, 100 * 365 * day, func(p *plant, i int) { p.schedule(grind, i, 0, cajun.Timer{Name: "t", Cron: "0 2 1 * *"}) }},
		{"ttl", 1500, 3 * day, func(p *plant, i int) {
			_, err := pitch.Call(p.t.Context(), cajun.NewPid(p.Client(), tents, fmt.Sprint(i)), wrapperspb.Int64(1))
			p.check(err)
		}},
		{"idempotency keys", 1500, 3 * day, func(p *plant, i int) {
			ctx := cajun.WithIdempotencyKey(p.t.Context(), fmt.Sprint(i))
			_, err := pitch.Call(ctx, cajun.NewPid(p.Client(), tents, fmt.Sprint(i%100)), wrapperspb.Int64(0))
			p.check(err)
		}},
	}
}

// prepare stores the work, and resets the counters.
func (w workload) prepare(p *plant) {
	for i := range w.n {
		w.add(p, i)
	}
	p.store.commits.Store(0)
	p.store.lists.Store(0)
	p.store.rows.Store(0)
}

// BenchmarkAdvance measures one Advance over each workload.
func BenchmarkAdvance(b *testing.B) {
	for _, w := range workloads() {
		b.Run(w.name, func(b *testing.B) {
			for range b.N {
				b.StopTimer()
				p := newPlant(b, memstate.New())
				w.prepare(p)
				b.StartTimer()
				p.Advance(w.advance)
				b.ReportMetric(float64(p.store.commits.Load()), "commits")
				b.ReportMetric(float64(p.store.lists.Load()), "lists")
				b.ReportMetric(float64(p.store.rows.Load()), "rows")
				b.ReportMetric(float64(p.done.Load()), "done")
			}
		})
	}
}

// TestAdvanceCosts counts the work of Advance. It must not grow with the square of the stored work.
func TestAdvanceCosts(t *testing.T) {
	thorough.Slow(t, "it waits for seconds of real time")
	// done is exact. The others are maximums.
	type costs struct{ done, commits, lists, rows int64 }
	limits := map[string]costs{
		"waits of one actor":          {0, 300, 400, 20_000},
		"timers of many actors":       {200, 200, 1500, 2500},
		"monthly timers among others": {36, 36, 600, 1000},
	}
	for _, w := range workloads() {
		limit, ok := limits[w.name]
		if !ok {
			continue
		}
		t.Run(w.name, func(t *testing.T) {
			w.n = 200
			if w.name == "waits of one actor" {
				w.n = cajun.MaxProcesses + 20
			}
			bubble.Test(t, func(t *testing.T) {
				p := newPlant(t, memstate.New())
				w.prepare(p)
				p.Advance(w.advance)
				got := costs{p.done.Load(), p.store.commits.Load(), p.store.lists.Load(), p.store.rows.Load()}
				if got.done != limit.done || got.commits > limit.commits || got.lists > limit.lists || got.rows > limit.rows {
					t.Errorf("the costs are %+v, want at most %+v", got, limit)
				}
			})
		})
	}
}

// TestLateRetries checks that many retries share their due times, make no timer late, and end after their day.
func TestLateRetries(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		p := newPlant(t, memstate.New())
		for i := range 120 {
			p.send(jam, i, 0)
		}
		p.schedule(grind, 0, 0, cajun.Timer{Name: "t", After: time.Hour, Every: time.Hour})
		p.AdvanceSteps(day+time.Minute, 2000)
		givenUp := 0
		for l, err := range p.Client().DeadLetters(t.Context(), mills.Name) {
			p.check(err)
			if l.NextAttempt.IsZero() {
				givenUp++
			}
		}
		if givenUp != 120 || p.done.Load() != 24 {
			t.Errorf("%d of 120 messages are given up, and the timer has called %d of 24 times", givenUp, p.done.Load())
		}
	})
}

// TestStartsThatWaitForRoom checks that starts of processes do not take the room that they wait for as dead letters.
func TestStartsThatWaitForRoom(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		p := newPlant(t, memstate.New())
		p.check(jam.Send(t.Context(), cajun.NewPid(p.Node(0), mills, "one"), new(number))) // of another sender, so that it blocks no start
		p.Advance(time.Hour)
		for range cajun.MaxProcesses {
			p.send(waits, "one", int64(day))
		}
		p.Advance(time.Hour)
		for l, err := range p.Client().DeadLetters(t.Context(), mills.Name) {
			p.check(err)
			if l.Method != "Jam" {
				t.Errorf("a start was refused: %+v", l)
			}
		}
	})
}

// TestAdvancePostponedUpkeep checks that Advance does not wait for the deletion of an actor that is in use, and that the
// steps of a deletion follow each other without pauses.
func TestAdvancePostponedUpkeep(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		p := newPlant(t, memstate.New())
		for _, key := range []string{"watched", "unused"} {
			_, err := pitch.Call(t.Context(), cajun.NewPid(p.Client(), tents, key), wrapperspb.Int64(1))
			p.check(err)
		}
		_, err := watch.Open(t.Context(), cajun.NewPid(p.Client(), tents, "watched"), new(number))
		p.check(err)
		began := time.Now()
		for range 5 {
			p.Advance(2 * day)
		}
		if waited := time.Since(began); waited > 100*time.Millisecond { // of the bubble
			t.Errorf("Advance has waited for %v", waited)
		}
		for key, want := range map[string]int64{"watched": 1, "unused": 0} {
			if got, err := pitch.Call(t.Context(), cajun.NewPid(p.Client(), tents, key), new(number)); err != nil || got.GetValue() != want {
				t.Errorf("the %s actor has %v, want %d: %v", key, got, want, err)
			}
		}
	})
}

// TestAdvanceFar checks that a century works, and that the time cannot pass its end.
func TestAdvanceFar(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		const century = 100 * 365 * day
		failing := &recorder{TB: t}
		defer failing.cleanup()
		p := newPlant(failing, memstate.New())
		p.schedule(grind, 0, 0, cajun.Timer{Name: "t", After: century / 4, Every: century / 4})
		p.Advance(century)
		p.Advance(century + time.Second)
		before := p.Now()
		for _, d := range []time.Duration{century, math.MaxInt64} {
			if got := failing.run(func() { p.Advance(d) }); !strings.Contains(got, "where the cluster's time ends") {
				t.Errorf("Advance(%v) fails with %q", d, got)
			}
		}
		if p.done.Load() != 8 || !p.Now().Equal(before) {
			t.Errorf("the timer has called %d of 8 times, and the time has moved from %v to %v", p.done.Load(), before, p.Now())
		}
	})
}
