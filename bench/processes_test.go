package bench

import (
	"context"
	"fmt"
	"slices"
	"strings"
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

// processSystem runs the process of BenchmarkProcesses.
type processSystem struct {
	name, title, data string
	// start starts the system with empty data, until b ends. Its result runs a process, and returns when the end is on the disk.
	start func(b *testing.B) func(to string) error
}

// processSystems returns Cajun, and then its peers.
func processSystems() []processSystem {
	return []processSystem{
		{"cajun", "cajun", "PostgreSQL", startTrips},
		{"dbos", "DBOS", "PostgreSQL", startWorkflows},
		{"restate", "Restate", "RocksDB", startRestate},
		{"temporal", "Temporal", "SQLite", func(b *testing.B) func(string) error { return startTemporal(b, false) }},
		{"local-temporal", "Temporal, local activities", "SQLite", func(b *testing.B) func(string) error { return startTemporal(b, true) }},
	}
}

// BenchmarkProcesses compares a process of three steps with the same workflow of other systems. It is one round, in which only one
// system exists at a time, because servers also use the processors while they have no calls. It runs only if it is named.
func BenchmarkProcesses(b *testing.B) {
	if !strings.Contains(flagValue[string]("test.bench"), "Processes") {
		b.Skip("it runs only if it is named")
	}
	for _, s := range processSystems() {
		b.Run(s.name, func(b *testing.B) {
			book, next := s.start(b), new(atomic.Int64)
			call := func() error { return book(fmt.Sprint("trip-", next.Add(1))) }
			for _, n := range atSameTime() {
				b.Run(name(n), func(b *testing.B) {
					round := flagValue[time.Duration]("round")
					callFor(b, round/4, n, call) // opens connections, and fills pools and caches
					b.ReportMetric(callFor(b, round, n, call), "calls/s")
					b.ReportMetric(0, "ns/op")
				})
			}
		})
	}
}

// callFor lets each caller begin one call after the other for a time. It returns the calls per second until the last one has ended.
func callFor(b *testing.B, d time.Duration, callers int, call func() error) float64 {
	var calls atomic.Int64
	end := time.Now().Add(d)
	took, err := drive(callers, callers, func(int) (err error) {
		for ; err == nil && time.Now().Before(end); calls.Add(1) {
			err = call()
		}
		return err
	})
	if err != nil {
		b.Fatal(err)
	}
	return float64(calls.Load()) / took.Seconds()
}

// leaveOut ends the benchmark of a system that is not there. Skip alone would print the reason only with -v.
func leaveOut(b *testing.B, reason any) {
	fmt.Printf("%s is left out: %v\n", b.Name(), reason)
	b.SkipNow()
}

// ownPostgres starts a PostgreSQL for one system.
func ownPostgres(b *testing.B) string {
	if pgserver.Binaries() == "" {
		leaveOut(b, pgserver.ErrNone)
	}
	return mustSpawn(b, "postgres", "")
}

// trip is an actor whose process has steps.
type trip struct{ state *benchv1.TripState }

func (t *trip) Show(context.Context, *benchv1.ShowRequest) (*benchv1.TripState, error) {
	return t.state, nil
}

// trips has the code of Trip.
type trips struct{}

func (trips) Book(p *cajun.Process[*trip], r *benchv1.BookRequest) error {
	for _, what := range bookings() {
		if _, err := cajun.Step(p, what, func(context.Context, string) (string, error) { return book(what, r.GetTo()), nil }); err != nil {
			return err
		}
	}
	return nil
}

// book is the work of a step.
func book(what, to string) string { return what + " to " + to }

// startTrips starts a node, and returns a function that runs a process.
func startTrips(b *testing.B) func(to string) error {
	postgres := ownPostgres(b)
	records, err := pgstate.Open(b.Context(), postgres)
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { records.Close() })
	ends := &endStore{Store: records}
	node, err := cajun.Start(b.Context(), cajunpg.Metadata(postgres), cajun.WithState(ends), cajun.WithLogger(quiet()),
		benchv1cajun.HostTrip(func(_ *cajun.Self, s *benchv1.TripState) (*trip, error) { return &trip{s}, nil }, trips{}))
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
func startWorkflows(b *testing.B) func(to string) error {
	postgres := ownPostgres(b)
	ctx, err := dbos.NewContext(context.Background(), dbos.Config{DatabaseURL: postgres, AppName: "bench", Logger: quiet()})
	if err != nil {
		b.Fatal(err)
	}
	workflow := func(ctx dbos.Context, to string) (string, error) {
		for _, what := range bookings() {
			if _, err := dbos.RunAsStep(ctx, func(context.Context) (string, error) { return book(what, to), nil }); err != nil {
				return "", err
			}
		}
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

// processTable returns a table of processes, or nothing if Cajun and a peer were not measured.
func processTable(f figures) string {
	rows := [][]string{{"processes/s ↑", "data in"}, {"---", "---"}}
	for _, n := range atSameTime() {
		rows[0], rows[1] = append(rows[0], fmt.Sprint(n, " at once")), append(rows[1], "---:")
	}
	rows[0], rows[1] = append(rows[0], "spread"), append(rows[1], "---:")
	fastest, own := make([]float64, len(atSameTime())), make([]float64, len(atSameTime()))
	for _, s := range processSystems() {
		row, spread := []string{s.title, s.data}, -1.0
		for i, n := range atSameTime() {
			rates := f[[2]string{"Processes/" + s.name + "/" + name(n), "calls/s"}]
			if len(rates) == 0 {
				row = append(row, "")
				continue
			}
			rate := median(rates)
			row, spread = append(row, thousands(rate)), max(spread, (slices.Max(rates)-slices.Min(rates))/rate)
			if s.name == "cajun" {
				own[i] = rate
			} else {
				fastest[i] = max(fastest[i], rate)
			}
		}
		if spread >= 0 {
			rows = append(rows, append(row, fmt.Sprintf("%.0f%%", 100*spread)))
		}
	}
	if slices.Max(own) == 0 || slices.Max(fastest) == 0 {
		return ""
	}
	ratios := []string{"cajun × fastest peer", ""}
	for i := range own {
		if ratios = append(ratios, ""); own[i] > 0 && fastest[i] > 0 {
			ratios[len(ratios)-1] = fmt.Sprintf("%.2f", own[i]/fastest[i])
		}
	}
	return align(append(rows, append(ratios, "")))
}
