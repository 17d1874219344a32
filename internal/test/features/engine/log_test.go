package engine_test

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// TestLogsContainNoKeys checks that the logs contain no keys of actors, also if a call panics.
func TestLogsContainNoKeys(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		log := new(bytes.Buffer)
		w := startProbes(t, 1, cajun.WithLogger(slog.New(slog.NewTextHandler(log, &slog.HandlerOptions{Level: slog.LevelInfo}))))
		ctx := testContext(t)
		p := w.counterOn(0, 0, "secret")
		w.on("panic", func(context.Context, *cajun.Self) error { panic("ouch") })
		if _, err := p.Add(cajun.WithIdempotencyKey(ctx, "order"), &probev1.AddRequest{Amount: 1, Script: "panic"}); err == nil {
			t.Error("the call returned no error although its handler panicked")
		}
		if err := p.NoteOnce(cajun.WithIdempotencyKey(ctx, "note"), &probev1.AddRequest{Amount: 1, Script: "panic"}); err != nil {
			t.Fatal(err)
		}
		if err := cajun.Schedule(ctx, p.Note, &probev1.AddRequest{Amount: 1, Script: "panic"}, cajun.Timer{Name: "tick", After: time.Second}); err != nil {
			t.Fatal(err)
		}
		harness.Pass(time.Minute) // after this, no goroutine writes to the log
		for _, id := range []string{"order", "note", "tick"} {
			if !strings.Contains(log.String(), id) {
				t.Errorf("the log does not mention the call %s", id)
			}
		}
		for line := range strings.Lines(log.String()) {
			if strings.Contains(line, "secret") {
				t.Fatalf("the log contains the key of an actor: %.600s", line)
			}
		}
	})
}

// TestLogOfDrainAndStop checks that a node logs that it drains and why it stops.
func TestLogOfDrainAndStop(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		log := new(bytes.Buffer)
		w := startProbes(t, 3, cajun.WithLogger(slog.New(slog.NewTextHandler(log, nil))))
		w.counterOn(0, 1, "a")
		wantLine := func(parts ...string) {
			t.Helper()
			synctest.Wait() // after this, no goroutine writes to the log
			for line := range strings.Lines(log.String()) {
				if !slices.ContainsFunc(parts, func(part string) bool { return !strings.Contains(line, part) }) {
					return
				}
			}
			t.Errorf("the log has no line with %q:\n%s", parts, log)
		}
		shards := 0
		for _, s := range w.Node(1).Cluster().Shards {
			if s.Owner == w.Node(1).ID() {
				shards++
			}
		}
		if err := w.Node(1).Drain(testContext(t)); err != nil {
			t.Fatal(err)
		}
		wantLine("level=INFO", "node is draining", "node="+w.Node(1).Name(), fmt.Sprint("shards=", shards))
		wantLine("level=INFO", "node stopped\" node="+w.Node(1).Name()+"\n")
		w.Pause(2)
		<-time.After(time.Minute)
		w.Resume(2)
		<-w.Node(2).Done()
		wantLine("level=INFO", "node stopped", "node="+w.Node(2).Name(), "reason=", w.Node(2).Err().Error())
	})
}
