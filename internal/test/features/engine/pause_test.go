package engine_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/link/memlink"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

// TestPause checks that a paused cluster runs calls, but no timers and stored messages, also after its nodes were
// killed. After the end of the pause, each of them runs once.
func TestPause(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		ctx := t.Context()
		a := w.counterOn(0, owner, "a")
		b := w.counterOn(0, 1, "b")
		w.on("send", func(ctx context.Context, self *cajun.Self) error {
			own := probev1cajun.NewCounterPid(self, key(a))
			other := probev1cajun.NewCounterPid(self, key(b))
			err := errors.Join(other.NoteOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "to b"}),
				own.NoteOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "to a"}),
				cajun.Schedule(ctx, own.NoteOnce, &probev1.AddRequest{Amount: 1, Script: "tick"}, cajun.Timer{Name: "t", After: time.Minute}))
			return err
		})
		w.on("call b", func(ctx context.Context, self *cajun.Self) error {
			_, err := probev1cajun.NewCounterPid(self, key(b)).AddOnce(ctx, &probev1.AddRequest{Script: "called"})
			return err
		})
		call := func(script string) {
			t.Helper()
			began := time.Now()
			if _, err := a.AddOnce(ctx, &probev1.AddRequest{Script: script}); err != nil {
				t.Fatalf("%s: %v", script, err)
			}
			if took := time.Since(began); took > 10*time.Second {
				t.Errorf("the call %s has taken %v", script, took)
			}
		}
		stored := []string{"from outside", "tick", "to a", "to b"}
		var mu sync.Mutex
		var played []string
		for _, script := range stored {
			w.on(script, func(context.Context, *cajun.Self) error {
				mu.Lock()
				defer mu.Unlock()
				played = append(played, script)
				return nil
			})
		}
		ran := func() []string {
			mu.Lock()
			defer mu.Unlock()
			return slices.Sorted(slices.Values(played))
		}
		admin := extend.Engine(w.Node(0)).Admin()
		isPaused := func() bool {
			t.Helper()
			c, err := admin.GetCluster(ctx, new(adminv1.GetClusterRequest))
			if err != nil {
				t.Fatal(err)
			}
			return c.GetPaused()
		}

		call("send")
		if err := a.NoteOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "from outside"}); err != nil {
			t.Fatal(err)
		}
		call("call b") // although an earlier message to b was not handled
		<-time.After(time.Hour)
		w.Kill(1)
		<-time.After(time.Minute)
		w.Restart(1)
		<-time.After(time.Hour)
		call("call b")
		if scripts := ran(); len(scripts) > 0 || !isPaused() {
			t.Fatalf("the cluster is paused: %t, and %q ran", isPaused(), scripts)
		}

		for _, was := range []bool{true, false} {
			r, err := admin.ResumeCluster(ctx, new(adminv1.ResumeClusterRequest))
			if err != nil || r.GetWasPaused() != was {
				t.Fatalf("ResumeCluster returned %v, %v", r, err)
			}
			<-time.After(time.Minute)
			if scripts := ran(); !slices.Equal(scripts, stored) || isPaused() {
				t.Fatalf("the cluster is paused: %t, and %q ran", isPaused(), scripts)
			}
		}
		w.Kill(1)
		<-time.After(time.Minute)
		w.Restart(1) // its option has no effect, because the cluster was resumed
		call("send")
		<-time.After(2 * time.Minute)
		if scripts := ran(); len(scripts) != 2*len(stored)-1 || isPaused() {
			t.Errorf("the cluster is paused: %t, and %q ran", isPaused(), scripts)
		}
	}, cajun.WithPause())
}

// TestPauseIsForTheWholeCluster checks that a node cannot begin a pause while another one runs timers, and that later
// nodes without the option are paused, too.
func TestPauseIsForTheWholeCluster(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		meta := memmeta.New()
		records := memstate.New()
		network := memlink.NewNetwork()
		defer meta.Close()
		defer records.Close()
		start := func(options ...cajun.Option) (*cajun.Node, error) {
			return cajun.Start(testContext(t), append(options, cajun.WithMetadata(meta), cajun.WithState(records),
				cajun.WithTransport(network.Transport()), newStage().options())...)
		}
		paused := func(n *cajun.Node) bool {
			t.Helper()
			c, err := extend.Engine(n).Admin().GetCluster(t.Context(), new(adminv1.GetClusterRequest))
			if err != nil {
				t.Fatal(err)
			}
			return c.GetPaused()
		}
		running, err := start()
		if err != nil {
			t.Fatal(err)
		}
		for range 2 {
			var starting sync.WaitGroup
			starting.Go(func() {
				if n, err := start(cajun.WithPause()); err == nil || !strings.Contains(err.Error(), "runs timers and stored messages already") {
					t.Errorf("beside a running node, Start returned %v, %v", n, err)
				}
			})
			synctest.Wait()
			if paused(running) {
				t.Error("the cluster is shown as paused, while the new node waits for the end of the running one")
			}
			starting.Wait()
		}
		if paused(running) {
			t.Error("the refused node has paused the cluster")
		}
		running.Close()
		for _, option := range []cajun.Option{cajun.WithPause(), cajun.Options()} {
			n, err := start(option)
			if err != nil {
				t.Fatal(err)
			}
			if !paused(n) {
				t.Error("the cluster is not paused")
			}
			n.Close()
		}
	})
}
