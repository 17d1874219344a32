package data

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	keepv1 "github.com/cajun-go/cajun/internal/test/searches/crashtest/gen/keep/v1"
	"github.com/cajun-go/cajun/internal/test/searches/crashtest/gen/keep/v1/keepv1cajun"
)

// longAfter is longer than any test will open the databases.
const longAfter = 50 * 365 * 24 * time.Hour

// HostClerks returns the option for a node that hosts clerks. The steps of their processes return the name of the program, so
// a test sees whether a step has run again.
func HostClerks(program string) cajun.Option {
	return keepv1cajun.HostClerk(func(_ *cajun.Self, s *keepv1.ClerkState) (*clerk, error) { return &clerk{s}, nil }, orders{program})
}

type clerk struct{ state *keepv1.ClerkState }

func (c *clerk) Rename(_ context.Context, r *keepv1.GreetRequest) (*keepv1.ClerkState, error) {
	c.state.Name = r.GetName()
	return c.state, nil
}

func (c *clerk) Approve(context.Context, *keepv1.GetRequest) (*keepv1.ClerkState, error) {
	c.state.Approved = true
	return c.state, nil
}

func (c *clerk) Ring(ctx context.Context, r *keepv1.AddRequest) error {
	call, _ := cajun.CallFrom(ctx)
	c.state.Log = append(c.state.Log, fmt.Sprintf("ring %d for %s UTC", r.GetN(), call.Due.UTC().Format("15:04")))
	return nil
}

func (c *clerk) Get(context.Context, *keepv1.GetRequest) (*keepv1.ClerkState, error) {
	return c.state, nil
}

type orders struct{ program string }

func (o orders) Order(p *cajun.Process[*clerk], r *keepv1.AddRequest) error {
	charger, err := cajun.Step(p, "charge", func(context.Context, string) (string, error) { return o.program, nil })
	if err != nil {
		return err
	}
	sum, err := cajun.Turn(p, "book", func(_ context.Context, c *clerk) (int64, error) {
		c.state.Sum += r.GetN()
		return c.state.Sum, nil
	})
	if err != nil {
		return err
	}
	if r.GetN() < 0 {
		return p.Step("refuse", func(context.Context, string) error { return cajun.Final(errors.New("refused on purpose")) })
	}
	cajun.Wait(p, "approval", longAfter, func(c *clerk) (bool, bool) { return true, c.state.GetApproved() })
	return p.Turn("finish", func(_ context.Context, c *clerk) error {
		c.state.Log = append(c.state.Log, fmt.Sprintf("%s has charged %d, and %s has finished", charger, sum, o.program))
		return nil
	})
}

// FillClerks stores two unique names, timers with dates, and processes that wait, have ended and have failed. It returns when
// the processes have come this far.
func FillClerks(ctx context.Context, node *cajun.Node) error {
	pid := func(key string) keepv1cajun.ClerkPid { return keepv1cajun.NewClerkPid(node, key) }
	timer := func(n int64, t cajun.Timer) error {
		return cajun.Schedule(ctx, pid("timed").Ring, &keepv1.AddRequest{N: n}, t)
	}
	failure := func(_ any, err error) error { return err }
	err := errors.Join(
		failure(pid("named").Rename(ctx, &keepv1.GreetRequest{Name: "Ann"})),
		failure(pid("renamed").Rename(ctx, &keepv1.GreetRequest{Name: "Bob"})),
		failure(pid("renamed").Rename(ctx, &keepv1.GreetRequest{Name: "Robert"})),
		timer(1, cajun.Timer{Name: "nightly", Cron: "0 2 * * *", Zone: "Asia/Tokyo"}),
		timer(2, cajun.Timer{Name: "paused", Cron: "0 1 * * *", Zone: "Asia/Tokyo"}),
		timer(3, cajun.Timer{Name: "dated", At: time.Now().Add(longAfter)}),
		failure(extend.Engine(node).Admin().ChangeTimer(ctx, &adminv1.ChangeTimerRequest{Kind: keepv1cajun.ClerkKind, Key: "timed",
			Name: "paused", Change: adminv1.TimerChange_TIMER_CHANGE_PAUSE})),
		failure(pid("ended").Approve(ctx, &keepv1.GetRequest{})),
		pid("ended").Order(ctx, &keepv1.AddRequest{N: 3}),
		pid("waiting").Order(ctx, &keepv1.AddRequest{N: 5}),
		pid("failed").Order(ctx, &keepv1.AddRequest{N: -1}),
	)
	if err != nil {
		return err
	}
	for key, want := range map[string]adminv1.Process_Status{
		"ended": adminv1.Process_STATUS_ENDED, "waiting": adminv1.Process_STATUS_WAITING, "failed": adminv1.Process_STATUS_DEAD,
	} {
		for {
			shown, err := extend.Engine(node).Admin().GetActor(ctx, &adminv1.GetActorRequest{Kind: keepv1cajun.ClerkKind, Key: key})
			if err != nil {
				return err
			}
			if all := shown.GetProcesses(); len(all) == 1 && all[0].GetStatus() == want {
				break
			}
			select {
			case <-time.After(100 * time.Millisecond):
			case <-ctx.Done():
				return fmt.Errorf("the processes of %s are %v: %w", key, shown.GetProcesses(), ctx.Err())
			}
		}
	}
	return nil
}
