package bench

import (
	"context"
	"fmt"
	"math/rand/v2"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	benchv1 "github.com/cajun-go/cajun/bench/gen/bench/v1"
	"github.com/cajun-go/cajun/bench/gen/bench/v1/benchv1cajun"
	"github.com/cajun-go/cajun/cajunpg"
)

// twinsStoreWithin is the option of Twin.ReportBehind.
const twinsStoreWithin = 10 * time.Second

type twin struct {
	self  *cajun.Self
	state *benchv1.TwinState
}

func (t twin) Report(ctx context.Context, reading *benchv1.Reading) (*benchv1.TwinState, error) {
	t.state.Last = reading
	t.state.Reports++
	t.state.Online = true

	me := benchv1cajun.NewTwinPid(t.self, t.self.Key())
	err := cajun.Schedule(ctx, me.Offline, &emptypb.Empty{}, cajun.Timer{Name: "offline", After: 30 * time.Second})
	return &benchv1.TwinState{Reports: t.state.Reports}, err
}

func (t twin) ReportBehind(ctx context.Context, reading *benchv1.Reading) (*benchv1.TwinState, error) {
	return t.Report(ctx, reading)
}

func (t twin) Offline(context.Context, *emptypb.Empty) error {
	t.state.Online = false
	return nil
}

// twinMethod is one of the two methods for a report.
type twinMethod func(benchv1cajun.TwinPid, context.Context, *benchv1.Reading) (*benchv1.TwinState, error)

// fleet makes the reports of devices, on the node of their twins.
type fleet struct {
	b    *testing.B
	node *cajun.Node
	// counts has the number of reports of each device, and reports their sum.
	counts  []int32
	reports atomic.Int64
}

// report sends the next report of a device, and checks that its twin has all of them.
func (f *fleet) report(method twinMethod, device int) error {
	pid := benchv1cajun.NewTwinPid(f.node, fmt.Sprintf("device-%06d", device))
	state, err := method(pid, f.b.Context(), &benchv1.Reading{Celsius: 30 * rand.Float64(), Watts: 2000 * rand.Float64()})
	if err != nil {
		return err
	}

	f.counts[device]++
	f.reports.Add(1)
	if state.GetReports() != f.counts[device] {
		return fmt.Errorf("twin %d has %d of %d reports", device, state.GetReports(), f.counts[device])
	}
	return nil
}

// start lets each device report once per second, or as often as the node allows, until stop is called.
func (f *fleet) start(method twinMethod) (stop func() error) {
	var isStopped atomic.Bool
	ended := make(chan error, 1)
	go func() {
		_, err := drive(maxCallers, maxCallers, func(caller int) error {
			for !isStopped.Load() {
				began := time.Now()
				for device := caller; device < len(f.counts); device += maxCallers {
					time.Sleep(time.Until(began.Add(time.Duration(device-caller) * time.Second / time.Duration(len(f.counts)))))
					err := f.report(method, device)
					if err != nil {
						return err
					}
				}
				time.Sleep(time.Until(began.Add(time.Second)))
			}
			return nil
		})
		ended <- err
	}()
	return func() error {
		isStopped.Store(true)
		return <-ended
	}
}

// measureTwins runs the durable rounds first, and then the others. They do not take turns, because write-behind needs time to settle.
func measureTwins(b *testing.B, rounds int) {
	database := startGameDatabase(b)
	node, err := cajun.Start(b.Context(), cajunpg.With(database.address), cajun.WithLogger(quiet()),
		benchv1cajun.HostTwin(func(self *cajun.Self, state *benchv1.TwinState) (twin, error) { return twin{self, state}, nil }))
	if err != nil {
		b.Fatal(err)
	}
	defer node.Close()
	measureIdle(database)

	f := &fleet{b: b, node: node, counts: make([]int32, flagValue[int]("twins"))}
	var next atomic.Int64
	_, err = drive(maxCallers, len(f.counts), func(int) error { return f.report(benchv1cajun.TwinPid.Report, int(next.Add(1)-1)) })
	if err != nil {
		b.Fatal(err)
	}

	for _, c := range []struct {
		name        string
		method      twinMethod
		warm, round time.Duration
	}{
		{"durable", benchv1cajun.TwinPid.Report, time.Second, flagValue[time.Duration]("phase")},
		// All twins begin within one second, so their commits come in waves. Each round has one wave in its middle.
		{"behind", benchv1cajun.TwinPid.ReportBehind, twinsStoreWithin / 2, twinsStoreWithin},
	} {
		stop := f.start(c.method)
		time.Sleep(c.warm)
		for range rounds {
			mark := database.mark()
			before := f.reports.Load()
			time.Sleep(c.round)
			rate := float64(f.reports.Load()-before) / time.Since(mark.at).Seconds()
			fmt.Printf("BenchmarkGames/twins/%s 1 %.1f bytes %.0f reports/s %d twins\n", c.name, database.rateSince(mark).bytes/rate, rate, len(f.counts))
		}

		err := stop()
		if err != nil {
			b.Fatal(c.name, ": ", err)
		}
	}
}
