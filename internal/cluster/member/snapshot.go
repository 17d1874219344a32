package member

import (
	"iter"
	"slices"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// Snapshot contains the members at one revision. It is immutable.
type Snapshot struct {
	members table
	ages    ages
	// unreachable contains the reasons why members are unreachable.
	unreachable map[string]string
	version     clusterVersion
	revision    int64
	generation  uint64
	// changed is closed when the members change. advanced is also closed when only the revision increases.
	changed, advanced chan struct{}
}

// Get returns a copy of the member with this session, and whether it exists.
func (s *Snapshot) Get(session string) (Member, bool) {
	if m := s.members.get(session); m != nil {
		return *m, true
	}
	return Member{}, false
}

// Has reports whether there is a member with this session.
func (s *Snapshot) Has(session string) bool { return s.members.get(session) != nil }

// Find returns the member with this session, or nil. It does not copy the member. Do not modify the result, because
// snapshots share it.
func (s *Snapshot) Find(session string) *Member { return s.members.get(session) }

// Len returns the number of members.
func (s *Snapshot) Len() int { return s.members.count }

// All yields all members, the oldest first. Do not modify them, because snapshots share them.
func (s *Snapshot) All() iter.Seq[*Member] {
	return func(yield func(*Member) bool) {
		for _, a := range s.ages.all {
			if m := a.of(&s.members); m != nil && !yield(m) {
				return
			}
		}
	}
}

// Youngest yields all members, the youngest first.
func (s *Snapshot) Youngest() iter.Seq[*Member] {
	return func(yield func(*Member) bool) {
		for _, a := range slices.Backward(s.ages.all) {
			if m := a.of(&s.members); m != nil && !yield(m) {
				return
			}
		}
	}
}

// Revision returns the revision of the store up to which the snapshot is complete.
func (s *Snapshot) Revision() int64 { return s.revision }

// Generation returns the number of changes of the members that this view has seen.
func (s *Snapshot) Generation() uint64 { return s.generation }

// Service returns how the youngest host that tells it declares a kind, or nil.
func (s *Snapshot) Service(identity string) *statev1.ServiceSchema {
	for m := range s.Youngest() {
		if service := m.Services[identity]; service != nil {
			return service
		}
	}
	return nil
}
