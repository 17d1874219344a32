package journal

import (
	"iter"
	"maps"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// This file keeps the result of the latest process of each method with the option once. It is stored as a step with the name of the method,
// under a number that no process has. So it is loaded, undone and deleted like any step, and can refer to a large value.

// ResultsNumber is the number under which results are stored.
const ResultsNumber = 0

// PutResult replaces the result of a method. The row has the fields Step and Result.
func PutResult(method string, row *statev1.StoredTask) Change {
	return PutStep(ResultsNumber, method, row)
}

// RemoveResult removes the result of a method.
func RemoveResult(method string) Change { return RemoveStep(ResultsNumber, method) }

// Results returns the rows of the results by their methods, in no particular order.
func (p *processes) Results() iter.Seq2[string, *statev1.StoredTask] {
	return maps.All(p.steps[ResultsNumber])
}

// keepsResults reports whether a result has to last like a state.
func (p *processes) keepsResults() bool {
	for _, row := range p.steps[ResultsNumber] {
		if row.GetResult().GetKeepsActor() {
			return true
		}
	}
	return false
}

// StopsProcess reports whether the change stores a process whose code differs from its log.
func (c Change) StopsProcess() bool { return c.row.GetRetry().GetDiffers() }

// GivesUp reports whether the change stores a dead letter that is not retried.
func (c Change) GivesUp() bool { return c.row != nil && c.name[:2] == deadRow && !isRetried(c.row) }

// StoresProcess reports whether the change puts the row of a process.
func (c Change) StoresProcess() bool {
	return c.row != nil && c.name[:2] == processRow && !c.PostsNotices()
}

// Accepted returns the accepted message that the change stores, or nil.
func (c Change) Accepted() *statev1.StoredTask {
	if !c.Accepts() {
		return nil
	}
	return c.row
}
