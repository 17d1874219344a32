//go:build slow && linux

package standby

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/cajun-go/cajun/internal/test/searches/crashtest/internal/process"
	"github.com/cajun-go/cajun/internal/test/support/seed"
)

// condition is what the standby does during a fault.
type condition string

const (
	healthy condition = "healthy"
	killed  condition = "killed"
	frozen  condition = "frozen"
)

// fault puts the standby into a condition, lets events happen, and ends with the standby's return or with a failover to it.
type fault struct {
	standby   condition
	events    []event
	failsOver bool
}

// event is a part of a fault. It returns only after it has hit something, so a campaign cannot pass without its faults.
type event struct {
	name   string
	happen func(*cluster, seed.Random)
}

func cancelledWaits() event    { return event{"cancelled waits", (*cluster).cancelWaits} }
func killedConnections() event { return event{"killed connections", (*cluster).killConnections} }
func shortDelay() event        { return event{"delayed commits", (*cluster).delayCommits} }
func timeouts() event          { return event{"commits that time out", (*cluster).awaitTimeouts} }
func restartedPrimary() event  { return event{"a restart of the primary", (*cluster).restartPrimary} }
func killedNode() event        { return event{"a killed node", (*cluster).killNode} }
func restartedNode() event     { return event{"a restart of a node", (*cluster).restartNode} }

func (f fault) String() string {
	parts := []string{string(f.standby) + " standby"}
	for _, e := range f.events {
		parts = append(parts, e.name)
	}
	if f.failsOver {
		parts = append(parts, "a failover")
	}
	return strings.Join(parts, ", ")
}

// suffer causes a fault. Afterwards, the primary has a synchronous standby again, and all nodes have started.
func (c *cluster) suffer(f fault, random seed.Random) {
	switch f.standby {
	case killed:
		c.standby.Kill()
	case frozen:
		c.standby.Freeze()
	}
	for _, e := range f.events {
		e.happen(c, random)
	}

	if f.failsOver {
		c.primary.Kill() // before the standby returns, which must not catch up
	}
	switch f.standby {
	case killed:
		check(c.t, c.standby.Start())
	case frozen:
		c.standby.Thaw()
	}
	if f.failsOver {
		check(c.t, c.standby.Promote())
		c.primary, c.standby = c.standby, c.primary
		check(c.t, c.standby.Follow(c.primary))
	}

	// A later failover is only safe to a synchronous standby.
	check(c.t, c.primary.AwaitSynchronous())
	c.awaitNodes()
}

// strikes is how often an event cancels waits or kills connections. The first strike hits commits, and later ones also hit the
// searches for their outcomes. Between two strikes, these searches queue up and share transactions.
const (
	strikes     = 20
	strikePause = 100 * time.Millisecond
)

// strike repeats hit until it has had victims often enough.
func (c *cluster) strike(what string, hit func() (victims int)) {
	total := 0
	for range strikes {
		c.await("there are "+what, func() bool {
			victims := hit()
			total += victims
			return victims > 0
		})
		c.hold(strikePause)
	}
	c.t.Logf("%d %s", total, what)
}

func (c *cluster) cancelWaits(seed.Random) {
	c.strike("cancelled waits", func() int {
		cancelled, err := c.primary.CancelWaits()
		check(c.t, err)
		return cancelled
	})
}

// killConnections kills the connections that wait for the standby, and a random share of the others.
func (c *cluster) killConnections(random seed.Random) {
	const terminate = `
select pid::text from pg_stat_activity
where case when backend_type = 'client backend' and pid <> pg_backend_pid() and (wait_event = 'SyncRep' or pid % 4 = $1)
  then pg_terminate_backend(pid) end`
	c.awaitWaiting()
	c.strike("killed connections", func() int { return len(c.query(terminate, random.IntN(4))) })
}

// delayCommits lets commits wait, but not until their timeout.
func (c *cluster) delayCommits(random seed.Random) {
	c.awaitWaiting()
	c.hold(random.Below(3 * time.Second))
}

// awaitTimeouts waits until the nodes have given up commits, and have had time to search for their outcomes.
func (c *cluster) awaitTimeouts(random seed.Random) {
	first := c.awaitWaiting()
	c.await("a commit has timed out", func() bool {
		now := c.waiting()
		return slices.ContainsFunc(first, func(id string) bool { return !slices.Contains(now, id) })
	})
	c.hold(4*time.Second + random.Below(6*time.Second))
}

// restartPrimary kills the primary while commits wait. Its recovery makes them visible, and no client gets a warning.
func (c *cluster) restartPrimary(random seed.Random) {
	c.awaitWaiting()
	c.primary.Kill()
	check(c.t, c.primary.Start())
	c.awaitWaiting() // the nodes are back
	c.awaitRetries(random)
}

func (c *cluster) killNode(random seed.Random) {
	c.awaitWaiting()
	c.kill(random.IntN(len(c.nodes)))
	c.awaitRetries(random)
}

func (c *cluster) restartNode(random seed.Random) {
	c.awaitWaiting()
	node := random.IntN(len(c.nodes))
	c.kill(node)
	c.launch(node)
	c.awaitRetries(random)
}

// awaitRetries lets a fault last until the clients have repeated their calls.
func (c *cluster) awaitRetries(random seed.Random) {
	c.hold(attemptTimeout + time.Second + random.Below(2*time.Second))
}

// awaitWaiting waits until transactions wait for the standby, and returns their IDs.
func (c *cluster) awaitWaiting() (ids []string) {
	c.await("a commit waits for the standby", func() bool {
		ids = c.waiting()
		return len(ids) > 0
	})
	return ids
}

// waiting returns the IDs of the transactions that wait for the standby.
func (c *cluster) waiting() []string {
	return c.query("select backend_xid::text from pg_stat_activity where wait_event = 'SyncRep' and backend_xid is not null")
}

// query returns a column of texts from the primary.
func (c *cluster) query(sql string, args ...any) []string {
	ctx, cancel := context.WithTimeout(c.t.Context(), process.Limit(patience))
	defer cancel()
	db, err := pgx.Connect(ctx, c.primary.Conn)
	check(c.t, err)
	defer db.Close(ctx)

	rows, err := db.Query(ctx, sql, args...)
	check(c.t, err)
	texts, err := pgx.CollectRows(rows, pgx.RowTo[string])
	check(c.t, err)
	return texts
}
