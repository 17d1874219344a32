//go:build slow

package operate_test

import (
	"bytes"
	"context"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connecthttp"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/cmd/cajun/internal/command"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	"github.com/cajun-go/cajun/internal/test/support/adminfake"
)

// noQueues is the service of a cluster without queues.
type noQueues struct {
	adminv1connect.UnimplementedQueueServiceHandler
}

func (noQueues) ListQueues(context.Context, *adminv1.ListQueuesRequest) (*adminv1.ListQueuesResponse, error) {
	return new(adminv1.ListQueuesResponse), nil
}

// noHolds is the service of a cluster without held actors.
type noHolds struct {
	adminv1connect.UnimplementedBulkServiceHandler
}

func (noHolds) ListHeld(context.Context, *adminv1.ListHeldRequest) (*adminv1.ListHeldResponse, error) {
	return new(adminv1.ListHeldResponse), nil
}

// start serves the API and sets CAJUN_ADDR.
func start(t *testing.T, api adminv1connect.AdminServiceHandler, interceptors ...connect.ServerInterceptor) {
	t.Helper()
	mux := http.NewServeMux()
	server := connect.NewServer(interceptors...)
	adminv1connect.RegisterAdminServiceHandler(server, api)
	if collections, ok := api.(adminv1connect.CollectionServiceHandler); ok {
		adminv1connect.RegisterCollectionServiceHandler(server, collections)
	}
	if homes, ok := api.(adminv1connect.HomeServiceHandler); ok {
		adminv1connect.RegisterHomeServiceHandler(server, homes)
	}
	if queues, ok := api.(adminv1connect.QueueServiceHandler); ok {
		adminv1connect.RegisterQueueServiceHandler(server, queues)
	} else {
		adminv1connect.RegisterQueueServiceHandler(server, noQueues{})
	}
	if processes, ok := api.(adminv1connect.ProcessServiceHandler); ok {
		adminv1connect.RegisterProcessServiceHandler(server, processes)
	}
	if versions, ok := api.(adminv1connect.VersionServiceHandler); ok {
		adminv1connect.RegisterVersionServiceHandler(server, versions)
	}
	if drops, ok := api.(adminv1connect.DropServiceHandler); ok {
		adminv1connect.RegisterDropServiceHandler(server, drops)
	}
	if bulk, ok := api.(adminv1connect.BulkServiceHandler); ok {
		adminv1connect.RegisterBulkServiceHandler(server, bulk)
	} else {
		adminv1connect.RegisterBulkServiceHandler(server, noHolds{})
	}
	connecthttp.Mount(mux, server)
	console := httptest.NewServer(mux)
	t.Cleanup(console.Close)
	for _, name := range []string{"CAJUN_TOKEN", "CAJUN_CA", "CAJUN_CERT", "CAJUN_KEY"} {
		t.Setenv(name, "")
	}
	t.Setenv("CAJUN_ADDR", console.Listener.Addr().String())
}

// cajun runs a command line. Each space separates two arguments.
func cajun(t *testing.T, line string) (code int, stdout, stderr string) {
	t.Helper()
	var out, err bytes.Buffer
	code = command.Run(t.Context(), strings.Split(line, " "), &out, &err)
	return code, out.String(), err.String()
}

// TestTables checks the parts of the output that the examples do not show.
func TestTables(t *testing.T) {
	start(t, adminfake.New())
	for _, tt := range []struct {
		line           string
		code           int
		stdout, stderr string // a part of the output
	}{
		{"status", 0, "link to shop-2", ""},
		{"actors account --prefix acc-00 --node shop-1 -L 2", 0, "bank.v1.Account/acc-004", "There are more than 2 actors."},
		{"actors Account --prefix acc-00 --node shop-1 -L 3", 0, "bank.v1.Account/acc-007", ""},
		{"actors Account --where cents>100 --sort -cents -L 1", 0, "acc-002   240", "These are 1 of 2 actors."},
		{"actors Account --where cents>100 --columns key,cents,owner -o csv", 0, "key,cents,owner\nacc-001,120,", ""},
		{"actors --where cents>100", 1, "", "needs an actor type"},
		{"actors Account --columns * --node shop-1", 1, "", "remove --node"},
		{"status -o csv", 1, "", "only cajun actors and cajun show write csv"},
		{"actors -L 0", 1, "", "--limit must be at least 1"},
		{"actors Auction", 0, "", "No actor matches."},
		{"actors Person", 1, "", "its types are bank.v1.Account, shop.v1.Auction"},
		{"waiting --longer-than 1h", 0, "dead letters: the payment provider answers 503", ""},
		{"show Account", 2, "", "write KIND/KEY, such as Account/alice"},
		{"show bank.v1.Account/a/b", 0, "Actor:   bank.v1.Account/a/b\n", ""},
		{"dead Account --method Refund", 0, "(may have run) the payment", ""},
		{"dead Account/acc-0", 0, "bank.v1.Account/acc-0   7 ", ""},
		{"dead Account/acc-0 --method Other", 0, "", "There are no dead letters."},
		{"timers", 0, "SendStatement", ""},
		{"timers Account/acc-0", 0, "bank.v1.Account/acc-0   statement", ""},
		{"timers pause -y Account statement", 2, "", "write KIND/KEY"},
		{"timers pause -y Account/acc-0", 2, "", "name one actor and its timer"},
		{"__complete timers run Account/acc-001 sta", 0, "statement\tSendStatement\n", "Completion ended"},
		{"__complete processes cancel Account/acc-001 Ful", 0, "Fulfil\twaiting\n", "Completion ended"},
		{"processes Account/acc-0", 0, "refund decision", ""},
		{"__complete timers run Account/acc-00", 0, "Account/acc-009\n", "Completion ended"},
		{"refresh -y Account --wait", 0, "Refreshed 120,000 actors of bank.v1.Account, and stored 118,200", ""},
		{"refresh -y Person", 1, "", "its types are bank.v1.Account, shop.v1.Auction"},
		{"events -n 2", 0, "bank.v1.Account: shard 5 moved from shop-0 to shop-2", ""},
		{"events -n 2000", 1, "", "--last can be at most 1000"},
		{"state move", 2, "", "unknown command"},
		{"state copy -y --from a --to b --home Invoice", 2, "", "write KIND=OPTION"},
		{"status -o yaml", 2, "", "use table or json"},
		{"status -a ftp://x", 1, "", "write host:port"},
		{"status -a 127.0.0.1:1", 1, "", "nothing listens at 127.0.0.1:1"},
	} {
		code, stdout, stderr := cajun(t, tt.line)
		if code != tt.code || !strings.Contains(stdout, tt.stdout) || !strings.Contains(stderr, tt.stderr) ||
			(stdout == "") != (tt.stdout == "") || (stderr == "") != (tt.stderr == "") {
			t.Errorf("%s: exit code %d\n%s\n%s", tt.line, code, stdout, stderr)
		}
	}
}

func TestChanges(t *testing.T) {
	api := adminfake.New()
	start(t, api)
	for _, tt := range []struct {
		line    string
		code    int
		output  string
		changes []string
	}{
		{"passivate -y Account/acc-1", 0, "will be passivated", []string{"passivate bank.v1.Account/acc-1"}},
		{"delete Account/acc-1", 1, "add --yes", nil},
		{"delete Account/acc-1 --yes", 0, "bank.v1.Account/acc-1 is deleted", []string{"delete bank.v1.Account/acc-1"}},
		{"delete Account/acc-1 --yes", 0, "there was nothing to delete", []string{"delete bank.v1.Account/acc-1"}},
		{"delete Account/acc-1 --yes -o json", 0, `"found": false`, []string{"delete bank.v1.Account/acc-1"}},
		{"drain shop-1", 1, "add --yes", nil},
		{"drain shop-1 --yes", 0, "hands off its actors, and", []string{"drain shop-1"}},
		{"drain shop-1 --yes", 0, "is already handing off its actors", []string{"drain shop-1"}},
		{"drain shop-9 --yes", 1, `has no node "shop-9"`, nil},
		{"drain", 2, "name one node", nil},
		{"reset-schema Account", 1, "add --yes", nil},
		{"reset-schema Account --yes", 0, "The next node that starts", []string{"reset-schema bank.v1.Account"}},
		{"reset-schema Auction --yes", 0, "No program has declared", []string{"reset-schema shop.v1.Auction"}},
		{"dead resend -y", 2, "select everything with --all", nil},
		{"dead resend -y Account --all", 2, "leave out Account", nil},
		{"dead resend -y Account --id 7", 2, "write KIND/KEY beside --id", nil},
		{"dead resend -y Account/acc-0 --id 8", 1, "bank.v1.Account/acc-0 has no dead letter 8", nil},
		{"dead resend -y Account/acc-0 --id 7", 0, "Resent 1 dead letter.", []string{"resend bank.v1.Account/acc-0/7"}},
		{"dead discard Account", 1, "add --yes", nil},
		{"dead discard Account --method Transfer --yes", 0, "Discarded 0 dead letters.", nil},
		{"dead discard Account --method Other --yes", 1, `no node hosts an actor type with the method "Other"`, nil},
		{"dead resend -y Account --method refund", 1, "write Refund", nil},
		{"dead resend -y --all --method Refnud -o json", 1, `the method "Refnud"`, nil},
		{"dead Account/acc-0 --method Refnud", 0, `warning: nothing matches, and no node hosts an actor type with the method "Refnud"`, nil},
		{"dead discard --all --yes -o json", 0, `"discarded": 2`,
			[]string{"discard bank.v1.Account/acc-1/8", "discard bank.v1.Account/acc-2/9"}},
		{"dead", 0, "There are no dead letters.", nil},
		{"timers pause -y Account/acc-1 statement", 0, "The timer statement of bank.v1.Account/acc-1 is paused.",
			[]string{"pause bank.v1.Account/acc-1/statement"}},
		{"show Account/acc-1", 0, "paused, in 8h", nil},
		{"timers continue -y Account/acc-1 statement", 0, "is resumed.", []string{"resume bank.v1.Account/acc-1/statement"}},
		{"timers skip -y Account/acc-1 interest", 0, "has skipped", []string{"skip bank.v1.Account/acc-1/interest"}},
		{"timers run -y Account/acc-1 interest -o json", 0, `"found": true`, []string{"run bank.v1.Account/acc-1/interest"}},
		{"timers remove Account/acc-1 interest", 1, "add --yes", nil},
		{"timers remove -y Account/acc-1 interest", 0, "is removed.", []string{"remove bank.v1.Account/acc-1/interest"}},
		{"timers run -y Account/acc-1 other", 1, "has no timer other", nil},
		{"processes cancel Account/acc-1 4", 1, "add --yes", nil},
		{"processes cancel Account/acc-1 Fulfil --yes", 1, "has 2 open workflows Fulfil: name one by its ID (4, 6)", nil},
		{"processes cancel Account/acc-1 4 --yes", 0, "Fulfil (ID 4) of bank.v1.Account/acc-1 was cancelled. No compensation ran, because --compensate was not set.", []string{"cancel bank.v1.Account/acc-1/4"}},
		{"processes cancel Account/acc-1 6 --yes -o json", 0, `"found": true`, []string{"cancel bank.v1.Account/acc-1/6"}},
		{"processes retry -y Account/acc-1 Remind", 0, "The workflow Remind of bank.v1.Account/acc-1 runs again.", []string{"retry bank.v1.Account/acc-1/5"}},
		{"processes skip -y Account/acc-1 Fulfil", 0, "has skipped its wait", []string{"skip_wait bank.v1.Account/acc-1/4"}},
		{"processes allow Account/acc-1 Remind --yes", 0, "runs the new steps", []string{"allow_steps bank.v1.Account/acc-1/5"}},
		{"processes skip -y Account/acc-1 Other", 1, "has no open workflow Other", nil},
	} {
		before := len(api.Changes())
		code, stdout, stderr := cajun(t, tt.line)
		if code != tt.code || !strings.Contains(stdout+stderr, tt.output) {
			t.Errorf("%s: exit code %d\n%s\n%s", tt.line, code, stdout, stderr)
		}
		if got := api.Changes()[before:]; !slices.Equal(got, tt.changes) {
			t.Errorf("%s has changed %q, want %q", tt.line, got, tt.changes)
		}
	}
}

func TestJSON(t *testing.T) {
	start(t, adminfake.New())
	var cluster adminv1.GetClusterResponse
	var actors adminv1.ListActorsResponse
	var actor adminv1.GetActorResponse
	var dead adminv1.ListDeadLettersResponse
	var timers adminv1.ListTimersResponse
	for line, reply := range map[string]proto.Message{
		"status": &cluster, "actors -L 120": &actors, "show Account/acc-003": &actor, "dead": &dead,
		"timers Account": &timers,
	} {
		code, stdout, stderr := cajun(t, line+" -o json")
		if err := protojson.Unmarshal([]byte(stdout), reply); code != 0 || err != nil || stderr != "" {
			t.Errorf("%s: exit code %d, %v\n%s\n%s", line, code, err, stdout, stderr)
		}
	}
	if len(cluster.GetMembers()) != 3 || len(actors.GetActors()) != 120 || actors.GetNextPageToken() == "" ||
		actor.GetVersion() != 42 || len(dead.GetDeadLetters()) != 3 || len(timers.GetTimers()) != 2 {
		t.Errorf("%v\n%v\n%v\n%v\n%v", &cluster, &actors, &actor, &dead, &timers)
	}
	if _, stdout, _ := cajun(t, "actors Auction -o json"); !strings.Contains(stdout, `"actors": []`) {
		t.Errorf("an empty list is\n%s", stdout)
	}

	_, stdout, _ := cajun(t, "events -n 5 -o json")
	if lines := strings.Split(strings.TrimSpace(stdout), "\n"); len(lines) != 5 || !json.Valid([]byte(lines[4])) {
		t.Errorf("events:\n%s", stdout)
	}
}

func TestCompletion(t *testing.T) {
	start(t, adminfake.New())
	for line, want := range map[string]string{
		"actors A":               "Account\tbank.v1.Account\nAuction\tshop.v1.Auction\n:4\n",
		"actors shop":            "shop.v1.Auction\n:4\n",
		"actors Account A":       ":4\n",
		"show Acc":               "Account/\tbank.v1.Account\n:6\n",
		"show Account/acc-24":    "Account/acc-240\nAccount/acc-241\nAccount/acc-242\n",
		"show Nothing/a":         ":4\n",
		"drain shop-1":           "shop-1\tactive\n:4\n",
		"actors --node sho":      "shop-0\tactive\n",
		"status -o j":            "table\njson\ncsv\n:4\n",
		"-a 127.0.0.1:1 drain s": ":4\n",
	} {
		if code, stdout, _ := cajun(t, "__complete "+line); code != 0 || !strings.HasPrefix(stdout, want) {
			t.Errorf("%s: exit code %d\n%s", line, code, stdout)
		}
	}
}
