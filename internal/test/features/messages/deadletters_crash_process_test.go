package messages

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/cajun-go/cajun/runtime/task/attempt"
)

func TestPoisonedProcessIsGivenUp(t *testing.T) { forEachSort(t, processSorts(), testPoisonIsGivenUp) }

func TestPoisonedActivationInProcess(t *testing.T) {
	forEachSort(t, processSorts(), testPoisonedActivation)
}

func TestOrdinaryCrashesOfProcesses(t *testing.T) {
	forEachSort(t, processSorts(), testOrdinaryCrashes)
}

func TestHealthyProcessPaysNoCommit(t *testing.T) {
	forEachSort(t, processSorts(), testHealthyWorkPaysNoCommit)
}

// TestFinishedStepResetsCrashes: each of two steps is hit by as many crashes as a process with one attempt survives.
func TestFinishedStepResetsCrashes(t *testing.T) {
	forEachSort(t, []string{stepSort}, func(t *testing.T, sort string) {
		w := startKillers(t, 0, 1)
		w.work = func(ctx context.Context, name string) error {
			if w.count(&w.begun, name) < attempt.MinCrashes {
				return w.kill(ctx)
			}
			return nil
		}
		w.begin(sort, "a", "two steps", 0)
		w.untilDone("second step")
	})
}

// TestInnocentSteps: steps that do not end run beside the poisoned work at each crash. They block neither it nor each other.
func TestInnocentSteps(t *testing.T) {
	const slowStep = "slow step"
	forEachSort(t, []string{stepSort, slowStep, timerSort, messageSort}, func(t *testing.T, sort string) {
		maxAttempts := 1
		delay := time.Duration(0)
		crashes := attempt.MinCrashes
		if sort == slowStep {
			sort = stepSort
			maxAttempts = 0
			delay = 5 * time.Second
			crashes = 0
		}
		w := startKillers(t, 0, maxAttempts)
		over := make(chan struct{})
		w.work = func(ctx context.Context, name string) error {
			if name == "poison" {
				if err := takeTime(ctx, delay+300*time.Millisecond); err != nil {
					return err
				}
				return w.kill(ctx)
			}
			select {
			case <-over:
				return nil
			case <-ctx.Done():
				return ctx.Err()
			}
		}
		const innocents = 8
		for i := range innocents {
			w.begin(stepSort, fmt.Sprint(i), fmt.Sprint("innocent ", i), 0)
		}
		w.begin(sort, "a", "poison", 0)
		wantGivenUp(w, crashes)
		close(over)
		for i := range innocents {
			w.untilDone(fmt.Sprint("innocent ", i))
		}
	})
}
