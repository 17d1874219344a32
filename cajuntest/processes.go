package cajuntest

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"unicode"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/processcheck"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/runtime/task/process"
	"github.com/cajun-go/cajun/runtime/task/processlog"
	"github.com/cajun-go/cajun/state"
)

// maxRecorded bounds the workflows in one file.
const maxRecorded = 100

// CheckProcesses is an option of [Start] that finds changes of a workflow's steps which lack a new version.
//
//	c := cajuntest.Start(t, 1, shopv1cajun.HostOrder(newOrder, fulfilment{}), cajuntest.CheckProcesses(t))
//
// When the test ends, it replays the workflows that earlier runs of this test have recorded in testdata/processes, for all versions that
// the code supports. The test fails if one would stop, and the error names both steps. It also fails if there is no workflow to replay.
//
// If the test has run a version that has no file yet, CheckProcesses writes one, and fails the test once: commit the file. A file has up to
// 100 workflows that differ in their steps, with their requests and results. It changes only if the code adds steps behind the end of a
// recorded workflow. To record further cases, delete the file while the test passes.
//
// Use it for one cluster per test. With several programs, it checks the one that was started last. [Simulate] does not support it.
//
//go:noinline // see "Compile time" in docs/architecture.md
func CheckProcesses(t testing.TB) cajun.Option {
	t.Helper()
	if _, isSimulated := t.(*Sim); isSimulated {
		t.Fatal("cajuntest: Simulate does not support CheckProcesses: pass it to Start in a test of its own")
	}

	dir, err := filepath.Abs(filepath.Join("testdata", "processes", folderOf(t.Name())))
	if err != nil {
		t.Fatalf("cajuntest: %v", err)
	}
	r := &processRecorder{t: t, dir: dir, hosts: make(map[string]engine.Host), logs: make(map[processlog.File]map[string]processlog.Log)}
	t.Cleanup(func() {
		if !r.hasChecked && !t.Failed() {
			t.Error("cajuntest: CheckProcesses has checked nothing: pass it to Start, for a cluster with nodes")
		}
	})
	return extend.WithConfig(func(cfg *engine.Config) error {
		cfg.ProcessObserver = r
		return nil
	})
}

// folderOf returns a path for the name of a test that all file systems accept.
func folderOf(test string) string {
	return filepath.FromSlash(strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) || r == '/' || r == '-' {
			return r
		}
		return '_'
	}, test))
}

// processChecker is a *processRecorder. Clusters only know this interface, so other tests do not link the recorder.
type processChecker interface {
	noteNode(*engine.Config)
	// check is called after the nodes have stopped.
	check()
}

// processRecorder collects the logs of a test.
type processRecorder struct {
	t          testing.TB
	dir        string
	hasChecked bool

	mu sync.Mutex
	// config is that of the latest node. hosts has the latest host of each kind, by its name.
	config engine.Config
	hosts  map[string]engine.Host
	// logs has the logs by their files and their shapes.
	logs map[processlog.File]map[string]processlog.Log
}

func (r *processRecorder) noteNode(cfg *engine.Config) {
	if len(cfg.Hosts) == 0 {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.config = *cfg
	for _, h := range cfg.Hosts {
		r.hosts[h.Kind.Name] = h
	}
}

// Ended implements process.Observer.
func (r *processRecorder) Ended(e process.Log) {
	l := processlog.Log{Kind: e.Method.Spec.Kind.Name, Key: e.Key, Row: e.Row, Steps: e.Steps, HasEnded: true, ReadValue: e.ReadValue}
	_ = r.add(context.Background(), e.Method.Spec.Name, l) // a node that the test has killed cannot read large values
}

// add keeps a log, unless it has the shape of another one.
func (r *processRecorder) add(ctx context.Context, method string, l processlog.Log) error {
	file := processlog.File{Kind: l.Kind, Method: method, Version: journal.VersionOf(l.Row)}
	if !journal.HasLog(l.Row) || len(l.Steps) == 0 {
		return nil
	}
	l, err := l.Whole(ctx)
	if err != nil {
		return err
	}

	r.mu.Lock()
	defer r.mu.Unlock()
	if r.logs[file] == nil {
		r.logs[file] = make(map[string]processlog.Log)
	}
	shape := shapeOf(l)
	other, isKnown := r.logs[file][shape]
	if (isKnown && l.Key < other.Key) || (!isKnown && len(r.logs[file]) < maxRecorded) {
		r.logs[file][shape] = l
	}
	return nil
}

// shapeOf returns a line for each step, which tells how it has ended.
func shapeOf(l processlog.Log) string {
	var shape strings.Builder
	for _, name := range l.Names() {
		s := l.Steps[name]
		fmt.Fprintf(&shape, "%q %t %t %t %t\n", name, s.GetEndedNanos() != 0, s.GetFailure() != nil, s.GetElapsed(), s.GetIsCancelled())
	}
	return shape.String()
}

func (r *processRecorder) check() {
	r.hasChecked = true
	ctx := context.Background()
	hosts := slices.Collect(maps.Values(r.hosts))
	program := extend.WithConfig(func(cfg *engine.Config) error {
		cfg.Hosts = hosts
		return nil
	})

	report, err := processcheck.Run(ctx, processcheck.Files(r.dir), program)
	isEmpty := errors.Is(err, fs.ErrNotExist) || errors.Is(err, processcheck.ErrNoLogs)
	if err != nil && !isEmpty {
		r.t.Errorf("cajuntest: %v\n%v", err, report)
		return
	}
	if r.t.Failed() || r.t.Skipped() { // its workflows may be wrong, or incomplete
		return
	}

	hasWritten, err := r.record(ctx)
	switch {
	case err != nil:
		r.t.Errorf("cajuntest: the workflows cannot be recorded: %v", err)
	case isEmpty && !hasWritten:
		r.t.Error("cajuntest: CheckProcesses has checked nothing, because the test has run no step of a workflow")
	case !hasWritten:
		r.t.Logf("cajuntest: replayed the workflows in %s:\n%v", r.dir, report)
	}
}

// record writes the files that lack logs of this test, and fails the test if there is one.
func (r *processRecorder) record(ctx context.Context) (hasWritten bool, _ error) {
	if err := engine.ReadState(ctx, r.config, func(store state.Store) error { return r.addOpen(ctx, store) }); err != nil {
		return false, err
	}

	for file, byShape := range r.logs {
		path := filepath.Join(r.dir, file.Name())
		recorded, err := readLogs(path)
		if err != nil {
			return false, err
		}
		logs := merged(recorded, byShape)
		if len(logs) == 0 {
			continue
		}

		text, err := file.Encode(logs)
		if err != nil {
			return false, err
		}
		if err := errors.Join(os.MkdirAll(r.dir, 0o755), os.WriteFile(path, text, 0o644)); err != nil {
			return false, err
		}
		hasWritten = true
		r.t.Errorf("cajuntest: recorded version %d of %s.%s in %s: commit this file, and run the test again", file.Version, file.Kind, file.Method, path)
	}
	return hasWritten, nil
}

// addOpen adds the processes that have not ended.
func (r *processRecorder) addOpen(ctx context.Context, store state.Store) error {
	for _, host := range r.hosts {
		names := make(map[string]string)
		for _, handler := range host.Handlers {
			if m := actor.ProcessOf(handler); m != nil {
				for _, name := range append([]string{m.Spec.Name}, host.Kind.MethodAliases[m.Spec.Name]...) {
					names[name] = m.Spec.Name
				}
			}
		}

		add := func(ctx context.Context, l processlog.Log) error {
			if name := names[l.Row.GetMessage().GetMethod()]; name != "" {
				return r.add(ctx, name, l)
			}
			return nil
		}
		report := func(l processlog.Log, err error) {
			if err != nil {
				r.t.Errorf("cajuntest: a workflow of %s cannot be recorded: %v", l.Kind, err)
			}
		}
		if err := processlog.ReadStore(ctx, store, host.Kind, processlog.Visitor{Judge: add, Done: report}); err != nil {
			return err
		}
	}
	return nil
}

// readLogs returns the logs in a file, or none if it does not exist.
func readLogs(path string) ([]processlog.Log, error) {
	text, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	_, logs, err := processlog.Decode(text)
	return logs, err
}

// merged returns the logs that a file must have, or none if it stays as it is. Times and random choices of a test must not change a file,
// so a log is only added if it goes on where a recorded one has ended.
func merged(recorded []processlog.Log, byShape map[string]processlog.Log) []processlog.Log {
	var added []processlog.Log
	for _, shape := range slices.Sorted(maps.Keys(byShape)) {
		l := byShape[shape]
		isKnown := slices.ContainsFunc(recorded, func(old processlog.Log) bool { return shapeOf(old) == shape })
		isLonger := slices.ContainsFunc(recorded, func(old processlog.Log) bool { return goesOn(l, old) })
		if len(recorded) == 0 || (!isKnown && isLonger && l.HasEnded) {
			added = append(added, l)
		}
	}
	if len(added) == 0 {
		return nil
	}
	return append(recorded, added...)
}

// goesOn reports whether a log has the request of one that has ended, and begins with its steps.
func goesOn(l, ended processlog.Log) bool {
	isSameStart := l.Key == ended.Key && bytes.Equal(l.Row.GetMessage().GetPayload(), ended.Row.GetMessage().GetPayload())
	return ended.HasEnded && isSameStart && strings.HasPrefix(shapeOf(l), shapeOf(ended))
}
