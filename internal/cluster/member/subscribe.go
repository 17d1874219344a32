package member

import (
	"slices"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/sleep"
)

// subscriber is notified of the changes that concern it.
type subscriber struct {
	concerns func(before, after *Member) bool
	news     sleep.Bell
}

// Subscribe returns a channel that gets a token after each change that concerns the caller, and a function that ends
// the subscription. So a change in a large cluster wakes only the goroutines that must handle it. Several changes may
// share one token.
//
// The function concerns gets each member before and after its change. The argument before is nil if the member has
// joined, and after is nil if it has left. The function must be fast, and must not call the view.
func (v *View) Subscribe(concerns func(before, after *Member) bool) (news <-chan struct{}, cancel func()) {
	s := &subscriber{concerns: concerns, news: sleep.NewBell()}
	v.mu.Lock()
	defer v.mu.Unlock()
	v.subscribers[s] = struct{}{}
	return s.news, func() {
		v.mu.Lock()
		defer v.mu.Unlock()
		delete(v.subscribers, s)
	}
}

// notify notifies the subscribers of changes. The caller holds v.mu.
func (v *View) notify(changes []change) {
	invariant.Held(&v.mu)

	for s := range v.subscribers {
		if slices.ContainsFunc(changes, func(c change) bool { return s.concerns(c.before, c.after) }) {
			s.news.Ring()
		}
	}
}

// Left reports whether a member has left. Use it as an argument of Subscribe.
func Left(_, after *Member) bool { return after == nil }
