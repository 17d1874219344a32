package operate

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

// hotActors returns the actors that transactions across nodes have mostly blocked for at least some time. The longest queue is first.
func hotActors(actors []*adminv1.Actor, atLeast time.Duration) (all []finding) {
	for _, a := range actors {
		since := moment(a.GetRemoteSince())
		if since == nil || time.Since(*since) < atLeast {
			continue
		}

		f := about("hot_actor", a.GetKind(), a.GetKey(), "")
		f.Node = a.GetNode()
		f.Since = since
		f.Waiting = int(a.GetQueued())
		f.Why = fmt.Sprintf("hot actor: transactions across nodes block it %.0f%% of the time: give it and the other actors of "+
			"these transactions one home, or change it with one-way calls", 100*a.GetRemoteShare())
		f.alike = "hot " + a.GetKind()
		all = append(all, f)
	}
	slices.SortStableFunc(all, func(a, b finding) int { return cmp.Compare(b.Waiting, a.Waiting) })
	return all
}
