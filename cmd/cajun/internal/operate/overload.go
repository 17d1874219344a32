package operate

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

// overloaded returns one finding for each node that refuses calls, or whose new work has waited for room for at least some time.
func overloaded(c *adminv1.GetClusterResponse, atLeast time.Duration) (all []finding) {
	for _, m := range c.GetMembers() {
		lanes := slices.DeleteFunc(slices.Clone(m.GetLoad().GetLanes()), func(l *adminv1.Lane) bool {
			return !l.GetRefuses() && l.GetLongestWait().AsDuration() < atLeast
		})
		if len(lanes) == 0 {
			continue
		}
		f := finding{Type: "overload", What: "node " + m.GetName(), Node: m.GetName(), Bottleneck: lanes[0].GetBottleneck(), Why: whyOverloaded(lanes)}
		for _, l := range lanes {
			f.Waiting += int(l.GetWaiting())
			if l.GetWaiting() > 0 {
				f.Since = earliest(f.Since, new(time.Now().Add(-l.GetLongestWait().AsDuration())))
			}
		}
		all = append(all, f)
	}
	return all
}

// whyOverloaded describes the first lane, which is the worst one, and names the bottlenecks of the others.
func whyOverloaded(lanes []*adminv1.Lane) string {
	worst := lanes[0]
	verb := "delays"
	if worst.GetRefuses() {
		verb = "refuses"
	}
	work := "new actors"
	if worst.GetMethod() != "" {
		work = "calls of " + strings.TrimSpace(worst.GetKind()+" "+worst.GetMethod())
	}
	why := fmt.Sprintf("overloaded (%s): it %s %s, because %s: %s", cmp.Or(worst.GetBottleneck(), "no bottleneck yet"), verb, work,
		worst.GetReason(), worst.GetAdvice())
	if len(lanes) == 1 {
		return why
	}
	var others []string
	for _, l := range lanes[1:] {
		others = append(others, cmp.Or(l.GetBottleneck(), "no bottleneck yet"))
	}
	slices.Sort(others)
	return fmt.Sprintf("%s; also other calls (%s)", why, strings.Join(slices.Compact(others), ", "))
}
