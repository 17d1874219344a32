package operate

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	"github.com/cajun-go/cajun/cmd/cajun/internal/remote"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

// allRows is the number of rows that a node returns at most.
const allRows = 100_000

const exactUsage = "write raw CSV without formula escaping; do not open it in a spreadsheet"

// tableFlags are the flags with which "cajun actors" shows states.
type tableFlags struct {
	where, sort string
	columns     []string
	isExact     bool
}

func (f *tableFlags) add(cmd *cobra.Command) {
	cmd.Flags().StringVar(&f.where, "where", "", "filter actors by a `condition` on their state")
	cmd.Flags().StringSliceVar(&f.columns, "columns", nil, "state `fields` to show, or '*' for all")
	cmd.Flags().StringVar(&f.sort, "sort", "", "sort by this `column`; prefix it with - for descending order")
	cmd.Flags().BoolVar(&f.isExact, "exact", false, exactUsage)
}

func (f *tableFlags) isWanted(s *session) bool {
	return s.output == asCSV || slices.ContainsFunc([]string{"where", "columns", "sort", "exact"}, s.cmd.Flags().Changed)
}

func (f *tableFlags) print(s *session, actors *adminv1.ListActorsRequest, most limit) error {
	switch {
	case actors.GetKind() == "":
		return errors.New("a table of states needs an actor type, as in: cajun actors Account --columns '*'")
	case actors.GetNode() != "":
		return errors.New("a table has the stored states of all nodes: remove --node")
	case f.isExact && s.output != asCSV:
		return errors.New("--exact is for CSV: add -o csv")
	case most < 1 || most > allRows:
		return fmt.Errorf("--limit must be between 1 and %d", allRows)
	}
	request := &adminv1.ReadTableRequest{Kind: actors.GetKind(), KeyPrefix: actors.GetKeyPrefix(), Where: f.where, Limit: uint32(most),
		Csv: s.output == asCSV, Exact: f.isExact}
	request.OrderBy, request.Descending = strings.CutPrefix(f.sort, "-")
	if !slices.Equal(f.columns, []string{"*"}) {
		request.Columns = f.columns
	}
	wantsAll := request.GetCsv() && !s.cmd.Flags().Changed("limit")
	if wantsAll {
		request.Limit = allRows
	}
	reply, err := remote.Call(s.ctx, s.Client, s.ReadTable, request)
	switch {
	case err != nil:
		return err
	case wantsAll && reply.GetTotal() > allRows: // a script would not notice that rows are missing
		return fmt.Errorf("%d actors fit, and CSV has at most %d: add --where or --limit, or use SQL", reply.GetTotal(), allRows)
	case reply.GetTotal() > uint64(request.GetLimit()):
		defer s.warn("These are %d of %d actors. Show more with --limit.", request.GetLimit(), reply.GetTotal())
	}
	return printRows(s, reply)
}

func printRows(s *session, reply *adminv1.ReadTableResponse) error {
	switch {
	case s.output == asJSON:
		return printJSON(s.out, reply)
	case s.output == asCSV && human.IsTerminal(s.out):
		return s.print(reply, "%s", cleanLines(reply.GetCsv()))
	case s.output == asCSV:
		return s.print(reply, "%s", reply.GetCsv())
	}
	var heads []string
	for _, c := range reply.GetColumns() {
		heads = append(heads, strings.ToUpper(c.GetName()))
	}
	t := human.NewTable(heads...)
	for _, row := range reply.GetRows() {
		t.Row(row.GetCells()...)
	}
	return s.printTable(reply, t, "No actor matches.")
}
