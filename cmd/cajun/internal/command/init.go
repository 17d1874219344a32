package command

import (
	"cmp"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/bufsettings"
	"github.com/cajun-go/cajun/cmd/cajun/internal/scaffold"
)

func newInit(version string) *cobra.Command {
	var program, store string
	cmd := &cobra.Command{
		Use:   "init [module path]",
		Short: "Scaffold a project with an example actor, a test and a main program",
		Long: `Scaffold an example actor in the current directory: its proto file, the buf configuration, its
Go implementation, a test, and a program that calls it. The directory must be your module root,
or empty. In an empty directory, init also creates a Go module.

The program needs no database server: it uses the embedded store in ./data. If DATABASE_URL is
set, it uses PostgreSQL instead. With --store etcd, it uses the etcd cluster in ETCD_ENDPOINTS.
"cajun state copy" migrates the data to either.

If the module already has a buf configuration, init adapts the actor to it and prints the
required configuration changes as a diff. The program then goes in cmd/counter and uses an
in-memory store instead of the embedded one.

init never overwrites a file: if any file conflicts, it writes nothing. It adds the required
modules and tools to go.mod.`,
		Example: "  cajun init example.com/hello\n  cajun init --program cmd/counter\n  cajun init | git apply",
		Args:    cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			plan := scaffold.Plan{Dir: ".", Program: program, Store: cmp.Or(store, scaffold.Postgres), Version: version}
			if len(args) == 1 {
				plan.Module = args[0]
			}
			done, err := scaffold.Do(cmd.Context(), plan)
			printFiles(cmd.OutOrStdout(), done)
			if err != nil {
				return err
			}
			printEdits(cmd.OutOrStdout(), done)
			printNext(cmd.OutOrStdout(), done, plan)
			return nil
		},
	}
	cmd.Flags().StringVar(&program, "program", "",
		"`directory` for the main program (default \".\", or cmd/counter if buf is already configured)")
	cmd.Flags().StringVar(&store, "store", scaffold.Postgres, "production `store`: postgres or etcd")
	return cmd
}

func printFiles(w io.Writer, done scaffold.Done) {
	if done.Started {
		fmt.Fprintf(w, "created module %s\n", done.Module)
	}
	for _, name := range done.Files {
		fmt.Fprintf(w, "wrote %s\n", name)
	}
}

// printEdits prints what the module's own settings for buf lack. git apply and patch ignore the text around the diff.
func printEdits(w io.Writer, done scaffold.Done) {
	if done.Buf == nil {
		return
	}
	if done.Buf.Diff == "" {
		fmt.Fprint(w, "\nYour buf configuration needs no changes.\n")
	} else {
		fmt.Fprintf(w, "\nYour buf configuration needs these changes:\n\n%s", done.Buf.Diff)
	}
	for _, note := range done.Buf.Notes {
		fmt.Fprintf(w, "\n%s\n", note)
	}
}

// printNext prints the next commands.
func printNext(w io.Writer, done scaffold.Done, plan scaffold.Plan) {
	run := "."
	if done.Program != "." {
		run = "./" + done.Program
	}
	generate := "buf generate # without buf: " + done.Command + " generate"
	if done.Buf != nil {
		generate = done.Buf.Generate
	}

	fmt.Fprint(w, "\nNext:\n")
	if done.Unused {
		fmt.Fprint(w, "  go work use . # adds the module to the workspace\n")
	}
	if done.Vendored {
		fmt.Fprint(w, "  go mod vendor -e # for the tools; ignore the errors about missing generated code\n")
	}
	if done.Buf != nil && done.Buf.Diff != "" {
		fmt.Fprintf(w, "  %s # or edit by hand\n", applyCommand(done, plan))
	}
	fmt.Fprintf(w, "  %s\n", generate)
	if done.Vendored {
		fmt.Fprint(w, "  go mod tidy && go mod vendor\n")
	}
	fmt.Fprintf(w, "  go test ./... && go run %s\n", run)
}

// applyCommand returns the command that applies the printed edits. A second init with the same flags
// writes nothing, and prints the same diff.
func applyCommand(done scaffold.Done, plan scaffold.Plan) string {
	command := done.Command + " init"
	if plan.Program != "" {
		command += " --program " + bufsettings.Quote(done.Program)
	}
	if plan.Store != scaffold.Postgres {
		command += " --store " + plan.Store
	}
	if done.Buf.DiffDir != "." {
		return command + " | git -C " + done.Buf.DiffDir + " apply"
	}
	return command + " | git apply"
}
