//go:build slow

package etcd

import (
	"context"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	greeterv1 "github.com/cajun-go/cajun/examples/gen/greeter/v1"
	"github.com/cajun-go/cajun/examples/gen/greeter/v1/greeterv1cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

type greeter struct {
	greeterv1cajun.UnimplementedGreeter
	state *greeterv1.GreeterState
}

func (g *greeter) Greet(context.Context, *greeterv1.GreetRequest) (*greeterv1.GreetResponse, error) {
	g.state.ExactlyOnce++
	return &greeterv1.GreetResponse{Greetings: g.state.ExactlyOnce}, nil
}

func hostGreeter() cajun.Option {
	return greeterv1cajun.HostGreeter(func(_ *cajun.Self, state *greeterv1.GreeterState) (*greeter, error) {
		return &greeter{state: state}, nil
	})
}

func startNode(t *testing.T, c *cluster, name string) *cajun.Node {
	t.Helper()
	node, err := cajun.Start(t.Context(), cajunetcd.With(c.config()), cajun.WithName(name),
		cajun.WithLogger(slog.New(slog.NewTextHandler(t.Output(), &slog.HandlerOptions{Level: slog.LevelWarn}))),
		hostGreeter())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { node.Close() })
	return node
}

const (
	actors = 24
	pause  = 20 * time.Millisecond
	// outage is the duration of a fault.
	outage = 12 * time.Second
	// maxGap is the maximum time without an answer from an actor. On an idle machine the longest
	// gaps are 2 s. Without the client's protection the gaps are as long as the fault.
	maxGap = 8 * time.Second
)

// load calls actors continuously, and measures the time without an answer for each actor.
type load struct {
	calls   atomic.Int64
	running sync.WaitGroup

	mu   sync.Mutex
	last [actors]time.Time // the latest answers
	gap  time.Duration     // the longest gap that has ended since measure
}

// start starts the calls, and returns after every actor has answered once.
func (l *load) start(ctx context.Context, node *cajun.Node) {
	var ready sync.WaitGroup
	ready.Add(actors)
	for i := range actors {
		pid := greeterv1cajun.NewGreeterPid(node, fmt.Sprint("greeter-", i))
		first := sync.OnceFunc(ready.Done)
		l.running.Go(func() {
			defer first()
			for ctx.Err() == nil {
				if _, err := pid.Greet(cajun.WithLevel(ctx, guarantee.ExactlyOnce), &greeterv1.GreetRequest{}); err == nil {
					l.answered(i)
					first()
				}
				select {
				case <-time.After(pause):
				case <-ctx.Done():
				}
			}
		})
	}
	ready.Wait()
	l.measure()
}

func (l *load) answered(i int) {
	l.calls.Add(1)
	l.mu.Lock()
	defer l.mu.Unlock()
	now := time.Now()
	l.gap = max(l.gap, now.Sub(l.last[i]))
	l.last[i] = now
}

// measure returns the longest gap since the last call of measure, including gaps that have not
// ended.
func (l *load) measure() time.Duration {
	l.mu.Lock()
	defer l.mu.Unlock()
	longest := l.gap
	now := time.Now()
	for i, last := range l.last {
		longest = max(longest, now.Sub(last))
		l.last[i] = now
	}
	l.gap = 0
	return longest
}

// TestOneBadMember checks that every actor answers while one of three etcd members has a fault.
func TestOneBadMember(t *testing.T) {
	t.Parallel()
	thorough.Only(t, "each fault takes 16 seconds")
	for _, c := range []struct {
		name             string
		byDefault, leads bool
		clients, peers   fault
	}{
		{"follower cut off from the others", true, false, none, silent},
		{"leader killed", true, true, gone, gone},
		{"leader cut off from the others", false, true, none, silent},
		{"leader stopped", false, true, silent, silent},
		{"follower stopped", false, false, silent, silent},
	} {
		if !c.byDefault && thorough.Rounds(1, 1) == 1 {
			continue
		}
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			etcd := startEtcd(t)
			node := startNode(t, etcd, "one")
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			var l load
			l.start(ctx, node)
			<-time.After(2 * time.Second)
			bad := etcd.pick(c.leads)
			before := l.measure()
			etcd.setFault(bad, c.clients, c.peers)
			<-time.After(outage)
			etcd.setFault(bad, none, none)
			<-time.After(2 * time.Second)
			longest := l.measure()
			cancel()
			l.running.Wait()
			t.Logf("longest gap %v, before the fault %v, %d calls",
				longest.Round(10*time.Millisecond), before.Round(10*time.Millisecond), l.calls.Load())
			if longest > maxGap+2*before {
				t.Errorf("an actor was without an answer for %v, want %v at most", longest, maxGap+2*before)
			}
			if err := node.Ready(); err != nil {
				t.Errorf("after the fault the node is not ready: %v", err)
			}
		})
	}
}
