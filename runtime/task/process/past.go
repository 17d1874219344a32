package process

import (
	"cmp"
	"slices"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// maxPastSteps is the maximum number of steps in the record of an ended process.
const maxPastSteps = 50

// pastRow returns what remains of a process with these steps after its end: names and times, and with a log also some values. method
// may be nil.
func pastRow(method *Method, row *statev1.StoredTask, steps map[string]*statev1.Step, ended int64) *statev1.StoredTask {
	past := &statev1.PastProcess{EndedNanos: ended}
	for name, stored := range steps {
		s := proto.CloneOf(stored)
		s.Name = name
		s.Value = nil
		s.Retry = nil
		s.ResultMessages, s.ResultNumbers = nil, nil
		s.DistinctErrors, s.FoundCauses = nil, nil
		if s.Failure != nil {
			s.Failure = &statev1.Failure{Code: s.GetFailure().GetCode()}
		}
		past.Steps = append(past.Steps, s)
	}
	slices.SortFunc(past.Steps, func(x, y *statev1.Step) int {
		return cmp.Or(cmp.Compare(x.GetBeganNanos(), y.GetBeganNanos()), cmp.Compare(x.GetName(), y.GetName()))
	})
	if more := len(past.Steps) - maxPastSteps; more > 0 {
		past.Omitted = uint32(more)
		past.Steps = past.Steps[more:]
	}

	m := row.GetMessage()
	if journal.HasLog(row) {
		past.Values = newPastValues(method, row, past.GetSteps(), steps)
	}
	return &statev1.StoredTask{Message: &statev1.Message{Method: m.GetMethod(), Continuations: m.GetContinuations(), Version: m.GetVersion()},
		StartedNanos: row.GetStartedNanos(), Past: past}
}
