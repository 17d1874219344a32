package processes

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
)

// laggingStore delivers changes late, so the clock of its node is behind.
type laggingStore struct {
	metadata.Store
	lag time.Duration
}

func (s laggingStore) Watch(ctx context.Context, prefix string, after int64) <-chan metadata.Batch {
	batches := s.Store.Watch(ctx, prefix, after)
	late := make(chan metadata.Batch)
	go func() {
		defer close(late)
		for b := range batches {
			sleep.For(ctx, s.lag)
			select {
			case late <- b:
			case <-ctx.Done():
			}
		}
	}()
	return late
}

// A wait begins on a node whose time is behind, and ends on another one.
func TestLagShortensNoWait(t *testing.T) {
	const lag, pause = time.Second, time.Minute
	note := func(p *process, name string) time.Time {
		at, _ := cajun.Step(p, name, func(context.Context, string) (time.Time, error) { return time.Now(), nil })
		return at
	}
	for name, wait := range map[string]func(*process){
		"Sleep": func(p *process) { p.Sleep("pause", pause) },
		"Wait":  func(p *process) { _, _ = cajun.Wait(p, "pause", pause, approved) },
		"RetryIn": func(p *process) {
			_ = p.Step("pause", func(ctx context.Context, _ string) error {
				if cajun.AttemptFrom(ctx).Number == 1 {
					return cajun.RetryIn(errBusy, pause)
				}
				return nil
			})
		},
		"timer": nil,
	} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				store := memmeta.New()
				t.Cleanup(func() { store.Close() })
				var ended atomic.Pointer[time.Time]
				c := harness.Start(t, 1, cajun.WithMetadata(store), host(func(p *process, _ *wrappedInt) error {
					if wait != nil {
						wait(p)
					}
					ended.Store(new(note(p, "end")))
					return nil
				}))
				time.Sleep(5 * time.Second)
				behind := c.Add(cajun.WithMetadata(laggingStore{store, lag}))
				time.Sleep(time.Minute)
				pid := cajun.NewPid(c.Client(), orders, "0")
				for i := 1; stateOf(t, pid) != nil && c.Owner(pid) != behind; i++ {
					if i == 100 {
						t.Fatal("the node has no actor")
					}
					pid = cajun.NewPid(c.Client(), orders, fmt.Sprint(i))
				}

				began := time.Now()
				if wait != nil {
					begin(t, pid, 1)
				} else {
					c.Must(cajun.Schedule(t.Context(), orderPid{pid}.Fulfil, number(1), cajun.Timer{Name: "pause", After: pause}))
				}
				time.Sleep(time.Second)
				c.Must(c.Node(behind).Drain(t.Context()))
				time.Sleep(pause)
				harness.Until(t, time.Minute, "the end", func() bool { return ended.Load() != nil })
				if waited := ended.Load().Sub(began); waited < pause || waited > pause+lag/2 {
					t.Errorf("the wait has lasted %v, want %v", waited, pause)
				}
			})
		})
	}
}
