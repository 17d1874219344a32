package process_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

// shown returns the processes of an actor as operators see them: "Status: step, step".
func shown(t *testing.T, c *cajuntest.Cluster, pid cajun.Pid) string {
	t.Helper()
	r, err := c.Client().Runtime().Admin().GetActor(t.Context(), &adminv1.GetActorRequest{Kind: orders.Name, Key: "17"})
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
	fakeTime(t, func(t *testing.T) {
		works, fails, store := make(chan bool), make(chan bool), memstate.New()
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
			until(t, want, func() bool {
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
		until(t, "the process is listed as failing", func() bool {
			r, err := c.Client().Runtime().Admin().ListFailingMessages(t.Context(), new(adminv1.ListFailingMessagesRequest))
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
		r, err := c.Client().Runtime().Admin().GetActor(t.Context(), &adminv1.GetActorRequest{Kind: orders.Name, Key: "17"})
		if err != nil {
			t.Fatal(err)
		}
		until(t, "the records leave the store", func() bool {
			stored, err := store.Scan(t.Context(), state.Shard{Kind: orders.Name, Number: r.GetActor().GetShard()}, "", 10)
			if err != nil || len(stored) != 1 {
				t.Fatalf("%d actors, %v", len(stored), err)
			}
			return !slices.ContainsFunc(stored[0].Rows, func(r state.Row) bool { return strings.HasPrefix(r.Name, "h/") })
		})
	})
}

// TestHistoryIsBounded runs many processes of one actor.
func TestHistoryIsBounded(t *testing.T) {
	fakeTime(t, func(t *testing.T) {
		c, pid := start(t, func(p *process, r *wrapperspb.Int64Value) error {
			if r.GetValue() < 200 {
				return nil
			}
			return setEnd(p, 1)
		}, cajun.WithProcessReplay(false))
		for i := range int64(201) {
			begin(t, pid, i)
		}
		await(t, pid, "end")
		until(t, "100 records", func() bool { return strings.Count(shown(t, c, pid), "ENDED") == 100 })
	})
}
