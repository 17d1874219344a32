package storedtask

import (
	"slices"
	"sync"

	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/attempt"
	"github.com/cajun-go/cajun/runtime/task/outbox"
)

// maxFailing is how many actors with failing tasks a shard remembers for operators.
const maxFailing = 1000

// Failing has the accepted messages and the timers of a shard's actors whose handlers have failed, by key. They are
// tried again, and operators want to know them.
type Failing struct {
	mu    sync.Mutex
	byKey map[string][]outbox.Failing
}

// Set replaces the failing tasks of an actor by those in its journal. It returns false if there are none.
func (f *Failing) Set(key string, j *journal.Actor, clock attempt.Clock) (fails bool) {
	tasks := failingTasks(j, clock)
	f.mu.Lock()
	defer f.mu.Unlock()
	_, known := f.byKey[key]
	switch {
	case len(tasks) == 0:
		delete(f.byKey, key)
	case known, len(f.byKey) < maxFailing:
		if f.byKey == nil {
			f.byKey = make(map[string][]outbox.Failing)
		}
		f.byKey[key] = tasks
	}
	return len(tasks) > 0
}

// All returns the failing tasks of all actors.
func (f *Failing) All() (list []outbox.Failing) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, tasks := range f.byKey {
		list = append(list, tasks...)
	}
	return list
}

// failingTasks returns the accepted messages and the timers whose handlers have failed, by method, and then the dead letters
// that are retried.
func failingTasks(j *journal.Actor, clock attempt.Clock) (tasks []outbox.Failing) {
	for row := range j.Failing {
		f := outbox.FailingTask(clock, row.GetMessage(), row.GetRetry())
		isAlike := func(known outbox.Failing) bool { return known.Method == f.Method && known.IsStopped == f.IsStopped }
		if i := slices.IndexFunc(tasks, isAlike); i >= 0 {
			tasks[i].Join(f)
		} else {
			tasks = append(tasks, f)
		}
	}
	if retried := j.Counts().DeadInInbox; retried > 0 {
		tasks = append(tasks, outbox.Failing{IsDead: true, Count: retried})
	}
	return tasks
}
