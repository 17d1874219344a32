package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/dbos-inc/dbos-transact-golang/dbos"
	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/riverqueue/river"
	"github.com/riverqueue/river/riverdriver/riverpgxv5"
	"github.com/riverqueue/river/rivermigrate"
)

// peerPool gives River and DBOS their connections.
const peerPool = " pool_max_conns=20"

// rowCopier adds jobs as copies of a row that the system itself has written. That is much faster than its own insertion.
type rowCopier struct {
	db     *pgx.Conn
	insert string
}

// newRowCopier keeps the only row of a table as a model. changed has an SQL expression of the job's number n for each column that differs.
func newRowCopier(ctx context.Context, db *pgx.Conn, table string, changed map[string]string) (rowCopier, error) {
	if _, err := db.Exec(ctx, fmt.Sprintf("create table %[1]s_model as table %[1]s; delete from %[1]s", table)); err != nil {
		return rowCopier{}, err
	}
	rows, _ := db.Query(ctx, "select attname::text from pg_attribute where attrelid = $1::regclass and attnum > 0 and not attisdropped order by attnum", table)
	columns, err := pgx.CollectRows(rows, pgx.RowTo[string]) // It also returns the error of Query.
	for i, column := range columns {
		columns[i] = cmp.Or(changed[column], pgx.Identifier{column}.Sanitize())
	}
	return rowCopier{db, fmt.Sprintf("insert into %[1]s select %[2]s from %[1]s_model, generate_series($1::bigint, $2::bigint - 1) n",
		table, strings.Join(columns, ", "))}, err
}

func (r rowCopier) add(ctx context.Context, first, end int64) error {
	tag, err := r.db.Exec(ctx, r.insert, first, end)
	if err == nil && tag.RowsAffected() != end-first {
		return fmt.Errorf("%d rows were added instead of %d", tag.RowsAffected(), end-first)
	}
	return err
}

type riverJob struct {
	Number int64 `json:"number"`
}

func (riverJob) Kind() string { return "job" }

// riverJobs is one client of River. It learns from its events what is stored.
type riverJobs struct {
	rowCopier
	client *river.Client[pgx.Tx]
	// inserter has the default settings. With the short cooldown of client, most insertions would send a notification.
	inserter  *river.Client[pgx.Tx]
	queues    int64
	completed atomic.Int64
	paused    chan struct{}
}

// riverConfig fetches in large batches, and again as soon as workers are free. Many queues poll seldom, because a resumption wakes them.
func riverConfig(c *queueCase) *river.Config {
	config := &river.Config{Logger: quiet(), Workers: river.NewWorkers(), Queues: make(map[string]river.QueueConfig),
		FetchCooldown: 2 * time.Millisecond, FetchPollInterval: 20 * time.Millisecond}
	workers := jobsAtOnce
	switch {
	case c.queues > 1:
		workers = 50
		config.FetchPollInterval = 10 * time.Second
	case c.wait == 0: // the workers only decide the size of a fetch, and River is faster with more
		workers = 2000
	}
	for i := range c.queues {
		config.Queues[fmt.Sprint("q", i)] = river.QueueConfig{MaxWorkers: workers}
	}
	river.AddWorker(config.Workers, river.WorkFunc(func(_ context.Context, job *river.Job[riverJob]) error {
		c.jobs.do(job.Args.Number)
		return nil
	}))
	return config
}

func openRiverJobs(ctx context.Context, c *queueCase) (jobSystem, error) {
	pool, err := pgxpool.New(ctx, c.postgres+peerPool)
	if err != nil {
		return nil, err
	}
	c.b.Cleanup(pool.Close)
	migrator, err := rivermigrate.New(riverpgxv5.New(pool), &rivermigrate.Config{Logger: quiet()})
	if err != nil {
		return nil, err
	}
	if _, err := migrator.Migrate(ctx, rivermigrate.DirectionUp, nil); err != nil {
		return nil, err
	}
	s := &riverJobs{queues: c.queues, paused: make(chan struct{}, c.queues)}
	if s.client, err = river.NewClient(riverpgxv5.New(pool), riverConfig(c)); err != nil {
		return nil, err
	}
	if s.inserter, err = river.NewClient(riverpgxv5.New(pool), &river.Config{Logger: quiet()}); err != nil {
		return nil, err
	}
	if _, err := s.inserter.Insert(ctx, riverJob{}, nil); err != nil {
		return nil, err
	}
	s.rowCopier, err = newRowCopier(ctx, c.db, "river_job", map[string]string{"id": "n + 1",
		"args": "jsonb_build_object('number', n)", "queue": fmt.Sprintf("'q' || n %% %d", c.queues)})
	if err != nil {
		return nil, err
	}
	events, unsubscribe := s.client.SubscribeConfig(&river.SubscribeConfig{ChanSize: 1 << 18,
		Kinds: []river.EventKind{river.EventKindJobCompleted, river.EventKindQueuePaused}})
	var listener sync.WaitGroup
	listener.Go(func() { s.listen(events) })
	c.b.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), 20*time.Second)
		defer cancel()
		if err := s.client.StopAndCancel(ctx); err != nil {
			c.b.Log("River has not stopped: ", err)
		}
		unsubscribe()
		listener.Wait()
	})
	if err := s.client.Start(context.WithoutCancel(ctx)); err != nil {
		return nil, err
	}
	return s, s.pause(ctx)
}

func (s *riverJobs) listen(events <-chan *river.Event) {
	for e := range events {
		if e.Kind == river.EventKindJobCompleted {
			s.completed.Add(1)
		} else {
			s.paused <- struct{}{}
		}
	}
}

func (s *riverJobs) enqueue(ctx context.Context, first, end int64) error {
	options := &river.InsertOpts{Queue: "q0"}
	if end-first == 1 {
		_, err := s.inserter.Insert(ctx, riverJob{first}, options)
		return err
	}
	var jobs []river.InsertManyParams
	for n := first; n < end; n++ {
		jobs = append(jobs, river.InsertManyParams{Args: riverJob{n}, InsertOpts: options})
	}
	_, err := s.inserter.InsertManyFast(ctx, jobs)
	return err
}

func (s *riverJobs) length(ctx context.Context) (n int64, err error) {
	err = s.db.QueryRow(ctx, "select count(*) from river_job where state = 'available'").Scan(&n)
	return n, err
}

func (s *riverJobs) resume(ctx context.Context) error { return s.client.QueueResume(ctx, "*", nil) }

func (s *riverJobs) pause(ctx context.Context) error {
	if err := s.client.QueuePause(ctx, "*", nil); err != nil {
		return err
	}
	for i := range s.queues {
		select {
		case <-s.paused:
		case <-ctx.Done():
			return fmt.Errorf("%d queues have paused: %w", i, ctx.Err())
		}
	}
	return nil
}

func (s *riverJobs) ended(context.Context) (int64, error) { return s.completed.Load(), nil }

// dbosJobs is one executor of DBOS. Many queues are the partitions of one, as DBOS recommends for limits per key.
type dbosJobs struct {
	db                *pgx.Conn
	workflows, inputs rowCopier
	// gate has a lock while the queue is paused.
	gate *pgx.Conn
	// start adds a job.
	start func(job int64) error
}

func openDBOSJobs(ctx context.Context, c *queueCase) (jobSystem, error) {
	executor, err := dbos.NewContext(context.Background(), dbos.Config{DatabaseURL: c.postgres + peerPool, AppName: "bench", Logger: quiet()})
	if err != nil {
		return nil, err
	}
	c.b.Cleanup(func() { dbos.Shutdown(executor, 2*time.Second) })
	workflow := func(ctx dbos.Context, job int64) (bool, error) {
		return dbos.RunAsStep(ctx, func(context.Context) (bool, error) {
			c.jobs.do(job)
			return true, nil
		})
	}
	dbos.RegisterWorkflow(executor, workflow)
	rules := []dbos.QueueOption{dbos.WithWorkerConcurrency(jobsAtOnce), dbos.WithQueueBasePollingInterval(20 * time.Millisecond)}
	var start []dbos.WorkflowOption
	columns := map[string]string{"workflow_uuid": "'job-' || lpad(n::text, 9, '0')", "created_at": "created_at + n / 100",
		"inputs": "encode(convert_to(n::text, 'UTF8'), 'base64')"}
	if c.queues > 1 {
		rules, start = append(rules, dbos.WithPartitionWorkerConcurrency(50)), append(start, dbos.WithQueuePartitionKey("0"))
		columns["queue_partition_key"] = fmt.Sprintf("(n %% %d)::text", c.queues)
	}
	queue, err := dbos.RegisterQueue(executor, "jobs", rules...)
	if err != nil {
		return nil, err
	}
	if err := dbos.Launch(executor); err != nil {
		return nil, err
	}
	start = slices.Clip(append(start, dbos.WithQueue(queue)))
	s := &dbosJobs{db: c.db, start: func(job int64) error {
		_, err := dbos.RunWorkflow(executor, workflow, job, start...)
		return err
	}}
	if s.gate, err = pgx.Connect(ctx, c.postgres); err != nil {
		return nil, err
	}
	c.b.Cleanup(func() { s.gate.Close(context.Background()) })
	if err := s.pause(ctx); err != nil {
		return nil, err
	}
	if err := s.start(0); err != nil {
		return nil, err
	}
	if s.inputs, err = newRowCopier(ctx, c.db, "dbos.workflow_input", columns); err != nil {
		return nil, err
	}
	delete(columns, "inputs")
	s.workflows, err = newRowCopier(ctx, c.db, "dbos.workflow_status", columns)
	return s, err
}

func (s *dbosJobs) add(ctx context.Context, first, end int64) error {
	return errors.Join(s.inputs.add(ctx, first, end), s.workflows.add(ctx, first, end))
}

func (s *dbosJobs) enqueue(_ context.Context, first, end int64) error {
	if end-first > 1 {
		return errors.ErrUnsupported
	}
	return s.start(first)
}

func (s *dbosJobs) length(ctx context.Context) (n int64, err error) {
	err = s.db.QueryRow(ctx, "select count(*) from dbos.workflow_status where status = 'ENQUEUED'").Scan(&n)
	return n, err
}

// pause locks a table that each poll reads before it takes jobs, because DBOS cannot pause a queue.
func (s *dbosJobs) pause(ctx context.Context) error {
	_, err := s.gate.Exec(ctx, "begin; lock table dbos.application_versions")
	return err
}

func (s *dbosJobs) resume(ctx context.Context) error {
	_, err := s.gate.Exec(ctx, "rollback")
	return err
}

func (s *dbosJobs) ended(ctx context.Context) (n int64, err error) {
	err = s.db.QueryRow(ctx, "select count(*) from dbos.workflow_status where completed_at is not null and status = 'SUCCESS'").Scan(&n)
	return n, err
}
