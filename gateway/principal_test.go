package gateway_test

import (
	"context"
	"errors"
	"maps"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun"
	labv1 "github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1/labv1cajun"
)

// witnesses notes the principal that each path of a call has brought to its last handler.
type witnesses struct {
	mu   sync.Mutex
	seen map[string]string
	// isMended lets the handler of the dead letter succeed.
	isMended atomic.Bool
	node     atomic.Pointer[cajun.Node]
}

func (w *witnesses) note(ctx context.Context, _ *dryrun.Account, path string) error {
	if call, _ := cajun.CallFrom(ctx); call.Header(gateway.PrincipalHeader) != cajun.Principal(ctx) {
		path += " has another header"
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.seen[path] = cajun.Principal(ctx)
	return nil
}

// relay makes one more nested call, so that each path also has to pass the principal on.
func relay(path string) *labv1.Script { return &labv1.Script{Name: "relay", Text: path} }

func (w *witnesses) lab() *dryrun.Lab {
	run := func(ctx context.Context, to labv1cajun.AccountPid, s *labv1.Script) error {
		_, err := to.Run(ctx, s)
		return err
	}
	return &dryrun.Lab{Scripts: map[string]dryrun.Script{
		"note": w.note,
		"relay": func(ctx context.Context, a *dryrun.Account, path string) error {
			return run(ctx, a.Other("end of "+path), &labv1.Script{Name: "note", Text: path})
		},
		"fail": func(ctx context.Context, a *dryrun.Account, path string) error {
			if !w.isMended.Load() {
				return errors.New("not yet")
			}
			return run(ctx, a.Other("mended"), relay(path))
		},
		"OnActivate b": func(ctx context.Context, a *dryrun.Account, _ string) error {
			return run(ctx, a.Other("c"), relay("hook"))
		},
		"Watch": func(ctx context.Context, _ *dryrun.Account, _ string) error {
			to := labv1cajun.NewAccountPid(w.node.Load(), "d")
			return errors.Join(w.note(ctx, nil, "events"), run(ctx, to, relay("call of events")),
				cajun.Atomically(ctx, w.node.Load(), func(ctx context.Context) error {
					return run(cajun.WithLevel(ctx, cajun.ExactlyOnce), to, relay("Atomically"))
				}))
		},
		"Step": func(ctx context.Context, _ *dryrun.Account, path string) error {
			to := labv1cajun.NewAccountPid(w.node.Load(), "k")
			return errors.Join(w.note(ctx, nil, "step before "+path), run(cajun.WithIdempotencyKey(ctx, path), to, relay("call of a step before "+path)))
		},
		"all": func(ctx context.Context, a *dryrun.Account, _ string) error {
			once := cajun.WithLevel(ctx, cajun.ExactlyOnce)
			events, err := a.Other("s").Watch(ctx, new(emptypb.Empty))
			if err == nil {
				for _, err = range events {
				}
			}
			return errors.Join(err, run(ctx, a.Other("b"), relay("call")),
				run(cajun.WithHeader(ctx, "color", "red"), a.Other("b"), relay("call with a header")),
				run(cajun.WithPrincipal(ctx, ""), a.Other("b"), relay("for nobody")),
				run(cajun.WithPrincipal(ctx, "robot"), a.Other("b"), relay("for another")),
				run(once, a.Other("t"), relay("transaction")),
				a.Other("e").Tell(ctx, relay("one-way call")), a.Other("f").Tell(once, relay("message")),
				a.Other(a.Self.Key()).Tell(once, relay("own message")), a.Other("g").Ship(once, relay("turn of a process")),
				a.Other("h").Tell(once, &labv1.Script{Name: "fail", Text: "dead letter"}),
				cajun.Schedule(ctx, a.Other("i").Tell, relay("timer"), cajun.Timer{Name: "t", After: time.Hour}),
				cajun.Schedule(ctx, a.Other("j").Ship, relay("process of a timer"), cajun.Timer{Name: "t", After: time.Hour}))
		},
		"other": func(ctx context.Context, a *dryrun.Account, _ string) error {
			return errors.Join(run(ctx, a.Other("b"), relay("without a login")),
				cajun.Schedule(ctx, a.Other("i").Tell, relay("timer without a login"), cajun.Timer{Name: "u", After: time.Hour}))
		},
	}}
}

func TestPrincipalPassesOn(t *testing.T) {
	passes := func(next cajun.Invoker) cajun.Invoker {
		return func(ctx context.Context, c cajun.Call, req proto.Message) (proto.Message, error) {
			return next(cajun.WithHeader(ctx, "seen", "yes"), c, req)
		}
	}
	for name, option := range map[string]cajun.Option{
		"plain": cajun.Options(), "interceptors": cajun.Options(cajun.WithOutbound(passes), cajun.WithInbound(passes)),
	} {
		t.Run(name, func(t *testing.T) { bubble.Test(t, func(t *testing.T) { testPrincipal(t, option) }) })
	}
}

func testPrincipal(t *testing.T, option cajun.Option) {
	w := &witnesses{seen: make(map[string]string)}
	c := cajuntest.Start(t, 2, w.lab().Host(), option)
	w.node.Store(c.Node(1))
	h := gateway.NewHandler(c.Node(0), gateway.WithForwardHeaders(gateway.PrincipalHeader),
		gateway.WithAuthorize(func(_ context.Context, r gateway.Request) (string, error) { return r.Header.Get("User"), nil }))
	for script, user := range map[string]string{"all": "ann", "other": ""} {
		r := httptest.NewRequest(http.MethodPost, "/actors/a/lab.v1.Account/Run", strings.NewReader(`{"name":"`+script+`"}`))
		r.Header = http.Header{"Content-Type": {"application/json"}, "User": {user}, "Cajun-Principal": {"eve"}}
		answer := httptest.NewRecorder()
		h.ServeHTTP(answer, r)
		if answer.Code != http.StatusOK {
			t.Fatal(answer.Body)
		}
	}
	c.Advance(30 * time.Minute)
	for i := range 2 {
		c.Kill(i)
		c.Restart(i)
	}
	w.node.Store(c.Node(1))
	w.isMended.Store(true)
	resent := 0
	for letter, err := range c.Node(0).DeadLetters(t.Context(), labv1cajun.AccountKind) {
		resent++
		if err != nil || c.Node(0).Resend(cajun.WithPrincipal(t.Context(), "operator"), letter) != nil {
			t.Fatal("the dead letter was not resent", err)
		}
	}
	c.Advance(time.Hour)
	want := map[string]string{"hook": "", "for nobody": "", "without a login": "", "timer without a login": "", "for another": "robot"}
	for _, path := range []string{"call", "call with a header", "transaction", "one-way call", "message", "own message", "dead letter",
		"timer", "turn of a process", "process of a timer", "events", "call of events", "Atomically"} {
		want[path] = "ann"
		if strings.Contains(path, "process") {
			want["step before "+path], want["call of a step before "+path] = "ann", "ann"
		}
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if !maps.Equal(w.seen, want) || resent != 1 {
		t.Errorf("after %d dead letters, the principals are\n%q, want\n%q", resent, w.seen, want)
	}
}
