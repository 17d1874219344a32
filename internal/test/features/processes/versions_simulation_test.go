package processes

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/test/support/simtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// This file lets cajuntest.Simulate deploy version 2 of a process, which sends an invoice instead of charging a card.

// A billing is the code of both versions. call runs a step with an effect.
type billing func(p *process, call func(name string) error) error

func correctBilling(p *process, call func(string) error) error {
	payment := "invoice"
	if p.Version() < 2 {
		payment = "charge"
	}
	if err := call(payment); err != nil {
		return err
	}
	waitFor(p, "packed", cajun.NoLimit)
	p.Sleep("pickup", time.Hour)
	return call("ship")
}

// deployment describes the programs of a scenario.
type deployment struct {
	code billing
	// oldest is the oldest version of the next program.
	oldest uint32
	// before is the code of a program with version 2 that the scenario starts with. With nil, it starts with version 1 of code.
	before billing
}

func (d deployment) scenario(s *cajuntest.Sim) {
	steps := make(map[string]string) // by their keys
	host := func(oldest uint32, b billing) cajun.Option {
		return new(versionedOrders).host(oldest, 2, func(p *process) error {
			return b(p, func(name string) error {
				return p.Step(name, func(ctx context.Context, key string) error {
					return s.Outside(ctx, name, func() { steps[key] = name })
				})
			})
		})
	}
	first := cajun.Options(host(1, d.code), cajun.WithProcessVersion(versionedPid.Fulfil, 1))
	if d.before != nil {
		first = host(1, d.before)
	}
	order := versionedOrder(s.Start(2, first), "a")
	s.Next(host(max(d.oldest, 1), d.code))

	s.Go("ann", func(ctx context.Context) {
		if err := order.Fulfil(ctx, new(wrappedString)); err != nil {
			s.Fatal(err)
		}
		s.Sleep(ctx, time.Hour)
		if _, err := order.Signal(ctx, &wrappedString{Value: "packed"}); err != nil {
			s.Fatal(err)
		}
	})
	s.Settle(2 * time.Hour)

	var names []string
	for _, name := range steps {
		names = append(names, name)
	}
	slices.Sort(names)
	if got := strings.Join(names, " "); got != "charge ship" && got != "invoice ship" {
		s.Errorf("the effects are %q", got)
	}
}

func TestSimulatedDeploymentPasses(t *testing.T) {
	thorough.Slow(t, "it makes some hundred runs")
	cajuntest.Simulate(t, deployment{code: correctBilling}.scenario)
}

// After the rollback, the process has to wait until the next program is back.
func TestSimulatedRollbackLacksNewVersion(t *testing.T) {
	thorough.Slow(t, "it starts a child process")
	const plan = "1; deploy at ann calls Order/a.Fulfil#1; roll-back at ann calls Order/a.Signal#1"
	timeline, failed := simtest.Output(t, func(t *testing.T) { cajuntest.Simulate(t, deployment{code: correctBilling}.scenario) }, "-cajun.replay", plan)

	rest := timeline
	for _, event := range []string{"outside: invoice", "Order/a.Fulfil waits, because the node lacks its version 2", "is deployed again", "outside: ship"} {
		_, after, found := strings.Cut(rest, event)
		if failed || !found {
			t.Fatalf("the run has failed, or lacks %q at its place:\n%s", event, timeline)
		}
		rest = after
	}
}

func TestSimulatedDeploymentFindsMistakes(t *testing.T) {
	thorough.Slow(t, "it starts child processes")
	// forgetting returns the code in which one version does not bill.
	forgetting := func(version int) billing {
		return func(p *process, call func(string) error) error {
			if p.Version() == version {
				return call("ship")
			}
			return correctBilling(p, call)
		}
	}
	charging := func(p *process, call func(string) error) error {
		return correctBilling(p, func(name string) error { return call(strings.Replace(name, "invoice", "charge", 1)) })
	}

	for name, c := range map[string]struct {
		deployment
		report      string
		needsDeploy bool
	}{
		"broken old path":   {deployment{code: forgetting(1)}, `the effects are "ship"`, false},
		"broken new path":   {deployment{code: forgetting(2)}, `the effects are "ship"`, true},
		"forgotten version": {deployment{code: correctBilling, before: charging}, "Order/a.Fulfil does not go on", true},
		"old path removed":  {deployment{code: correctBilling, oldest: 2}, "the node lacks its version 1", true},
	} {
		t.Run(name, func(t *testing.T) {
			r := simtest.Search(t, c.scenario)
			if !strings.Contains(r.Text, c.report) || strings.Contains(r.Plan, "deploy") != c.needsDeploy {
				t.Errorf("the report lacks %q, or has the wrong plan:\n%s", c.report, r.Text)
			}
		})
	}
}
