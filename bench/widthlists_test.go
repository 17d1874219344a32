package bench

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	benchv1 "github.com/cajun-go/cajun/bench/gen/bench/v1"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// BenchmarkWidthLists counts the reads of agendas and actors that "cajun waiting" and the dashboard's overview make in a healthy cluster.
// Each actor has a sleeping workflow.
func BenchmarkWidthLists(b *testing.B) {
	for _, actors := range []int{200, 2000} {
		b.Run(fmt.Sprint("actors=", actors), func(b *testing.B) {
			var reads atomic.Int64
			node := startSleepers(b, actors, &reads)
			admin := extend.Engine(node).Admin()

			reads.Store(0)
			for b.Loop() {
				_, failingErr := admin.ListFailingMessages(b.Context(), new(adminv1.ListFailingMessagesRequest))
				_, deadErr := admin.ListDeadLetters(b.Context(), &adminv1.ListDeadLettersRequest{Count: true})
				_, timersErr := admin.ListTimers(b.Context(), &adminv1.ListTimersRequest{Paused: true})
				if err := errors.Join(failingErr, deadErr, timersErr); err != nil {
					b.Fatal(err)
				}
			}
			b.ReportMetric(float64(reads.Load())/float64(b.N), "reads/op")
		})
	}
}

type sleeper struct{}

// startSleepers returns a node whose actors have stored a sleeping workflow. Its store counts the reads of agendas, and of these actors.
func startSleepers(b *testing.B, actors int, reads *atomic.Int64) *cajun.Node {
	kind := &cajun.Kind{Name: "bench.v1.Sleeper", Delivery: guarantee.ExactlyOnce}
	sleep := cajun.NewOneWay[*benchv1.AddRequest](kind, "Sleep", cajun.MethodOptions{})
	host := cajun.HostWithState(kind, func(*cajun.Self, *benchv1.AccountState) (sleeper, error) { return sleeper{}, nil },
		cajun.HandleProcess(sleep, func(p *cajun.Process[sleeper], _ *benchv1.AddRequest) error {
			p.Sleep("wait", 24*time.Hour)
			return nil
		}))
	store := statetest.Wrap(memstate.New(), statetest.Hooks{Before: func(_ context.Context, call statetest.Call) error {
		isAgenda := call.Method == statetest.Agenda || call.Method == statetest.FindAgendas || call.Method == statetest.CountDead
		if isAgenda || call.Actor.Shard.Kind == kind.Name {
			reads.Add(1)
		}
		return nil
	}})
	meta := memmeta.New()
	b.Cleanup(func() {
		meta.Close()
		store.Close()
	})
	node, err := cajun.Start(b.Context(), cajun.WithMetadata(meta), cajun.WithState(store), cajun.WithLogger(quiet()), host)
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { node.Close() })

	var next atomic.Int64
	_, err = drive(64, actors, func(int) error {
		return sleep.Send(b.Context(), cajun.NewPid(node, kind, strconv.FormatInt(next.Add(1), 10)), new(benchv1.AddRequest))
	})
	if err != nil {
		b.Fatal(err)
	}
	for isBusy := true; isBusy; time.Sleep(10 * time.Millisecond) { // a workflow is due at once until it has stored its sleep
		isBusy = false
		err := state.AgendaFilter{Due: []int64{1}}.Each(b.Context(), store, kind.Name, state.Actor{}, func(state.Actor, state.Agenda) bool {
			isBusy = true
			return false
		})
		if err != nil {
			b.Fatal(err)
		}
	}
	return node
}
