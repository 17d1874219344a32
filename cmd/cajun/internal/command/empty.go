package command

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
)

// refuseEmpty returns an error if a command that changes a cluster has an empty value that selects something. That is usually a variable
// of the shell that is not set, and the command would take it for "all" or for the default. Other commands accept empty values, because
// scripts pass them for "no filter".
func refuseEmpty(cmd *cobra.Command, args []string) error {
	const advice = "nothing was done, because %s is empty, perhaps from a variable that is not set: give a value, or leave it out"
	if pause, err := cmd.Flags().GetBool("pause"); cmd.Flags().Lookup("yes") == nil || (err == nil && !pause) {
		return nil
	}
	if cmd.Parent().Name() == "timers" {
		args = args[:1] // an empty name selects no timer
	}
	i := slices.Index(args, "")
	if cmd.Name() == "call" && len(args) == 3 && strings.TrimSpace(args[2]) == "" {
		i = 2
	}
	if i >= 0 {
		return fmt.Errorf(advice, fmt.Sprintf("argument %d of %s", i+1, cmd.CommandPath()))
	}
	for _, name := range []string{"addr", "cluster", "method"} {
		if f := cmd.Flags().Lookup(name); f != nil && f.Changed && f.Value.String() == "" {
			return fmt.Errorf(advice, "the value of --"+name)
		}
	}
	return nil
}
