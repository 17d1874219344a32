package member

import (
	"iter"
	"slices"

	"github.com/cespare/xxhash/v2"
)

// table maps sessions to members. A published table does not change. A modified copy shares all members and most of the
// chains.
type table struct {
	// heads contains one chain of entries per remainder of a session's hash. Its length is a power of two.
	heads []*entry
	count int
}

// entry is one member in a chain. It is immutable.
type entry struct {
	hash   uint64
	member *Member
	next   *entry
}

// maxChain is the maximum average length of the chains.
const maxChain = 4

// get returns the member with this session, or nil.
func (t *table) get(session string) *Member {
	if t.count == 0 {
		return nil
	}
	hash := hashOf(session)
	for e := *t.head(hash); e != nil; e = e.next {
		if e.hash == hash && e.member.Session == session {
			return e.member
		}
	}
	return nil
}

// byHash returns the member whose session has this hash, or nil.
func (t *table) byHash(hash uint64) *Member {
	for e := *t.head(hash); e != nil; e = e.next {
		if e.hash == hash {
			return e.member
		}
	}
	return nil
}

func hashOf(session string) uint64 { return xxhash.Sum64String(session) }

// all yields the members in no particular order.
func (t *table) all() iter.Seq[*Member] {
	return func(yield func(*Member) bool) {
		for _, e := range t.heads {
			for ; e != nil; e = e.next {
				if !yield(e.member) {
					return
				}
			}
		}
	}
}

func (t *table) head(hash uint64) **entry { return &t.heads[hash&uint64(len(t.heads)-1)] }

// clone returns a copy that can be modified with set.
func (t *table) clone() table { return table{heads: slices.Clone(t.heads), count: t.count} }

// set replaces the member with this session, or removes it if m is nil.
func (t *table) set(session string, m *Member) {
	if m != nil && t.count >= maxChain*len(t.heads) {
		t.grow()
	}
	if len(t.heads) == 0 {
		return
	}
	hash := hashOf(session)
	head := t.head(hash)
	rest, found := (*head).without(session)
	if found {
		t.count--
	}
	*head = rest
	if m != nil {
		*head = &entry{hash: hash, member: m, next: rest}
		t.count++
	}
}

func (t *table) grow() {
	old := *t
	t.heads = make([]*entry, max(8, 2*len(old.heads)))
	for _, e := range old.heads {
		for ; e != nil; e = e.next {
			head := t.head(e.hash)
			*head = &entry{hash: e.hash, member: e.member, next: *head}
		}
	}
}

// without returns a chain without the entry of a session, and whether there was one.
func (e *entry) without(session string) (*entry, bool) {
	if e == nil {
		return nil, false
	}
	if e.member.Session == session {
		return e.next, true
	}
	rest, found := e.next.without(session)
	if !found {
		return e, false
	}
	return &entry{hash: e.hash, member: e.member, next: rest}, true
}
