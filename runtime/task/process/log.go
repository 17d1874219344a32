package process

import (
	"context"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/collection"
)

// This file gives the steps of a process to those who replay them outside of a run.

// Log is a process with its steps. Its rows must not be modified.
type Log struct {
	Method *Method
	Key    string
	Row    *statev1.StoredTask
	Steps  map[string]*statev1.Step
	// ReadValue reads a large request or result. It may be nil if there is none.
	ReadValue func(context.Context, collection.Value) ([]byte, error)
}

// Observer lets a test record the processes of a node.
type Observer interface {
	// Ended is called in the turn that ends or continues a process whose code has returned. The turn may be repeated. The map of the steps
	// is valid only during the call.
	Ended(Log)
}

// LogOf returns the log of a process in this shard.
func (s *Processes) LogOf(key string, row *statev1.StoredTask, steps map[string]*statev1.Step) Log {
	read := func(ctx context.Context, v collection.Value) ([]byte, error) { return s.ReadValue(ctx, key, v) }
	return Log{Method: s.Method(row.GetMessage().GetMethod()), Key: key, Row: row, Steps: steps, ReadValue: read}
}
