package cajuntest_test

import (
	"context"
	"iter"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	greeterv1 "github.com/cajun-go/cajun/examples/gen/greeter/v1"
	"github.com/cajun-go/cajun/examples/gen/greeter/v1/greeterv1cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

var (
	watches = &cajun.Kind{Name: "test.Watch", Shards: 4, IdleTimeout: time.Minute, Delivery: guarantee.ExactlyOnce}
	look    = cajun.NewMethod[*number, *number](watches, "Look", cajun.MethodOptions{})
	ring    = cajun.NewOneWay[*number](watches, "Ring", cajun.MethodOptions{})
	wind    = cajun.NewOneWay[*number](watches, "Wind", cajun.MethodOptions{})
	ticks   = cajun.NewStream[*number, *number](watches, "Ticks", cajun.MethodOptions{})

	sundials = &cajun.Kind{Name: "test.Sundial", Shards: 4, IdleTimeout: time.Minute}
	glance   = cajun.NewMethod[*number, *number](sundials, "Glance", cajun.MethodOptions{})
)

// timepiece notes what cajun.Now returns in each place.
type timepiece struct {
	seen *sync.Map
	self *cajun.Self
}

func (w *timepiece) see(ctx context.Context, place string) error {
	w.seen.Store(place, cajun.Now(ctx))
	return nil
}

func (w *timepiece) OnActivate(ctx context.Context) error { return w.see(ctx, "OnActivate") }

func (w *timepiece) Look(ctx context.Context, n *number) (*number, error) {
	send := func(ctx context.Context, n *number) error {
		return ring.Send(ctx, cajun.NewPid(w.self, watches, "other"), n)
	}
	if err := cajun.Schedule(ctx, send, n, cajun.Timer{Name: "t", At: cajun.Now(ctx).Add(day)}); err != nil {
		return nil, err
	}
	return n, w.see(context.WithoutCancel(ctx), "handler")
}

func (w *timepiece) Ring(ctx context.Context, _ *number) error { return w.see(ctx, "one-way") }

func (w *timepiece) Ticks(ctx context.Context, n *number) (iter.Seq2[*number, error], error) {
	return func(yield func(*number, error) bool) { yield(n, w.see(ctx, "events")) }, w.see(ctx, "stream")
}

// sundial has no state, so it can have OnPassivate.
type sundial struct{ notes *timepiece }

func (s sundial) OnPassivate(ctx context.Context) error { return s.notes.see(ctx, "OnPassivate") }

func (sundial) Glance(_ context.Context, n *number) (*number, error) { return n, nil }

func startWatches(t *testing.T, seen *sync.Map) *cajuntest.Cluster {
	outside := &timepiece{seen: seen}
	process := func(p *cajun.Process[*timepiece], _ *number) error {
		if err := p.Step("step", func(ctx context.Context, _ string) error { return outside.see(ctx, "Step") }); err != nil {
			return err
		}
		return p.Turn("turn", func(ctx context.Context, w *timepiece) error { return w.see(ctx, "Turn") })
	}
	build := func(self *cajun.Self, _ *number) (*timepiece, error) {
		return &timepiece{seen, self}, nil
	}
	return cajuntest.Start(t, 2, cajun.HostWithState(watches, build, cajun.Handle(look, (*timepiece).Look),
		cajun.HandleOneWay(ring, (*timepiece).Ring), cajun.HandleStream(ticks, (*timepiece).Ticks), cajun.HandleProcess(wind, process)),
		cajun.Host(sundials, func(*cajun.Self) (sundial, error) { return sundial{outside}, nil }, cajun.Handle(glance, sundial.Glance)))
}

// TestNow checks that all contexts of Cajun have the time that Advance has moved. The time is beyond MaxDelay, so that the
// limit of Timer.At has to use it, too.
func TestNow(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		var seen sync.Map
		c := startWatches(t, &seen)
		ctx := t.Context()
		outside := &timepiece{seen: &seen}
		pid := cajun.NewPid(c.Client(), watches, "one")
		check := func(err error) {
			t.Helper()
			if err != nil {
				t.Fatal(err)
			}
		}
		expect := func(want time.Time, places ...string) {
			t.Helper()
			for _, place := range places {
				if got, ok := seen.Load(place); !ok || got.(time.Time).Sub(want).Abs() > time.Second {
					t.Errorf("%s has seen the time %v, want %v", place, got, want)
				}
			}
		}
		c.Advance(cajun.MaxDelay + day)
		now := time.Now().Add(cajun.MaxDelay + day)
		_, err := look.Call(ctx, pid, new(number))
		check(err)
		_, err = glance.Call(ctx, cajun.NewPid(c.Client(), sundials, "one"), new(number))
		check(err)
		check(ring.Send(ctx, pid, new(number)))
		check(wind.Send(ctx, pid, new(number)))
		events, err := ticks.Open(ctx, pid, new(number))
		check(err)
		for _, err := range events {
			check(err)
		}
		for place, n := range map[string]*cajun.Node{"Atomically": c.Node(0), "Atomically of the client": c.Client()} {
			check(cajun.Atomically(ctx, n, func(ctx context.Context) error { return outside.see(ctx, place) }))
		}
		c.Advance(0)
		seen.Store("Cluster.Now", c.Now())
		expect(now, "OnActivate", "handler", "one-way", "stream", "events", "Step", "Turn", "Atomically", "Atomically of the client",
			"Cluster.Now")
		c.Advance(time.Hour)
		expect(now.Add(time.Hour), "OnPassivate")
		c.Advance(2 * day)
		expect(now.Add(day), "one-way")
		check(outside.see(ctx, "the test"))
		expect(time.Now(), "the test")
	})
}

// stamper is a greeter that stores the time of the latest greeting.
type stamper struct{ greeter }

func (s *stamper) Greet(ctx context.Context, _ *greeterv1.GreetRequest) (*greeterv1.GreetResponse, error) {
	s.state.ExactlyOnce = uint64(cajun.Now(ctx).UnixMilli())
	return new(greeterv1.GreetResponse), nil
}

// TestNowInPreviews checks that an effect with the cluster's time is the same one after Advance.
func TestNowInPreviews(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		c := cajuntest.Start(t, 1, greeterv1cajun.HostGreeter(func(_ *cajun.Self, s *greeterv1.GreeterState) (*stamper, error) {
			return &stamper{greeter{state: s}}, nil
		}))
		var ids []string
		for range 2 {
			e, err := cajun.Preview(t.Context(), c.Client(), "greeting", func(ctx context.Context) error {
				_, err := greeterv1cajun.NewGreeterPid(c.Client(), "alice").Greet(cajun.WithLevel(ctx, guarantee.ExactlyOnce), new(greeterv1.GreetRequest))
				return err
			})
			if err != nil {
				t.Fatal(err)
			}
			ids = append(ids, e.GetId())
			c.Advance(100 * time.Hour)
		}
		if ids[0] == "" || ids[0] != ids[1] {
			t.Errorf("the effects have the IDs %q", ids)
		}
	})
}
