package operate

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	"github.com/cajun-go/cajun/cmd/cajun/internal/remote"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

const (
	// firstRows is the number of rows of each collection that are shown with their actor.
	firstRows = 5
	// narrowCell and wideCell bound the width of a cell there, and in a whole page. Keys stay whole.
	narrowCell, wideCell = 40, 120
)

// rowFlags are the flags with which "cajun show" shows a collection.
type rowFlags struct {
	from                  []string
	token                 string
	isDescending, isExact bool
	most                  limit
}

func (f *rowFlags) add(cmd *cobra.Command) {
	cmd.Flags().StringArrayVar(&f.from, "from", nil, "start at the row with this `key` (repeat for each field of a composite key)")
	cmd.Flags().StringVar(&f.token, "page", "", "page `token` from the previous page")
	cmd.Flags().BoolVar(&f.isDescending, "descending", false, "sort rows by descending key")
	cmd.Flags().BoolVar(&f.isExact, "exact", false, exactUsage)
	f.most.add(cmd)
}

func (f *rowFlags) isWanted(s *session) bool {
	return s.output == asCSV || slices.ContainsFunc([]string{"from", "page", "descending", "exact", "limit"}, s.cmd.Flags().Changed)
}

// print prints rows of a collection.
func (f *rowFlags) print(s *session, kind, key, collection string) error {
	r := &adminv1.ReadRowsRequest{Kind: kind, Key: key, Collection: collection, From: f.from, Descending: f.isDescending, PageToken: f.token}
	switch {
	case f.isExact && s.output != asCSV:
		return errors.New("--exact is for CSV: add -o csv")
	case f.most < 1:
		return errors.New("--limit must be at least 1")
	case s.output == asCSV:
		return f.printCSV(s, r)
	case s.output == asJSON:
		r.Format = adminv1.ReadRowsRequest_FORMAT_JSON
	}
	var all *adminv1.ReadRowsResponse
	for all == nil || (r.GetPageToken() != "" && len(all.GetRows()) < int(f.most)) {
		r.PageSize = uint32(min(int(f.most)-len(all.GetRows()), maxPage))
		page, err := remote.Call(s.ctx, s.Client, s.ReadRows, r)
		if err != nil {
			return err
		}
		r.PageToken = page.GetNextPageToken()
		if all == nil {
			all = page
		} else {
			all.Rows, all.NextPageToken = append(all.Rows, page.GetRows()...), page.GetNextPageToken()
		}
	}
	if len(all.GetRows()) == 0 {
		if err := s.checkActor(kind, key); err != nil {
			return s.printMiss(all, err)
		}
	}
	if all.GetNextPageToken() != "" && s.output != asJSON {
		defer s.warn("There are more rows. To see them, repeat the command with --page=%s", all.GetNextPageToken())
	}
	return s.printTable(all, rowTable(all, wideCell), "There are no such rows.")
}

// printCSV writes each page before it reads the next one. Without --limit, it writes all rows.
func (f *rowFlags) printCSV(s *session, r *adminv1.ReadRowsRequest) error {
	r.Format = adminv1.ReadRowsRequest_FORMAT_CSV
	if f.isExact {
		r.Format = adminv1.ReadRowsRequest_FORMAT_EXACT_CSV
	}
	for written := 0; ; {
		r.PageSize = maxPage
		if s.cmd.Flags().Changed("limit") {
			r.PageSize = uint32(min(int(f.most)-written, maxPage))
		}
		if r.GetPageSize() == 0 {
			s.warn("There are more rows. To get them, repeat the command with --page=%s", r.GetPageToken())
			return nil
		}
		page, err := remote.Call(s.ctx, s.Client, s.ReadRows, r)
		if err != nil && written > 0 {
			return fmt.Errorf("the CSV is incomplete, and has %d rows; --page=%s continues it: %w", written, r.GetPageToken(), err)
		} else if err != nil {
			return err
		}
		text := page.GetCsv()
		written += countRecords(text)
		if r.GetPageToken() == "" {
			written-- // the headers
		}
		if written == 0 {
			if err := s.checkActor(r.GetKind(), r.GetKey()); err != nil {
				return err
			}
		}
		if human.IsTerminal(s.out) {
			text = cleanLines(text)
		}
		if _, err := io.WriteString(s.out, text); err != nil || page.GetNextPageToken() == "" {
			return err
		}
		r.PageToken = page.GetNextPageToken()
	}
}

// countRecords returns the number of line breaks outside of quotes.
func countRecords(csv string) (n int) {
	isQuoted := false
	for _, c := range []byte(csv) {
		isQuoted = isQuoted != (c == '"')
		if c == '\n' && !isQuoted {
			n++
		}
	}
	return n
}

// rowTable returns a page as a table. The error of a row follows its key.
func rowTable(page *adminv1.ReadRowsResponse, width int) *human.Table {
	heads := make([]string, max(1, len(page.GetColumns()))) // all fields may be hidden
	for i, c := range page.GetColumns() {
		heads[i] = strings.ToUpper(c.GetName())
	}
	t := human.NewTable(heads...)
	for _, row := range page.GetRows() {
		cells := make([]string, len(heads))
		for i := range copy(cells, row.GetCells()) {
			if !page.GetColumns()[i].GetIsKey() {
				cells[i] = human.Cut(human.Clean(cells[i]), width)
			}
		}
		if row.GetError() != "" {
			cells[min(len(row.GetCells()), len(cells)-1)] += " (" + row.GetError() + ")"
		}
		t.Row(cells...)
	}
	return t
}

// printCollections prints the first rows of each collection of an actor.
func printCollections(s *session, kind, key string, all []*adminv1.Collection) error {
	for _, c := range all {
		page := new(adminv1.ReadRowsResponse)
		err := error(nil)
		if c.GetIsUsed() && !c.GetIsHidden() {
			page, err = remote.Call(s.ctx, s.Client, s.ReadRows, &adminv1.ReadRowsRequest{Kind: kind, Key: key, Collection: c.GetName(), PageSize: firstRows})
		}
		if err != nil {
			return fmt.Errorf("the collection %s cannot be shown: %w", c.GetName(), err)
		}
		fmt.Fprintf(s.out, "\nCollection %s, by %s:\n", c.GetName(), strings.Join(c.GetKeyFields(), ", "))
		switch {
		case c.GetIsHidden():
			fmt.Fprintln(s.out, "  hidden by debug_redact")
		case len(page.GetRows()) == 0:
			fmt.Fprintln(s.out, "  no rows")
		default:
			err = rowTable(page, narrowCell).Print(s.out, "  ")
		}
		if err != nil {
			return err
		}
		if page.GetNextPageToken() != "" {
			fmt.Fprintf(s.out, "  There are more rows: cajun show %s %s\n", actorName(kind, key), c.GetName())
		}
	}
	return nil
}
