package process

import (
	"context"
	"log/slog"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/attempt"
)

// This file decides with which version a node runs a process, and stops one whose code differs from its log.

// MethodName identifies a method among the options of a node.
type MethodName struct{ Kind, Method string }

// NameOf returns the name of a method.
func NameOf(m *rpc.Method) MethodName { return MethodName{Kind: m.Kind.Name, Method: m.Name} }

// OlderVersion lets a node start the processes of a method with another version than its newest one.
type OlderVersion struct {
	Start uint32
	// LacksNewer makes the node lack the versions above Start, as an earlier program would. It is for simulations.
	LacksNewer bool
}

// StartVersion returns the version of the processes that begin on this node.
func (m *Method) StartVersion() uint32 {
	if m.Older != nil {
		return m.Older.Start
	}
	return m.Spec.Options.Version
}

// NewestVersion returns the highest version that this node has.
func (m *Method) NewestVersion() uint32 {
	if m.Older != nil && m.Older.LacksNewer {
		return m.Older.Start
	}
	return m.Spec.Options.Version
}

// VersionFor returns the version with which this node runs a process, and false if it lacks that. A process without steps has had no effect,
// so it takes the version of the node. That is not known of one without a log.
func (m *Method) VersionFor(row *statev1.StoredTask, hasSteps bool) (version uint32, ok bool) {
	if journal.HasLog(row) && !hasSteps {
		return m.StartVersion(), true
	}
	version = journal.VersionOf(row)
	return version, m.Spec.Options.OldestVersion <= version && version <= m.NewestVersion()
}

// HasCode reports whether this node has the method of a process, and its version.
func (s *Processes) HasCode(number uint64, row *statev1.StoredTask, j *journal.Actor) bool {
	m := s.Method(row.GetMessage().GetMethod())
	if m == nil {
		return false
	}
	if _, ok := m.VersionFor(row, true); ok {
		return true
	}
	for range j.Steps(number) {
		return false
	}
	_, ok := m.VersionFor(row, false)
	return ok
}

// Stamp modifies the row of a process that has not begun, so that it has the version with which this node starts its method.
func (m *Method) Stamp(row *statev1.StoredTask) {
	row.Message.Version = journal.StoredVersion(m.StartVersion())
}

// stop is the end of a run whose code differs from its log.
type stop struct{ error }

// StopAt returns the end of a run whose code differs from its log. The process only waits, and is compared again after LookAgain.
func StopAt(difference error) error { return stop{difference} }

func (s stop) Unwrap() error { return s.error }

// Differs reports whether a process has stopped, because its code differs from its log. The reason of its retry describes that.
func Differs(row *statev1.StoredTask) bool { return row.GetRetry().GetDiffers() }

// stopChanges returns the changes after a run that has ended with a stop. They count no failure. The run has not crashed either.
func (r *Run) stopChanges(row *statev1.StoredTask, s stop) []journal.Change {
	t := attempt.Unmarked(row.GetRetry())
	t.Differs = true
	t.Reason = attempt.Shortened(s.Error())
	t.RetryNanos = r.Process.Clock.Now() + int64(LookAgain)
	t.Outlasted = 0
	if journal.HasLog(row) { // the next conversion has to know of a crash
		t.Crashes = 0
	}

	next := proto.CloneOf(row)
	next.Retry = t
	next.WaitsNanos = 0
	return []journal.Change{journal.PutProcess(r.Process.Number, next)}
}

// newDetachedRun returns a run without a node, in which the code can only get stored results. It ends with ctx. The caller sets its driver.
func newDetachedRun(ctx context.Context, m *Method, key string, row *statev1.StoredTask, steps map[string]*statev1.Step,
	read func(context.Context, collection.Value) ([]byte, error),
) *Run {
	config := Config{Shard: readOnly{read: read}, Context: ctx, Clock: stoppedClock{}, Logger: slog.New(slog.DiscardHandler)}
	p := &Process{Processes: &Processes{Config: config}, Key: key}
	return p.newRunOf(m, row, steps)
}

// readOnly is the Shard of a detached run, which uses no other method.
type readOnly struct {
	Shard
	read func(context.Context, collection.Value) ([]byte, error)
}

func (s readOnly) ReadValue(ctx context.Context, _ string, v collection.Value) ([]byte, error) {
	return s.read(ctx, v)
}

// stoppedClock is the clock of a detached run. Its times are only in rows that nobody stores.
type stoppedClock struct{}

func (stoppedClock) Now() int64                   { return 0 }
func (stoppedClock) Latest() int64                { return 0 }
func (stoppedClock) Until(at int64) time.Duration { return time.Duration(at) }
func (stoppedClock) Elapsed() int64               { return 0 }
func (stoppedClock) Since(int64) time.Duration    { return 0 }
