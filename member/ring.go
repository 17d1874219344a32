package member

import (
	"iter"
	"math/bits"
	"slices"

	"github.com/cespare/xxhash/v2"
)

// watchersPerMember is the number of other members that watch each member. A majority of them decides whether the
// member is unreachable, and two of them together can declare it dead.
const watchersPerMember = 3

// ring defines which members watch each other. Every node computes the same ring from the same members, and a member
// that joins or leaves changes the watchers of only a few others.
//
// The hosts are arranged in several random orders. In each order, the next host watches the previous one. So each host
// watches about as many members as watch it, in clusters of any size. Most members also stay connected with each other
// if half of them are gone. With up to smallCluster hosts, each pair is watched. If there are too few hosts, ClientOnly
// members also watch.
//
// The number of a host is its index in the first order. Clients have the numbers after the last host.
type ring struct {
	// orders contains one place per host: the hash of its session, rotated by turned. If two hosts had the same hash,
	// only one of them would be watched. The probability of that is negligible.
	orders [watchersPerMember][]uint64
	// sessions contains the sessions by their numbers. Those of the clients are sorted.
	sessions []string
}

// turned returns the place of a host in order n. Each order rotates the hash of the session by another number of bits.
func turned(hash uint64, n int) uint64 { return bits.RotateLeft64(hash, n*64/watchersPerMember) }

// turnedBack is the inverse of turned.
func turnedBack(place uint64, n int) uint64 {
	return bits.RotateLeft64(place, -(n * 64 / watchersPerMember))
}

// smallCluster is the maximum number of hosts for which the next hosts in a single order cover all pairs.
const smallCluster = 2*watchersPerMember + 1

// change applies changes of members to the ring.
func (r *ring) change(changes []change) {
	for _, c := range changes {
		if c.before != nil && c.after != nil && c.before.ClientOnly == c.after.ClientOnly {
			continue
		}
		if c.before != nil {
			r.remove(c.before)
		}
		if c.after != nil {
			r.add(c.after)
		}
	}
}

// add adds a member that is not in the ring.
func (r *ring) add(m *Member) {
	if m.ClientOnly {
		i, _ := slices.BinarySearch(r.clients(), m.Session)
		r.sessions = slices.Insert(r.sessions, r.hosts()+i, m.Session)
		return
	}
	hash := xxhash.Sum64String(m.Session)
	for n, order := range r.orders {
		i, _ := slices.BinarySearch(order, turned(hash, n))
		if r.orders[n] = slices.Insert(order, i, turned(hash, n)); n == 0 {
			r.sessions = slices.Insert(r.sessions, i, m.Session)
		}
	}
}

// remove removes a member that is in the ring.
func (r *ring) remove(m *Member) {
	number := r.number(m.Session)
	r.sessions = slices.Delete(r.sessions, number, number+1)
	if m.ClientOnly {
		return
	}
	hash := r.orders[0][number]
	for n, order := range r.orders {
		i, _ := slices.BinarySearch(order, turned(hash, n))
		r.orders[n] = slices.Delete(order, i, i+1)
	}
}

// hosts returns the number of hosts.
func (r ring) hosts() int { return len(r.orders[0]) }

// clients returns the sessions of the clients.
func (r ring) clients() []string { return r.sessions[r.hosts():] }

// number returns the number of a member, or -1.
func (r ring) number(session string) int {
	if i, found := slices.BinarySearch(r.orders[0], xxhash.Sum64String(session)); found {
		return i
	}
	if i, found := slices.BinarySearch(r.clients(), session); found {
		return r.hosts() + i
	}
	return -1
}

// neighbour returns the host that is the given distance behind a host in order n.
func (r ring) neighbour(n, host, distance int) int {
	hosts := r.hosts()
	if n == 0 {
		return (host + distance + hosts) % hosts
	}
	i, _ := slices.BinarySearch(r.orders[n], turned(r.orders[0][host], n))
	next := r.orders[n][(i+distance+hosts)%hosts]
	i, _ = slices.BinarySearch(r.orders[0], turnedBack(next, n))
	return i
}

// watchers returns the numbers of the members that watch a host.
func (r ring) watchers(host int) []int {
	found := make([]int, 0, watchersPerMember)
	for n := 0; n < watchersPerMember && len(found) < r.hosts()-1; n++ {
		if r.hosts() <= smallCluster {
			found = append(found, r.neighbour(0, host, n+1))
			continue
		}
		w := r.neighbour(n, host, 1)
		for distance := 2; w == host || slices.Contains(found, w); distance++ {
			w = r.neighbour(n, host, distance)
		}
		found = append(found, w)
	}
	// Each host starts with another client, so that the clients share the work.
	for n := 0; len(found) < watchersPerMember && n < len(r.clients()); n++ {
		found = append(found, r.hosts()+(host+n)%len(r.clients()))
	}
	return found
}

// watched yields the numbers of the hosts that a member watches, and the member's index among their watchers.
func (r ring) watched(member int) iter.Seq2[int, int] {
	return func(yield func(int, int) bool) {
		for _, host := range r.before(member) {
			if n := slices.Index(r.watchers(host), member); n >= 0 && !yield(host, n) {
				return
			}
		}
	}
}

// before returns the hosts that a member may have to watch.
func (r ring) before(member int) []int {
	var found []int
	switch {
	case r.hosts() <= smallCluster:
		for host := range r.hosts() {
			if host != member {
				found = append(found, host)
			}
		}
	case member < r.hosts():
		for n := range r.orders {
			for distance := 1; distance <= n+1; distance++ { // at most n other hosts are between a host and its watcher
				if host := r.neighbour(n, member, -distance); host != member && !slices.Contains(found, host) {
					found = append(found, host)
				}
			}
		}
	}
	return found
}

// watchersOf returns the sessions that watch a member.
func (r ring) watchersOf(session string) []string {
	i := r.number(session)
	if i < 0 || i >= r.hosts() {
		return nil
	}
	var found []string
	for _, w := range r.watchers(i) {
		found = append(found, r.sessions[w])
	}
	return found
}

// watchedBy returns the sessions that a member watches.
func (r ring) watchedBy(session string) []string {
	i := r.number(session)
	if i < 0 {
		return nil
	}
	var found []string
	for host := range r.watched(i) {
		found = append(found, r.sessions[host])
	}
	return found
}
