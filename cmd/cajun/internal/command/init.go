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
	var example bool
	cmd := &cobra.Command{
		Use:   "init [module path]",
		Short: "Scaffold a project with an example actor, or add Cajun to an existing one",
		Long: `Set up Cajun in the current directory, which must be your module root, or empty. In an empty
directory, init also creates a Go module.

Every project gets cajun/v1/options.proto, and the required modules and plugins in go.mod. Only
a new project also gets this command as a tool. init writes the buf configuration, too. If you
already have one, it prints the required changes as a diff instead.

A new project also gets an example actor with a test and a main program, and AGENTS.md with
rules for coding agents. A project that has Go files, proto files or a buf configuration gets
these only with --example, --program or --store.

The program needs no database server: it uses the embedded store in ./data. If DATABASE_URL is
set, it uses PostgreSQL instead. With --store etcd, it uses the etcd cluster in ETCD_ENDPOINTS.
"cajun state copy" migrates the data to either. Beside your own buf configuration, the program
goes in cmd/counter and uses an in-memory store instead of the embedded one.

init never overwrites a file: if any file conflicts, it writes nothing.`,
		Example: "  cajun init example.com/hello\n  cajun init | git apply\n  cajun init --example --program cmd/counter",
		Args:    cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			plan := scaffold.Plan{Dir: ".", Program: program, Store: cmp.Or(store, scaffold.Postgres), Version: version}
			plan.Example = example || cmd.Flags().Changed("program") || cmd.Flags().Changed("store")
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
	cmd.Flags().BoolVar(&example, "example", false, "write the example actor and AGENTS.md in an existing project, too")
	cmd.Flags().StringVar(&program, "program", "",
		"`directory` for the example's program (default \".\", or cmd/counter if buf is already configured)")
	cmd.Flags().StringVar(&store, "store", scaffold.Postgres, "the example's production `store`: postgres or etcd")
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
	if !done.Example {
		fmt.Fprintf(w, "  # %s\n", firstActor(done))
	}
	fmt.Fprintf(w, "  %s\n", generate)
	if done.Vendored {
		fmt.Fprint(w, "  go mod tidy && go mod vendor\n")
	}
	if done.Example {
		fmt.Fprintf(w, "  go test ./... && go run %s\n", run)
	}
}

// firstActor says how a project without the example gets an actor.
func firstActor(done scaffold.Done) string {
	if done.Buf == nil {
		return "define an actor in a file below proto, or run " + done.Command + " init --example --program cmd/counter"
	}
	return "define an actor in one of your proto files, or run " + done.Command + " init --example"
}

// applyCommand returns the command that applies the printed edits. A second init with the same flags
// writes nothing, and prints the same diff.
func applyCommand(done scaffold.Done, plan scaffold.Plan) string {
	command := done.Command + " init"
	if plan.Example {
		command += " --example"
	}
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
