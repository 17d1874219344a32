package processes

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
)

// This file has large values in a store that is slow, or fails.

// TestFreshResultKeepsOrder ends a wait with a large result, whose read fails until a later result exists.
func TestFreshResultKeepsOrder(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		var hasReleased, hasResult atomic.Bool
		l := startLibrary(t, func(p *process, _ *blob) error {
			order := orderOfEnds(p, "both", func(p *process) error {
				cajun.Wait(p, "large", day, func(o *order) (*blob, bool) { yes, _ := approved(o); return content(1, mib), yes })
				hasResult.Store(true)
				return nil
			}, func(p *process) error {
				return p.Step("slow", func(context.Context, string) error {
					harness.Until(t, time.Minute, "the release", hasReleased.Load)
					return nil
				})
			})
			if order != "[0 1]" {
				return cajun.Final(errors.New("the later result has come first"))
			}
			return nil
		}, cajun.WithProcessReplay(false))
		l.Must(index.Send(t.Context(), l.pid, content(0, 1)))
		began := time.Now()
		harness.Until(t, time.Minute, "both steps have begun", func() bool { return time.Since(began) > time.Second })
		l.store.failingReads.Store(9)
		l.call(release, true)
		l.call(release, false) // a late turn stores the result before it, unless the wait was quicker, which then reads nothing
		harness.Until(t, time.Minute, "the first read", func() bool { return l.store.reads.Load() > 0 || hasResult.Load() })
		hasReleased.Store(true)
		l.wantEnds(1)
	})
}

// TestOwnResultIsNotRead has the steps whose results the run makes itself.
func TestOwnResultIsNotRead(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		want := content(1, mib)
		l := startLibrary(t, func(p *process, _ *blob) error {
			turned, err := cajun.Turn(p, "turn", func(context.Context, *order) (*blob, error) { return want, nil })
			seen, _ := cajun.Wait(p, "wait", day, func(*order) (*blob, bool) { return want, true })
			return errors.Join(err, same(turned, want), same(seen, want), fetch(p, "step", want))
		}, cajun.WithProcessReplay(false))
		l.Must(index.Send(t.Context(), l.pid, content(0, 1)))
		l.wantEnds(1)
		if l.store.reads.Load() > 0 {
			t.Errorf("%d reads", l.store.reads.Load())
		}
	})
}

// TestFailedValueOfShortChange cannot store the result of a wait at first. The next call must not take the change back meanwhile.
func TestFailedValueOfShortChange(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	harness.FakeTime(t, func(t *testing.T) {
		want := content(1, mib)
		l := startLibrary(t, func(p *process, _ *blob) error {
			got, _ := cajun.Wait(p, "yes", day, func(o *order) (*blob, bool) { yes, _ := approved(o); return want, yes })
			return same(got, want)
		}, cajun.WithProcessReplay(false))
		l.Must(index.Send(t.Context(), l.pid, content(0, 1)))
		sleeps(t, l.World, l.pid)
		l.store.failingWrites.Store(6)
		l.call(release, true)
		l.call(release, false)
		l.wantEnds(1)
		if l.store.failingWrites.Load() > 0 {
			t.Error("the store has not failed")
		}
	})
}

// TestSearchBehindReads has a change that the next call takes back, while the search for the condition needs long for its reads.
func TestSearchBehindReads(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	change := func(l *library) {
		l.call(release, true)
		l.call(release, false)
	}
	for name, disturb := range map[string]func(*library){
		"slow": func(l *library) {
			l.store.readTime.Store(int64(time.Second))
			l.store.reads.Store(0)
			l.call(release, true)
			if l.store.reads.Load() < 5 {
				l.Errorf("the search has ended after %d reads", l.store.reads.Load())
			}
			l.call(release, false)
		},
		"failing": func(l *library) {
			l.store.failingReads.Store(25)
			change(l)
		},
		"transaction": func(l *library) {
			l.store.failingReads.Store(25)
			harness.Until(l.TB, time.Minute, "the transaction", func() bool {
				return cajun.Atomically(l.Context(), l.Client(), func(ctx context.Context) error {
					if _, err := release.Call(ctx, l.pid, wrapperspb.Bool(true)); err != nil {
						return err
					}
					_, err := release.Call(ctx, l.pid, wrapperspb.Bool(false))
					return err
				}) == nil
			})
		},
	} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				l := startLibrary(t, func(p *process, _ *blob) (err error) {
					for i := range 5 {
						err = errors.Join(err, fetch(p, fmt.Sprint(i), content(i, 120_000)))
					}
					cajun.Wait(p, "yes", day, func(o *order) (bool, bool) { yes, _ := approved(o); return true, yes })
					return err
				}, cajun.WithProcessReplay(false))
				l.Must(index.Send(t.Context(), l.pid, content(0, 1)))
				sleeps(t, l.World, l.pid)
				l.Crash(0)
				disturb(l)
				l.wantEnds(1)
			})
		})
	}
}
