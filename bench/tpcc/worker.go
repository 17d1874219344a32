package tpcc

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"net"
	"os"
	"runtime"
	"runtime/pprof"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/link/connectlink"
)

// workerVariable is the environment variable that makes a process a worker. It contains the settings.
const workerVariable = "CAJUN_TPCC_WORKER"

// System names an implementation of the transactions.
type System string

// The systems are actors, SQL statement by statement, and SQL in pipelines.
const (
	Cajun     System = "cajun"
	SQL       System = "sql"
	Pipelined System = "pipelined"
)

// settings is what a process needs to open a system.
type settings struct {
	System   System
	Database string
	Scale    Scale
	// IsClient is true for a node that hosts no actors.
	IsClient bool
}

// meter counts what a process sends.
type meter struct{ roundTrips, messages atomic.Int64 }

// meteredConn counts a write as a round trip, because pgx writes a request at once, and then waits for its answer.
type meteredConn struct {
	net.Conn
	*meter
}

func (c meteredConn) Write(b []byte) (int, error) {
	c.roundTrips.Add(1)
	return c.Conn.Write(b)
}

// meteredLink is the transport of one node, and its endpoint.
type meteredLink struct {
	link.Endpoint
	*meter
}

func (l meteredLink) Open(ctx context.Context, cfg link.Config) (_ link.Endpoint, err error) {
	l.Endpoint, err = connectlink.New().Open(ctx, cfg)
	return l, err
}

func (l meteredLink) Send(ctx context.Context, to link.Peer, f link.Frame) error {
	l.messages.Add(1)
	return l.Endpoint.Send(ctx, to, f)
}

// fullCache is the cache of rows for data of the full size. A twentieth of it is the default of a node.
const fullCache = 1280 << 20

// open starts a node, or a pool with as many connections as a node has.
func (s settings) open(ctx context.Context, m *meter) (system, error) {
	cfg, err := pgxpool.ParseConfig(s.Database)
	if err != nil {
		return nil, err
	}
	cfg.MaxConns = cajunpg.DefaultMaxConns
	cfg.ConnConfig.DialFunc = func(ctx context.Context, network, address string) (net.Conn, error) {
		c, err := new(net.Dialer).DialContext(ctx, network, address)
		return meteredConn{c, m}, err
	}
	if s.System != Cajun {
		pool, err := pgxpool.NewWithConfig(ctx, cfg)
		return tables{pool, s.System == Pipelined}, err
	}
	role := cajun.Options(hosts(), cajun.WithRowCache(fullCache/int64(s.Scale.Divisor)))
	if s.IsClient {
		role = cajun.WithClientOnly()
	}
	node, err := cajun.Start(ctx, cajunpg.With(cfg), role, cajun.WithTransport(meteredLink{meter: m}),
		cajun.WithLogger(slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelError}))))
	return actors{node}, err
}

// command tells a worker to fill some warehouses, or to run their terminals.
type command struct {
	Warehouses []int32
	// Terminals is their number for each warehouse, or 0 to fill the warehouses.
	Terminals int
	// Rate is the number of arrivals per second in a flood, or 0.
	Rate float64
	Round
}

// answer is what a command has done and cost. The first answer follows the start, and has only the session of the node.
type answer struct {
	Session                           string
	Tally                             tally
	Good                              goodput
	CPU                               time.Duration
	RoundTrips, Messages, Allocations int64
	Error                             string
}

// ServeIfWorker does not return if this package has started the process. Call it at the beginning of TestMain.
func ServeIfWorker() {
	encoded := os.Getenv(workerVariable)
	if encoded == "" {
		return
	}
	w := new(worker)
	err := json.Unmarshal([]byte(encoded), &w.settings)
	if err == nil {
		err = w.serve(context.Background())
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "a worker of TPC-C has failed:", err)
		os.Exit(1)
	}
	os.Exit(0)
}

type worker struct {
	settings
	meter
	system system
}

// serve answers the commands on the standard input, until that ends.
func (w *worker) serve(ctx context.Context) (err error) {
	w.system, err = w.open(ctx, &w.meter)
	if err != nil {
		return err
	}
	defer w.system.close()
	var a answer
	if node, ok := w.system.(actors); ok {
		a.Session = node.node.ID()
	}
	for in, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout); ; {
		if err := out.Encode(a); err != nil {
			return err
		}
		var c command
		if err := in.Decode(&c); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		a = w.measure(ctx, c)
	}
}

func (w *worker) measure(ctx context.Context, c command) (a answer) {
	var before, after runtime.MemStats
	var began, ended syscall.Rusage
	runtime.ReadMemStats(&before)
	roundTrips := w.roundTrips.Load()
	messages := w.messages.Load()
	first := syscall.Getrusage(syscall.RUSAGE_SELF, &began)
	done, good, err := w.obey(ctx, c)
	if err := errors.Join(first, err, syscall.Getrusage(syscall.RUSAGE_SELF, &ended)); err != nil {
		return answer{Error: err.Error()}
	}
	runtime.ReadMemStats(&after)
	return answer{Tally: done, Good: good, CPU: time.Duration(ended.Utime.Nano() + ended.Stime.Nano() - began.Utime.Nano() - began.Stime.Nano()),
		RoundTrips: w.roundTrips.Load() - roundTrips, Messages: w.messages.Load() - messages, Allocations: int64(after.Mallocs - before.Mallocs)}
}

func (w *worker) obey(ctx context.Context, c command) (done tally, good goodput, err error) {
	if c.Terminals == 0 {
		return done, good, atOnce(len(c.Warehouses), func(i int) error {
			return w.system.fill(ctx, c.Warehouses[i], newWarehouseData(w.Scale, c.Warehouses[i]))
		})
	}
	if c.Profile != "" {
		f, err := os.Create(c.Profile)
		if err != nil {
			return done, good, err
		}
		defer f.Close()
		if err := pprof.StartCPUProfile(f); err != nil {
			return done, good, err
		}
		defer pprof.StopCPUProfile()
	}
	if c.Rate > 0 {
		done, good = flood(ctx, w.system, w.Scale, c.Warehouses, c.Rate, c.Duration)
		return done, good, nil
	}
	end := time.Now().Add(c.Duration)
	done, err = drive(ctx, w.system, w.Scale, c.Warehouses, c.Terminals, func() bool {
		if c.Think > 0 {
			time.Sleep(min(time.Duration(rand.ExpFloat64()*float64(c.Think)), time.Until(end)))
		}
		return !time.Now().Before(end)
	})
	return done, good, err
}
