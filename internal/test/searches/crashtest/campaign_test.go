//go:build slow && unix

package crashtest

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// TestCampaign kills, stops and restarts random nodes under load. Afterwards it checks the delivery
// guarantee of every call.
func TestCampaign(t *testing.T) {
	t.Parallel()
	thorough.Only(t, "random faults take half a minute")
	const nodes = 4
	length := 5 * time.Second
	if *long > 0 {
		length = *long
	}
	rnd := seed.For(t).Rand

	c := start(t, nodes, usualTTL)
	load := begin(c, 12, 60)
	for end := time.Now().Add(length); time.Now().Before(end) && !t.Failed(); {
		c.injectFault(rnd)
		before := load.made()
		c.eventually("calls are answered again", func() bool { return load.made() > before+100 })
	}
	load.end()
	load.checkAnswered(t, false)
	load.audit(t)
}

// injectFault kills or stops one or two nodes. All nodes are running again when it returns.
func (c *cluster) injectFault(rnd *rand.Rand) {
	c.t.Helper()
	hit := rnd.Perm(len(c.nodes))[:1+rnd.IntN(2)]
	switch what := rnd.IntN(5); what {
	case 0: // stopped, sometimes for longer than the lease
		for _, i := range hit {
			c.nodes[i].Stop()
		}
		stopped := time.Now()
		pause(time.Duration(rnd.Int64N(int64(3 * c.ttl / 2))))
		for _, i := range hit {
			c.nodes[i].Resume()
		}
		c.t.Logf("stopped %v for a while", hit)
		// A node that has lost its session ends by itself. Other nodes continue.
		for _, i := range hit {
			if c.hasEnded(i, stopped) {
				c.restart(i)
			}
		}
	default:
		for _, i := range hit {
			c.nodes[i].Kill()
		}
		if what == 1 { // restarted at once
			pause(time.Duration(rnd.Int64N(int64(500 * time.Millisecond))))
		}
		for _, i := range hit {
			c.restart(i)
		}
		c.t.Logf("killed %v", hit)
	}
}

// hasEnded waits until a node that was stopped at that time has either ended or renewed its lease. It returns true if the node has ended.
func (c *cluster) hasEnded(i int, stopped time.Time) (ended bool) {
	c.t.Helper()
	node := c.nodes[i]
	pause(c.ttl - time.Since(stopped)) // from now on, the node is ready only with a renewal after the stop
	id := fmt.Sprint(stopped.UnixNano())
	_ = node.TryTell("renewed %s", id) // it may have ended
	c.eventually("the stopped node has renewed its lease or has ended", func() bool {
		_, renewed, _ := node.Find("renewed " + id)
		_, ended, _ = node.Find("ended ")
		return renewed || ended
	})
	if ended {
		node.Await("ended lost")
		node.Wait(c.t.Context())
	}
	return ended
}

// pause waits for d. Some tests need real time to pass.
func pause(d time.Duration) { <-time.After(d) }
