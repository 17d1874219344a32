//go:build slow

package operate_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	framework "github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun"
	labv1 "github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1/labv1cajun"
)

// awaitLines runs a command until its output has one line for each pattern, in this order.
func awaitLines(t *testing.T, line string, patterns ...string) {
	t.Helper()
	want := regexp.MustCompile(`\A` + strings.Join(patterns, `.*\n`) + `.*\n\z`)
	tick := time.NewTicker(100 * time.Millisecond)
	deadline := time.After(40 * time.Second)
	defer tick.Stop()
	for {
		_, stdout, stderr := cajun(t, line)
		if want.MatchString(stdout) {
			return
		}
		select {
		case <-tick.C:
		case <-deadline:
			t.Fatalf("want %q, got\n%.3000s%s", patterns, stdout, stderr)
		}
	}
}

func startNodes(t *testing.T, n int, scripts map[string]dryrun.Script) *framework.Node {
	node := cajuntest.Start(t, n, (&dryrun.Lab{Scripts: scripts}).Host(), framework.WithLogger(slog.New(slog.DiscardHandler))).Node(0)
	start(t, extend.Engine(node).Admin())
	return node
}

// TestCauseOfWaits blocks a counter. Actors wait for it through others, and one node has more of them than a reply.
func TestCauseOfWaits(t *testing.T) {
	for nodes, callers := range map[int]int{3: 200, 1: 1100} {
		t.Run(fmt.Sprint(nodes, " nodes"), func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			node := startNodes(t, nodes, map[string]dryrun.Script{"pass": func(turn context.Context, a *dryrun.Account, way string) error {
				if way == "" {
					<-ctx.Done()
					return nil
				}
				next, rest, _ := strings.Cut(way, " ")
				_, err := a.Other(next).Run(turn, &labv1.Script{Name: "pass", Text: rest})
				return err
			}})
			var calls sync.WaitGroup
			defer calls.Wait()
			defer cancel()
			for i := range callers {
				calls.Go(func() {
					script := &labv1.Script{Name: "pass", Text: fmt.Sprintf("shop-%d bank counter", i%4)}
					_, _ = labv1cajun.NewAccountPid(node, fmt.Sprint("cart-", i)).Run(ctx, script) // the test cancels it
				})
			}
			lines := []string{"WHAT", "lab.v1.Account/counter .* Run has run", fmt.Sprintf("  %d other actors .* for lab.v1.Account/counter", callers+5)}
			if callers > 1000 {
				lines = append(lines, "There is more")
			}
			awaitLines(t, "waiting --longer-than 1ms", lines...)
			if _, stdout, _ := cajun(t, "waiting --longer-than 1ms -o json"); strings.Count(stdout, `"cause": "lab.v1.Account/counter"`) < 200 {
				t.Errorf("in JSON, the effects are missing:\n%.2000s", stdout)
			}
		})
	}
}

// TestReasonsOfFailures has many processes that fail for one reason, one with another reason, and a receiver with many senders.
func TestReasonsOfFailures(t *testing.T) {
	long := `the step "first" ` + strings.Repeat("is new ", 40) + `before "last"`
	node := startNodes(t, 2, map[string]dryrun.Script{
		"fail": func(_ context.Context, _ *dryrun.Account, text string) error { return errors.New(text) },
		"send": func(ctx context.Context, a *dryrun.Account, _ string) error {
			return a.Other("mailer").Tell(framework.WithLevel(ctx, framework.AtLeastOnce), &labv1.Script{Name: "fail", Text: "no mail"})
		},
	})
	ship := func(key, text string) {
		if err := labv1cajun.NewAccountPid(node, key).Ship(t.Context(), &labv1.Script{Name: "fail", Text: text}); err != nil {
			t.Fatal(err)
		}
	}
	for i := range 100 {
		ship(fmt.Sprint("order-", i), fmt.Sprintf("the parcel %x7 is lost", i))
	}
	awaitLines(t, "waiting --longer-than 1h", "WHAT", ".* Ship and 99 more .* is lost")
	ship("late", long)
	awaitLines(t, "processes Account/late", "WORKFLOW", "Ship .*"+long+"(?s:.*)")
	for i := range 100 {
		if _, err := labv1cajun.NewAccountPid(node, fmt.Sprint("user-", i)).Run(t.Context(), &labv1.Script{Name: "send"}); err != nil {
			t.Fatal(err)
		}
	}
	awaitLines(t, "waiting --longer-than 1h", "WHAT", ".* Ship and 99 more .* 100 .* is lost", "lab.v1.Account/late Ship .*"+long,
		"lab.v1.Account/mailer Tell  .* no mail")
}

// storeless is a cluster whose state store is away.
type storeless struct{ *replies }

func (storeless) ListDeadLetters(context.Context, *adminv1.ListDeadLettersRequest) (*adminv1.ListDeadLettersResponse, error) {
	return nil, connect.Errorf(connect.CodeUnavailable, "connection refused")
}

// TestManyAlike has actors that wait for the store, and others that do not tell what they wait for.
func TestManyAlike(t *testing.T) {
	busy := new(adminv1.ListActorsResponse)
	for i := range 300 {
		busy.Actors = append(busy.Actors,
			&adminv1.Actor{Kind: fmt.Sprint("a.Kind", i%7), Key: fmt.Sprint(i), Queued: 1, WaitingSince: ago(time.Minute)},
			&adminv1.Actor{Kind: "a.Cart", Key: fmt.Sprint(i), Running: "Pay", RunningSince: ago(time.Minute)})
	}
	busy.Actors = append(busy.Actors, &adminv1.Actor{Kind: "a.Counter", Key: "c", Queued: 300, WaitingSince: ago(2 * time.Second),
		Running: "Add", RunningSince: ago(0)})
	start(t, storeless{&replies{cluster: new(adminv1.GetClusterResponse), actors: busy}})
	awaitLines(t, "waiting", "WHAT", "state store .*connection refused", "a.Counter/c .* 300 ", "a.Kind0/0 and 299 more .* 300 .*no handler runs",
		"a.Cart/0 and 299 more")
}
