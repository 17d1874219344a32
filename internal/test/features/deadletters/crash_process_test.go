package deadletters

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/cajun-go/cajun/runtime/task/attempt"
)

func TestPoisonedProcessIsGivenUp(t *testing.T) { forEach(t, processSorts(), testPoisonIsGivenUp) }

func TestPoisonedActivationInProcess(t *testing.T) {
	forEach(t, processSorts(), testPoisonedActivation)
}

func TestOrdinaryCrashesOfProcesses(t *testing.T) { forEach(t, processSorts(), testOrdinaryCrashes) }

func TestHealthyProcessPaysNoCommit(t *testing.T) {
	forEach(t, processSorts(), testHealthyWorkPaysNoCommit)
}

// TestFinishedStepResetsCrashes: each of two steps is hit by as many crashes as a process with one attempt survives.
func TestFinishedStepResetsCrashes(t *testing.T) {
	forEach(t, []string{step}, func(t *testing.T, sort string) {
		w := newWorld(t, 0, 1)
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
	forEach(t, []string{step, slowStep, timer, message}, func(t *testing.T, sort string) {
		maxAttempts := 1
		delay := time.Duration(0)
		crashes := attempt.MinCrashes
		if sort == slowStep {
			sort = step
			maxAttempts = 0
			delay = 5 * time.Second
			crashes = 0
		}
		w := newWorld(t, 0, maxAttempts)
		over := make(chan struct{})
		w.work = func(ctx context.Context, name string) error {
			if name == "poison" {
				if err := take(ctx, delay+300*time.Millisecond); err != nil {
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
			w.begin(step, fmt.Sprint(i), fmt.Sprint("innocent ", i), 0)
		}
		w.begin(sort, "a", "poison", 0)
		wantGivenUp(w, crashes)
		close(over)
		for i := range innocents {
			w.untilDone(fmt.Sprint("innocent ", i))
		}
	})
}
