package turns

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun"
	labv1 "github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1/labv1cajun"
)

func TestScheduleDropsNoCall(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		w := startTallies(t, 1, plainTally)
		timer := cajun.Timer{Name: "t", After: time.Second}
		a := pidTell{w, "a"}
		b := pidTell{w, "b"}
		for name, second := range map[string]func(context.Context, *phrase) error{
			"message":       b.Tell,
			"ignored error": func(ctx context.Context, r *phrase) error { _ = b.Tell(ctx, r); return nil },
			"call":          func(ctx context.Context, _ *phrase) error { return w.call(ctx, "b", "x") },
			"timer":         func(ctx context.Context, r *phrase) error { return cajun.Schedule(ctx, b.Tell, r, timer) },
			"Unschedule":    func(ctx context.Context, _ *phrase) error { return cajun.Unschedule(ctx, w.pid("b"), "t") },
			"SendAll": func(ctx context.Context, _ *phrase) error {
				return cajun.SendAll(ctx, labv1cajun.AccountPid.Tell, new(labv1.Script), cajun.Keys{"b"})
			},
		} {
			inOrder := func(ctx context.Context, r *phrase) error {
				if err := a.Tell(ctx, r); err != nil {
					return err
				}
				return second(ctx, r)
			}
			atOnce := func(ctx context.Context, r *phrase) error {
				var g errgroup.Group
				g.Go(func() error { return a.Tell(ctx, r) })
				g.Go(func() error { return second(ctx, r) })
				return g.Wait()
			}
			for _, f := range []func(context.Context, *phrase) error{inOrder, atOnce} {
				if err := cajun.Schedule(t.Context(), f, wrapperspb.String("x"), timer); err == nil || !strings.Contains(err.Error(), "several calls") {
					t.Errorf("%s: got %v, want a refusal", name, err)
				}
			}
		}
		own := errors.New("the function fails after its call")
		failing := func(ctx context.Context, r *phrase) error { return errors.Join(a.Tell(ctx, r), own) }
		if err := cajun.Schedule(t.Context(), failing, wrapperspb.String("x"), timer); !errors.Is(err, own) {
			t.Errorf("got %v, want the error of the function", err)
		}
		w.Advance(2 * time.Second)
		w.expect("a", "", "map[]")
		w.expect("b", "", "map[]")
	})
}

func TestScheduleStoresTheCallOfAWrapper(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		w := startTallies(t, 1, plainTally)
		header := ""
		w.block = func(ctx context.Context) { call, _ := cajun.CallFrom(ctx); header = call.Header("tenant") }
		wrapper := func(ctx context.Context, r *phrase) error {
			defer r.Reset()
			return pidTell{w, "a"}.Tell(cajun.WithHeader(ctx, "tenant", "acme"), r)
		}
		if err := cajun.Schedule(t.Context(), wrapper, wrapperspb.String("x block"), cajun.Timer{Name: "t", After: time.Second}); err != nil {
			t.Fatal(err)
		}
		w.expect("a", "", "map[]")
		w.Advance(2 * time.Second)
		w.expect("a", "", "map[x:1]")
		if header != "acme" {
			t.Errorf("the handler gets the header %q", header)
		}
	})
}

// ownPid is a type of the program that looks like a generated one.
type ownPid labv1cajun.AccountPid

func (p ownPid) TellTwice(ctx context.Context, r *labv1.Script) error {
	if err := labv1cajun.AccountPid(p).Tell(ctx, r); err != nil {
		return err
	}
	_ = labv1cajun.AccountPid(p).Tell(ctx, r)
	return nil
}

func TestSendAllDropsNoCall(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		l := &dryrun.Lab{Scripts: map[string]dryrun.Script{"send": func(ctx context.Context, _ *dryrun.Account, _ string) error {
			return cajun.SendAll(ctx, ownPid.TellTwice, new(labv1.Script), cajun.Keys{"b"})
		}}}
		c := neutral.Start(t, 1, l.Host())
		_, err := labv1cajun.NewAccountPid(c.Node(0), "a").Run(t.Context(), &labv1.Script{Name: "send"})
		if err == nil || !strings.Contains(err.Error(), "nothing is sent") {
			t.Errorf("got %v, want a refusal", err)
		}
	})
}
