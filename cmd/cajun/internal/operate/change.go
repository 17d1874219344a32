package operate

import (
	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/consent"
	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

func newPassivate(g *globals) *cobra.Command {
	return consent.Require(&cobra.Command{
		Use:   "passivate KIND/KEY",
		Short: "Remove an actor from memory, or unblock a stuck one",
		Long: `Remove an actor from memory once its queued calls finish. Its state stays persisted, and the next
call activates it again.

This also unblocks a stuck actor. A handler or hook whose deadline has passed, or whose caller has
cancelled, is abandoned immediately. Other running code may continue until its deadline. Changes
made by abandoned code are never committed. Its message, timer, queue element or workflow becomes
a dead letter (see "cajun dead"), and a periodic timer is also paused.`,
		Args:              oneActor,
		ValidArgsFunction: g.complete(suggestActors),
		RunE: g.runOnActor(func(s *session, kind, key string, _ []string) error {
			question := consent.Text("Remove %s from memory?", actorName(kind, key))
			reply, err := change(s, question, s.PassivateActor, &adminv1.PassivateActorRequest{Kind: kind, Key: key})
			if err != nil {
				return err
			}
			if code := reply.GetAbandoned(); code != "" {
				return s.print(reply, "Abandoned %s of %s. None of its changes is stored. If it ran for a message, a timer or a workflow, "+
					"see cajun dead.\n", human.Clean(code), actorName(kind, key))
			}
			if reply.GetWasInMemory() {
				return s.print(reply, "%s will be passivated after its queued calls.\n", actorName(kind, key))
			}
			if err := s.checkActor(kind, key); err != nil {
				return s.printMiss(reply, err)
			}
			return s.print(reply, "%s was not in memory.\n", actorName(kind, key))
		}),
	})
}

func newResetSchema(g *globals) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "reset-schema KIND",
		Short: "Reset an actor type's schema history to allow a breaking change",
		Long: `Forget the state schemas that earlier deployments declared for an actor type (kind), so that a
node with an incompatible state message can start.

Use this only if the stored state is lost or disposable. Actors whose state the new version cannot
read reject all calls. Stop all nodes of the old version first.

The same applies to rows, but their collections must keep their keys. It also applies to stored
requests and replies: messages, timers, queues and workflows may then run with wrong values.`,
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: g.complete(suggestKinds),
		RunE: g.run(func(s *session, args []string) error {
			kind, err := fullKind(s, args[0])
			if err != nil {
				return err
			}
			question := consent.Text("Actors of %s whose stored state the next program cannot read will refuse all calls. "+
				"Forget how their state was declared?", human.Clean(kind))
			reply, err := change(s, question, s.ResetStateSchemas, &adminv1.ResetStateSchemasRequest{Kind: kind})
			if err != nil {
				return err
			}
			result := "No program has declared a state of %s.\n"
			if reply.GetWasKnown() {
				result = "The next node that starts with %s decides how its state is declared.\n"
			}
			return s.print(reply, result, human.Clean(kind))
		}),
	}
	return consent.Require(cmd)
}
