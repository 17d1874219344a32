package operate

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/consent"
	"github.com/cajun-go/cajun/cmd/cajun/internal/remote"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

func newDelete(g *globals) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "delete KIND/KEY",
		Short: "Delete an actor's data",
		Long: `Delete an actor's state, rows, timers, queues and dead letters, once its current call finishes.
This cannot be undone. Messages that the actor has already sent are still delivered. The next
call finds an actor with empty state. The store keeps the key for about a day, because calls may
be retried. See docs/data.md for other places that may contain the key.

The command fails if the actor has never stored anything. Running it again succeeds as long as the
store keeps the key. With -o json, "found" is false in both cases.`,
		Args:              oneActor,
		ValidArgsFunction: g.complete(suggestActors),
		RunE: g.runOnActor(func(s *session, kind, key string, _ []string) error {
			question := func() (string, error) { return whatToDelete(s, kind, key) }
			miss := s.checkActor(kind, key) // first, because the deletion leaves a tombstone
			reply, err := change(s, question, s.DeleteActor, &adminv1.DeleteActorRequest{Kind: kind, Key: key})
			if err != nil {
				return err
			}
			defer warnLookalikes(s, kind, key)
			if miss != nil && !reply.GetFound() {
				return s.printMiss(reply, miss)
			}
			return s.print(reply, "%s %s.\n", actorName(kind, key), deletion(reply))
		}),
	}
	return consent.Require(cmd)
}

// deletion returns what a deletion has done, as the end of a sentence.
func deletion(r *adminv1.DeleteActorResponse) string {
	if r.GetFound() {
		return "is deleted"
	}
	return "has no state, no timers and no dead letters, so there was nothing to delete"
}

// whatToDelete returns a question with the contents of the actor.
func whatToDelete(s *session, kind, key string) (string, error) {
	a, err := s.actor(kind, key)
	if a == nil {
		return fmt.Sprintf("%s has never stored anything. Delete it anyway?", actorName(kind, key)), err
	}
	rows := ""
	for _, c := range a.GetCollections() {
		if c.GetIsUsed() {
			rows += ", all rows of " + c.GetName()
		}
	}
	for _, q := range a.GetQueues() {
		if q.GetLength() > 0 {
			rows += ", " + elements(q) + " of the queue " + q.GetMethod()
		}
	}
	return fmt.Sprintf("Delete %s with %d bytes of state (JSON)%s, %s and %s?", actorName(kind, key), len(a.GetStateJson()), rows,
		plural(len(a.GetTimers()), "timer", "timers"), plural(deadCount(a), "dead letter", "dead letters")), nil
}

// warnLookalikes names the actors whose keys differ only in invisible characters at the end, such as a line break. People
// take them for the deleted actor.
func warnLookalikes(s *session, kind, key string) {
	visible := func(key string) string {
		return strings.TrimRightFunc(key, func(r rune) bool { return !isVisible(r) })
	}
	request := &adminv1.ListActorsRequest{Kind: kind, KeyPrefix: visible(key), PageSize: maxPage}
	list, _ := remote.Call(s.ctx, s.Client, s.ListActors, request) // without an answer, there is nothing to say
	for _, a := range list.GetActors() {
		if a.GetKey() != key && visible(a.GetKey()) == visible(key) {
			s.warn("warning: %s is another actor, whose key looks the same", actorName(kind, a.GetKey()))
		}
	}
}
