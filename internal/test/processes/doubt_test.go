package processes

import (
	"fmt"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
)

// TestIsNewWarnsAtCrash has two questions that are false after a crash. Stored steps answer the first one, and only the crash the second.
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
					if isDeployed.Load() && p.IsNew("check") {
						t.Error("the answer before a stored step is true")
					}
					if err := s.note(p, "toll"); err != nil {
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
