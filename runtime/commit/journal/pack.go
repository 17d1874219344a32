package journal

import (
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/nanos"
	"github.com/cajun-go/cajun/state"
)

// This file lets the young processes of queues share rows, because most of them end after a few commits. A pack is a row that contains the
// rows of some processes. It is only an encoding: the actor has ordinary items, repack rewrites an ordinary commit, and readers get ordinary
// rows from pack_row.go.
//
//   - All rows of a process are in one pack, or none is. A commit that changes one of them replaces that pack.
//   - A process gets into a pack only with its start, and stays there while it is young, see isYoung.
//   - Packs are short-lived: the owner unpacks them after maxPackAge.

const (
	// maxPackBytes keeps a pack below the size from which PostgreSQL compresses a row. maxMemberBytes bounds the rows of one process in it.
	maxPackBytes, maxMemberBytes = 1800, maxPackBytes / 2
	// leastStarts is the number of the starts in a commit from which they are packed.
	leastStarts = 2
	// maxPackAge is the time after the start of a packed process at which all of them get rows of their own.
	maxPackAge = time.Second
	// rowsPerMember is the most that a packed process adds to a commit: the deletion of its pack, and two rows.
	rowsPerMember = 3
)

// maxPacked returns how many processes of an actor may be packed, so that each write still fits into a transaction of the store.
func maxPacked(limits state.Limits) int {
	const others = 2*MaxIndexEntries + 4 // and the state, the agenda, a reply and a header
	return (limits.Rows - MaxSharedChanges(limits) - others) / rowsPerMember
}

// pack is a stored row with processes. Nobody modifies it.
type pack struct {
	name    string
	members []member
}

// member is a process with its encoded rows.
type member struct {
	number uint64
	rows   []state.Row
}

func (m member) size() (bytes int) {
	for _, row := range m.rows {
		bytes += len(row.Name) + len(row.Value) + entryOverhead
	}
	return bytes
}

// packs has the packs that the store has after the latest commit, by the numbers of their processes.
type packs map[uint64]*pack

// repacking is what a commit does to the packs.
type repacking struct {
	opened, made []*pack
}

// StartJob is PutProcess for an element of a queue that becomes a process with a new number.
func StartJob(number uint64, row *statev1.StoredTask) Change {
	c := PutProcess(number, row)
	c.startsJob = true
	return c
}

// processOf returns the process that a row or a prefix belongs to, or false.
func processOf(name string) (number uint64, ok bool) {
	isOfProcess := strings.HasPrefix(name, processRow) || strings.HasPrefix(name, stepRow)
	if !isOfProcess || len(name) < len(processRow)+8 {
		return 0, false
	}
	return numberInName(name[len(processRow):]), true
}

// sizeOfRepacking returns at least what packs add to the commit of a write. Its rows can be negative.
func (a *Actor) sizeOfRepacking(t *Write) (size Size) {
	if len(a.packs) == 0 {
		return size
	}
	most := Size{Rows: rowsPerMember * len(a.packs), Bytes: maxMemberBytes * len(a.packs)}
	if t.Unpacks {
		return most
	}

	opened := make([]*pack, 0, 32)
	for i, c := range t.Changes {
		number, isOfProcess := processOf(c.name)
		p := a.packs[number]
		if !isOfProcess || p == nil {
			continue
		}
		if !slices.Contains(opened, p) { // one row goes, and another one comes
			opened = append(opened, p)
			size.Rows += 2
			size.Bytes += maxPackBytes
		}

		next := t.Changes[min(i+1, len(t.Changes)-1)]
		switch {
		case c.EndsProcess() && next.name == RemoveSteps(number).name: // neither needs a row
			size.Rows -= 2
		case !removesSteps(c.name): // the process may leave with its other rows
			size.Rows += 1 + min(len(a.steps[number]), 1)
		}
	}
	return Size{Rows: min(size.Rows, most.Rows), Bytes: min(size.Bytes, most.Bytes)}
}

// repack rewrites the ordinary commit of a stage for the packs, and notes the result in the stage. It changes nothing else.
// A prepared commit only takes processes out, so that its result follows from its turns alone.
func (a *Actor) repack(s *stage, c *state.Commit, isPrepared bool) {
	s.repacking = nil
	stored := a.packs
	if s.cleared {
		stored = nil
	}
	if len(stored) == 0 && len(s.jobs) < leastStarts {
		return
	}

	mayPack := !isPrepared && !s.unpacks
	s.repacking = &repacking{opened: stored.openedBy(s)}
	var members []member
	for _, p := range s.repacking.opened {
		members = append(members, p.members...)
	}
	packed := len(stored) - len(members)
	if mayPack && len(s.jobs) >= leastStarts {
		for _, number := range s.jobs {
			members = append(members, member{number: number})
		}
	}

	isChanged := takeChanges(c, members)
	room := maxPacked(a.shard.Journal.store.Limits())
	kept := members[:0]
	for i, m := range members {
		hasPlace := stored[m.number] != nil || packed < room
		stays := !isChanged[i] && !s.unpacks && stored[m.number] != nil
		if stays || (mayPack && hasPlace && a.isYoung(m)) {
			kept = append(kept, m)
			packed++
		} else {
			c.Put = append(c.Put, m.rows...)
		}
	}

	s.repacking.made = packsOf(kept)
	s.repacking.addTo(c)
	invariant.Check(c.RowCount() <= s.size.Rows+len(clearedRows()), "the size of a stage includes the rows for its packs")
}

// openedBy returns the packs with a process that a stage changes, ordered by name.
func (all packs) openedBy(s *stage) (opened []*pack) {
	if s.unpacks {
		opened = slices.Collect(maps.Values(all))
	}
	for name := range s.changes {
		if number, ok := processOf(name); ok && all[number] != nil {
			opened = append(opened, all[number])
		}
	}
	slices.SortFunc(opened, func(x, y *pack) int { return strings.Compare(x.name, y.name) })
	return slices.Compact(opened)
}

// takeChanges removes what a commit does to the rows of some processes, and applies it to these instead, in the order of the store.
func takeChanges(c *state.Commit, members []member) (isChanged []bool) {
	isChanged = make([]bool, len(members))
	places := make(map[uint64]int, len(members))
	for i, m := range members {
		places[m.number] = i
	}
	// remove removes the rows that match from the member that a name belongs to, and returns that member or nil.
	remove := func(name string, matches func(row, name string) bool) *member {
		number, isOfProcess := processOf(name)
		i, isMember := places[number]
		if !isOfProcess || !isMember {
			return nil
		}
		m := &members[i]
		if !isChanged[i] { // the pack has the same rows
			m.rows = append(make([]state.Row, 0, 2), m.rows...)
			isChanged[i] = true
		}
		m.rows = slices.DeleteFunc(m.rows, func(row state.Row) bool { return matches(row.Name, name) })
		return m
	}
	isSame := func(row, name string) bool { return row == name }

	c.DeletePrefixes = slices.DeleteFunc(c.DeletePrefixes, func(prefix string) bool { return remove(prefix, strings.HasPrefix) != nil })
	c.Delete = slices.DeleteFunc(c.Delete, func(name string) bool { return remove(name, isSame) != nil })
	c.Put = slices.DeleteFunc(c.Put, func(row state.Row) bool {
		m := remove(row.Name, isSame)
		if m != nil {
			m.rows = append(m.rows, row)
		}
		return m != nil
	})
	return isChanged
}

// isYoung reports whether a process may be in a pack: it is small, has at most one step, and neither waits nor has failed. So the next
// owner loads its actor at once, and the archive needs none of its rows.
func (a *Actor) isYoung(m member) bool {
	row := a.bySequence[m.number]
	runs := row != nil && row.GetRetry() == nil && row.GetWaitsNanos() == 0
	return runs && len(m.rows) <= 2 && m.size() <= maxMemberBytes
}

// packsOf divides processes into packs.
func packsOf(members []member) (made []*pack) {
	for len(members) > 0 {
		n, bytes := 1, members[0].size()
		for n < len(members) && bytes+members[n].size() <= maxPackBytes {
			bytes += members[n].size()
			n++
		}
		made = append(made, &pack{name: numberedName(packRow, members[0].number), members: slices.Clone(members[:n])})
		members = members[n:]
	}
	return made
}

// addTo adds the rows of the packs to a commit.
func (r *repacking) addTo(c *state.Commit) {
	for _, p := range r.made {
		c.Put = append(c.Put, p.encode())
	}
	for _, old := range r.opened {
		if !slices.ContainsFunc(r.made, func(p *pack) bool { return p.name == old.name }) {
			c.Delete = append(c.Delete, old.name)
		}
	}
}

// applyRepacking is the part of applied for the packs.
func (a *Actor) applyRepacking(s *stage) {
	if s.repacking == nil && len(a.packs) == 0 {
		return
	}
	if s.repacking == nil { // another node has stored the commit, and Restore has made its stage again
		var c state.Commit
		_ = s.addItemRows(&c, a.ClusterVersion()) // it has succeeded before
		a.repack(s, &c, true)
	}

	if s.cleared || a.packs == nil {
		a.own().packs = make(packs)
	}
	if r := s.repacking; r != nil {
		for _, p := range r.opened {
			for _, m := range p.members {
				delete(a.packs, m.number)
			}
		}
		a.packs.add(r.made...)
	}
	if len(a.packs) == 0 {
		a.own().packs = nil
	}
}

func (all packs) add(more ...*pack) {
	for _, p := range more {
		for _, m := range p.members {
			all[m.number] = p
		}
	}
}

// UnpackDue returns when the actor needs a write with Unpacks, in Unix nanoseconds, or 0 for never.
func (a *Actor) UnpackDue() int64 {
	a.assertLocked()
	if a.draft != nil && a.staged.unpacks {
		return 0
	}

	oldest := uint64(math.MaxUint64)
	if a.draft != nil && len(a.staged.jobs) >= leastStarts {
		oldest = a.staged.jobs[0]
	}
	for number := range a.packs {
		oldest = min(oldest, number)
	}
	if oldest == math.MaxUint64 {
		return 0
	}

	started := a.shard.Journal.clock.Now() // if it has just ended, the others are looked at later
	if row := a.bySequence[oldest]; row != nil {
		started = row.GetStartedNanos()
	}
	return nanos.Add(started, maxPackAge)
}
