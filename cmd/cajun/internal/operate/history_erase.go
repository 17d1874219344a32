package operate

import (
	"errors"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/consent"
	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	"github.com/cajun-go/cajun/internal/bulk/operator"
)

func newHistoryErase(g *globals) *cobra.Command {
	var fields []string
	cmd := &cobra.Command{
		Use:   "erase KIND/KEY --field NAME...",
		Short: "Erase field values from an actor's audit log",
		Long: `Erase the old and new values of the given fields from every entry of an actor's audit log
(history), including values under the fields' earlier names. The entries are kept and show who
erased the values. A new entry records the erasure. This cannot be undone.

State and rows are not modified. Change them first, because that change also logs the old values.
Requires the Bulk permission. The command is safe to run again.`,
		Example: "  cajun history erase Customer/17 --field email --field address\n  cajun history erase Customer/17 --field entries.note",
		Args: func(cmd *cobra.Command, args []string) error {
			if len(fields) == 0 || slices.Contains(fields, "") {
				return errors.New("name each field with --field, such as --field email")
			}
			return oneActor(cmd, args)
		},
		ValidArgsFunction: g.complete(suggestActors),
		RunE: g.runOnActor(func(s *session, kind, key string, _ []string) error {
			name := actorName(kind, key)
			all := strings.Join(fields, ", ")
			if err := consent.Ask(s.cmd, consent.Text("Erase all values of %s from the history of %s? This cannot be undone.", all, name)); err != nil {
				return err
			}
			reply, err := operator.EraseHistory(s.ctx, bulkCalls{s.Client}, kind, key, fields)
			if err != nil {
				return err
			}
			if len(reply.GetStillSet()) > 0 {
				defer s.warn("warning: the state or the rows of the actor may still have values of %s. If you change them, erase the history "+
					"again afterwards.", human.Clean(strings.Join(reply.GetStillSet(), ", ")))
			}
			return s.print(reply, "Erased the values of %s from %s of the history of %s.\n", human.Clean(all),
				plural(reply.GetErased(), "entry", "entries"), name)
		}),
	}
	cmd.Flags().StringSliceVar(&fields, "field", nil, "`name` of a field or collection to erase, such as email, address.city, or entries.note for a row field")
	return consent.Require(cmd)
}
