package member

import "time"

// tolerance is the maximum difference between the two readings before Boot is called. A slewed wall clock gains less
// than that in a TTL (500 parts per million). A sleep that matters is much longer.
const tolerance = 10 * time.Millisecond

// grant is the time in which a session may rely on one acknowledged renewal.
type grant struct {
	sent  Reading
	boot  time.Duration
	allow time.Duration
}

// newGrant returns a grant that starts now. Call it before sending the renewal. Boot is read first. If the machine
// sleeps between the two reads, the grant looks older, which is safe.
func newGrant(c Clock, allow time.Duration) grant {
	boot := c.Boot()
	return grant{sent: c.At(time.Now()), boot: boot, allow: allow}
}

// left returns the remaining time of the grant at now. The grant has ended if the result is 0 or less.
//
// If the two readings differ by less than the tolerance, the larger elapsed time counts. Otherwise the machine has
// slept or the wall clock was set, and Boot distinguishes these cases.
func (g *grant) left(c Clock, now time.Time) time.Duration {
	at := c.At(now)
	mono := at.Mono - g.sent.Mono
	wall := at.Wall - g.sent.Wall
	elapsed := max(mono, wall)
	if apart := wall - mono; apart > tolerance || apart < -tolerance {
		elapsed = max(mono, c.Boot()-g.boot)
	}
	return g.allow - elapsed
}
