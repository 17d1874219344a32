package bench

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"runtime/pprof"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/cajun-go/cajun/bench/tpcc"
	"github.com/cajun-go/cajun/internal/spec/queuespec"
	"github.com/cajun-go/cajun/internal/test/support/pgserver"
)

const (
	// queueRounds is the number of measurements of a case.
	queueRounds = 3
	// A backlog of up to shortBacklog jobs is worked off whole. Of a longer one, a run does only the beginning.
	shortBacklog = 10_000
	// jobsAtOnce is the concurrency of a single queue in each system. Cajun has it in jobs.proto, and allows no more.
	jobsAtOnce = queuespec.MaxAtOnce
	// maxRepeats is the number of times that a round works off a short backlog at most.
	maxRepeats = 50
	// queueServer keeps all data in memory, and has no checkpoint during a measurement.
	queueServer = "shared_buffers = 2GB\nmax_wal_size = 16GB\ncheckpoint_timeout = 1h\nmaintenance_work_mem = 256MB\n"
)

// queueFlags declares the flags of BenchmarkQueues.
func queueFlags() {
	flag.String("queues", "1,1000", "the numbers of queues in BenchmarkQueues")
	flag.String("backlogs", "200000", "the numbers of jobs that wait in all queues together in BenchmarkQueues")
	flag.String("waits", "0,10", "the milliseconds for which a job waits in BenchmarkQueues, as for a service")
	flag.String("systems", "messages,processes,river,dbos", "the systems in BenchmarkQueues: the first two are Cajun")
	flag.Duration("round", 2*time.Second, "the length of a round in BenchmarkQueues and BenchmarkProcesses, and of the writes in BenchmarkWatches")
	flag.Duration("limit", 150*time.Second, "the time after which BenchmarkQueues gives up a case")
	flag.String("workprofile", "", "a folder for CPU profiles of only the measured parts of BenchmarkQueues and BenchmarkWatches")
}

func flagValue[T any](name string) T { return flag.Lookup(name).Value.(flag.Getter).Get().(T) }

// jobSystem has some queues, which are paused at first. Job n belongs to queue n modulo their number.
type jobSystem interface {
	// add adds the jobs from first to below end, in the fastest way.
	add(ctx context.Context, first, end int64) error
	// enqueue adds the same jobs as a program does: in one transaction, or it returns errors.ErrUnsupported.
	enqueue(ctx context.Context, first, end int64) error
	// length returns the number of the jobs that wait.
	length(ctx context.Context) (int64, error)
	resume(ctx context.Context) error
	pause(ctx context.Context) error
	// ended returns the number of the jobs whose end is on the disk.
	ended(ctx context.Context) (int64, error)
}

// queueSetup is a number of queues, the jobs in all of them, and the milliseconds for which each job waits.
type queueSetup struct{ queues, backlog, wait int64 }

// queueSetups returns the setups that the flags choose.
func queueSetups() (all []queueSetup) {
	for _, queues := range numbersOf("queues") {
		for _, backlog := range numbersOf("backlogs") {
			for _, wait := range numbersOf("waits") {
				all = append(all, queueSetup{queues, backlog, wait})
			}
		}
	}
	return all
}

func (s queueSetup) name(system string) string {
	return fmt.Sprintf("queues=%d/backlog=%d/wait=%d/%s", s.queues, s.backlog, s.wait, system)
}

// queueCase is a system with a setup, in a database of its own.
type queueCase struct {
	queueSetup
	b        *testing.B
	postgres string
	db       *pgx.Conn
	jobs     *tally
	system   jobSystem
	added    int64
}

func jobSystems() map[string]func(context.Context, *queueCase) (jobSystem, error) {
	return map[string]func(context.Context, *queueCase) (jobSystem, error){
		"messages":  func(ctx context.Context, c *queueCase) (jobSystem, error) { return openCajunJobs(ctx, c, false) },
		"processes": func(ctx context.Context, c *queueCase) (jobSystem, error) { return openCajunJobs(ctx, c, true) },
		"river":     openRiverJobs,
		"dbos":      openDBOSJobs,
	}
}

// BenchmarkQueues compares the jobs per second of Cajun, River and DBOS. It has rounds of its own, and runs only if it is named.
//
// If jobs wait, a single queue runs jobsAtOnce of them at a time in each system, apart from Cajun's messages.
//
// With 1,000 queues, Cajun has an actor for each, and runs one workflow of each at a time. River has 50 workers for each, and polls every 10
// s. DBOS has partitions of one queue, with 50 at once in each. The backlog is that of all queues together.
//
// With several backlogs, it also measures the median time to add one job to a paused queue and to load its actor, and the heap of the
// process, which includes the row cache. A short backlog is worked off whole, again and again, so its rate includes the time to begin and to
// end.
func BenchmarkQueues(b *testing.B) {
	postgres := startQueueServer(b, "Queues")
	for _, setup := range queueSetups() {
		for system := range strings.SplitSeq(flagValue[string]("systems"), ",") {
			open := jobSystems()[system]
			if open == nil || setup.queues < 1 || setup.backlog < setup.queues {
				b.Fatalf("there is no case with the system %q, %d queues and %d jobs: see -help", system, setup.queues, setup.backlog)
			}
			b.Run(setup.name(system), func(b *testing.B) {
				c := &queueCase{b: b, queueSetup: setup}
				c.createDatabase(postgres)
				ctx, cancel := context.WithTimeout(b.Context(), flagValue[time.Duration]("limit"))
				defer cancel()
				err := c.measure(ctx, open)
				if _, isCajun := c.system.(*cajunJobs); err != nil && (isCajun || ctx.Err() == nil) {
					b.Fatal(err)
				} else if err != nil {
					b.Log("the case was given up: ", err)
					b.ReportMetric(1, "given-up")
				}
				b.ReportMetric(0, "ns/op")
			})
		}
	}
}

// startQueueServer starts the PostgreSQL of a benchmark, or skips the benchmark if the flag -bench does not contain its name.
func startQueueServer(b *testing.B, name string) string {
	if !strings.Contains(flagValue[string]("test.bench"), name) {
		b.Skip("it runs only if it is named")
	}
	postgres, stop, err := pgserver.Start(queueServer)
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(stop)
	return postgres
}

// numbersOf returns the list in a flag, with 0 for each part that is no number.
func numbersOf(name string) (numbers []int64) {
	for word := range strings.SplitSeq(flagValue[string](name), ",") {
		n, _ := strconv.ParseInt(word, 10, 64)
		numbers = append(numbers, n)
	}
	return numbers
}

// createDatabase creates the database of the case. It is dropped afterwards, so that its vacuum cannot disturb the next case.
func (c *queueCase) createDatabase(server string) {
	connect := func(to string) *pgx.Conn {
		db, err := pgx.Connect(c.b.Context(), to)
		if err != nil {
			c.b.Fatal(err)
		}
		c.b.Cleanup(func() { db.Close(context.Background()) })
		return db
	}
	admin := connect(server)
	if _, err := admin.Exec(c.b.Context(), "create database jobs"); err != nil {
		c.b.Fatal(err)
	}
	c.b.Cleanup(func() {
		if _, err := admin.Exec(context.Background(), "drop database jobs with (force)"); err != nil {
			c.b.Error(err)
		}
	})
	c.postgres = server + " dbname=jobs"
	c.db = connect(c.postgres)
}

func (c *queueCase) measure(ctx context.Context, open func(context.Context, *queueCase) (jobSystem, error)) (err error) {
	c.jobs = newTally((queueRounds+2)*max(c.backlog, maxRepeats*shortBacklog) + samples)
	c.jobs.wait = time.Duration(c.wait) * time.Millisecond
	began := time.Now()
	if c.system, err = open(ctx, c); err != nil {
		return fmt.Errorf("start: %w", err)
	}
	if err := c.refill(ctx); err != nil {
		return err
	}
	for _, statement := range []string{"vacuum (analyze, skip_locked)", "checkpoint"} { // PostgreSQL would do both during the rounds otherwise.
		if _, err := c.db.Exec(ctx, statement); err != nil {
			return err
		}
	}
	c.b.ReportMetric(time.Since(began).Seconds(), "s/fill")
	round := flagValue[time.Duration]("round")
	if err := c.work(ctx, round/4, new(effort)); err != nil { // This opens connections, and prepares statements.
		return err
	}
	var rates, program, server []float64
	for range queueRounds {
		var e effort
		for i, began := 0, time.Now(); i == 0 || (i < maxRepeats && time.Since(began) < round); i++ {
			if err := c.work(ctx, round, &e); err != nil {
				return err
			}
		}
		rates = append(rates, e.jobs/e.took.Seconds())
		program, server = append(program, e.program.Seconds()*1e6/e.jobs), append(server, e.server.Seconds()*1e6/e.jobs)
	}
	c.b.ReportMetric(median(rates), "jobs/s")
	c.b.ReportMetric((slices.Max(rates)-slices.Min(rates))/median(rates)*100, "spread-%")
	c.b.ReportMetric(median(program), "program-µs/job")
	c.b.ReportMetric(median(server), "postgres-µs/job")
	if s, isCajun := c.system.(*cajunJobs); isCajun && len(numbersOf("backlogs")) > 1 {
		return s.measureLength(ctx)
	}
	return nil
}

// refill brings the backlog to its length.
func (c *queueCase) refill(ctx context.Context) error {
	first := c.added
	c.added = max(first, c.jobs.done.Load()+c.backlog)
	if err := c.system.add(ctx, first, c.added); err != nil {
		return fmt.Errorf("add jobs: %w", err)
	}
	return nil
}

// effort is the sum of some runs. program and server are CPU times.
type effort struct {
	jobs                  float64
	took, program, server time.Duration
}

// work refills the paused queues, and then makes one run: from their resumption until the end of each job that has run is stored.
func (c *queueCase) work(ctx context.Context, length time.Duration, e *effort) error {
	if err := c.refill(ctx); err != nil {
		return err
	}
	stopProfile, err := startWorkProfile()
	if err != nil {
		return err
	}
	defer stopProfile()
	backend := int(c.db.PgConn().PID())
	serverBefore, err := tpcc.ServerCPU(backend)
	if err != nil {
		return err
	}
	doneBefore := c.jobs.done.Load()
	programBefore := cpuTime(c.b)
	began := time.Now()
	if err := c.runJobs(ctx, length); err != nil {
		return fmt.Errorf("%d jobs have run in %v: %w", c.jobs.done.Load()-doneBefore, time.Since(began), err)
	}
	done, err := c.settle(ctx)
	if err != nil {
		return err
	}
	e.took, e.program, e.jobs = e.took+time.Since(began), e.program+cpuTime(c.b)-programBefore, e.jobs+float64(done-doneBefore)
	serverAfter, err := tpcc.ServerCPU(backend)
	e.server += serverAfter - serverBefore
	if err == nil && c.backlog <= shortBacklog {
		err = c.system.pause(ctx)
	}
	return err
}

// runJobs runs all jobs of a short backlog. It pauses a long one after some time, or earlier when a quarter of it has run.
func (c *queueCase) runJobs(ctx context.Context, length time.Duration) error {
	if c.backlog <= shortBacklog {
		c.jobs.goal.Store(c.added)
		if err := c.system.resume(ctx); err != nil {
			return err
		}
		return c.jobs.await(ctx)
	}
	c.jobs.goal.Store(c.jobs.done.Load() + c.backlog/4)
	part, cancel := context.WithTimeout(ctx, length)
	defer cancel()
	if err := c.system.resume(ctx); err != nil {
		return err
	}
	c.jobs.await(part) // Both ends of the wait are right.
	return c.system.pause(ctx)
}

// settle waits until the system has stored the end of as many jobs as have run, and returns that number. It fails if one ran twice.
func (c *queueCase) settle(ctx context.Context) (int64, error) {
	for {
		began := time.Now()
		ended, err := c.system.ended(ctx)
		done := c.jobs.done.Load()
		switch wrong := c.jobs.wrong.Load(); {
		case wrong > 0:
			c.b.Fatalf("%d jobs have run twice, or were never added", wrong)
		case err != nil || ctx.Err() != nil:
			return 0, fmt.Errorf("%d jobs have run, and the end of %d is stored: %w", done, ended, errors.Join(err, ctx.Err()))
		case ended == done:
			return done, nil
		}
		time.Sleep(min(max(time.Millisecond, 4*time.Since(began)), 20*time.Millisecond)) // The question must not slow the system.
	}
}

// startWorkProfile starts a CPU profile in a new file, if the flag -workprofile asks for it.
func startWorkProfile() (stop func(), err error) {
	dir := flagValue[string]("workprofile")
	if dir == "" {
		return func() {}, nil
	}
	file, err := os.CreateTemp(dir, "*.pprof")
	if err != nil {
		return nil, err
	}
	if err := pprof.StartCPUProfile(file); err != nil {
		return nil, errors.Join(err, file.Close())
	}
	return func() { pprof.StopCPUProfile(); file.Close() }, nil
}

// tally has a bit for each job that has run.
type tally struct {
	bits              []atomic.Uint64
	done, wrong, goal atomic.Int64
	reached           chan struct{}
	wait              time.Duration // of each job
}

func newTally(jobs int64) *tally {
	return &tally{bits: make([]atomic.Uint64, jobs/64+1), reached: make(chan struct{}, 1)}
}

// do is the work of a job in all systems.
func (t *tally) do(job int64) {
	time.Sleep(t.wait)
	bit := uint64(1) << (uint64(job) % 64)
	if job < 0 || job/64 >= int64(len(t.bits)) || t.bits[job/64].Or(bit)&bit != 0 {
		t.wrong.Add(1)
	} else if t.done.Add(1) == t.goal.Load() {
		select {
		case t.reached <- struct{}{}:
		default:
		}
	}
}

// await waits until the number of the jobs that have run is the goal.
func (t *tally) await(ctx context.Context) error {
	for t.done.Load() < t.goal.Load() {
		select {
		case <-t.reached:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return nil
}
