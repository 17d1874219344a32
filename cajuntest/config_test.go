package cajuntest_test

import (
	"context"
	"crypto/tls"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	greeterv1 "github.com/cajun-go/cajun/examples/gen/greeter/v1"
	"github.com/cajun-go/cajun/examples/gen/greeter/v1/greeterv1cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/link/memlink"
	"github.com/cajun-go/cajun/member"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

func opening(m metadata.Store, s state.Store) cajun.Option {
	return cajun.WithStores(func(context.Context, string, *slog.Logger) (metadata.Store, state.Store, func() error, error) {
		return m, s, nil, nil
	})
}

// TestGivenStores checks that the client reads the stores of the options, and that faults cut nodes off from them.
func TestGivenStores(t *testing.T) {
	for name, option := range map[string]func(metadata.Store, state.Store) cajun.Option{
		"state":    func(_ metadata.Store, s state.Store) cajun.Option { return cajun.WithState(s) },
		"metadata": func(m metadata.Store, _ state.Store) cajun.Option { return cajun.WithMetadata(m) },
		"opened":   opening,
		"opened state": func(_ metadata.Store, s state.Store) cajun.Option {
			return cajun.Options(opening(nil, s), cajun.WithCluster("other"))
		},
		"opened metadata": func(m metadata.Store, s state.Store) cajun.Option {
			return cajun.Options(opening(m, nil), cajun.WithState(s))
		},
	} {
		for _, to := range []string{"Start", "Add"} {
			t.Run(name+" to "+to, func(t *testing.T) {
				bubble.Test(t, func(t *testing.T) {
					m := memmeta.New()
					t.Cleanup(func() { m.Close() })
					toStart := option(m, memstate.New())
					toAdd := cajun.Options()
					if to == "Add" {
						toStart, toAdd = toAdd, toStart
					}
					c := cajuntest.Start(t, 0, host(), toStart)
					c.Add(toAdd)
					c.Add(toAdd)
					testStores(t, c)
				})
			})
		}
	}
}

func testStores(t *testing.T, c *cajuntest.Cluster) {
	alice := greeterv1cajun.NewGreeterPid(c.Client(), "alice")
	greet := func(want uint64) {
		t.Helper()
		reply, err := alice.Greet(cajun.WithLevel(t.Context(), guarantee.ExactlyOnce), &greeterv1.GreetRequest{})
		if err != nil || reply.GetGreetings() != want {
			t.Fatalf("greeting %d: %v, %v", want, reply, err)
		}
	}
	count := func(n *cajun.Node) (int, error) {
		ctx, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
		defer cancel()
		return greeterv1cajun.GreetersByKey(n).Count(ctx)
	}
	greet(1)
	if n, err := count(c.Client()); n != 1 || err != nil {
		t.Errorf("the client finds %d actors: %v", n, err)
	}
	owner := c.Owner(alice)
	c.Pause(owner)
	if _, err := count(c.Node(owner)); err == nil {
		t.Error("a paused node reads its state store")
	}
	greet(2) // after the end of the lease
	c.Kill(owner)
	c.Restart(owner)
	c.Kill(c.Owner(alice))
	c.Advance(time.Hour)
	greet(3)
}

// TestOptionsOfTheClient checks that the client calls as the nodes do, and runs none of their services.
func TestOptionsOfTheClient(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		var calls, services atomic.Int64
		c := cajuntest.Start(t, 1, host(), cajun.WithTransport(memlink.NewNetwork().Transport()), cajun.WithListen("mem:one"),
			cajun.WithOutbound(func(next cajun.Invoker) cajun.Invoker {
				calls.Add(1)
				return next
			}), cajun.WithService(func(*cajun.Node) (cajun.Service, error) {
				services.Add(1)
				return memstate.New(), nil
			}))
		before := calls.Load()
		if _, err := greeterv1cajun.NewGreeterPid(c.Client(), "alice").Greet(t.Context(), &greeterv1.GreetRequest{}); err != nil {
			t.Error(err)
		}
		if calls.Load() == before || services.Load() != 1 {
			t.Errorf("the client has used the interceptor %d times, and %d services run", calls.Load()-before, services.Load())
		}
	})
}

// TestOptionsWithoutEffect checks that the test fails where an option or a method would do nothing.
func TestOptionsWithoutEffect(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		failing := &recorder{TB: t}
		defer failing.cleanup()
		own := cajuntest.Start(failing, 2, cajun.WithTransport(memlink.NewNetwork().Transport()), cajun.WithClock(member.SystemClock()))
		plain := cajuntest.Start(failing, 1)
		if got := failing.run(func() { plain.Add(cajun.WithTLS(new(tls.Config))) }); got != "" {
			t.Errorf("an option of the program fails the test: %s", got)
		}
		for want, f := range map[string]func(){
			"Pause cannot":             func() { own.Pause(0) },
			"Partition cannot":         func() { own.Partition(0, 1) },
			"Lose cannot":              func() { own.Lose(0, 1) },
			"Refuse cannot":            func() { own.Refuse(0, 1) },
			"Faults cannot":            func() { own.Faults(link.Faults{Seed: 1}) },
			"StepClock cannot":         func() { own.StepClock(0, time.Hour) },
			"others that of an option": func() { plain.Add(cajun.WithState(memstate.New())) },
		} {
			if got := failing.run(f); !strings.Contains(got, want) {
				t.Errorf("the test fails with %q, want %q", got, want)
			}
		}
	})
}
