package bench

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"flag"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	benchv1 "github.com/cajun-go/cajun/bench/gen/bench/v1"
	"github.com/cajun-go/cajun/bench/gen/bench/v1/benchv1cajun"
	"github.com/cajun-go/cajun/bench/tpcc"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/console"
	"github.com/cajun-go/cajun/state/pgstate"
)

var payerCount = flag.Int("payers", 100_000, "the customers in the larger files of BenchmarkImport")

const billsOfPayer = 5

// payerTables has the indexes of the kind Payer.
const payerTables = `create table payer (id text primary key, name text, email text unique, country text, since timestamptz, cents bigint);
create index on payer (country); create table bill (payer text, number bigint, due timestamptz, cents bigint, text text, primary key (payer, number))`

type payer struct{ state *benchv1.PayerState }

func (p payer) Show(context.Context, *emptypb.Empty) (*benchv1.PayerState, error) {
	return p.state, nil
}

// BenchmarkImport loads customers and their rows from CSV, with "cajun import" and with COPY. It runs only if it is named.
//
// Each customer has a unique and an indexed field, and five rows. COPY fills two tables with the same indexes. For each file, the node reads
// each actor for the dry run, loads it, and commits it with its fence and version. So the cost of an import follows the number of actors.
func BenchmarkImport(b *testing.B) {
	if !strings.Contains(flagValue[string]("test.bench"), "Import") {
		b.Skip("it runs only if it is named")
	}
	command := filepath.Join(b.TempDir(), "cajun")
	if out, err := exec.CommandContext(b.Context(), "go", "-C", "..", "build", "-o", command, "./cmd/cajun").CombinedOutput(); err != nil {
		b.Fatalf("%v\n%s", err, out)
	}
	for _, n := range []int{*payerCount / 10, *payerCount} {
		b.Run(fmt.Sprint("customers=", n), func(b *testing.B) {
			postgres, db := connectPostgres(b)
			payers, bills := writePayers(b, n)
			plain := middle(3, func() float64 { return copyPayers(b, db, payers, bills).Seconds() })

			run := importRun{command: command, address: startPayers(b, postgres), folder: b.TempDir()}
			began := time.Now()
			node := cpuTime(b)
			database := databaseCPU(b, db)
			run.do(b, payers, "--key", "id")
			run.do(b, bills, "--key", "payer", "--rows", "bills")
			took := time.Since(began)
			node, database = cpuTime(b)-node, databaseCPU(b, db)-database
			wantPayers(b, db)

			b.ReportMetric((run.cpu+node+database).Seconds()/plain, "import/copy")
			b.ReportMetric(plain, "cpu-s/copy")
			b.ReportMetric(run.cpu.Seconds(), "cpu-s/command")
			b.ReportMetric(node.Seconds(), "cpu-s/node")
			b.ReportMetric(database.Seconds(), "cpu-s/database")
			b.ReportMetric(took.Seconds(), "s/import")
			b.ReportMetric(run.memory, "MiB/command")
			b.ReportMetric(peakMemory(os.Getpid()), "MiB/node")
			b.ReportMetric(0, "ns/op")
		})
	}
}

// writePayers returns the paths of two files. As in a dump, the bills are in the order of their dates, and not of their customers.
func writePayers(b *testing.B, n int) (payers, bills string) {
	write := func(header string, lines int, line func(i int) string) string {
		file, err := os.Create(filepath.Join(b.TempDir(), "data.csv"))
		if err != nil {
			b.Fatal(err)
		}
		out := bufio.NewWriter(file)
		fmt.Fprintln(out, header)
		for i := range lines {
			fmt.Fprintln(out, line(i))
		}
		if err := errors.Join(out.Flush(), file.Close()); err != nil {
			b.Fatal(err)
		}
		return file.Name()
	}
	at := func(i int) string { return time.Unix(1.7e9+60*int64(i), 0).UTC().Format("2006-01-02 15:04:05-07") }
	payers = write("id,name,email,country,since,cents", n, func(i int) string {
		return fmt.Sprintf("c%d,Customer %[1]d,customer%[1]d@example.com,country-%d,%s,%d", i, i%40, at(i), i%10_000)
	})
	bills = write("payer,number,due,cents,text", n*billsOfPayer, func(i int) string {
		return fmt.Sprintf("c%d,%d,%s,%d,Subscription for one month", i%n, i/n+1, at(i), 500+i%3000)
	})
	return payers, bills
}

func databaseCPU(b *testing.B, db *pgx.Conn) time.Duration {
	cpu, err := tpcc.ServerCPU(int(db.PgConn().PID()))
	if err != nil {
		b.Fatal(err)
	}
	return cpu
}

// copyPayers fills new tables, and returns the CPU of the client and the database.
func copyPayers(b *testing.B, db *pgx.Conn, payers, bills string) time.Duration {
	if _, err := db.Exec(b.Context(), "drop table if exists payer, bill; "+payerTables); err != nil {
		b.Fatal(err)
	}
	before := cpuTime(b) + databaseCPU(b, db)
	for table, path := range map[string]string{"payer": payers, "bill": bills} {
		file, err := os.Open(path)
		if err == nil {
			_, err = db.PgConn().CopyFrom(b.Context(), file, "copy "+table+" from stdin (format csv, header)")
			err = errors.Join(err, file.Close())
		}
		if err != nil {
			b.Fatal(err)
		}
	}
	return cpuTime(b) + databaseCPU(b, db) - before
}

// startPayers starts a node, and returns the address of its console.
func startPayers(b *testing.B, postgres string) string {
	free, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		b.Fatal(err)
	}
	store, err := pgstate.Open(b.Context(), postgres)
	if err := errors.Join(err, free.Close()); err != nil {
		b.Fatal(err)
	}
	allows := func(*http.Request) (console.Operator, error) {
		return console.Operator{Name: "bench", Data: true, Changes: true, Bulk: true}, nil
	}
	n, err := cajun.Start(b.Context(), cajunpg.Metadata(postgres), cajun.WithState(store), cajun.WithLogger(quiet()),
		console.With(free.Addr().String(), console.WithAuthorize(allows)),
		benchv1cajun.HostPayer(func(_ *cajun.Self, s *benchv1.PayerState) (payer, error) { return payer{s}, nil }))
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { n.Close(); store.Close() })
	return free.Addr().String()
}

// importRun runs the command, and notes its CPU and its most memory in MiB.
type importRun struct {
	command, address, folder string
	cpu                      time.Duration
	memory                   float64
}

func (r *importRun) do(b *testing.B, file string, flags ...string) {
	var out bytes.Buffer
	cmd := exec.CommandContext(b.Context(), r.command, append([]string{"import", "Payer", file, "--addr", r.address, "--yes"}, flags...)...)
	cmd.Env = append(os.Environ(), "XDG_CACHE_HOME="+r.folder)
	cmd.Stdout = &out
	cmd.Stderr = &out
	if err := cmd.Start(); err != nil {
		b.Fatal(err)
	}
	ended := make(chan error)
	go func() { ended <- cmd.Wait() }()
	for {
		select {
		case <-time.After(100 * time.Millisecond): // the memory that Wait reports includes that of the parent
			r.memory = max(r.memory, peakMemory(cmd.Process.Pid))
		case err := <-ended:
			if err != nil {
				b.Fatalf("%v\n%s", err, &out)
			}
			r.cpu += cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
			return
		}
	}
}

// peakMemory returns the most MiB that a process on Linux has had, or 0 after its end.
func peakMemory(pid int) (mib float64) {
	status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	_, rest, _ := strings.Cut(string(status), "VmHWM:")
	_, _ = fmt.Sscan(rest, &mib)
	return mib / 1024
}

// wantPayers compares the views of the actors with the tables of COPY.
func wantPayers(b *testing.B, db *pgx.Conn) {
	for table, view := range map[string]string{"payer": "actors.payer", "bill": "actors.payer_bills"} {
		var differences int
		query := fmt.Sprintf("select count(*) from ((table %s except all table %s) union all (table %[2]s except all table %[1]s)) d", table, view)
		if err := db.QueryRow(b.Context(), query).Scan(&differences); err != nil || differences > 0 {
			b.Fatalf("%s has %d rows that differ: %v", view, differences, err)
		}
	}
}
