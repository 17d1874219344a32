package transaction

import (
	"slices"

	"github.com/cajun-go/cajun/state"
)

// Versions is a list of the versions of actors that a call depends on. If an actor has several entries, the last one counts. nil is
// the empty list.
//
// A list never changes, and shares its memory with the list that it extends. So a call needs no copy, and goroutines need no lock.
type Versions struct {
	last    Version
	earlier *Versions
	length  int
}

// Len returns the number of entries.
func (l *Versions) Len() int {
	if l == nil {
		return 0
	}
	return l.length
}

// With returns the list with further entries at its end.
func (l *Versions) With(entries ...Version) *Versions {
	for _, v := range entries {
		l = &Versions{last: v, earlier: l, length: l.Len() + 1}
	}
	return l
}

// Of returns the version of an actor. known is false if the list has none.
func (l *Versions) Of(actor state.Actor) (v Version, known bool) {
	for ; l != nil; l = l.earlier {
		if a := &l.last.Actor; a.Shard.Number == actor.Shard.Number && *a == actor {
			return l.last, true
		}
	}
	return v, false
}

// All returns the entries that count, which is one for each actor.
func (l *Versions) All() []Version {
	all := make([]Version, 0, l.Len())
	seen := make(map[state.Actor]bool)
	for ; l != nil; l = l.earlier {
		if !seen[l.last.Actor] {
			all = append(all, l.last)
			seen[l.last.Actor] = true
		}
	}
	slices.Reverse(all)
	return all
}

// first returns the list of at most n entries with which l begins.
func (l *Versions) first(n int) *Versions {
	for l != nil && l.length > n {
		l = l.earlier
	}
	return l
}

// commonLength returns the number of entries with which both lists begin, as another node sees them.
func commonLength(a, b *Versions) int {
	n := min(a.Len(), b.Len())
	a = a.first(n)
	b = b.first(n)
	for a != b { // equal pointers share all earlier entries
		if a.last.remote() != b.last.remote() {
			n = a.length - 1
		}
		a = a.earlier
		b = b.earlier
	}
	return n
}

// remote returns the version as another node gets it.
func (v Version) remote() Version {
	v.Local = nil
	return v
}

// Sent is a list that one node has sent to another one. Both remember it, so that the next call of the transaction needs only a Delta.
// The zero value is the empty list, which all nodes know.
type Sent struct {
	// Number identifies the list. A session never gives one number to two lists.
	Number uint64
	List   *Versions
}

// Delta describes a list by its difference from an earlier one. It is only an encoding: the receiver gets exactly the list of the
// sender, or refuses the call.
type Delta struct {
	// Number is that of the described list. The list begins with Kept entries of the list with the number Base, and Added follows.
	Number, Base uint64
	Kept         int
	Added        []Version
}

// DeltaTo returns the description of next for a node that has s.
func (s Sent) DeltaTo(next Sent) *Delta {
	d := &Delta{Number: next.Number, Kept: commonLength(s.List, next.List)}
	if d.Kept > 0 {
		d.Base = s.Number
	}
	d.Added = make([]Version, next.List.Len()-d.Kept)
	for l := next.List; l.Len() > d.Kept; l = l.earlier {
		d.Added[l.length-1-d.Kept] = l.last
	}
	return d
}

// Apply returns the list that d describes. ok is false if that needs another list than s.
func (s Sent) Apply(d *Delta) (next Sent, ok bool) {
	hasBase := d.Base == s.Number && d.Kept >= 0 && d.Kept <= s.List.Len()
	if d.Kept != 0 && !hasBase {
		return next, false
	}
	return Sent{Number: d.Number, List: s.List.first(d.Kept).With(d.Added...)}, true
}
