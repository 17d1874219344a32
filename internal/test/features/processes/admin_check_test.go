package processes

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/processcheck"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/statetest"
)

// readOnly returns a store that fails a test when it is changed.
func readOnly(t testing.TB, store state.Store) state.Store {
	return statetest.Wrap(store, statetest.Hooks{Before: func(_ context.Context, call statetest.Call) error {
		switch call.Method {
		case statetest.Bind, statetest.Seal, statetest.Commit, statetest.Prune:
			t.Errorf("%s is called", call.Method)
			return state.ErrInvalid
		}
		return nil
	}})
}

func (w *adminOrders) check(program cajun.Option) (processcheck.Report, error) {
	return processcheck.Run(w.Context(), processcheck.Stored(), cajun.WithState(readOnly(w.TB, w.store)), program)
}

func TestCheckOfAStore(t *testing.T) {
	withAdmin(t, func(t *testing.T, w *adminOrders) {
		_, err := w.check(hostAdmin(1, w.withFee))
		harness.WantError(t, err, "no cluster has ever used")
		_, err = processcheck.Run(t.Context(), processcheck.Stored(), hostAdmin(1, w.withFee))
		harness.WantError(t, err, "no state store")
		_, err = w.check(nil)
		harness.WantError(t, err, "host no workflow")

		w.deploy(hostAdmin(0, w.withFee))
		if _, err := w.check(hostAdmin(1, w.withFee)); !errors.Is(err, processcheck.ErrNoLogs) {
			t.Errorf("without a workflow, the error is %v", err)
		}
		w.start("first")

		w.deploy(hostAdmin(1, w.withFee))
		w.start("late")
		w.Advance(day + time.Minute)
		w.start("early", "early")
		report, err := w.check(hostAdmin(2, w.withFee))
		const want = "shop.v1.Order.Fulfil, version 0: 1 passed, 0 failed, 0 skipped\nshop.v1.Order.Fulfil, version 1: 2 passed, 0 failed, 1 skipped\n"
		if err != nil || report.String() != want {
			t.Errorf("the check returns %v, and\n%v", err, report)
		}

		report, err = w.check(hostAdmin(1, func(p *adminProcess) error {
			err := stepReturning(p, "large", "")
			p.Sleep("first day", day)
			return errors.Join(err, w.steps(p, "fee"))
		}))
		harness.WantError(t, err, "2 of 3 workflows would stop", `"second day"`, `"fee"`)
		stopping := make(map[string]uint64)
		for _, p := range report.Problems {
			stopping[p.Key] = p.ID
		}
		if !maps.Equal(stopping, map[string]uint64{"first": w.latest("first").GetNumber(), "late": w.latest("late").GetNumber()}) {
			t.Errorf("the problems are %v", report.Problems)
		}

		_, err = w.check(hostAdminWith(cajun.MethodOptions{Version: 2, OldestVersion: 2}, w.withFee))
		harness.WantError(t, err, "3 of 3 workflows would stop", "only the versions 2 to 2")
		w.wantCalls("")
	})
}

// The steps and most dead letters are in the archive, which no load returns.
func TestCheckReadsTheArchive(t *testing.T) {
	withAdmin(t, func(t *testing.T, w *adminOrders) {
		program := func(name string) cajun.Option {
			return hostAdmin(1, func(p *adminProcess) error {
				return p.Step(name, func(context.Context, string) error { return cajun.Final(errors.New("declined")) })
			})
		}
		w.deploy(program("charge"))
		w.start(slices.Repeat([]string{"17"}, 140)...)

		report, err := w.check(program("charge"))
		if err != nil || report.Counts[0].Passed != 140 {
			t.Errorf("the check returns %v, and\n%v", err, report)
		}
		report, err = w.check(program("bill"))
		if err == nil || report.Counts[0].Failed != 140 || len(report.Problems) != 100 {
			t.Errorf("the check returns %v, %v and %d problems", err, report.Counts, len(report.Problems))
		}
	})
}

// userTest is a test of a user, whose failures do not fail the real one.
type userTest struct {
	testing.TB
	failures []string
	cleanups []func()
}

func (u *userTest) Name() string      { return "TestOrder/a b" }
func (u *userTest) Cleanup(f func())  { u.cleanups = append(u.cleanups, f) }
func (u *userTest) Failed() bool      { return len(u.failures) > 0 }
func (u *userTest) Error(args ...any) { u.failures = append(u.failures, fmt.Sprint(args...)) }

func (u *userTest) Errorf(format string, args ...any) { u.Error(fmt.Sprintf(format, args...)) }

// wantUserTest runs a test that starts a process for each key, and checks parts of its failures. Without parts, it must pass.
func wantUserTest(t *testing.T, program cajun.Option, keys []string, parts ...string) {
	t.Helper()
	u := new(userTest)
	bubble.Test(t, func(t *testing.T) {
		u.TB = t
		c := cajuntest.Start(u, 1, program, cajuntest.CheckProcesses(u))
		for _, key := range keys {
			if err := adminFulfil.Send(t.Context(), cajun.NewPid(c.Node(0), adminKind, key), &adminRequest{Owner: "Ada"}); err != nil {
				t.Error(err)
			}
		}
		time.Sleep(time.Second)
		for _, f := range slices.Backward(u.cleanups) {
			f()
		}
	})
	if got := strings.Join(u.failures, "\n"); !hasAll(got, parts...) || (len(parts) == 0 && got != "") {
		t.Fatalf("the test fails with %q, want %q", got, parts)
	}
}

func TestCheckProcessesInTests(t *testing.T) {
	t.Chdir(t.TempDir())
	keys := []string{"ends", "ends too", "waits"}
	program := func(o cajun.MethodOptions, hasFee func(*adminProcess) bool, last ...string) cajun.Option {
		return hostAdminWith(o, func(p *adminProcess) error {
			err := errors.Join(stepReturning(p, "price", map[string]int{"<cents>": 42}), stepReturning(p, "large", strings.Repeat("x ", 1<<17)))
			_, raced := cajun.First(p, "race", func(p *adminProcess) error { return awaitChild(p, "quote", "Cleo") },
				func(p *adminProcess) error { p.Sleep("limit", day); return nil })
			if hasFee(p) {
				err = errors.Join(err, namedTurn(p, "fee"))
			}
			if p.Key() == "waits" {
				p.Sleep("rest", day)
			}
			for _, name := range append([]string{"ship"}, last...) {
				err = errors.Join(err, namedTurn(p, name))
			}
			return errors.Join(err, raced)
		})
	}
	one, two := cajun.MethodOptions{Version: 1}, cajun.MethodOptions{Version: 2}
	never, always := func(*adminProcess) bool { return false }, func(*adminProcess) bool { return true }
	fromTwo := func(p *adminProcess) bool { return p.Version() >= 2 }

	wantUserTest(t, program(one, never), nil, "has checked nothing")
	wantUserTest(t, program(one, never), keys, "recorded version 1 of shop.v1.Order.Fulfil", "commit")
	path := filepath.Join("testdata", "processes", "TestOrder", "a_b", "shop.v1.Order.Fulfil.v1.json")
	recorded, err := os.ReadFile(path)
	if text := string(recorded); err != nil || !hasAll(text, `"name": "rest"`, `"<cents>": 42`) || strings.Count(text, `"key"`) != 2 {
		t.Fatalf("the file has %.3000s: %v", text, err)
	}
	wantUserTest(t, program(one, never), keys)

	wantUserTest(t, program(one, always), keys, "2 of 2 workflows would stop", `"ship"`, `"rest"`, `"fee"`, "v1.json")
	wantUserTest(t, program(two, always), keys, "version 1", `"fee"`)
	wantUserTest(t, program(two, fromTwo), keys, "recorded version 2")
	wantUserTest(t, program(two, fromTwo), keys)
	if now, err := os.ReadFile(path); err != nil || string(now) != string(recorded) {
		t.Errorf("the file has changed: %v", err)
	}

	// A step at the end needs no version, but its later changes do.
	wantUserTest(t, program(two, fromTwo, "mail"), keys, "recorded version 2")
	wantUserTest(t, program(two, fromTwo, "mail"), keys)
	wantUserTest(t, program(two, fromTwo, "fax"), keys, `"mail"`, `"fax"`)
	wantUserTest(t, program(cajun.MethodOptions{Version: 2, OldestVersion: 2}, always, "mail"), keys)

	if err := os.WriteFile(path, []byte("{}"), 0o600); err != nil {
		t.Fatal(err)
	}
	wantUserTest(t, program(two, fromTwo, "mail"), keys, "v1.json has no recorded workflows")
}

func TestCheckProcessesOutsideOfACluster(t *testing.T) {
	u := &userTest{TB: t}
	cajuntest.CheckProcesses(u)
	u.cleanups[0]()
	if !hasAll(fmt.Sprint(u.failures), "has checked nothing") {
		t.Errorf("the failures are %q", u.failures)
	}
}

// TestCheckFindsWaitWithoutState checks a workflow that an earlier release has left at such a Wait.
func TestCheckFindsWaitWithoutState(t *testing.T) {
	const logs = `{"kind": "shop.v1.Desk", "method": "Flow", "version": 0,
		"workflows": [{"key": "a", "started": "2027-01-01T00:00:00Z", "steps": [{"name": "signal", "type": "wait", "begins": 1}]}]}`
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "logs.json"), []byte(logs), 0o600); err != nil {
		t.Fatal(err)
	}

	type desk struct{}
	kind := &cajun.Kind{Name: "shop.v1.Desk"}
	flow := cajun.HandleProcess(cajun.NewOneWay[*emptypb.Empty](kind, "Flow", cajun.MethodOptions{}), func(p *cajun.Process[desk], _ *emptypb.Empty) error {
		cajun.Wait(p, "signal", day, func(desk) (bool, bool) { return false, false })
		return nil
	})
	_, err := processcheck.Run(t.Context(), processcheck.Files(dir), cajun.Host(kind, func(*cajun.Self) (desk, error) { return desk{}, nil }, flow))
	harness.WantError(t, err, "an actor without a state")
}
