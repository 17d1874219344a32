package storedwork

import (
	"iter"
	"maps"
	"slices"
	"sync"

	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/internal/cluster/member"
)

// Hosts returns the sorted names of the members that serve a target.
func Hosts(members iter.Seq[*member.Member], t Target) (names []string) {
	for m := range members {
		if serves(m, t) {
			names = append(names, m.Name)
		}
	}
	slices.Sort(names)
	return names
}

func serves(m *member.Member, t Target) bool {
	service := m.Services[t.Kind]
	method := t.Part.Method()
	switch {
	case !m.Hosts(t.Kind):
		return false
	case t.Part == declared.Whole || t.Part == declared.Sent:
		return true
	case t.Part.IsReplies():
		return method == "" || m.Knows(t.Kind, method)
	}
	return declared.Serves(service, t.Part)
}

// HostLog remembers the hosts of a time, because one that has left again may have stored something.
type HostLog struct {
	// Close ends the log.
	Close func()
	view  *member.View

	mu   sync.Mutex
	seen map[string]*member.Member // by session
}

// FollowHosts begins a log. It grows with each host that joins, until the next Take.
func FollowHosts(view *member.View) *HostLog {
	l := &HostLog{view: view, seen: make(map[string]*member.Member)}
	_, l.Close = view.Subscribe(func(_, after *member.Member) bool {
		l.add(after)
		return false // otherwise the view would skip the further changes of a batch
	})
	l.addPresent()
	return l
}

func (l *HostLog) add(m *member.Member) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if isHost(m) {
		l.seen[m.Session] = m
	}
}

func isHost(m *member.Member) bool { return m != nil && len(m.Kinds) > 0 }

func (l *HostLog) addPresent() {
	for m := range l.view.Snapshot().All() {
		l.add(m)
	}
}

// Take returns the hosts that were members at any moment since the previous call.
func (l *HostLog) Take() []*member.Member {
	defer l.addPresent()
	l.mu.Lock()
	defer l.mu.Unlock()
	defer clear(l.seen)
	return slices.Collect(maps.Values(l.seen))
}
