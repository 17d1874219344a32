package cajun_test

import (
	"testing"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/dispatch"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/runtime/task/attempt"
	"github.com/cajun-go/cajun/runtime/task/process"
	"github.com/cajun-go/cajun/runtime/task/storedtask"
)

// TestConstantsMatchEngine checks the values and types of the constants. Package cajun repeats them as literals, so that go doc
// shows them.
func TestConstantsMatchEngine(t *testing.T) {
	for name, c := range map[string]struct{ public, engine any }{
		"DefaultCallTimeout":     {cajun.DefaultCallTimeout, engine.DefaultCallTimeout},
		"DefaultCluster":         {cajun.DefaultCluster, engine.DefaultCluster},
		"DefaultIdleTimeout":     {cajun.DefaultIdleTimeout, rpc.DefaultIdleTimeout},
		"DefaultMailboxCapacity": {cajun.DefaultMailboxCapacity, rpc.DefaultMailboxCapacity},
		"DefaultShards":          {cajun.DefaultShards, rpc.DefaultShards},
		"IdempotencyKeyHeader":   {cajun.IdempotencyKeyHeader, dispatch.IdempotencyKeyHeader},
		"MaxDelay":               {cajun.MaxDelay, dispatch.MaxDelay},
		"MaxHeader":              {cajun.MaxHeader, dispatch.MaxHeader},
		"MaxHops":                {cajun.MaxHops, storedtask.MaxHops},
		"MaxInbox":               {cajun.MaxInbox, storedtask.MaxInbox},
		"MaxKey":                 {cajun.MaxKey, rpc.MaxKey},
		"MaxOutbox":              {cajun.MaxOutbox, storedtask.MaxOutbox},
		"MaxPending":             {cajun.MaxPending, storedtask.MaxPending},
		"MaxProcesses":           {cajun.MaxProcesses, storedtask.MaxProcesses},
		"MaxSends":               {cajun.MaxSends, storedtask.MaxSends},
		"MaxStepName":            {cajun.MaxStepName, process.MaxName},
		"MaxStepResult":          {cajun.MaxStepResult, process.MaxValue},
		"MaxSteps":               {cajun.MaxSteps, process.MaxStored},
		"MaxTimerName":           {cajun.MaxTimerName, dispatch.MaxTimerName},
		"MaxTimers":              {cajun.MaxTimers, storedtask.MaxTimers},
		"MinEvery":               {cajun.MinEvery, dispatch.MinEvery},
		"ReplayedHeader":         {cajun.ReplayedHeader, dispatch.ReplayedHeader},
		"RetryPeriod":            {cajun.RetryPeriod, attempt.RetryPeriod},
	} {
		if c.public != c.engine {
			t.Errorf("%s is the %[2]T %[2]v, but the engine uses the %[3]T %[3]v", name, c.public, c.engine)
		}
	}
}
