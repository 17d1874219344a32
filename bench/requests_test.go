package bench

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/cajun-go/cajun/bench/tpcc"
	"github.com/cajun-go/cajun/internal/test/support/pgserver"
)

const (
	requestRounds = 5
	// requestServer keeps all data in memory, and does no work of its own during a round. Without images of pages, the WAL of a
	// write does not depend on the last checkpoint.
	requestServer = "shared_buffers = 1GB\nmax_wal_size = 16GB\ncheckpoint_timeout = 1h\nautovacuum = off\nfull_page_writes = off\n"
)

// requestLoad is one round of requests, each to another customer.
type requestLoad struct {
	name, method string
	callers      int
	// One of so many customers gets a request.
	oneOf int
	pause time.Duration // after each request
	// isWarm chooses customers that have got a write at the start. hasKey gives each request an idempotency key.
	isWarm, hasKey bool
	// alsoSelects adds a further baseline: SQL with a select and an update.
	alsoSelects bool
}

func requestLoads() []requestLoad {
	const pause = 2 * time.Millisecond
	return []requestLoad{
		{name: "warm", method: "Charge", callers: 1, oneOf: 400, pause: pause, isWarm: true},
		{name: "write", method: "Charge", callers: 1, oneOf: 400, pause: pause, alsoSelects: true},
		{name: "key", method: "Charge", callers: 1, oneOf: 400, pause: pause, hasKey: true},
		{name: "read", method: "Show", callers: 1, oneOf: 400, pause: pause},
		{name: "busy", method: "Charge", callers: 64, oneOf: 50, alsoSelects: true},
	}
}

// customerService is a process that serves customers over HTTP, with a PostgreSQL of its own.
type customerService struct {
	b           *testing.B
	name, table string
	db          *pgx.Conn
	client      *http.Client
	address     string
	pid         int
	order       []int   // in which the customers get their requests
	diskBytes   float64 // of a new customer
	// used counts the customers with a request, and reused those with a second one.
	used, reused, orders atomic.Int64
}

// BenchmarkRequests compares a request to an actor that is not in memory with one statement of SQL, and a write also with a
// select and an update. It has rounds of its own, and runs only if it is named.
func BenchmarkRequests(b *testing.B) {
	if !strings.Contains(flagValue[string]("test.bench"), "Requests") {
		b.Skip("it runs only if it is named")
	}
	sql, actors := startCustomerServices(b)
	services := []*customerService{sql, actors}
	for _, s := range services {
		fmt.Printf("BenchmarkRequests/disk/%s 1 %.0f bytes\n", s.name, s.diskBytes)
	}
	takeTurns := func(load requestLoad, prepare func(*customerService)) {
		for round := range requestRounds {
			for i := range services {
				s := services[(i+round)%len(services)]
				prepare(s)
				s.measure(load)
			}
			if load.alsoSelects {
				selecting := load
				selecting.name += "-select"
				selecting.method = "SelectAndCharge"
				sql.measure(selecting)
			}
		}
	}
	for _, load := range requestLoads() {
		takeTurns(load, func(*customerService) {})
	}
	takeTurns(requestLoad{name: "images", method: "Charge", callers: 64, oneOf: 100}, func(s *customerService) {
		s.exec("alter system set full_page_writes = on", "select pg_reload_conf(), pg_sleep(0.1)", "checkpoint")
	})
	for _, s := range services {
		s.audit()
	}
	b.ReportMetric(float64(len(actors.order)), "customers")
	b.ReportMetric(0, "ns/op")
}

// startCustomerServices starts both services with the same customers.
func startCustomerServices(b *testing.B) (sql, actors *customerService) {
	customers := flagValue[int]("customers")
	if customers < 1000 {
		b.Fatal("-customers must be at least 1000")
	}
	order := rand.Perm(customers)
	sql = startCustomers(b, "sql", "customer", order, createRows)
	actors = startCustomers(b, "cajun", "actors.customer", order, createActors)
	return sql, actors
}

func startCustomers(b *testing.B, name, table string, order []int, create func(context.Context, *pgx.Conn, int) error) *customerService {
	postgres, stop, err := pgserver.Start(requestServer)
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(stop)
	s := &customerService{b: b, name: name, table: table, order: order, client: httpClient(b)}
	if s.db, err = pgx.Connect(b.Context(), postgres); err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { s.db.Close(context.Background()) })
	const size = "select pg_database_size(current_database())"
	empty := s.number(size)
	if err := create(b.Context(), s.db, len(order)); err != nil {
		b.Fatal(err)
	}
	s.exec("vacuum analyze")
	s.diskBytes = (s.number(size) - empty) / float64(len(order))
	if _, err := fmt.Sscan(mustSpawn(b, "customers-"+name, postgres), &s.address, &s.pid); err != nil {
		b.Fatal(err)
	}
	s.send(requestLoad{method: "Charge", callers: 64, oneOf: 20}) // opens connections, and lets the node claim its shards
	return s
}

// audit checks that the database has each acknowledged write once.
func (s *customerService) audit() {
	stored := s.number("select sum(orders) from " + s.table)
	if int64(stored) != s.orders.Load() {
		s.b.Errorf("%s has stored %.0f orders, want %d", s.name, stored, s.orders.Load())
	}
}

func (s *customerService) exec(statements ...string) {
	for _, statement := range statements {
		if _, err := s.db.Exec(s.b.Context(), statement); err != nil {
			s.b.Fatal(err)
		}
	}
}

func (s *customerService) number(query string) (n float64) {
	if err := s.db.QueryRow(s.b.Context(), query).Scan(&n); err != nil {
		s.b.Fatal(err)
	}
	return n
}

// measure prints the cost of a request in one round like the result of a benchmark, so that parse finds it.
func (s *customerService) measure(load requestLoad) {
	const position = "select pg_current_wal_insert_lsn() - '0/0'"
	wal := s.number(position)
	programBefore, databaseBefore := s.cpu()
	n := float64(s.send(load))
	program, database := s.cpu()
	program, database, wal = (program-programBefore)/n, (database-databaseBefore)/n, (s.number(position)-wal)/n
	fmt.Printf("BenchmarkRequests/%s/%s 1 %.1f cpu-µs %.1f program-µs %.1f database-µs %.0f bytes\n", load.name, s.name,
		program+database, program, database, wal)
}

// cpu returns the microseconds that the service and its database have used.
func (s *customerService) cpu() (program, database float64) {
	server, err := tpcc.ServerCPU(int(s.db.PgConn().PID()))
	if err != nil {
		s.b.Fatal(err)
	}
	return float64(tpcc.ProcessCPU(s.pid).Microseconds()), float64(server.Microseconds())
}

// send makes the requests of a round, and returns their number.
func (s *customerService) send(load requestLoad) int {
	n := len(s.order) / load.oneOf
	_, err := drive(load.callers, n, func(int) error {
		defer time.Sleep(load.pause)
		return s.request(load)
	})
	if err != nil {
		s.b.Fatal(s.name, ": ", err)
	}
	return n
}

// request calls the next customer, and checks the balance in the reply.
func (s *customerService) request(load requestLoad) error {
	body := "{}"
	price := int32(0)
	isWrite := load.method != "Show"
	if isWrite {
		body = `{"cents":1}`
		price = 1
	}
	next := &s.used
	if load.isWarm {
		next = &s.reused
		price = 2 * price
	}
	key := ""
	if load.hasKey {
		key = fmt.Sprintf("%016x%016x", rand.Uint64(), rand.Uint64())
	}

	i := s.order[next.Add(1)-1]
	var reply amount
	err := postJSON(s.client, "http://"+s.address+"/keys/"+customerKey(i)+"/bench.v1.Customer/"+load.method, key, body, &reply)
	if err != nil {
		return err
	}
	if isWrite {
		s.orders.Add(1)
	}
	if want := newCustomer(i).Cents - price; reply.Cents != want {
		return fmt.Errorf("customer %d has %d cents, want %d", i, reply.Cents, want)
	}
	return nil
}

// httpClient returns a client for HTTP/1.1 that keeps a connection for each caller.
func httpClient(b *testing.B) *http.Client {
	const connections = 4096 // an open loop has no fixed number of callers
	client := &http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: connections, DisableCompression: true}, Timeout: time.Minute}
	b.Cleanup(client.CloseIdleConnections)
	return client
}

// errTooManyRequests is the error of a request that an overloaded service has refused.
var errTooManyRequests = errors.New("429 Too Many Requests")

// postJSON sends a request, with an idempotency key unless that is empty.
func postJSON(client *http.Client, url, key, body string, reply any) error {
	req, err := http.NewRequest(http.MethodPost, url, strings.NewReader(body))
	if err != nil {
		return err
	}
	req.Header.Set("Content-Type", "application/json")
	if key != "" {
		req.Header.Set("Idempotency-Key", key)
	}
	res, err := client.Do(req)
	if err != nil {
		return err
	}
	defer res.Body.Close()
	text, err := io.ReadAll(res.Body)
	if err != nil {
		return err
	}
	if res.StatusCode == http.StatusTooManyRequests {
		return fmt.Errorf("%w: %s", errTooManyRequests, text)
	}
	if res.StatusCode != http.StatusOK {
		return fmt.Errorf("%s: %s", res.Status, text)
	}
	return json.Unmarshal(text, reply)
}

// requestTable returns the table of BenchmarkRequests, or nothing if that has not run.
func requestTable(f figures) string {
	customers := median(f[[2]string{"Requests", "customers"}])
	if customers == 0 {
		return ""
	}
	rows := [][]string{{thousands(customers) + " customers", "cost ↓", "SQL", "Cajun", "× SQL", "spread"}, {"---", "---", "---:", "---:", "---:", "---:"}}
	for _, r := range []struct{ name, title, unit, cost string }{
		{"write", "write, one at a time", "cpu-µs", "CPU, µs"},
		{"write", "", "program-µs", "in the program"},
		{"write", "", "database-µs", "in the database"},
		{"write-select", "the same beside a select and an update", "cpu-µs", "CPU, µs"},
		{"key", "write with an idempotency key", "cpu-µs", "CPU, µs"},
		{"warm", "write to an actor in memory", "cpu-µs", "CPU, µs"},
		{"read", "read, one at a time", "cpu-µs", "CPU, µs"},
		{"read", "", "program-µs", "in the program"},
		{"read", "", "database-µs", "in the database"},
		{"busy", "write, 64 at a time", "cpu-µs", "CPU, µs"},
		{"busy-select", "the same beside a select and an update", "cpu-µs", "CPU, µs"},
		{"write", "write, one at a time", "bytes", "WAL, bytes"},
		{"images", "write after a checkpoint", "bytes", "WAL with full-page images, bytes"},
		{"disk", "a customer", "bytes", "disk, bytes"},
	} {
		sql := "Requests/" + r.name + "/sql"
		own := "Requests/" + strings.TrimSuffix(r.name, "-select") + "/cajun"
		ratios := f.ratios(own, sql, r.unit)
		rows = append(rows, []string{r.title, r.cost, thousands(median(f[[2]string{sql, r.unit}])), thousands(median(f[[2]string{own, r.unit}])),
			fmt.Sprintf("%.2f", median(ratios)), spreadOf(ratios)})
	}
	return align(rows)
}
