package actor

import (
	"context"
	"maps"
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/feature"
	"github.com/cajun-go/cajun/runtime/feature/archive"
	"github.com/cajun-go/cajun/runtime/feature/history"
	"github.com/cajun-go/cajun/runtime/feature/keys"
	"github.com/cajun-go/cajun/runtime/feature/notices"
	"github.com/cajun-go/cajun/runtime/feature/queue"
	"github.com/cajun-go/cajun/runtime/feature/rows"
	"github.com/cajun-go/cajun/runtime/feature/timers"
	"github.com/cajun-go/cajun/runtime/feature/waitgraph"
	"github.com/cajun-go/cajun/runtime/task/storedtask"
)

// This file lists the features, and shows them an actor. Package feature describes what they may do. Queues and broadcasts also take part
// in turns: task_queue.go and task_broadcast.go connect those.

// featureSet has the features of a kind.
type featureSet struct {
	// jobs run in this order.
	jobs     []feature.Job
	requests feature.Requests
	recorder history.Recorder
	queues   queue.Kind
}

// addFeatures gives a kind its features. state is nil if it has none.
func (k *Hosted) addFeatures(state protoreflect.MessageType) {
	k.recorder = history.NewRecorder(state, k.collections)
	queuesOf := func(a feature.Actor) *queue.Queues { return (*durable)(a.(*locked)).queues() }
	k.jobs = []feature.Job{
		queue.Unpack(),
		rows.RemoveValues(),
		rows.Upkeep(k.collections),
		keys.Sweep(),
		archive.AddProcesses(),
		archive.ForgetProcesses(),
		notices.Send(func(a feature.Actor) notices.Replied { return a.(*locked).activation.replied }),
		queue.Refill(queuesOf),
		k.queues.Upkeep(),
		timers.ReadRest(),
	}
	k.requests = make(feature.Requests)
	for _, some := range []feature.Requests{timers.Requests(), archive.Requests(k.recorder.IsOn()), queue.Requests(queuesOf),
		notices.Requests(archive.FetchForAnswer, putForFeature), k.recorder.Requests(), waitgraph.Requests()} {
		maps.Copy(k.requests, some)
	}
}

// isForOperators reports whether a task is a request of operators. All kinds have the same ones.
func (k *Hosted) isForOperators(task link.TaskKind) bool {
	_, isRequest := k.requests[task]
	return isRequest || task == link.TaskDelete || task == link.TaskImport || task == link.TaskListDead
}

// record lets the history complete a write. That is done at most once, however often it is called.
func (d *durable) record(w *journal.Write) {
	if r := &d.activation.shard.kind.recorder; r.MayRecord(w) {
		d.participant.Lock()
		defer d.participant.Unlock()
		r.Record((*locked)(d), w, d.base)
	}
}

// locked is a durable whose participant is locked. It implements feature.Actor.
type locked durable

func (l *locked) Journal() *journal.Actor { return l.journal }
func (l *locked) Tasks() storedtask.Rules { return (*durable)(l).tasks() }
func (l *locked) Now() int64              { return l.activation.shard.node.Clock.Now() }

func (l *locked) NowAndCorrected() (int64, time.Duration) {
	return l.activation.shard.node.Clock.NowAndCorrected()
}

func (l *locked) IsStored() bool {
	l.participant.AssertLocked()

	return !l.participant.IsUnstored() && l.participant.Err() == nil
}

func (l *locked) Rows() *collection.Turn {
	a := l.activation
	rows := l.journal.BeginRows(func() { a.shard.node.workers.Yield(a) })
	rows.IsKept = l.journal.KeepsRows(l.participant)
	return rows
}

func (l *locked) Unlocked(f func()) {
	l.participant.AssertLocked()

	l.participant.Unlock()
	defer l.participant.Lock()
	f()
}

func (l *locked) Read(f func(context.Context) error) (err error) {
	a := l.activation
	l.Unlocked(func() {
		a.shard.node.workers.Yield(a)
		err = f(a.shard.ctx)
		a.shard.noteFence(err)
	})
	return err
}

func (l *locked) Submit(w journal.Write) (fail *rpc.Failure) {
	l.Unlocked(func() { fail = (*durable)(l).submit(w) })
	return fail
}

func (l *locked) Settle() (fail *rpc.Failure) {
	l.Unlocked(func() {
		if err := (*durable)(l).settle(); err != nil {
			fail = undoneBy(err)
		}
	})
	return fail
}

func (l *locked) WakeWhenStored(f func(error)) {
	l.participant.AssertLocked()

	(*durable)(l).afterCommit(func(err error) {
		f(err)
		l.activation.wakeBackground()
	})
}
