package recipes

import (
	"testing"

	"connectrpc.com/connect/v2"
	"golang.org/x/sync/errgroup"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

// inCluster runs a test with three nodes in fake time. Each handler runs twice, with an undo between.
func inCluster(t *testing.T, host cajun.Option, test func(t *testing.T, c *cajuntest.Cluster)) {
	t.Helper()
	bubble.Test(t, func(t *testing.T) { test(t, cajuntest.Start(t, 3, host, cajuntest.WithUndo())) })
}

// crash kills the node of an actor, if it has one now, and starts a new node.
func crash(c *cajuntest.Cluster, actor cajun.Target) {
	if node := c.Owner(actor); node >= 0 {
		c.Kill(node)
		c.Restart(node)
	}
}

// withCrashes calls f for each number below n, eight at a time. Meanwhile it kills the node of the actor three times.
func withCrashes(t *testing.T, c *cajuntest.Cluster, actor cajun.Target, n int, f func(i int) error) {
	t.Helper()
	var calls errgroup.Group
	calls.SetLimit(8)
	for i := range n {
		calls.Go(func() error { return f(i) })
		if i > 0 && i%(n/4) == 0 {
			crash(c, actor)
		}
	}
	check(t, calls.Wait())
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// must returns the reply of a call that has to succeed: must(pid.Get(ctx, req))(t).
func must[T any](reply T, err error) func(*testing.T) T {
	return func(t *testing.T) T {
		t.Helper()
		check(t, err)
		return reply
	}
}

func errorOf[T any](_ T, err error) error { return err }

func wantCode(t *testing.T, what string, err error, want connect.Code) {
	t.Helper()
	if err == nil || connect.CodeOf(err) != want {
		t.Errorf("%s: the error is %v, and not %v", what, err, want)
	}
}

func wantEqual[T comparable](t *testing.T, what string, got, want T) {
	t.Helper()
	if got != want {
		t.Errorf("%s: %v, and not %v", what, got, want)
	}
}

func wantNoDeadLetters(t *testing.T, c *cajuntest.Cluster, kind string) {
	t.Helper()
	for letter, err := range c.Client().DeadLetters(t.Context(), kind) {
		t.Errorf("there is a dead letter: %s %v", letter.Reason, err)
	}
}
