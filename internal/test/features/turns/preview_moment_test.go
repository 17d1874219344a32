package turns

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun"
	labv1 "github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1/labv1cajun"
	"github.com/cajun-go/cajun/runtime/engine"
)

// TestPreviewWithoutStoreShowsOneMoment lets an actor give up its lock between the two reads of a preview.
func TestPreviewWithoutStoreShowsOneMoment(t *testing.T) {
	inLab(t, nil, func(s *previewLab) {
		client := s.Add(extend.WithConfig(func(c *engine.Config) error {
			c.State = nil
			c.ClientOnly = true
			return nil
		}))
		if engine.PartsOf(extend.Engine(s.Node(client))).Effects().Calls.State != nil {
			s.Fatal("the node has a state store")
		}
		dryrun.Put(s, s.Node(0), "bob", 1)
		alice := labv1cajun.NewAccountPid(s.Node(client), "alice")
		bob := labv1cajun.NewAccountPid(s.Node(client), "bob")
		var commits, sum int64
		pay := sync.OnceValue(func() error {
			s.Partition(client, s.Owner(alice))
			defer s.Heal()
			err := cajun.Atomically(s.TB.Context(), s.Node(0), func(ctx context.Context) error {
				_, err := labv1cajun.NewAccountPid(s.Node(0), "alice").Pay(cajun.WithLevel(ctx, cajun.ExactlyOnce), &labv1.PayRequest{To: "bob", Cents: 100})
				return err
			})
			commits = s.store.commits.Load()
			return err
		})
		ctx, cancel := context.WithTimeout(s.TB.Context(), time.Minute)
		defer cancel()
		_, err := cajun.Preview(ctx, s.Node(client), "sum", func(ctx context.Context) error {
			a, errA := alice.Get(ctx, new(emptypb.Empty))
			var errPay error
			harness.Aside(func() { errPay = pay() })
			b, errB := bob.Get(ctx, new(emptypb.Empty))
			sum = a.GetCents() + b.GetCents()
			return errors.Join(errA, errPay, errB)
		})
		if err != nil || sum != 501 {
			s.Errorf("the preview has seen the sum %d, and has returned %v", sum, err)
		}
		if result, err := s.try(client, `Account/alice Pay {"to":"bob","cents":1}`, ""); err != nil || result.Effect.GetId() == "" {
			s.Errorf("a preview with changes returns %v, %v", result.Effect, err)
		}
		began := time.Now()
		if got := fmt.Sprint(s.get("alice").GetCents(), s.get("bob").GetCents()); got != "400 101" || time.Since(began) > 0 {
			s.Errorf("the accounts have %s, and were locked for %v", got, time.Since(began))
		}
		if n := s.store.commits.Load() - commits; n != 0 {
			s.Errorf("the previews have made %d commits", n)
		}
	})
}
