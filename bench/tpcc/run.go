package tpcc

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"
)

// Case describes a run.
type Case struct {
	System System
	// Nodes is the number of processes.
	Nodes int
	Scale Scale
	// Terminals is their number for each warehouse.
	Terminals int
}

// Cost is what one transaction of the mix has cost in a round. The program includes its terminals.
type Cost struct {
	Program, Database                 time.Duration
	Messages, RoundTrips, Allocations float64
	// PerSecond is the number of transactions of all nodes, and OrdersPerSecond that of the new orders among them. In a flood, only
	// those count that end in time.
	PerSecond, OrdersPerSecond float64
}

// Round is a time in which the terminals run.
type Round struct {
	Duration time.Duration
	// Think is the mean time of a terminal between two transactions. With 0, the machine limits the rate.
	Think time.Duration
	// Times makes the round a flood, unless it is 0: transactions with a timeout of one second arrive at so many times the rate of
	// the round before.
	Times float64
	// Profile is the file for a CPU profile of one process, or empty.
	Profile string
}

// Measure fills a new database, and returns the cost in each round. It ends with the audit. server is the connection string of a
// PostgreSQL on this machine, as a list of settings.
func Measure(ctx context.Context, server string, of Case, rounds ...Round) (costs []Cost, err error) {
	c, err := startCluster(ctx, server, of)
	defer c.close(ctx)
	if err != nil {
		return nil, err
	}
	var acknowledged tally
	for _, round := range rounds {
		run := command{Terminals: of.Terminals, Round: round}
		if len(costs) > 0 {
			run.Rate = round.Times * costs[len(costs)-1].PerSecond / float64(of.Nodes)
		}
		cost, done, err := c.measure(run)
		if err != nil {
			return nil, err
		}
		acknowledged.add(done)
		costs = append(costs, cost)
	}
	return costs, c.audit(ctx, acknowledged)
}

func (c *cluster) measure(run command) (Cost, tally, error) {
	backend := int(c.server.PgConn().PID())
	before, err := ServerCPU(backend)
	if err != nil {
		return Cost{}, tally{}, err
	}
	began := time.Now()
	sum, err := c.tell(run)
	if err != nil {
		return Cost{}, tally{}, err
	}
	took := time.Since(began)
	n := max(sum.Tally.Transactions, 1)
	good := goodput{n, sum.Tally.Orders}
	if run.Rate > 0 {
		good = sum.Good
		took = run.Duration - floodTimeout
	}
	after, err := ServerCPU(backend)
	return Cost{Program: sum.CPU / time.Duration(n), Database: (after - before) / time.Duration(n), Messages: float64(sum.Messages) / float64(n),
		RoundTrips: float64(sum.RoundTrips) / float64(n), Allocations: float64(sum.Allocations) / float64(n),
		PerSecond: float64(good.Transactions) / took.Seconds(), OrdersPerSecond: float64(good.Orders) / took.Seconds()}, sum.Tally, err
}

// ServerCPU returns the CPU time of all processes of a PostgreSQL on Linux, also of those that have ended. backend is one of them.
func ServerCPU(backend int) (sum time.Duration, err error) {
	server, _, _, err := statOf(backend)
	if err != nil {
		return 0, fmt.Errorf("the processes of PostgreSQL cannot be measured: %w", err)
	}
	all, err := filepath.Glob("/proc/[0-9]*")
	for _, path := range all {
		pid, _ := strconv.Atoi(filepath.Base(path))
		if parent, _, ofChildren, err := statOf(pid); err == nil && (pid == server || parent == server) {
			sum += ProcessCPU(pid) + ofChildren
		}
	}
	return sum, err
}

// ProcessCPU returns the CPU time of the threads that a process on Linux has now. It is exact if the kernel has schedstat, and
// counts in steps of 10 ms otherwise.
func ProcessCPU(pid int) (sum time.Duration) {
	threads, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/schedstat", pid))
	for _, path := range threads {
		stat, _ := os.ReadFile(path) // the thread may have ended
		first, _, _ := strings.Cut(string(stat), " ")
		nanoseconds, _ := strconv.ParseInt(first, 10, 64)
		sum += time.Duration(nanoseconds)
	}
	if sum == 0 {
		_, sum, _, _ = statOf(pid)
	}
	return sum
}

// statOf returns the parent of a process, its CPU time, and that of its children that have ended.
func statOf(pid int) (parent int, own, ofChildren time.Duration, err error) {
	stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		return 0, 0, 0, err
	}
	fields := strings.Fields(string(stat[bytes.LastIndexByte(stat, ')')+1:])) // from the third one of proc_pid_stat(5)
	ticks := func(field int) time.Duration {
		n, _ := strconv.Atoi(fields[field])
		return time.Duration(n) * 10 * time.Millisecond
	}
	parent, err = strconv.Atoi(fields[1])
	return parent, ticks(11) + ticks(12), ticks(13) + ticks(14), err
}
