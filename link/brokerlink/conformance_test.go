package brokerlink

import (
	"sync/atomic"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/link/linktest"
)

// TestConformance runs the tests of all links with brokers that report missing inboxes in each way, or never. The
// brokers repeat some messages.
func TestConformance(t *testing.T) {
	thorough.Slow(t, "it waits for seconds of real time")
	for name, how := range map[string]reports{"never": never, "later": later, "at once": atOnce} {
		t.Run(name, func(t *testing.T) {
			if name == "never" {
				thorough.Only(t, "without reports, only timeouts show that a node is gone")
			}
			linktest.Run(t, func(testing.TB) func() link.Transport {
				b := newMemory(how)
				var published atomic.Int64
				b.copies = func(string, message) int { return 1 + int(published.Add(1)%3/2) }
				kill := func(e link.Endpoint) {
					b.change(func() { b.inboxes[e.(*endpoint).network.name].remove() })
				}
				return func() link.Transport { return linktest.Killable(New(b), kill) }
			})
		})
	}
}
