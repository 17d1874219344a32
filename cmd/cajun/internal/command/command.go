// Package command implements the commands of cajun.
package command

import (
	"context"
	"errors"
	"fmt"
	"io"
	"runtime/debug"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/cajun-go/cajun/cmd/cajun/internal/operate"
	"github.com/cajun-go/cajun/cmd/cajun/internal/remote"
	"github.com/cajun-go/cajun/internal/protocol"
)

// unpublished is the version that Go reports for a module that a replace directive takes from a
// folder.
const unpublished = "v0.0.0-00010101000000"

// failure is the error of a command with valid arguments.
type failure struct{ error }

func (f failure) Unwrap() error { return f.error }

// The groups of commands in the help.
const (
	projects = "projects"
	clusters = "clusters"
)

// overview introduces the names in the help that differ from the standard terms.
const overview = `Develop Cajun virtual actors and operate their cluster.

Cluster commands connect to the dashboard (console) of any node, set with --addr. KIND is an actor
type, and KIND/KEY is one actor, such as Account/alice. Workflows are called processes, and the
audit log is called history.`

// Run executes the command line and returns the exit code. It is 0 for success, 1 for a failure or
// for problems that doctor has found, and 2 for invalid arguments. It is 4 if a node refuses the
// caller, and 130 after an interrupt.
func Run(ctx context.Context, args []string, stdout, stderr io.Writer) int {
	root := NewRoot()
	root.SetArgs(args)
	root.SetOut(stdout)
	root.SetErr(stderr)
	err := root.ExecuteContext(ctx)
	var failed failure
	switch {
	case err == nil:
		return 0
	case ctx.Err() != nil && errors.Is(err, context.Canceled):
		return 130
	case errors.As(err, &failed):
		fmt.Fprintln(stderr, "cajun:", failed)
		if errors.Is(err, remote.ErrNotPermitted) {
			return 4
		}
		return 1
	}
	fmt.Fprintf(stderr,
		"cajun: %v\nRun `cajun --help` for a list of commands, or `cajun <command> --help` for the flags of a command\n", err)
	return 2
}

// NewRoot returns the command cajun with all commands below it.
func NewRoot() *cobra.Command {
	root := &cobra.Command{
		Use:               "cajun",
		Short:             "Develop Cajun virtual actors and operate their cluster",
		Long:              overview,
		Version:           "v" + protocol.Build(),
		SilenceErrors:     true,
		SilenceUsage:      true,
		PersistentPreRunE: refuseEmpty,
	}
	root.AddGroup(&cobra.Group{ID: projects, Title: "Project Commands:"},
		&cobra.Group{ID: clusters, Title: "Cluster Commands:"})
	for group, commands := range map[string][]*cobra.Command{projects: {newInit(ownVersion()), newGenerate(), newVersion()}, clusters: {newState()}} {
		for _, cmd := range commands {
			cmd.GroupID = group
			cmd.SetHelpFunc(withoutGlobalFlags(root.HelpFunc()))
			root.AddCommand(cmd)
		}
	}
	doctor := newDoctor(operate.Add(root, clusters))
	doctor.GroupID = projects
	root.AddCommand(doctor)
	markFailures(root)
	return root
}

// newVersion returns the command that prints the same as the flag --version.
func newVersion() *cobra.Command {
	return &cobra.Command{
		Use:   "version",
		Short: "Print the cajun version",
		Args:  cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			_, err := fmt.Fprintln(cmd.OutOrStdout(), "cajun version", cmd.Root().Version)
			return err
		},
	}
}

// withoutGlobalFlags hides the flags for clusters in the help of a command that calls no cluster.
func withoutGlobalFlags(help func(*cobra.Command, []string)) func(*cobra.Command, []string) {
	return func(cmd *cobra.Command, args []string) {
		cmd.InheritedFlags().VisitAll(func(f *pflag.Flag) { f.Hidden = true })
		help(cmd, args)
	}
}

// markFailures marks the errors of all commands below a command as failures, so that the exit code is 1 and not 2.
func markFailures(parent *cobra.Command) {
	for _, cmd := range parent.Commands() {
		if run := cmd.RunE; run != nil {
			cmd.RunE = func(cmd *cobra.Command, args []string) error {
				if err := run(cmd, args); err != nil {
					return failure{err}
				}
				return nil
			}
		}
		markFailures(cmd)
	}
}

// ownVersion returns the version of the module that this command was built from. It returns "" if
// go.mod cannot require this version.
func ownVersion() string {
	info, ok := debug.ReadBuildInfo()
	if !ok || strings.HasPrefix(info.Main.Version, unpublished) || strings.Contains(info.Main.Version, "+") ||
		info.Main.Version == "(devel)" {
		return ""
	}
	return info.Main.Version
}
