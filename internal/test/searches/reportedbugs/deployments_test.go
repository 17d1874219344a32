//go:build slow

package reportedbugs

import (
	"context"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	pb "github.com/cajun-go/cajun/internal/test/support/gen/reported/v1"
	actors "github.com/cajun-go/cajun/internal/test/support/gen/reported/v1/reportedv1cajun"
)

// insertedStep deploys a further step at a place that running processes have passed. They stop.
// After https://github.com/PostHog/posthog/pull/69046
func insertedStep(s *cajuntest.Sim, mended bool) {
	newExport := func(_ *cajun.Self, state *pb.ExportState) (*export, error) { return &export{state}, nil }
	client := s.Start(3, actors.HostExport(newExport, exporter{s: s}), cajun.WithProcessVersion(actors.ExportPid.Run, 0))
	pid := actors.NewExportPid(client, "acme")
	s.Next(actors.HostExport(newExport, exporter{s: s, checksQuota: true, mended: mended}))
	s.Go("ann", func(ctx context.Context) { check(s, pid.Run(ctx, &empty{})) })
	s.Settle(2 * time.Hour)
	if !read(s, pid.Get).GetDone() {
		s.Error("the export has not ended")
	}
}

type export struct{ state *pb.ExportState }

func (e *export) Get(context.Context, *empty) (*pb.ExportState, error) { return e.state, nil }

type exporter struct {
	s                   *cajuntest.Sim
	checksQuota, mended bool
}

func (e exporter) Run(p *cajun.Process[*export], _ *empty) error {
	if e.checksQuota && (!e.mended || p.Version() >= 1) {
		if err := p.Step("quota", outside(e.s, "quota", func() {})); err != nil {
			return err
		}
	}
	if err := p.Step("copy", outside(e.s, "copy", func() {})); err != nil {
		return err
	}
	p.Sleep("download", time.Hour)
	return p.Turn("done", func(_ context.Context, e *export) error {
		e.state.Done = true
		return nil
	})
}

// newerRequest stores work in a form that only the new program reads correctly. After a rollback, the old one overlooks the discount.
// After https://github.com/sidekiq-cron/sidekiq-cron/pull/392
func newerRequest(s *cajuntest.Sim, mended bool) {
	program := func(bill *pb.BillRequest, amount func(*pb.BillRequest) int64) cajun.Option {
		return actors.HostSubscription(func(self *cajun.Self, state *pb.SubscriptionState) (*subscription, error) {
			return &subscription{actors.NewSubscriptionPid(self, self.Key()), state, bill, amount}, nil
		})
	}
	pid := actors.NewSubscriptionPid(s.Start(3, program(&pb.BillRequest{Cents: 800}, (*pb.BillRequest).GetCents)), "ann")
	if mended {
		s.Next(program(&pb.BillRequest{Cents: 800, ListCents: 1000}, (*pb.BillRequest).GetCents))
	} else {
		s.Next(program(&pb.BillRequest{Cents: 1000, DiscountCents: 200}, func(r *pb.BillRequest) int64 {
			return r.GetCents() - r.GetDiscountCents()
		}))
	}
	s.Go("ann", func(ctx context.Context) {
		_, err := pid.Subscribe(ctx, &empty{})
		check(s, err)
	})
	s.Settle(2 * trial)
	if got := read(s, pid.Get).GetBilledCents(); got != 800 {
		s.Errorf("%d cents are billed", got)
	}
}

const trial = 24 * time.Hour

type subscription struct {
	pid    actors.SubscriptionPid
	state  *pb.SubscriptionState
	bill   *pb.BillRequest             // what this program writes
	amount func(*pb.BillRequest) int64 // how it reads
}

func (s *subscription) Subscribe(ctx context.Context, _ *empty) (*empty, error) {
	return &empty{}, cajun.Schedule(ctx, s.pid.Bill, s.bill, cajun.Timer{Name: "bill", After: trial})
}

func (s *subscription) Bill(_ context.Context, r *pb.BillRequest) error {
	s.state.BilledCents += s.amount(r)
	return nil
}

func (s *subscription) Get(context.Context, *empty) (*pb.SubscriptionState, error) {
	return s.state, nil
}
