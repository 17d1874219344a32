package command

import (
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/doctor"
	"github.com/cajun-go/cajun/cmd/cajun/internal/operate"
)

func newDoctor(connect operate.Connector) *cobra.Command {
	var cluster, strict bool
	var revision string
	cmd := &cobra.Command{
		Use:   "doctor [folder]",
		Short: "Find common mistakes in a project",
		Long: `Check the Go module in this folder, or in the given one, for common mistakes: proto
files that do not compile, missing settings in buf.gen.yaml, missing tools, versions
of generated code and runtime that do not match, an old options proto, Go code that
is registered twice, and generated code that does not match its proto file.

The command warns about methods that can change a state and have no delivery level.
It gives advice if your release of Go has known vulnerabilities.

In the code of processes, the command finds steps with the same name, and variables
that a step sets for later code. It gives a hint if a step ignores its key.
docs/rules.md names the other rules for which it gives hints.

If the program uses connect-go v1 or gRPC, the command compiles it, and warns about
errors that lose their code in a handler. If it names the type cajun.Query, the
command compiles it to find out whether it needs the generator's signatures=v0.2.

With --cluster or --against, the command prints the plan of a deployment: what is new,
renamed or removed, what the nodes will build, and what a rollback does not undo.
An edit that loses or reinterprets stored values, exposes something that was hidden,
or adds or removes a rule such as unique is a warning, apart from the harmless edits.
--cluster counts the stored data and work that each change concerns. It is a problem
if nodes would not start, if stored work would wait for ever, or if a kind of the
project cannot be read. The schemas come from the generated code, and otherwise from
the proto files, so buf is not needed. A comparison downloads the Go modules that it
needs and that are not in the cache. With -o json, the output is one object for scripts.

The command changes nothing in the project. Each problem is printed with a solution.
The exit code is 1 if there are problems. Warnings and hints are no problems, but with
--strict, a warning in the plan also makes the exit code 1.`,
		Example: "  cajun doctor\n  cajun doctor ./shop --against v1.2.0\n  cajun doctor --against origin/main --strict",
		Args:    cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			if strict && !cluster && revision == "" {
				return errors.New("--strict checks the plan of a deployment: add --against or --cluster")
			}
			dir := "."
			if len(args) > 0 {
				dir = args[0]
			}
			report, err := doctor.Check(cmd.Context(), dir)
			if err != nil {
				return err
			}
			compared, err := checkStates(cmd, connect, dir, cluster, revision)
			report.Findings, report.Hints = append(report.Findings, compared.Findings...), append(report.Hints, compared.Hints...)
			outcome := errors.Join(reasonToFail(report, compared, strict), err)

			if output := cmd.Flag("output"); output != nil && output.Value.String() == "json" {
				return errors.Join(outcome, printDoctorJSON(cmd.OutOrStdout(), dir, report, compared, err, outcome == nil))
			}
			printReport(cmd.OutOrStdout(), dir, report, compared, err)
			for _, advice := range report.Advice {
				fmt.Fprintln(cmd.OutOrStdout(), "advice:", advice)
			}
			return outcome
		},
	}
	cmd.Flags().BoolVar(&cluster, "cluster", false,
		"compare the proto files with the data that a running cluster has stored")
	cmd.Flags().StringVar(&revision, "against", "",
		"compare the proto files with those of a git `revision`, such as the tag of the last release")
	cmd.Flags().BoolVar(&strict, "strict", false,
		"exit with 1 if the plan has a warning, such as an edit that loses or exposes data")
	return cmd
}

// reasonToFail returns the error for the findings of a report, or nil if the exit code is 0.
func reasonToFail(report doctor.Report, compared doctor.Comparison, strict bool) error {
	if n := len(report.Findings); n > 0 {
		return fmt.Errorf("problems found: %d", n)
	}
	if n := compared.Count(doctor.Warning); strict && n > 0 {
		return fmt.Errorf("warnings in the plan: %d", n)
	}
	return nil
}

// printReport prints a report with its comparison for people. failure has ended that early, or is nil.
func printReport(w io.Writer, dir string, report doctor.Report, compared doctor.Comparison, failure error) {
	printPlan(w, dir, compared.Plan)
	printFindings(w, dir, outsideOf(compared.Plan, slices.Concat(report.Findings, report.Hints)))
	if len(report.Findings) > 0 || failure != nil {
		return
	}

	if n := compared.Count(doctor.Warning); n > 0 {
		fmt.Fprintf(w, "warnings in the plan: %d; review them before you deploy (with --strict, they make the exit code 1)\n", n)
	} else {
		printAllClear(w, report, compared)
	}
	if report.Unread > 0 {
		fmt.Fprintf(w, "%d of the proto files could not be compiled, and were not compared with the generated code: run buf generate\n", report.Unread)
	}
}

// printAllClear prints the summary of a report that has no problem, and no warning in its plan.
func printAllClear(w io.Writer, report doctor.Report, compared doctor.Comparison) {
	if len(compared.Plan) > 0 && canGoBack(compared.Plan) {
		fmt.Fprintln(w, "a rollback undoes all of this plan")
	}
	fmt.Fprintf(w, "nothing wrong found in the settings, %d proto files and %d generated files\n", report.Protos, report.Generated)
	if len(report.Hints) > 0 {
		fmt.Fprintln(w, "read the warnings and hints above: they can be real mistakes, but do not change the exit code")
	}
	if compared.Kinds > 0 {
		fmt.Fprintf(w, "the program can read the stored states of all %d compared kinds\n", compared.Kinds)
	}
}

// checkStates compares the state messages of the project with a cluster and with a git revision.
func checkStates(cmd *cobra.Command, connect operate.Connector, dir string, cluster bool, revision string) (c doctor.Comparison, err error) {
	var earlier []doctor.Earlier
	if revision != "" {
		released, err := doctor.AtRevision(cmd.Context(), dir, revision)
		if err != nil {
			return c, err
		}
		earlier = append(earlier, released...)
	}
	if cluster {
		client, err := connect(cmd)
		if err != nil {
			return c, err
		}
		defer client.Close()
		running, err := readCluster(cmd.Context(), client, doctor.KindNames(cmd.Context(), dir))
		if err != nil {
			return c, err
		}
		earlier = append(earlier, running)
	}
	if len(earlier) == 0 {
		return c, nil
	}
	if c, err = doctor.CheckStates(cmd.Context(), dir, earlier...); err == nil && c.Kinds == 0 {
		err = errors.New("nothing was compared, because the earlier program has no kind of this project: check the address or the " +
			"revision, and give each renamed kind its old name as an alias")
	}
	return c, err
}
