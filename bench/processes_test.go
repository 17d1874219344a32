package bench

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/dbos-inc/dbos-transact-golang/dbos"

	"github.com/cajun-go/cajun"
	benchv1 "github.com/cajun-go/cajun/bench/gen/bench/v1"
	"github.com/cajun-go/cajun/bench/gen/bench/v1/benchv1cajun"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/internal/test/pgserver"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate"
)

// atSameTime are the numbers of processes that run at the same time in BenchmarkProcesses.
func atSameTime() []int { return []int{1, 20, 200} }

// bookings returns the steps of a process.
func bookings() []string { return []string{"flight", "hotel", "car"} }

// BenchmarkProcesses compares a process of three steps with the same workflow of DBOS, on the same PostgreSQL. A process
// counts when its end is on the disk.
func BenchmarkProcesses(b *testing.B) {
	if pgserver.Binaries() == "" {
		b.Skip(pgserver.ErrNone)
	}
	postgres := mustSpawn(b, "postgres", "")
	systems := []struct {
		name string
		book func(to string) error
		took *atomic.Int64
	}{{name: "cajun", took: new(atomic.Int64)}, {name: "dbos", took: new(atomic.Int64)}}
	systems[0].book = startTrips(b, postgres, systems[0].took)
	systems[1].book = startWorkflows(b, postgres, systems[1].took)
	next := new(atomic.Int64)
	for _, n := range atSameTime() {
		for _, s := range systems {
			b.Run(name(n)+"/"+s.name, func(b *testing.B) {
				began := next.Load()
				s.took.Store(0)
				run(b, n, func(int) error { return s.book(fmt.Sprint("trip-", next.Add(1))) })
				steps := (next.Load() - began) * int64(len(bookings()))
				b.ReportMetric(float64(s.took.Load())/float64(steps)/1e6, "ms/step")
			})
		}
	}
}

// trip is an actor whose process has steps.
type trip struct{ state *benchv1.TripState }

func (t *trip) Show(context.Context, *benchv1.ShowRequest) (*benchv1.TripState, error) {
	return t.state, nil
}

// trips has the code of Trip. It measures the time of the steps.
type trips struct{ took *atomic.Int64 }

func (t trips) Book(p *cajun.Process[*trip], r *benchv1.BookRequest) error {
	began := time.Now()
	for _, what := range bookings() {
		if _, err := cajun.Step(p, what, func(context.Context, string) (string, error) { return book(what, r.GetTo()), nil }); err != nil {
			return err
		}
	}
	t.took.Add(int64(time.Since(began)))
	return nil
}

// book is the work of a step.
func book(what, to string) string { return what + " to " + to }

// startTrips starts a node, and returns a function that runs a process.
func startTrips(b *testing.B, postgres string, took *atomic.Int64) func(to string) error {
	records, err := pgstate.Open(b.Context(), postgres)
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { records.Close() })
	ends := &endStore{Store: records}
	node, err := cajun.Start(b.Context(), cajunpg.Metadata(postgres), cajun.WithState(ends), cajun.WithLogger(quiet()),
		benchv1cajun.HostTrip(func(_ *cajun.Self, s *benchv1.TripState) (*trip, error) { return &trip{s}, nil }, trips{took}))
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { node.Close() })
	// The first call in a shard claims it for the node, which happens once.
	next := new(atomic.Int64)
	_, err = drive(maxCallers, 8*1024, func(int) error {
		_, err := benchv1cajun.NewTripPid(node, fmt.Sprint("shard-", next.Add(1))).Show(context.Background(), &benchv1.ShowRequest{})
		return err
	})
	if err != nil {
		b.Fatal(err)
	}
	return func(to string) error {
		ended := make(chan struct{})
		ends.waiting.Store(to, ended)
		if err := benchv1cajun.NewTripPid(node, to).Book(context.Background(), &benchv1.BookRequest{To: to}); err != nil {
			return err
		}
		<-ended
		return nil
	}
}

// endStore tells when the end of a process is stored.
type endStore struct {
	state.Store
	waiting sync.Map // chan struct{}, by key of the actor
}

func (s *endStore) Commit(ctx context.Context, commits []state.Commit) error {
	err := s.Store.Commit(ctx, commits)
	for _, c := range commits {
		if err == nil && len(c.DeletePrefixes) > 0 { // the steps of the process
			if ended, waits := s.waiting.LoadAndDelete(c.Actor.Key); waits {
				close(ended.(chan struct{}))
			}
		}
	}
	return err
}

// startWorkflows starts DBOS as its README does, and returns a function that runs a workflow.
func startWorkflows(b *testing.B, postgres string, took *atomic.Int64) func(to string) error {
	ctx, err := dbos.NewContext(context.Background(), dbos.Config{DatabaseURL: postgres, AppName: "bench", Logger: quiet()})
	if err != nil {
		b.Fatal(err)
	}
	workflow := func(ctx dbos.Context, to string) (string, error) {
		began := time.Now()
		for _, what := range bookings() {
			if _, err := dbos.RunAsStep(ctx, func(context.Context) (string, error) { return book(what, to), nil }); err != nil {
				return "", err
			}
		}
		took.Add(int64(time.Since(began)))
		return "", nil
	}
	dbos.RegisterWorkflow(ctx, workflow)
	if err := dbos.Launch(ctx); err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { dbos.Shutdown(ctx, 2*time.Second) })
	return func(to string) error {
		handle, err := dbos.RunWorkflow(ctx, workflow, to)
		if err != nil {
			return err
		}
		_, err = handle.GetResult()
		return err
	}
}

// processTable returns a table of processes, or nothing if they were not measured.
func processTable(f figures) string {
	rows := [][]string{{"at the same time", "cajun, processes/s", "DBOS, processes/s", "ratio", "cajun, ms/step", "DBOS, ms/step"},
		{"---:", "---:", "---:", "---:", "---:", "---:"}}
	for _, n := range atSameTime() {
		prefix := "Processes/" + name(n) + "/"
		row := []string{fmt.Sprint(n)}
		for _, unit := range []string{"calls/s", "ms/step"} {
			for _, s := range []string{"cajun", "dbos"} {
				format := "%.1f"
				if unit == "calls/s" {
					format = "%.0f"
				}
				row = append(row, fmt.Sprintf(format, median(f[[2]string{prefix + s, unit}])))
			}
		}
		ratio := f.ratio(prefix+"cajun", prefix+"dbos", "calls/s")
		if ratio > 0 {
			rows = append(rows, slices.Insert(row, 3, fmt.Sprintf("%.2f", ratio)))
		}
	}
	if len(rows) == 2 {
		return ""
	}
	return align(rows)
}
