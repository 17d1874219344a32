package operate

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	"github.com/cajun-go/cajun/cmd/cajun/internal/remote"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	historyv1 "github.com/cajun-go/cajun/gen/cajun/history/v1"
)

func newHistory(g *globals) *cobra.Command {
	var most limit
	request := new(adminv1.ReadHistoryRequest)
	cmd := &cobra.Command{
		Use:   "history KIND/KEY",
		Short: "Show an actor's audit log",
		Long: `Show an actor's audit log (history), newest first: who changed which field, when, and in which
call, with the old and new values. The actor type must have the history option.`,
		Example:           "  cajun history Account/acc-003 --field limit\n  cajun history Account/acc-003 --before 120 -o json",
		Args:              oneActor,
		ValidArgsFunction: g.complete(suggestActors),
	}
	before := cmd.Flags().Uint64("before", 0, "show only entries before this entry `number`")
	cmd.RunE = g.runOnActor(func(s *session, kind, key string, _ []string) (err error) {
		list := new(adminv1.ReadHistoryResponse)
		request.Kind = kind
		request.Key = key
		if cmd.Flags().Changed("before") {
			request.PageToken = fmt.Sprint(*before)
		}
		list.Entries, list.NextPageToken, err = pages(most, func(size uint32, token string) ([]*historyv1.Entry, string, error) {
			request.PageSize, request.PageToken = size, cmp.Or(token, request.GetPageToken())
			page, err := remote.Call(s.ctx, s.Client, s.ReadHistory, request)
			return page.GetEntries(), page.GetNextPageToken(), err
		})
		if err != nil {
			return err
		}
		if len(list.GetEntries()) == 0 {
			if err := s.checkActor(kind, key); err != nil {
				return s.printMiss(list, err)
			}
		}
		return printHistory(s, list)
	})
	most.add(cmd)
	cmd.AddCommand(newHistoryErase(g))
	cmd.Flags().StringVar(&request.Field, "field", "", "filter by field `name`, such as limit or address.city")
	return cmd
}

func printHistory(s *session, list *adminv1.ReadHistoryResponse) error {
	var text strings.Builder
	for _, e := range list.GetEntries() {
		for _, line := range entryLines(e) {
			text.WriteString(line + "\n")
		}
	}
	err := s.print(list, "%s", text.String())
	switch {
	case s.output == asJSON:
	case len(list.GetEntries()) == 0:
		s.warn("The history has no such entries.")
	case list.GetNextPageToken() != "":
		s.warn("There are older entries. Show more with --limit, or with --before %s.", human.Clean(list.GetNextPageToken()))
	}
	return err
}

// entryLines returns the lines of an entry. No value can look like a line of its own.
func entryLines(e *historyv1.Entry) []string {
	head := fmt.Sprintf("#%d  %s  %s", e.GetNumber(), e.GetAt().AsTime().Format(time.DateTime+" MST"), human.Clean(e.GetMethod()))
	for _, part := range [][2]string{{" by ", e.GetPrincipal()}, {", approved by ", e.GetApprover()}, {", call ", e.GetCallId()},
		{", transaction ", e.GetTransaction()}} {
		if part[1] != "" {
			head += part[0] + quoteUnlessWord(part[1])
		}
	}
	lines := []string{head}
	if e.GetIsDeletion() {
		lines = append(lines, "    deletes the actor and the earlier entries")
	}
	for _, c := range e.GetChanges() {
		lines = append(lines, "    "+human.Clean(c.GetField()+": "+changeText(c)))
	}
	return lines
}

// quoteUnlessWord quotes a name that could look like several parts of a line.
func quoteUnlessWord(name string) string {
	if human.Clean(name) != name || strings.ContainsAny(name, " ,") {
		return fmt.Sprintf("%q", name)
	}
	return name
}

func changeText(c *historyv1.Change) string {
	text := c.GetOld() + " → " + c.GetNew()
	switch {
	case c.Old == nil && c.New == nil:
		text = "deleted"
	case c.Old == nil:
		text = "+ " + c.GetNew()
	case c.New == nil:
		text = "- " + c.GetOld()
	}
	if c.GetIsCut() {
		text += " (cut)"
	}
	return text
}
