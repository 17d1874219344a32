package processes

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// play runs the code that a text describes. Its words are steps. A first letter gives the sort: ~ is a sleep of a day, ? a step with
// a result on which the process returns, ! a step that fails, = a turn, + a step behind IsNew, and - only IsNew.
// &a.b is a goroutine beside a slow step of the method, a.b|c has two goroutines, and a.b/c two branches of First.
func play(p *process, s *services, code string) error {
	for word := range strings.FieldsSeq(code) {
		var err error
		switch name := word[1:]; {
		case word[0] == '&':
			result := make(chan error, 1)
			go func() { result <- play(p, s, strings.ReplaceAll(name, ".", " ")) }()
			err = errors.Join(p.Step("beside", func(context.Context, string) error { time.Sleep(time.Second); return nil }), <-result)
		case strings.Contains(word, "|"):
			branches := strings.Split(word, "|")
			results := make(chan error, len(branches))
			for _, branch := range branches {
				go func() { results <- play(p, s, strings.ReplaceAll(branch, ".", " ")) }()
			}
			for range branches {
				err = errors.Join(err, <-results)
			}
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
		case word[0] == '-':
			p.IsNew(name)
		case word[0] == '+' && p.IsNew(name):
			err = s.note(p, name)
		case word[0] != '+':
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
		"added in the past":           {old: "a ~w z", new: "fee a ~w z", stops: `"fee" "w"`},
		"added before the wait":       {old: "a ~w z", new: "a fee ~w z", stops: `"fee" "w"`},
		"added with a result":         {old: "a ~w z", new: "a ?check ~w z", stops: `"check" "w"`},
		"added turn":                  {old: "a ~w z", new: "a =fee ~w z", stops: `"fee" "w"`},
		"added sleep":                 {old: "a b !z", new: "a ~pause b z", stops: `"pause" "b"`},
		"renamed":                     {old: "a ~w z", new: "a2 ~w z", stops: `"a2" "w"`},
		"renamed latest":              {old: "a !z", new: "a2 z", stops: `"a2" "a"`},
		"renamed behind a sleep":      {old: "a !z", new: "~pause a2", stops: `"pause" "a"`},
		"renamed behind a turn":       {old: "a !z", new: "=note a2", stops: `"note" "a"`},
		"renamed wait":                {old: "a ~w z", new: "a ~w2 z", stops: `"w2" "w"`},
		"added in a branch":           {old: "a.~w|b.~v z", new: "a.fee.~w|b.~v z", stops: `"fee" "w"`},
		"added in the other branch":   {old: "a.~w|b.~v z", new: "a.~w|b.fee.~v z", stops: `"fee" "v"`},
		"added at the top of one":     {old: "a.~w|b.~v z", new: "fee.a.~w|b.~v z", stops: `"fee" "w"`},
		"added branch in the past":    {old: "a|b ~w z", new: "a|b|fee ~w z", stops: `"fee" "w"`},
		"added before branches":       {old: "~w|~v z", new: "fee ~w|~v z", stops: `"fee"`},
		"sleep becomes a step":        {old: "a ~w z", new: "a w z", stops: `"w" Sleep Step`},
		"step becomes a turn":         {old: "a ~w z", new: "=a ~w z", stops: `"a" Step Turn`},
		"added in the future":         {old: "a ~w z", new: "a ~w fee z", ran: "fee z"},
		"added before a failing step": {old: "a !z", new: "a token z", ran: "token z"},
		"removed":                     {old: "a b ~w z", new: "a ~w z", ran: "z"},
		"removed wait":                {old: "a ~w z", new: "a z", ran: "z"},
		"removed failing step":        {old: "a !b z", new: "a z", ran: "z"},
		"removed in a branch":         {old: "a.b.~w.c|d z", new: "b.~w.c|d z", ran: "c z"},
		"removed branch":              {old: "a.~w.c|b|d.~v z", new: "a.~w.c|b z", ran: "c z"},
		"removed branches":            {old: "a|b ~w c|d z", new: "~w c|d z", ran: "c d z"},
		"added branch now":            {old: "a.~w|b z", new: "a.~w|b|c z", ran: "c z"},
		"swapped":                     {old: "a b ~w z", new: "b a ~w z", ran: "z"},
		"only for new processes":      {old: "a ~w z", new: "+past a +fee ~w +future z", ran: "future z"},
		"only for new branches":       {old: "a.~w|b.~v z", new: "a.+fee.~w.+future|b.~v z", ran: "future z"},
		"only for new goroutines":     {old: "a.~w|b.~v z", new: "+fee.a.~w|b.~v z", ran: "z"},
		"added to the chosen branch":  {old: "a/~v !z", new: "a.fee/~v z", stops: `"fee" "first"`},
		"only for new choices":        {old: "a/~v !z", new: "+fee.a.+more/~v z", ran: "z"},
		"added to an open choice":     {old: "~w/~v z", new: "fee.~w/~v z", stops: `"fee"`},
		"only for new open choices":   {old: "~w/~v z", new: "+fee.~w/~v z", ran: "z"},
		"removed end":                 {old: "a ~w z", new: "a"},
		"the answer stays":            {old: "+fee a ~w z", new: "+fee a ~w +fee2 z", ran: "fee2 z"},
	} {
		test := func(t *testing.T, mode cajun.Option) {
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
			if c.stops != "" && strings.Contains(c.old, "!") {
				until(t, "the stop", func() bool { return strings.Contains(failure(t, cluster, pid), "stopped") })
			} else {
				cluster.Advance(day + time.Minute)
			}
			reason := failure(t, cluster, pid)
			if ran := strings.Join(slices.Sorted(maps.Keys(s.calls)), " "); ran != c.ran || (reason == "") != (c.stops == "") {
				t.Fatalf("the steps %q have run, and the reason is %q", ran, reason)
			}
			for want := range strings.FieldsSeq(c.stops) {
				if !strings.Contains(reason, want) {
					t.Errorf("the reason lacks %s: %s", want, reason)
				}
			}
		}
		t.Run(name, func(t *testing.T) { inBothModes(t, test) })
		if !strings.ContainsAny(c.old, "|/") { // that release does not tell goroutines apart
			t.Run(name+", stored by v0.3.0", func(t *testing.T) {
				fakeTime(t, func(t *testing.T) {
					test(t, cajun.WithState(statetest.Wrap(memstate.New(), statetest.Hooks{Commit: commitInFormat3})))
				})
			})
		}
	}
}

// commitInFormat3 stores steps as release v0.3.0 does: without their goroutines, and without those that have only failed.
func commitInFormat3(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	commits = slices.Clone(commits)
	for i, c := range commits {
		commits[i].Put = nil
		for _, row := range c.Put {
			if task := new(statev1.StoredTask); strings.HasPrefix(row.Name, "s/") && proto.Unmarshal(row.Value, task) == nil {
				task.Step.Strand = 0
				task.Step.Site = 0
				if task.Step.Failures > 0 && task.Step.EndedNanos == 0 {
					continue
				}
				row.Value, _ = proto.Marshal(task)
			}
			commits[i].Put = append(commits[i].Put, row)
		}
	}
	return next(ctx, commits)
}

// TestReplacedStepWasRunning replaces a step behind IsNew while it runs. It may have had its effect, so the process is an old one.
// A process that has got the answer before stays a new one.
func TestReplacedStepWasRunning(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		for _, drains := range []bool{false, true} {
			for asked, want := range map[bool]string{false: "map[old:2]", true: "map[new:2]"} {
				var deployed atomic.Bool
				s := newServices()
				c, pid := startOne(t, func(p *process) error {
					name := "old"
					if (asked || deployed.Load()) && p.IsNew("bank") {
						name = "new"
					}
					return errors.Join(p.Step(name, func(ctx context.Context, key string) error {
						s.call(name, key)
						if !deployed.Load() {
							<-ctx.Done()
						}
						return ctx.Err()
					}), setEnd(p, 1))
				}, mode)
				time.Sleep(time.Second)
				deployed.Store(true)
				if drains {
					c.Add()
					_ = c.Node(0).Drain(t.Context())
				} else {
					crash(c)
				}
				await(t, pid, "end")
				if fmt.Sprint(s.calls) != want {
					t.Errorf("drain %v: the steps are %v, want %s", drains, s.calls, want)
				}
			}
		}
	})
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
		until(t, "the second step", func() bool { return s.count("b") > 0 })
		crash(c)
		await(t, pid, "end")
	})
}

// TestChangedBranches swaps or removes branches of First after it has chosen one.
func TestChangedBranches(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		for want, changed := range map[string][]string{"is in branch 1 now": {"a", "~w"}, "not there any more": {"~w"}} {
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
			if !strings.Contains(failure(t, c, pid), want) {
				t.Errorf("the reason is %q, want %q", failure(t, c, pid), want)
			}
		}
	})
}

// TestChangedLosers changes branches that have lost in their first wait. None of their steps may run, or stop the process.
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
			if s.called() != "a end" {
				t.Errorf("%q has called %q; the failure is %q", changed, s.called(), failure(t, c, pid))
			}
		}
	})
}

// TestAllow lets an operator run the steps of a deployment. That does not hold for the next deployment, and a process that has stopped
// also goes on after a rollback.
func TestAllow(t *testing.T) {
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
		deploy := func(next string) {
			c.Advance(day)
			code.Store(next)
			crash(c)
			if _, err := signal.Call(t.Context(), pid, wrapperspb.Bool(true)); err != nil {
				t.Fatal(err)
			}
			until(t, "the stop", func() bool { return failure(t, c, pid) != "" })
		}
		if err := change(t, c, adminv1.Process_STATUS_WAITING, allow); connect.CodeOf(err) != connect.CodeFailedPrecondition {
			t.Errorf("a process that has not stopped: %v", err)
		}
		deploy("fee1 a fee2 b ~w z")
		if err := change(t, c, adminv1.Process_STATUS_FAILING, allow); err != nil {
			t.Fatal(err)
		}
		until(t, "both new steps", func() bool { return s.count("fee1")+s.count("fee2") == 2 })
		deploy("fee1 a fee2 b fee3 ~w z")
		code.Store("fee1 a fee2 b ~w z")
		until(t, "the rollback", func() bool { return failure(t, c, pid) == "" })
		if s.count("fee3") > 0 || s.count("a") != 1 {
			t.Errorf("the steps are %v", s.calls)
		}
	})
}

// TestOtherOrderIsNoDeployment has code that takes its steps in another order in each run, and crashes in the middle.
func TestOtherOrderIsNoDeployment(t *testing.T) {
	t.Parallel()
	items := make(map[string]bool)
	for i := range 12 {
		items[fmt.Sprint("item ", i)] = true
	}
	for name, each := range map[string]func(do func(string)){
		"map": func(do func(string)) {
			for item := range items {
				do(item)
			}
		},
		"semaphore": func(do func(string)) {
			var all sync.WaitGroup
			places := make(chan bool, 2)
			for item := range items {
				all.Go(func() {
					places <- true
					defer func() { <-places }()
					do(item)
				})
			}
			all.Wait()
		},
		"semaphore and channel": func(do func(string)) {
			places := make(chan bool, 2)
			results := make(chan bool, len(items))
			for item := range items {
				go func() {
					places <- true
					defer func() { <-places }()
					do(item)
					results <- true
				}()
			}
			for range items {
				<-results
			}
		},
		"workers": func(do func(string)) {
			work := make(chan string, len(items))
			done := make(chan bool, 3)
			for item := range items {
				work <- item
			}
			close(work)
			for range 3 {
				go func() {
					for item := range work {
						do(item)
					}
					done <- true
				}()
			}
			_, _, _ = <-done, <-done, <-done
		},
	} {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				s := newServices()
				c, pid := startOne(t, func(p *process) error {
					each(func(item string) {
						_ = p.Step(item, func(_ context.Context, key string) error { time.Sleep(time.Second); s.call("any", key); return nil })
					})
					return setEnd(p, 1)
				}, mode)
				until(t, "some steps", func() bool { return s.count("any") >= 5 })
				crash(c)
				until(t, "the end", func() bool {
					if reason := failure(t, c, pid); reason != "" {
						t.Fatal(reason)
					}
					return stateOf(t, pid).GetFields()["end"] != nil
				})
				time.Sleep(time.Second) // for the steps of the killed node
			})
		})
	}
}

// TestBranchAddedBeforeOtherBranches adds a goroutine to a group that has ended. The process is in the next group.
func TestBranchAddedBeforeOtherBranches(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		var deployed atomic.Bool
		s := newServices()
		c, pid := startOne(t, func(p *process) error {
			var all sync.WaitGroup
			all.Go(func() { _ = s.note(p, "a") })
			if deployed.Load() {
				all.Go(func() { _ = s.note(p, "fee") })
			}
			all.Wait()
			all.Go(func() { p.Sleep("night", day) })
			all.Wait()
			return nil
		}, mode)
		sleeps(t, c, pid)
		deployed.Store(true)
		c.Advance(day + time.Minute)
		if reason := failure(t, c, pid); s.count("fee") > 0 || !strings.Contains(reason, `"night"`) {
			t.Errorf("the steps are %v, and the reason is %q", s.calls, reason)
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

// TestOlderCodeStopsAtNewSide rolls the code back while a process is in the first step behind IsNew, or has passed it.
func TestOlderCodeStopsAtNewSide(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ newer, older, ran, stops string }{
		"failing step":      {newer: "a -x !new", older: "a old", stops: `IsNew("x")`},
		"other sort":        {newer: "a -x ~w", older: "a =old", stops: `IsNew("x")`},
		"in a goroutine":    {newer: "a.-x.!new|b", older: "a.=old|b", stops: `IsNew("x")`},
		"beside the method": {newer: "&-x.!new", older: "&=old", stops: `IsNew("x")`},
		"IsNew is removed":  {newer: "a +x ~w z", older: "a x ~w z", ran: "z"},
		"passed":            {newer: "a +x ~w z", older: "a ~w z", ran: "z"},
		"passed goroutine":  {newer: "+x.~w.z|b", older: "x.~w.z|b", ran: "z"},
	} {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				var isBack atomic.Bool
				s := newServices()
				cluster, pid := startOne(t, func(p *process) error {
					if isBack.Load() {
						return play(p, s, c.older)
					}
					return play(p, newServices(), c.newer)
				}, mode)
				time.Sleep(5 * time.Second)
				cluster.Kill(0)
				isBack.Store(true)
				cluster.Restart(0)
				if strings.Contains(c.newer, "~") {
					cluster.Advance(day + time.Minute)
				} else {
					until(t, "the stop or the step", func() bool { return strings.Contains(failure(t, cluster, pid), "stopped") || s.count("old") > 0 })
				}
				ran := strings.Join(slices.Sorted(maps.Keys(s.calls)), " ")
				reason := failure(t, cluster, pid)
				if ran != c.ran || !strings.Contains(reason, c.stops) || (reason == "") != (c.stops == "") {
					t.Errorf("the steps %q have run, and the reason is %q", ran, reason)
				}
			})
		})
	}
}
