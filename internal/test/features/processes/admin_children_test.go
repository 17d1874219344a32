package processes

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
)

// children returns the statuses of the processes that child has started, in the order of their starts.
func (w *adminOrders) children() string {
	w.Helper()
	actor, err := extend.Engine(w.Node(w.node)).Admin().GetActor(w.Context(), &adminv1.GetActorRequest{Kind: adminKind.Name, Key: "child"})
	w.Must(err)
	var all []string
	byNumber := func(a, b *adminv1.Process) int { return cmp.Compare(a.GetNumber(), b.GetNumber()) }
	for _, p := range slices.SortedFunc(slices.Values(actor.GetProcesses()), byNumber) {
		all = append(all, strings.TrimPrefix(p.GetStatus().String(), "STATUS_"))
	}
	return strings.Join(all, " ")
}

// The parent must not get the error of the cancelled child, because it would compensate and end.
func TestRewindCancelsDroppedChild(t *testing.T) {
	withAdmin(t, func(t *testing.T, w *adminOrders) {
		w.deploy(hostAdmin(0, func(p *adminProcess) error {
			p.Compensate(func(p *adminProcess) error { return w.steps(p, "unbook") })
			return errors.Join(w.steps(p, "book", "ask"), awaitChild(p, "quote", "slow"), w.steps(p, "confirm"))
		}))
		w.start("17")
		w.wantCalls("book ask")

		w.rewind("ask")
		w.wantCalls("ask")
		w.wantProcess("17", "v0 WAITING")
		if got := w.children(); got != "CANCELLED WAITING" {
			t.Errorf("the children are %s", got)
		}
		w.Advance(day + time.Minute)
		w.wantCalls("confirm")
	})
}

// A rewind into a First that has decided is refused while an earlier child runs. The test follows the advice.
func TestRewindBesideEarlierChild(t *testing.T) {
	withAdmin(t, func(t *testing.T, w *adminOrders) {
		w.deploy(hostAdmin(0, func(p *adminProcess) error {
			return cajun.All(p, "both", 0, func(p *adminProcess) error { return awaitChild(p, "quote", "slow") }, func(p *adminProcess) error {
				_, err := cajun.First(p, "race", func(p *adminProcess) error { return w.steps(p, "ask", "answer") },
					func(p *adminProcess) error { p.Sleep("limit", day); return nil })
				return err
			})
		}))
		w.start("17")
		w.wantCalls("ask answer")

		w.wantRefusal("answer", `"quote" waits for a child`, "rewind it to that step")
		w.rewind("quote")
		w.wantCalls("ask answer")
		w.wantProcess("17", "v0 WAITING")
	})
}
