package messages

import (
	"context"
	"math/rand/v2"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	"github.com/cajun-go/cajun/internal/sleep"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// This file has the faults of TestQueueModel.

// jobStore is the store behind the faults.
type jobStore struct {
	// stored has the numbers of the jobs that the store has got in a front, in a backlog or as a process.
	stored sync.Map
}

func (s *jobStore) open() state.Store {
	return statetest.Wrap(memstate.New(), statetest.Hooks{Commit: s.commit})
}

func (s *jobStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	if err := next(ctx, commits); err != nil {
		return err
	}
	note := func(task *statev1.StoredTask) {
		j := new(queuesv1.Job)
		if proto.Unmarshal(task.GetMessage().GetPayload(), j) == nil {
			s.stored.Store(j.GetNumber(), true)
		}
	}
	for _, c := range commits {
		for _, row := range c.Put {
			for task := range journal.ReadTasks(ctx, nil, c.Actor, state.Snapshot{Rows: []state.Row{row}}, "") { // a pack has several
				if task.Sort == journal.Queued || task.Sort == journal.Process {
					note(task.StoredTask)
				}
			}
		}
		for _, backlog := range c.Collections {
			for _, row := range backlog.Put {
				if task, err := journal.DecodeTask(row.Value); err == nil {
					note(task)
				}
			}
		}
	}
	return nil
}

// disturb causes one fault after the other until ctx ends. Most of them hit the node of the queues.
func (m *queueModel) disturb(ctx context.Context, r *rand.Rand) {
	for sleep.For(ctx, faults.UpTo(r, time.Second, 6*time.Second)) {
		f := m.injector.Draw(r, faults.Kill, faults.Kill, faults.Drain, faults.Pause, faults.Partition, faults.Link,
			faults.Store, faults.Store, faults.Store)
		if owner := m.Owner(cajun.NewPid(m.client, m.kind, "w")); owner >= 0 && r.IntN(4) > 0 {
			f.Node, f.Other = owner, (owner+1+r.IntN(modelNodes-1))%modelNodes
		}
		f.Trouble.Stalls = 0.01
		f.Trouble.Longest = 3 * time.Second // longer than a grant holds
		m.log("fault: %v", f)
		_ = m.injector.Cause(f) // a drain stops its node in any case
	}
}
