package processes

import (
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
)

// TestIsNewWarnsAtCrash has three questions that are false after a crash. A stored step answers two of them, and only the crash the last one.
func TestIsNewWarnsAtCrash(t *testing.T) {
	for _, logsKeys := range []bool{false, true} {
		t.Run(fmt.Sprint(logsKeys), func(t *testing.T) {
			fakeTime(t, func(t *testing.T) {
				s := newServices()
				log := new(logDiary)
				var lines atomic.Int64
				numbered := &slog.HandlerOptions{ReplaceAttr: func(_ []string, a slog.Attr) slog.Attr {
					if a.Key == slog.TimeKey { // the diary keeps equal lines once
						return slog.Int64("line", lines.Add(1))
					}
					return a
				}}
				options := []cajun.Option{cajun.WithLogger(slog.New(slog.NewTextHandler(log, numbered)))}
				if logsKeys {
					options = append(options, cajun.WithLoggedKeys())
				}
				var isDeployed atomic.Bool
				c, pid := startOne(t, func(p *process) error {
					check := func(p *process) error {
						if isDeployed.Load() && p.IsNew("check") {
							t.Error("the answer before a stored step is true")
						}
						return nil
					}
					if err := errors.Join(check(p), cajun.All(p, "all", 0, check), s.note(p, "toll")); err != nil {
						return err
					}
					if !isDeployed.Load() {
						time.Sleep(2 * time.Second) // until its node is dead
					} else if p.IsNew("levy") {
						t.Error("the answer at the crash is true")
					}
					return setEnd(p, 1)
				}, options...)
				time.Sleep(time.Second)
				c.Kill(0)
				isDeployed.Store(true)
				c.Restart(0)
				await(t, pid, "end")
				log.mu.Lock()
				defer log.mu.Unlock()
				if text := fmt.Sprint(log.names); strings.Count(text, "IsNew is false") != 1 || strings.Contains(text, "name=levy") != logsKeys {
					t.Errorf("the log is %s", text)
				}
			})
		})
	}
}

// TestIsNewWarnsBesideUnreachedStep has a stored step that the code has not reached when it asks, and that is not behind the place of the question.
func TestIsNewWarnsBesideUnreachedStep(t *testing.T) {
	for _, form := range []string{"removed", "removed before All", "late goroutine"} {
		t.Run(form, func(t *testing.T) {
			fakeTime(t, func(t *testing.T) {
				s := newServices()
				log := new(logDiary)
				var isDeployed atomic.Bool
				ask := func(p *process) error {
					if err := s.note(p, "toll"); err != nil {
						return err
					}
					if !isDeployed.Load() {
						time.Sleep(2 * time.Second) // until its node is dead
					} else if p.IsNew("levy") {
						t.Error("the answer at the crash is true")
					}
					return nil
				}
				c, pid := startOne(t, func(p *process) (err error) {
					side := make(chan error, 1)
					switch {
					case form == "late goroutine":
						go func() {
							if isDeployed.Load() {
								time.Sleep(50 * time.Millisecond)
							}
							side <- s.note(p, "fax")
						}()
					case isDeployed.Load():
						side <- nil
					default:
						side <- s.note(p, "fax")
					}
					if form == "removed" {
						err = ask(p)
					} else {
						err = cajun.All(p, "all", 0, ask)
					}
					if err := errors.Join(err, <-side); err != nil {
						return err
					}
					return setEnd(p, 1)
				}, cajun.WithLogger(slog.New(slog.NewTextHandler(log, nil))))
				time.Sleep(time.Second)
				c.Kill(0)
				isDeployed.Store(true)
				c.Restart(0)
				await(t, pid, "end")
				log.mu.Lock()
				defer log.mu.Unlock()
				if text := fmt.Sprint(log.names); !strings.Contains(text, "IsNew is false") {
					t.Errorf("the log is %s", text)
				}
			})
		})
	}
}
