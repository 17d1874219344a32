package operate

import (
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/cobra"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	"github.com/cajun-go/cajun/cmd/cajun/internal/remote"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

// limit is the value of the flag --limit: the maximum number of elements that a list shows.
type limit int

func (l *limit) add(cmd *cobra.Command) {
	cmd.Flags().IntVarP((*int)(l), "limit", "L", 100, "maximum `number` of results")
}

// pages calls fetch until it has enough elements. The token next is empty if there are no more elements.
func pages[T any](most limit, fetch func(size uint32, token string) ([]T, string, error)) (
	all []T, next string, err error,
) {
	if most < 1 {
		return nil, "", errors.New("--limit must be at least 1")
	}
	for len(all) < int(most) {
		page, token, err := fetch(uint32(min(int(most)-len(all), maxPage)), next)
		if err != nil {
			return nil, "", err
		}
		all = append(all, page...)
		if token == "" || token == next {
			return all, "", nil
		}
		next = token
	}
	return all, next, nil
}

// firstOf is pages for a list that a node has returned completely.
func firstOf[T any](most limit, list []T) (first []T, next string, err error) {
	return pages(most, func(size uint32, _ string) ([]T, string, error) {
		n := min(int(size), len(list))
		page := list[:n]
		token := ""
		list = list[n:]
		if len(list) > 0 {
			token = fmt.Sprint(len(list), " more") // no node gets this token
		}
		return page, token, nil
	})
}

// page is a reply with a part of a list.
type page interface {
	proto.Message
	GetNextPageToken() string
}

// printPage is session.printTable with a note if the list has more elements. what is their name.
func printPage(s *session, reply page, t *human.Table, most limit, what, none string) error {
	if s.output != asJSON && t.Len() > 0 && reply.GetNextPageToken() != "" {
		defer s.warn("There are more than %d %s. Show more with --limit.", most, what)
	}
	return s.printTable(reply, t, none)
}

func newActors(g *globals) *cobra.Command {
	var most limit
	var table tableFlags
	request := new(adminv1.ListActorsRequest)
	cmd := &cobra.Command{
		Use:   "actors [KIND]",
		Short: "List actors, or query their state as a table",
		Long: `List stored and in-memory actors, sorted by actor type (kind) and key.

KIND can be a suffix of the full type name, such as Account for bank.v1.Account.

With --where, --columns, --sort or -o csv, show the stored state of one type as a table.
Conditions support =, !=, <, <=, >, >=, like, in, is null, and, or, not and parentheses.

CSV output is limited to 100,000 rows. Values that a spreadsheet would evaluate or alter are
prefixed with an apostrophe, unless you pass --exact.`,
		Example: `  cajun actors Account --prefix acc-1
  cajun actors Account --where 'cents > 100' --columns key,cents --sort -cents -o csv`,
		Args:              cobra.MaximumNArgs(1),
		ValidArgsFunction: g.complete(suggestKinds),
		RunE: g.run(func(s *session, args []string) (err error) {
			if len(args) == 1 {
				request.Kind, err = fullKind(s, args[0])
				if err != nil {
					return err
				}
			}
			if err := checkNode(s, request.GetNode()); err != nil {
				return err
			}
			if table.isWanted(s) {
				return table.print(s, request, most)
			}
			return printActors(s, request, most)
		}),
	}
	most.add(cmd)
	table.add(cmd)
	cmd.Flags().StringVar(&request.KeyPrefix, "prefix", "", "filter by key `prefix`")
	cmd.Flags().StringVar(&request.Node, "node", "", "list only actors in memory on the node with this `name`")
	_ = cmd.RegisterFlagCompletionFunc("node", func(cmd *cobra.Command, _ []string, typed string) ([]cobra.Completion, cobra.ShellCompDirective) {
		return g.complete(suggestNodes)(cmd, nil, typed)
	})
	return cmd
}

func printActors(s *session, request *adminv1.ListActorsRequest, most limit) error {
	list := new(adminv1.ListActorsResponse)
	var err error
	list.Actors, list.NextPageToken, err = pages(most, func(size uint32, token string) ([]*adminv1.Actor, string, error) {
		request.PageSize = size
		request.PageToken = token
		page, err := remote.Call(s.ctx, s.Client, s.ListActors, request)
		for _, node := range page.GetMissing() {
			if !slices.Contains(list.Missing, node) {
				list.Missing = append(list.Missing, node)
			}
		}
		list.NotStored = page.GetNotStored()
		return page.GetActors(), page.GetNextPageToken(), err
	})
	if err != nil {
		return err
	}
	for _, node := range list.GetMissing() {
		s.warn("warning: node %s did not answer, so its data is missing", human.Clean(node))
	}
	if list.GetNotStored() != "" {
		s.warn("The list has only actors in memory: %s", list.GetNotStored())
	}
	t := human.NewTable("ACTOR", "NODE", "NOW", "QUEUED", "LATEST ERROR")
	for _, a := range list.GetActors() {
		t.Row(actorName(a.GetKind(), a.GetKey()), a.GetNode(), activity(a), fmt.Sprint(a.GetQueued()), latestError(a))
	}
	return printPage(s, list, t, most, "actors", "No actor matches.")
}

// activity returns what an actor does now.
func activity(a *adminv1.Actor) string {
	switch {
	case a.GetRunning() != "":
		return fmt.Sprintf("%s for %s", a.GetRunning(), age(a.GetRunningSince()))
	case a.GetLocked():
		return "locked by a transaction"
	case a.GetQueued() > 0:
		return "waits for " + age(a.GetWaitingSince())
	case !a.GetInMemory():
		return "stored"
	}
	return "idle"
}

func latestError(a *adminv1.Actor) string {
	e := a.GetLastError()
	if e == nil {
		return ""
	}
	return fmt.Sprintf("%s, %s ago: %s", e.GetMethod(), age(e.GetTime()), e.GetText())
}
