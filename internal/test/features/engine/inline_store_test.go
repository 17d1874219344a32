package engine_test

import (
	"context"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
)

// TestHandlersThatUseStoreDoNotRunInline checks that callers do not run a handler that has used the state store
// before. The handler could block its caller while the store does not answer.
func TestHandlersThatUseStoreDoNotRunInline(t *testing.T) {
	acts := map[string]func(context.Context, *cajun.Self) error{
		"send": func(ctx context.Context, self *cajun.Self) error {
			return counterFrom(self, "receiver").NoteSure(ctx, &probev1.AddRequest{})
		},
		"call": func(ctx context.Context, self *cajun.Self) error {
			_, err := counterFrom(self, "receiver").AddSure(ctx, &probev1.AddRequest{})
			return err
		},
	}
	for script, act := range acts {
		t.Run(script, func(t *testing.T) {
			inline(t, func(t *testing.T, w *probes, a probev1cajun.EchoPid) {
				w.on(script, act)
				if _, err := a.Echo(testContext(t), &probev1.EchoRequest{Text: script}); err != nil {
					t.Fatal(err)
				}
				b := probev1cajun.NewEchoPid(w.Node(0), "b")
				prove(t, b)
				<-time.After(time.Second) // until all commits are done
				w.Pause(0)
				for _, pid := range []probev1cajun.EchoPid{a, b} {
					if took, err := timed(t, pid, patience, script); took != patience || err == nil {
						t.Errorf("%v: the call returned after %v, want its deadline; error: %v", pid, took, err)
					}
				}
				w.Resume(0)
			})
		})
	}
}

// TestConstructorsDoNotRunInline checks that callers do not run the constructor of an actor. A constructor has no
// context, so it could block a caller past its deadline.
func TestConstructorsDoNotRunInline(t *testing.T) {
	kind := &cajun.Kind{Name: "probe.v1.Slow", Shards: 1}
	m := cajun.NewMethod[*probev1.EchoRequest, *probev1.EchoReply](kind, "Echo", cajun.MethodOptions{})
	host := cajun.Host(kind, func(self *cajun.Self) (*cajun.Self, error) { <-time.After(hangs); return self, nil },
		cajun.Handle(m, func(*cajun.Self, context.Context, *probev1.EchoRequest) (*probev1.EchoReply, error) {
			return &probev1.EchoReply{}, nil
		}))
	inline(t, func(t *testing.T, w *probes, _ probev1cajun.EchoPid) {
		call := func(key string, limit time.Duration) time.Duration {
			ctx, cancel := cancelledAfter(t, limit)
			defer cancel()
			began := time.Now()
			_, _ = m.Call(ctx, cajun.NewPid(w.Node(0), kind, key), &probev1.EchoRequest{})
			return time.Since(began)
		}
		for range 100 {
			call("a", time.Minute)
		}
		if took := call("b", patience); took != patience {
			t.Errorf("the call returned after %v, want its deadline", took)
		}
	}, host)
}

// TestTimeoutOfSlowInlineTurn checks the timeout of a call whose caller runs the handler and then waits for the state
// store. The time in the handler counts, too.
func TestTimeoutOfSlowInlineTurn(t *testing.T) {
	inline(t, func(t *testing.T, w *probes, a probev1cajun.EchoPid) {
		w.on("send", func(ctx context.Context, self *cajun.Self) error {
			defer w.Pause(0)
			<-time.After(time.Second - patience)
			return counterFrom(self, "receiver").NoteSure(ctx, &probev1.AddRequest{})
		})
		began := time.Now()
		_, err := a.Echo(context.Background(), &probev1.EchoRequest{Text: "send"})
		if took := time.Since(began); took != time.Second {
			t.Errorf("the call returned after %v, want 1s; error: %v", took, err)
		}
		w.Resume(0)
	}, cajun.WithCallTimeout(time.Second))
}
