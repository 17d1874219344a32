package messages

import (
	"bytes"
	"context"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/bulk"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/internal/cluster/storedwork"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/gen/queues/v1/queuesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
	"github.com/cajun-go/cajun/processcheck"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// youngJobs is the length of the queue in packedWorkers, and as many as the store in memory packs.
const youngJobs = 5

// packedWorkers has jobs that have just started, and wait in their first step until release is called.
type packedWorkers struct {
	workers
	store   state.Store
	actor   state.Actor
	release func()
	// hasLoadedPack is true after a node has loaded the worker with a pack.
	hasLoadedPack *atomic.Bool
}

func withPackedJobs(t *testing.T, test func(w packedWorkers), opts ...cajun.Option) {
	t.Helper()
	withSharedStarts(t)
	harness.FakeTime(t, func(t *testing.T) { test(startPackedJobs(t, opts...)) })
}

// startPackedJobs needs fake time.
func startPackedJobs(t *testing.T, opts ...cajun.Option) packedWorkers {
	t.Helper()
	w := packedWorkers{store: memstate.New(), hasLoadedPack: new(atomic.Bool)}
	isGated := new(atomic.Bool) // a slow commit lets all starts share the next one
	commit := func(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
		if isGated.Load() {
			time.Sleep(time.Millisecond)
		}
		return next(ctx, commits)
	}
	slowStore := statetest.Wrap(w.store, statetest.Hooks{Commit: commit, Load: w.load})
	w.workers = startWorkers(t, cajun.WithState(slowStore), cajun.Options(opts...))

	released, release := context.WithCancel(t.Context())
	w.release = release
	w.Change(func(c *queues.Code) {
		c.Job = func(ctx context.Context, _ queues.Run) error {
			select {
			case <-released.Done():
				return nil
			case <-ctx.Done():
				return ctx.Err()
			}
		}
	})
	w.pause(w.worker.Wide)
	w.fill(wide, 1, youngJobs)
	isGated.Store(true)
	w.resume(w.worker.Wide)
	time.Sleep(20 * time.Millisecond)
	isGated.Store(false)

	w.Must(state.Agendas(t.Context(), w.store, queuesv1cajun.WorkerKind, state.Actor{}, func(a state.Actor, _ state.Agenda) bool {
		w.actor = a
		return true
	}))
	if w.rows("l/") == 0 || len(w.Runs("Wide")) != youngJobs {
		t.Fatalf("%d jobs run, and the store has %d packs", len(w.Runs("Wide")), w.rows("l/"))
	}
	return w
}

func (w packedWorkers) load(ctx context.Context, a state.Actor, fence state.Fence, next statetest.LoadFunc) (state.Snapshot, error) {
	stored, err := next(ctx, a, fence)
	if slices.ContainsFunc(stored.Rows, func(row state.Row) bool { return strings.HasPrefix(row.Name, "l/") }) {
		w.hasLoadedPack.Store(true)
	}
	return stored, err
}

// rows counts the stored rows of the worker with a prefix.
func (w packedWorkers) rows(prefix string) int {
	w.Helper()
	page, err := w.store.Rows(w.TB.Context(), state.RowQuery{Actor: w.actor, Spans: []state.Span{state.PrefixSpan(prefix)}, Limit: 100})
	w.Must(err)
	return len(page.Rows)
}

func (w packedWorkers) wantRows(packs, processes, steps int) {
	w.Helper()
	if got := [3]int{w.rows("l/"), w.rows("p/"), w.rows("s/")}; got != [3]int{packs, processes, steps} {
		w.Fatalf("the store has %v packs, processes and steps, want %d, %d and %d", got, packs, processes, steps)
	}
}

// finish lets the jobs end. Each must have made this many attempts, all with one key.
func (w packedWorkers) finish(attempts int) {
	w.Helper()
	w.release()
	w.Advance(time.Minute)
	w.wantDoneInAnyOrder(span(1, youngJobs)...)
	w.wantRows(0, 0, 0)
	keys := make(map[int64][]string)
	for _, r := range w.Runs("Wide") {
		keys[r.Number] = append(keys[r.Number], r.StepKey)
	}
	for n, all := range keys {
		if len(all) != attempts || len(slices.Compact(slices.Clone(all))) != 1 {
			w.Errorf("job %d has run with the keys %q, want %d times the same", n, all, attempts)
		}
	}
}

func (w packedWorkers) processes() []*adminv1.Process {
	w.Helper()
	r := &adminv1.ListProcessesRequest{Kind: queuesv1cajun.WorkerKind, Key: "w"}
	list, err := extend.Engine(w.Node(0)).Processes().ListProcesses(w.TB.Context(), r)
	w.Must(err)
	return list.GetProcesses()
}

func TestPackedJobsGetRowsWithAge(t *testing.T) {
	withPackedJobs(t, func(w packedWorkers) {
		time.Sleep(time.Second)
		w.wantRows(0, youngJobs, youngJobs)
		w.finish(1)
	})
}

func TestPackedJobsMove(t *testing.T) {
	withPackedJobs(t, func(w packedWorkers) {
		owner := w.Owner(w.worker)
		w.Must(w.handle("w", func(ctx context.Context, a *queues.Worker) error {
			return cajun.QueueOf(a.Pid.Wide).SetLimits(ctx, cajun.QueueLimits{AtOnce: youngJobs})
		}))
		w.fill(wide, youngJobs+1, 2*youngJobs)
		time.AfterFunc(200*time.Millisecond, w.release) // the next jobs start during the drain, and do not run here
		w.Must(w.Node(owner).Drain(w.TB.Context()))
		w.Advance(time.Minute)
		w.wantDoneInAnyOrder(span(1, 2*youngJobs)...)
		w.wantRows(0, 0, 0)
	})
}

func TestPackedJobsCountCrashes(t *testing.T) {
	log := new(harness.Log)
	withPackedJobs(t, func(w packedWorkers) {
		for crashes := range 2 {
			w.crashOwner()
			for began := time.Now(); len(w.Runs("Wide")) < (crashes+2)*youngJobs && time.Since(began) < time.Hour; {
				time.Sleep(time.Second)
			}
			if got := blamedCrashes(log); got != crashes*youngJobs { // the first crash only makes suspects
				w.Fatalf("%d attempts have failed after %d crashes", got, crashes+1)
			}
		}
		w.finish(3)
		if !w.hasLoadedPack.Load() {
			w.Error("the first crash has left no pack")
		}
	}, log.Option())
}

func TestPackedJobsAreCancelled(t *testing.T) {
	withPackedJobs(t, func(w packedWorkers) {
		w.Must(cajun.Cancel(w.TB.Context(), w.worker.Wide))
		w.Advance(0)
		w.wantRows(0, 0, 0)
		w.wantDone()
		if n := w.rows("h/"); n != youngJobs {
			w.Errorf("%d jobs have left a record", n)
		}
	})
}

func TestReadersSeePackedJobs(t *testing.T) {
	withPackedJobs(t, func(w packedWorkers) {
		ctx := w.TB.Context()
		all := w.processes()
		if len(all) != youngJobs {
			w.Fatalf("the list has %v", all)
		}
		for _, p := range all {
			r := &adminv1.GetProcessRequest{Kind: queuesv1cajun.WorkerKind, Key: "w", Number: p.GetNumber()}
			shown, err := extend.Engine(w.Node(0)).Processes().GetProcess(ctx, r)
			if err != nil || !strings.Contains(shown.String(), `"job"`) {
				w.Errorf("the process lacks its step: %v, %v", shown, err)
			}
		}

		report, err := processcheck.Run(ctx, processcheck.Stored(), w.Host(), cajun.WithState(statetest.Wrap(w.store, statetest.Hooks{})))
		if err != nil || len(report.Counts) != 1 || report.Counts[0].Passed != youngJobs {
			w.Errorf("processcheck reports %+v: %v", report, err)
		}

		target := storedwork.Target{Kind: queuesv1cajun.WorkerKind, Part: declared.Requests("Wide")}
		counts, err := storedwork.Count(ctx, w.store, engine.PartsOf(extend.Engine(w.Node(0))).Shards(), []storedwork.Target{target})
		if err != nil || len(counts) != 1 || counts[0].GetProcesses() != youngJobs {
			w.Errorf("the stored work is %v: %v", counts, err)
		}

		if w.rows("l/") == 0 {
			w.Error("the readers have found no pack")
		}
		w.finish(1)
	})
}

// The import replaces the packed jobs, too.
func TestExportOfPackedJobs(t *testing.T) {
	withPackedJobs(t, func(w packedWorkers) {
		ctx := w.TB.Context()
		worker := bulk.Actor(queuesv1cajun.WorkerKind, "w")
		var file bytes.Buffer
		w.Must(bulk.Export(ctx, w.client, worker, &file, bulk.ExportOptions{}))
		checked, err := bulk.Check(ctx, w.client, &file, bulk.Options{Folder: w.TempDir(), Replace: true})
		w.Must(err)
		defer checked.Close()
		if w.rows("l/") == 0 {
			w.Fatal("the export has found no pack")
		}

		_, err = checked.Apply(ctx)
		w.Must(err)
		w.wantRows(0, youngJobs, youngJobs)
		_, err = bulk.Release(ctx, w.client, worker)
		w.Must(err)
		w.release()
		w.Advance(time.Minute)
		w.wantDoneInAnyOrder(span(1, youngJobs)...)
	})
}

func TestInterceptorSeesStartOfEachPackedJob(t *testing.T) {
	var starts atomic.Int64
	count := func(next cajun.Invoker) cajun.Invoker {
		return func(ctx context.Context, call cajun.Call, req proto.Message) (proto.Message, error) {
			if call.Method == "Wide" {
				starts.Add(1)
			}
			return next(ctx, call, req)
		}
	}
	withPackedJobs(t, func(w packedWorkers) {
		w.finish(1)
		if starts.Load() != youngJobs {
			w.Errorf("the interceptor has seen %d starts", starts.Load())
		}
	}, cajun.WithInbound(count))
}

func wide(p queuesv1cajun.WorkerPid) jobMethod { return p.Wide }
