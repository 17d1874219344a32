package processes

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
)

// A Sleep has no error that could tell the code of its refusal.
func TestRefusedSleepDoesNotReturn(t *testing.T) {
	for name, around := range map[string]func(p *process, sleep func()){
		"step": func(p *process, sleep func()) {
			_ = p.Step("outer", func(context.Context, string) error { sleep(); return nil })
		},
		"turn": func(p *process, sleep func()) {
			_ = p.Turn("outer", func(context.Context, *order) error { sleep(); return nil })
		},
		"condition": func(p *process, sleep func()) {
			cajun.Wait(p, "outer", time.Hour, func(*order) (bool, bool) { sleep(); return true, true })
		},
		"goroutine": func(_ *process, sleep func()) {
			ended := make(chan struct{})
			go func() {
				defer close(ended)
				sleep()
			}()
			<-ended
		},
		"panic": func(_ *process, sleep func()) {
			defer sleep()
			panic("boom")
		},
	} {
		t.Run(name, func(t *testing.T) {
			withPlainVersions(t, func(s *versionedOrders) {
				s.run(func(p *process) error {
					around(p, func() {
						p.Sleep("grace", 30*24*time.Hour)
						s.note("deleted")
					})
					return s.step(p, "next", 0)
				})
				s.wantEffects(time.Minute, "")
				s.wantOpen(true, `the step "grace"`)
			})
		})
	}
}

// Each run of the edited code leaves a blocked goroutine, so one owner makes only one.
func TestStopAtGoroutineWaitsForNewOwner(t *testing.T) {
	withPlainVersions(t, func(s *versionedOrders) {
		right := func(p *process) error {
			_ = s.step(p, "charge", 0)
			waitFor(p, "paid", time.Minute)
			return s.step(p, "ship", 0)
		}
		s.run(right)
		time.Sleep(time.Second)

		var runs atomic.Int32
		never := make(chan struct{})
		defer close(never)
		s.deploy(1, 1, func(p *process) error {
			runs.Add(1)
			go func() { _ = s.step(p, "charge", 0) }()
			<-never
			return nil
		})
		time.Sleep(2 * time.Minute)
		s.signal("other")
		s.wantEffects(5*time.Minute, "charge")
		s.wantWaiting("goroutine")
		if n := runs.Load(); n != 1 {
			s.Errorf("the code has run %d times", n)
		}

		s.deploy(1, 1, right)
		s.wantEnded(2*time.Minute, "charge, ship")
	})
}
