//go:build slow

package operate_test

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"testing"
	"time"

	actors "github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/console"
	"github.com/cajun-go/cajun/guarantee"
	auditv1 "github.com/cajun-go/cajun/internal/test/support/gen/audit/v1"
	"github.com/cajun-go/cajun/internal/testserver"
)

func TestVersionsMoveAndRewind(t *testing.T) {
	orders := &actors.Kind{Name: "shop.v1.Order", Delivery: guarantee.ExactlyOnce, Shards: 2}
	fulfil := func(version uint32) *actors.OneWay[*auditv1.Request] {
		return actors.NewOneWay[*auditv1.Request](orders, "Fulfil", actors.MethodOptions{Version: version})
	}
	code := func(p *work, _ *auditv1.Request) error {
		p.Sleep("first hour", time.Hour)
		name := "charge"
		if p.Version() == 1 {
			name = "bill"
		}
		_, err := actors.Step(p, name, func(context.Context, string) (int, error) { return 4200, nil })
		err = errors.Join(err, p.Turn("note", func(context.Context, account) error { return nil }))
		p.Sleep("rest", 100*time.Hour)
		return err
	}
	host := func(version uint32) actors.Option {
		spawn := func(*actors.Self, *auditv1.AccountState) (account, error) { return account{}, nil }
		return actors.HostWithState(orders, spawn, actors.HandleProcess(fulfil(version), code))
	}

	address := testserver.FreeAddress(t)
	c := queueCluster{t: t, Cluster: cajuntest.Start(t, 0)}
	first := c.Add(host(0))
	c.Add(console.With(address, console.WithAuthorize(func(r *http.Request) (console.Operator, error) {
		token := r.Header.Get("Authorization")
		return console.Operator{Name: "olga", Data: strings.Contains(token, "data"), Changes: strings.Contains(token, "changes")}, nil
	})))
	t.Setenv("CAJUN_ADDR", address)
	t.Setenv("CAJUN_TOKEN", "data,changes")
	for _, key := range []string{"late", "early"} {
		c.Advance(2 * time.Hour)
		if err := fulfil(0).Send(t.Context(), actors.NewPid(c.Client(), orders, key), &auditv1.Request{Set: &auditv1.AccountState{Owner: "Ada"}}); err != nil {
			t.Fatal(err)
		}
	}
	c.Advance(time.Minute)
	c.want(0, "processes move Order Fulfil --yes", "0 workflows moved, and 2 had")
	deploy := func(old int, version uint32) int {
		next := c.Add(host(version))
		if err := c.Node(old).Drain(t.Context()); err != nil {
			t.Fatal(err)
		}
		return next
	}
	second := deploy(first, 1)

	c.want(0, "processes versions", `shop.v1.Order Fulfil 0 2 2 waiting`)
	c.want(1, "processes move Order Fulfil", "add --yes")
	c.want(4, "processes move Order Fulfil --yes --token data", "Changes")
	c.want(1, "processes move Order Fulfil --yes", "1 workflow moved, and 0 had", `Order/late \d+ 0 .*"charge".*"bill"`, "1 workflow did not move")
	c.want(0, "processes move Order/early Fulfil --yes", "0 workflows moved, and 1 had")
	c.want(0, "processes versions --token none", `shop.v1.Order Fulfil 0 1 1 waiting\nshop.v1.Order Fulfil 1 1 1 `)
	c.want(0, "processes Order", `Order/early Fulfil v1 \d+`, `Order/late Fulfil \d+`, `WORKFLOW VERSION OPEN STATUS\nFulfil 0 1 1 waiting\nFulfil 1 1 `)

	c.want(1, "processes rewind Order/late Fulfil charge", "charge its effect may repeat", "note its changes and calls repeat", "add --yes")
	c.want(4, "processes rewind Order/late Fulfil charge --yes --token changes", "Data")
	c.want(1, "processes rewind Order/late Fulfil bill --yes", `no step "bill"`)
	c.want(0, "processes rewind Order/late Fulfil note --yes", "!charge", "continues before the step note")
	c.want(0, "events", `olga .*asks to rewind process`, `olga .*asks to move processes`)

	c.Advance(2 * time.Hour)
	deploy(second, 0)
	c.want(0, "processes Order --status stopped", `Order/early Fulfil v1 .*stopped: .*versions 0 to 0`, "!late")
	c.want(0, "processes Order --status stopped --token none", `stopped: \(hidden\)`)
	c.want(0, "processes cancel Order/early Fulfil --yes")
	c.Advance(100 * time.Hour)
	c.want(0, "processes show Order/late Fulfil", "Version: 0", "Status: ended", `Request: {"set":{"owner":"Ada"}}`, `charge step .*result: \(4 bytes, not shown\)`, "!4200")
	c.want(4, "processes show Order/late Fulfil --token changes", "!Ada")
}

// A stop counts no failure, and yet needs an operator.
func TestStoppedWorkflowIsReported(t *testing.T) {
	orders := &actors.Kind{Name: "shop.v1.Order", Delivery: guarantee.ExactlyOnce, Shards: 2}
	fulfil := actors.NewOneWay[*auditv1.Request](orders, "Fulfil", actors.MethodOptions{})
	host := func(step string) actors.Option {
		spawn := func(*actors.Self, *auditv1.AccountState) (account, error) { return account{}, nil }
		return actors.HostWithState(orders, spawn, actors.HandleProcess(fulfil, func(p *work, _ *auditv1.Request) error {
			p.Sleep(step, time.Hour)
			return nil
		}))
	}

	address := testserver.FreeAddress(t)
	c := queueCluster{t: t, Cluster: cajuntest.Start(t, 0)}
	node := c.Add(host("rest"))
	c.Add(console.With(address, console.WithAuthorize(func(r *http.Request) (console.Operator, error) {
		return console.Operator{Name: "olga", Data: !strings.Contains(r.Header.Get("Authorization"), "none"), Changes: true}, nil
	})))
	t.Setenv("CAJUN_ADDR", address)
	deploy := func(step string) {
		next := c.Add(host(step))
		if err := c.Node(node).Drain(t.Context()); err != nil {
			t.Fatal(err)
		}
		node = next
	}
	if err := fulfil.Send(t.Context(), actors.NewPid(c.Client(), orders, "17"), &auditv1.Request{}); err != nil {
		t.Fatal(err)
	}
	c.Advance(time.Minute)

	deploy("nap")
	c.Advance(time.Hour)
	c.want(0, "waiting", `Order/17 Fulfil .*has stopped.*"rest".*"nap"`, "!cannot be delivered")
	c.want(0, "waiting --token none", "has stopped", "!rest")
	c.want(0, "status", "cluster version v0.8.0", "Problems", `Order/17 Fulfil .*has stopped`)
	c.want(0, "processes cancel Order/17 Fulfil --compensate --yes", "stays stopped")

	deploy("rest")
	c.Advance(2 * time.Minute)
	c.want(0, "waiting", "!has stopped")
}
