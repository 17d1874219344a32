package bench

import (
	"context"
	"flag"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun"
	benchv1 "github.com/cajun-go/cajun/bench/gen/bench/v1"
	"github.com/cajun-go/cajun/bench/gen/bench/v1/benchv1cajun"
	"github.com/cajun-go/cajun/bench/tpcc"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/internal/test/support/pgserver"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate"
	"github.com/cajun-go/cajun/state/statetest"
)

type visit struct{ state *benchv1.VisitState }

func (v visit) Merge(_ context.Context, r *benchv1.VisitState) (*benchv1.VisitState, error) {
	proto.Merge(v.state, r)
	return v.state, nil
}

func aVisit(i int) *benchv1.VisitState {
	return &benchv1.VisitState{Doctor: fmt.Sprint("doctor-", i%20), Patient: fmt.Sprint("patient-", i), Starts: &timestamppb.Timestamp{Seconds: 1.8e9 + int64(i)},
		Cents: 1000 + int64(i), Minutes: 30, Paid: true, Room: "room 12", Insurer: "General Health", Reminders: 2, Note: "bring the last results"}
}

// clinic is a node with visits, whose store has the schema name.
type clinic struct {
	*cajun.Node
	name  string
	store *pgstate.Store
}

// viewing changes the tables that a node shows.
func viewing(store state.Store, hasCopy bool) state.Store {
	return statetest.Wrap(store, statetest.Hooks{View: func(ctx context.Context, tables []state.Table, log *slog.Logger, next statetest.ViewFunc) {
		tables[0].HasCopy, tables[0].Indexes = hasCopy, &state.TableIndexes{Fields: [][]string{{"doctor", "starts"}}}
		next(ctx, tables, log)
	}})
}

func startClinic(b *testing.B, postgres, name string, hasCopy bool) clinic {
	store, err := pgstate.Open(b.Context(), postgres, pgstate.WithSchema(name))
	if err != nil {
		b.Fatal(err)
	}
	n, err := cajun.Start(b.Context(), cajunpg.Metadata(postgres, cajunpg.WithSchema(name)), cajun.WithState(viewing(store, hasCopy)),
		cajun.WithLogger(quiet()),
		benchv1cajun.HostVisit(func(_ *cajun.Self, s *benchv1.VisitState) (visit, error) { return visit{s}, nil }))
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { n.Close(); store.Close() })
	return clinic{n, name, store}
}

// merge calls the first n visits, and returns how long that takes.
func (c clinic) merge(b *testing.B, callers, n int, request func(int) *benchv1.VisitState) time.Duration {
	next := new(atomic.Int64)
	took, err := drive(callers, n, func(int) error {
		i := int(next.Add(1))
		_, err := benchv1cajun.NewVisitPid(c.Node, fmt.Sprint(i)).Merge(context.Background(), request(i))
		return err
	})
	if err != nil {
		b.Fatal(err)
	}
	return took
}

// groupBy returns how long a report takes.
func groupBy(b *testing.B, db *pgx.Conn, store string, rows int) time.Duration {
	began := time.Now()
	got := 0
	err := db.QueryRow(b.Context(), "select sum(n)::int, max(cents) from (select count(*) n, sum(cents) cents from "+store+"_actors.visit group by doctor) t").Scan(&got, nil)
	if err != nil || got != rows {
		b.Fatalf("the report has %d of %d rows: %v", got, rows, err)
	}
	return time.Since(began)
}

func middle(rounds int, measure func() float64) float64 {
	values := make([]float64, rounds)
	for i := range values {
		values[i] = measure()
	}
	slices.Sort(values)
	return values[rounds/2]
}

func connectPostgres(b *testing.B) (string, *pgx.Conn) {
	if pgserver.Binaries() == "" {
		b.Skip(pgserver.ErrNone)
	}
	postgres := mustSpawn(b, "postgres", "")
	db, err := pgx.Connect(b.Context(), postgres)
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { db.Close(context.Background()) })
	return postgres, db
}

// BenchmarkTables measures reports over 10,000 actors, and what their view costs commits. It has rounds of its own.
//
// The actors are visits with ten fields, and PostgreSQL has its default settings. A report is a "group by" on the view, a loop over States,
// or one call after the other to actors that are not in memory.
func BenchmarkTables(b *testing.B) {
	const n = 10_000
	postgres, db := connectPostgres(b)
	viewed := startClinic(b, postgres, "viewed", false)
	viewed.merge(b, 64, n, aVisit)
	b.ReportMetric(costOfView(b, viewed, db), "commits-with/without")
	if _, err := db.Exec(b.Context(), "vacuum analyze"); err != nil { // as PostgreSQL does by itself within a minute
		b.Fatal(err)
	}
	b.ReportMetric(middle(9, func() float64 { return groupBy(b, db, viewed.name, n).Seconds() * 1000 }), "ms/group-by")
	states := func() float64 {
		began := time.Now()
		for _, err := range benchv1cajun.VisitsByKey(viewed.Node).States(b.Context()) {
			if err != nil {
				b.Fatal(err)
			}
		}
		return time.Since(began).Seconds()
	}
	b.ReportMetric(middle(9, states)*1000, "ms/states")
	b.ReportMetric(middle(5, func() float64 { // a new node has no actor in memory, as at night
		viewed.Close()
		viewed = startClinic(b, postgres, viewed.name, false)
		return viewed.merge(b, 1, n, func(int) *benchv1.VisitState { return new(benchv1.VisitState) }).Seconds() / states()
	}), "calls/states")
	b.ReportMetric(0, "ns/op")
}

// BenchmarkTableCopy measures reports over many actors without and with the option sql_copy, and beside a plain table. It runs only if it is named.
//
// The queries are prepared: a "group by", and a page of one tenant that is sorted or comes from an index. The view also checks that the
// table is exact.
func BenchmarkTableCopy(b *testing.B) {
	if !strings.Contains(flag.Lookup("test.bench").Value.String(), "TableCopy") {
		b.Skip("it takes minutes")
	}
	for _, n := range []int{10_000, 100_000, 1_000_000} {
		b.Run(fmt.Sprint("actors=", n), func(b *testing.B) {
			postgres, db := connectPostgres(b)
			c := startClinic(b, postgres, "many", false)
			c.merge(b, 64, 1000, aVisit)
			if _, err := db.Exec(b.Context(), fmt.Sprintf(`insert into many.actors (kind, shard, key, version, record)
select kind, shard, key || convert_to('-' || i, 'UTF8'), 1, overlay(record placing uuid_send(gen_random_uuid()) from 3)
from many.actors, generate_series(2, %d) i where kind = 'bench.v1.Visit'; analyze`, n/1000)); err != nil {
				b.Fatal(err)
			}
			report := func() float64 { return groupBy(b, db, c.name, n).Seconds() * 1000 }
			b.ReportMetric(middle(3, report), "ms/group-by")
			c.Close()
			began := time.Now()
			startClinic(b, postgres, c.name, true).awaitCopy(b, db)
			b.ReportMetric(time.Since(began).Seconds(), "s/fill")
			for _, sql := range []string{"create table plain as table many_actors.visit", "create index on plain (doctor, starts)", "vacuum analyze"} {
				if _, err := db.Exec(b.Context(), sql); err != nil {
					b.Fatal(err)
				}
			}
			b.ReportMetric(middle(5, report), "ms/group-by-copy")
			for name, table := range map[string]string{"view": "many_actors.visit", "table": "many.visit_copy"} {
				b.ReportMetric(toPlain(b, db, 11, "select count(*), sum(cents) from %s group by doctor", table), "group-by-"+name+"/plain")
				const page = "select key, patient, starts, cents from %s where doctor = 'doctor-7' order by "
				b.ReportMetric(toPlain(b, db, 51, page+"cents desc limit 50", table), "sorted-page-"+name+"/plain")
				b.ReportMetric(toPlain(b, db, 501, page+"starts desc limit 50", table), "indexed-page-"+name+"/plain")
			}
			b.ReportMetric(0, "ns/op")
		})
	}
}

// awaitCopy waits until the table of sql_copy has its declared index, which comes last.
func (c clinic) awaitCopy(b *testing.B, db *pgx.Conn) {
	const sql = "select count(*) = 3 from pg_index where indrelid = to_regclass($1 || '.visit_copy') and indisvalid"
	for began, isDone := time.Now(), false; !isDone; time.Sleep(100 * time.Millisecond) {
		if err := db.QueryRow(b.Context(), sql, c.name).Scan(&isDone); err != nil || time.Since(began) > 10*time.Minute {
			b.Fatal("the copy is not complete: ", err)
		}
	}
}

// toPlain returns the time of a prepared query of a table, divided by that of the table plain.
func toPlain(b *testing.B, db *pgx.Conn, rounds int, query, table string) float64 {
	seconds := func(table string) float64 {
		began := time.Now()
		rows, _ := db.Query(b.Context(), fmt.Sprintf(query, table))
		rows.Close()
		if rows.Err() != nil || rows.CommandTag().RowsAffected() < 20 {
			b.Fatal(rows.CommandTag(), rows.Err())
		}
		return time.Since(began).Seconds()
	}
	return middle(rounds, func() float64 { return seconds(table) / seconds("plain") })
}

// BenchmarkTableWrites measures the CPU of the program and the database for a write with the option sql_copy, and without it. The actors
// are in memory, and no gateway is in the way, so this is the least favourable case.
func BenchmarkTableWrites(b *testing.B) {
	if !strings.Contains(flagValue[string]("test.bench"), "TableWrites") {
		b.Skip("it runs only if it is named")
	}
	postgres, db := connectPostgres(b)
	with := startClinic(b, postgres, "copied", true)
	without := startClinic(b, postgres, "viewed", false)
	round := int64(0)
	with.awaitCopy(b, db)
	cpu := func() time.Duration {
		server, err := tpcc.ServerCPU(int(db.PgConn().PID()))
		if err != nil {
			b.Fatal(err)
		}
		return server + cpuTime(b)
	}
	for callers, n := range map[int]int{1: 500, 64: 4000} {
		with.merge(b, 64, n, aVisit)
		without.merge(b, 64, n, aVisit)
		cost := func(c clinic) float64 {
			round++
			before := cpu()
			c.merge(b, callers, n, func(int) *benchv1.VisitState { return &benchv1.VisitState{Cents: round} })
			return float64((cpu() - before).Microseconds()) / float64(n)
		}
		b.ReportMetric(middle(7, func() float64 { return cost(with) / cost(without) }), fmt.Sprintf("with/without-%d-callers", callers))
		b.ReportMetric(cost(without), fmt.Sprintf("µs/without-%d-callers", callers))
	}
	b.ReportMetric(0, "ns/op")
}

// BenchmarkTableGateway measures the same for the writes of BenchmarkRequests. It runs only if it is named.
func BenchmarkTableGateway(b *testing.B) {
	if !strings.Contains(flagValue[string]("test.bench"), "TableGateway") {
		b.Skip("it runs only if it is named")
	}
	order := rand.Perm(12_000)
	without := startCustomers(b, "cajun", "actors.customer", order, createActors)
	with := startCustomers(b, "cajun", "actors.customer", order, createActors)
	store, err := pgstate.Open(b.Context(), with.db.Config().ConnString())
	if err != nil {
		b.Fatal(err)
	}
	var views sync.WaitGroup
	b.Cleanup(func() { views.Wait(); store.Close() })
	table := state.Table{Kind: benchv1cajun.CustomerKind, Name: benchv1cajun.CustomerKind, State: new(benchv1.CustomerState).ProtoReflect().Descriptor(), HasCopy: true}
	views.Go(func() { store.View(b.Context(), []state.Table{table}, quiet()) })
	copies := &pgtest.Conn{TB: b, Conn: with.db}
	copies.AwaitCopies("cajun", 1)
	for _, load := range []requestLoad{
		{name: "write", method: "Charge", callers: 1, oneOf: 60, pause: 2 * time.Millisecond},
		{name: "busy", method: "Charge", callers: 64, oneOf: 10},
	} {
		cost := func(s *customerService) float64 {
			program, database := s.cpu()
			s.send(load)
			programAfter, databaseAfter := s.cpu()
			return programAfter - program + databaseAfter - database
		}
		b.ReportMetric(middle(7, func() float64 { return cost(with) / cost(without) }), "with/without-"+load.name)
	}
	copies.CompareCopies("cajun", 1)
	b.ReportMetric(0, "ns/op")
}

// costOfView returns the rate of commits with the view, divided by that without it. Each goes first in half of the rounds.
func costOfView(b *testing.B, c clinic, db *pgx.Conn) float64 {
	table := state.Table{Kind: benchv1cajun.VisitKind, Name: benchv1cajun.VisitKind, State: new(benchv1.VisitState).ProtoReflect().Descriptor()}
	round := int64(0)
	seconds := func(hasView bool) float64 {
		if hasView {
			c.store.View(b.Context(), []state.Table{table}, quiet())
		} else if _, err := db.Exec(b.Context(), "drop schema if exists "+c.name+"_actors cascade"); err != nil {
			b.Fatal(err)
		}
		change := func(int) *benchv1.VisitState { return &benchv1.VisitState{Cents: round} }
		round++
		c.merge(b, 16, 100, change) // the server has ended its work on the view
		round++
		return c.merge(b, 16, 1000, change).Seconds()
	}
	defer seconds(true)
	return middle(151, func() float64 {
		if round%8 == 0 {
			return seconds(false) / seconds(true)
		}
		return 1 / seconds(true) * seconds(false)
	})
}
