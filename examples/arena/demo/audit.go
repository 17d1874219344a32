package demo

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"

	"github.com/cajun-go/cajun"
	arenav1 "github.com/cajun-go/cajun/examples/gen/arena/v1"
	"github.com/cajun-go/cajun/examples/gen/arena/v1/arenav1cajun"
	"github.com/cajun-go/cajun/examples/internal/audit"
)

// Reward is what one player gets for one match.
type Reward struct {
	Player, Room string
	Coins        int32
}

// Evidence is what the rooms owe, and what the players have received.
type Evidence struct {
	Finished, Running int
	// Owed and Paid count each reward.
	Owed, Paid map[Reward]int
}

// Collect reads the committed states of all rooms, and the payments of all players. Rewards can be in transit meanwhile.
func Collect(ctx context.Context, node *cajun.Node) (Evidence, error) {
	e := Evidence{Owed: map[Reward]int{}, Paid: map[Reward]int{}}
	for room, err := range arenav1cajun.RoomsByKey(node).States(ctx) {
		if err != nil {
			return e, err
		}
		if room.State.TicksLeft > 0 {
			e.Running++
			continue
		}
		e.Finished++
		for _, pawn := range room.State.Pawns {
			e.Owed[Reward{pawn.Name, room.Pid.Key(), pawn.Score}]++
		}
	}

	for player, err := range arenav1cajun.PlayersByKey(node).All(ctx) {
		if err != nil {
			return e, err
		}
		if err := e.addPayments(ctx, player); err != nil {
			return e, err
		}
	}
	return e, nil
}

func (e Evidence) addPayments(ctx context.Context, player arenav1cajun.PlayerPid) error {
	for after := int64(0); ; {
		page, err := player.Payments(ctx, &arenav1.PaymentsRequest{After: after})
		if err != nil || len(page.Payments) == 0 {
			return err
		}
		for _, payment := range page.Payments {
			e.Paid[Reward{player.Key(), payment.Reward.GetRoom(), payment.Reward.GetCoins()}]++
			after = payment.Number
		}
	}
}

// Check returns a complaint for each reward that was not paid exactly once, and for each payment that no finished match owes.
func (e Evidence) Check() (complaints []string) {
	for r := range e.Owed {
		if e.Paid[r] != 1 {
			complaints = append(complaints, fmt.Sprintf("%q was paid the %d coins of match %s %d times", r.Player, r.Coins, r.Room, e.Paid[r]))
		}
	}
	for r := range e.Paid {
		if e.Owed[r] == 0 {
			complaints = append(complaints, fmt.Sprintf("%q was paid %d coins that match %s does not owe", r.Player, r.Coins, r.Room))
		}
	}
	slices.Sort(complaints)
	return complaints
}

// Report is the result of a run.
type Report struct {
	Kills    int `json:"kills"`
	Finished int `json:"finishedMatches"`
	Running  int `json:"runningMatches"`
	Rewards  int `json:"rewards"`
	PaidOnce int `json:"paidOnce"`
	audit.Findings
}

// report audits the cluster and prints the result. It returns an error unless the audit shows that each reward was paid once.
func report(ctx context.Context, s Settings, node *cajun.Node, kills int) error {
	collect := func(ctx context.Context) (Evidence, error) { return Collect(ctx, node) }
	e, complaints, err := audit.Repeat(ctx, collect, Evidence.Check)
	if err != nil {
		return fmt.Errorf("the audit did not finish: %w", err)
	}

	r := Report{Kills: kills, Finished: e.Finished, Running: e.Running, Rewards: len(e.Owed)}
	for reward := range e.Owed {
		if e.Paid[reward] == 1 {
			r.PaidOnce++
		}
	}
	r.AddViolations(complaints...)

	var open error
	if e.Finished == 0 && s.Duration > 0 { // a user may leave early with Ctrl-C
		open = errors.New("no match has finished, so the run proves nothing: use a longer -duration")
	}
	verdict := r.Judge(open)
	if s.JSON {
		return errors.Join(verdict, audit.PrintJSON(os.Stdout, r))
	}
	return errors.Join(verdict, r.Print(os.Stdout, verdict,
		audit.Rowf("Kills", "%d", r.Kills),
		audit.Rowf("Matches", "%d finished, %d still running", r.Finished, r.Running),
		audit.Rowf("Rewards", "%d of %d paid exactly once", r.PaidOnce, r.Rewards)))
}
