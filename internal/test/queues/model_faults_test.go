package queues_test

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/commit/collection"
	"github.com/cajun-go/cajun/internal/sleep"
	queuesv1 "github.com/cajun-go/cajun/internal/test/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/seed"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

// This file has the faults of TestModel.

var errLost = errors.New("the connection to the store is lost")

// slowStore is a store whose requests take time, and fail while it is faulty.
type slowStore struct {
	*memstate.Store
	random seed.Random
	// commit is the usual time of a commit.
	commit atomic.Int64
	faulty atomic.Bool
	// late waits for the commits that are stored after their error.
	late sync.WaitGroup
	// stored has the numbers of the jobs that the store has got in a front, in a backlog or as a process.
	stored sync.Map
}

func (s *slowStore) Close() error { return nil }

func (s *slowStore) AllowsRows(state.Store) bool { return true }

func (s *slowStore) wait(factor int64) {
	time.Sleep(time.Duration(s.random.Int64N(factor*s.commit.Load() + 1)))
}

func (s *slowStore) Rows(ctx context.Context, q state.RowQuery) (state.RowPage, error) {
	if s.wait(1); s.faulty.Load() && s.random.IntN(4) == 0 {
		return state.RowPage{}, errLost
	}
	page, err := s.Store.Rows(ctx, q)
	if n := len(page.Rows); n > 0 && s.random.IntN(4) == 0 { // pages of large rows end early
		page.Rows, page.More = page.Rows[:1+s.random.IntN(n)], true
	}
	return page, err
}

func (s *slowStore) Commit(ctx context.Context, commits []state.Commit) error {
	s.wait(1)
	defer s.wait(1)
	isStart := commits[0].Actor.Shard.Kind == collection.GuardKind // cajuntest ends the test if a node cannot start
	if !s.faulty.Load() || isStart || s.random.IntN(6) > 0 {
		return s.store(ctx, commits)
	}
	switch s.random.IntN(8) {
	case 0: // It hangs for longer than a grant holds.
		time.Sleep(s.random.Below(3 * time.Second))
		return s.store(ctx, commits)
	case 1, 2: // The answer is lost.
		_ = s.store(ctx, commits)
	case 3: // The commit arrives after the error.
		commits = slices.Clone(commits)
		s.late.Go(func() {
			s.wait(10)
			_ = s.store(context.Background(), commits)
		})
	}
	return errLost
}

func (s *slowStore) store(ctx context.Context, commits []state.Commit) error {
	if err := s.Store.Commit(ctx, commits); err != nil {
		return err
	}
	note := func(row state.Row) {
		task, j := new(statev1.StoredTask), new(queuesv1.Job)
		if proto.Unmarshal(row.Value, task) == nil && proto.Unmarshal(task.GetMessage().GetPayload(), j) == nil {
			s.stored.Store(j.GetNumber(), true)
		}
	}
	for _, c := range commits {
		for _, row := range c.Put {
			if strings.HasPrefix(row.Name, "w/") || strings.HasPrefix(row.Name, "p/") {
				note(row)
			}
		}
		for _, backlog := range c.Collections {
			for _, row := range backlog.Put {
				note(row)
			}
		}
	}
	return nil
}

func pick[T any](r *rand.Rand, all ...T) T { return all[r.IntN(len(all))] }

// upTo returns a random time that is shorter than one of some limits.
func upTo(r *rand.Rand, limits ...time.Duration) time.Duration {
	return time.Duration(r.Int64N(int64(pick(r, limits...))))
}

// disturb causes one fault after the other until ctx ends. Most of them hit the node of the queues.
func (m *model) disturb(ctx context.Context, r *rand.Rand) {
	for sleep.For(ctx, upTo(r, time.Second, 6*time.Second)) {
		m.revive()
		node := m.cluster.Owner(cajun.NewPid(m.client, m.kind, "w"))
		if node < 0 || r.IntN(4) == 0 {
			node = r.IntN(modelNodes)
		}
		lasts := upTo(r, 200*time.Millisecond, 2*time.Second, 8*time.Second)
		fault := pick(r, "kill", "kill", "drain", "pause", "partition", "link", "store", "store", "store")
		m.log("fault: %s of node %d for %v", fault, node, lasts)
		switch fault {
		case "kill":
			m.cluster.Kill(node)
			time.Sleep(lasts / 4)
			m.cluster.Restart(node)
		case "drain":
			drain, cancel := context.WithTimeout(context.Background(), 10*time.Second)
			_ = m.cluster.Node(node).Drain(drain) // it stops the node in any case
			cancel()
		case "pause":
			m.cluster.Pause(node)
			time.Sleep(lasts)
			m.cluster.Resume(node)
		case "partition":
			m.cluster.Partition(node, (node+1+r.IntN(modelNodes-1))%modelNodes)
			time.Sleep(lasts)
			m.cluster.Heal()
		case "link":
			m.cluster.Faults(link.Faults{Seed: r.Uint64(), Loss: 0.02, Duplicate: 0.03, Reorder: 0.05, Delay: time.Millisecond})
			time.Sleep(lasts)
			m.cluster.Faults(link.Faults{})
		case "store":
			m.store.faulty.Store(true)
			time.Sleep(lasts)
			m.store.faulty.Store(false)
		}
		m.revive()
	}
}

// revive starts the nodes again that have stopped.
func (m *model) revive() {
	for i := range modelNodes {
		select {
		case <-m.cluster.Node(i).Done():
			m.cluster.Restart(i)
		default:
		}
	}
}
