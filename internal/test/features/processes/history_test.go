package processes

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

// shown returns the processes of an actor as operators see them: "Status: step, step".
func shown(t *testing.T, c *harness.World, pid cajun.Pid) string {
	t.Helper()
	r, err := extend.Engine(c.Client()).Admin().GetActor(t.Context(), &adminv1.GetActorRequest{Kind: orders.Name, Key: "17"})
	if err != nil {
		t.Fatal(err)
	}
	var all []string
	for _, p := range r.GetProcesses() {
		var steps []string
		for _, s := range p.GetSteps() {
			name := s.GetName()
			if s.GetEnded() == nil {
				name += "…"
			}
			if s.GetError() != "" {
				name += "!"
			}
			steps = append(steps, name)
		}
		all = append(all, strings.TrimPrefix(p.GetStatus().String(), "STATUS_")+": "+strings.Join(steps, ", "))
	}
	return strings.Join(all, "; ")
}

// TestShown checks what operators see of a process: while it runs, fails, waits, and after its end. The record of an ended
// process stays for 7 days, and then leaves the store although nobody calls the actor.
func TestShown(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		works := make(chan bool)
		fails := make(chan bool)
		store := memstate.New()
		c, pid := start(t, func(p *process, r *wrapperspb.Int64Value) error {
			if r.GetValue() == 1 {
				return nil
			}
			_ = p.Step("voucher", func(context.Context, string) error { return cajun.Final(errors.New("expired")) })
			if err := p.Step("charge", func(context.Context, string) error {
				if <-works {
					return nil
				}
				return errors.New("away")
			}); err != nil {
				return err
			}
			cajun.Wait(p, "approval", 30*day, approved)
			return nil
		}, cajun.WithProcessReplay(false), cajun.WithState(store))
		begin(t, pid, 1)
		see := func(want string) {
			t.Helper()
			got := ""
			harness.Until(t, time.Minute, want, func() bool {
				got = shown(t, c, pid)
				if strings.Contains(got, "FAILING") {
					select {
					case works <- true:
					default:
					}
				}
				return got == want
			})
		}
		see("RUNNING: voucher!, charge…; QUEUED: ")
		go func() { works <- false; close(fails) }()
		<-fails
		harness.Until(t, time.Minute, "the process is listed as failing", func() bool {
			r, err := extend.Engine(c.Client()).Admin().ListFailingMessages(t.Context(), new(adminv1.ListFailingMessagesRequest))
			if err != nil {
				t.Fatal(err)
			}
			return len(r.GetMessages()) == 1 && r.GetMessages()[0].GetMethod() == "Fulfil" && strings.Contains(r.GetMessages()[0].GetError(), "charge: away")
		})
		see("WAITING: voucher!, charge, approval…; QUEUED: ")
		if _, err := approve.Call(t.Context(), pid, wrapperspb.Bool(true)); err != nil {
			t.Fatal(err)
		}
		see("ENDED: voucher!, charge, approval; ENDED: ")
		c.Advance(6 * day)
		see("ENDED: voucher!, charge, approval; ENDED: ")
		c.Advance(9 * day)
		see("")
		harness.Until(t, time.Minute, "the records leave the store", func() bool { return !storesPast(t, c, store) })
	})
}

// TestLongHistory runs many processes of one actor. Their records leave the store in time, whatever else the actor has.
func TestLongHistory(t *testing.T) {
	const n = 250
	for _, with := range []string{"nothing", "a waiting process", "a dead letter", "a deletion"} {
		t.Run(with, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				store := memstate.New()
				c, pid := start(t, func(p *process, r *wrapperspb.Int64Value) error {
					switch {
					case r.GetValue() == n-1:
						return setEnd(p, 1)
					case r.GetValue() == n && with == "a dead letter":
						return cajun.Final(errors.New("never"))
					case r.GetValue() == n:
						cajun.Wait(p, "approval", 300*day, approved)
					}
					return nil
				}, cajun.WithProcessReplay(false), cajun.WithState(store))
				for i := range int64(n - 1) {
					begin(t, pid, i+1)
				}
				await(t, pid, "end")
				if with == "a waiting process" || with == "a dead letter" {
					begin(t, pid, n)
				}
				harness.Until(t, time.Minute, "all records are listed", func() bool { return listedPast(t, c) == n })
				c.Advance(6 * day)
				c.Kill(c.Owner(pid))
				if got := listedPast(t, c); got != n {
					t.Errorf("%d records are left after 6 days, want %d", got, n)
				}
				if with != "a deletion" {
					c.Advance(2 * day)
				} else if _, err := remove.Call(t.Context(), pid, wrapperspb.Bool(true)); err != nil {
					t.Fatal(err)
				}
				harness.Until(t, time.Minute, "the records leave the store", func() bool { return !storesPast(t, c, store) })
			})
		})
	}
}

// listedPast counts the ended processes on all pages.
func listedPast(t *testing.T, c *harness.World) (n int) {
	t.Helper()
	for r := (&adminv1.GetActorRequest{Kind: orders.Name, Key: "17"}); ; {
		page, err := extend.Engine(c.Client()).Admin().GetActor(t.Context(), r)
		ended := len(slices.DeleteFunc(page.GetProcesses(), func(p *adminv1.Process) bool { return p.GetEnded() == nil }))
		n += ended
		if err != nil || ended > 100 {
			t.Fatalf("%d ended processes, %v", ended, err)
		}
		if r.EarlierProcesses = page.GetEarlierProcesses(); r.EarlierProcesses == "" {
			return n
		}
	}
}

// storesPast reports whether the store has a record of an ended process.
func storesPast(t *testing.T, c *harness.World, store state.Store) bool {
	t.Helper()
	r, err := extend.Engine(c.Client()).Admin().GetActor(t.Context(), &adminv1.GetActorRequest{Kind: orders.Name, Key: "17"})
	if err != nil {
		t.Fatal(err)
	}
	stored, err := store.Scan(t.Context(), state.Shard{Kind: orders.Name, Number: r.GetActor().GetShard()}, "", 10)
	if err != nil || len(stored) != 1 {
		t.Fatalf("%d actors, %v", len(stored), err)
	}
	return slices.ContainsFunc(stored[0].Rows, func(r state.Row) bool { return strings.HasPrefix(r.Name, "h/") })
}
