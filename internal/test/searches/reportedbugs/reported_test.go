//go:build slow

package reportedbugs

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/test/support/simtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// A mistake is a scenario with a wrong program, and with its correction.
type mistake struct {
	name     string
	scenario func(s *cajuntest.Sim, mended bool)
}

func (m mistake) wrong(s *cajuntest.Sim)  { m.scenario(s, false) }
func (m mistake) mended(s *cajuntest.Sim) { m.scenario(s, true) }

// found returns the mistakes that the search finds.
func found() []mistake {
	return []mistake{
		{"moveTimer", moveTimer},
		{"staleIndex", staleIndex},
		{"orphanedLock", orphanedLock},
		{"overtakenOpening", overtakenOpening},
		{"earlyReceipt", earlyReceipt},
		{"skippedStage", skippedStage},
		{"impatientCaller", impatientCaller},
		{"unknownBooking", unknownBooking},
		{"failedCompensation", failedCompensation},
		{"insertedStep", insertedStep},
		{"newerRequest", newerRequest},
	}
}

func TestMistakes(t *testing.T) {
	thorough.Only(t, "each search takes seconds")
	for _, m := range found() {
		t.Run(m.name, func(t *testing.T) { simtest.Find(t, m.wrong) })
	}
}

func TestCorrections(t *testing.T) {
	thorough.Only(t, "each search takes seconds")
	for _, m := range append(found(), mistake{"missedTicks", missedTicks}) {
		t.Run(m.name, func(t *testing.T) { cajuntest.Simulate(t, m.mended) })
	}
}

// TestSearchMissesLongOutage records a gap: no fault of the search makes a timer a minute late. Only a plan by hand shows the mistake.
func TestSearchMissesLongOutage(t *testing.T) {
	thorough.Only(t, "the search takes seconds")
	m := mistake{"missedTicks", missedTicks}
	outage := "1"
	for load := 2; load <= 60; load++ {
		outage += fmt.Sprint("; lose-request at load Rental/gpu#", load)
	}
	// If this search fails, the gap is closed: move the mistake to found.
	t.Run("search", func(t *testing.T) { cajuntest.Simulate(t, m.wrong) })
	t.Run("plan", func(t *testing.T) {
		text, failed := simtest.Output(t, func(t *testing.T) { cajuntest.Replay(t, outage, m.wrong) })
		if !failed || !strings.Contains(text, "of 5 minutes are counted") {
			t.Errorf("the outage has lost no minute:\n%s", text)
		}
	})
	t.Run("correction", func(t *testing.T) { cajuntest.Replay(t, outage, m.mended) })
}

type (
	empty = emptypb.Empty
	step  = func(ctx context.Context, key string) error
)

// outside returns a step that makes one call of a fake service.
func outside(s *cajuntest.Sim, name string, effect func()) step {
	return func(ctx context.Context, _ string) error { return s.Outside(ctx, name, effect) }
}

func check(s *cajuntest.Sim, err error) {
	s.Helper()
	if err != nil {
		s.Error(err)
	}
}

// read returns the state of an actor after Settle.
func read[State any](s *cajuntest.Sim, get func(context.Context, *empty) (State, error)) State {
	s.Helper()
	state, err := get(s.Context(), &empty{})
	if err != nil {
		s.Fatal(err)
	}
	return state
}
