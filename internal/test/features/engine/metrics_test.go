package engine_test

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
)

// metricsOf returns the values of a node's metrics, with their labels.
func metricsOf(t *testing.T, n *cajun.Node) map[string]string {
	t.Helper()
	values := make(map[string]string)
	for line := range strings.Lines(neutral.Metrics(t, n)) {
		if i := strings.LastIndexByte(line, ' '); !strings.HasPrefix(line, "#") {
			values[line[:i]] = strings.TrimSpace(line[i:])
		}
	}
	return values
}

// wantMetrics checks some values.
func wantMetrics(t *testing.T, n *cajun.Node, want map[string]string) {
	t.Helper()
	got := metricsOf(t, n)
	for name, value := range want {
		if got[name] != value {
			t.Errorf("%s is %q, want %s", name, got[name], value)
		}
	}
}

// TestMetrics checks the metrics of calls, commits, timers, messages and shards.
func TestMetrics(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics) // the test reads metrics
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 2, harness.Quiet())
		ctx := testContext(t)
		there := w.counterOn(0, 1, "there")
		w.on("slow", func(context.Context, *cajun.Self) error { time.Sleep(200 * time.Millisecond); return nil })
		w.on("panic", func(context.Context, *cajun.Self) error { panic("ouch") })
		call := func(ctx context.Context, script string) error {
			_, err := there.Add(ctx, &probev1.AddRequest{Amount: 1, Script: script})
			return err
		}
		for range 2 {
			if err := call(cajun.WithIdempotencyKey(ctx, "order"), "slow"); err != nil {
				t.Fatal(err)
			}
		}
		if err := call(ctx, "panic"); err == nil {
			t.Fatal("the call returned no error although its handler panicked")
		}
		if err := cajun.Schedule(ctx, there.Note, &probev1.AddRequest{Amount: 1},
			cajun.Timer{Name: "tick", After: time.Second}); err != nil {
			t.Fatal(err)
		}
		if err := there.NoteOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "panic"}); err != nil {
			t.Fatal(err)
		}
		time.Sleep(5 * time.Minute) // until the message has become a dead letter
		if _, err := there.Get(testContext(t), &probev1.GetRequest{}); err != nil {
			t.Fatal(err)
		}
		synctest.Wait()
		const kind, add = `{cajun_kind="probe.v1.Counter"`, `,rpc_method="probe.v1.Counter/Add"`
		wantMetrics(t, w.Node(1), map[string]string{
			"cajun_calls_total" + kind + add + `,cajun_delivery="exactly_once",rpc_status_code="ok"}`: "2",
			"cajun_turn_duration_seconds_sum" + kind + add + "}":                                      "0.2",
			"cajun_call_repeats_total" + kind + "}":                                                   "1",
			"cajun_dead_letters_total" + kind + "}":                                                   "1",
			"cajun_timer_delay_seconds_count" + kind + "}":                                            "1",
			"cajun_actors" + kind + "}":                                                               "1",
			"cajun_mailbox_calls" + kind + "}":                                                        "0",
			`cajun_members{cajun_member_state="active"}`:                                              "2",
			"cajun_ready": "1",
		})
		wantMetrics(t, w.Node(0), map[string]string{
			"cajun_remote_duration_seconds_sum" + kind + add + "}": "0.2",
		})
	})
}

// TestShardMetrics checks that moves of shards are told from failovers.
func TestShardMetrics(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics) // the test reads metrics
	t.Parallel()
	for _, test := range []struct {
		name             string
		end              func(*testing.T, *probes)
		moved, recovered bool
	}{
		{"drain", func(t *testing.T, w *probes) {
			if err := w.Node(1).Drain(testContext(t)); err != nil {
				t.Fatal(err)
			}
		}, true, false},
		{"kill", func(_ *testing.T, w *probes) { w.Kill(1) }, false, true},
	} {
		t.Run(test.name, func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				w := startProbes(t, 2, harness.Quiet())
				c := w.counterOn(0, 1, "there")
				before := metricsOf(t, w.Node(0))
				test.end(t, w)
				if _, err := c.Get(testContext(t), &probev1.GetRequest{}); err != nil {
					t.Fatal(err)
				}
				after := metricsOf(t, w.Node(0))
				for metric, want := range map[string]bool{
					"cajun_shard_moves_total": test.moved, "cajun_shard_failovers_total": test.recovered,
				} {
					if got := before[metric] != after[metric]; got != want || after[metric] == "" {
						t.Errorf("%s was %q and is %q", metric, before[metric], after[metric])
					}
				}
			})
		})
	}
}
