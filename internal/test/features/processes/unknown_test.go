package processes

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// play runs the code that a text describes. Its words are steps. A first letter gives the sort: ~ is a sleep of a day, ? a step with
// a result on which the process returns, ! a step that fails, and = a turn. a.b|c has two branches of All, and a.b/c two of First.
func play(p *process, s *services, code string) error {
	groups := 0
	for word := range strings.FieldsSeq(code) {
		var err error
		switch name := word[1:]; {
		case strings.Contains(word, "|"):
			groups++
			branches := strings.Split(strings.ReplaceAll(word, ".", " "), "|")
			err = cajun.All(p, fmt.Sprint("all", groups), 0, each(len(branches), func(p *process, i int) error { return play(p, s, branches[i]) })...)
		case strings.Contains(word, "/"):
			x, y, _ := strings.Cut(strings.ReplaceAll(word, ".", " "), "/")
			_, err = cajun.First(p, "first", func(p *process) error { return play(p, s, x) }, func(p *process) error { return play(p, s, y) })
		case word[0] == '~':
			p.Sleep(name, day)
		case word[0] == '?':
			if ok, err := cajun.Step(p, name, func(context.Context, string) (bool, error) { return s.call(name, "") > 0, nil }); !ok {
				return err
			}
		case word[0] == '!':
			err = p.Step(name, func(context.Context, string) error { return errors.New("away") })
		case word[0] == '=':
			err = p.Turn(name, func(context.Context, *order) error { s.call(name, ""); return nil })
		default:
			err = s.note(p, word)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// TestDeployments replaces the code of a process that has run for an hour. It must stop with a reason that has all names of stops,
// or end. ran has all steps that run after the deployment.
func TestDeployments(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	t.Parallel()
	for name, c := range map[string]struct{ old, new, ran, stops string }{
		"added in the past":           {old: "a ~w z", new: "fee a ~w z", stops: `"fee" "a"`},
		"added before the wait":       {old: "a ~w z", new: "a fee ~w z", stops: `"fee" "w"`},
		"added with a result":         {old: "a ~w z", new: "a ?check ~w z", stops: `"check" "w"`},
		"added turn":                  {old: "a ~w z", new: "a =fee ~w z", stops: `"fee" "w"`},
		"added sleep":                 {old: "a b !z", new: "a ~pause b z", stops: `"pause" "b"`},
		"renamed":                     {old: "a ~w z", new: "a2 ~w z", stops: `"a2" "a"`},
		"renamed latest":              {old: "a !z", new: "a2 z", stops: `"a2" "a"`},
		"renamed behind a sleep":      {old: "a !z", new: "~pause a2", stops: `"pause" "a"`},
		"renamed behind a turn":       {old: "a !z", new: "=note a2", stops: `"note" "a"`},
		"renamed wait":                {old: "a ~w z", new: "a ~w2 z", stops: `"w2" "w"`},
		"added in a branch":           {old: "a.~w|b.~v z", new: "a.fee.~w|b.~v z", stops: `"fee" "w"`},
		"added in the other branch":   {old: "a.~w|b.~v z", new: "a.~w|b.fee.~v z", stops: `"fee" "v"`},
		"added at the top of one":     {old: "a.~w|b.~v z", new: "fee.a.~w|b.~v z", stops: `"fee" "a"`},
		"added branch in the past":    {old: "a|b ~w z", new: "a|b|fee ~w z", stops: `"fee"`},
		"added branch before a group": {old: "a|b ~w|~v z", new: "a|b|fee ~w|~v z", stops: `"fee"`},
		"added before branches":       {old: "~w|~v z", new: "fee ~w|~v z", stops: `"fee" "all1"`},
		"sleep becomes a step":        {old: "a ~w z", new: "a w z", stops: `"w" Sleep Step`},
		"step becomes a turn":         {old: "a ~w z", new: "=a ~w z", stops: `"a" Step Turn`},
		"added in the future":         {old: "a ~w z", new: "a ~w fee z", ran: "fee z"},
		"added in a branch's future":  {old: "a.~w|b.~v z", new: "a.~w.fee|b.~v z", ran: "fee z"},
		"mended failing step":         {old: "a !z", new: "a z", ran: "z"},
		"added before a failing step": {old: "a !z", new: "a token z", stops: `"token" "z"`},
		"removed":                     {old: "a b ~w z", new: "a ~w z", stops: `"b" "w"`},
		"removed wait":                {old: "a ~w z", new: "a z", stops: `"w" "z"`},
		"removed failing step":        {old: "a !b z", new: "a z", stops: `"b" "z"`},
		"removed in a branch":         {old: "a.b.~w.c|d z", new: "b.~w.c|d z", stops: `"a" "b"`},
		"removed branch":              {old: "a.~w.c|b|d.~v z", new: "a.~w.c|b z", stops: `"d"`},
		"removed branches":            {old: "a|b ~w c|d z", new: "~w c|d z", stops: `"all1" "w"`},
		"added branch now":            {old: "a.~w|b z", new: "a.~w|b|c z", stops: `"c"`},
		"added branch to open waits":  {old: "~w|~v z", new: "~w|~v|c z", ran: "c z"},
		"swapped":                     {old: "a b ~w z", new: "b a ~w z", stops: `"a" "b"`},
		"added to the chosen branch":  {old: "a/~v !z", new: "a.fee/~v z", stops: `"fee" "first"`},
		"added to an open choice":     {old: "~w/~v z", new: "fee.~w/~v z", stops: `"fee" "w"`},
		"removed end":                 {old: "a ~w z", new: "a", stops: `"w" returns`},
	} {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				var deployed atomic.Bool
				s := newServices()
				cluster, pid := startOne(t, func(p *process) error {
					if deployed.Load() {
						return play(p, s, c.new)
					}
					return play(p, newServices(), c.old)
				}, mode)
				time.Sleep(5 * time.Second)
				cluster.Kill(0)
				deployed.Store(true)
				cluster.Restart(0)
				answer(t, pid, true)
				if c.stops == "" || !strings.Contains(c.old, "!") {
					cluster.Advance(day + time.Minute)
				}
				if c.stops == "" {
					wantNoProcess(t, cluster, pid)
				} else {
					wantStop(t, cluster, strings.Fields(c.stops)...)
				}
				if s.called() != c.ran {
					t.Errorf("the steps %q have run", s.called())
				}
			})
		})
	}
}

// TestManySleepsBeforeStep has more sleeps before a step than one commit takes along. A crash must not make them unknown.
func TestManySleepsBeforeStep(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		c, pid := startOne(t, func(p *process) error {
			for i := range 100 {
				p.Sleep(fmt.Sprint(i), 0)
			}
			return errors.Join(s.note(p, "a"), p.Step("b", func(ctx context.Context, key string) error {
				if s.call("b", key) == 1 {
					<-ctx.Done()
				}
				return ctx.Err()
			}), setEnd(p, 1))
		}, mode)
		harness.Until(t, time.Minute, "the second step", func() bool { return s.count("b") > 0 })
		c.Crash(0)
		await(t, pid, "end")
	})
}

// TestChangedBranches swaps or removes branches of First after it has chosen one.
func TestChangedBranches(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		for want, changed := range map[string][]string{`comes to the Step "a" in branch 0`: {"a", "~w"}, `has stored the Step "a" in branch 1`: {"~w"}} {
			var code atomic.Value
			code.Store([]string{"~w", "a"})
			c, pid := startOne(t, func(p *process) error {
				var branches []func(*process) error
				for _, branch := range code.Load().([]string) {
					branches = append(branches, func(p *process) error { return play(p, newServices(), branch) })
				}
				_, err := cajun.First(p, "first", branches...)
				p.Sleep("night", day)
				return err
			}, mode)
			sleeps(t, c, pid)
			code.Store(changed)
			c.Advance(day + time.Second)
			wantStop(t, c, want)
		}
	})
}

// TestChangedLosers changes branches that have lost in their first wait. None of their steps may run, and the process ends after a rollback.
func TestChangedLosers(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		for _, changed := range [][]string{{"a", "~w"}, {"a", "~w", "~v"}, {"a", "~renamed", "new ~w"}, {"a", "v", "~w", "added"}} {
			var code atomic.Value
			code.Store([]string{"a", "~v", "~w"})
			s := newServices()
			c, pid := startOne(t, func(p *process) error {
				var branches []func(*process) error
				for _, branch := range code.Load().([]string) {
					branches = append(branches, func(p *process) error { return play(p, s, branch) })
				}
				_, err := cajun.First(p, "first", branches...)
				p.Sleep("night", day)
				return errors.Join(err, s.note(p, "end"))
			}, mode)
			sleeps(t, c, pid)
			code.Store(changed)
			c.Advance(day + time.Second)
			wantStop(t, c)
			code.Store([]string{"a", "~v", "~w"})
			time.Sleep(2 * time.Minute)
			if s.called() != "a end" {
				t.Errorf("%q has called %q; the failure is %q", changed, s.called(), failure(t, c, pid))
			}
		}
	})
}

// TestAllowIsRefused has a process with a log, so no operator can let it run the steps of a deployment. It goes on after a rollback.
func TestAllowIsRefused(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		const allow = adminv1.ProcessChange_PROCESS_CHANGE_ALLOW_STEPS
		var code atomic.Value
		code.Store("a b ~w z")
		s := newServices()
		c, pid := startOne(t, func(p *process) error {
			if err := play(p, s, code.Load().(string)); err != nil {
				return err
			}
			cajun.Wait(p, "approval", cajun.NoLimit, func(o *order) (bool, bool) { return true, o.number("signals") > 5 })
			return setEnd(p, 1)
		}, mode)
		if err := change(t, c, adminv1.Process_STATUS_WAITING, allow); connect.CodeOf(err) != connect.CodeFailedPrecondition {
			t.Errorf("a process that has not stopped: %v", err)
		}
		c.Advance(day)
		code.Store("a fee b ~w z")
		c.Crash(0)
		if _, err := signal.Call(t.Context(), pid, wrapperspb.Bool(true)); err != nil {
			t.Fatal(err)
		}
		wantStop(t, c, `"fee"`)
		if err := change(t, c, adminv1.Process_STATUS_STOPPED, allow); connect.CodeOf(err) != connect.CodeFailedPrecondition {
			t.Errorf("a process that has stopped: %v", err)
		}
		code.Store("a b ~w z")
		time.Sleep(2 * time.Minute)
		if failure(t, c, pid) != "" || s.called() != "a b z" || s.count("a") != 1 {
			t.Errorf("the steps are %v", s.calls)
		}
	})
}

// TestResendAfterLaterSteps continues a dead letter that has stored a step after the one that failed.
func TestResendAfterLaterSteps(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		c, pid := startOne(t, func(p *process) error {
			if err := p.Step("charge", func(_ context.Context, key string) error {
				if s.call("charge", key) == 1 {
					return cajun.Final(errors.New("declined"))
				}
				return nil
			}); err != nil {
				return errors.Join(err, s.note(p, "tell the customer"))
			}
			return errors.Join(s.note(p, "ship"), setEnd(p, 1))
		}, mode)
		if err := c.Client().Resend(t.Context(), letter(t, c)); err != nil {
			t.Fatal(err)
		}
		await(t, pid, "end")
	})
}
