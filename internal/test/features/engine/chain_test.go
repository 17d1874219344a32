package engine_test

import (
	"context"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// TestEndlessChain checks that the end of a chain of messages is logged once, also if its handler runs twice, and that a resend
// begins a new chain.
func TestEndlessChain(t *testing.T) {
	t.Parallel()
	for name, owner := range map[string]int{"one actor": 0, "two actors": 1} {
		t.Run(name, func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				log := new(harness.Log)
				w := startProbes(t, 2, cajun.WithLogger(slog.New(slog.NewTextHandler(log, nil))))
				a := w.counterOn(0, 0, "a")
				next := map[string]string{key(a): key(a)}
				if owner != 0 {
					b := key(w.counterOn(0, owner, "b"))
					next[key(a)], next[b] = b, key(a)
				}
				const chain = cajun.MaxHops + 1 // with the message that begins it
				var runs atomic.Int64
				again := &probev1.AddRequest{Script: "again"}
				w.on("again", func(ctx context.Context, self *cajun.Self) error {
					err := counterFrom(self, next[self.Key()]).NoteOnce(ctx, again)
					if runs.Add(1) == chain {
						return errRehearsed // undoes the first dead letter
					}
					return err
				})
				err := a.NoteOnce(testContext(t), again)
				for round := 1; round <= 2; round++ {
					if err != nil {
						t.Fatal(err)
					}
					<-time.After(time.Minute)
					dead := w.deadLetters(t)
					if n := int(runs.Load()); n != round*chain+1 || len(dead) != 1 || !strings.Contains(dead[0].Reason, "use a timer") {
						t.Fatalf("round %d: %d runs, and the dead letters are %+v", round, n, dead)
					}
					if lines := linesWith(log, "ERROR", "given up", "chain of more than 100"); len(lines) != round {
						t.Errorf("round %d: the log has %q", round, lines)
					}
					if round == 1 {
						err = w.Node(0).Resend(testContext(t), dead[0])
					}
				}
			})
		})
	}
}
