package randomprocess

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	"github.com/cajun-go/cajun/internal/sleep"
)

// Client is what a program outside of the actors does with processes. The contexts may have idempotency keys.
type Client interface {
	// Call starts a process, and returns its reply if it has one.
	Call(ctx context.Context, g *Program) (int64, error)
	Cancel(ctx context.Context, line Line) error
}

// Play starts a process, waits for its reply, and may cancel it. It repeats each call that fails, until ctx ends.
func (l *Ledger) Play(ctx context.Context, r *rand.Rand, c Client, g *Program) {
	keyed := func() context.Context { return cajun.WithIdempotencyKey(ctx, fmt.Sprint("program ", g.ID)) }
	var calls sync.WaitGroup
	defer calls.Wait()
	for range faults.Pick(r, 1, 1, 2) {
		pause := faults.UpTo(r, 5*l.Unit)
		calls.Go(func() {
			for time.Sleep(pause); !l.call(keyed(), c, g) && sleep.For(ctx, time.Second); {
			}
		})
	}
	if !g.isDoomed && r.IntN(3) > 0 {
		return
	}
	byKey := g.Method == Tree && r.IntN(4) > 0
	for pause := faults.UpTo(r, 10*l.Unit, 60*l.Unit, 300*l.Unit); sleep.For(ctx, pause); pause = time.Second {
		if byKey {
			_ = l.Cancel(g.Line, g, func() error { return c.Cancel(keyed(), g.Line) }) // the ledger has the error
		} else {
			_ = l.Cancel(g.Line, nil, func() error { return c.Cancel(ctx, g.Line) })
		}
		var isOver bool
		l.locked(func() { isOver = !g.isDoomed || !g.stopped.IsZero() || len(g.answers) > 0 })
		if isOver {
			return
		}
	}
}

// call reports whether the actor has answered.
func (l *Ledger) call(ctx context.Context, c Client, g *Program) bool {
	reply, err := c.Call(ctx, g)
	switch {
	case err != nil && (g.Method == Saga || cajun.OutcomeOf(err) != guarantee.Answered):
		l.note("the call of program %d fails: %v", g.ID, err)
		return false
	case g.Method == Saga:
		l.locked(func() { g.isStarted = true })
	default:
		l.noteAnswer(g, reply, err)
	}
	return true
}

// AwaitEnds waits until the actors of a kind have no process of these programs any more, or ctx ends. It returns what is left.
func (l *Ledger) AwaitEnds(ctx context.Context, client *cajun.Node, kind string) (left string) {
	// A message between two actors is no process, so they must have none for some time.
	for calm, events := 0, 0; calm < 2 && sleep.For(ctx, 3*time.Second); calm++ {
		var keys []string
		l.locked(func() {
			for _, g := range l.programs {
				if g.runs > 0 || g.parent == nil {
					keys = append(keys, g.Key)
				}
			}
			if events != l.events {
				calm = 0
				events = l.events
			}
		})
		slices.Sort(keys)
		left = findOpen(context.WithoutCancel(ctx), client, kind, slices.Compact(keys))
		if left != "" {
			calm = -1
		}
	}
	return left
}

func findOpen(ctx context.Context, client *cajun.Node, kind string, keys []string) (left string) {
	for _, key := range keys {
		r, err := extend.Engine(client).Admin().GetActor(ctx, &adminv1.GetActorRequest{Kind: kind, Key: key})
		if err != nil && connect.CodeOf(err) != connect.CodeNotFound {
			left += fmt.Sprintln(key, err)
		}
		for _, p := range r.GetProcesses() {
			if p.GetEnded() == nil {
				left += fmt.Sprintln(key, p)
			}
		}
	}
	return left
}
