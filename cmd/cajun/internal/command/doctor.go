package command

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"connectrpc.com/connect/v2"
	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/doctor"
	"github.com/cajun-go/cajun/cmd/cajun/internal/operate"
	"github.com/cajun-go/cajun/cmd/cajun/internal/remote"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/state/stateschema"
)

func newDoctor(connect operate.Connector) *cobra.Command {
	var cluster bool
	var revision string
	cmd := &cobra.Command{
		Use:   "doctor [folder]",
		Short: "Find common mistakes in a project",
		Long: `Check the project in this folder, or in the given one, for common mistakes: proto
files that do not compile, missing settings in buf.gen.yaml, missing tools, versions
of generated code and runtime that do not match, an old options proto, Go code that
is registered twice, and generated code that does not match its proto file.

The command warns about methods that can change a state and have no delivery level.

In the code of processes, the command finds steps with the same name, and variables
that a step sets for later code. It gives a hint if a step ignores its key.

If the program names the type cajun.Query, the command compiles it, to find out
whether it needs the option signatures=v0.2 of the generator.

With --cluster or --against, the command also finds changes because of which the
program could not read the stored states, rows and requests of its actors, and
one-way methods that are gone. --cluster counts the stored work that each change
concerns. It is a problem if no kind of the project can be compared.

The command changes nothing. Without --cluster, it needs no network. Each problem
is printed with a solution. The exit code is 1 if there are problems. Warnings and
hints are no problems.`,
		Example: "  cajun doctor\n  cajun doctor ./shop --against v1.2.0",
		Args:    cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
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
			printFindings(cmd.OutOrStdout(), dir, slices.Concat(report.Findings, report.Hints))
			if n := len(report.Findings); n > 0 {
				return errors.Join(fmt.Errorf("problems found: %d", n), err)
			} else if err != nil {
				return err
			}
			fmt.Fprintf(cmd.OutOrStdout(), "nothing wrong found in the settings, %d proto files and %d generated files\n",
				report.Protos, report.Generated)
			if cluster || revision != "" {
				fmt.Fprintf(cmd.OutOrStdout(), "the program can read the stored states of all %d compared kinds\n", compared.Kinds)
			}
			if report.Unread > 0 {
				fmt.Fprintf(cmd.OutOrStdout(), "%d of the proto files need buf, and were not compared with the generated code\n",
					report.Unread)
			}
			return nil
		},
	}
	cmd.Flags().BoolVar(&cluster, "cluster", false,
		"compare the proto files with the data that a running cluster has stored")
	cmd.Flags().StringVar(&revision, "against", "",
		"compare the proto files with those of a git `revision`, such as the tag of the last release")
	return cmd
}

// printFindings prints findings with the paths of their files from this folder.
func printFindings(w io.Writer, dir string, found []doctor.Finding) {
	for _, finding := range found {
		finding.Where = path.Join(filepath.ToSlash(dir), finding.Where)
		fmt.Fprintln(w, finding)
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
		earlier = append(earlier, released)
	}
	if cluster {
		client, err := connect(cmd)
		if err != nil {
			return c, err
		}
		defer client.Close()
		earlier = append(earlier, storedSchemas(client))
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

// storedSchemas returns the schemas with which a cluster has stored data.
func storedSchemas(client *remote.Client) doctor.Earlier {
	return func(ctx context.Context, names []string) (*doctor.Declared, error) {
		for _, name := range names {
			limited, cancel := client.Limit(ctx)
			reply, err := client.GetStateSchemas(limited, &adminv1.GetStateSchemasRequest{Kind: name})
			cancel()
			if err != nil && connect.CodeOf(err) == connect.CodeNotFound {
				continue // a new kind, or a new name of one
			} else if err != nil {
				return nil, client.Explain(err)
			}
			known, err := decodeSchemas(reply)
			if err != nil {
				return nil, fmt.Errorf("the cluster's answer about %s cannot be read: %w", name, err)
			}
			known.Count = func(ctx context.Context, methods []string) ([]*adminv1.StoredWork, error) {
				// A count can take minutes. The node ends it if its store is silent.
				reply, err := client.GetStateSchemas(ctx, &adminv1.GetStateSchemasRequest{Kind: name, CountMethods: methods})
				if err != nil {
					return nil, fmt.Errorf("the stored work for %s of %s cannot be counted: %w", strings.Join(methods, ", "), name, client.Explain(err))
				}
				return reply.GetStoredWork(), nil
			}
			return known, nil
		}
		return nil, nil
	}
}

func decodeSchemas(reply *adminv1.GetStateSchemasResponse) (known *doctor.Declared, err error) {
	decode := func(list [][]byte) (all []*statev1.StateSchema) {
		for _, encoded := range list {
			s, failure := stateschema.Decode(encoded)
			all, err = append(all, s), cmp.Or(err, failure)
		}
		return all
	}
	known = &doctor.Declared{State: decode(reply.GetSchemas()), Rows: decode(reply.GetRowSchemas()), Requests: make(map[string][]*statev1.StateSchema)}
	for method, r := range reply.GetRequests() {
		known.Requests[method] = decode(r.GetSchemas())
	}
	return known, err
}
