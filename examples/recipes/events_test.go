package recipes

import (
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/emptypb"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun/cajuntest"
	recipesv1 "github.com/cajun-go/cajun/examples/gen/recipes/v1"
	"github.com/cajun-go/cajun/examples/gen/recipes/v1/recipesv1cajun"
)

func usage(t *testing.T, c *cajuntest.Cluster, customer string) int64 {
	t.Helper()
	return must(recipesv1cajun.NewMeterPid(c.Client(), customer).Usage(t.Context(), &emptypb.Empty{}))(t).GetUnits()
}

func TestEventsCountOnce(t *testing.T) {
	inCluster(t, recipesv1cajun.HostMeter(newMeter), func(t *testing.T, c *cajuntest.Cluster) {
		const events = 60
		m, at := recipesv1cajun.NewMeterPid(c.Client(), "acme"), timestamppb.New(c.Now())
		var repeats atomic.Int64
		withCrashes(t, c, m, 3*events, func(call int) error {
			i := call / 3 // two senders use the same IDs
			reply, err := m.Record(t.Context(), &recipesv1.Event{Sender: fmt.Sprint(i % 2), Id: fmt.Sprint(i / 2), At: at, Units: 5})
			if reply.GetIsRepeat() {
				repeats.Add(1)
			}
			return err
		})
		wantEqual(t, "units", usage(t, c, "acme"), 5*events)
		wantEqual(t, "repeats", repeats.Load(), 2*events)
	})
}

// TestEventNeverCountsAgain repeats events until their rows are gone. One of them comes from a clock that is ahead.
func TestEventNeverCountsAgain(t *testing.T) {
	inCluster(t, recipesv1cajun.HostMeter(newMeter), func(t *testing.T, c *cajuntest.Cluster) {
		m, start := recipesv1cajun.NewMeterPid(c.Client(), "acme"), c.Now()
		record := func(id string, after time.Duration, units uint32) error {
			return errorOf(m.Record(t.Context(), &recipesv1.Event{Id: id, At: timestamppb.New(start.Add(after)), Units: units}))
		}
		check(t, record("now", 0, 1))
		check(t, record("ahead", maxAhead, 1))
		wantCode(t, "other units", record("now", 0, 2), connect.CodeAlreadyExists)
		wantCode(t, "another time", record("now", time.Second, 1), connect.CodeAlreadyExists)
		wantCode(t, "the future", record("future", 2*maxAhead, 1), connect.CodeOutOfRange)
		wantCode(t, "no ID", record("", 0, 1), connect.CodeInvalidArgument)
		wantCode(t, "a long ID", record(strings.Repeat("x", 251), 0, 1), connect.CodeInvalidArgument)
		wantCode(t, "no time", errorOf(m.Record(t.Context(), &recipesv1.Event{Id: "x"})), connect.CodeInvalidArgument)
		check(t, record(strings.Repeat("\x00", 250), 0, 0)) // the longest key
		for c.Now().Sub(start) < maxAge+3*24*time.Hour {
			c.Advance(6 * time.Hour)
			if err := errors.Join(record("now", 0, 1), record("ahead", maxAhead, 1)); err != nil && c.Now().Sub(start) <= maxAge {
				t.Errorf("a repeat within maxAge is refused: %v", err)
			}
		}
		wantCode(t, "a repeat without its row", record("now", 0, 1), connect.CodeOutOfRange)
		wantEqual(t, "units", usage(t, c, "acme"), 2)
	})
}
