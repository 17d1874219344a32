package gateway_test

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/state/memstate"
)

// untimedWorld runs f with a gateway on the actors' node, and with one on another node. The store takes 100 calls per second.
func untimedWorld(t *testing.T, lab *dryrun.Lab, f func(t *testing.T, node *cajun.Node), opts ...cajun.Option) {
	for _, where := range []string{"local", "remote"} {
		t.Run(where, func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				c := cajuntest.Start(t, 1, lab.Host(), cajun.WithState(dryrun.SlowStore(memstate.New())), cajun.WithLogger(discard()),
					cajun.Options(opts...))
				if where == "remote" {
					f(t, c.Client())
				} else {
					f(t, c.Node(0))
				}
			})
		})
	}
}

func runUntimed(h http.Handler, key, body string) *http.Response {
	return run(h, key, "application/json", body, "Connect-Timeout-Ms", "")
}

// TestUntimedOverload sends twice the capacity without a timeout. The node finds the overload itself, or learns of it from a full gateway.
func TestUntimedOverload(t *testing.T) {
	thorough.Slow(t, "it makes thousands of requests")
	for slots, short := range map[int]time.Duration{4096: 15 * time.Second, 128: 7 * time.Second} {
		t.Run(fmt.Sprint(slots, " slots"), func(t *testing.T) {
			untimedWorld(t, new(dryrun.Lab), func(t *testing.T, node *cajun.Node) {
				const counted = 3 * time.Second
				h := gateway.NewHandler(node, gateway.WithMaxRequests(slots))
				runUntimed(h, "first", "{}") // the node sees how long a commit takes alone
				from := time.Now().Add(short)
				var mu sync.Mutex
				var good []time.Duration
				stop := every(5*time.Millisecond, func(i int) {
					began := time.Now()
					r := runUntimed(h, fmt.Sprint(i), "{}")
					took := time.Since(began)
					isRefused := r.StatusCode == http.StatusTooManyRequests && r.Header.Get(gateway.OutcomeHeader) == "NOT_EXECUTED" &&
						r.Header.Get("Retry-After") != ""
					if took > 6*time.Second || (r.StatusCode != http.StatusOK && !isRefused) {
						t.Errorf("after %v: %s", took, shown(r))
					}

					mu.Lock()
					defer mu.Unlock()
					if r.StatusCode == http.StatusOK && began.After(from) {
						good = append(good, took)
					}
				})
				<-time.After(short + counted)
				stop()

				if len(good) < 270 {
					t.Fatalf("%d calls have succeeded, and the store can take 300", len(good))
				}
				slices.Sort(good)
				if median := good[len(good)/2]; median > 150*time.Millisecond {
					t.Errorf("the median call took %v", median)
				}
			})
		})
	}
}

// TestUntimedBurst checks that requests without a timeout wait for some seconds, and that one with a long timeout waits longer.
func TestUntimedBurst(t *testing.T) {
	untimedWorld(t, new(dryrun.Lab), func(t *testing.T, node *cajun.Node) {
		h := gateway.NewHandler(node)
		for timeout, calls := range map[string]int{"": 300, "30000": 800} {
			var all sync.WaitGroup
			for i := range calls {
				all.Go(func() {
					if r := run(h, fmt.Sprint(i), "application/json", "{}", "Connect-Timeout-Ms", timeout); r.StatusCode != http.StatusOK {
						t.Errorf("with the timeout %q: %s", timeout, shown(r))
					}
				})
			}
			all.Wait()
		}
	})
}

// slowLab has the script "slow", which takes a second.
func slowLab() *dryrun.Lab {
	return &dryrun.Lab{Scripts: map[string]dryrun.Script{
		"slow": func(context.Context, *dryrun.Account, string) error {
			<-time.After(time.Second)
			return nil
		},
	}}
}

// TestUntimedBurstToOneActor checks that requests without a timeout wait for a slow actor as long as the default timeout allows.
func TestUntimedBurstToOneActor(t *testing.T) {
	untimedWorld(t, slowLab(), func(t *testing.T, node *cajun.Node) {
		h := gateway.NewHandler(node)
		for range 3 { // the node rejects nothing before it knows how long the calls take
			var all sync.WaitGroup
			for range 25 {
				all.Go(func() {
					if r := runUntimed(h, "a", `{"name": "slow"}`); r.StatusCode != http.StatusOK {
						t.Error(shown(r))
					}
				})
			}
			all.Wait()
		}
	})
}

// slowCallers returns, for each protocol, a function that calls the script "slow" without a timeout, and reports whether that has succeeded.
func slowCallers(kind string) map[string]func(*testing.T, *cajun.Node) func() bool {
	const request = `{"name": "slow"}`
	return map[string]func(*testing.T, *cajun.Node) func() bool{
		"Connect": func(_ *testing.T, node *cajun.Node) func() bool {
			h := gateway.NewHandler(node)
			return func() bool {
				return runAt(h, kind, "a", "application/json", request, "Connect-Timeout-Ms", "").StatusCode == http.StatusOK
			}
		},
		"gRPC": func(_ *testing.T, node *cajun.Node) func() bool {
			h := gateway.NewHandler(node)
			envelope := string([]byte{0, 0, 0, 0, byte(len(request))}) + request
			return func() bool {
				r := runAt(h, kind, "a", "application/grpc+json", envelope, "Grpc-Timeout", "", "Connect-Timeout-Ms", "")
				return r.Trailer.Get("Grpc-Status") == "0"
			}
		},
		"WebSocket": func(t *testing.T, node *cajun.Node) func() bool {
			server := servePipes(t, socketHandler(node))
			return func() bool {
				s := server.open(t).greet() // on a shared socket, a frame would first wait for the earlier ones
				s.send(`{"type":"call","id":1,"method":"` + kind + `/Run","key":"a","request":` + request + `}`)
				return s.next().Error.Code == ""
			}
		},
	}
}

// TestUntimedFloodOfOneActor checks that they wait only for some seconds if further ones keep arriving.
func TestUntimedFloodOfOneActor(t *testing.T) {
	for protocol, newCaller := range slowCallers("lab.v1.Kiosk") {
		t.Run(protocol, func(t *testing.T) {
			lab := slowLab()
			untimedWorld(t, lab, func(t *testing.T, node *cajun.Node) {
				floodOneActor(t, newCaller(t, node))
			}, lab.HostKiosk())
		})
	}
}

func floodOneActor(t *testing.T, call func() (hasSucceeded bool)) {
	for range 32 {
		call()
	}

	var good atomic.Int32
	stop := every(130*time.Millisecond, func(int) {
		began := time.Now()
		hasSucceeded := call()
		if took := time.Since(began); took > 15*time.Second {
			t.Errorf("a call has taken %v, with the success %v", took, hasSucceeded)
		}
		if hasSucceeded {
			good.Add(1)
		}
	})
	<-time.After(40 * time.Second)
	stop()

	if good.Load() < 38 {
		t.Errorf("%d calls have succeeded, and the actor can take 40", good.Load())
	}
}

// TestUntimedRunsLong checks that a handler keeps the default timeout.
func TestUntimedRunsLong(t *testing.T) {
	lab := &dryrun.Lab{Scripts: map[string]dryrun.Script{
		"slow": func(ctx context.Context, _ *dryrun.Account, _ string) error {
			select {
			case <-time.After(cajun.DefaultCallTimeout - time.Second):
			case <-ctx.Done():
			}
			return ctx.Err()
		},
	}}
	untimedWorld(t, lab, func(t *testing.T, node *cajun.Node) {
		if r := runUntimed(gateway.NewHandler(node), "a", `{"name": "slow"}`); r.StatusCode != http.StatusOK {
			t.Error(shown(r))
		}
	})
}

// At EXACTLY_ONCE, most calls of such a flood wait at their sender, where the actor's node does not see them.
func TestUntimedFloodWaitsAtItsSender(t *testing.T) {
	lab := &dryrun.Lab{Scripts: map[string]dryrun.Script{
		"slow": func(context.Context, *dryrun.Account, string) error {
			<-time.After(100 * time.Millisecond)
			return nil
		},
	}}
	untimedWorld(t, lab, func(t *testing.T, node *cajun.Node) {
		h := gateway.NewHandler(node)
		var good, refused atomic.Int32
		stop := every(50*time.Millisecond, func(int) {
			began := time.Now()
			r := runUntimed(h, "a", `{"name": "slow"}`)
			took := time.Since(began)
			text := shown(r)
			switch {
			case took > 15*time.Second:
				t.Errorf("after %v: %s", took, text)
			case r.StatusCode == http.StatusOK:
				good.Add(1)
			case strings.Contains(text, "too many calls wait for this actor"):
				refused.Add(1)
			default:
				t.Error(text)
			}
		})
		<-time.After(30 * time.Second)
		stop()

		if good.Load() < 280 || refused.Load() == 0 {
			t.Errorf("%d calls have succeeded and %d were refused, and the actor can take 300 of 600", good.Load(), refused.Load())
		}
	})
}
