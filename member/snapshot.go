package member

import (
	"cmp"
	"iter"
	"slices"
	"strings"

	"github.com/cajun-go/cajun/internal/protocol"
)

// Snapshot contains the members at one revision. It is immutable.
type Snapshot struct {
	// Both lists contain all members. They are not maps, because each change copies them.
	bySession, byAge []*Member
	// unreachable contains the reasons why members are unreachable.
	unreachable map[string]string
	revision    int64
	generation  uint64
	// changed is closed when the members change. advanced is also closed when only the revision increases.
	changed, advanced chan struct{}
}

// Get returns a copy of the member with this session, and whether it exists.
func (s *Snapshot) Get(session string) (Member, bool) {
	if m := s.Find(session); m != nil {
		return *m, true
	}
	return Member{}, false
}

// Has reports whether there is a member with this session.
func (s *Snapshot) Has(session string) bool { return s.Find(session) != nil }

// Find returns the member with this session, or nil. It does not copy the member. Do not modify the result, because
// snapshots share it.
func (s *Snapshot) Find(session string) *Member {
	if i, found := s.search(session); found {
		return s.bySession[i]
	}
	return nil
}

func (s *Snapshot) search(session string) (index int, found bool) {
	return slices.BinarySearchFunc(s.bySession, session, func(m *Member, session string) int {
		return strings.Compare(m.Session, session)
	})
}

// Len returns the number of members.
func (s *Snapshot) Len() int { return len(s.byAge) }

// All yields all members, the oldest first. Do not modify them, because snapshots share them.
func (s *Snapshot) All() iter.Seq[*Member] { return slices.Values(s.byAge) }

// Youngest yields all members, the youngest first.
func (s *Snapshot) Youngest() iter.Seq[*Member] {
	return func(yield func(*Member) bool) {
		for _, m := range slices.Backward(s.byAge) {
			if !yield(m) {
				return
			}
		}
	}
}

// Protocol returns the lowest protocol of all members. Package protocol explains what may depend on it.
func (s *Snapshot) Protocol() protocol.Version {
	lowest := protocol.Own
	for _, m := range s.byAge {
		lowest = min(lowest, m.Protocol)
	}
	return lowest
}

// OlderHosts yields the members that host a kind and run an older protocol. They cannot load actors whose rows only later
// protocols know. kind is an identity, or empty for all kinds.
func (s *Snapshot) OlderHosts(kind string, than protocol.Version) iter.Seq[*Member] {
	return func(yield func(*Member) bool) {
		for _, m := range s.byAge {
			if m.Protocol < than && !m.ClientOnly && (kind == "" || m.Hosts(kind)) && !yield(m) {
				return
			}
		}
	}
}

// Revision returns the revision of the store up to which the snapshot is complete.
func (s *Snapshot) Revision() int64 { return s.revision }

// Generation returns the number of changes of the members that this view has seen.
func (s *Snapshot) Generation() uint64 { return s.generation }

// Older compares two members by age, and then by session.
func Older(a, b *Member) int {
	if a.Created != b.Created {
		return cmp.Compare(a.Created, b.Created)
	}
	return cmp.Compare(a.Session, b.Session)
}

// draft is the next snapshot while the view builds it.
type draft struct {
	Snapshot
	changes []change
}

// change is the change of one member. before is nil if the member has joined, and after is nil if it has left.
type change struct{ before, after *Member }

// set replaces the member with this session, or removes it if m is nil.
func (d *draft) set(session string, m *Member) {
	before := d.Find(session)
	if before == m {
		return
	}
	if len(d.changes) == 0 {
		d.bySession, d.byAge = slices.Clone(d.bySession), slices.Clone(d.byAge)
	}
	d.changes = append(d.changes, change{before, m})
	at, _ := d.search(session)
	if before != nil {
		age, _ := slices.BinarySearchFunc(d.byAge, before, Older)
		if m != nil && m.Created == before.Created {
			d.bySession[at], d.byAge[age] = m, m
			return
		}
		d.bySession, d.byAge = slices.Delete(d.bySession, at, at+1), slices.Delete(d.byAge, age, age+1)
	}
	if m != nil {
		age, _ := slices.BinarySearchFunc(d.byAge, m, Older)
		d.bySession, d.byAge = slices.Insert(d.bySession, at, m), slices.Insert(d.byAge, age, m)
	}
}
