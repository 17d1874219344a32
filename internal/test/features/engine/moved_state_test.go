package engine_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state"
)

// hostMoving hosts counters that move the label "old" to the sum when they are created.
func (s *stage) hostMoving() cajun.Option {
	return probev1cajun.HostCounter(func(self *cajun.Self, st *probev1.CounterState) (*counter, error) {
		if s.refuses(self.Key()) {
			return nil, errRehearsed
		}
		if old, ok := st.GetByLabel()["old"]; ok {
			st.Sum += old
			delete(st.ByLabel, "old")
		}
		return &counter{stage: s, self: self, state: st}, nil
	})
}

// TestUndoneCallKeepsMovedState checks that an actor keeps the changes of its activation when its first call is undone.
// Handlers must never see the stored state from before the activation.
func TestUndoneCallKeepsMovedState(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		ctx := testContext(t)
		s := newStage()
		w := &probes{World: harness.Start(t, 2, s.hostMoving()), stage: s}
		a := w.counterOn(0, 0, "a")
		b := w.counterOn(0, 1, "b")
		fails := func(ctx context.Context, self *cajun.Self) error {
			_, err := counterFrom(self, key(b)).AddOnce(ctx, &probev1.AddRequest{Amount: 100})
			if err == nil {
				err = errRehearsed
			}
			return err
		}
		w.on("undone", fails)
		w.on("undone twice", func(ctx context.Context, self *cajun.Self) error {
			_, _ = counterFrom(self, key(a)).AddOnce(ctx, &probev1.AddRequest{Script: "undone"})
			return fails(ctx, self)
		})
		for _, script := range []string{"undone", "undone twice"} {
			if _, err := b.Add(ctx, &probev1.AddRequest{Labels: map[string]int64{"old": 5}}); err != nil {
				t.Fatal(err)
			}
			before, err := b.Get(ctx, &probev1.GetRequest{})
			if err != nil {
				t.Fatal(err)
			}
			time.Sleep(time.Minute) // b leaves memory
			_, err = counterFrom(w.Node(0), "c").Add(ctx, &probev1.AddRequest{Script: script})
			if err == nil {
				t.Fatal("the call succeeded")
			}
			after, err := b.Get(ctx, &probev1.GetRequest{})
			if err != nil || after.GetSum() != before.GetSum()+5 {
				t.Errorf("%s: the sum is %d after the call that was undone, want %d (%v)", script, after.GetSum(), before.GetSum()+5, err)
			}
			if _, err := b.Add(ctx, &probev1.AddRequest{}); err != nil {
				t.Fatal(err)
			}
		}
	})
}

// TestRetriedTurnKeepsMovedState checks that a turn that runs again, because another actor has changed, sees the
// changes of the activation.
func TestRetriedTurnKeepsMovedState(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		ctx := testContext(t)
		s := newStage()
		w := &probes{World: harness.Start(t, 2, s.hostMoving()), stage: s}
		a := w.counterOn(0, 0, "a")
		b := w.counterOn(0, 1, "b")
		runs := 0
		w.on("reads a", func(ctx context.Context, self *cajun.Self) error {
			if _, err := counterFrom(self, key(a)).Get(cajun.WithLevel(ctx, guarantee.AtLeastOnce), &probev1.GetRequest{}); err != nil {
				return err
			}
			runs++
			if runs == 1 {
				_, err := a.Add(testContext(t), &probev1.AddRequest{Amount: 1}) // not a part of the transaction
				return err
			}
			return nil
		})
		if _, err := b.Add(ctx, &probev1.AddRequest{Labels: map[string]int64{"old": 5}}); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Minute) // b leaves memory
		got, err := b.Add(ctx, &probev1.AddRequest{Amount: 1, Script: "reads a"})
		if err != nil || runs != 2 || got.GetSum() != 6 {
			t.Errorf("the sum is %d after %d runs, want 6 after 2 (%v)", got.GetSum(), runs, err)
		}
	})
}

// refuses reports whether the test has asked that the actor cannot be created.
func (s *stage) refuses(key string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.acts["refuse "+key] != nil
}

// storedWith returns the number of stored counters with a label, and the sum of all versions.
func (p *population) storedWith(label string) (actors int, versions uint64) {
	p.Helper()
	store := engine.PartsOf(extend.Engine(p.Client())).Indexes().State
	for n := range uint32(64) {
		for after := ""; ; {
			page, err := store.Scan(testContext(p.TB), state.Shard{Kind: probev1cajun.CounterKind, Number: n}, after, 100)
			if err != nil {
				p.Fatal(err)
			}
			if len(page) == 0 {
				break
			}
			for _, stored := range page {
				after = stored.Key
				versions += stored.Version
				record := new(statev1.ActorRecord)
				counter := new(probev1.CounterState)
				p.Must(errors.Join(proto.Unmarshal(stored.Record, record), proto.Unmarshal(record.GetState(), counter)))
				if _, ok := counter.GetByLabel()[label]; ok {
					actors++
				}
			}
		}
	}
	return actors, versions
}

// pass returns the latest pass over the counters.
func (p *population) pass() *statev1.RefreshPass {
	p.Helper()
	all, err := engine.PartsOf(extend.Engine(p.Client())).Indexes().Status(testContext(p.TB))
	if err != nil || len(all) != 1 {
		p.Fatalf("the status of the kinds is %v (%v)", all, err)
	}
	return all[0].Pass
}

func (p *population) refresh() {
	p.Helper()
	if started, err := engine.PartsOf(extend.Engine(p.Client())).Indexes().Request(testContext(p.TB), probev1cajun.CounterKind, false); err != nil || !started {
		p.Fatalf("the refresh did not start: %v", err)
	}
}

// TestRefreshMovesValuesOfAllActors checks that a refresh activates every actor and stores what the activation has
// changed, although nodes fail and join meanwhile. A second refresh writes nothing.
func TestRefreshMovesValuesOfAllActors(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		const actors = 2000
		ctx := testContext(t)
		p := populate(t)
		p.Add(p.options())
		p.Add(p.options())
		for i := range actors {
			pid := counterFrom(p.Client(), fmt.Sprint(i))
			if _, err := pid.Add(ctx, &probev1.AddRequest{Amount: 1, Labels: map[string]int64{"old": 5}}); err != nil {
				t.Fatal(err)
			}
		}
		p.Add(p.hostMoving())
		p.Add(p.hostMoving())
		p.Kill(0)
		p.Kill(1)
		stop := p.load(3)
		p.refresh()
		eventually(t, "a part of the shards is done", func() bool { return p.pass().GetStored() > actors/10 })
		p.Kill(2)
		p.Add(p.hostMoving())
		eventually(t, "the refresh ends", func() bool { return p.pass().GetEndedMillis() > 0 })
		stop()
		old, before := p.storedWith("old")
		if old > 0 {
			t.Errorf("%d actors have the old value", old)
		}
		if got, err := counterFrom(p.Client(), "7").Get(ctx, &probev1.GetRequest{}); err != nil || got.GetSum() != 6 {
			t.Errorf("the moved sum is %d, want 6 (%v)", got.GetSum(), err)
		}
		p.refresh()
		eventually(t, "the second refresh ends", func() bool { return p.pass().GetEndedMillis() > 0 })
		if _, after := p.storedWith("old"); after != before || p.pass().GetStored() != 0 || p.pass().GetChecked() < actors {
			t.Errorf("the second refresh wrote %d times: %v", after-before, p.pass())
		}
	})
}

// TestRefreshNamesActorsThatFail checks that a refresh goes on after the failure of an actor, names it, and ends after
// the actor can be activated.
func TestRefreshNamesActorsThatFail(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		ctx := testContext(t)
		p := populate(t)
		p.Add(p.hostMoving())
		for i := range 200 {
			pid := counterFrom(p.Client(), fmt.Sprint(i))
			if _, err := pid.Add(ctx, &probev1.AddRequest{Labels: map[string]int64{"old": 5}}); err != nil {
				t.Fatal(err)
			}
		}
		time.Sleep(time.Minute) // the actors leave memory
		p.on("refuse 7", func(context.Context, *cajun.Self) error { return nil })
		p.refresh()
		time.Sleep(5 * time.Minute)
		failed := p.pass().GetFailed()
		if len(failed) != 1 || failed[0].GetKey() != "7" || !strings.Contains(failed[0].GetError(), errRehearsed.Error()) {
			t.Errorf("the refresh names the failures %v", failed)
		}
		if old, _ := p.storedWith("old"); old != 1 || p.pass().GetEndedMillis() > 0 {
			t.Errorf("%d actors have the old value, want 1; the pass is %v", old, p.pass())
		}
		list, err := extend.Engine(p.Client()).Admin().ListIndexes(ctx, new(adminv1.ListIndexesRequest))
		if err != nil || len(list.GetKinds()) != 1 {
			t.Fatalf("the operator sees %v (%v)", list, err)
		}
		if k := list.GetKinds()[0]; k.GetPass().GetDone() != 63 || !k.GetPass().GetActivates() ||
			!slices.Equal(k.GetComplete(), []string{"*"}) || len(k.GetPass().GetFailed()) != 1 {
			t.Errorf("the operator sees the indexes %v", k)
		}
		p.on("refuse 7", nil)
		eventually(t, "the refresh ends", func() bool { return p.pass().GetEndedMillis() > 0 })
		if old, _ := p.storedWith("old"); old > 0 {
			t.Errorf("%d actors have the old value", old)
		}
	})
}
