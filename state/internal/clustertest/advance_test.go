//go:build slow

package clustertest

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/metadata/embedetcd"
)

// TestAdvance lets a year with three monthly timers pass in a test cluster that opens real stores. A node is killed between.
func TestAdvance(t *testing.T) {
	t.Parallel()
	t.Run("postgres", func(t *testing.T) {
		testAdvance(t, cajunpg.With(pgtest.Server(t), cajunpg.WithSchema(pgtest.Schema(t))))
	})
	t.Run("etcd", func(t *testing.T) {
		thorough.Only(t, "a second store takes long")
		server, err := embedetcd.Start(t.Context(), t.TempDir())
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { server.Close() })
		testAdvance(t, cajunetcd.With(server.Config()))
	})
}

func testAdvance(t *testing.T, stores cajun.Option) {
	type number = wrapperspb.Int64Value
	const month = 30 * 24 * time.Hour
	kind := &cajun.Kind{Name: "test.Plan", Shards: 16}
	bill := cajun.NewOneWay[*number](kind, "Bill", cajun.MethodOptions{})
	var bills atomic.Int64
	c := cajuntest.Start(t, 2, stores, cajun.HostWithState(kind, func(_ *cajun.Self, s *number) (*number, error) { return s, nil },
		cajun.HandleOneWay(bill, func(s *number, _ context.Context, _ *number) error {
			s.Value++
			bills.Add(1)
			return nil
		})))
	for i := range 3 {
		pid := cajun.NewPid(c.Client(), kind, fmt.Sprint(i))
		err := cajun.Schedule(t.Context(), func(ctx context.Context, n *number) error { return bill.Send(ctx, pid, n) }, new(number),
			cajun.Timer{Name: "bill", After: month - time.Duration(i+1)*time.Hour, Every: month})
		if err != nil {
			t.Fatal(err)
		}
	}
	c.Advance(6 * month)
	c.Kill(0)
	c.Advance(6 * month)
	if bills.Load() != 36 {
		t.Errorf("%d of 36 bills were written", bills.Load())
	}
}
