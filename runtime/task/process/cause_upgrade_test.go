package process

import (
	"context"
	"errors"
	"io"
	"testing"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

func TestCausesThatAnOldNodeHasPassed(t *testing.T) {
	failed := &statev1.Step{BeganNanos: 10, EndedNanos: 20, Failure: new(Processes).stepFailure(io.EOF)}
	for name, tt := range map[string]struct {
		other *statev1.Step
		want  bool
	}{
		"an old node has gone on":    {&statev1.Step{BeganNanos: 21}, false},
		"a new node has gone on":     {&statev1.Step{BeganNanos: 21, KnowsCauses: true}, true},
		"another step began earlier": {&statev1.Step{BeganNanos: 19, EndedNanos: 30}, true},
	} {
		row := &statev1.StoredTask{Message: new(statev1.Message)}
		p := &Process{Processes: New(Config{Context: context.Background(), Method: func(string) *Method { return nil }})}
		r := p.newRun(row, map[string]*statev1.Step{"a": failed, "b": tt.other})
		if errors.Is(r.ErrorOf(nil, "a", failed), io.EOF) != tt.want {
			t.Errorf("%s: errors.Is is %t", name, !tt.want)
		}
	}
}
