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
				s, log := newServices(), new(logDiary)
				options := []cajun.Option{cajun.WithLogger(slog.New(slog.NewTextHandler(log, nil)))}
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
