package processes

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// This file has large results of steps, and the limits of all large values.

// TestLargeResults has each sort of step. A search for the condition reads the result before it, and so does the run after a crash.
func TestLargeResults(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	want := content(1, 4*mib-5)
	for name, step := range map[string]func(*process) (*blob, error){
		"step": func(p *process) (*blob, error) {
			return cajun.Step(p, "large", func(context.Context, string) (*blob, error) { return want, nil })
		},
		"turn": func(p *process) (*blob, error) {
			return cajun.Turn(p, "large", func(_ context.Context, o *order) (*blob, error) {
				return want, o.set("x", strings.Repeat("x", 700_000))
			})
		},
		"wait": func(p *process) (*blob, error) {
			got, _ := cajun.Wait(p, "large", day, func(*order) (*blob, bool) { return want, true })
			return got, nil
		},
	} {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				l := startLibrary(t, func(p *process, _ *blob) error {
					got, err := step(p)
					if err != nil {
						return err
					}
					cajun.Wait(p, "yes", day, func(o *order) (bool, bool) { yes, _ := approved(o); return true, yes })
					return same(got, want)
				}, mode)
				l.Must(index.Send(t.Context(), l.pid, content(0, 1)))
				sleeps(t, l.World, l.pid)
				l.wantApart(710_000)
				l.wantShown(proto.Size(content(0, 1)), 4*mib)
				l.Crash(0)
				l.store.failingReads.Store(3)
				l.call(release, true)
				l.call(release, false)
				l.wantEnds(1)
			})
		})
	}
}

// wantShown checks the sizes of the request and of the first result in the timeline.
func (l *library) wantShown(request, result int) {
	l.Helper()
	admin := extend.Engine(l.Client()).Admin()
	a, err := admin.GetActor(l.Context(), &adminv1.GetActorRequest{Kind: documents.Name, Key: "a"})
	l.Must(err)
	r, err := extend.Engine(l.Client()).Processes().GetProcess(l.Context(), &adminv1.GetProcessRequest{Kind: documents.Name, Key: "a", Number: a.GetProcesses()[0].GetNumber()})
	l.Must(err)
	if int(r.GetRequest().GetSize()) != request || int(r.GetProcess().GetSteps()[0].GetResult().GetSize()) != result ||
		r.GetRequest().GetIsCut() != (request > mib) || r.GetProcess().GetSteps()[0].GetResult().GetIsCut() != (result > mib) {
		l.Errorf("the timeline is %v", r)
	}
}

// TestLargeResultOfShortChange ends a wait with a change that the next call takes back.
func TestLargeResultOfShortChange(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		want := content(1, 2*mib)
		l := startLibrary(t, func(p *process, _ *blob) error {
			got, _ := cajun.Wait(p, "yes", day, func(o *order) (*blob, bool) { yes, _ := approved(o); return want, yes })
			p.Sleep("pause", 10*time.Second)
			return same(got, want)
		}, mode)
		l.Must(index.Send(t.Context(), l.pid, content(0, 1)))
		sleeps(t, l.World, l.pid)
		l.call(release, true)
		l.call(release, false)
		l.wantApart(1 << 10)
		l.wantEnds(1)
	})
}

// TestLargeResultBesideCall has a turn whose transaction has begun, so its result has to fit into that commit.
func TestLargeResultBesideCall(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		l := startLibrary(t, func(p *process, r *blob) error {
			want := content(1, len(r.GetValue())*100_000)
			got, err := cajun.Turn(p, "large", func(ctx context.Context, o *order) (*blob, error) {
				_, err := release.Call(ctx, cajun.NewPid(o.self, documents, "b"), wrapperspb.Bool(true))
				return want, err
			})
			return errors.Join(err, same(got, want))
		})
		l.Must(index.Send(t.Context(), l.pid, content(0, 7)))
		l.wantEnds(1)
		l.Must(index.Send(t.Context(), l.pid, content(0, 8)))
		if letter := l.letter(); letter.Attempts != 1 || !strings.Contains(letter.Reason, "786432 bytes") {
			t.Errorf("%d attempts: %s", letter.Attempts, letter.Reason)
		}
	})
}

// TestManyResults has more results than an actor can have in memory. The small ones stay in their rows until the actor is crowded.
func TestManyResults(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	harness.FakeTime(t, func(t *testing.T) {
		const lastInRow = 160
		var early atomic.Int64
		var l *library
		l = startLibrary(t, func(p *process, _ *blob) error {
			err := fetch(p, "first", content(0, mib))
			var before int64
			for i := 1; i < 500 && err == nil; i++ {
				size := 100_000
				if i >= 334 {
					size = 2000
				}
				err = fetch(p, fmt.Sprint(i), content(i, size))
				switch i - 1 { // the result that is stored by now
				case 0:
					before = l.store.pieces.Load()
				case lastInRow:
					early.CompareAndSwap(0, 1+l.store.pieces.Load()-before)
				}
			}
			got, _ := cajun.Wait(p, "yes", day, func(o *order) (*blob, bool) { yes, _ := approved(o); return content(0, 3000), yes })
			return errors.Join(err, same(got, content(0, 3000)))
		}, cajun.WithProcessReplay(false))
		l.Must(index.Send(t.Context(), l.pid, content(0, 1)))
		sleeps(t, l.World, l.pid)
		l.wantApart(17 * mib)
		if early.Load() != 1 {
			t.Error("small results were stored apart")
		}
		l.call(release, true)
		l.call(release, false)
		l.wantEnds(1)
	})
}

// TestSlowReadKeepsOrder lets the read of the first result fail for long, while the second one is at hand.
func TestSlowReadKeepsOrder(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		l := startLibrary(t, func(p *process, _ *blob) error {
			order := orderOfEnds(p, "both", func(p *process) error { return fetch(p, "large", content(1, mib)) }, pausing("pause", time.Second))
			p.Sleep("later", 20*time.Second)
			if order != "[0 1]" {
				return cajun.Final(errors.New("the results have changed their order"))
			}
			return nil
		}, cajun.WithProcessReplay(false))
		l.Must(index.Send(t.Context(), l.pid, content(0, 1)))
		began := time.Now()
		harness.Until(t, time.Minute, "the end of the first run", func() bool { return time.Since(began) > 10*time.Second })
		l.store.failingReads.Store(10)
		l.Crash(0) // so the next run replays
		l.wantEnds(1)
		if l.store.failingReads.Load() > 0 {
			t.Error("the reads have not failed")
		}
	})
}

// TestSlowReadIsNoWait lets the code read for long, while another branch waits. The run must not end as if it were idle.
func TestSlowReadIsNoWait(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	harness.FakeTime(t, func(t *testing.T) {
		var hasGoneOn atomic.Bool
		var runs atomic.Int64
		l := startLibrary(t, func(p *process, _ *blob) error {
			runs.Add(1)
			return cajun.All(p, "both", 0, func(p *process) error { awaitRelease(p); return nil }, func(p *process) error {
				err := fetch(p, "large", content(1, mib))
				p.Sleep("pause", 10*time.Second)
				return errors.Join(err, p.Step("next", func(context.Context, string) error { hasGoneOn.Store(true); return nil }))
			})
		}, cajun.WithProcessReplay(false))
		l.Must(index.Send(t.Context(), l.pid, content(0, 1)))
		sleeps(t, l.World, l.pid)
		l.store.failingReads.Store(10)
		runs.Store(0)
		l.Crash(0) // so the next run replays
		harness.Until(t, time.Minute, "the step after the pause", hasGoneOn.Load)
		if runs.Load() != 1 || l.store.failingReads.Load() > 0 {
			t.Errorf("%d runs, and %d reads have not failed", runs.Load(), l.store.failingReads.Load())
		}
		l.call(release, true)
		l.wantEnds(1)
	})
}

// TestKillWithinValue kills the node when the store has the first pieces of a value.
func TestKillWithinValue(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	for name, size := range map[string]struct{ request, result int }{"result": {1, 3 * mib}, "request": {3 * mib, 1}} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				l := startLibrary(t, func(p *process, r *blob) error {
					err := fetch(p, "large", content(2, size.result))
					awaitRelease(p)
					return errors.Join(err, same(r, content(1, size.request)))
				})
				l.store.isCut.Store(true)
				ctx, giveUp := context.WithCancel(t.Context())
				sent := make(chan error)
				go func() { sent <- index.Send(ctx, l.pid, content(1, size.request)) }()
				harness.Until(t, time.Minute, "a part of the value", func() bool { return l.store.cut.Load() > 0 })
				giveUp()
				err := <-sent
				l.Kill(0)
				l.store.isCut.Store(false)
				l.Restart(0)
				if err != nil {
					l.wantEnds(0) // although nobody calls the actor
					l.Must(index.Send(t.Context(), l.pid, content(1, size.request)))
				}
				sleeps(t, l.World, l.pid)
				harness.Until(t, time.Minute, "only the whole value", func() bool { return l.store.memory.CollectionRows() == 25 })
				l.call(release, true)
				l.wantEnds(1)
			})
		})
	}
}

// TestValuesOfDeadLetters has so many that the first ones are in the archive. Some go on, some are discarded, and the others are deleted.
func TestValuesOfDeadLetters(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		const n, size = journal.ResidentDeadProcesses + 4, 120_000
		var isMended atomic.Bool
		var fetched atomic.Int64
		l := startLibrary(t, func(p *process, r *blob) error {
			got, _ := cajun.Step(p, "large", func(context.Context, string) (*blob, error) { fetched.Add(1); return r, nil })
			return p.Step("check", func(context.Context, string) error {
				if !isMended.Load() {
					return cajun.Final(errors.New("declined"))
				}
				return same(got, r)
			})
		}, cajun.WithProcessReplay(false))
		for i := range n {
			l.Must(index.Send(t.Context(), l.pid, content(i, size)))
		}
		harness.Until(t, time.Minute, "all dead letters", func() bool { return len(l.letters()) == n })
		l.Crash(0)
		l.call(release, true)
		letters := l.letters()
		request := new(blob)
		l.Must(proto.Unmarshal(letters[0].Request, request))
		l.Must(same(request, content(0, size)))
		isMended.Store(true)
		for _, i := range []int{0, n - 1} {
			l.Must(l.Client().Resend(t.Context(), letters[i]))
		}
		for _, i := range []int{1, n - 2} {
			l.Must(l.Client().Discard(t.Context(), letters[i]))
		}
		harness.Until(t, time.Minute, "the values of the others", func() bool { return len(l.ends) == 2 && l.store.memory.CollectionRows() == 2*(n-4) })
		if fetched.Load() != n {
			t.Errorf("%d steps have run", fetched.Load())
		}
		l.call(shred, true)
		l.wantEnds(2)
	})
}

// TestValueLimits exceeds each limit. The error names it at once, and nothing is stored apart.
func TestValueLimits(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	for name, f := range map[string]func(*process) error{
		"result":   func(p *process) error { return fetch(p, "x", content(0, 4*mib)) },
		"Continue": func(p *process) error { return p.Continue(content(0, 4*mib)) },
	} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				l := startLibrary(t, func(p *process, _ *blob) error { return f(p) }, cajun.WithProcessReplay(false))
				l.Must(index.Send(t.Context(), l.pid, content(0, 1)))
				if letter := l.letter(); letter.Attempts != 1 || !strings.Contains(letter.Reason, "at most 4194304") {
					t.Errorf("%d attempts: %s", letter.Attempts, letter.Reason)
				}
				err := note.Send(t.Context(), l.pid, content(0, mib)) // it is no process
				if err == nil || !strings.Contains(err.Error(), "at most 114688") || l.store.pieces.Load() > 0 {
					t.Errorf("%d pieces: %v", l.store.pieces.Load(), err)
				}
			})
		})
	}
}
