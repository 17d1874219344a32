package operate

import (
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/consent"
	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	"github.com/cajun-go/cajun/cmd/cajun/internal/remote"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/runtime/commit/coverage"
)

func newRefresh(g *globals) *cobra.Command {
	var wait bool
	request := new(adminv1.RefreshActorsRequest)
	cmd := &cobra.Command{
		Use:   "refresh KIND",
		Short: "Activate every actor of a type to complete a schema migration",
		Long: `Activate every stored actor of a type (kind) once, and persist those whose state changes. This runs
migration code in the actor's constructor, such as moving values to a new field, for all actors.
You can then remove the old field.

The nodes do the work in the background, even after this command exits. They start once all nodes
that host the type have the same state schema. "cajun indexes" shows the progress.

If a refresh is already running, it continues. With --wait, it restarts if a node has started since
it began, because an older version may have refreshed some actors.`,
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: g.complete(suggestKinds),
		RunE: g.run(func(s *session, args []string) (err error) {
			request.Kind, err = fullKind(s, args[0])
			if err != nil {
				return err
			}
			question := consent.Text("Activate every stored actor of %s, and store those that change?", request.GetKind())
			reply, err := change(s, question, s.RefreshActors, request)
			if err != nil {
				return err
			}
			if !reply.GetStarted() {
				reply, err = checkJoined(s, request.GetKind(), reply, wait)
				if err != nil {
					return err
				}
			}
			if wait {
				return awaitRefresh(s, request.GetKind())
			}
			begun := "begins"
			if !reply.GetStarted() {
				begun = "is already running"
			}
			return s.print(reply, "The refresh of %s %s. Watch it with cajun indexes -w.\n",
				human.Clean(request.GetKind()),
				begun)
		}),
	}
	cmd.Flags().BoolVar(&request.Again, "again", false, "restart a refresh that is already running")
	cmd.Flags().BoolVar(&wait, "wait", false, "wait until all actors are refreshed; fail if an actor cannot be refreshed")
	return consent.Require(cmd)
}

// checkJoined looks at a refresh that has run already. If a node has started since it began, nodes with an earlier program
// may have refreshed some actors. Then checkJoined says so, and with again it begins another refresh.
func checkJoined(s *session, kind string, joined *adminv1.RefreshActorsResponse, again bool) (
	*adminv1.RefreshActorsResponse, error,
) {
	list, err := s.indexes()
	if err != nil {
		return nil, err
	}
	cluster, err := s.cluster()
	if err != nil {
		return nil, err
	}
	pass := indexesOf(list, kind).GetPass()
	why := sinceThen(cluster, pass.GetBegan().AsTime())
	if pass == nil || why == "" {
		return joined, nil
	}
	s.warn("A refresh has run for %s, and %s. So an earlier program may have refreshed some actors.", age(pass.GetBegan()), why)
	if !again {
		s.warn("Begin another refresh with --again.")
		return joined, nil
	}
	s.warn("Another refresh begins now.")
	return remote.Change(s.ctx, s.Client, s.RefreshActors, &adminv1.RefreshActorsRequest{Kind: kind, Again: true})
}

// indexesOf returns the indexes of a kind, or nil if no live node stores its actors.
func indexesOf(list *adminv1.ListIndexesResponse, kind string) *adminv1.KindIndexes {
	for _, k := range list.GetKinds() {
		if k.GetKind() == kind {
			return k
		}
	}
	return nil
}

// sinceThen reports whether a node may have started after a time. Otherwise it returns nothing.
func sinceThen(c *adminv1.GetClusterResponse, then time.Time) string {
	for _, m := range c.GetMembers() {
		switch {
		case m.GetClientOnly():
		case m.GetLoad() == nil:
			return fmt.Sprintf("the node %s does not tell when it has started", human.Clean(m.GetName()))
		case m.GetLoad().GetStarted().AsTime().After(then):
			return fmt.Sprintf("the node %s has started since then", human.Clean(m.GetName()))
		}
	}
	return ""
}

// waitInterval is the time between two requests of awaitRefresh.
const waitInterval = time.Second

// awaitRefresh waits for the end of a refresh. It returns an error if only shards with failed actors are left.
func awaitRefresh(s *session, kind string) error {
	waitsFor := ""
	for {
		list, err := s.indexes()
		if err != nil {
			return err
		}
		k := indexesOf(list, kind)
		p := k.GetPass()
		nodes := strings.Join(k.GetWaitsFor(), ", ")
		switch failed := p.GetFailed(); {
		case p.GetEnded() != nil:
			return s.print(k, "Refreshed %s actors of %s, and stored %s of them again.\n", count(p.GetChecked()),
				human.Clean(kind), count(p.GetStored()))
		case isStuck(p):
			return fmt.Errorf("actors of at least %d shards cannot be refreshed, such as %s: %s; the nodes try them again "+
				"every minute", len(failed), actorName(kind, failed[0].GetKey()), human.Clean(failed[0].GetError()))
		case nodes != "" && nodes != waitsFor:
			s.warn("The refresh waits until these nodes have left, because they run another version of the program: %s",
				human.Clean(nodes))
		}
		waitsFor = nodes
		if !sleep.For(s.ctx, waitInterval) {
			return s.ctx.Err()
		}
	}
}

// isStuck reports whether only shards with failed actors are left. A pass describes at most coverage.MaxFailed of them.
func isStuck(p *adminv1.ActorPass) bool {
	failed := len(p.GetFailed())
	return failed > 0 && failed >= min(int(p.GetShards())-int(p.GetDone()), coverage.MaxFailed)
}
