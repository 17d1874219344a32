package bench

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	benchv1 "github.com/cajun-go/cajun/bench/gen/bench/v1"
	"github.com/cajun-go/cajun/bench/gen/bench/v1/benchv1cajun"
	"github.com/cajun-go/cajun/cajuntest"
)

// roundsPerPart is the number of rounds after which a conversation continues with a new request.
const roundsPerPart = 20

// Talk has a step and a wait in each round. With cajun.WithProcessReplay, each of them begins a new run, as a wait for a person does.
func (trips) Talk(p *cajun.Process[*trip], r *benchv1.TalkRequest) (*benchv1.TripState, error) {
	for i := r.GetFirst(); i < r.GetEnd(); i++ {
		if r.GetContinues() && i-r.GetFirst() == roundsPerPart {
			return nil, p.Continue(&benchv1.TalkRequest{First: i, End: r.GetEnd(), Continues: true})
		}
		if _, err := cajun.Step(p, fmt.Sprint("answer ", i), func(context.Context, string) (string, error) { return "an answer", nil }); err != nil {
			return nil, err
		}
		p.Sleep(fmt.Sprint("pause ", i), time.Nanosecond)
	}
	return new(benchv1.TripState), nil
}

// BenchmarkConversation measures the CPU time of a round in a short and in a long conversation, on the stores in memory.
//
// A round has a step and a wait, and each of them causes a replay. Without Continue, each replay goes through all recorded steps, so the
// cost of a round grows with the length.
func BenchmarkConversation(b *testing.B) {
	for _, continues := range []bool{true, false} {
		for _, rounds := range []int64{300, 3000} {
			if !continues && rounds > 300 {
				continue // it takes minutes
			}
			b.Run(fmt.Sprintf("continues=%v/%d", continues, rounds), func(b *testing.B) {
				c := cajuntest.Start(b, 1, cajun.WithLogger(quiet()), cajun.WithProcessReplay(true), hostOfTrips())
				count := int64(0)
				cpu := cpuOf(b, func() {
					for ; count == 0 || (continues && count < 9000); count += rounds {
						if _, err := benchv1cajun.NewTripPid(c.Node(0), fmt.Sprint(count)).Talk(b.Context(), &benchv1.TalkRequest{End: rounds, Continues: continues}); err != nil {
							b.Fatal(err)
						}
					}
				})
				b.ReportMetric(1000*cpu/float64(count), "cpu-µs/round")
				b.ReportMetric(0, "ns/op")
			})
		}
	}
}
