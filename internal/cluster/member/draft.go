package member

import (
	"cmp"
	"slices"
)

// draft is the next snapshot while the view builds it.
type draft struct {
	Snapshot
	changes []change
}

// change is the change of one member. before is nil if the member has joined, and after is nil if it has left.
type change struct{ before, after *Member }

// remove removes the member with this session, if there is one.
func (d *draft) remove(session string) {
	if before := d.members.get(session); before != nil {
		d.set(change{before: before})
	}
}

// set applies a change.
func (d *draft) set(c change) {
	if len(d.changes) == 0 {
		d.members = d.members.clone()
	}
	if c.after != nil {
		d.members.set(c.after.Session, c.after)
	} else {
		d.members.set(c.before.Session, nil)
	}
	d.changes = append(d.changes, c)
}

// age is the position of a member in the order by age.
type age struct {
	created int64
	session string
}

func ageOf(m *Member) age { return age{m.Created, m.Session} }

func (a age) compare(other age) int {
	return cmp.Or(cmp.Compare(a.created, other.created), cmp.Compare(a.session, other.session))
}

// Older compares two members by age, and then by session.
func Older(a, b Member) int { return ageOf(&a).compare(ageOf(&b)) }

// ages contains the members ordered by age, the oldest first. It may contain members that have left, because removing
// each of them would cost more.
type ages struct {
	all  []age
	left int // number of entries whose member has left or has another age now
}

// after returns the order after the given changes. members contains all members after the changes. Members that join
// are the youngest, so they are appended. Older snapshots share the same array, but do not read that far.
func (o ages) after(changes []change, members *table) ages {
	own := false
	for _, c := range changes {
		if c.before != nil && c.after != nil && c.before.Created == c.after.Created {
			continue
		}
		if c.before != nil {
			o.left++
		}
		if c.after == nil {
			continue
		}
		if last := len(o.all) - 1; last < 0 || o.all[last].compare(ageOf(c.after)) < 0 {
			o.all = append(o.all, ageOf(c.after))
			continue
		}
		i, found := slices.BinarySearchFunc(o.all, ageOf(c.after), age.compare)
		if found {
			o.left--
			continue
		}
		if !own {
			o.all = slices.Clone(o.all)
			own = true
		}
		o.all = slices.Insert(o.all, i, ageOf(c.after))
	}
	if o.left > len(o.all)/2 {
		current := make([]age, 0, 2*members.count)
		for _, a := range o.all {
			if a.of(members) != nil {
				current = append(current, a)
			}
		}
		return ages{all: current}
	}
	return o
}

// of returns the member with this age, or nil if it has left.
func (a age) of(members *table) *Member {
	if m := members.get(a.session); m != nil && m.Created == a.created {
		return m
	}
	return nil
}
