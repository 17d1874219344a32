package operate

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/state"
)

func newIndexes(g *globals) *cobra.Command {
	return watchable(g, printIndexes, &cobra.Command{
		Use:   "indexes",
		Short: "Show the progress of index builds and refreshes",
		Long: `Show the indexes of each actor type (kind) and the latest scan of its stored actors. The nodes
start a scan to backfill each new index. Queries on the index fail until it covers all actors.
"cajun refresh" starts a scan that activates every actor.`,
		Args: cobra.NoArgs,
	})
}

func printIndexes(s *session) error {
	list, err := s.indexes()
	if err != nil {
		return err
	}
	if s.output == asJSON || len(list.GetKinds()) == 0 {
		return s.print(list, "No live node hosts a kind with stored state.\n")
	}
	kinds := human.NewTable("KIND", "COMPLETE INDEXES", "INCOMPLETE", "REFRESHED", "LATEST PASS", "SHARDS", "ACTORS",
		"STORED AGAIN")
	problems := human.NewTable("KIND", "PROBLEM")
	problem := func(kind, format string, args ...any) {
		problems.Row(kind, fmt.Sprintf(format, args...))
	}
	for _, k := range list.GetKinds() {
		refreshed := "no"
		if k.GetRefreshed() {
			refreshed = "yes"
		}
		row := []string{k.GetKind(), indexNames(k, k.GetComplete()), indexNames(k, k.GetIncomplete()), refreshed,
			"", "", "", ""}
		if p := k.GetPass(); p != nil {
			copy(row[4:], []string{passState(p), fmt.Sprintf("%d of %d", p.GetDone(), p.GetShards()), count(p.GetChecked()),
				count(p.GetStored())})
		}
		kinds.Row(row...)
		if len(k.GetWaitsFor()) > 0 {
			problem(k.GetKind(), "waits until these nodes have left, because they run another version of the program: %s",
				strings.Join(k.GetWaitsFor(), ", "))
		}
		for _, f := range k.GetPass().GetFailed() {
			problem(k.GetKind(), "%s in shard %d, such as %s: %s", plural(f.GetActors(), "actor fails", "actors fail"),
				f.GetNumber(), actorName(k.GetKind(), f.GetKey()), f.GetError())
		}
	}
	if err := kinds.Print(s.out, ""); err != nil || problems.Len() == 0 {
		return err
	}
	fmt.Fprintln(s.out, "\nProblems:")
	return problems.Print(s.out, "  ")
}

// indexNames returns some indexes of a kind by the names of their fields, as far as its hosts tell them.
func indexNames(k *adminv1.KindIndexes, names []string) string {
	var all []string
	for _, name := range names {
		fields := k.GetFields()[name]
		if strings.Contains(fields, ",") {
			fields = "(" + fields + ")"
		}
		if fields != "" && (state.IndexEntry{Index: name}).IsUnique() {
			fields = "unique " + fields
		}
		all = append(all, cmp.Or(fields, name))
	}
	return strings.Join(all, ", ")
}

// passState returns what a pass does, or when it has ended.
func passState(p *adminv1.ActorPass) string {
	what := "indexes"
	if p.GetActivates() {
		what = "refresh"
	}
	if p.GetEnded() != nil {
		return fmt.Sprintf("%s, ended %s ago", what, age(p.GetEnded()))
	}
	return fmt.Sprintf("%s, runs for %s", what, age(p.GetBegan()))
}
