package agenda_test

import (
	"context"
	"errors"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/runtime/task/agenda"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// slowStore answers each read of agendas two seconds after it has read them.
type slowStore struct {
	inner     state.Store
	listFails bool

	mu                   sync.Mutex
	running, most, total int
}

func (s *slowStore) wait(ctx context.Context) error {
	s.mu.Lock()
	s.running, s.total, s.most = s.running+1, s.total+1, max(s.most, s.running+1)
	s.mu.Unlock()
	sleep.For(ctx, 2*time.Second)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.running--
	return ctx.Err()
}

func (s *slowStore) store() state.Store {
	return statetest.Wrap(s.inner, statetest.Hooks{Agenda: s.agenda, AgendaShards: s.agendaShards})
}

func (s *slowStore) agenda(ctx context.Context, shard state.Shard, after string, limit int, next statetest.AgendaFunc) ([]state.Entry, error) {
	page, err := next(ctx, shard, after, limit)
	return page, errors.Join(err, s.wait(ctx))
}

func (s *slowStore) agendaShards(ctx context.Context, kind string, from uint32, limit int, next statetest.AgendaShardsFunc) ([]uint32, error) {
	if s.listFails {
		return nil, errors.New("one database is down")
	}
	page, err := next(ctx, kind, from, limit)
	return page, errors.Join(err, s.wait(ctx))
}

func (s *slowStore) addTimer(t *testing.T, number uint32) {
	shard := state.Shard{Kind: "k", Number: number}
	fence := state.Fence{Epoch: 1, Session: "s"}
	err := errors.Join(s.inner.Seal(t.Context(), []state.Seal{{Shard: shard, Fence: fence}})[0], s.inner.Commit(t.Context(),
		[]state.Commit{{Actor: state.Actor{Shard: shard, Key: "a"}, Fence: fence, Agenda: &state.Agenda{Due: 1}}}))
	if err != nil {
		t.Fatal(err)
	}
}

// TestTakeOverOfManyShards checks that each agenda is found without a timeout, and with few requests.
func TestTakeOverOfManyShards(t *testing.T) {
	const shards = 7168
	for name, test := range map[string]struct {
		every     uint32
		listFails bool
		requests  int
	}{
		"few agendas":   {every: 1024, requests: 7 + 10},
		"several pages": {every: 4, requests: shards/4 + 10},
		"no list":       {every: 1024, listFails: true, requests: shards},
	} {
		t.Run(name, func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				store := &slowStore{inner: memstate.New(), listFails: test.listFails}
				for n := test.every - 1; n < shards; n += test.every {
					store.addTimer(t, n)
				}
				var all sync.WaitGroup
				r := agenda.NewReader(t.Context(), store.store(), all.Go)
				for n := range uint32(shards) {
					all.Go(func() {
						var page []state.Entry
						var err error
						if shard := (state.Shard{Kind: "k", Number: n}); !r.IsEmpty(t.Context(), shard) {
							page, err = r.Read(t.Context(), shard, "")
						}
						if err != nil || (len(page) == 1) != ((n+1)%test.every == 0) {
							t.Errorf("shard %d has %v, %v", n, page, err)
						}
					})
				}
				all.Wait()
				if store.most > 9 || store.total > test.requests {
					t.Errorf("%d requests, %d at the same time; want at most %d and 9", store.total, store.most, test.requests)
				}
			})
		})
	}
}

// TestListIsNotOlderThanItsShard takes a shard over while an earlier list is on its way. The earlier owner has stored a timer since.
func TestListIsNotOlderThanItsShard(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		store := &slowStore{inner: memstate.New()}
		var all sync.WaitGroup
		defer all.Wait()
		start := make(chan struct{})
		r := agenda.NewReader(t.Context(), store.store(), func(f func()) { all.Go(func() { <-start; f() }) })
		for _, n := range []uint32{1, 9} {
			all.Go(func() { r.IsEmpty(t.Context(), state.Shard{Kind: "k", Number: n}) })
		}
		synctest.Wait()
		close(start)
		synctest.Wait()
		store.addTimer(t, 5)
		if r.IsEmpty(t.Context(), state.Shard{Kind: "k", Number: 5}) {
			t.Error("the shard got a list from before its last commit")
		}
	})
}
