package member

import (
	"fmt"
	"slices"
	"strings"
)

// findUnreachable returns the members that must take no shards because too many others cannot reach them, with the
// reasons. It is a pure function of the data in the metadata store. So all nodes get the same result, and no node
// relies only on its own network.
//
// The largest group of members that can communicate with each other stays. Of equal groups, the group with the oldest
// member stays. So half of a cluster continues when the network is partitioned.
//
// Within the group, a member is excluded if more than half of its watchers cannot reach it. It is also excluded if it
// cannot communicate with any member that it watches. The member with the most failures is excluded first, and of
// equals the youngest. At least one member stays. See also excludeUndialable.
//
// The cost is a few operations per report as long as no member has a majority against it. Otherwise it is proportional
// to the number of members.
func findUnreachable(r ring, members *table, reports map[string]storedReport) map[string]string {
	j := &evaluation{ring: r, members: members, links: make([]linkState, r.hosts()*watchersPerMember)}
	for watcher, report := range reports {
		j.add(watcher, report.Report)
	}
	slices.Sort(j.suspects)
	j.suspects = slices.Compact(j.suspects)
	j.excluded, j.left = make([]bool, r.size()), r.hosts()
	j.dials = true
	if !slices.ContainsFunc(j.suspects, func(i int) bool { return j.failures(i) > 0 }) {
		return nil
	}
	j.dials = false
	j.created = make([]int64, r.hosts())
	for i := range j.created {
		j.created[i] = members.get(r.session(i)).Created
	}
	j.keepLargestGroup()
	j.exclude()
	j.excludeUndialable()
	found := make(map[string]string)
	for i := range r.hosts() {
		if j.excluded[i] {
			found[r.session(i)] = j.why(i, reports)
		}
	}
	return found
}

// evaluation is the state of one call of findUnreachable. Members are identified by their numbers in the ring.
type evaluation struct {
	ring    ring
	members *table
	// links contains the reports of the watchers. The n-th watcher of host i has the index i*watchersPerMember+n.
	links []linkState
	// suspects contains the hosts that appear in a report or have written one.
	suspects []int
	// excluded marks the excluded members, and left is the number of hosts that are not excluded.
	excluded []bool
	left     int
	// dials is set if reports from watchers that can communicate with a host also count.
	dials bool
	// created contains the revisions at which the hosts were created. All are different, and the oldest host has the
	// lowest.
	created []int64
}

// linkState is the report of a watcher about a host.
type linkState uint8

const (
	reaches linkState = iota
	// cannotDial means that the watcher can communicate with the host only because the host has dialed it.
	cannotDial
	cannotTalk
	// looksDead does not count as a failure. Two such reports remove the host, or its lease expires.
	looksDead
)

// add adds a report. It ignores members that the author does not watch.
func (j *evaluation) add(watcher string, report Report) {
	w := j.ring.number(watcher)
	if w < 0 {
		return
	}
	for session, u := range report {
		i := j.ring.number(session)
		if i < 0 || i >= j.ring.hosts() {
			continue
		}
		n := slices.Index(j.ring.watchers(i), w)
		if n < 0 {
			continue
		}
		link := &j.links[i*watchersPerMember+n]
		switch {
		case u.Refused && u.Record == j.members.get(session).Modified:
			*link = looksDead
			continue
		case u.Linked:
			*link = cannotDial
		default:
			*link = cannotTalk
		}
		j.suspects = append(j.suspects, i)
		if w < j.ring.hosts() {
			j.suspects = append(j.suspects, w)
		}
	}
}

// failures returns the number of reports against a host among members that are not excluded. It returns 0 if they are
// too few to exclude the host.
func (j *evaluation) failures(i int) int {
	watchers := 0
	failing := 0
	for n, w := range j.ring.watchers(i) {
		if !j.excluded[w] {
			watchers++
			if link := j.links[i*watchersPerMember+n]; link == cannotTalk || (j.dials && link == cannotDial) {
				failing++
			}
		}
	}
	watched := 0
	apart := 0
	last := 0
	for m, n := range j.ring.watched(i) {
		if !j.excluded[m] {
			watched = watched + 1
			last = m
			if j.links[m*watchersPerMember+n] == cannotTalk {
				apart++
			}
		}
	}
	// If a host watches only one member, and no watcher can dial that one, the fault is not the host's.
	if 2*failing > watchers || (apart == watched && (watched > 1 || (watched == 1 && !j.isUndialable(last)))) {
		return failing + apart
	}
	return 0
}

// isUndialable reports whether a host has all its watchers, and each of them reports that it cannot dial it.
func (j *evaluation) isUndialable(i int) bool {
	return !slices.ContainsFunc(j.links[i*watchersPerMember:][:watchersPerMember], func(l linkState) bool {
		return l != cannotDial && l != cannotTalk
	})
}

// keepLargestGroup excludes all members that cannot communicate with the largest group.
func (j *evaluation) keepLargestGroup() {
	above := make([]int, len(j.excluded)) // a forest with one tree per group
	for i := range above {
		above[i] = i
	}
	top := func(i int) int {
		for above[i] != i {
			above[i] = above[above[i]]
			i = above[i]
		}
		return i
	}
	for i := range j.ring.hosts() {
		for n, w := range j.ring.watchers(i) {
			if link := j.links[i*watchersPerMember+n]; link == reaches || link == cannotDial {
				above[top(i)] = top(w)
			}
		}
	}
	groups := make([]group, len(above))
	for i := range above {
		g := &groups[top(i)]
		g.members++
		if i < j.ring.hosts() {
			g.hosts++
			if g.hosts == 1 || j.created[i] < g.oldest {
				g.oldest = j.created[i]
			}
		}
	}
	best := top(0)
	for i := range groups {
		if groups[i].beats(groups[best]) {
			best = i
		}
	}
	j.left = groups[best].hosts
	for i := range above {
		j.excluded[i] = top(i) != best
	}
}

// group is a set of members that can communicate with each other.
type group struct {
	hosts, members int
	oldest         int64 // when the oldest host was created
}

// beats reports whether g stays instead of other.
func (g group) beats(other group) bool {
	switch {
	case g.hosts != other.hosts:
		return g.hosts > other.hosts
	case g.members != other.members:
		return g.members > other.members
	}
	return g.oldest < other.oldest
}

// exclude excludes hosts one by one, starting with the most failures, until there are no failures among the remaining
// hosts.
func (j *evaluation) exclude() {
	failures := make([]int, j.ring.hosts())
	count := func(i int) {
		failures[i] = 0
		if !j.excluded[i] {
			failures[i] = j.failures(i)
		}
	}
	for _, i := range j.suspects {
		count(i)
	}
	for j.left > 1 {
		worst := j.suspects[0]
		for _, i := range j.suspects {
			if failures[i] > failures[worst] || (failures[i] == failures[worst] && j.created[i] > j.created[worst]) {
				worst = i
			}
		}
		if failures[worst] == 0 {
			return
		}
		j.excluded[worst] = true
		j.left--
		count(worst)
		// The failures have changed only for its neighbours.
		for _, w := range j.ring.watchers(worst) {
			if w < len(failures) && slices.Contains(j.suspects, w) {
				count(w)
			}
		}
		for m := range j.ring.watched(worst) {
			if slices.Contains(j.suspects, m) {
				count(m)
			}
		}
	}
}

// excludeUndialable excludes hosts that most of their watchers cannot dial, although they can communicate over a
// connection that the host has opened. Other nodes cannot reach such a host.
//
// If this would leave no more than half of the hosts, they probably have a common fault, such as certificates that have
// all expired. Then no host is excluded, and they continue with their existing connections.
func (j *evaluation) excludeUndialable() {
	out := slices.Clone(j.excluded)
	left := j.left
	j.dials = true
	j.exclude()
	if 2*j.left <= left {
		j.excluded = out
		j.left = left
	}
}

// why returns the reason for humans why a host was excluded.
func (j *evaluation) why(i int, reports map[string]storedReport) string {
	var reasons []string
	for _, w := range j.ring.watchers(i) {
		watcher := j.ring.session(w)
		if u, ok := reports[watcher].Report[j.ring.session(i)]; ok {
			reasons = append(reasons, fmt.Sprintf("from node %s: %s", j.members.get(watcher).Name, u.Reason))
		}
	}
	if len(reasons) == 0 {
		return "it cannot reach the other nodes"
	}
	return strings.Join(reasons, "; ")
}
