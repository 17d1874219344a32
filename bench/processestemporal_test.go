//go:build peers

package bench

import (
	"context"
	"errors"
	"testing"

	"go.temporal.io/api/enums/v1"
	"go.temporal.io/api/serviceerror"
	"go.temporal.io/sdk/client"
	"go.temporal.io/sdk/log"
	"go.temporal.io/sdk/worker"
	"go.temporal.io/sdk/workflow"
)

// temporalPollers is the number of the worker's requests that wait for tasks of each sort.
const temporalPollers = 16

// temporalSettings returns the arguments of a server on three ports.
func temporalSettings(ports []string) []string {
	arguments := []string{"server", "start-dev", "--headless", "--ip", "127.0.0.1", "--port", ports[0], "--http-port", ports[1],
		"--metrics-port", ports[2], "--log-level", "error", "--db-filename", "temporal.db",
		"--sqlite-pragma", "journal_mode=WAL", "--sqlite-pragma", "synchronous=FULL"} // one sync for each commit
	for _, setting := range []string{
		"frontend.enableServerVersionCheck=false",
		"system.enableEagerWorkflowStart=true", "system.enableActivityEagerExecution=true",
		"matching.numTaskqueueReadPartitions=1", "matching.numTaskqueueWritePartitions=1", // there is one worker
	} {
		arguments = append(arguments, "--dynamic-config-value", setting)
	}
	return arguments
}

// startTemporal starts a server of Temporal and a worker, and returns a function that runs a workflow. Local activities run without
// the server, which stores their results together at the end.
func startTemporal(b *testing.B, isLocal bool) func(to string) error {
	s, ports := findPeer(b, "temporal"), freePorts(b, 3)
	s.run([]string{"TEMPORAL_VERSION_CHECK_DISABLED=true"}, temporalSettings(ports)...)
	var c client.Client
	s.await(func(ctx context.Context) (err error) {
		c, err = client.DialContext(ctx, client.Options{HostPort: "127.0.0.1:" + ports[0], Logger: log.NewStructuredLogger(quiet())})
		return err
	})
	b.Cleanup(c.Close)
	s.await(func(context.Context) error {
		w := worker.New(c, "trips", worker.Options{MaxConcurrentWorkflowTaskPollers: temporalPollers, MaxConcurrentActivityTaskPollers: temporalPollers})
		w.RegisterWorkflow(temporalTrip)
		w.RegisterActivity(temporalBooking)
		err := w.Start()
		if err == nil {
			b.Cleanup(w.Stop)
		}
		return err
	})
	run := func(ctx context.Context, to string) error {
		ctx, cancel := context.WithTimeout(ctx, peerTimeout)
		defer cancel()
		options := client.StartWorkflowOptions{ID: to, TaskQueue: "trips", EnableEagerStart: true, WorkflowTaskTimeout: peerTimeout,
			WorkflowIDReusePolicy: enums.WORKFLOW_ID_REUSE_POLICY_REJECT_DUPLICATE}
		for { // With many callers, single requests of the client time out. A repeat finds the workflow by its ID.
			started, err := c.ExecuteWorkflow(ctx, options, temporalTrip, to, isLocal)
			if err == nil {
				err = started.Get(ctx, new(string))
			}
			if isLate := errors.As(err, new(*serviceerror.DeadlineExceeded)) || errors.Is(err, context.DeadlineExceeded); !isLate || ctx.Err() != nil {
				return err
			}
		}
	}
	s.await(func(ctx context.Context) error { return run(ctx, "first") })
	return func(to string) error { return run(context.Background(), to) }
}

func temporalTrip(ctx workflow.Context, to string, isLocal bool) (string, error) {
	execute := workflow.ExecuteActivity
	ctx = workflow.WithActivityOptions(ctx, workflow.ActivityOptions{StartToCloseTimeout: peerTimeout})
	if isLocal {
		execute = workflow.ExecuteLocalActivity
		ctx = workflow.WithLocalActivityOptions(ctx, workflow.LocalActivityOptions{StartToCloseTimeout: peerTimeout})
	}
	for _, what := range bookings() {
		if err := execute(ctx, temporalBooking, what, to).Get(ctx, new(string)); err != nil {
			return "", err
		}
	}
	return "", nil
}

func temporalBooking(_ context.Context, what, to string) (string, error) { return book(what, to), nil }
