package actor

import (
	"context"
	"slices"
	"sync"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/stall"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/agenda"
	"github.com/cajun-go/cajun/runtime/task/attempt"
	"github.com/cajun-go/cajun/runtime/task/outbox"
	"github.com/cajun-go/cajun/runtime/task/process"
	"github.com/cajun-go/cajun/state"
)

// This file begins and ends the ownership of a shard.

func (n *node) clusterVersion() protocol.Version { return n.View.Snapshot().ClusterVersion() }

func newShard(n *node, k *Hosted, id state.Shard, epoch uint64, afterCrash bool) *Shard {
	s := &Shard{node: n, kind: k, id: id, epoch: epoch, ownership: n.members.ownerships.Add(1),
		idle: sleep.NewBell(), actors: make(map[string]*activation)}
	s.ctx, s.cancel = context.WithCancelCause(n.Context)
	s.ends = newShardEnds(s.ctx)
	s.messages.budget = &n.room.Messages
	s.stored = journal.Shard{Journal: n.journal, ID: id, Fence: s.fence(), Index: k.index, TTL: k.ttl, KeepsPast: k.processes.KeepsPast,
		LatestWake: k.latestWake, ClusterVersion: n.clusterVersion}
	takeover := attempt.Takeover{Epoch: epoch, AfterCrash: afterCrash, Began: n.Clock.Now()}
	s.outbox = outbox.New(outbox.Config{Shard: s, ID: id, Context: s.ctx, Takeover: takeover, Quarantine: &n.suspects,
		Clock: n.Clock, Workers: n.outboxes, CountBytes: s.messages.add,
		Metrics: k.metrics, LogsKeys: n.LogsKeys, Logger: n.Logger, DeadLetter: func(key string, m *statev1.Message, reason string) {
			s.notify(NoticeDeadLetter, key, "a message to "+m.GetKind()+"."+m.GetMethod()+" failed again and again", reason)
		}})
	s.agenda = agenda.New(n.Clock, s, s.kind.spec.Home != "")
	s.backlog.Retries = s.noteRetry
	s.processes = newProcesses(s)
	s.processes.Barrier = n.barrierOf(k, id)
	if k.spec.Home != "" {
		s.traffic = new(traffic)
	}
	return s
}

// barrierOf returns the barrier for the steps of a shard. All shards of a home have the same one.
func (n *node) barrierOf(k *Hosted, id state.Shard) *process.Barrier {
	if k.spec.Home != "" {
		id.Kind = "/" + k.spec.Home // no kind has a slash in its name
	}
	b, _ := n.barriers.LoadOrStore(id, new(process.Barrier))
	return b.(*process.Barrier)
}

// takeOver continues the work of earlier owners, and then starts the outbox. Failing work is reported before its next attempt.
func (s *Shard) takeOver() {
	hasTrouble := false
	if !s.node.agendas.IsEmpty(s.ctx, s.id) {
		hasTrouble = s.resumeAgenda()
	}
	if s.ctx.Err() == nil {
		s.outbox.Start()
		s.requestRounds()
	}
	if hasTrouble {
		s.node.Tasks.Go(func() {
			_ = s.recallFailing(s.ctx) // after an error, each actor reports its work at the next attempt
		})
	}
}

// resumeAgenda puts the stored timers into the shard's agenda, and loads every actor with messages. It returns early only if the
// ownership has ended. hasTrouble is true if actors that it has not loaded may have failing tasks.
func (s *Shard) resumeAgenda() (hasTrouble bool) {
	var loading sync.WaitGroup
	attempts := 0
	task := stall.Task{Work: stall.Timers, Subject: s.kind.Spec().Name, Part: s}
	defer s.node.Stalled.Note(task, nil)

	for e, err := range s.storedAgenda {
		if err != nil || attempts > 0 {
			s.node.Stalled.Note(task, err)
		}
		if s.isDueForUpkeep(e.Agenda) {
			s.hasOverdue.Store(true)
		}
		switch {
		case s.ctx.Err() != nil:
			return false // the ownership has ended, so an error is expected
		case err != nil:
			s.node.Logger.Warn("the agenda of a shard cannot be read; trying again",
				"kind", s.id.Kind, "shard", s.id.Number, "epoch", s.epoch, "error", err)
			attempts++
			if !recoveryBackoff.Wait(s.ctx, attempts) {
				return false
			}
		case e.Agenda.Due == journal.AtOnce || e.Agenda.Dead > 0:
			if !s.node.loads.Take(s.ctx) {
				return false
			}
			loading.Add(1)
			s.WakeInSlot(e.Key, loading.Done)
		case e.Agenda.Due != 0 && !journal.IsUpkeep(e.Agenda):
			s.agenda.Advance(e.Key, e.Agenda.Due*1e6)
			hasTrouble = hasTrouble || waitsWithTrouble(e.Agenda)
		}
	}
	loading.Wait()
	return hasTrouble
}

// drain prepares the shard for its next owner. It refuses new calls, buffers one-way calls, waits for running turns and
// passivates every actor. If ctx ends first, drain cancels the contexts of running handlers.
// Handlers that ignore their contexts are left behind, and the fence rejects their commits.
func (s *Shard) drain(ctx context.Context) {
	s.beginUnplanned() // no process starts here any more
	s.backlog.Close()  // first, because the waits below may use up the time
	s.processes.Drain(ctx)

	s.mu.Lock()
	if s.phase.Load() == shardServing {
		s.phase.Store(shardDraining)
	}
	s.mu.Unlock()
	for _, a := range s.all() {
		a.rejectQueued(s.notOwner())
		a.endStreams(rpc.ErrMoved)
	}

	time.AfterFunc(admitTime, s.stopTransactions)
	if s.finishTurns(ctx) {
		for _, a := range s.all() {
			a.requestPassivation()
		}
		s.waitForTurns(ctx)
	}

	s.awaitWriteBehind(ctx)
	s.warnOfRunningCode("it has not returned in the time that a drain or a move gives it: " +
		"shorten it, or give a node that stops a longer grace period")
	s.drop(rpc.ErrMoved, endMoved)
}

// warnOfRunningCode logs the code of the program that drop is about to cancel.
func (s *Shard) warnOfRunningCode(why string) {
	if s.busy.Load() == 0 || s.phase.Load() == shardGone {
		return
	}

	for _, a := range s.all() {
		code, isRunning := a.runningCode()
		if isRunning {
			a.warnOfLoss("running code was cancelled, because "+why, "code", code.name)
		}
	}
}

// drainMayAwaitImport reports whether the shard drains, and waits for code of the program. That code may wait for an actor that an import
// has closed, so the import has to go on. It stops when the code has returned, because the shard would never be idle under its load.
func (s *Shard) drainMayAwaitImport() bool {
	runsCode := func(a *activation) bool {
		_, isRunning := a.runningCode()
		return isRunning
	}
	return s.phase.Load() == shardDraining && slices.ContainsFunc(s.all(), runsCode)
}

// admitTime is how long a draining shard takes the calls of all transactions at least.
const admitTime = 250 * time.Millisecond

// stopTransactions ends the time in which a draining shard takes the calls of further transactions, once its own turns are over.
// It has to take them before, because its turns may wait for these transactions. But it would never be idle under their load.
func (s *Shard) stopTransactions() {
	runsOwnTurn := func(a *activation) bool {
		a.mu.Lock()
		defer a.mu.Unlock()
		return a.current != nil && !a.current.mayPassDrain()
	}
	if s.ctx.Err() == nil && slices.ContainsFunc(s.all(), runsOwnTurn) {
		time.AfterFunc(admitTime, s.stopTransactions)
		return
	}
	s.refusesTransactions.Store(true)
}

// drop ends the ownership at once. It refuses queued calls and cancels the contexts of running
// turns with cause. No more replies are sent. why is the end of the instances that are left.
func (s *Shard) drop(cause error, why instanceEnd) {
	s.mu.Lock()
	s.phase.Store(shardGone)
	s.mu.Unlock()
	s.ends.leave(why, cause)
	s.cancel(cause)
	s.backlog.Close() // the store takes these turns unless the next owner is faster
	s.agenda.Stop()
	s.messages.end()

	s.endSuspendedStamps()
	all := s.all()
	for _, a := range all {
		a.endStamp()
		a.cancelTurn(cause)
		a.endLostLock()
	}
	for _, a := range all {
		a.rejectQueued(s.notOwner())
	}

	if s.busy.Load() > 0 {
		s.node.watchdog.dropped.Store(s, nil)
	}
}

// lateTime is how long a shard that moves waits for handlers whose deadlines have passed, and for all other work.
const lateTime = 5 * time.Second

// waitForTurns returns true when no activation is running. It returns false if ctx ends first, or if a handler does not
// return within lateTime after its deadline while no one-way call begins.
func (s *Shard) waitForTurns(ctx context.Context) bool {
	for end := time.Now(); ; {
		limited, cancel := context.WithDeadline(ctx, end.Add(lateTime))
		idle := s.waitIdle(limited)
		cancel()
		latest := s.latestDeadline()
		if idle || ctx.Err() != nil || !latest.After(end) {
			return idle
		}
		end = latest
	}
}

// latestDeadline returns the latest deadline of the running turns, or zero. It is not before the begin of the latest one-way call.
func (s *Shard) latestDeadline() (latest time.Time) {
	if began := s.oneWayBegan.Load(); began != nil {
		latest = *began
	}

	for _, a := range s.all() {
		code, isRunning := a.runningCode()
		if isRunning && code.call != nil && code.call.isOneWay() {
			latest = later(latest, code.deadline) // that of the call may have passed in the mailbox
		}

		a.mu.Lock()
		if c := a.current; c != nil && c.deadline.Std().After(latest) {
			latest = c.deadline.Std()
		}
		a.mu.Unlock()
	}
	return latest
}
