package operate

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	"github.com/cajun-go/cajun/cmd/cajun/internal/remote"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

// This file lists the processes of a kind.

// statusWords are the values of the flag --status.
const statusWords = "running, waiting, in-line, failing, stopped, cancelling, dead, ended, cancelled"

// statusFilter is the value of the flag --status.
type statusFilter struct {
	words    []string
	statuses []adminv1.Process_Status
}

func (f *statusFilter) add(cmd *cobra.Command) {
	cmd.Flags().Var(f, "status", "filter by `status`, comma-separated: "+statusWords)
	words := cobra.FixedCompletions(strings.Split(statusWords, ", "), cobra.ShellCompDirectiveNoFileComp)
	_ = cmd.RegisterFlagCompletionFunc("status", words) // fails only for an unknown flag
}

func (f *statusFilter) String() string { return strings.Join(f.words, ",") }
func (f *statusFilter) Type() string   { return "words" }

// Set also takes the names of the API, such as "held".
func (f *statusFilter) Set(text string) error {
	for word := range strings.SplitSeq(text, ",") {
		switch status := adminv1.Process_Status_value["STATUS_"+strings.ToUpper(word)]; {
		case word == "in-line":
			f.statuses = append(f.statuses, adminv1.Process_STATUS_QUEUED, adminv1.Process_STATUS_HELD)
		case status != 0:
			f.statuses = append(f.statuses, adminv1.Process_Status(status))
		default:
			return errors.New("use " + statusWords)
		}
		f.words = append(f.words, word)
	}
	return nil
}

// oneKindOrActor accepts one argument, KIND or KIND/KEY.
func oneKindOrActor(cmd *cobra.Command, args []string) error {
	switch {
	case len(args) != 1 || args[0] == "":
		return errors.New("name one actor type or one actor, such as Order or Order/17")
	case strings.ContainsAny(args[0], "/:"):
		return oneActor(cmd, args)
	}
	return nil
}

func printProcessList(s *session, request *adminv1.ListProcessesRequest, most limit) (err error) {
	list := new(adminv1.ListProcessesResponse)
	list.Processes, list.NextPageToken, err = pages(most, func(size uint32, token string) ([]*adminv1.Process, string, error) {
		request.PageSize = size
		request.PageToken = token
		page, err := remote.Call(s.ctx, s.Client, s.ListProcesses, request)
		list.Skipped = append(list.Skipped, page.GetSkipped()...)
		return page.GetProcesses(), page.GetNextPageToken(), err
	})
	if err != nil {
		return err
	}
	c := s.clock()
	t := human.NewTable("ACTOR", "WORKFLOW", "ID", "BEGAN", "STEPS", "STATUS").WithReasons()
	for _, p := range list.GetProcesses() {
		var names []string
		for _, step := range p.GetSteps() {
			names = append(names, cmp.Or(step.GetName(), "(hidden)"))
		}
		t.Row(actorName(p.GetKind(), p.GetKey()), withVersion(p), processID(p), c.age(p.GetStarted())+" ago",
			human.Cut(human.Clean(strings.Join(names, ", ")), 40), c.processStatus(p))
	}
	if s.output != asJSON && list.GetNextPageToken() != "" { // the token does not tell whether a further process matches
		defer s.warn("There may be more than %d workflows. Show more with --limit.", t.Len())
	}
	if all := list.GetSkipped(); len(all) > 0 && s.output != asJSON {
		defer s.warn("The list lacks the actors that cannot be read: %d. The first one is %s: %s", len(all),
			actorName(request.GetKind(), all[0].GetKey()), human.Clean(cmp.Or(all[0].GetError(), "(hidden)")))
	}
	if err := s.printTable(list, t, "No workflow matches."); err != nil {
		return err
	}

	hasVersions := slices.ContainsFunc(list.GetProcesses(), func(p *adminv1.Process) bool { return p.GetVersion() != 0 })
	switch {
	case s.output == asJSON, !hasVersions, len(request.GetStatuses()) > 0:
		return nil
	case list.GetNextPageToken() != "", len(list.GetSkipped()) > 0:
		s.warn("cajun processes versions counts all workflows by version.")
		return nil
	}
	var counts versionCounts
	counts.add(list.GetProcesses())
	fmt.Fprintln(s.out)
	return counts.table().WithoutFirst().Print(s.out, "")
}
