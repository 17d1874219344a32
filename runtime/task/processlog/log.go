// Package processlog reads the logs of processes without a node: from a state store, and from the files of tests.
package processlog

import (
	"context"
	"maps"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/script"
)

// Log is a process with its steps.
type Log struct {
	// Kind is a name of the kind. The row has the method and the version.
	Kind, Key string
	// Number is that of the process at its actor. It is 0 in a file.
	Number uint64
	Row    *statev1.StoredTask
	Steps  map[string]*statev1.Step
	// HasEnded is true if the code has returned. The steps then have all results.
	HasEnded bool
	// ReadValue reads a large request or result. It is nil if there is none.
	ReadValue func(context.Context, collection.Value) ([]byte, error)
}

// Version returns the version of the process.
func (l Log) Version() uint32 { return journal.VersionOf(l.Row) }

// NeedsIsNew reports whether IsNew is false somewhere in the process, or can still become so in its conversion.
func (l Log) NeedsIsNew() bool { return !journal.HasLog(l.Row) || script.HasOldSide(l.Steps) }

// Whole returns a copy that has its large values in place of their references.
func (l Log) Whole(ctx context.Context) (_ Log, err error) {
	read := func(stored []byte) ([]byte, error) {
		if v, isApart := collection.ValueIn(stored); isApart {
			return l.ReadValue(ctx, v)
		}
		return stored, nil
	}

	whole := l
	whole.ReadValue = nil
	whole.Row = proto.CloneOf(l.Row)
	whole.Row.Message.Payload, err = read(l.Row.GetMessage().GetPayload())
	if err != nil {
		return Log{}, err
	}
	whole.Steps = maps.Clone(l.Steps)
	for name, s := range l.Steps {
		whole.Steps[name] = proto.CloneOf(s)
		whole.Steps[name].Value, err = read(s.GetValue())
		if err != nil {
			return Log{}, err
		}
	}
	return whole, nil
}
