package operate

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/consent"
	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

func newDrain(g *globals) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "drain NODE",
		Short: "Hand off a node's actors and shut it down gracefully",
		Long: `Tell a node to hand off its actors to other nodes and shut down. Calls wait while their actor
moves, and do not fail. The command returns as soon as the drain has started.

Running workflow steps delay the drain for up to 5 minutes, and are then cancelled and run again on
another node. "cajun status" shows what the drain waits for.`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) != 1 || args[0] == "" {
				return errors.New("name one node: cajun status lists them")
			}
			return nil
		},
		ValidArgsFunction: g.complete(suggestNodes),
		RunE: g.run(func(s *session, args []string) error {
			node := human.Clean(args[0])
			question := func() (string, error) { return whatToDrain(s, args[0]) }
			reply, err := change(s, question, s.DrainNode, &adminv1.DrainNodeRequest{Node: args[0]})
			if err != nil {
				return err
			}
			now := "hands off its actors, and then stops"
			if reply.GetWasDraining() {
				now = "is already handing off its actors, and then stops"
			}
			if s.output != asJSON && reply.GetOtherHosts() == 0 {
				s.warn("warning: no other node can take the actors, so their calls fail until one joins")
			}
			return s.print(reply, "Node %s %s. Watch it with cajun status -w.\n", node, now)
		}),
	}
	return consent.Require(cmd)
}

// whatToDrain returns a question with the load of the node.
func whatToDrain(s *session, node string) (string, error) {
	cluster, err := s.cluster()
	if err != nil {
		return "", err
	}
	others := 0
	var found *adminv1.Member
	for _, m := range cluster.GetMembers() {
		switch {
		case m.GetName() == node || m.GetSession() == node:
			found = m
		case !m.GetClientOnly() && m.GetState() == adminv1.MemberState_MEMBER_STATE_ACTIVE:
			others++
		}
	}
	if found == nil {
		return "", fmt.Errorf("the cluster has no node %s: cajun status lists them", human.Clean(node))
	}
	question := fmt.Sprintf("Drain and stop node %s with %s actors in memory?", human.Clean(found.GetName()),
		count(found.GetLoad().GetActors()))
	if others == 0 {
		question += " No other node can take them, so all calls will fail."
	}
	if found.GetName() == cluster.GetAnsweredBy() {
		question += " This command is connected to it, so later commands need the --addr of another node."
	}
	return question, nil
}
