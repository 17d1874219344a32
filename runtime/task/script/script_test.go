package script

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"runtime"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

type rows = map[string]*statev1.Step

// play is a script with a host that keeps its log in memory.
type play struct {
	*Script
	t       *testing.T
	rows    rows
	written []Entry
	// trace has what the code has done.
	trace   []string
	last    Code
	onWatch func(bool)
}

func (p *play) NewRow(any) (*statev1.Step, error) { return &statev1.Step{BeganNanos: 1}, nil }
func (p *play) Now() int64                        { return 1 }
func (p *play) Deliver(*Step) error               { return nil }
func (p *play) NeedsUndo(err error) bool          { return err != errContinue }
func (p *play) LastCompensation() Code            { return p.last }
func (p *play) Panicked(cause any) error          { return fmt.Errorf("panic: %v", cause) }
func (p *play) Refused(error)                     {}

func (p *play) Stopped() {}

func (p *play) Watch(codeRuns bool) {
	if p.onWatch != nil {
		p.onWatch(codeRuns)
	}
}

func (p *play) Write(e Entry) {
	p.rows[e.Name] = e.Row
	p.written = append(p.written, e)
}

var errContinue, errDeclined = errors.New("continue"), errors.New("declined")

func newPlay(t *testing.T, stored rows) *play {
	p := &play{t: t, rows: make(rows)}
	maps.Copy(p.rows, stored)
	p.Script = New(p)
	t.Cleanup(func() { p.Close() })
	return p
}

func replay(t *testing.T, stored rows, code func(*play) error) (*play, error) {
	p := newPlay(t, stored)
	return p, p.Replay(stored, func() error { return code(p) })
}

func start(t *testing.T, code func(*play) error) *play {
	t.Helper()
	p, err := replay(t, nil, code)
	p.must(err)
	return p
}

func (p *play) must(err error) {
	p.t.Helper()
	if err != nil {
		p.t.Fatal(err)
	}
}

// steps is code that does some steps, up to the first one that fails.
func (p *play) steps(names ...string) error {
	for _, name := range names {
		row := p.Do(name, statev1.Step_KIND_STEP, nil)
		p.trace = append(p.trace, name)
		if row.GetFailure() != nil {
			return errDeclined
		}
	}
	return nil
}

func (p *play) branch(names ...string) Code { return func() error { return p.steps(names...) } }

func (p *play) all(name string, limit int, branches ...Code) error {
	_, err := p.Group(name, statev1.Step_KIND_ALL, limit, branches)
	return err
}

// endWith ends an open step. With isStored, a turn has stored its result.
func (p *play) endWith(name string, isStored bool, change func(*statev1.Step)) error {
	p.t.Helper()
	s := p.Find(name)
	if s == nil {
		p.t.Fatalf("%q is not open, but %s", name, p.openNames())
	}
	row := proto.CloneOf(s.Row)
	row.EndedNanos = 2
	change(row)
	if isStored {
		p.rows[name] = row
	}
	return p.End(s, row, isStored)
}

func succeed(*statev1.Step)     {}
func decline(row *statev1.Step) { row.Failure = &statev1.Failure{Code: 1} }
func cut(row *statev1.Step)     { row.IsCancelled = true }

func (p *play) finishSteps(change func(*statev1.Step), names ...string) {
	p.t.Helper()
	for _, name := range names {
		p.must(p.endWith(name, false, change))
	}
}

func (p *play) openNames() string {
	var names []string
	for _, s := range p.Open() {
		names = append(names, s.Name)
	}
	return strings.Join(names, " ")
}

func (p *play) wantOpen(names string) {
	p.t.Helper()
	if got := p.openNames(); got != names {
		p.t.Fatalf("the open steps are %q, want %q", got, names)
	}
}

func wantError[E error](t *testing.T, err error, parts ...string) {
	t.Helper()
	if _, ok := errors.AsType[E](err); !ok {
		t.Fatalf("the error is %v, want a %T", err, *new(E))
	}
	for _, part := range parts {
		if !strings.Contains(err.Error(), part) {
			t.Errorf("the error %q lacks %q", err, part)
		}
	}
}

func TestDifferenceNamesBothSteps(t *testing.T) {
	first := start(t, func(p *play) error {
		p.Compensate(p.branch("refund"))
		return p.steps("charge", "ship")
	})
	first.finishSteps(succeed, "charge")

	compensated := func(code func(*play) error) func(*play) error {
		return func(p *play) error {
			p.Compensate(p.branch("refund"))
			return code(p)
		}
	}
	for name, c := range map[string]struct {
		code          func(*play) error
		stored, found string
	}{
		"renamed": {compensated(func(p *play) error { return p.steps("charge", "send") }), `the Step "ship"`, `comes to the Step "send"`},
		"added":   {compensated(func(p *play) error { return p.steps("check", "charge") }), `the Step "charge"`, `comes to the Step "check"`},
		"shorter": {compensated(func(p *play) error { return p.steps("charge") }), `the Step "ship"`, "returns"},
		"panics":  {compensated(func(p *play) error { panic("boom") }), `the Step "charge"`, "boom"},
		"twice":   {compensated(func(p *play) error { return p.steps("charge", "charge") }), `the Step "ship"`, "two steps"},
		"no undo": {func(p *play) error { return p.steps("charge", "ship") }, "Compensate before it: 1", `comes to the Step "charge".`},
		"kind": {compensated(func(p *play) error {
			p.Do("charge", statev1.Step_KIND_TURN, nil)
			return nil
		}), `the Step "charge"`, `comes to the Turn "charge"`},
	} {
		t.Run(name, func(t *testing.T) {
			p, err := replay(t, first.rows, c.code)
			wantError[*Difference](t, err, c.stored, c.found)
			if len(p.written) > 0 || p.IsAtEnd() {
				t.Errorf("the replay has written %v, or has come to the end", p.written)
			}
		})
	}

	// Further compensations and steps behind the end fit.
	p, err := replay(t, first.rows, compensated(compensated(func(p *play) error { return p.steps("charge", "ship", "thank") })))
	p.must(err)
	p.finishSteps(succeed, "ship")
	p.wantOpen("thank")
}

// Each program makes one call of Compensate that no later step of its branch follows. The replay without it has to stop.
func TestRemovedCompensationDiffers(t *testing.T) {
	tail := func(p *play, compensate func()) Code {
		return func() error {
			err := p.steps("a")
			compensate()
			return err
		}
	}
	for name, c := range map[string]struct {
		code  func(p *play, compensate func()) error
		place string
	}{
		"beside a branch": {func(p *play, compensate func()) error {
			return p.all("all", 0, tail(p, compensate), p.branch("b"))
		}, `after the end of "a"`},
		"before a branch": {func(p *play, compensate func()) error {
			return p.all("all", 1, tail(p, compensate), p.branch("b"))
		}, `before the Step "b"`},
		"only open step": {func(p *play, compensate func()) error {
			return p.all("all", 0, tail(p, compensate))
		}, `after the end of "a"`},
		"no step": {func(p *play, compensate func()) error {
			return p.all("all", 0, p.branch("a", "b"), func() error { compensate(); return nil })
		}, `after the Step "a"`},
		"no step in the group": {func(p *play, compensate func()) error {
			_ = p.steps("a")
			return p.all("all", 0, func() error { compensate(); return nil })
		}, `after the All "all"`},
		"not undone yet": {func(p *play, compensate func()) error {
			_ = tail(p, compensate)()
			p.Compensate(p.branch("undo b"))
			return errDeclined
		}, `before the Step "undo b"`},
		"end of the method": {func(p *play, compensate func()) error {
			_ = tail(p, compensate)()
			return errContinue
		}, `after the end of "a"`},
	} {
		t.Run(name, func(t *testing.T) {
			withCalls := func(n int) func(*play) error {
				return func(p *play) error {
					return c.code(p, func() {
						for range n {
							p.Compensate(p.branch())
						}
					})
				}
			}
			first := start(t, withCalls(1))
			first.must(first.endWith("a", true, succeed))

			p, err := replay(t, first.rows, withCalls(0))
			wantError[*Difference](t, err, "calls of Compensate directly "+c.place)
			if len(p.written) > 0 {
				t.Errorf("the replay has written %v", p.written)
			}
			for _, calls := range []int{1, 2} {
				_, err := replay(t, first.rows, withCalls(calls))
				first.must(err)
			}
		})
	}
}

func TestSwappedBranchesDiffer(t *testing.T) {
	first := start(t, func(p *play) error { return p.all("all", 0, p.branch("a"), p.branch("b")) })
	_, err := replay(t, first.rows, func(p *play) error { return p.all("all", 0, p.branch(), p.branch("a"), p.branch("b")) })
	wantError[*Difference](t, err, `"a" in branch 0 of "all"`, `"a" in branch 1 of "all"`)
}

func TestOtherDecisionDiffers(t *testing.T) {
	first := start(t, func(p *play) error { return p.all("all", 0, p.branch("a"), p.branch("b")) })
	first.finishSteps(decline, "a")
	_, err := replay(t, first.rows, func(p *play) error {
		return p.all("all", 0, func() error { _ = p.steps("a"); return nil }, p.branch("b"))
	})
	wantError[*Difference](t, err, `the end of "all", decided by branch 0`, `waits at "b"`)
}

func TestLimitOfAll(t *testing.T) {
	p := start(t, func(p *play) error {
		return p.all("all", 2, p.branch("a"), p.branch("b"), p.branch("c"), p.branch("d"))
	})
	p.wantOpen("a b")
	p.finishSteps(succeed, "b")
	p.wantOpen("a c")
	p.finishSteps(decline, "c")
	p.finishSteps(cut, "a")
	if !p.IsDone() || p.Outcome().Err != errDeclined || p.rows["d"] != nil {
		t.Errorf("the outcome is %+v, with the steps %v", p.Outcome(), p.rows)
	}
}

func TestCancellationRunsCompensationsInReverse(t *testing.T) {
	p := start(t, func(p *play) error {
		p.Compensate(p.branch("undo 1"))
		p.Compensate(p.branch("undo 2"))
		return p.all("all", 0, func() error {
			p.Compensate(p.branch("undo a"))
			return p.steps("a", "never")
		})
	})
	p.last = p.branch("last")
	p.TakeChanged()
	p.must(p.Cancel())
	if changed := p.TakeChanged(); len(changed) != 1 || !changed[0].IsLost() || !p.IsAwaited(changed[0]) {
		t.Fatalf("the changed steps are %v", changed)
	}

	p.finishSteps(cut, "a")
	p.finishSteps(succeed, "undo a", "undo 2")
	if !p.IsLast(p.Find("undo 1")) {
		t.Error("the first compensation is not the last one to run")
	}
	p.finishSteps(succeed, "undo 1", "last")
	if !p.IsDone() || slices.Contains(p.trace, "a") {
		t.Errorf("the code has done %q", p.trace)
	}
}

// A Turn that is stored has had its effect, so its code must get the chance to add a compensation.
func TestLostBranchGetsCertainResult(t *testing.T) {
	p := start(t, func(p *play) error {
		_, err := p.Group("first", statev1.Step_KIND_FIRST, 0, []Code{p.branch("a"), func() error {
			_ = p.steps("b")
			p.Compensate(p.branch("undo b"))
			return p.steps("never")
		}})
		return err
	})
	p.finishSteps(succeed, "a", "b")
	p.wantOpen("undo b")
}

func TestLoserIsTriedAndWithheld(t *testing.T) {
	code := func(p *play) error {
		_, _ = p.Group("first", statev1.Step_KIND_FIRST, 0, []Code{p.branch("a"), p.branch("b", "never"), func() error {
			defer p.Compensate(p.branch("undo c"))
			return p.steps("c")
		}, func() error {
			_ = p.steps("d")
			p.Compensate(p.branch("undo d"))
			return nil
		}})
		return p.steps("next")
	}
	p := start(t, code)
	p.finishSteps(succeed, "a")
	p.finishSteps(cut, "c")
	p.finishSteps(succeed, "undo c")
	result := func(name string) *statev1.Step {
		row := proto.CloneOf(p.rows[name])
		row.EndedNanos = 2
		return row
	}
	for name, want := range map[string]bool{"b": false, "d": true} {
		trial, err := replay(t, p.rows, code)
		p.must(err)
		if compensates, err := trial.Try(trial.Find(name), result(name)); err != nil || compensates != want || len(trial.written) > 0 {
			t.Errorf("the trial of %q answers %v, %v, and has written %v", name, compensates, err, trial.written)
		}
	}

	p.must(p.Withhold(p.Find("b"), result("b")))
	again, err := replay(t, p.rows, code)
	p.must(err)
	if slices.Contains(p.trace, "b") || !slices.Equal(again.trace, p.trace) {
		t.Errorf("the code has done %q, and its replay %q", p.trace, again.trace)
	}
	// A node that knows no withheld results reads these two fields. It must neither replay the step, nor run it again after a Resend.
	if row := p.rows["b"]; row.GetCompensations() < 1<<31 || row.GetIsCancelled() {
		t.Errorf("the row is %v", row)
	}
}

func TestCancellationAfterContinue(t *testing.T) {
	p := start(t, func(p *play) error {
		p.Compensate(p.branch("undo"))
		return errContinue
	})
	if !p.IsDone() || !p.Outcome().HasCompensations || !p.MayCancel() {
		t.Fatalf("the outcome is %+v", p.Outcome())
	}
	p.must(p.Cancel())
	p.wantOpen("undo")
}

func TestFailedCompensation(t *testing.T) {
	p := start(t, func(p *play) error {
		p.Compensate(p.branch("undo"))
		return errDeclined
	})
	wantError[*CompensationError](t, p.endWith("undo", false, decline), "declined")
}

func TestMisuses(t *testing.T) {
	for name, c := range map[string]struct {
		code   func(*play) error
		reason string
	}{
		"goroutine": {func(p *play) error {
			refused := make(chan error)
			go func() {
				defer close(refused)
				_ = p.steps("inner")
			}()
			<-refused
			return p.steps("fallback")
		}, `"inner" begins in a goroutine of the program`},
		"panic": {func(p *play) error {
			defer p.branch("inner")()
			panic("boom")
		}, `"inner" is in a deferred function`},
		"reserved": {func(p *play) error { return p.steps(CancelName) }, "reserved"},
	} {
		t.Run(name, func(t *testing.T) {
			p, err := replay(t, nil, c.code)
			wantError[*Misuse](t, err, c.reason)
			if len(p.written) > 0 || len(p.trace) > 0 {
				t.Errorf("the script has written %v, and the code has passed %q", p.written, p.trace)
			}
		})
	}
}

func TestDeferredStep(t *testing.T) {
	code := func(p *play) error {
		defer p.branch("clean up")()
		return p.steps("work")
	}
	if name := start(t, code).Close(); name != "clean up" {
		t.Errorf("Close has found %q", name)
	}

	p := start(t, code)
	p.must(p.Cancel())
	wantError[*Misuse](t, p.endWith("work", false, cut), `"clean up" is in a deferred function`)
}

func TestStepInDeepStack(t *testing.T) {
	var descend func(p *play, n int) error
	descend = func(p *play, n int) error {
		if n == 0 {
			return p.steps("deep")
		}
		return descend(p, n-1)
	}
	start(t, func(p *play) error { return descend(p, 1000) }).wantOpen("deep")
}

func TestGoexitFails(t *testing.T) {
	_, err := replay(t, nil, func(*play) error {
		runtime.Goexit()
		return nil
	})
	if err == nil || !strings.Contains(err.Error(), "Goexit") {
		t.Errorf("the error is %v", err)
	}
}

// One branch waits for another one outside of steps. The bubble checks that both goroutines end.
func TestAbandon(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		p := newPlay(t, nil)
		errStuck := errors.New("stuck")
		released := make(chan struct{})
		err := p.Replay(nil, func() error {
			return p.all("all", 0, func() error {
				defer close(released)
				return p.steps("a")
			}, func() error {
				go p.Abandon(errStuck)
				<-released
				return p.steps("b")
			})
		})
		if err != errStuck || p.rows["b"] != nil {
			t.Errorf("the error is %v, with the steps %v", err, p.rows)
		}
	})
}

// randomCode returns code with nested groups and compensations. The same number gives the same code.
func randomCode(p *play, number uint64, name string, depth int) Code {
	return func() error {
		random := rand.New(rand.NewPCG(number, 1))
		for i := range 1 + random.IntN(3) {
			name := fmt.Sprint(name, ".", i)
			if random.IntN(3) == 0 {
				p.Compensate(func() error { _ = p.steps("undo" + name); return nil })
			}
			var branches []Code
			for j := range 1 + random.IntN(3) {
				branches = append(branches, randomCode(p, random.Uint64(), fmt.Sprint(name, "/", j), depth+1))
			}

			var err error
			switch random.IntN(2 + 2*depth) {
			case 0:
				err = p.all(name, random.IntN(3), branches...)
			case 1:
				_, err = p.Group(name, statev1.Step_KIND_FIRST, 0, branches)
			default:
				err = p.steps(name)
			}
			if err != nil {
				return err
			}
		}
		if random.IntN(3) == 0 {
			p.Compensate(func() error { _ = p.steps("undo" + name + " tail"); return nil })
		}
		return nil
	}
}

// Results come in a random order. After each one, a replay must do the same. It must also fit each part of the log that Cut leaves.
func TestReplayRepeatsRandomRuns(t *testing.T) {
	for number := range seed.Range(t, thorough.Rounds(8, 200)) {
		random := rand.New(rand.NewPCG(number, 2))
		code := func(p *play) error { return randomCode(p, number, "", 0)() }
		p := start(t, code)
		for !p.IsDone() {
			open := p.Open()
			s := open[random.IntN(len(open))]
			switch n := random.IntN(30); {
			case n == 0 && p.MayCancel():
				p.must(p.Cancel())
			case s.IsLost() && n < 20:
				p.finishSteps(cut, s.Name)
			case s.HasLostFirst() && n < 25:
				row := proto.CloneOf(s.Row)
				row.EndedNanos = 2
				p.must(p.Withhold(s, row))
			case n < 4:
				p.finishSteps(decline, s.Name)
			default:
				p.must(p.endWith(s.Name, n%2 == 0, succeed))
			}

			again, err := replay(t, p.rows, code)
			p.must(err)
			if lone := again.Open(); len(lone) == 1 && lone[0].Row.GetEndedNanos() != 0 {
				p.must(again.End(lone[0], lone[0].Row, true))
			}
			if !slices.Equal(again.trace, p.trace) || again.openNames() != p.openNames() || len(again.written) > 0 {
				t.Fatalf("seed %d: the replay has done %q and written %v, want %q", number, again.trace, again.written, p.trace)
			}
			again.Close()
		}

		entries, err := Entries(p.rows)
		p.must(err)
		for _, edit := range Cut(entries, 1+random.Uint32N(uint32(len(entries)))) {
			p.rows[edit.Name] = edit.Row
			if edit.Row == nil {
				delete(p.rows, edit.Name)
			}
			again, err := replay(t, p.rows, code)
			p.must(err)
			again.Close()
		}
	}
}

func TestCutAtEndKeepsOtherResults(t *testing.T) {
	p := start(t, func(p *play) error { return p.all("all", 0, p.branch("a"), p.branch("b"), p.branch("c")) })
	p.finishSteps(decline, "a")
	p.finishSteps(succeed, "b")
	p.finishSteps(cut, "c")
	entries, err := Entries(p.rows)
	p.must(err)

	for _, edit := range Cut(entries, p.rows["a"].GetEnds()) {
		p.rows[edit.Name] = edit.Row
	}
	for name, row := range p.rows {
		if hasResult := row.GetEndedNanos() != 0; hasResult != (name == "b") || row.GetEnds() != 0 || row.GetFailure() != nil {
			t.Errorf("%s is %v", name, row)
		}
	}
}

func TestEntriesRefusesOtherRows(t *testing.T) {
	for name, steps := range map[string]rows{
		"no number":   {"a": {}},
		"same number": {"a": {Begins: 1}, "b": {Begins: 1}},
		"gap":         {"a": {Begins: 1}, "b": {Begins: 3}},
		"two open":    {"a": {Begins: 1, EndedNanos: 1}, "b": {Begins: 2, EndedNanos: 1}, "c": {Begins: 4}},
		"too high":    {"a": {Begins: 1 << 31}},
		"early end":   {"a": {Begins: 2, Ends: 1, EndedNanos: 1}},
	} {
		if entries, err := Entries(steps); err == nil {
			t.Errorf("%s: the entries are %v", name, entries)
		}
	}
}
