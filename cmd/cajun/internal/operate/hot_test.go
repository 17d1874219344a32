//go:build slow

package operate_test

import (
	"context"
	"fmt"
	"log/slog"
	"regexp"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	framework "github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun"
	labv1 "github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1/labv1cajun"
	"github.com/cajun-go/cajun/link"
)

// shopLoad is how some customers and the account "shop" pay each other.
type shopLoad struct {
	// isLocal puts the customers on the node of the shop, as a home does. The callers are always on the other node.
	isLocal, isOneWay, isRefund bool
	pause                       time.Duration
}

// busyActors returns the busy actors during a load, and two seconds after it.
func (load shopLoad) busyActors(t *testing.T) (during, after *adminv1.ListActorsResponse) {
	const customers = 8
	scripts := map[string]dryrun.Script{
		"credit": func(_ context.Context, a *dryrun.Account, _ string) error {
			a.State.Cents++
			return nil
		},
		"pay": func(ctx context.Context, a *dryrun.Account, to string) error {
			a.State.Cents--
			ctx = framework.WithLevel(ctx, framework.ExactlyOnce)
			if load.isOneWay {
				return a.Other(to).Tell(ctx, &labv1.Script{Name: "credit"})
			}
			_, err := a.Other(to).Run(ctx, &labv1.Script{Name: "credit"})
			return err
		},
	}

	bubble.Test(t, func(t *testing.T) {
		c := cajuntest.Start(t, 2, (&dryrun.Lab{Scripts: scripts}).Host(), framework.WithLogger(slog.New(slog.DiscardHandler)))
		ownerOf := func(key string) int {
			dryrun.Put(t, c.Node(0), key, 0)
			return c.Owner(labv1cajun.NewAccountPid(c.Node(0), key))
		}
		shopNode := ownerOf("shop")
		var keys []string
		for i := 0; len(keys) < customers; i++ {
			key := fmt.Sprint("customer-", i)
			isLocal := ownerOf(key) == shopNode
			if isLocal == load.isLocal {
				keys = append(keys, key)
			}
		}
		other := c.Node(1 - shopNode)
		list := func() *adminv1.ListActorsResponse {
			reply, err := extend.Engine(other).Admin().ListActors(t.Context(), &adminv1.ListActorsRequest{Busy: true})
			if err != nil {
				t.Error(err)
			}
			return reply
		}

		c.Faults(link.Faults{Delay: 20 * time.Millisecond})
		var isOver atomic.Bool
		var callers sync.WaitGroup
		for _, key := range keys {
			from, to := key, "shop"
			if load.isRefund {
				from, to = to, from
			}
			callers.Go(func() {
				for !isOver.Load() {
					_, err := labv1cajun.NewAccountPid(other, from).Run(t.Context(), &labv1.Script{Name: "pay", Text: to})
					if err != nil {
						t.Error(err)
						return
					}
					time.Sleep(load.pause)
				}
			})
		}
		time.Sleep(2500 * time.Millisecond)
		during = list()
		isOver.Store(true)
		callers.Wait()

		time.Sleep(2 * time.Second)
		after = list()
	})
	return during, after
}

func TestHotActor(t *testing.T) {
	for name, tt := range map[string]struct {
		load  shopLoad
		isHot bool
	}{
		"called by another node": {shopLoad{}, true},
		"calls another node":     {shopLoad{isRefund: true}, true},
		"local":                  {shopLoad{isLocal: true}, false},
		"cold":                   {shopLoad{pause: time.Second}, false},
		"one-way":                {shopLoad{isOneWay: true, pause: 50 * time.Millisecond}, false},
	} {
		t.Run(name, func(t *testing.T) {
			during, after := tt.load.busyActors(t)
			if len(after.GetActors()) > 0 {
				t.Errorf("busy after the load: %v", after)
			}
			if tt.isHot && during.GetActors()[0].GetKey() != "shop" {
				t.Errorf("the shop is not first: %v", during)
			}

			// The command has the real clock, by which a wait that has just begun in fake time has lasted for years.
			for _, a := range during.GetActors() {
				a.WaitingSince = nil
				a.RunningSince = nil
			}
			start(t, &replies{cluster: new(adminv1.GetClusterResponse), actors: during})
			want := map[string]string{"waiting": `\ANothing is stuck`}
			if tt.isHot {
				want = map[string]string{
					"waiting":                        `\AWHAT.*\nlab.v1.Account/shop .* block it (\d\d|100)% of the time: .*home.*one-way calls\n\z`,
					"waiting -o json":                `"type": "hot_actor"`,
					"waiting --longer-than 2000000h": `\ANothing is stuck`,
				}
			}
			for command, pattern := range want {
				_, stdout, stderr := cajun(t, command)
				if !regexp.MustCompile(pattern).MatchString(stdout) {
					t.Errorf("%s:\n%s%s", command, stdout, stderr)
				}
			}
		})
	}
}
