//go:build slow && unix

package update

import (
	"context"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	bankv1 "github.com/cajun-go/cajun/internal/test/released/update/testdata/gen/bank/v1"
	"github.com/cajun-go/cajun/internal/test/released/update/testdata/gen/bank/v1/bankv1cajun"
	"github.com/cajun-go/cajun/runtime/engine"
)

// TestCalendarTimers sets timers with calendars before and after an update from the newest release. Then it undoes the
// update. The released node must go on with the timers, except for a paused one.
func TestCalendarTimers(t *testing.T) { besideNewest(t, calendarTimers) }

func calendarTimers(t *testing.T, released string) {
	s := newEtcd(t).keepVersion()
	old := s.launch(released, "old")
	// Only a host follows the cluster's time, and can move it.
	client := s.node(cajun.Host(&cajun.Kind{Name: "update.v1.Idle", Shards: 1}, func(self *cajun.Self) (*cajun.Self, error) { return self, nil }))
	current := compile(t, present, program)
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	minutely := bankv1cajun.NewAccountPid(client, "minutely")
	paused := bankv1cajun.NewAccountPid(client, "paused")
	set := func(account bankv1cajun.AccountPid) error {
		const everyMinute = "CRON_TZ=UTC 30-29 12-11 ? July-June Friday-Thursday"
		return cajun.Schedule(ctx, account.AccrueInterest, &bankv1.AccrueInterestRequest{}, cajun.Timer{Name: "t", Cron: everyMinute})
	}
	if err := set(minutely); err != nil { // the released node stores this timer, and the recent one the other
		t.Fatal(err)
	}
	recent := s.launch(current, "recent")
	old.terminate()
	if err := set(paused); err != nil {
		t.Fatal(err)
	}
	change := &adminv1.ChangeTimerRequest{Kind: bankv1cajun.AccountKind, Key: "paused", Name: "t",
		Change: adminv1.TimerChange_TIMER_CHANGE_PAUSE}
	if r, err := extend.Engine(client).Admin().ChangeTimer(ctx, change); err != nil || !r.GetFound() {
		t.Fatalf("the timer is not paused: %v, %v", r, err)
	}
	old = s.launch(released, "old again")
	recent.terminate()
	calls := func(account bankv1cajun.AccountPid) int64 {
		r, err := account.Statement(ctx, &bankv1.StatementRequest{})
		if err != nil {
			t.Fatal(err)
		}
		return r.GetAccount().GetInterestReceived()
	}
	beforePause := calls(paused) // a minute may have begun before the pause
	before := calls(minutely)
	clock := engine.PartsOf(extend.Engine(client)).Actors().Clock
	if err := clock.AdvanceTo(ctx, clock.Now()+int64(time.Minute)); err != nil {
		t.Fatal(err)
	}
	for calls(minutely) == before {
		if !pause(ctx, 10*time.Millisecond) {
			t.Fatal("the released node has not made the call of the timer")
		}
	}
	shown, err := extend.Engine(client).Admin().GetActor(ctx, &adminv1.GetActorRequest{Kind: bankv1cajun.AccountKind, Key: "minutely"})
	if err != nil || len(shown.GetTimers()) != 1 || shown.GetTimers()[0].GetDue().AsTime().Second() != 0 {
		t.Errorf("the released node has lost the due times of the timer: %v, %v", shown, err)
	}
	if n := calls(paused) - beforePause; n != 0 {
		t.Errorf("the released node has run a paused timer %d times", n)
	}
	old.terminate()
}
