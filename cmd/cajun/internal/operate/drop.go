package operate

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/consent"
	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/cluster/storedwork"
)

func newDrop(g *globals) *cobra.Command {
	request := new(adminv1.DropKindRequest)
	cmd := &cobra.Command{
		Use:   "drop KIND",
		Short: "Delete a retired actor type with its data and SQL views",
		Long: `Delete an actor type (kind) that no node hosts: its actors with all their data and pending work,
its SQL views, and its names. The command first shows what it will delete. This cannot be undone.
Requires the Data, Changes and Bulk permissions.

Messages that other types have sent to it are kept and become dead letters. No node can host the
type during the drop. If the command is interrupted, run it again.

With --undeclared, the type is kept. Only the audit log (history) and the collections that none
of its hosts declares are deleted.`,
		Example:           "  cajun drop shop.v1.Coupon\n  cajun drop Account --undeclared",
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: g.complete(suggestKinds),
		RunE: g.run(func(s *session, args []string) (err error) {
			request.Kind, err = fullKind(s, args[0])
			if err != nil {
				return err
			}
			if err := confirmDrop(s, request); err != nil {
				return err
			}
			return awaitDrop(s, request)
		}),
	}
	cmd.Flags().BoolVar(&request.Undeclared, "undeclared", false, "keep the actor type; delete only the audit log and collections that no host declares")
	return consent.Require(cmd)
}

// confirmDrop shows what goes, asks the operator, and completes the request.
func confirmDrop(s *session, r *adminv1.DropKindRequest) error {
	// A count can take minutes. The node ends it if its store is silent.
	plan, err := s.PlanDrop(s.ctx, &adminv1.PlanDropRequest{Kind: r.GetKind(), Undeclared: r.GetUndeclared()})
	if err != nil {
		return s.Explain(err)
	}
	kind := human.Clean(r.GetKind())
	question := "Delete %s with all this, and with its views and names?"
	r.Collections = plan.GetCollections()
	if r.GetUndeclared() && len(r.Collections) == 0 {
		return fmt.Errorf("nothing was deleted, because each collection and the history of %s are empty, or a running node declares them. "+
			"During a deployment, wait until the last old node has stopped", kind)
	} else if r.GetUndeclared() {
		question = "Delete this data of %s?"
	}
	stored := human.NewTable("PART", "STORED")
	for _, w := range plan.GetStored() {
		stored.Row(cmp.Or(w.GetData(), w.GetMethod(), "state"), storedwork.Text(w))
	}
	if stored.Len() == 0 {
		s.warn("%s has no states and no stored work.", kind)
	} else if err := stored.Print(s.cmd.ErrOrStderr(), ""); err != nil {
		return err
	}
	if slices.ContainsFunc(plan.GetStored(), func(w *adminv1.StoredWork) bool { return w.GetMethod() != "" && w.GetMessages()+w.GetDeadLetters() > 0 }) {
		s.warn("Those of the messages and dead letters that other kinds have sent stay there: see cajun dead.")
	}
	return consent.Ask(s.cmd, consent.Text(question, kind))
}

// dropReport is the time between two lines about the progress.
const dropReport = 10 * time.Second

// awaitDrop sends the request, and waits until the drop has ended.
func awaitDrop(s *session, r *adminv1.DropKindRequest) error {
	stream, err := s.DropKind(s.ctx, r)
	if err != nil {
		return s.Explain(err)
	}
	defer stream.Close()
	latest := new(adminv1.DropKindResponse)
	reported := time.Now()
	for {
		reply, err := stream.Receive()
		switch {
		case errors.Is(err, io.EOF) && r.GetUndeclared():
			return s.print(latest, "The data of %s is deleted. The nodes free its space in the background.\n", human.Clean(r.GetKind()))
		case errors.Is(err, io.EOF):
			return s.print(latest, "%s is dropped.\n", human.Clean(r.GetKind()))
		case err != nil:
			return fmt.Errorf("the drop has not ended: %w", s.Explain(err))
		}
		latest = reply
		if time.Since(reported) >= dropReport {
			s.warn("Done: %s.", plural(latest.GetActors(), "actor", "actors"))
			reported = time.Now()
		}
	}
}
