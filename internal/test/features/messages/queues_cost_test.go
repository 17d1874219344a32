package messages

import (
	"context"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/invariant"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

type idler struct{}

// TestCostOfJobs counts what jobs of one step allocate, including the store in memory. It is not parallel, because the counts are those of
// the whole program.
func TestCostOfJobs(t *testing.T) {
	if invariant.Enabled || testing.CoverMode() != "" {
		t.Skip("the assertions and the race detector allocate")
	}
	const jobs, maxAllocations, maxBytes = 2000, 175, 19_500

	_, send, done := idleQueue(t, jobs)
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	resumeQueue(t, send)
	done.Wait()
	runtime.ReadMemStats(&after)

	allocations, bytes := (after.Mallocs-before.Mallocs)/jobs, (after.TotalAlloc-before.TotalAlloc)/jobs
	t.Logf("a job takes %d allocations and %d bytes", allocations, bytes)
	if allocations > maxAllocations || bytes > maxBytes {
		t.Errorf("want at most %d allocations and %d bytes", maxAllocations, maxBytes)
	}
}

func TestStartsWithoutTurnsAreCounted(t *testing.T) {
	const jobs = 20
	node, send, done := idleQueue(t, jobs)
	before := countedCalls(t, node)
	resumeQueue(t, send)
	done.Wait()
	if n := countedCalls(t, node) - before; n != jobs {
		t.Errorf("the metrics count %d calls, want %d starts", n, jobs)
	}
}

func resumeQueue(t *testing.T, of jobMethod) {
	t.Helper()
	if err := cajun.QueueOf(of).Resume(t.Context()); err != nil {
		t.Fatal(err)
	}
}

func countedCalls(t *testing.T, node *cajun.Node) (calls int) {
	var metrics strings.Builder
	if err := node.WriteMetrics(&metrics); err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(metrics.String()) {
		if strings.HasPrefix(line, "cajun_turn_duration_seconds_count") && strings.Contains(line, "Idler/Work") {
			n, _ := strconv.Atoi(strings.TrimSpace(line[strings.LastIndexByte(line, ' '):]))
			calls += n
		}
	}
	return calls
}

// idleQueue returns a paused queue with jobs of one step, on a node with the default options. done counts their steps.
func idleQueue(t *testing.T, jobs int) (_ *cajun.Node, send jobMethod, done *sync.WaitGroup) {
	kind := &cajun.Kind{Name: "queues.v1.Idler", Delivery: guarantee.ExactlyOnce, Shards: 1}
	work := cajun.NewOneWay[*queuesv1.Job](kind, "Work", cajun.MethodOptions{Queue: &cajun.QueueOptions{AtOnce: 256}})
	done = new(sync.WaitGroup)
	done.Add(jobs)
	handler := cajun.HandleProcess(work, func(p *cajun.Process[idler], _ *queuesv1.Job) error {
		return p.Step("job", func(context.Context, string) error {
			done.Done()
			return nil
		})
	})

	w := &harness.World{TB: t} // without a cluster, whose checks would allocate
	meta := memmeta.New()
	t.Cleanup(func() { meta.Close() })
	node, err := cajun.Start(t.Context(), cajun.WithMetadata(meta), cajun.WithState(memstate.New()), harness.Quiet(),
		cajun.Host(kind, func(*cajun.Self) (idler, error) { return idler{}, nil }, handler))
	w.Must(err)
	t.Cleanup(func() { node.Close() })

	send = queues.Sender{Method: work, Pid: cajun.NewPid(node, kind, "w")}.Send
	w.Must(cajun.QueueOf(send).Pause(t.Context()))
	for _, n := range span(1, int64(jobs)) {
		w.Must(send(t.Context(), job(n)))
	}
	return node, send, done
}
