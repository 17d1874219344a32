package actor

import (
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/internal/goroutines"
	"github.com/cajun-go/cajun/internal/seldom"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/runtime/call/telemetry"
)

// This file finds code of the program that blocks an actor after its deadline. It reports that code, and later abandons it (code.go).

const (
	// warnAfter is how long code may run after its deadline before it is counted and reported.
	warnAfter = 5 * time.Second
	// abandonAfter is how long code may run after its deadline.
	abandonAfter = 5 * time.Minute
	// maxAbandoned bounds the abandoned goroutines of a node that have not ended. Only operators can abandon more.
	maxAbandoned = 10_000

	// scanPause is the time between two scans. With many actors, it is scanShare times the duration of a scan, up to maxScanPause.
	scanPause, maxScanPause = 5 * time.Second, 30 * time.Second
	scanShare               = 200

	// maxWarnings bounds the warnings of one scan.
	maxWarnings = 10

	// A stack dump stops all goroutines, for a time that grows with their number. So does the pause after it.
	minDumpPause, dumpPausePerGoroutine = 10 * time.Second, 5 * time.Millisecond
)

// watchdog is what a node knows about code that is late.
type watchdog struct {
	// abandoned counts the abandoned goroutines that have not ended.
	abandoned atomic.Int64
	untold    untoldFailures
	// dropped has as keys the shards that the node no longer serves, as long as their actors run.
	dropped sync.Map

	// Only System.watchCode uses the other fields. late has the code that was late at the latest scan, with true after its warning.
	late     map[*guard]bool
	warned   seldom.Warnings[codeName]
	nextDump time.Time
}

// codeName identifies code of the program in a node.
type codeName struct{ kind, name string }

// watchCode scans the running actors until the node stops, so that no turn needs a timer. Each scan also warns of failing work.
func (sys *System) watchCode() {
	warned := &seldom.Warnings[codeName]{Pause: failingPause}
	for pause := scanPause; sleep.For(sys.Context, pause); {
		now := time.Now()
		overdue := sys.overdueCode(now)
		sys.warnOfFailing(warned, now)
		pause = min(max(scanPause, scanShare*time.Since(now)), maxScanPause)

		sys.watchdog.report(overdue, now)
		for _, code := range overdue {
			sys.watchdog.abandonIfDue(code, now)
		}
		sys.watchdog.scanDropped(now)
	}
}

// scanDropped abandons the code that shards have left behind. It no longer blocks its own actor, but its transaction still locks others.
func (w *watchdog) scanDropped(now time.Time) {
	for key := range w.dropped.Range {
		s := key.(*Shard)
		if s.busy.Load() == 0 {
			w.dropped.Delete(s)
			continue
		}

		for _, a := range s.all() {
			code, isRunning := a.runningCode()
			if isRunning {
				w.abandonIfDue(code, now)
			}
		}
	}
}

// overdueCode returns the code that runs after its deadline.
func (sys *System) overdueCode(now time.Time) (overdue []runningCode) {
	for s := range sys.shards {
		if s.busy.Load() == 0 {
			continue
		}
		for _, a := range s.all() {
			code, isRunning := a.runningCode()
			if isRunning && !now.Before(code.deadline) {
				overdue = append(overdue, code)
			}
		}
	}
	return overdue
}

// abandonIfDue abandons overdue code at its limit, or if an operator has asked for that.
func (w *watchdog) abandonIfDue(code runningCode, now time.Time) {
	a := code.activation
	rare := a.rare.Load()
	switch {
	case rare != nil && rare.passivated.Load() == code.guard:
		code.abandon(guardAbandonedByOperator)
	case now.Before(code.limit):
	case w.abandoned.Load() < maxAbandoned:
		code.abandon(guardAbandoned)
	default:
		a.warnOfLoss("code that ignores its context keeps blocking its actor, because the node has too many abandoned goroutines: "+
			"restart the node, and "+stuckAdvice, "code", code.name, "abandoned", w.abandoned.Load())
	}
}

// abandonForOperator abandons the code that blocks the actor, if nobody waits for it, and returns its name. Other code may finish until
// its deadline.
func (a *activation) abandonForOperator() (abandoned string) {
	code, isRunning := a.runningCode()
	if !isRunning {
		return ""
	}
	if !code.isUnwanted(time.Now()) {
		a.rareFields().passivated.Store(code.guard)
		return ""
	}

	hasAbandoned := code.abandon(guardAbandonedByOperator)
	if !hasAbandoned {
		return ""
	}
	return code.name
}

// overdueName returns the name of the code that blocks the actor after its deadline, or "".
func (a *activation) overdueName() string {
	code, isRunning := a.runningCode()
	if !isRunning || time.Now().Before(code.deadline) {
		return ""
	}
	return code.name
}

// report counts the code that has become late since the previous scan, and warns of it as far as the limits allow. The other
// warnings follow in later scans.
func (w *watchdog) report(overdue []runningCode, now time.Time) {
	late := make(map[*guard]bool)
	unreported := make(map[codeName][]runningCode)
	for _, code := range overdue {
		if now.Sub(code.deadline) < warnAfter {
			continue
		}
		isReported, isCounted := w.late[code.guard]
		if !isCounted {
			code.activation.shard.kind.metrics.Count(telemetry.Stuck)
		}
		late[code.guard] = isReported

		name := codeName{code.activation.self.Kind(), code.name}
		isRecent := w.warned.IsRecent(name)
		hasRoom := len(unreported) < maxWarnings || unreported[name] != nil
		if !isReported && !isRecent && hasRoom {
			unreported[name] = append(unreported[name], code)
		}
	}
	w.late = late

	if len(unreported) > 0 && !now.Before(w.nextDump) {
		w.warn(unreported, now)
	}
}

// warn logs one warning for each name, with the stack of one of its runs.
func (w *watchdog) warn(unreported map[codeName][]runningCode, now time.Time) {
	dump := goroutines.Dump()
	if dump != nil {
		w.nextDump = now.Add(max(minDumpPause, time.Duration(runtime.NumGoroutine())*dumpPausePerGoroutine))
	}

	for name, runs := range unreported {
		w.warned.Allow(name) // begins its pause
		for _, code := range runs {
			w.late[code.guard] = true
		}

		code := runs[0]
		fields := code.activation.logFields
		if code.call != nil {
			fields = code.call.logFields
		}
		code.activation.logger().Warn("code still runs after its deadline, and blocks its actor until it returns or is abandoned: "+stuckAdvice,
			fields("code", code.name, "late", now.Sub(code.deadline).Round(time.Second), "abandoned_in",
				max(0, code.limit.Sub(now)).Round(time.Second), "actors", len(runs), "stack", goroutines.StackOf(code.guard, dump))...)
	}
}
