package engine_test

import (
	"context"
	"fmt"
	"runtime"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// crowd holds 21 actors on one node, and a client that calls them. Their turns are fast, so they share one worker.
type crowd struct {
	*probes
	from *cajun.Node
}

// shared runs a test with fake time and a crowd.
func shared(t *testing.T, f func(t *testing.T, c *crowd), opts ...cajun.Option) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 1, opts...)
		c := &crowd{w, w.Client()}
		for i := range 21 {
			prove(t, c.actor(i))
		}
		synctest.Wait() // a call that meets the arrival of its shard's record is retried after a pause
		f(t, c)
	})
}

func (c *crowd) actor(i int) probev1cajun.EchoPid {
	return probev1cajun.NewEchoPid(c.from, fmt.Sprint("actor-", i))
}

// tell calls an actor and returns the time that the call took.
func (c *crowd) tell(i int, text string) <-chan answer[time.Duration] {
	return async(func() (time.Duration, error) { return timed(c.TB, c.actor(i), time.Minute, text) })
}

// others calls all actors except the first one. Each must reply within limit.
func (c *crowd) others(t *testing.T, text string, limit time.Duration) {
	t.Helper()
	var calls []<-chan answer[time.Duration]
	for i := range 20 {
		calls = append(calls, c.tell(i+1, text))
	}
	for i, call := range calls {
		if r := <-call; r.err != nil || r.value > limit {
			t.Fatalf("actor %d replied after %v, want at most %v: %v", i+1, r.value, limit, r.err)
		}
	}
}

// period is the longest time for which a blocked turn may delay other actors.
const period = time.Millisecond

// TestBlockedTurn checks that a blocked turn delays other actors only for a moment.
func TestBlockedTurn(t *testing.T) {
	shared(t, func(t *testing.T, c *crowd) {
		g := c.hold("block")
		c.tell(0, "block")
		<-g.entered
		c.others(t, "", 2*period)
		c.others(t, "", 0) // another worker runs the other actors now
	})
}

// TestManyBlockedTurns checks that many blocking turns run at the same time, and not one after the other.
func TestManyBlockedTurns(t *testing.T) {
	shared(t, func(t *testing.T, c *crowd) {
		c.on("sleep", func(context.Context, *cajun.Self) error { <-time.After(time.Second); return nil })
		c.others(t, "sleep", time.Second+2*period)
	})
}

// TestTurnWaitsForLaterTurn checks a turn that waits for a turn of another actor that arrives later.
func TestTurnWaitsForLaterTurn(t *testing.T) {
	shared(t, func(t *testing.T, c *crowd) {
		entered := make(chan struct{})
		met := make(chan struct{})
		c.on("wait", func(context.Context, *cajun.Self) error { close(entered); <-met; return nil })
		c.on("meet", func(context.Context, *cajun.Self) error { close(met); return nil })
		first := c.tell(0, "wait")
		<-entered
		second := c.tell(1, "meet")
		for _, call := range []<-chan answer[time.Duration]{first, second} {
			if r := <-call; r.err != nil || r.value > 2*period {
				t.Errorf("the call returned after %v, want at most 2ms: %v", r.value, r.err)
			}
		}
	})
}

// TestNestedCallDelaysNoOtherActors checks that other actors run while a turn waits for its call.
func TestNestedCallDelaysNoOtherActors(t *testing.T) {
	shared(t, func(t *testing.T, c *crowd) {
		g := c.hold("block")
		c.on("nest", func(ctx context.Context, self *cajun.Self) error {
			_, err := probev1cajun.NewEchoPid(self, "slow").Echo(ctx, &probev1.EchoRequest{Text: "block"})
			return err
		})
		c.tell(0, "nest")
		<-g.entered
		c.others(t, "", 0)
	})
}

// TestGoexitOnSharedWorker checks that other actors are not affected if a handler ends the goroutine of their worker.
func TestGoexitOnSharedWorker(t *testing.T) {
	shared(t, func(t *testing.T, c *crowd) {
		entered := make(chan struct{})
		c.on("exit", func(context.Context, *cajun.Self) error {
			close(entered)
			<-time.After(period / 2)
			runtime.Goexit()
			return nil
		})
		first := c.tell(0, "exit")
		<-entered
		c.others(t, "", 2*period)
		if r := <-first; r.err == nil {
			t.Error("the call of the handler that ended its goroutine returned no error")
		}
	})
}

// TestCloseWithSharedTurns closes a node while turns of other actors wait behind a blocked turn. The waiting turns
// must not run.
func TestCloseWithSharedTurns(t *testing.T) {
	shared(t, func(t *testing.T, c *crowd) {
		g := c.hold("block")
		first := c.tell(0, "block")
		<-g.entered
		var calls []<-chan answer[time.Duration]
		for i := range 20 {
			calls = append(calls, c.tell(i+1, ""))
		}
		synctest.Wait()
		closed := async(func() (int, error) { return 0, c.Node(0).Close() })
		for _, call := range calls {
			if r := <-call; r.err == nil {
				t.Error("a turn ran after its node was closed")
			}
		}
		g.release()
		<-closed
		<-first
	})
}
