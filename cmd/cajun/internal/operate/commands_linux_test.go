//go:build slow

package operate_test

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"connectrpc.com/connect/v2"
	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/command"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	effectv1 "github.com/cajun-go/cajun/gen/cajun/effect/v1"
	"github.com/cajun-go/cajun/internal/test/support/adminfake"
)

// counting is a cluster that counts the requests for changes.
type counting struct {
	adminfake.Queues
	adminv1connect.UnimplementedBulkServiceHandler
	adminv1connect.UnimplementedVersionServiceHandler
	changes atomic.Int32
}

func startCounting(t *testing.T) *counting {
	t.Setenv("XDG_CACHE_HOME", t.TempDir()) // for the plan of an import
	c := &counting{Queues: adminfake.Queues{Service: adminfake.New()}}
	start(t, c, func(next connect.ServerFunc) connect.ServerFunc {
		return func(ctx context.Context, spec connect.Spec, stream connect.ServerStream) error {
			if spec.IdempotencyLevel != connect.IdempotencyNoSideEffects && !strings.HasSuffix(spec.Procedure, "/CallActor") {
				c.changes.Add(1)
			}
			return next(ctx, spec, stream)
		}
	})
	return c
}

func (*counting) ListMethods(context.Context, *adminv1.ListMethodsRequest) (*adminv1.ListMethodsResponse, error) {
	return &adminv1.ListMethodsResponse{Methods: []*adminv1.MethodDescription{{Name: "Pay"}, {Name: "Notify"}}}, nil
}

func (c *counting) CallActor(_ context.Context, r *adminv1.CallActorRequest) (*adminv1.CallActorResponse, error) {
	stores := r.GetAnyEffect() || r.GetEffectId() != ""
	if stores {
		c.changes.Add(1)
	}
	return &adminv1.CallActorResponse{IsStored: stores, Effect: &effectv1.Effect{Id: "e", IsUnknown: true}}, nil
}

func (*counting) ListApprovals(context.Context, *adminv1.ListApprovalsRequest) (*adminv1.ListApprovalsResponse, error) {
	return &adminv1.ListApprovalsResponse{Approvals: []*adminv1.Approval{{Status: "waiting", Effect: &effectv1.Effect{Id: "e"}}}}, nil
}

func (*counting) DecideApproval(context.Context, *adminv1.DecideApprovalRequest) (*adminv1.DecideApprovalResponse, error) {
	return new(adminv1.DecideApprovalResponse), nil
}

func (*counting) PlanRewind(context.Context, *adminv1.PlanRewindRequest) (*adminv1.PlanRewindResponse, error) {
	return new(adminv1.PlanRewindResponse), nil
}

func (*counting) PlanDrop(context.Context, *adminv1.PlanDropRequest) (*adminv1.PlanDropResponse, error) {
	return new(adminv1.PlanDropResponse), nil
}

func (*counting) DropKind(_ context.Context, _ *adminv1.DropKindRequest, stream adminv1connect.DropServiceDropKindServerStream) error {
	return stream.Send(new(adminv1.DropKindResponse))
}

func (*counting) Export(_ context.Context, _ *adminv1.ExportRequest, stream adminv1connect.BulkServiceExportServerStream) error {
	return stream.Send(&adminv1.ExportResponse{Data: []byte("{}\n{\"type\":\"end\"}\n")})
}

func (*counting) ReadRows(context.Context, *adminv1.ReadRowsRequest) (*adminv1.ReadRowsResponse, error) {
	return new(adminv1.ReadRowsResponse), nil
}

func (*counting) ReadHistory(context.Context, *adminv1.ReadHistoryRequest) (*adminv1.ReadHistoryResponse, error) {
	return new(adminv1.ReadHistoryResponse), nil
}

func (*counting) ListHeld(context.Context, *adminv1.ListHeldRequest) (*adminv1.ListHeldResponse, error) {
	return &adminv1.ListHeldResponse{Actors: []*adminv1.StoredActor{{Kind: adminfake.Account, Key: "acc-1"}}}, nil
}

// commandLines returns a valid line for each command below a parent, except for those that work on the files of a project.
func commandLines(parent *cobra.Command) map[*cobra.Command]string {
	values := strings.NewReplacer("OPTION/NAME | KIND[,KIND...] | KIND/KEY", "Account",
		"--field NAME...", "--field owner", "[KIND[/KEY]] FILE", "Account testdata/import.csv",
		"KIND[/KEY] | --all", "Account", "KIND[/KEY]", "Account", "KIND/KEY", "Account/acc-1", "KIND", "Account",
		"METHOD|ID", "Remind", "METHOD", "Notify", "JSON", "{}", "TIMER", "interest", "NODE", "shop-1", "OPTION/NAME", "tenant/acme",
		"check URL", "check none --pause",
		"[", "", "]", "")
	lines := make(map[*cobra.Command]string)
	for _, cmd := range parent.Commands() {
		if cmd.Runnable() && cmd.GroupID != "projects" {
			lines[cmd] = strings.TrimPrefix(parent.CommandPath()+" "+values.Replace(cmd.Use), "cajun ")
		}
		for below, line := range commandLines(cmd) {
			lines[below] = line
		}
	}
	return lines
}

// input makes a text the standard input, which is no terminal.
func input(t *testing.T, text string) {
	name := filepath.Join(t.TempDir(), "input")
	if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	file, err := os.Open(name)
	if err != nil {
		t.Fatal(err)
	}
	stdin := os.Stdin
	t.Cleanup(func() { os.Stdin = stdin; file.Close() })
	os.Stdin = file
}

// TestEveryChangeAsks runs all commands, also future ones. Each one either changes nothing, or asks and takes --yes.
func TestEveryChangeAsks(t *testing.T) {
	for cmd, line := range commandLines(command.NewRoot()) {
		name := strings.TrimPrefix(cmd.CommandPath(), "cajun ")
		t.Run(name, func(t *testing.T) {
			api := startCounting(t)
			asks := cmd.Flags().Lookup("yes") != nil
			typing(t, "n")
			code, _, stderr := cajun(t, line)
			if api.changes.Load() > 0 || asks != strings.Contains(stderr, "[y/N]") || asks != (code != 0) {
				t.Fatalf("%s, answered with no: exit code %d, %d changes\n%s", line, code, api.changes.Load(), stderr)
			}
			if !asks {
				return
			}
			input(t, "y\n")
			for flag, want := range map[string]bool{"": false, " --yes": true} {
				before := api.changes.Load()
				_, _, stderr := cajun(t, line+flag)
				ran := api.changes.Load() > before || strings.Contains(stderr, "postgres://") // the commands of state find no store
				if ran != want || want == strings.Contains(stderr, "add --yes") {
					t.Errorf("%s%s without a terminal: has run: %t\n%s", line, flag, ran, stderr)
				}
			}
		})
	}
}

// TestEmptyArguments replaces each argument of each change by an empty one, as a variable does that is not set.
func TestEmptyArguments(t *testing.T) {
	api := startCounting(t)
	run := func(args ...string) (int, string) {
		var out bytes.Buffer
		return command.Run(t.Context(), args, &out, &out), out.String()
	}
	exits := func(want int, line, empty string) {
		t.Helper()
		args := strings.Fields(line)
		args[slices.Index(args, "$X")] = empty
		if code, output := run(args...); code != want {
			t.Errorf("%q: exit code %d, want %d\n%s", args, code, want, output)
		}
	}
	for _, line := range []string{"dead resend Account --method $X", "dead discard Account --yes --method $X",
		"state check a --pause --cluster $X", "state copy --from a --to b --cluster $X", "passivate Account/a --addr $X"} {
		exits(2, line, "")
	}
	for cmd, line := range commandLines(command.NewRoot()) {
		words := strings.Fields(line)
		for i := strings.Count(cmd.CommandPath(), " "); i < len(words) && cmd.Flags().Lookup("yes") != nil; i++ {
			if !strings.HasPrefix(words[i], "--") && !strings.HasPrefix(words[i-1], "--") && words[i] != "interest" {
				exits(2, strings.Join(slices.Concat(words[:i], []string{"$X"}, words[i+1:]), " "), "")
			}
		}
	}
	exits(2, "call Account/a Pay $X --yes", " \n")
	exits(1, "state check a --cluster $X", "") // it finds no store
	for _, line := range []string{"actors Account --prefix $X", "actors Account --where $X --sort= --columns=", "actors --node $X",
		"dead $X --method=", "timers $X", "status --token $X"} {
		exits(0, line, "")
	}
	for _, text := range []string{"", " \n", "\uFEFF"} {
		input(t, text)
		if code, output := run("call", "Account/a", "Pay", "-", "--yes"); code != 1 || !strings.Contains(output, "standard input is empty") {
			t.Errorf("the input %q: exit code %d\n%s", text, code, output)
		}
	}
	if code, output := run("dead", "resend", "Account/acc-0", "--id", "0"); code != 2 || api.changes.Load() > 0 {
		t.Errorf("exit code %d, %d changes\n%s", code, api.changes.Load(), output)
	}
	exits(1, "timers pause Account/acc-1 $X", "") // a timer can have this name, but the actor has none
}
