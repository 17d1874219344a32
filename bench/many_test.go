package bench

import (
	"context"
	"flag"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	benchv1 "github.com/cajun-go/cajun/bench/gen/bench/v1"
	"github.com/cajun-go/cajun/bench/gen/bench/v1/benchv1cajun"
	"github.com/cajun-go/cajun/cajunpg"
)

// perRelay is how many messages one turn sends to pass a post on without SendAll.
const perRelay = 50

type channel struct {
	self *cajun.Self
	rows benchv1cajun.ChannelCollections
}

func (c channel) Follow(ctx context.Context, r *benchv1.Numbers) (_ *emptypb.Empty, err error) {
	for n := r.GetFirst(); n < r.GetEnd() && err == nil; n++ {
		err = c.rows.Followers.Put(ctx, &benchv1.Following{Follower: n})
	}
	return new(emptypb.Empty), err
}

func (c channel) Post(ctx context.Context, r *emptypb.Empty) (*emptypb.Empty, error) {
	return r, cajun.SendAll(ctx, benchv1cajun.FollowerPid.Raise, r, c.rows.Followers)
}

func (c channel) Relay(ctx context.Context, r *benchv1.Numbers) (err error) {
	step := int64(1)
	for step*perRelay < r.GetEnd()-r.GetFirst() {
		step *= perRelay
	}
	for n := r.GetFirst(); n < r.GetEnd() && err == nil; n += step {
		if step == 1 {
			err = followerPid(c.self, n).Raise(ctx, new(emptypb.Empty))
		} else {
			err = benchv1cajun.NewChannelPid(c.self, fmt.Sprint("relay-", step, "-", n)).Relay(ctx, &benchv1.Numbers{First: n, End: min(n+step, r.GetEnd())})
		}
	}
	return err
}

func followerPid(from cajun.Caller, n int64) benchv1cajun.FollowerPid {
	return benchv1cajun.NewFollowerPid(from, strconv.FormatInt(n, 10))
}

type follower struct {
	self  *cajun.Self
	state *benchv1.Count
	crowd *crowd
}

func (f follower) Raise(context.Context, *emptypb.Empty) error {
	f.state.Count++
	f.crowd.raised.Add(1)
	return nil
}

func (f follower) Plan(ctx context.Context, r *benchv1.Numbers) (_ *emptypb.Empty, err error) {
	for n := r.GetFirst(); n < r.GetEnd() && err == nil; n++ {
		err = cajun.Schedule(ctx, benchv1cajun.NewFollowerPid(f.self, f.self.Key()).Raise, new(emptypb.Empty),
			cajun.Timer{Name: strconv.FormatInt(n, 10), At: f.crowd.midnight})
	}
	return new(emptypb.Empty), err
}

func (f follower) Touch(context.Context, *emptypb.Empty) (*benchv1.Count, error) {
	f.state.Count++
	return f.state, nil
}

// crowd is three nodes with channels and followers, and their PostgreSQL.
type crowd struct {
	b     *testing.B
	db    *pgx.Conn
	nodes []*cajun.Node
	// raised counts the runs of Raise. midnight is the time of all timers.
	raised   atomic.Int64
	midnight time.Time
}

// startCrowd skips a benchmark unless the flag -bench has its name.
func startCrowd(b *testing.B, name string) *crowd {
	if !strings.Contains(flag.Lookup("test.bench").Value.String(), name) {
		b.Skip("it runs only if it is named")
	}
	postgres, db := connectPostgres(b)
	c := &crowd{b: b, db: db, midnight: time.Now().Add(3 * time.Hour)}
	for range 3 {
		node, err := cajun.Start(b.Context(), cajunpg.With(postgres), cajun.WithLogger(quiet()),
			benchv1cajun.HostChannel(func(self *cajun.Self, _ *benchv1.Count) (channel, error) {
				return channel{self, benchv1cajun.NewChannelCollections(self)}, nil
			}),
			benchv1cajun.HostFollower(func(self *cajun.Self, s *benchv1.Count) (follower, error) { return follower{self, s, c}, nil }))
		c.check(err)
		b.Cleanup(func() { node.Close() })
		c.nodes = append(c.nodes, node)
	}
	return c
}

func (c *crowd) check(err error) {
	c.b.Helper()
	if err != nil {
		c.b.Fatal(err)
	}
}

func (c *crowd) number(sql string) (n int64) {
	c.check(c.db.QueryRow(c.b.Context(), sql).Scan(&n))
	return n
}

func (c *crowd) wal() int64 { return c.number("select (pg_current_wal_insert_lsn() - '0/0')::bigint") }

// postgresTimes returns the CPU time of each process of PostgreSQL.
func (c *crowd) postgresTimes() map[int]time.Duration {
	rows, _ := c.db.Query(c.b.Context(), "select pid from pg_stat_activity where pid <> pg_backend_pid()")
	pids, err := pgx.CollectRows(rows, pgx.RowTo[int])
	c.check(err)
	times := make(map[int]time.Duration)
	for _, pid := range pids {
		var used time.Duration
		if text, err := os.ReadFile(fmt.Sprintf("/proc/%d/schedstat", pid)); err == nil { // otherwise it has just ended
			_, err = fmt.Sscan(string(text), &used)
			c.check(err)
			times[pid] = used
		}
	}
	if len(times) == 0 {
		c.b.Skip("only Linux tells the CPU time of other processes")
	}
	return times
}

// cost is what it takes to raise all counters once.
type cost struct{ seconds, nodes, postgres, wal float64 }

// measure calls send, and waits until n counters are raised and nothing more is written. The time ends with the last handler.
func (c *crowd) measure(n int64, send func() error) (k cost) {
	const quietBytes = 2000 // the nodes renew their leases
	end := c.raised.Load() + n
	wal := c.wal()
	postgres := c.postgresTimes()
	nodes := cpuTime(c.b)
	began := time.Now()
	for c.check(send()); c.raised.Load() < end; time.Sleep(5 * time.Millisecond) {
		if time.Since(began) > 10*time.Minute {
			c.b.Fatalf("%d counters are not raised", end-c.raised.Load())
		}
	}
	k.seconds = time.Since(began).Seconds()
	for before, now := int64(0), c.wal(); now-before > quietBytes; before, now = now, c.wal() {
		time.Sleep(50 * time.Millisecond)
	}
	k.nodes, k.wal = (cpuTime(c.b) - nodes).Seconds(), float64(c.wal()-wal)/1e6
	for pid, used := range c.postgresTimes() {
		k.postgres += (used - postgres[pid]).Seconds()
	}
	return k
}

func medianOf(costs []cost, of func(cost) float64) float64 {
	values := make([]float64, len(costs))
	for i, k := range costs {
		values[i] = of(k)
	}
	slices.Sort(values)
	return values[len(values)/2]
}

// BenchmarkMany raises the counters of many actors with SendAll, and by turns those of as many others through relays.
//
// Three nodes run in one process, and the CPU time includes PostgreSQL. The first rounds create the actors, which then stay in memory. The
// keys of SendAll are in a collection, and the relays compute theirs.
func BenchmarkMany(b *testing.B) {
	const warmUps, rounds, perCall = 2, 9, 5000
	c := startCrowd(b, "Many")
	n := int64(flag.Lookup("receivers").Value.(flag.Getter).Get().(int))
	news := benchv1cajun.NewChannelPid(c.nodes[0], "news")
	for first := int64(0); first < n; first += perCall {
		_, err := news.Follow(b.Context(), &benchv1.Numbers{First: first, End: min(n, first+perCall)})
		c.check(err)
	}
	ways := []struct {
		name  string
		send  func() error
		costs []cost
	}{
		{name: "SendAll", send: func() error { _, err := news.Post(b.Context(), new(emptypb.Empty)); return err }},
		{name: "relays", send: func() error { return news.Relay(b.Context(), &benchv1.Numbers{First: n, End: 2 * n}) }},
	}
	for range warmUps + rounds {
		for i := range ways {
			ways[i].costs = append(ways[i].costs, c.measure(n, ways[i].send))
		}
	}
	for _, w := range ways {
		costs := w.costs[warmUps:]
		b.ReportMetric(medianOf(costs, func(k cost) float64 { return k.seconds }), w.name+"-s")
		b.ReportMetric(medianOf(costs, func(k cost) float64 { return k.nodes + k.postgres }), w.name+"-cpu-s")
		b.ReportMetric(medianOf(costs, func(k cost) float64 { return k.postgres }), w.name+"-postgres-cpu-s")
		b.ReportMetric(medianOf(costs, func(k cost) float64 { return k.wal }), w.name+"-WAL-MB")
	}
	for _, number := range []int64{0, n - 1, n, 2*n - 1} {
		got, err := followerPid(c.nodes[0], number).Touch(b.Context(), new(emptypb.Empty))
		if err != nil || got.GetCount() != warmUps+rounds+1 {
			b.Errorf("counter %d is %d, %v", number, got.GetCount(), err)
		}
	}
	b.ReportMetric(0, "ns/op")
}
