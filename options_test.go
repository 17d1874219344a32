package cajun

import (
	"testing"

	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/dispatch"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/runtime/task/attempt"
	"github.com/cajun-go/cajun/runtime/task/process"
	"github.com/cajun-go/cajun/runtime/task/storedtask"
)

// TestConstantsMatchEngine checks the values and types of the constants. This package repeats them as literals, so that go doc
// shows them.
func TestConstantsMatchEngine(t *testing.T) {
	for name, c := range map[string]struct{ public, engine any }{
		"DefaultCallTimeout":     {DefaultCallTimeout, engine.DefaultCallTimeout},
		"DefaultCluster":         {DefaultCluster, engine.DefaultCluster},
		"DefaultIdleTimeout":     {DefaultIdleTimeout, rpc.DefaultIdleTimeout},
		"DefaultMailboxCapacity": {DefaultMailboxCapacity, rpc.DefaultMailboxCapacity},
		"DefaultShards":          {DefaultShards, rpc.DefaultShards},
		"IdempotencyKeyHeader":   {IdempotencyKeyHeader, dispatch.IdempotencyKeyHeader},
		"MaxDelay":               {MaxDelay, dispatch.MaxDelay},
		"MaxHeader":              {MaxHeader, dispatch.MaxHeader},
		"MaxHops":                {MaxHops, storedtask.MaxHops},
		"MaxInbox":               {MaxInbox, storedtask.MaxInbox},
		"MaxKey":                 {MaxKey, rpc.MaxKey},
		"MaxOutbox":              {MaxOutbox, storedtask.MaxOutbox},
		"MaxPending":             {MaxPending, storedtask.MaxPending},
		"MaxProcesses":           {MaxProcesses, storedtask.MaxProcesses},
		"MaxSends":               {MaxSends, storedtask.MaxSends},
		"MaxStepName":            {MaxStepName, process.MaxName},
		"MaxStepResult":          {MaxStepResult, process.MaxValue},
		"MaxSteps":               {MaxSteps, process.MaxStored},
		"MaxTimerName":           {MaxTimerName, dispatch.MaxTimerName},
		"MaxTimers":              {MaxTimers, storedtask.MaxTimers},
		"MinEvery":               {MinEvery, dispatch.MinEvery},
		"ReplayedHeader":         {ReplayedHeader, dispatch.ReplayedHeader},
		"RetryPeriod":            {RetryPeriod, attempt.RetryPeriod},
	} {
		if c.public != c.engine {
			t.Errorf("%s is the %[2]T %[2]v, but the engine uses the %[3]T %[3]v", name, c.public, c.engine)
		}
	}
}
