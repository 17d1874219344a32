// Package harness contains what the demonstrations of the examples share: flags, stores, child processes and
// the rounds of kills. Package audit has the frame of their reports. An application needs neither of them.
package harness

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/cajun-go/cajun"
)

// Grace is the time for a node to hand over its actors.
const Grace = 10 * time.Second

// StartNode is the function of an application that starts a node with its actors. The option contains the stores and the
// names of the cluster and of the node.
type StartNode func(ctx context.Context, cluster cajun.Option) (*cajun.Node, error)

// Main calls run with a context that ends with Ctrl-C, unless flagErr tells that the flags are wrong. It prints the error,
// and returns the exit code.
func Main(name string, flagErr error, run func(context.Context) error) int {
	if errors.Is(flagErr, flag.ErrHelp) {
		return 0
	}
	err := flagErr
	code := 2
	if err == nil {
		ctx, stop := UntilSignal()
		defer stop()
		err = run(ctx)
		code = 1
	}
	if err == nil {
		return 0
	}
	Say("%s: %v", name, err)
	return code
}

// UntilSignal returns a context that ends with Ctrl-C or SIGTERM.
func UntilSignal() (context.Context, context.CancelFunc) {
	return signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
}

// Serve runs the node of a child process until standard input ends.
func (s Settings) Serve(ctx context.Context, start StartNode) error {
	ctx = UntilStdinEnds(ctx)
	node, err := start(ctx, s.Options())
	if err != nil {
		return err
	}
	fmt.Println(ReadyLine, s.Name)
	return node.Run(ctx, Grace)
}

// StartClient starts a node that hosts no actors.
func (s Settings) StartClient(ctx context.Context, name string) (*cajun.Node, error) {
	s.Name = name
	return cajun.Start(ctx, s.Options(), cajun.WithClientOnly(), s.ConsoleOption())
}

// StartNodes starts the nodes in child processes with additional flags, and waits until they are ready. Stop the group
// also after an error.
func (s Settings) StartNodes(ctx context.Context, args ...string) (nodes Group, err error) {
	for i := range s.Nodes {
		name := fmt.Sprintf("node-%d", i+1)
		node, err := Supervise(ctx, name, nil, s.ChildArgs(name, args...)...)
		if err != nil {
			return nodes, err
		}
		nodes = append(nodes, node)
	}
	return nodes, nodes.AwaitReady(ctx)
}

// Rounds returns the number of rounds of kills.
func (s Settings) Rounds() int { return int(s.Duration / s.KillEvery) }

// KillInRounds calls kill once in each round, until the duration is over. The first round is 1.
func (s Settings) KillInRounds(ctx context.Context, kill func(round int) error) error {
	ticker := time.NewTicker(s.KillEvery)
	defer ticker.Stop()
	for round := range s.Rounds() {
		select {
		case <-ticker.C:
		case <-ctx.Done():
			return context.Cause(ctx)
		}
		if err := kill(round + 1); err != nil {
			return err
		}
	}
	return nil
}
