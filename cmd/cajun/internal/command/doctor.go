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
	var cluster, accept bool
	var revision string
	cmd := &cobra.Command{
		Use:   "doctor [directory]",
		Short: "Check a project for common mistakes and breaking changes",
		Long: `Check the Go module in the current or given directory for common mistakes.

It reports these problems:
  - proto files that do not compile, or an outdated options proto
  - missing settings in buf.gen.yaml, or missing tools
  - a version mismatch between the generated code and the runtime
  - generated code that is registered twice, or is out of date with its proto file
  - in workflows (processes): variables that a step sets for later code, and steps in loops over
    maps or in goroutines

It also gives warnings, hints or advice for:
  - a Go release with known vulnerabilities
  - workflow steps that ignore their idempotency key
  - the other rules in docs/rules.md

With --cluster or --against, doctor prints a deployment plan: what is added, renamed or removed,
what the nodes will build, and what a rollback would not revert. Unless it is harmless, a change
is a warning if it loses or reinterprets stored values, exposes hidden data, or adds or removes
a constraint such as unique. It is a problem if nodes would fail to start, if stored work would
never run, or if an actor type (kind) of the project cannot be read. --cluster also counts the
stored data and work that each change affects.

Schemas are read from the generated code, or else from the proto files, so buf is not required.
A comparison downloads any Go modules that it needs and that are not in the module cache.
With -o json, the output is a single JSON object.

doctor never modifies the project, and prints each problem with a fix. The exit code is 1 if
there are problems, or if the plan has warnings. After you have reviewed these warnings, accept
them with --accept. Hints and warnings outside the plan do not affect the exit code.`,
		Example: "  cajun doctor\n  cajun doctor ./shop --against v1.2.0\n  cajun doctor --against origin/main --accept",
		Args:    cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			if accept && !cluster && revision == "" {
				return errors.New("--accept accepts a deployment plan: add --against or --cluster")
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
			outcome := errors.Join(reasonToFail(report, compared, accept), err)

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
		"compare the proto files with the data stored in a running cluster")
	cmd.Flags().StringVar(&revision, "against", "",
		"compare the proto files with a git `revision`, such as the last release tag")
	cmd.Flags().BoolVar(&accept, "accept", false,
		"accept the warnings of a reviewed plan, such as a change that loses or exposes data")
	return cmd
}

// reasonToFail returns the error for the findings of a report, or nil if the exit code is 0.
func reasonToFail(report doctor.Report, compared doctor.Comparison, accept bool) error {
	if n := len(report.Findings); n > 0 {
		return fmt.Errorf("problems found: %d", n)
	}
	if n := compared.Count(doctor.Warning); n > 0 && !accept {
		return fmt.Errorf("the plan is not accepted: fix its warnings (%d), or review them and run again with --accept", n)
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
		fmt.Fprintf(w, "warnings in the plan: %d; review them before you deploy\n", n)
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
		fmt.Fprintln(w, "this plan can be fully rolled back")
	}
	fmt.Fprintf(w, "no problems found in the configuration, %d proto files and %d generated files\n", report.Protos, report.Generated)
	if len(report.Hints) > 0 {
		fmt.Fprintln(w, "review the warnings and hints above: they may be real bugs, but do not affect the exit code")
	}
	if compared.Kinds > 0 {
		fmt.Fprintf(w, "the program can read the stored state of all %d compared actor types\n", compared.Kinds)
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
		running, err := readCluster(cmd.Context(), client)
		if err != nil {
			return c, err
		}
		earlier = append(earlier, running)
	}
	if len(earlier) == 0 {
		return c, nil
	}
	c, err = doctor.CheckStates(cmd.Context(), dir, earlier...)
	if err == nil && c.Kinds == 0 {
		err = errors.New("nothing was compared, because the earlier program has no kind of this project: check the address or the " +
			"revision, and give each renamed kind its old name as an alias")
	}
	return c, err
}
