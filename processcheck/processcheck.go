// Package processcheck replays stored workflows (processes) with the code of a program, before you deploy it. It finds the changes of steps
// that lack a new version, and the versions that the program no longer supports.
//
//	options := cajun.Options(cajunpg.With(url), shopv1cajun.HostOrder(newOrder, fulfilment{}))
//	if *check {
//		report, err := processcheck.Run(ctx, processcheck.Stored(), options)
//		fmt.Print(report)
//		return err
//	}
//	node, err := cajun.Start(ctx, options)
//
// In tests, use cajuntest.CheckProcesses.
package processcheck

import (
	"context"
	"errors"
	"fmt"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/runtime/engine"
)

// ErrNoLogs is in the error of a [Run] that has replayed no workflow, and has therefore checked nothing.
var ErrNoLogs = errors.New("no workflow with a stored step was found, so nothing was checked")

// Logs is a source of workflows with their stored steps.
type Logs struct {
	read func(context.Context, *check) error
}

// Run replays workflows with the code of a program, as a node does after a restart. program has the options of [cajun.Start]. Run joins no
// cluster, changes no store, activates no actor, and runs no step. The code between the steps does run, for several workflows at a time.
//
// The error is nil only if at least one workflow was replayed, and none would stop. The report is also valid with an error. If ctx ends or
// a store fails, it covers only the workflows until then.
//
// Run ignores the actor types that the program does not host. Workflows of earlier releases are converted in memory. A replay
// compares steps, not the values that the code computes for them.
func Run(ctx context.Context, logs Logs, program ...cajun.Option) (Report, error) {
	if logs.read == nil {
		return Report{}, errors.New("processcheck: the logs are missing: pass Stored() or Files(dir)")
	}
	c, err := newCheck(configOf(ctx, program))
	if err != nil {
		return Report{}, fmt.Errorf("processcheck: %w", err)
	}

	err = logs.read(ctx, c)
	report := c.report()
	if err == nil {
		err = report.verdict()
	}
	if err != nil {
		return report, fmt.Errorf("processcheck: %w", err)
	}
	return report, nil
}

// configOf returns what the options of a node declare. A refused option keeps Start from starting anything.
func configOf(ctx context.Context, program []cajun.Option) (config engine.Config) {
	_, _ = cajun.Start(ctx, cajun.Options(program...), extend.WithConfig(func(c *engine.Config) error {
		config = *c
		return errors.New("the node is not started")
	}))
	return config
}
