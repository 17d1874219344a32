//go:build unix

package update

import (
	"context"
	"log/slog"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	bankv1 "github.com/cajun-go/cajun/internal/test/released/update/testdata/gen/bank/v1"
	"github.com/cajun-go/cajun/internal/test/released/update/testdata/gen/bank/v1/bankv1cajun"
	"github.com/cajun-go/cajun/internal/test/thorough"
	"github.com/cajun-go/cajun/metadata/embedetcd"
)

// TestCalendarTimers sets timers with calendars before and after an update from the newest release. Then it undoes the
// update. The released node must go on with the timers, except for a paused one.
func TestCalendarTimers(t *testing.T) {
	thorough.Only(t, "it compiles the newest release, and waits for a full minute")
	t.Parallel()
	released, current := compile(t, newest(t)), compile(t, "")
	quiet := slog.New(slog.DiscardHandler)
	etcd, err := embedetcd.Start(t.Context(), t.TempDir(), embedetcd.WithLogger(quiet))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { etcd.Close() })
	address := etcd.Config().Endpoints[0]
	start := func(binary, name string) *process { return launch(t, binary, name, "-etcd", address, "-name", name) }
	old := start(released, "old")
	client, err := cajun.Start(t.Context(), cajunetcd.With(etcd.Config()), cajun.WithClientOnly(), cajun.WithLogger(quiet))
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	ctx, cancel := context.WithTimeout(t.Context(), 4*time.Minute)
	defer cancel()
	minutely, paused := bankv1cajun.NewAccountPid(client, "minutely"), bankv1cajun.NewAccountPid(client, "paused")
	set := func(account bankv1cajun.AccountPid) error {
		const everyMinute = "CRON_TZ=UTC 30-29 12-11 ? July-June Friday-Thursday" // the release only reads its stored form
		return cajun.Schedule(ctx, account.AccrueInterest, &bankv1.AccrueInterestRequest{}, cajun.Timer{Name: "t", Cron: everyMinute})
	}
	if err := set(minutely); err != nil { // the released node stores this timer, and the recent one the other
		t.Fatal(err)
	}
	recent := start(current, "recent")
	old.terminate()
	if err := set(paused); err != nil {
		t.Fatal(err)
	}
	change := &adminv1.ChangeTimerRequest{Kind: bankv1cajun.AccountKind, Key: "paused", Name: "t",
		Change: adminv1.TimerChange_TIMER_CHANGE_PAUSE}
	if r, err := client.Runtime().Admin().ChangeTimer(ctx, change); err != nil || !r.GetFound() {
		t.Fatalf("the timer is not paused: %v, %v", r, err)
	}
	old = start(released, "old again")
	recent.terminate()
	calls := func(account bankv1cajun.AccountPid) int64 {
		r, err := account.Statement(ctx, &bankv1.StatementRequest{})
		if err != nil {
			t.Fatal(err)
		}
		return r.GetAccount().GetInterestReceived()
	}
	beforePause := calls(paused) // a minute may have begun before the pause
	for before := calls(minutely); calls(minutely) == before; {
		if !pause(ctx, time.Second) {
			t.Fatal("the released node has not made the call of the timer")
		}
	}
	shown, err := client.Runtime().Admin().GetActor(ctx, &adminv1.GetActorRequest{Kind: bankv1cajun.AccountKind, Key: "minutely"})
	if err != nil || len(shown.GetTimers()) != 1 || shown.GetTimers()[0].GetDue().AsTime().Second() != 0 {
		t.Errorf("the released node has lost the due times of the timer: %v, %v", shown, err)
	}
	if n := calls(paused) - beforePause; n != 0 {
		t.Errorf("the released node has run a paused timer %d times", n)
	}
	old.terminate()
}
