package command

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// refuseEmpty returns an error if an argument or the value of a flag is empty. That is usually a variable of the shell that
// is not set, and the command would take it for "all" or for the default.
func refuseEmpty(cmd *cobra.Command, args []string) (err error) {
	const advice = "nothing was done, because %s is empty, perhaps from a variable that is not set: give a value, or leave it out"
	if cmd.Name() == cobra.ShellCompRequestCmd { // its last argument is what the user has typed so far
		return nil
	}
	if i := slices.IndexFunc(args, isBlank); i >= 0 {
		return fmt.Errorf(advice, fmt.Sprintf("argument %d of %s", i+1, cmd.CommandPath()))
	}
	cmd.Flags().Visit(func(f *pflag.Flag) {
		values := []string{f.Value.String()}
		if list, ok := f.Value.(pflag.SliceValue); ok {
			values = list.GetSlice()
		}
		if !mayBeEmpty(f.Name) && (len(values) == 0 || slices.ContainsFunc(values, isBlank)) {
			err = fmt.Errorf(advice, "the value of --"+f.Name)
		}
	})
	return err
}

func isBlank(text string) bool { return strings.TrimSpace(text) == "" }

// mayBeEmpty reports whether the empty value of a flag means "none", and selects nothing.
func mayBeEmpty(flag string) bool {
	return slices.Contains([]string{"token", "ca", "cert", "key", "tls-server-name", "reason", "exclude-path"}, flag)
}
