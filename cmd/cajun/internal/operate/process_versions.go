package operate

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/consent"
	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	"github.com/cajun-go/cajun/cmd/cajun/internal/remote"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

// This file counts the versions of processes, and moves processes to another one.

// versionCounts is ordered by kind, method, version and status.
type versionCounts []*adminv1.ProcessCount

func compareVersions(x, y *adminv1.ProcessCount) int {
	return cmp.Or(cmp.Compare(x.GetKind(), y.GetKind()), cmp.Compare(x.GetMethod(), y.GetMethod()), cmp.Compare(x.GetVersion(), y.GetVersion()))
}

func (v *versionCounts) add(processes []*adminv1.Process) {
	for _, p := range processes {
		group := &adminv1.ProcessCount{Kind: p.GetKind(), Method: p.GetMethod(), Version: p.GetVersion(), Status: p.GetStatus()}
		i, exists := slices.BinarySearchFunc(*v, group, func(x, y *adminv1.ProcessCount) int {
			return cmp.Or(compareVersions(x, y), cmp.Compare(x.GetStatus(), y.GetStatus()))
		})
		if !exists {
			*v = slices.Insert(*v, i, group)
		}
		(*v)[i].Count++
	}
}

// table has a line for each version of a method.
func (v versionCounts) table() *human.Table {
	t := human.NewTable("ACTOR TYPE", "WORKFLOW", "VERSION", "OPEN", "STATUS").WithReasons()
	var total uint64
	var parts []string
	for i, c := range v {
		total += c.GetCount()
		parts = append(parts, fmt.Sprint(c.GetCount(), " ", strings.ToLower(strings.TrimPrefix(c.GetStatus().String(), "STATUS_"))))
		if i+1 < len(v) && compareVersions(c, v[i+1]) == 0 {
			continue
		}
		t.Row(c.GetKind(), c.GetMethod(), fmt.Sprint(c.GetVersion()), fmt.Sprint(total), strings.Join(parts, ", "))
		total = 0
		parts = nil
	}
	return t
}

func newVersions(g *globals) *cobra.Command {
	return &cobra.Command{
		Use:   "versions [KIND]",
		Short: "Count open workflows by version and status",
		Long: `Count the open workflows (processes) and their dead letters by method, version and status. Without
KIND, count those of all actor types that declare workflows. No actor is activated.

The command reads each actor that has stored work. It fails if it cannot read one of them.`,
		Example:           "  cajun processes versions Order",
		Args:              cobra.MaximumNArgs(1),
		ValidArgsFunction: g.complete(suggestKinds),
		RunE: g.run(func(s *session, args []string) error {
			kinds, err := kindsWithProcesses(s, args)
			if err != nil {
				return err
			}

			var counts versionCounts
			for _, kind := range kinds {
				if err := countProcesses(s, kind, &counts); err != nil {
					return err
				}
			}
			return s.printTable(&adminv1.ProcessCounts{Counts: counts}, counts.table(), "There are no open workflows.")
		}),
	}
}

// kindsWithProcesses returns the kind in the arguments, or else all that declare processes.
func kindsWithProcesses(s *session, args []string) (kinds []string, _ error) {
	if len(args) > 0 {
		kind, err := fullKind(s, args[0])
		return []string{kind}, err
	}

	cluster, err := s.cluster()
	if err != nil {
		return nil, err
	}
	for _, k := range cluster.GetKinds() {
		if k.GetHasProcesses() {
			kinds = append(kinds, k.GetName())
		}
	}
	if kinds == nil {
		return nil, errors.New("the console knows no actor type with workflows: name one, such as Order")
	}
	return kinds, nil
}

// countProcesses adds the open processes of a kind. A count without some actors is an error, because operators delete code if it is 0.
func countProcesses(s *session, kind string, counts *versionCounts) error {
	request := &adminv1.ListProcessesRequest{Kind: kind, PageSize: maxPage}
	for {
		page, err := remote.Call(s.ctx, s.Client, s.ListProcesses, request)
		if err != nil {
			return err
		}
		if skipped := page.GetSkipped(); len(skipped) > 0 {
			return fmt.Errorf("the workflows cannot be counted, because %s cannot be read: %s", actorName(kind, skipped[0].GetKey()),
				human.Clean(cmp.Or(skipped[0].GetError(), "(hidden)")))
		}

		counts.add(page.GetProcesses())
		request.PageToken = page.GetNextPageToken()
		if request.GetPageToken() == "" {
			return nil
		}
	}
}

func newMove(g *globals) *cobra.Command {
	var most limit
	cmd := &cobra.Command{
		Use:   "move KIND[/KEY] METHOD",
		Short: "Move open workflows to the deployed version",
		Long: `Give the open workflows (processes) of a method, and their dead letters, the version with which
their nodes start new workflows. After a rollback, that is an earlier version.

Each node replays the stored steps with that version, without running any. A workflow moves only if
its steps fit. The others keep their version, and are listed with the difference: the exit code is
then 1. It is safe to repeat the command.

A replay compares steps, not values. Do not move workflows if the versions compute different
arguments for the same step. A running step of a moved workflow is cancelled, and runs again with
the same idempotency key.`,
		Example: `  cajun processes move Order Fulfil
  cajun processes move Order/17 Fulfil`,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) != 2 {
				return errors.New("name an actor type or an actor, and the method of the workflows, such as Order Fulfil")
			}
			return oneKindOrActor(cmd, args[:1])
		},
		ValidArgsFunction: g.complete(suggestActors, suggestProcesses),
		RunE: g.run(func(s *session, args []string) error {
			kind, key, err := kindOrActor(s, args[0])
			if err != nil {
				return err
			}
			owner := human.Clean(kind)
			if key != "" {
				owner = actorName(kind, key)
			}
			question := consent.Text("Move the workflows %s of %s to the deployed version, if their steps fit? Their running steps start again.",
				args[1], owner)
			if err := consent.Ask(s.cmd, question); err != nil {
				return err
			}
			return moveProcesses(s, &adminv1.MoveProcessesRequest{Kind: kind, Key: key, Method: args[1]}, most)
		}),
	}
	most.add(cmd)
	return consent.Require(cmd)
}

// moveProcesses makes the request for all pages, and lists at most so many processes that have not moved.
func moveProcesses(s *session, request *adminv1.MoveProcessesRequest, most limit) error {
	all := new(adminv1.MoveProcessesResponse)
	var unmoved, skipped int
	for hasMore := true; hasMore; hasMore = request.GetPageToken() != "" {
		page, err := remote.Change(s.ctx, s.Client, s.MoveProcesses, request)
		if err != nil && all.GetMoved() > 0 {
			return fmt.Errorf("%s moved before this error, and it is safe to repeat the command: %w", plural(all.GetMoved(), "workflow", "workflows"), err)
		}
		if err != nil {
			return err
		}

		all.Moved += page.GetMoved()
		all.Unchanged += page.GetUnchanged()
		unmoved += len(page.GetUnmoved())
		skipped += len(page.GetSkipped())
		all.Unmoved = appendUpTo(all.Unmoved, page.GetUnmoved(), most)
		all.Skipped = appendUpTo(all.Skipped, page.GetSkipped(), most)
		request.PageToken = page.GetNextPageToken()
	}

	if err := printMoved(s, request.GetKind(), all); err != nil {
		return err
	}
	switch {
	case skipped > 0:
		return fmt.Errorf("%s could not be read: repeat the command", plural(skipped, "actor", "actors"))
	case unmoved > len(all.GetUnmoved()):
		return fmt.Errorf("%s did not move: list more of them with --limit", plural(unmoved, "workflow", "workflows"))
	case unmoved > 0:
		return fmt.Errorf("%s did not move", plural(unmoved, "workflow", "workflows"))
	}
	return nil
}

func appendUpTo[T any](list, more []T, most limit) []T {
	room := max(int(most)-len(list), 0)
	return append(list, more[:min(len(more), room)]...)
}

func printMoved(s *session, kind string, all *adminv1.MoveProcessesResponse) error {
	err := s.print(all, "%s moved, and %d had the version already.\n", plural(all.GetMoved(), "workflow", "workflows"), all.GetUnchanged())
	if err != nil || s.output == asJSON {
		return err
	}

	t := human.NewTable("ACTOR", "ID", "VERSION", "REASON").WithReasons()
	for _, p := range all.GetUnmoved() {
		t.Row(actorName(kind, p.GetKey()), fmt.Sprint(p.GetNumber()), fmt.Sprint(p.GetVersion()), p.GetReason())
	}
	for _, a := range all.GetSkipped() {
		t.Row(actorName(kind, a.GetKey()), "", "", a.GetError())
	}
	if t.Len() == 0 {
		return nil
	}
	fmt.Fprintln(s.out)
	return t.Print(s.out, "")
}
