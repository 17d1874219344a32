//go:build slow

package operate_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/timestamppb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/test/support/adminfake"
)

// silent is a cluster with a node that stops answering between two requests.
type silent struct{ *adminfake.Service }

func (silent) ListFailingMessages(context.Context, *adminv1.ListFailingMessagesRequest) (
	*adminv1.ListFailingMessagesResponse, error,
) {
	return &adminv1.ListFailingMessagesResponse{Missing: []string{"shop-0"}}, nil
}

func (silent) ListDeadLetters(context.Context, *adminv1.ListDeadLettersRequest) (*adminv1.ListDeadLettersResponse, error) {
	return new(adminv1.ListDeadLettersResponse), nil
}

func (silent) GetCluster(context.Context, *adminv1.GetClusterRequest) (*adminv1.GetClusterResponse, error) {
	return &adminv1.GetClusterResponse{AnsweredBy: "shop-0", Kinds: []*adminv1.Kind{{Name: adminfake.Account}}}, nil
}

func (silent) ListActors(context.Context, *adminv1.ListActorsRequest) (*adminv1.ListActorsResponse, error) {
	return new(adminv1.ListActorsResponse), nil
}

// TestSilentNode checks that the command waiting claims nothing that a node has not told.
func TestSilentNode(t *testing.T) {
	start(t, silent{adminfake.New()})
	for line, want := range map[string]string{
		"waiting":         "there are no dead letters.\nMessages that have just begun to fail may be missing, because there was no answer from shop-0.",
		"waiting -o json": `"unknown": [`,
	} {
		if code, stdout, stderr := cajun(t, line); code != 0 || stderr != "" || !strings.Contains(stdout, want) {
			t.Errorf("%s: exit code %d\n%s\n%s", line, code, stdout, stderr)
		}
	}
}

// blocked is a cluster with a dead letter for which later messages wait.
type blocked struct{ silent }

func (blocked) ListDeadLetters(context.Context, *adminv1.ListDeadLettersRequest) (*adminv1.ListDeadLettersResponse, error) {
	return &adminv1.ListDeadLettersResponse{DeadLetters: []*adminv1.DeadLetter{{Kind: adminfake.Account, Key: "ann", Id: 17,
		ToKind: adminfake.Account, ToKey: "bob", Method: "Notify", Error: "no mail", Since: timestamppb.Now(), BlocksSender: true}}}, nil
}

// TestBlockedSender checks that operators see what blocks a sender, and how to end that.
func TestBlockedSender(t *testing.T) {
	start(t, blocked{silent{adminfake.New()}})
	for line, want := range map[string]string{
		"waiting":         "later messages of the sender wait",
		"waiting -o json": `"command": "cajun dead discard bank.v1.Account/ann --id 17"`,
		"dead":            "(blocks its sender) no mail",
	} {
		if code, stdout, stderr := cajun(t, line); code != 0 || !strings.Contains(stdout, want) {
			t.Errorf("%s: exit code %d\n%s\n%s", line, code, stdout, stderr)
		}
	}
}

// paused is a cluster whose timers and stored messages are paused.
type paused struct{ *adminfake.Service }

func (p paused) GetCluster(ctx context.Context, r *adminv1.GetClusterRequest) (*adminv1.GetClusterResponse, error) {
	c, err := p.Service.GetCluster(ctx, r)
	c.Paused = true
	return c, err
}

// TestPaused checks that the commands about the whole cluster show a pause.
func TestPaused(t *testing.T) {
	api := paused{adminfake.New()}
	start(t, api)
	for _, line := range []string{"status", "waiting"} {
		_, stdout, _ := cajun(t, line)
		if !strings.Contains(stdout, "paused since the start of the cluster: cajun resume continues them") {
			t.Errorf("%s does not show the pause:\n%s", line, stdout)
		}
	}
	if code, _, stderr := cajun(t, "resume"); code == 0 || !strings.Contains(stderr, "add --yes") || len(api.Changes()) > 0 {
		t.Errorf("without --yes: exit code %d, changes %q\n%s", code, api.Changes(), stderr)
	}
	if code, stdout, _ := cajun(t, "resume -o json --yes"); code != 0 || !strings.Contains(stdout, `"wasPaused": true`) || len(api.Changes()) != 1 {
		t.Errorf("exit code %d, changes %q\n%s", code, api.Changes(), stdout)
	}
}

// stored is a cluster with some keys.
type stored struct {
	*adminfake.Service
	keys []string
}

func (s stored) ListActors(_ context.Context, r *adminv1.ListActorsRequest) (*adminv1.ListActorsResponse, error) {
	list := new(adminv1.ListActorsResponse)
	for _, key := range s.keys {
		if strings.HasPrefix(key, r.GetKeyPrefix()) {
			list.Actors = append(list.Actors, &adminv1.Actor{Kind: adminfake.Account, Key: key, Node: "shop-0"})
		}
	}
	return list, nil
}

// TestCopiedNames copies each name from the list of actors into a command, and checks the warning about keys that look
// the same.
func TestCopiedNames(t *testing.T) {
	api := stored{adminfake.New(), []string{"alice", "alice\n", "alice\u200b ", "alicent", "Ada Lovelace", "日本語", "a/b", "-x"}}
	start(t, api)
	_, stdout, _ := cajun(t, "actors Account")
	lines := strings.Split(strings.TrimSpace(stdout), "\n")[1:]
	if len(lines) != len(api.keys) {
		t.Fatalf("%d actors:\n%s", len(api.keys), stdout)
	}
	for i, line := range lines {
		name := strings.Fields(line)[0]
		code, stdout, stderr := cajun(t, "delete --yes "+name)
		changes := api.Changes()
		if want := "delete bank.v1.Account/" + api.keys[i]; code != 0 || changes[len(changes)-1] != want || !strings.HasPrefix(stdout, name+" is") {
			t.Errorf("%s: %q, want %q\n%s", name, changes[len(changes)-1], want, stdout)
		}
		others := map[string]int{"alice": 2, "alice\n": 2, "alice\u200b ": 2}[api.keys[i]]
		if n := strings.Count(stderr, "whose key looks the same"); n != others {
			t.Errorf("%s: %d warnings, want %d\n%s", name, n, others, stderr)
		}
	}
	if _, stdout, _ := cajun(t, "__complete show Account:al"); !strings.HasPrefix(stdout, "Account:alice%0A\nAccount:alice%E2%80%8B%20\n:4") {
		t.Errorf("completion suggests\n%s", stdout)
	}
	if _, stdout, _ := cajun(t, "actors Account -o json"); !strings.Contains(stdout, `"key": "alice\n"`) {
		t.Errorf("in JSON:\n%s", stdout)
	}
}

// refreshing is a cluster where a refresh runs.
type refreshing struct {
	*adminfake.Service
	began   time.Time
	started bool
}

func (r *refreshing) RefreshActors(_ context.Context, q *adminv1.RefreshActorsRequest) (*adminv1.RefreshActorsResponse, error) {
	if q.GetAgain() {
		r.started = true
	}
	return &adminv1.RefreshActorsResponse{Started: q.GetAgain()}, nil
}

func (r *refreshing) ListIndexes(context.Context, *adminv1.ListIndexesRequest) (*adminv1.ListIndexesResponse, error) {
	return &adminv1.ListIndexesResponse{Kinds: []*adminv1.KindIndexes{{Kind: adminfake.Account, Pass: &adminv1.ActorPass{
		Activates: true, Began: timestamppb.New(r.began), Ended: timestamppb.Now(), Done: 64, Shards: 64, Checked: 7}}}}, nil
}

// TestJoinedRefresh joins a refresh that has begun before or after the nodes have started. They have run for an hour.
func TestJoinedRefresh(t *testing.T) {
	for _, tt := range []struct {
		line   string
		before time.Duration
		again  bool
		stdout string
		stderr string
	}{
		{"refresh -y Account --wait", 2 * time.Hour, true, "Refreshed 7 actors", "the node shop-0 has started since then"},
		{"refresh -y Account --wait", time.Minute, false, "Refreshed 7 actors", ""},
		{"refresh -y Account", 2 * time.Hour, false, "is already running", "Begin another refresh with --again."},
		{"refresh -y Account", time.Minute, false, "is already running", ""},
	} {
		api := &refreshing{Service: adminfake.New(), began: time.Now().Add(-tt.before)}
		start(t, api)
		code, stdout, stderr := cajun(t, tt.line)
		if code != 0 || api.started != tt.again || !strings.Contains(stdout, tt.stdout) || !strings.Contains(stderr, tt.stderr) ||
			(stderr == "") != (tt.stderr == "") {
			t.Errorf("%s: exit code %d, another refresh: %v\n%s\n%s", tt.line, code, api.started, stdout, stderr)
		}
	}
}
