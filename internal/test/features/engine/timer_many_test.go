package engine_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// manyTimers is a counter with more timers than a load reads. Each call of a timer counts its name.
type manyTimers struct {
	*probes
	pid probev1cajun.CounterPid
	// read counts the timers that the store has returned. failures is the number of further reads of rows that fail.
	read, failures atomic.Int64
}

func newManyTimers(t *testing.T, n int, after func(i int) time.Duration) *manyTimers {
	m := new(manyTimers)
	count := func(rows []state.Row) {
		for _, row := range rows {
			if strings.HasPrefix(row.Name, "t/") {
				m.read.Add(1)
			}
		}
	}
	store := statetest.Wrap(memstate.New(), statetest.Hooks{
		Load: func(ctx context.Context, a state.Actor, f state.Fence, next statetest.LoadFunc) (state.Snapshot, error) {
			snapshot, err := next(ctx, a, f)
			count(snapshot.Rows)
			return snapshot, err
		},
		Rows: func(ctx context.Context, q state.RowQuery, next statetest.RowsFunc) (state.RowPage, error) {
			if m.failures.Add(-1) >= 0 {
				return state.RowPage{}, errors.New("the store is away")
			}
			page, err := next(ctx, q)
			count(page.Rows)
			return page, err
		},
	})
	m.probes = startProbes(t, 2, cajun.WithState(store))
	m.pid = m.counterOn(0, 1, "many")
	for first := 0; first < n; first += 50 {
		m.Must(m.inHandler(func(ctx context.Context, _ *cajun.Self) (err error) {
			for i := first; i < first+50 && err == nil; i++ {
				err = m.set(ctx, i, after(i))
			}
			return err
		}))
	}
	return m
}

func (m *manyTimers) set(ctx context.Context, i int, after time.Duration) error {
	name := fmt.Sprint(i)
	return cajun.Schedule(ctx, m.pid.NoteOnce, &probev1.AddRequest{Labels: map[string]int64{name: 1}}, cajun.Timer{Name: name, After: after})
}

func (m *manyTimers) inHandler(f func(context.Context, *cajun.Self) error) error {
	m.on("do", f)
	_, err := m.pid.AddOnce(m.TB.Context(), &probev1.AddRequest{Script: "do"})
	return err
}

func (m *manyTimers) passivate() {
	m.Must(m.inHandler(func(_ context.Context, self *cajun.Self) error {
		self.Passivate()
		return nil
	}))
	<-time.After(time.Second)
}

func (m *manyTimers) fired() map[string]int64 {
	reply, err := m.pid.AddOnce(m.TB.Context(), new(probev1.AddRequest))
	m.Must(err)
	return reply.GetByLabel()
}

// TestActivationReadsFewTimers counts the timers that an owner reads for a call, a change of a timer, and a timer that is due.
func TestActivationReadsFewTimers(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		const n, few = 1000, 300 // the actor may be loaded twice
		m := newManyTimers(t, n, func(i int) time.Duration { return time.Duration(n-i) * time.Minute })
		m.passivate()
		m.read.Store(0)
		m.Kill(1)
		<-time.After(90 * time.Second)
		m.Must(m.set(t.Context(), 500, time.Second))
		<-time.After(2 * time.Second)

		fired := m.fired()
		if len(fired) != 2 || fired["999"] != 1 || fired["500"] != 1 {
			t.Errorf("these timers have fired: %v", fired)
		}
		if read := m.read.Load(); read > few {
			t.Errorf("%d timers were read", read)
		}
	})
}

// TestUnreadTimersFireOnce changes unread timers in each way, while the actor leaves memory and reads of the store fail.
func TestUnreadTimersFireOnce(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		const n = 400
		ctx := t.Context()
		random := rand.New(rand.NewPCG(seed.First(t), 1))
		m := newManyTimers(t, n, func(i int) time.Duration { return time.Hour + time.Duration(i%7)*time.Second })
		neighbour := m.counterOn(0, 0, "neighbour")

		want := make(map[string]int64)
		for i := range n {
			want[fmt.Sprint(i)] = 1
		}
		for round, i := range random.Perm(n)[:42] {
			name := fmt.Sprint(i)
			timer := cajun.TimerOf(m.pid, name)
			var change func(context.Context) error
			switch round % 7 {
			case 0:
				change = func(ctx context.Context) error { return cajun.Unschedule(ctx, m.pid, name) }
				want[name] = 0
			case 1:
				change = timer.Pause
				want[name] = 0
			case 2:
				change = timer.Skip
				want[name] = 0
			case 3:
				change = timer.Trigger
			case 4:
				change = func(ctx context.Context) error { return m.set(ctx, i, time.Second) }
			case 5:
				change = func(ctx context.Context) error {
					_, err := timer.Status(ctx)
					return err
				}
			case 6: // a timer that is set again keeps its pause
				m.Must(timer.Pause(ctx))
				change = func(ctx context.Context) error { return m.set(ctx, i, time.Second) }
				want[name] = 0
			}

			m.passivate()
			m.fired()
			m.failures.Store(int64(random.IntN(2)))
			inTurn := func(ctx context.Context, _ *cajun.Self) error { return change(ctx) }
			isMessage := round%7 == 0 || round%7 == 4 || round%7 == 6
			switch {
			case round%3 == 0:
				m.Must(change(ctx))
			case round%3 == 1 || !isMessage:
				m.Must(m.inHandler(inTurn))
			default:
				m.on("other", inTurn)
				_, err := neighbour.AddOnce(ctx, &probev1.AddRequest{Script: "other"})
				m.Must(err)
			}
			<-time.After(5 * time.Second)
		}

		m.passivate()
		m.failures.Store(3)
		<-time.After(2 * time.Hour)
		fired := m.fired()
		for name, calls := range want {
			if fired[name] != calls {
				t.Errorf("the timer %s has fired %d times, want %d", name, fired[name], calls)
			}
		}
	})
}
