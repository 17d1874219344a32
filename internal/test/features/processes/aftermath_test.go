package processes

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// This file tests what follows a cancellation or a compensation.

// TestCancellationAwaitsDeafStep has no compensation. Only First goes on before the step has ended, also around an All.
func TestCancellationAwaitsDeafStep(t *testing.T) {
	for way, w := range cancellations() {
		t.Run(way, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				d := new(diary)
				c := harness.Start(t, 1, mode, host(func(p *process, n *wrappedInt) error {
					if n.GetValue() == 2 {
						return d.step(p, "next", 0)
					}
					return w.run(p, func(p *process) error {
						return cajun.All(p, "inner", 0, func(p *process) error {
							return p.Step("charge", func(ctx context.Context, key string) error {
								time.Sleep(time.Minute)
								d.write("charge", key)
								return ctx.Err()
							})
						})
					})
				}))
				pid := cajun.NewPid(c.Client(), orders, "17")
				begin(t, pid, 1)
				time.Sleep(5 * time.Second)
				w.cancel(t, c, pid)
				begin(t, pid, 2)
				if way == "stop" || way == "time limit" {
					d.want(t, time.Minute, "next, charge")
				} else {
					d.want(t, time.Minute, "charge, next")
				}
			})
		})
	}
}

func TestCompensatedErrorIsLogged(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		log := new(harness.Log)
		startOne(t, func(p *process) error {
			p.Compensate(func(*process) error { return nil })
			return failWith(p, "charge", cajun.Final(errBusy))
		}, mode, cajun.WithLogger(slog.New(slog.NewTextHandler(log, nil))))
		time.Sleep(time.Minute)
		if text := log.String(); strings.Count(text, "its compensations have run") != 1 || !strings.Contains(text, "error=429") {
			t.Errorf("the log is %s", text)
		}
	})
}

// TestTimeLimitEndsWaitForDeafStep has an All that fails, and waits for its other step.
func TestTimeLimitEndsWaitForDeafStep(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		startOne(t, func(p *process) error {
			first, _ := cajun.First(p, "limit", func(p *process) error {
				return cajun.All(p, "all", 0, func(p *process) error {
					return p.Step("deaf", func(context.Context, string) error { time.Sleep(4 * time.Minute); return nil })
				}, func(p *process) error { p.Sleep("moment", time.Second); return cajun.Final(errBusy) })
			}, func(p *process) error { p.Sleep("time", 10*time.Second); return nil })
			return d.step(p, fmt.Sprint("branch ", first), 0)
		}, mode)
		d.want(t, 15*time.Second, "branch 1")
		time.Sleep(4 * time.Minute)
	})
}
