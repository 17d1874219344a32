package recorded

import (
	"context"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	seamsv1 "github.com/cajun-go/cajun/internal/test/support/gen/seams/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/seams/v1/seamsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/state/memstate"
)

// These are precisions. The cluster's clock adds a nanosecond if it is read twice. A process may wait some milliseconds for its goroutines.
const exact, ofProcesses = time.Microsecond, 250 * time.Millisecond

var update = flag.Bool("update", false, "write the files in testdata")

// recordedCells is a node in fake time, with the text of its commits.
type recordedCells struct {
	*harness.World
	ctx   context.Context
	store *store
	text  text
	// program is that of the next start. node is the number of the node that runs, and admin its API for operators.
	program  program
	node     int
	admin    adminv1connect.AdminServiceHandler
	isRacing bool
	scripts  harness.Scripts[handler]
}

// record runs a scenario, and compares its text with the file of the test. Times are rounded to precision. It must be more than twice
// the sum of the random pauses in one step.
func record(t *testing.T, precision time.Duration, p program, scenario func(*recordedCells)) {
	var got string
	bubble.Test(t, func(t *testing.T) {
		t.Cleanup(func() { time.Sleep(time.Hour) }) // the store and handlers may still sleep
		w := &recordedCells{ctx: t.Context(), program: p, text: text{precision: precision, seen: map[string][]string{}}}
		memory := memstate.New()
		w.store = &store{memory: memory, w: w}
		cluster := cajuntest.Start(t, 0, cajun.WithState(w.store.wrap(memory)), cajun.WithRowCache(1), cajun.WithProcessReplay(false),
			harness.Quiet())
		w.World = &harness.World{TB: t, Cluster: cluster} // neutral options would change the text
		w.start()
		w.text.zero = w.Now().Truncate(time.Minute)
		scenario(w)
		w.step("nothing follows", w.waiting(time.Minute))
		got = w.text.String()
	})
	compare(t, filepath.Join("testdata", strings.NewReplacer("Test", "", "/", "").Replace(t.Name())+".txt"), got)
}

func compare(t *testing.T, file, got string) {
	if *update {
		if err := os.WriteFile(file, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	wanted := append(strings.Split(strings.ReplaceAll(string(want), "\r", ""), "\n"), "the end")
	var step, commit string
	for i, line := range append(strings.Split(got, "\n"), "the end") {
		if line != wanted[i] {
			t.Fatalf("%s:%d differs; to see all differences, run with -update, and then git diff\n%s\n%s\n got: %s\nwant: %s",
				file, i+1, step, commit, line, wanted[i])
		}
		if strings.HasPrefix(line, "#") {
			step = line
			commit = ""
		} else if !strings.HasPrefix(line, " ") {
			commit = line
		}
	}
}

// start starts a node with the present program.
func (w *recordedCells) start() {
	w.node = w.Add(w.hosts(w.program))
	w.admin = extend.Engine(w.Node(w.node)).Admin()
	w.text.sessions = append(w.text.sessions, w.Node(w.node).ID(), fmt.Sprint("node", w.node))
}

// restart stops the node in order, and starts another one.
func (w *recordedCells) restart() error {
	err := w.Node(w.node).Drain(w.ctx)
	w.start()
	return err
}

func (w *recordedCells) crash() error {
	w.Kill(w.node)
	w.start()
	return nil
}

// step runs f, and waits for the next round time, so that random pauses do not move the next step. It then adds the commits to the text.
func (w *recordedCells) step(name string, f func() error) {
	unit := max(w.text.precision, time.Second)
	if w.text.Len() == 0 {
		w.sleepToMultiple(unit)
	}
	fmt.Fprintf(&w.text, "# %s %s", w.text.time(w.Now()), name)
	if err := f(); err != nil {
		w.Logf("%s: %v", name, err)
		fmt.Fprintf(&w.text, ": ERROR %v", connect.CodeOf(err))
	}
	w.text.WriteString("\n")
	w.sleepToMultiple(unit)
	events := w.store.take()
	if w.isRacing {
		var err error
		if events, err = w.store.results(w.ctx, events); err != nil {
			w.Fatal(err)
		}
	}
	for _, e := range events {
		w.text.event(e)
	}
	w.isRacing = false
	w.text.WriteString("\n")
}

// racing makes the next step show only the result of its commits. It is for turns that follow each other without a pause, because the
// scheduler decides which of them share a commit.
func (w *recordedCells) racing() *recordedCells {
	w.isRacing = true
	return w
}

// sleepToMultiple ends just after a round time. Some stored times are rounded up. At the round time itself, the result would depend on
// whether another goroutine has read the clock before.
func (w *recordedCells) sleepToMultiple(unit time.Duration) {
	now := w.Now()
	time.Sleep(now.Round(unit).Add(unit + exact/10).Sub(now))
}

func (w *recordedCells) waiting(d time.Duration) func() error {
	return func() error { time.Sleep(d); return nil }
}

// wait is a step in which time passes.
func (w *recordedCells) wait(name string, d time.Duration) { w.step(name, w.waiting(d)) }

// jump is wait for hours and days.
func (w *recordedCells) jump(name string, d time.Duration) {
	w.step(name, func() error { w.Advance(d); return nil })
}

// script returns a request whose handler runs the steps. The files in testdata have its number, which counts from 0.
func (w *recordedCells) script(steps ...handler) script {
	return &seamsv1.Script{Id: w.scripts.Add(all(steps...)) - 1}
}

func (w *recordedCells) cell(key string) seamsv1cajun.CellPid {
	return seamsv1cajun.NewCellPid(w.Node(w.node), key)
}

// call is a step with one call.
func (w *recordedCells) call(ctx context.Context, name string, method func(context.Context, script) (*seamsv1.State, error), steps ...handler) {
	w.step(name, func() error { return errOf(method(ctx, w.script(steps...))) })
}

// do is a step with one call at EXACTLY_ONCE.
func (w *recordedCells) do(name, key string, steps ...handler) {
	w.call(w.ctx, name, w.cell(key).Do, steps...)
}

// send is a step with one one-way call.
func (w *recordedCells) send(name string, method func(context.Context, script) error, steps ...handler) {
	w.step(name, func() error { return method(w.ctx, w.script(steps...)) })
}
