package command

import (
	"cmp"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/scaffold"
)

func newInit(version string) *cobra.Command {
	var program, store string
	cmd := &cobra.Command{
		Use:   "init [module path]",
		Short: "Write a first actor, with a test and a program",
		Long: `Write a first actor into this folder: its proto file, the settings for buf, its Go code
with a test, and a program that calls it. The folder must be the root of your module,
or empty. In an empty folder, the command also creates a module.

The program needs no server: it keeps its actors in the folder data. With the environment
variable DATABASE_URL, it uses PostgreSQL instead. With --store etcd, the variable is
ETCD_ENDPOINTS, and names an etcd cluster. "cajun state copy" moves the data there.

The command never overwrites a file. If a file is in the way, it writes nothing. It adds
the required modules and tools to go.mod.`,
		Example: "  cajun init example.com/hello\n  cajun init --program cmd/counter",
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
			printNext(cmd.OutOrStdout(), done)
			return nil
		},
	}
	cmd.Flags().StringVar(&program, "program", ".", "the `folder` of the program, for a module with Go files in its root")
	cmd.Flags().StringVar(&store, "store", scaffold.Postgres, "the `store` that can replace the folder: postgres or etcd")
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

// printNext prints the next commands.
func printNext(w io.Writer, done scaffold.Done) {
	run := "."
	if done.Program != "." {
		run = "./" + done.Program
	}
	fmt.Fprint(w, "\nNext:\n")
	if done.Unused {
		fmt.Fprint(w, "  go work use . # adds the module to the workspace\n")
	}
	if done.Vendored {
		fmt.Fprint(w, "  go mod vendor -e # for the tools; ignore the errors about missing generated code\n")
	}
	fmt.Fprint(w, "  go tool cajun generate\n")
	if done.Vendored {
		fmt.Fprint(w, "  go mod tidy && go mod vendor\n")
	}
	fmt.Fprintf(w, "  go test ./... && go run %s\n", run)
}
