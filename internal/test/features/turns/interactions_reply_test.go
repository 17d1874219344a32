package turns

import (
	"context"
	"errors"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/gen/seams/v1/seamsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

func TestReplyOfKeyIsRead(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		charge := w.script(call("account", add(100)))
		pay := func(ctx context.Context, c *cell) error {
			return errOf(seamsv1cajun.NewDeskPid(c.Self, "payments").Do(cajun.WithIdempotencyKey(ctx, "invoice"), charge))
		}
		w.want("order", 0, "")
		paid := make(chan struct{})
		signal := sync.OnceFunc(func() { close(paid) })
		together(func() {
			harness.WantError(w, w.try(w.ctx, "other", pay, refused, func(context.Context, *cell) error { signal(); return nil }), "constraint rule")
		}, func() {
			<-paid
			time.Sleep(time.Millisecond)
			w.do("order", pay, note("paid"))
		})
		w.want("order", 0, "paid")
		w.want("account", 100, "")
	})
}

func TestRefusalOutlastsMemory(t *testing.T) {
	withCells(t, "statement", 1, func(w *cells) { harness.WantError(w, w.try(w.ctx, "a", leave, refused), "failed_precondition") })
	withCells(t, "Atomically", 1, func(w *cells) {
		harness.WantError(w, cajun.Atomically(w.ctx, w.Node(0), func(ctx context.Context) error { return w.try(ctx, "a", add(1), leave, refused) }),
			"failed_precondition")
		w.want("a", 0, "")
	})
	withCells(t, "state", 1, func(w *cells) {
		harness.WantError(w, w.try(w.ctx, "a", leave, note("invalid"), call("b", add(1))), "internal: the state store has rejected")
	})
}

// TestUndoneTimerOutlastsMemory has a first run that always fails, because the actor that it has read leaves memory.
func TestUndoneTimerOutlastsMemory(t *testing.T) {
	for name, hook := range map[string]handler{"alone": nil, "with a commit of a hook": tell("log")} {
		withCells(t, name, 1, func(w *cells) {
			w.onActivate["a"] = hook
			w.do("a", later(all(call("b", leave), pause(time.Millisecond), add(1), leave)))
			time.Sleep(5 * time.Second)
			w.want("a", 1, "")
		})
	}
}

// TestCloseWaitsForAnotherClose would stop the fake time if the second call waited for a mutex.
func TestCloseWaitsForAnotherClose(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		node := w.Node(0)
		closeNode := func() {
			w.check(node.Close())
			select {
			case <-node.Done():
			default:
				w.Error("Close has returned before the node has stopped")
			}
		}
		together(func() { _ = w.try(w.ctx, "a", add(1)) }, func() { time.Sleep(time.Millisecond); together(closeNode, closeNode) })
	})
}

func TestDrainBehindAnotherEndsWithItsContext(t *testing.T) {
	withCells(t, "", 2, func(w *cells) {
		node := w.Node(1)
		key := w.on(1)
		second := func() {
			ctx, cancel := context.WithTimeout(w.ctx, time.Second)
			defer cancel()
			if err := node.Drain(ctx); !errors.Is(err, context.DeadlineExceeded) {
				w.Errorf("the second drain returns %v", err)
			}
		}
		together(func() { w.do(key, pause(3*time.Second)) }, func() {
			time.Sleep(time.Second)
			together(func() { w.check(node.Drain(w.ctx)) }, second)
		})
	})
}
