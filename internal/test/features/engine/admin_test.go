package engine_test

import (
	"context"
	"strconv"
	"strings"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
)

// TestAdminShowsTheCluster checks that each node answers for all nodes, and names the nodes that do not answer.
func TestAdminShowsTheCluster(t *testing.T) {
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		admin := extend.Engine(w.Node(0)).Admin()
		var pids []probev1cajun.CounterPid
		for i := range 6 {
			pids = append(pids, w.counterOn(0, i%3, strconv.Itoa(i)))
		}
		for _, pid := range pids { // idle actors leave the memory soon
			if _, err := pid.Add(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
				t.Fatal(err)
			}
		}
		reply, err := admin.GetCluster(ctx, &adminv1.GetClusterRequest{WithShards: true})
		if err != nil {
			t.Fatal(err)
		}
		leaders := 0
		for _, m := range reply.GetMembers() {
			if m.GetLeader() {
				leaders++
			}
			if m.GetState() != adminv1.MemberState_MEMBER_STATE_ACTIVE || m.GetLoad().GetActors() == 0 || m.GetLoad().GetShards() == 0 ||
				m.GetLoad().GetLeaseLeft().AsDuration() <= 0 {
				t.Errorf("the reply has the wrong member %v", m)
			}
		}
		if len(reply.GetMembers()) != 3 || leaders != 1 || len(reply.GetMissing()) != 0 {
			t.Errorf("the reply has %d members, %d leaders and the missing nodes %v", len(reply.GetMembers()), leaders,
				reply.GetMissing())
		}
		for _, k := range reply.GetKinds() {
			if k.GetName() == probev1cajun.CounterKind && (k.GetActors() < 6 || k.GetOwned() == 0 || len(k.GetMethods()) == 0) {
				t.Errorf("the reply has the wrong kind %v", k)
			}
		}
		if len(reply.GetShards()) == 0 {
			t.Error("the reply has no shards")
		}

		w.Lose(0, 1+owner) // the node still has its lease
		reply, err = admin.GetCluster(ctx, new(adminv1.GetClusterRequest))
		if err != nil || len(reply.GetMissing()) != 1 || reply.GetMissing()[0] != w.Node(1+owner).Name() || len(reply.GetMembers()) != 3 {
			t.Errorf("the reply without an answer of %s: %v, error %v", w.Node(1+owner).Name(), reply, err)
		}
	})
}

// TestAdminListsActors checks the pages of the list, and that busy actors come first with their methods.
func TestAdminListsActors(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics) // the times of calls are recorded with the metrics
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		admin := extend.Engine(w.Node(0)).Admin()
		for i := range 50 {
			if _, err := probev1cajun.NewCounterPid(w.Node(0), "page-"+strconv.Itoa(i)).Get(ctx, new(probev1.GetRequest)); err != nil {
				t.Fatal(err)
			}
		}
		seen := 0
		last := ""
		for token := ""; ; {
			page, err := admin.ListActors(ctx, &adminv1.ListActorsRequest{Kind: probev1cajun.CounterKind, KeyPrefix: "page-",
				PageSize: 7, PageToken: token})
			if err != nil {
				t.Fatal(err)
			}
			for _, a := range page.GetActors() {
				if a.GetKey() <= last || !a.GetInMemory() || a.GetNode() == "" {
					t.Fatalf("after the key %q the list has the actor %v", last, a)
				}
				last = a.GetKey()
				seen++
			}
			if token = page.GetNextPageToken(); token == "" {
				break
			}
		}
		if seen != 50 {
			t.Errorf("the pages have %d actors, want 50", seen)
		}

		gate := w.hold("hold")
		stuck := w.counterOn(0, owner, "stuck")
		for range 3 {
			go func() { _, _ = stuck.Add(ctx, &probev1.AddRequest{Script: "hold"}) }()
		}
		receive(t, "the first handler runs", gate.entered)
		eventually(t, "two calls wait behind the handler", func() bool {
			busy, err := admin.ListActors(ctx, &adminv1.ListActorsRequest{Busy: true})
			if err != nil {
				t.Fatal(err)
			}
			list := busy.GetActors()
			return len(list) == 1 && list[0].GetKey() == key(stuck) && list[0].GetRunning() == "Add" && list[0].GetQueued() == 2
		})
		<-time.After(time.Minute)
		busy, err := admin.ListActors(ctx, &adminv1.ListActorsRequest{Busy: true})
		if err != nil || len(busy.GetActors()) != 1 {
			t.Fatalf("ListActors returned %v, error %v", busy, err)
		}
		for what, since := range map[string]time.Time{
			"running": busy.GetActors()[0].GetRunningSince().AsTime(), "waiting": busy.GetActors()[0].GetWaitingSince().AsTime(),
		} {
			if d := time.Since(since); d < time.Minute || d > 2*time.Minute {
				t.Errorf("a call has been %s for %v, want a minute", what, d)
			}
		}
		gate.release()
	})
}

// TestAdminListsStoredActors checks that the pages contain the actors in memory and those that are only stored, each
// one once and in order.
func TestAdminListsStoredActors(t *testing.T) {
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		admin := extend.Engine(w.Node(owner)).Admin()
		touch := func(i int, amount int64) {
			if _, err := probev1cajun.NewCounterPid(w.Node(0), "page-"+strconv.Itoa(i)).Add(ctx, &probev1.AddRequest{Amount: amount}); err != nil {
				t.Fatal(err)
			}
		}
		for i := range 30 {
			touch(i, 1)
		}
		<-time.After(time.Minute) // idle actors leave the memory
		for i := 20; i < 40; i++ {
			touch(i, 1)
		}
		if _, err := probev1cajun.NewEchoPid(w.Node(0), "page-x").Echo(ctx, new(probev1.EchoRequest)); err != nil {
			t.Fatal(err)
		}
		for kind, want := range map[string]int{"": 41, probev1cajun.CounterKind: 40} {
			all := 0
			inMemory := 0
			last := ""
			for token := ""; ; {
				page, err := admin.ListActors(ctx, &adminv1.ListActorsRequest{Kind: kind, KeyPrefix: "page-", PageSize: 7, PageToken: token})
				if err != nil || page.GetNotStored() != "" {
					t.Fatal(page.GetNotStored(), err)
				}
				for _, a := range page.GetActors() {
					if name := a.GetKind() + "/" + a.GetKey(); name <= last || a.GetNode() == "" {
						t.Errorf("after %s the list has the actor %v", last, a)
					} else {
						last = name
					}
					all++
					if a.GetInMemory() {
						inMemory++
					}
				}
				if token = page.GetNextPageToken(); token == "" {
					break
				}
			}
			if all != want || inMemory != want-20 {
				t.Errorf("kind %q: the pages have %d actors, %d of them in memory; want %d and %d", kind, all, inMemory, want, want-20)
			}
		}
		list, err := admin.ListActors(ctx, &adminv1.ListActorsRequest{Node: w.Node(1).Name(), KeyPrefix: "page-"})
		for _, a := range list.GetActors() {
			if !a.GetInMemory() || a.GetNode() != w.Node(1).Name() {
				t.Errorf("the list of a node has the actor %v, error %v", a, err)
			}
		}
	})
}

// TestAdminShowsAnActor checks everything that the API knows of an actor, in memory and without memory.
func TestAdminShowsAnActor(t *testing.T) {
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		admin := extend.Engine(w.Node(0)).Admin()
		pid := w.counterOn(0, owner, "shown")
		ask := &adminv1.GetActorRequest{Kind: probev1cajun.CounterKind, Key: key(pid)}
		if _, err := pid.Add(ctx, &probev1.AddRequest{Amount: 42}); err != nil {
			t.Fatal(err)
		}
		if err := cajun.Schedule(ctx, pid.NoteSure, new(probev1.AddRequest), cajun.Timer{Name: "later", Every: time.Hour}); err != nil {
			t.Fatal(err)
		}
		for _, inMemory := range []bool{true, false} {
			got, err := admin.GetActor(ctx, ask)
			if err != nil {
				t.Fatal(err)
			}
			timers := got.GetTimers()
			if got.GetActor().GetInMemory() != inMemory || !strings.Contains(got.GetStateJson(), "42") || got.GetVersion() == 0 ||
				len(timers) != 1 || timers[0].GetName() != "later" || timers[0].GetInterval().AsDuration() != time.Hour {
				t.Errorf("the API shows the actor %v", got)
			}
			done, err := admin.PassivateActor(ctx, &adminv1.PassivateActorRequest{Kind: ask.GetKind(), Key: ask.GetKey()})
			if err != nil || done.GetWasInMemory() != inMemory {
				t.Errorf("PassivateActor returned %v, error %v", done, err)
			}
			eventually(t, "the actor leaves the memory", func() bool {
				got, err := admin.GetActor(ctx, ask)
				return err == nil && !got.GetActor().GetInMemory()
			})
		}
		list, err := admin.ListTimers(ctx, new(adminv1.ListTimersRequest))
		if err != nil || len(list.GetTimers()) != 1 || list.GetTimers()[0].GetKey() != key(pid) {
			t.Errorf("ListTimers returned %v, error %v", list, err)
		}
		for _, unknown := range []*adminv1.GetActorRequest{
			{Kind: probev1cajun.CounterKind, Key: "never used"}, {Kind: "no.v1.Kind", Key: "a"},
		} {
			if got, err := admin.GetActor(ctx, unknown); connect.CodeOf(err) != connect.CodeNotFound {
				t.Errorf("GetActor of %v returned %v, error %v", unknown, got, err)
			}
		}
		w.sumOf(t, pid, 42)
	})
}

// TestAdminRemembersCalls checks the latest calls of an actor, its error, and the statistics of its method.
func TestAdminRemembersCalls(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics) // the times of calls are recorded with the metrics
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		admin := extend.Engine(w.Node(0)).Admin()
		pid := w.counterOn(0, owner, "called")
		w.on("refuse", func(context.Context, *cajun.Self) error { return connect.NewError(connect.CodeNotFound, "no money") })
		w.on("slow", func(context.Context, *cajun.Self) error { time.Sleep(2 * time.Second); return nil })
		for _, script := range []string{"slow", "refuse", ""} {
			_, _ = pid.AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: script})
		}
		got, err := admin.GetActor(ctx, &adminv1.GetActorRequest{Kind: probev1cajun.CounterKind, Key: key(pid)})
		if err != nil {
			t.Fatal(err)
		}
		calls := got.GetRecentCalls()
		if len(calls) < 3 {
			t.Fatalf("the API has the calls %v", calls)
		}
		for i, code := range []string{"ok", "not_found", "ok"} {
			if c := calls[i]; c.GetCode() != code || c.GetMethod() != "AddOnce" || c.GetCaller() != w.Node(0).Name() || c.GetCallId() == "" {
				t.Errorf("call %d is %v, want the code %s", i, c, code)
			}
		}
		if took := calls[2].GetTook().AsDuration(); took < 2*time.Second || took > 3*time.Second {
			t.Errorf("the slow call took %v, want 2 s", took)
		}
		if e := got.GetActor().GetLastError(); e.GetText() != "no money" || e.GetMethod() != "AddOnce" {
			t.Errorf("the latest error is %v", e)
		}
		statistics, err := admin.GetStatistics(ctx, new(adminv1.GetStatisticsRequest))
		if err != nil {
			t.Fatal(err)
		}
		sum := make(map[string]uint64)
		for _, m := range statistics.GetMethods() {
			if m.GetMethod() == "AddOnce" {
				for code, n := range m.GetCalls() {
					sum[code] += n
				}
			}
		}
		if len(sum) != 2 || sum["ok"] != 2 || sum["not_found"] != 1 {
			t.Errorf("the statistics of the method are %v", sum)
		}
	})
}

// TestAdminChangesDeadLetters checks the selections for resend and discard.
func TestAdminChangesDeadLetters(t *testing.T) {
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		admin := extend.Engine(w.Node(0)).Admin()
		pids := []probev1cajun.CounterPid{w.counterOn(0, owner, "a"), w.counterOn(0, 2, "b")}
		refuse := true
		w.on("poison", func(context.Context, *cajun.Self) error {
			if refuse {
				return errRehearsed
			}
			return nil
		})
		for _, pid := range pids {
			for range 2 {
				if err := pid.NoteSure(ctx, &probev1.AddRequest{Amount: 1, Script: "poison"}); err != nil {
					t.Fatal(err)
				}
			}
		}
		got, err := admin.GetActor(ctx, &adminv1.GetActorRequest{Kind: probev1cajun.CounterKind, Key: key(pids[0])})
		if m := got.GetReceived(); err != nil || len(m) == 0 || m[0].GetMethod() != "NoteSure" || m[0].GetKey() != key(pids[0]) {
			t.Errorf("the received messages of the actor are %v, error %v", m, err)
		}
		var list []*adminv1.DeadLetter
		eventually(t, "four messages become dead letters", func() bool {
			reply, err := admin.ListDeadLetters(ctx, &adminv1.ListDeadLettersRequest{Method: "NoteSure"})
			if err != nil {
				t.Fatal(err)
			}
			list = reply.GetDeadLetters()
			return len(list) == 4
		})
		if other, err := admin.ListDeadLetters(ctx, &adminv1.ListDeadLettersRequest{Method: "Other"}); err != nil || len(other.GetDeadLetters()) != 0 {
			t.Errorf("the list for another method has %v, error %v", other, err)
		}
		one := &adminv1.DeadLetterSelection{Kind: list[0].GetKind(), Key: list[0].GetKey(), Id: list[0].GetId()}
		gone, err := admin.DiscardDeadLetters(ctx, &adminv1.DiscardDeadLettersRequest{Selection: one})
		if err != nil || gone.GetDiscarded() != 1 {
			t.Errorf("DiscardDeadLetters returned %v, error %v", gone, err)
		}
		refuse = false
		sent, err := admin.ResendDeadLetters(ctx, &adminv1.ResendDeadLettersRequest{
			Selection: &adminv1.DeadLetterSelection{Kind: probev1cajun.CounterKind, Method: "NoteSure"}})
		if err != nil || sent.GetResent() != 3 {
			t.Errorf("ResendDeadLetters returned %v, error %v", sent, err)
		}
		eventually(t, "the sums have the three amounts", func() bool {
			a, err := pids[0].Get(ctx, new(probev1.GetRequest))
			b, err2 := pids[1].Get(ctx, new(probev1.GetRequest))
			return err == nil && err2 == nil && a.GetSum()+b.GetSum() == 3
		})
		for _, wrong := range []*adminv1.DeadLetterSelection{{Key: "a"}, {Kind: probev1cajun.CounterKind, Id: 3}} {
			if _, err := admin.DiscardDeadLetters(ctx, &adminv1.DiscardDeadLettersRequest{Selection: wrong}); connect.CodeOf(err) !=
				connect.CodeInvalidArgument {
				t.Errorf("DiscardDeadLetters of %v returned the error %v", wrong, err)
			}
		}
	})
}

// TestAdminDrainsANode checks that a node leaves the cluster, and that its actors live on.
func TestAdminDrainsANode(t *testing.T) {
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		admin := extend.Engine(w.Node(0)).Admin()
		node := w.Node(1 + owner)
		pid := w.counterOn(0, 1+owner, "moved")
		if _, err := pid.Add(ctx, &probev1.AddRequest{Amount: 5}); err != nil {
			t.Fatal(err)
		}
		if _, err := admin.DrainNode(ctx, &adminv1.DrainNodeRequest{Node: "nobody"}); connect.CodeOf(err) != connect.CodeNotFound {
			t.Errorf("the drain of an unknown node returned the error %v", err)
		}
		if _, err := admin.DrainNode(ctx, &adminv1.DrainNodeRequest{Node: node.Name()}); err != nil {
			t.Fatal(err)
		}
		<-node.Done()
		if err := node.Err(); err != nil {
			t.Error(err)
		}
		w.sumOf(t, pid, 5)
	})
}
