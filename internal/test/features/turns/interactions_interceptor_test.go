package turns

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	seamsv1 "github.com/cajun-go/cajun/internal/test/support/gen/seams/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/seams/v1/seamsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// around returns an interceptor that runs f for the calls of the cell "b".
func around(f func(ctx context.Context, next func(context.Context) (proto.Message, error)) (proto.Message, error)) cajun.Interceptor {
	return func(next cajun.Invoker) cajun.Invoker {
		return func(ctx context.Context, call cajun.Call, req proto.Message) (proto.Message, error) {
			if call.Key != "b" || call.Method == "Get" {
				return next(ctx, call, req)
			}
			return f(ctx, func(ctx context.Context) (proto.Message, error) { return next(ctx, call, req) })
		}
	}
}

func passOn(next cajun.Invoker) cajun.Invoker { return next }

// TestHandlerUnschedulesThroughInterceptor removes a timer in a handler, where the request is stored and so has no reply.
func TestHandlerUnschedulesThroughInterceptor(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		w.do("a", later(add(1)))
		w.do("a", func(ctx context.Context, c *cell) error { return cajun.Unschedule(ctx, c.cell("a"), "later") })
		time.Sleep(time.Minute)
		w.want("a", 0, "")
	}, cajun.WithOutbound(passOn))
}

// TestDynamicCallPassesInterceptor gives a generated request to a method that the caller knows only from its descriptor.
func TestDynamicCallPassesInterceptor(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		kind, err := w.Client().Kind(w.ctx, seamsv1cajun.CellKind)
		w.Must(err)
		method, _ := kind.Method("Do")
		w.check(errOf(method.Call(w.ctx, w.Client(), "a", w.script(add(1)))))
		w.want("a", 1, "")
	}, cajun.WithOutbound(passOn))
}

// TestEachRetryOfInterceptorHasItsTimeout lets the first of two attempts run out of time.
func TestEachRetryOfInterceptorHasItsTimeout(t *testing.T) {
	twice := around(func(ctx context.Context, next func(context.Context) (proto.Message, error)) (reply proto.Message, err error) {
		for range 2 {
			short, cancel := context.WithTimeout(ctx, time.Second)
			reply, err = next(short)
			cancel()
			if err == nil {
				break
			}
		}
		return reply, err
	})
	for name, makeCall := range map[string]func(*cells, handler){
		"exactly once": func(w *cells, f handler) { w.do("b", f) },
		"at most once": func(w *cells, f handler) { w.check(errOf(w.cell("b").Try(w.ctx, w.script(f)))) },
		"transaction":  func(w *cells, f handler) { w.do("a", call("b", f)) },
	} {
		withCells(t, name, 1, func(w *cells) {
			var attempts atomic.Int64
			makeCall(w, all(add(1), func(ctx context.Context, _ *cell) error {
				if attempts.Add(1) == 1 {
					<-ctx.Done()
					time.Sleep(100 * time.Millisecond) // the second attempt arrives meanwhile
				}
				return ctx.Err()
			}))
			w.want("b", 1, "")
		}, cajun.WithOutbound(twice))
	}
}

// TestInterceptorCannotExtendDeadline passes on a context that outlives the one of the caller.
func TestInterceptorCannotExtendDeadline(t *testing.T) {
	patient := around(func(ctx context.Context, next func(context.Context) (proto.Message, error)) (proto.Message, error) {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), time.Hour)
		defer cancel()
		return next(ctx)
	})
	withCells(t, "", 1, func(w *cells) {
		began := time.Now()
		err := w.try(w.ctx, "b", pause(time.Minute))
		if took := time.Since(began); connect.CodeOf(err) != connect.CodeDeadlineExceeded || took > cajun.DefaultCallTimeout+time.Second {
			w.Errorf("after %v: %v", took, err)
		}
	}, cajun.WithOutbound(patient))
}

// TestContextOfInterceptorEnds has an interceptor that only asks Err, as a loop of retries does.
func TestContextOfInterceptorEnds(t *testing.T) {
	slow := around(func(ctx context.Context, _ func(context.Context) (proto.Message, error)) (proto.Message, error) {
		time.Sleep(cajun.DefaultCallTimeout + time.Second)
		return new(seamsv1.State), ctx.Err()
	})
	withCells(t, "", 1, func(w *cells) { harness.WantError(w, w.try(w.ctx, "b"), "deadline") }, cajun.WithOutbound(slow))
}

// TestRefusedRepeatKeepsOutcome has an interceptor whose second attempt is invalid, after the first one has committed.
func TestRefusedRepeatKeepsOutcome(t *testing.T) {
	twice := around(func(ctx context.Context, next func(context.Context) (proto.Message, error)) (proto.Message, error) {
		_, _ = next(ctx)
		return next(cajun.WithHeader(ctx, "\xff", "no text"))
	})
	withCells(t, "", 1, func(w *cells) {
		if err := w.try(w.ctx, "b", add(1)); cajun.OutcomeOf(err) != guarantee.MaybeExecuted {
			w.Errorf("the outcome is %v: %v", cajun.OutcomeOf(err), err)
		}
		w.want("b", 1, "")
	}, cajun.WithOutbound(twice))
}

// TestRefusalOfRerunIsNotStored has an inbound interceptor that refuses a call when its turn runs again after a conflict. As for the first
// run, that is no reply which the key of the call keeps.
func TestRefusalOfRerunIsNotStored(t *testing.T) {
	var arrivals atomic.Int64
	limit := around(func(ctx context.Context, next func(context.Context) (proto.Message, error)) (proto.Message, error) {
		if arrivals.Add(1) == 2 {
			return nil, connect.NewError(connect.CodePermissionDenied, "not now")
		}
		return next(ctx)
	})
	withCells(t, "", 1, func(w *cells) {
		keyed := cajun.WithIdempotencyKey(w.ctx, "k")
		request := w.script(all(add(1), read("c"), pause(time.Second)))
		together(func() {
			_, err := w.cell("b").Do(keyed, request)
			harness.WantError(w, err, "not now")
			if outcome := cajun.OutcomeOf(err); outcome != guarantee.NotCommitted {
				w.Errorf("the outcome is %v", outcome)
			}
		}, func() {
			time.Sleep(time.Second / 2)
			w.do("c", add(1))
		})
		w.check(errOf(w.cell("b").Do(keyed, request)))
		w.want("b", 1, "")
	}, cajun.WithInbound(limit))
}

// TestInterceptorCannotAddGuarantee would otherwise let a program rely on a key that no call has.
func TestInterceptorCannotAddGuarantee(t *testing.T) {
	for name, add := range map[string]func(context.Context) context.Context{
		"key":   func(ctx context.Context) context.Context { return cajun.WithIdempotencyKey(ctx, "k") },
		"level": func(ctx context.Context) context.Context { return cajun.WithLevel(ctx, guarantee.ExactlyOnce) },
	} {
		adding := around(func(ctx context.Context, next func(context.Context) (proto.Message, error)) (proto.Message, error) {
			return next(add(ctx))
		})
		withCells(t, name, 1, func(w *cells) {
			runs := 0
			count := func(context.Context, *cell) error {
				runs++
				return nil
			}
			_, err := w.cell("b").Try(w.ctx, w.script(count))
			if runs > 0 || cajun.OutcomeOf(err) != guarantee.NotExecuted {
				w.Errorf("the handler has run %d times, and the call returns %v", runs, err)
			}
			w.check(errOf(w.cell("b").Try(add(w.ctx), w.script(count)))) // the caller has the same wish
		}, cajun.WithOutbound(adding))
	}
}

// TestFailedHandlerIsRolledBackBehindInterceptor has inbound interceptors that would commit the changes of a failed run.
func TestFailedHandlerIsRolledBackBehindInterceptor(t *testing.T) {
	type next = func(context.Context) (proto.Message, error)
	recovering := func(ctx context.Context, next next) (reply proto.Message, err error) {
		defer func() {
			if recover() != nil {
				err = errPlanned
			}
		}()
		return next(ctx)
	}
	interceptors := map[string]func(context.Context, next) (proto.Message, error){
		"retry": func(ctx context.Context, next next) (proto.Message, error) {
			if reply, err := recovering(ctx, next); err == nil {
				return reply, nil
			}
			return recovering(ctx, next)
		},
		"fallback": func(ctx context.Context, next next) (proto.Message, error) {
			_, _ = recovering(ctx, next)
			return new(seamsv1.State), nil
		},
	}
	failures := map[string]handler{"error": fail, "panic": func(context.Context, *cell) error { panic(errPlanned) }}

	for name, interceptor := range interceptors {
		for way, failure := range failures {
			withCells(t, name+" after "+way, 1, func(w *cells) {
				runs := 0
				failOnce := func(ctx context.Context, c *cell) error {
					runs++
					if runs == 1 {
						return failure(ctx, c)
					}
					return nil
				}
				if err := w.try(w.ctx, "b", add(1), call("a", add(1)), failOnce); err == nil || runs != 1 {
					w.Errorf("the handler has run %d times, and the call returns %v", runs, err)
				}
				w.want("a", 0, "")
				w.want("b", 0, "")
			}, cajun.WithInbound(around(interceptor)))
		}
	}
}

// TestHandlerRunsOnceInItsTurn has inbound interceptors that would let a handler change the state twice, or after its turn.
func TestHandlerRunsOnceInItsTurn(t *testing.T) {
	repeat := around(func(ctx context.Context, next func(context.Context) (proto.Message, error)) (proto.Message, error) {
		_, _ = next(ctx)
		return next(ctx)
	})
	withCells(t, "repeat", 1, func(w *cells) {
		w.do("b", add(1))
		w.want("b", 1, "")
	}, cajun.WithInbound(repeat))

	for name, delay := range map[string]time.Duration{"next still runs": 0, "next begins late": 2 * time.Second} {
		var late sync.WaitGroup
		giveUp := around(func(ctx context.Context, next func(context.Context) (proto.Message, error)) (proto.Message, error) {
			late.Go(func() {
				time.Sleep(delay)
				_, _ = next(ctx)
			})
			time.Sleep(time.Second)
			return nil, errPlanned
		})
		withCells(t, name, 1, func(w *cells) {
			var isOver atomic.Bool
			addLate := func(ctx context.Context, c *cell) error {
				time.Sleep(3 * time.Second)
				if isOver.Load() {
					w.Error("the handler runs after its turn")
				}
				return add(1)(ctx, c)
			}
			if err := w.try(w.ctx, "b", addLate); err == nil {
				w.Error("the call succeeds")
			}
			isOver.Store(true)
			late.Wait()
			w.want("b", 0, "")
		}, cajun.WithInbound(giveUp))
	}
}

// TestEarlierErrorOfInterceptorHidesNoAttempt returns the error of an attempt that was not executed, although a later one was.
func TestEarlierErrorOfInterceptorHidesNoAttempt(t *testing.T) {
	joinErrors := around(func(ctx context.Context, next func(context.Context) (proto.Message, error)) (proto.Message, error) {
		_, refused := next(cajun.WithHeader(ctx, "\xff", "invalid"))
		_, failed := next(ctx)
		return nil, errors.Join(refused, failed)
	})
	withCells(t, "", 1, func(w *cells) {
		if err := w.try(w.ctx, "b", fail); err == nil || cajun.OutcomeOf(err) == guarantee.NotExecuted {
			w.Errorf("the call returns %v", err)
		}
	}, cajun.WithOutbound(joinErrors))
}
