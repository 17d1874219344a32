package processes

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
)

// TestSelectThatReturns has a select that returns in some later runs. The process must not end halfway.
func TestSelectThatReturns(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		var runs atomic.Int32
		s := newServices()
		c, pid := startOne(t, func(p *process) error {
			switch runs.Add(1) % 3 {
			case 0:
				return nil
			case 2:
				return s.note(p, "cancel")
			}
			return errors.Join(play(p, s, "~w ~v"), setEnd(p, 1))
		}, mode)
		c.Advance(3 * day)
		await(t, pid, "end")
		if s.count("cancel") > 0 {
			t.Error("the other branch has run")
		}
	})
}

// TestSelectBetweenReadyChannels has a select whose channels are both ready. A later run must be able to take the second one again.
func TestSelectBetweenReadyChannels(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		c, pid := startOne(t, func(p *process) error {
			a := make(chan error, 1)
			b := make(chan error, 1)
			go func() { a <- s.note(p, "a") }()
			go func() { p.Sleep("pause", 10*time.Millisecond); b <- s.note(p, "b") }()
			if err := p.Step("slow", func(context.Context, string) error { time.Sleep(time.Second); return nil }); err != nil {
				return err
			}
			if s.count("pay") > 0 && len(b) == 0 { // so the first run takes b, and later ones take a unless b is ready
				return <-a
			}
			return errors.Join(<-b, play(p, s, "pay ~w"), setEnd(p, 1))
		}, mode)
		time.Sleep(time.Minute)
		c.Advance(2 * day)
		await(t, pid, "end")
	})
}

// TestResultsKeepTheirOrder collects results as they arrive. Later runs must get them in the same order.
func TestResultsKeepTheirOrder(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		var orders sync.Map
		c, pid := startOne(t, func(p *process) error {
			results := make(chan int, 5)
			for _, i := range []int{3, 0, 4, 1, 2} {
				go func() {
					_ = p.Step(fmt.Sprint(i), func(context.Context, string) error { time.Sleep(time.Duration(i) * time.Second); return nil })
					results <- i
				}()
			}
			got := fmt.Sprint(<-results, <-results, <-results, <-results, <-results)
			for night := range 5 {
				if err := p.Step(fmt.Sprint("use ", night), func(context.Context, string) error { orders.Store(got, true); return nil }); err != nil {
					return err
				}
				p.Sleep(fmt.Sprint("night ", night), day)
			}
			return setEnd(p, 1)
		}, mode)
		for range 5 {
			sleeps(t, c, pid)
			c.Advance(day)
		}
		await(t, pid, "end")
		for got := range orders.Range {
			if got != "0 1 2 3 4" {
				t.Errorf("a run has got the order %s", got)
			}
		}
	})
}

// TestSelect waits for an answer and a deadline with select. The deadline passes during the step of the answer, or later.
func TestSelect(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		for _, crashes := range []bool{false, true} {
			s := newServices()
			c, pid := startOne(t, func(p *process) error {
				answered := make(chan bool, 1)
				late := make(chan bool, 1)
				go func() { _, ok := cajun.Wait(p, "answer", day, approved); answered <- ok }()
				go func() { p.Sleep("deadline", time.Hour); late <- true }()
				select {
				case <-late:
					return s.note(p, "cancel")
				case <-answered:
				}
				if err := p.Step("ship", func(ctx context.Context, key string) error {
					if s.call("ship", key) == 1 && crashes {
						<-ctx.Done()
					}
					return ctx.Err()
				}); err != nil {
					return err
				}
				for i := range 5 {
					p.Sleep(fmt.Sprint("delivery ", i), day)
				}
				return setEnd(p, 1)
			}, mode)
			answer(t, pid, true)
			until(t, "the step", func() bool { return s.count("ship") > 0 })
			c.Kill(0)
			c.Advance(2 * time.Hour)
			c.Restart(0)
			for range 5 {
				sleeps(t, c, pid)
				c.Advance(day)
			}
			await(t, pid, "end")
			if s.count("cancel") > 0 {
				t.Error("a later run has taken the other branch")
			}
		}
	})
}

// TestSelectThatDiffers has a select between two channels that are both ready.
func TestSelectThatDiffers(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		var isLater atomic.Bool
		c, pid := startOne(t, func(p *process) error {
			ready := map[bool]chan bool{isLater.Load(): make(chan bool)}
			close(ready[isLater.Load()])
			select {
			case <-ready[true]:
				return s.note(p, "cancel")
			case <-ready[false]:
				return play(p, s, "ship ~delivery")
			}
		}, mode)
		sleeps(t, c, pid)
		isLater.Store(true)
		c.Advance(day + time.Second)
		if reason := failure(t, c, pid); s.count("cancel") > 0 || !strings.Contains(reason, "cajun.First") {
			t.Errorf("the steps are %v, and the reason is %q", s.calls, reason)
		}
	})
}

// TestFirst waits for an answer, a deadline, and a step that fails or hangs.
func TestFirst(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		answers, pauses, hangs bool
		want                   float64
	}{"answer": {answers: true}, "deadline": {want: 1}, "answer beside a hanging step": {answers: true, hangs: true},
		"answer, and then the deadline during an outage": {answers: true, pauses: true}} {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				var isDown atomic.Bool
				cluster, pid := startOne(t, func(p *process) error {
					var yes bool
					first, err := cajun.First(p, "decision",
						func(p *process) error {
							yes, _ = cajun.Wait(p, "answer", cajun.NoLimit, approved)
							if isDown.Load() {
								time.Sleep(100 * time.Millisecond)
							}
							return nil
						},
						func(p *process) error { p.Sleep("deadline", time.Hour); return nil },
						func(p *process) error {
							return p.Step("ask", func(ctx context.Context, _ string) error {
								if c.hangs {
									<-ctx.Done()
								}
								return errors.New("away")
							})
						})
					if err != nil {
						return err
					}
					p.Sleep("night", day)
					if yes != (first == 0) {
						return cajun.Final(errors.New("the branch has not run again"))
					}
					return setEnd(p, first)
				}, mode)
				time.Sleep(5 * time.Second)
				isDown.Store(c.pauses)
				if c.answers {
					answer(t, pid, true)
				}
				if c.pauses {
					cluster.Kill(0)
					cluster.Advance(2 * time.Hour)
					cluster.Restart(0)
				}
				cluster.Advance(day + 61*time.Minute)
				if got := await(t, pid, "end").GetNumberValue(); got != c.want {
					t.Errorf("the branch %v was first", got)
				}
			})
		})
	}
}
