package member

import (
	"iter"
	"math/bits"
	"slices"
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
	// orders contains one place per host: the hash of its session, rotated by turned. A hash takes a third of the
	// memory of a session, and every node would store three sessions per host. If two hosts had the same hash, only one
	// of them would be watched. The probability of that is negligible.
	orders  [watchersPerMember][]uint64
	clients []string // sorted
	members *table
}

// placeInOrder returns the place of a host in order n. Each order rotates the hash of the session by another number of
// bits.
func placeInOrder(hash uint64, n int) uint64 { return bits.RotateLeft64(hash, n*64/watchersPerMember) }

// hashAtPlace is the inverse of placeInOrder.
func hashAtPlace(place uint64, n int) uint64 {
	return bits.RotateLeft64(place, -(n * 64 / watchersPerMember))
}

// smallCluster is the maximum number of hosts for which the next hosts in a single order cover all pairs.
const smallCluster = 2*watchersPerMember + 1

// newRing returns the ring of the given members.
func newRing(members *table) ring {
	r := ring{members: members}
	for m := range members.all() {
		if m.ClientOnly {
			r.clients = append(r.clients, m.Session)
			continue
		}
		hash := hashOf(m.Session)
		for n := range r.orders {
			r.orders[n] = append(r.orders[n], placeInOrder(hash, n))
		}
	}
	for _, order := range r.orders {
		slices.Sort(order)
	}
	slices.Sort(r.clients)
	return r
}

// change applies changes to the ring. members contains all members after the changes.
func (r *ring) change(changes []change, members *table) {
	if len(changes) > r.size()/4 { // sorting all hosts again costs less
		*r = newRing(members)
		return
	}
	r.members = members
	for _, c := range changes {
		switch {
		case c.after == nil:
			r.set(c.before.Session, nil)
		case c.before == nil || c.before.ClientOnly != c.after.ClientOnly:
			r.set(c.after.Session, c.after)
		}
	}
}

// set adds a session as a host or a client, like m, or removes the session if m is nil.
func (r *ring) set(session string, m *Member) {
	if i, found := slices.BinarySearch(r.clients, session); found {
		r.clients = slices.Delete(r.clients, i, i+1)
	}
	if m != nil && m.ClientOnly {
		i, _ := slices.BinarySearch(r.clients, session)
		r.clients = slices.Insert(r.clients, i, session)
	}
	hash := hashOf(session)
	for n, order := range r.orders {
		at := placeInOrder(hash, n)
		i, found := slices.BinarySearch(order, at)
		if host := m != nil && !m.ClientOnly; host && !found {
			r.orders[n] = slices.Insert(order, i, at)
		} else if found && !host {
			r.orders[n] = slices.Delete(order, i, i+1)
		}
	}
}

// hosts returns the number of hosts, and size returns the number of members.
func (r ring) hosts() int { return len(r.orders[0]) }
func (r ring) size() int  { return len(r.orders[0]) + len(r.clients) }

// session returns the session of the member with this number.
func (r ring) session(i int) string {
	if i < r.hosts() {
		return r.members.byHash(r.orders[0][i]).Session
	}
	return r.clients[i-r.hosts()]
}

// number returns the number of a member, or -1.
func (r ring) number(session string) int {
	if i, found := slices.BinarySearch(r.orders[0], hashOf(session)); found {
		return i
	}
	if i, found := slices.BinarySearch(r.clients, session); found {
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
	i, _ := slices.BinarySearch(r.orders[n], placeInOrder(r.orders[0][host], n))
	next := r.orders[n][(i+distance+hosts)%hosts]
	i, _ = slices.BinarySearch(r.orders[0], hashAtPlace(next, n))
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
	for n := 0; len(found) < watchersPerMember && n < len(r.clients); n++ {
		found = append(found, r.hosts()+(host+n)%len(r.clients))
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
		found = append(found, r.session(w))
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
		found = append(found, r.session(host))
	}
	return found
}

// arcs contains one section of each order. The section ends with one host, and contains the hosts that it may have to
// watch. The zero value contains the whole orders.
type arcs [watchersPerMember]struct{ from, length uint64 }

// arcsOf returns the arcs of a session.
func (r ring) arcsOf(session string) arcs {
	var a arcs
	i := r.number(session)
	if i < 0 || i >= r.hosts() || r.hosts() <= 2*smallCluster {
		return a
	}
	for n := range r.orders {
		at := placeInOrder(r.orders[0][i], n)
		first := placeInOrder(r.orders[0][r.neighbour(n, i, -n-1)], n)
		a[n].from, a[n].length = first, at-first // modulo 2^64, because the orders wrap around
	}
	return a
}

// have reports whether a session is in one of the arcs.
func (a *arcs) have(session string) bool {
	hash := hashOf(session)
	for n := range a {
		if a[n].length == 0 || placeInOrder(hash, n)-a[n].from <= a[n].length {
			return true
		}
	}
	return false
}
