package processes

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// This file has large requests and replies.

func TestLargeRequests(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	want := content(0, 4*mib-5)
	for name, send := range map[string]func(*library) error{
		"one-way": func(l *library) error { return index.Send(l.Context(), l.pid, want) },
		"queue":   func(l *library) error { return translate.Send(l.Context(), l.pid, want) },
		"reply":   func(l *library) error { _, err := measure.Call(l.Context(), l.pid, want); return err },
	} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				l := startLibrary(t, func(p *process, r *blob) error {
					err := fetch(p, "small", content(0, 1))
					awaitRelease(p)
					return errors.Join(err, same(r, want))
				})
				l.store.failingReads.Store(2)
				sent := make(chan error, 1)
				go func() { sent <- send(l) }()
				sleeps(t, l.World, l.pid)
				l.wantApart(2 << 10)
				l.wantShown(4*mib, 3)
				l.Crash(0)
				l.call(release, true)
				l.Must(<-sent)
				l.wantEnds(1)
				if l.store.pieces.Load() != 32 {
					t.Errorf("%d pieces were written", l.store.pieces.Load())
				}
			})
		})
	}
}

// TestLargeRequestsInBacklog has elements that are not in memory. They keep their values and their order through a crash.
func TestLargeRequestsInBacklog(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	harness.FakeTime(t, func(t *testing.T) {
		request := func(i int) *blob { return content(i, 1+i%2*120_000) }
		var next atomic.Int64
		l := startLibrary(t, func(p *process, r *blob) error {
			awaitRelease(p)
			return p.Step("check", func(context.Context, string) error { return same(r, request(int(next.Add(1)-1))) })
		})
		for i := range 90 {
			l.Must(translate.Send(t.Context(), l.pid, request(i)))
		}
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if err := translate.Send(ctx, l.pid, request(1)); err == nil || l.store.pieces.Load() != 45 {
			t.Errorf("the full queue has %d pieces: %v", l.store.pieces.Load(), err)
		}
		if pieces := int(l.store.pieces.Load()); l.store.memory.CollectionRows() == pieces {
			t.Fatal("the queue has no backlog")
		}
		l.Crash(0)
		l.call(release, true)
		l.wantEnds(90)
	})
}

// TestContinueWithLargeRequest also checks that the values of earlier rounds leave the store.
func TestContinueWithLargeRequest(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		l := startLibrary(t, func(p *process, r *blob) error {
			round := int(r.GetValue()[0])
			if err := errors.Join(same(r, content(round, mib)), fetch(p, "large", content(9, mib))); err != nil {
				return err
			}
			if round < 3 {
				return p.Continue(content(round+1, mib))
			}
			awaitRelease(p)
			return nil
		}, mode)
		l.Must(index.Send(t.Context(), l.pid, content(0, mib)))
		sleeps(t, l.World, l.pid)
		harness.Until(t, time.Minute, "only the values of the last round", func() bool { return l.store.memory.CollectionRows() == 18 })
		l.wantApart(2 << 10)
		l.call(release, true)
		l.wantEnds(1)
	})
}

// TestLargeReply lets a caller get the reply again after a crash, for as long as its key is stored.
func TestLargeReply(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	harness.FakeTime(t, func(t *testing.T) {
		l := startLibrary(t, func(p *process, _ *blob) error { return setEnd(p, true) })
		request := content(4, 1)
		ask := func() {
			t.Helper()
			l.store.failingReads.Store(2)
			got, err := measure.Call(cajun.WithIdempotencyKey(t.Context(), "k"), l.pid, request)
			l.Must(errors.Join(err, same(got, replyTo(request))))
			if len(l.ends) != 1 {
				t.Errorf("%d processes have run", len(l.ends))
			}
		}
		ask()
		l.wantApart(2 << 10)
		l.Crash(0)
		ask()
		l.Advance(23 * time.Hour)
		ask()
		l.Crash(0)
		l.Advance(4 * time.Hour)
		l.wantEnds(1)
		if _, err := measure.Call(t.Context(), l.pid, content(5, 1)); err == nil || !strings.Contains(l.letter().Reason, "at most 4190208") {
			t.Errorf("a reply of 5 MiB: %v", err)
		}
	})
}

// TestLargeAwait has a child with a large request and a large reply, in another actor and in that of its parent.
func TestLargeAwait(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	thorough.Slow(t, "it takes a second or more")
	for _, key := range []string{"a", "b"} {
		t.Run(key, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				request := content(4, 4*mib-5)
				l := startLibrary(t, func(p *process, r *blob) error {
					if len(r.GetValue()) > 1 {
						return same(r, request)
					}
					child := documentPid{cajun.NewPid(p, documents, key)}
					if _, err := cajun.Await(p, "too large", child.Measure, content(0, 4*mib)); err == nil || !strings.Contains(err.Error(), "at most 4194304") {
						return cajun.Final(fmt.Errorf("a request above the limit: %w", err))
					}
					got, err := cajun.Await(p, "child", child.Measure, request)
					awaitRelease(p)
					return errors.Join(err, same(got, replyTo(request)))
				}, mode)
				l.store.failingReads.Store(2)
				l.Must(index.Send(t.Context(), l.pid, content(0, 1)))
				harness.Until(t, time.Minute, "only the reply of the parent", func() bool {
					return l.store.pieces.Load() >= 96 && l.store.memory.CollectionRows() == 32
				})
				sleeps(t, l.World, l.pid)
				l.wantApart(4 << 10)
				l.Crash(0)
				l.call(release, true)
				l.wantEnds(2)
			})
		})
	}
}
