package engine_test

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
)

// TestAdminTellsWhatItFound deletes actors with and without stored data.
func TestAdminTellsWhatItFound(t *testing.T) {
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		admin := extend.Engine(w.Node(0)).Admin()
		changed := w.counterOn(0, owner, "changed")
		timer := w.counterOn(0, owner, "timer")
		read := w.counterOn(0, owner, "read")
		if _, err := changed.Add(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
			t.Fatal(err)
		}
		if err := cajun.Schedule(ctx, timer.Note, new(probev1.AddRequest), cajun.Timer{Name: "t", After: time.Hour}); err != nil {
			t.Fatal(err)
		}
		if _, err := read.Get(ctx, new(probev1.GetRequest)); err != nil {
			t.Fatal(err)
		}
		for _, tt := range []struct {
			key  string
			want bool
		}{
			{key(changed), true}, {key(changed), false}, {key(timer), true}, {key(timer), false}, {key(read), false}, {"typo", false},
		} {
			got, err := admin.DeleteActor(ctx, &adminv1.DeleteActorRequest{Kind: probev1cajun.CounterKind, Key: tt.key})
			if err != nil || got.Found == nil || got.GetFound() != tt.want {
				t.Errorf("the deletion of %s returned %v, error %v, want %v", tt.key, got, err, tt.want)
			}
		}
		node := w.Node(1 + owner)
		drained, err := admin.DrainNode(ctx, &adminv1.DrainNodeRequest{Node: node.Name()})
		if err != nil || drained.WasDraining == nil || drained.GetWasDraining() || drained.GetOtherHosts() != 2 {
			t.Errorf("the drain returned %v, error %v", drained, err)
		}
		<-node.Done()
	})
}

// TestAdminNamesFailingMessages checks that a message and a timer are listed from the first failed run until a
// successful one. They stay in the list when their actors move.
func TestAdminNamesFailingMessages(t *testing.T) {
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		admin := extend.Engine(w.Node(0)).Admin()
		accepted := w.counterOn(0, 1+owner, "accepted")
		sender := w.counterOn(0, 0, "sender")
		receiver := w.counterOn(0, 2, "receiver")
		timer := w.counterOn(0, 2, "timer")
		// A pause is random, so it can be over before the first list.
		runs := map[string]*atomic.Int64{key(accepted): {}, key(receiver): {}, key(timer): {}}
		refuse := true
		w.on("refuse", func(_ context.Context, self *cajun.Self) error {
			runs[self.Key()].Add(1)
			if refuse {
				return errRehearsed
			}
			return nil
		})
		w.on("send", func(ctx context.Context, self *cajun.Self) error {
			return counterFrom(self, key(receiver)).NoteSlow(cajun.WithLevel(ctx, guarantee.AtLeastOnce), &probev1.AddRequest{Amount: 1, Script: "refuse"})
		})
		failing := func() map[string]*adminv1.FailingMessages {
			list, err := admin.ListFailingMessages(ctx, new(adminv1.ListFailingMessagesRequest))
			if err != nil {
				t.Fatal(err)
			}
			found := make(map[string]*adminv1.FailingMessages)
			for _, m := range list.GetMessages() {
				found[m.GetKey()] = m
			}
			return found
		}
		refused := &probev1.AddRequest{Amount: 1, Script: "refuse"}
		if err := accepted.NoteSlow(cajun.WithLevel(ctx, guarantee.AtLeastOnce), refused); err != nil {
			t.Fatal(err)
		}
		if _, err := sender.Add(ctx, &probev1.AddRequest{Script: "send"}); err != nil {
			t.Fatal(err)
		}
		if err := cajun.Schedule(ctx, timer.NoteSlow, refused, cajun.Timer{Name: "t"}); err != nil {
			t.Fatal(err)
		}
		<-time.After(5 * time.Millisecond)
		for _, pid := range []probev1cajun.CounterPid{accepted, receiver, timer} {
			m := failing()[key(pid)]
			if m.GetMethod() != "NoteSlow" || m.GetCount() != 1 || int64(m.GetAttempts()) != runs[key(pid)].Load() ||
				m.GetError() == "" || m.GetNextAttempt() == nil || time.Since(m.GetSince().AsTime()) > time.Second {
				t.Errorf("the message of %s is %v", key(pid), m)
			}
		}
		w.Kill(1 + owner)
		eventually(t, "the next owner tells which message fails", func() bool { return failing()[key(accepted)] != nil })
		refuse = false
		eventually(t, "no message fails", func() bool { return len(failing()) == 0 })
	})
}
