package clustertime_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/cluster/clustertime"
)

// askAmong returns a question that takes delay on each way. Other nodes than these do not answer.
func askAmong(delay time.Duration, nodes ...*node) clustertime.Ask {
	return func(_ context.Context, session string) (clustertime.Answer, error) {
		for _, n := range nodes {
			if n.session.ID() == session {
				wait(delay)
				defer wait(delay)
				return clustertime.Answer{Now: n.Now(), Latest: n.Latest()}, nil
			}
		}
		return clustertime.Answer{}, errors.New("no answer")
	}
}

func expectBound(t *testing.T, when string, n *node, want time.Duration) {
	t.Helper()
	if got := time.Duration(n.Latest() - n.Now()); got != want {
		t.Errorf("%s: the bound is %v, want %v", when, got, want)
	}
}

// A node that joins is behind until the next record.
func TestBoundCoversLag(t *testing.T) {
	inBubble(t, func(t *testing.T, c *cluster) {
		const lag, delay = 200 * time.Millisecond, time.Millisecond
		first := c.join(0)
		wait(lag)
		second := c.join(0)
		second.BoundLag(t.Context(), askAmong(delay, first))
		expectBound(t, "after an answer", second, lag+delay)
		second.BoundLag(t.Context(), askAmong(delay))
		expectBound(t, "without an answer", second, lag+delay)

		wait(2 * time.Second)
		expectBound(t, "after the next record", second, delay)
		if second.In(0) != second.Now() || second.In(time.Hour) != second.Latest()+int64(time.Hour) {
			t.Error("only a wait counts from Latest")
		}
	})
}

// The third node learns from the oldest one that the second one is ahead. The delays of earlier rounds do not stay.
func TestBoundCoversAllNodes(t *testing.T) {
	inBubble(t, func(t *testing.T, c *cluster) {
		const ahead, delay = time.Second, time.Millisecond
		nodes := []*node{c.join(0), c.join(0), c.join(0)}
		wait(2 * time.Second)
		answers := askAmong(delay, nodes...)
		ask := func(ctx context.Context, session string) (clustertime.Answer, error) {
			a, err := answers(ctx, session)
			if session == nodes[1].session.ID() {
				a.Now += int64(ahead)
			}
			return a, err
		}
		for range 5 {
			nodes[0].BoundLag(t.Context(), ask)
			nodes[2].BoundLag(t.Context(), ask)
		}
		expectBound(t, "the oldest node", nodes[0], ahead+delay)
		expectBound(t, "the third node", nodes[2], ahead+2*delay)

		before := nodes[0].Latest()
		nodes[0].BoundLag(t.Context(), answers)
		if nodes[0].Latest() < before {
			t.Error("Latest has gone back")
		}
		wait(ahead)
		expectBound(t, "after the lead has ended", nodes[0], delay)
	})
}

// An answer that comes after a suspension would make all waits that much longer.
func TestBoundIgnoresSuspension(t *testing.T) {
	inBubble(t, func(t *testing.T, c *cluster) {
		first, second := c.join(0), c.join(0)
		wait(2 * time.Second)
		second.BoundLag(t.Context(), func(context.Context, string) (clustertime.Answer, error) {
			wait(time.Hour)
			return clustertime.Answer{Now: first.Now(), Latest: first.Latest()}, nil
		})
		expectBound(t, "after a late answer", second, 0)
	})
}
