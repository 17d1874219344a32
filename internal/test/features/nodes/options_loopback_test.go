package nodes

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/runtime/engine"
)

// TestWarnsOfLoopbackAddress moves a caller to another machine, by changing its member record.
func TestWarnsOfLoopbackAddress(t *testing.T) {
	for address, isLoopback := range map[string]bool{"127.0.0.1:7000": true, "[::1]:7000": true, "localhost:7000": true, "host.example:7000": false} {
		t.Run(address, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				k := newTill(cajun.ExactlyOnce)
				log := new(harness.Log)
				c := neutral.Start(t, 1)
				host := c.Add(k.host(), cajun.WithListen(address), log.Option())
				if err := k.call(neutral.Context(t), c.Node(0), "Add"); err != nil {
					t.Fatal(err)
				}
				wantWarnings(t, log, 0, "loopback")

				for _, machine := range []string{"another machine", "a third one"} {
					err := engine.PartsOf(extend.Engine(c.Node(0))).Actors().Session.Update(neutral.Context(t), func(m *member.Member) { m.Loopback = machine })
					if err != nil {
						t.Fatal(err)
					}
					time.Sleep(time.Second)
				}

				want := 0
				if isLoopback {
					want = 1
				}
				wantWarnings(t, log, want, "advertises a loopback address", "cajun.WithListen", address)

				c.Refuse(0, host)
				c.Refuse(host, 0)
				ctx, cancel := context.WithTimeout(neutral.Context(t), time.Second)
				defer cancel()
				err := k.call(ctx, c.Node(0), "Add")
				if err == nil || strings.Contains(err.Error(), "advertises the loopback address "+address) != isLoopback {
					t.Errorf("the caller gets %v", err)
				}
			})
		})
	}
}
