// Package operate implements the commands that show and change a running cluster. They call the console of one node,
// which answers for all nodes.
package operate

import (
	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/remote"
)

// Connector returns a client with the global flags of a command.
type Connector func(cmd *cobra.Command) (*remote.Client, error)

// Add adds the commands for operators to the root command, in a group of the help. It also adds their global flags.
func Add(root *cobra.Command, group string) Connector {
	g := new(globals)
	g.add(root)
	formats := cobra.FixedCompletions([]string{string(asTable), string(asJSON), string(asCSV)}, cobra.ShellCompDirectiveNoFileComp)
	_ = root.RegisterFlagCompletionFunc("output", formats) // fails only for an unknown flag
	for _, cmd := range []*cobra.Command{
		newStatus(g), newWaiting(g), newActors(g), newShow(g), newHistory(g), newDead(g), newTimers(g), newProcesses(g), newQueues(g),
		newEvents(g), newCall(g), newApprovals(g), newPassivate(g), newDelete(g), newHome(g), newDrain(g), newIndexes(g), newRefresh(g),
		newExport(g), newImport(g), newResetSchema(g), newDrop(g), newResume(g), newRelease(g),
	} {
		cmd.GroupID = group
		root.AddCommand(cmd)
	}
	return g.connect
}
