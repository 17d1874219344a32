package processes

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/runtime/commit/coverage"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/statetest"
)

// loadTime is how long the stores of this file need for a load, so that the time of a list tells how many loads it makes in turn.
const loadTime = 10 * time.Millisecond

// listReads counts the reads of a store that concern orders.
type listReads struct {
	mu     sync.Mutex
	counts map[statetest.Method]int
}

func (r *listReads) before(_ context.Context, call statetest.Call) error {
	isOrder := call.Method == statetest.Load && call.Actor.Shard.Kind == adminKind.Name
	isAgenda := slices.Contains([]statetest.Method{statetest.Agenda, statetest.FindAgendas, statetest.CountDead}, call.Method)
	r.mu.Lock()
	isCounted := r.counts != nil && (isOrder || isAgenda)
	if isCounted {
		r.counts[call.Method]++
	}
	r.mu.Unlock()

	if isCounted && isOrder {
		time.Sleep(loadTime)
	}
	return nil
}

// of returns the reads of a function, and its duration.
func (r *listReads) of(f func()) (map[statetest.Method]int, time.Duration) {
	r.mu.Lock()
	r.counts = make(map[statetest.Method]int)
	r.mu.Unlock()
	began := time.Now()
	f()

	r.mu.Lock()
	defer r.mu.Unlock()
	counts := r.counts
	r.counts = nil
	return counts, time.Since(began)
}

func sleepsForDay(p *adminProcess) error {
	p.Sleep("wait", day)
	return nil
}

func keysUpTo(n int) (keys []string) {
	for i := range n {
		keys = append(keys, fmt.Sprint("o", i))
	}
	return keys
}

func (w *adminOrders) failing() *adminv1.ListFailingMessagesResponse {
	w.Helper()
	reply, err := extend.Engine(w.Node(w.node)).Admin().ListFailingMessages(w.Context(), new(adminv1.ListFailingMessagesRequest))
	w.Must(err)
	return reply
}

// TestHealthyListsLoadNoActor makes the requests of "cajun waiting" and of the dashboard's overview, after a restart.
func TestHealthyListsLoadNoActor(t *testing.T) {
	var reads listReads
	withAdminHooks(t, statetest.Hooks{Before: reads.before}, func(t *testing.T, w *adminOrders) {
		w.deploy(hostAdmin(0, sleepsForDay))
		w.start(keysUpTo(20)...)
		w.deploy(hostAdmin(0, sleepsForDay))
		time.Sleep(time.Minute)

		admin := extend.Engine(w.Node(w.node)).Admin()
		got, _ := reads.of(func() {
			w.failing()
			_, err := admin.ListDeadLetters(neutral.Context(t), &adminv1.ListDeadLettersRequest{Count: true})
			w.Must(err)
			_, err = admin.ListTimers(neutral.Context(t), &adminv1.ListTimersRequest{Paused: true})
			w.Must(err)
		})
		if want := (map[statetest.Method]int{statetest.FindAgendas: 3, statetest.CountDead: 1}); !maps.Equal(got, want) {
			t.Errorf("the lists have made the reads %v, want %v", got, want)
		}
	})
}

// TestFailingWithoutMarkIsFound stores agendas like a release that does not mark failing work in them.
func TestFailingWithoutMarkIsFound(t *testing.T) {
	var reads listReads
	unmark := func(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
		commits = slices.Clone(commits)
		for i, c := range commits {
			if c.Agenda != nil && c.Agenda.Due%4 == 2 {
				commits[i].Agenda = &state.Agenda{Due: c.Agenda.Due + 2, Dead: c.Agenda.Dead}
			}
		}
		return next(ctx, commits)
	}
	fails := func(p *adminProcess) error {
		if p.Key() != "o7" {
			return sleepsForDay(p)
		}
		return p.Step("charge", func(context.Context, string) error { return cajun.RetryIn(errors.New("declined"), time.Hour) })
	}
	withAdminHooks(t, statetest.Hooks{Before: reads.before, Commit: unmark}, func(t *testing.T, w *adminOrders) {
		w.deploy(hostAdmin(0, fails))
		w.start(keysUpTo(40)...)
		record, err := coverage.Load(t.Context(), w.store, adminKind.Name)
		w.Must(err)
		var older []string
		for _, f := range record.GetComplete() {
			if f.GetName() != coverage.FailingMarks {
				older = append(older, f.GetName())
			}
		}
		w.Must(coverage.Join(t.Context(), w.store, adminKind.Name, older))
		w.deploy(hostAdmin(0, fails))
		time.Sleep(time.Minute)

		var list *adminv1.ListFailingMessagesResponse
		_, took := reads.of(func() { list = w.failing() })
		if len(list.GetMessages()) != 1 || list.GetMore() || took > 3*loadTime {
			t.Errorf("after %v, the list is %v", took, list)
		}
	})
}

// TestProcessesAreListedInBatches reads from two owners. One actor has more processes than a page.
func TestProcessesAreListedInBatches(t *testing.T) {
	var reads listReads
	withAdminHooks(t, statetest.Hooks{Before: reads.before}, func(t *testing.T, w *adminOrders) {
		w.Add(hostAdmin(0, sleepsForDay))
		w.deploy(hostAdmin(0, sleepsForDay))
		w.start(append(keysUpTo(60), slices.Repeat([]string{"o30"}, 10)...)...)

		list := func(size uint32) (all []string) {
			request := &adminv1.ListProcessesRequest{Kind: adminKind.Name, PageSize: size}
			for hasMore := true; hasMore; hasMore = request.GetPageToken() != "" {
				page, err := w.api().ListProcesses(neutral.Context(t), request)
				w.Must(err)
				if len(page.GetProcesses()) > int(size) {
					t.Errorf("a page has %d processes, want at most %d", len(page.GetProcesses()), size)
				}
				for _, p := range page.GetProcesses() {
					all = append(all, fmt.Sprint(p.GetKey(), " ", p.GetNumber(), " ", p.GetStatus()))
				}
				request.PageToken = page.GetNextPageToken()
			}
			return all
		}

		var whole []string
		counts, took := reads.of(func() { whole = list(1000) })
		if len(whole) != 70 || counts[statetest.Load] != 60 || took > 3*loadTime {
			t.Errorf("the list has %d processes after %v and the reads %v", len(whole), took, counts)
		}
		for _, size := range []uint32{1, 7} {
			if got := list(size); !slices.Equal(got, whole) {
				t.Errorf("in pages of %d, the list is %q, want %q", size, got, whole)
			}
		}
	})
}

func TestFinalErrorIsNoLostAnswer(t *testing.T) {
	withAdmin(t, func(t *testing.T, w *adminOrders) {
		w.deploy(hostAdmin(0, func(p *adminProcess) error {
			return p.Step("charge", func(context.Context, string) error { return cajun.Final(errors.New("declined")) })
		}))
		w.start("a")
		list, err := extend.Engine(w.Node(w.node)).Admin().ListDeadLetters(neutral.Context(t), new(adminv1.ListDeadLettersRequest))
		w.Must(err)
		if dead := list.GetDeadLetters(); len(dead) != 1 || dead[0].GetMaybeExecuted() {
			t.Errorf("the dead letters are %v", dead)
		}
	})
}
