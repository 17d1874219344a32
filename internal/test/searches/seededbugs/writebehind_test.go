package seededbugs

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	pids "github.com/cajun-go/cajun/internal/test/support/gen/mistakes/v1/mistakesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/simtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// match is an actor whose method Score is write-behind.
type match struct{ state *value }

func matches() cajun.Option {
	return pids.HostMatch(func(_ *cajun.Self, s *value) (*match, error) { return &match{s}, nil })
}

func (m *match) Score(context.Context, *value) (*value, error) {
	m.state.Number++
	return m.state, nil
}

func (m *match) Get(context.Context, *value) (*value, error) { return m.state, nil }

// rewardForUnstoredScore pays for a goal that it has seen outside of a transaction.
func rewardForUnstoredScore(s *cajuntest.Sim, isMended bool) {
	client := s.Start(2, matches(), things(adding))
	game := pids.NewMatchPid(client, "1")
	wallet := pids.NewThingPid(client, "ann")
	s.Go("ann", func(ctx context.Context) {
		if _, err := game.Score(ctx, &value{}); err != nil {
			return
		}
		if !isMended {
			must(s, second(wallet.Change(ctx, &value{})))
			return
		}
		must(s, cajun.Atomically(ctx, client, func(ctx context.Context) error {
			goals, err := game.Get(ctx, &value{})
			if err != nil || goals.GetNumber() == 0 {
				return err
			}
			return second(wallet.Change(ctx, &value{}))
		}))
	})
	s.Settle(0)

	goals, err := game.Get(s.Context(), &value{})
	must(s, err)
	rewards, err := wallet.Get(s.Context(), &value{})
	must(s, err)
	if rewards.GetNumber() > goals.GetNumber() {
		s.Errorf("%d rewards are paid for %d goals", rewards.GetNumber(), goals.GetNumber())
	}
}

// ticketsFromUnstoredScore takes the replies of a write-behind method as unique numbers. That needs a loss between two calls.
func ticketsFromUnstoredScore(s *cajuntest.Sim, isMended bool) {
	game := pids.NewMatchPid(s.Start(2, matches()), "1")
	s.Go("ann", func(ctx context.Context) {
		if isMended {
			ctx = cajun.WithLevel(ctx, cajun.ExactlyOnce)
		}
		isTaken := map[int64]bool{}
		for range 3 {
			ticket, err := game.Score(ctx, &value{})
			if err != nil {
				time.Sleep(time.Second)
				continue
			}
			if isTaken[ticket.GetNumber()] {
				s.Errorf("the ticket %d is given out twice", ticket.GetNumber())
			}
			isTaken[ticket.GetNumber()] = true
		}
	})
	s.Settle(0)
}

func TestReportNamesLostChanges(t *testing.T) {
	report := simtest.Search(t, func(s *cajuntest.Sim) { rewardForUnstoredScore(s, false) })
	if !strings.Contains(report.Text, "unstored changes are lost: Match/1") {
		t.Errorf("the report does not name the loss:\n%s", report.Text)
	}
}

// TestSleepOutlastsStoreWithin checks that no fault loses a change after the time that its method declares.
func TestSleepOutlastsStoreWithin(t *testing.T) {
	thorough.Only(t, "a search takes seconds")
	cajuntest.Simulate(t, func(s *cajuntest.Sim) {
		game := pids.NewMatchPid(s.Start(2, matches()), "1")
		s.Go("ann", func(ctx context.Context) {
			_, _ = game.Score(ctx, &value{}) // it may fail, or be lost
			s.Sleep(ctx, time.Hour)

			before, err := game.Get(ctx, &value{})
			must(s, err)
			after, err := game.Get(ctx, &value{})
			must(s, err)
			if after.GetNumber() < before.GetNumber() {
				s.Error("a goal is lost after an hour")
			}
		})
		s.Settle(0)
	})
}
