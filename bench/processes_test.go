package bench

import (
	"context"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/dbos-inc/dbos-transact-golang/dbos"

	"github.com/cajun-go/cajun"
	benchv1 "github.com/cajun-go/cajun/bench/gen/bench/v1"
	"github.com/cajun-go/cajun/bench/gen/bench/v1/benchv1cajun"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/internal/test/support/pgserver"
)

// atSameTime are the numbers of processes that run at the same time in BenchmarkProcesses.
func atSameTime() []int { return []int{1, 20, 200} }

// booking runs a process, and returns its result when that is on the disk.
type booking func(to string) (booked string, err error)

// processSystem runs the process of BenchmarkProcesses.
type processSystem struct {
	name, title string
	// start starts the system with empty data, until b ends.
	start func(b *testing.B) booking
}

// processPair is Cajun and the peer that its callers reach in the same way.
type processPair struct {
	callers   string
	own, peer processSystem
}

func processPairs() []processPair {
	return []processPair{
		{"in-process", processSystem{"cajun", "cajun", startTrips}, processSystem{"dbos", "DBOS", startWorkflows}},
		{"over HTTP", processSystem{"gateway", "cajun", startGatewayTrips}, processSystem{"restate", "Restate", startRestate}},
	}
}

// BenchmarkProcesses compares a process of three steps with the same workflow of other systems. It is one round, in which only one
// system exists at a time, because servers also use the processors while they have no calls. It runs only if it is named.
func BenchmarkProcesses(b *testing.B) {
	if !strings.Contains(flagValue[string]("test.bench"), "Processes") {
		b.Skip("it runs only if it is named")
	}
	for _, pair := range processPairs() {
		b.Run(pair.own.name, pair.own.measure)
		b.Run(pair.peer.name, pair.peer.measure)
	}
}

func (s processSystem) measure(b *testing.B) {
	run := s.start(b)
	next := new(atomic.Int64)
	call := func(int) error {
		to := fmt.Sprint("trip-", next.Add(1))
		booked, err := run(to)
		if want := book("flight", to) + book("hotel", to) + book("car", to); err == nil && booked != want {
			return fmt.Errorf("the result is %q, want %q", booked, want)
		}
		return err
	}
	for _, n := range atSameTime() {
		b.Run(name(n), func(b *testing.B) {
			round := flagValue[time.Duration]("round")
			rateFor(b, round/4, n, call) // opens connections, and fills pools and caches
			b.ReportMetric(rateFor(b, round, n, call), "calls/s")
			b.ReportMetric(0, "ns/op")
		})
	}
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

// Book replies with the results of its steps.
func (trips) Book(p *cajun.Process[*trip], r *benchv1.BookRequest) (*benchv1.TripState, error) {
	booked, err := bookAll(r.GetTo(), func(what string, work func() (string, error)) (string, error) {
		return cajun.Step(p, what, func(context.Context, string) (string, error) { return work() })
	})
	return &benchv1.TripState{Booked: booked}, err
}

func hostOfTrips() cajun.Option {
	return benchv1cajun.HostTrip(func(_ *cajun.Self, s *benchv1.TripState) (*trip, error) { return &trip{s}, nil }, trips{})
}

// bookAll is the process in all systems. step runs some work, and stores its result.
func bookAll(to string, step func(what string, work func() (string, error)) (string, error)) (booked string, _ error) {
	for _, what := range []string{"flight", "hotel", "car"} {
		result, err := step(what, func() (string, error) { return book(what, to), nil })
		if err != nil {
			return "", err
		}
		booked += result
	}
	return booked, nil
}

// book is the work of a step.
func book(what, to string) string { return what + " to " + to + ";" }

// hostTrips starts a node that has claimed its shards.
func hostTrips(postgres string, opts ...cajun.Option) (*cajun.Node, error) {
	node, err := cajun.Start(context.Background(), cajunpg.With(postgres), cajun.WithLogger(quiet()), cajun.Options(opts...), hostOfTrips())
	if err != nil {
		return nil, err
	}
	// The first call in a shard claims it for the node, which happens once.
	next := new(atomic.Int64)
	_, err = drive(maxCallers, 8*1024, func(int) error {
		_, err := benchv1cajun.NewTripPid(node, fmt.Sprint("shard-", next.Add(1))).Show(context.Background(), &benchv1.ShowRequest{})
		return err
	})
	if err != nil {
		node.Close()
	}
	return node, err
}

// startTrips starts a node. Its callers wait for the reply of a process.
func startTrips(b *testing.B) booking {
	node, err := hostTrips(ownPostgres(b))
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { node.Close() })
	return func(to string) (string, error) {
		reply, err := benchv1cajun.NewTripPid(node, to).Book(b.Context(), &benchv1.BookRequest{To: to})
		return reply.GetBooked(), err
	}
}

// serveTrips runs a node with the trips, and returns the address of its gateway.
func serveTrips(postgres string) (address string, stop func(), err error) {
	node, err := hostTrips(postgres, gateway.With("127.0.0.1:0"))
	if err != nil {
		return "", nil, err
	}
	if address, err = gatewayOf(node); err != nil {
		node.Close()
	}
	return address, func() { node.Close() }, err
}

// startGatewayTrips is like startTrips, with the node in another process.
func startGatewayTrips(b *testing.B) booking {
	address := mustSpawn(b, "trips", ownPostgres(b))
	client := httpClient(b)
	return func(to string) (string, error) {
		var reply struct{ Booked string }
		err := postJSON(client, "http://"+address+"/keys/"+to+"/bench.v1.Trip/Book", "", fmt.Sprintf(`{"to":%q}`, to), &reply)
		return reply.Booked, err
	}
}

// startWorkflows starts DBOS as its README does.
func startWorkflows(b *testing.B) booking {
	postgres := ownPostgres(b)
	ctx, err := dbos.NewContext(context.Background(), dbos.Config{DatabaseURL: postgres, AppName: "bench", Logger: quiet()})
	if err != nil {
		b.Fatal(err)
	}
	workflow := func(ctx dbos.Context, to string) (string, error) {
		return bookAll(to, func(_ string, work func() (string, error)) (string, error) {
			return dbos.RunAsStep(ctx, func(context.Context) (string, error) { return work() })
		})
	}
	dbos.RegisterWorkflow(ctx, workflow)
	if err := dbos.Launch(ctx); err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { dbos.Shutdown(ctx, 2*time.Second) })
	return func(to string) (string, error) {
		handle, err := dbos.RunWorkflow(ctx, workflow, to)
		if err != nil {
			return "", err
		}
		return handle.GetResult()
	}
}

// processTable returns a table of processes, or nothing if no pair was measured.
func processTable(f figures) string {
	rows := [][]string{{"callers", "compared with", "concurrent workflows", "Cajun, workflows/s ↑", "other, workflows/s", "× other", "spread"},
		{"---", "---", "---:", "---:", "---:", "---:", "---:"}}
	for _, pair := range processPairs() {
		for _, n := range atSameTime() {
			own := "Processes/" + pair.own.name + "/" + name(n)
			peer := "Processes/" + pair.peer.name + "/" + name(n)
			if ratios := f.ratios(own, peer, "calls/s"); len(ratios) > 0 {
				rows = append(rows, []string{pair.callers, pair.peer.title, fmt.Sprint(n), thousands(median(f[[2]string{own, "calls/s"}])),
					thousands(median(f[[2]string{peer, "calls/s"}])), fmt.Sprintf("%.2f", median(ratios)), spreadOf(ratios)})
			}
		}
	}
	if len(rows) == 2 {
		return ""
	}
	return align(rows)
}
