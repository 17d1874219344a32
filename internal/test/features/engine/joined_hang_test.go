package engine_test

import (
	"context"
	"errors"
	"runtime"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
)

// transfers has two counters on one node. The handler of the first one calls the second one in its transaction.
type transfers struct {
	t            *testing.T
	payer, payee probev1cajun.CounterPid
	// script is that of the payee, and limit makes the context of its call. took is the time of the latest such call.
	script string
	limit  func(context.Context) (context.Context, context.CancelFunc)
	took   time.Duration
	sum    int64
}

// inlineTransfers runs a test after so many fast transfers that a caller outside a transaction would run the handler itself.
func inlineTransfers(t *testing.T, f func(t *testing.T, w *probes, tr *transfers)) {
	inline(t, func(t *testing.T, w *probes, _ probev1cajun.EchoPid) {
		tr := &transfers{t: t, payer: probev1cajun.NewCounterPid(w.Node(0), "payer"), payee: probev1cajun.NewCounterPid(w.Node(0), "payee")}
		w.on("pay", func(ctx context.Context, self *cajun.Self) error {
			ctx, cancel := tr.limit(ctx)
			defer cancel()
			began := time.Now()
			_, err := probev1cajun.NewCounterPid(self, "payee").AddSure(ctx, &probev1.AddRequest{Amount: 1, Script: tr.script})
			tr.took = time.Since(began)
			return err
		})
		tr.prove()
		f(t, w, tr)
		tr.prove()
	})
}

func (tr *transfers) pay(script string, limit func(context.Context) (context.Context, context.CancelFunc)) error {
	tr.script = script
	tr.limit = limit
	_, err := tr.payer.AddOnce(testContext(tr.t), &probev1.AddRequest{Amount: -1, Script: "pay"})
	if err == nil {
		tr.sum++
	}
	return err
}

// prove makes fast transfers, and checks that both counters have exactly those that have succeeded.
func (tr *transfers) prove() {
	tr.t.Helper()
	for range 100 {
		if err := tr.pay("", context.WithCancel); err != nil {
			tr.t.Fatal(err)
		}
		<-time.After(time.Millisecond)
	}

	paid, err := tr.payer.Get(testContext(tr.t), &probev1.GetRequest{})
	got, gotErr := tr.payee.Get(testContext(tr.t), &probev1.GetRequest{})
	if paid.GetSum() != -tr.sum || got.GetSum() != tr.sum {
		tr.t.Fatalf("the counters have %d and %d after %d transfers: %v", paid.GetSum(), got.GetSum(), tr.sum, errors.Join(err, gotErr))
	}
}

// TestJoinedCallReturnsAtItsDeadline is TestCallReturnsAtItsDeadline for a handler that limits a call in its transaction.
func TestJoinedCallReturnsAtItsDeadline(t *testing.T) {
	inlineTransfers(t, func(t *testing.T, _ *probes, tr *transfers) {
		err := tr.pay("hang", func(ctx context.Context) (context.Context, context.CancelFunc) {
			return context.WithTimeout(ctx, patience)
		})
		if tr.took != patience || err == nil {
			t.Errorf("the call returned after %v, want its deadline; error: %v", tr.took, err)
		}
		<-time.After(hangs)
	})
}

// TestHangingJoinedHandlerDelaysNoCaller cancels a call in a transaction whose handler has always been fast.
func TestHangingJoinedHandlerDelaysNoCaller(t *testing.T) {
	inlineTransfers(t, func(t *testing.T, _ *probes, tr *transfers) {
		_ = tr.pay("hang", func(ctx context.Context) (context.Context, context.CancelFunc) { // prove checks the effects
			ctx, cancel := context.WithCancel(ctx)
			time.AfterFunc(patience, cancel)
			return ctx, cancel
		})
		if tr.took != patience {
			t.Errorf("the call took %v, want %v", tr.took, patience)
		}
		<-time.After(hangs)
	})
}

// TestJoinedHandlerDoesNotReturn checks that a transaction is rolled back if a called handler does not return.
func TestJoinedHandlerDoesNotReturn(t *testing.T) {
	for name, end := range map[string]func(){
		"panic":  func() { panic("rehearsed") },
		"Goexit": runtime.Goexit,
		"hang":   func() { <-time.After(20 * time.Minute) },
	} {
		t.Run(name, func(t *testing.T) {
			inlineTransfers(t, func(t *testing.T, w *probes, tr *transfers) {
				w.on("end", func(context.Context, *cajun.Self) error { end(); return nil })
				if err := tr.pay("end", context.WithCancel); err == nil {
					t.Error("the transfer has succeeded")
				}
				<-time.After(30 * time.Minute)
			})
		})
	}
}
