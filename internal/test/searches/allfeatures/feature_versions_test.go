package allfeatures

import (
	"context"
	"math/rand/v2"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	"github.com/cajun-go/cajun/internal/test/support/gen/promises/v1/promisesv1cajun"
	"github.com/cajun-go/cajun/runtime/dispatch"
)

// newestVersion is the option version of all workflows. Their code is the same in each version.
const newestVersion = 2

// workflows returns the methods that are workflows.
func workflows() []any {
	return []any{promisesv1cajun.CellPid.Flow, promisesv1cajun.CellPid.Job, promisesv1cajun.CellPid.Saga, promisesv1cajun.CellPid.Tree,
		promisesv1cajun.CellPid.Twig, promisesv1cajun.CellPid.Leaf, promisesv1cajun.RoomPid.Audit}
}

// declareVersions gives all workflows the option version. Their proto file lacks it, because other packages test them with the default.
func declareVersions() {
	for _, method := range workflows() {
		m, _ := dispatch.MethodOfExpression(method)
		m.Options.Version = newestVersion
	}
}

// Versions gives each machine its own version for each method, which may be 0. Operators move workflows.
func (catalog) Versions() feature {
	return feature{35, nil, func(w *history, r *rand.Rand) {
		w.versions = make([][]int, w.nodes)
		for machine := range w.versions {
			for range workflows() {
				w.versions[machine] = append(w.versions[machine], r.IntN(newestVersion+1))
			}
		}
		w.addOperation(1, moveWorkflows)
	}}
}

// startVersions returns the option with the versions of the workflows that begin on a machine.
func (w *history) startVersions(machine int) cajun.Option {
	var options []cajun.Option
	for i, method := range workflows() {
		version := 0
		if w.versions != nil {
			version = w.versions[machine][i]
		}
		options = append(options, cajun.WithProcessVersion(method, version))
	}
	return cajun.Options(options...)
}

// moveWorkflows moves the workflows of a method whose actors have come to a machine with another version.
func moveWorkflows(ctx context.Context, c *client) {
	method := faults.Pick(c.Rand, "Flow", "Job", "Saga", "Tree", "Twig", "Leaf")
	reply, err := extend.Engine(c.node()).Versions().MoveProcesses(ctx, &adminv1.MoveProcessesRequest{Kind: promisesv1cajun.CellKind, Method: method})
	c.w.locked(func() {
		c.w.note("move of "+method+":", []any{reply, err})
		c.w.numbers["moved workflows"] += int(reply.GetMoved())
	})
}
