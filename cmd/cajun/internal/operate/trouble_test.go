//go:build slow

package operate_test

import (
	"bytes"
	"context"
	"encoding/json"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/durationpb"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun/cmd/cajun/internal/command"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	"github.com/cajun-go/cajun/internal/test/support/adminfake"
)

// replies is an API with the replies of a test.
type replies struct {
	*adminfake.Service
	cluster *adminv1.GetClusterResponse
	actors  *adminv1.ListActorsResponse
	failing *adminv1.ListFailingMessagesResponse
	timers  []*adminv1.Timer
	calls   atomic.Int32
	err     func(call int32) error
}

func (r *replies) GetCluster(context.Context, *adminv1.GetClusterRequest) (*adminv1.GetClusterResponse, error) {
	if n := r.calls.Add(1); r.err != nil && r.err(n) != nil {
		return nil, r.err(n)
	}
	return r.cluster, nil
}

func (r *replies) ListActors(context.Context, *adminv1.ListActorsRequest) (*adminv1.ListActorsResponse, error) {
	return r.actors, nil
}

func (r *replies) ListDeadLetters(context.Context, *adminv1.ListDeadLettersRequest) (
	*adminv1.ListDeadLettersResponse, error,
) {
	return new(adminv1.ListDeadLettersResponse), nil
}

func (r *replies) ListFailingMessages(context.Context, *adminv1.ListFailingMessagesRequest) (
	*adminv1.ListFailingMessagesResponse, error,
) {
	return r.failing, nil
}

func (r *replies) ListTimers(context.Context, *adminv1.ListTimersRequest) (*adminv1.ListTimersResponse, error) {
	return &adminv1.ListTimersResponse{Timers: r.timers}, nil
}

func ago(d time.Duration) *timestamppb.Timestamp { return timestamppb.New(time.Now().Add(-d)) }

// TestWaitingReasons checks that each cause is found, and that causes are above their effects.
func TestWaitingReasons(t *testing.T) {
	const kind = "a.Cart"
	lease := func(left time.Duration) *adminv1.NodeLoad { return &adminv1.NodeLoad{LeaseLeft: durationpb.New(left)} }
	start(t, &replies{
		cluster: &adminv1.GetClusterResponse{
			Members: []*adminv1.Member{
				{Session: "s1", Name: "n1", Load: &adminv1.NodeLoad{LeaseLeft: durationpb.New(time.Second), FullStore: "the store is full"}},
				{Session: "s2", Name: "n2", Load: lease(0)},
				{Session: "s3", Name: "n3", State: adminv1.MemberState_MEMBER_STATE_UNREACHABLE, Reason: "broken cable"},
			},
			Shards: []*adminv1.Shard{
				{Kind: kind, Number: 4, Owner: "s1", Target: "s3"}, {Kind: kind, Number: 5, Owner: "s1", Target: "s3"},
			},
		},
		actors: &adminv1.ListActorsResponse{Missing: []string{"n4"}, Actors: []*adminv1.Actor{
			{Kind: kind, Key: "fast", Session: "s1", Running: "Pay", RunningSince: ago(time.Millisecond)},
			{Kind: kind, Key: "moving", Session: "s1", Shard: 4, Queued: 1, WaitingSince: ago(10 * time.Second)},
			{Kind: kind, Key: "locked", Session: "s1", Locked: true, Queued: 1, WaitingSince: ago(20 * time.Second)},
			{Kind: kind, Key: "", Session: "s1", Running: "Pay", RunningSince: ago(time.Hour), Queued: 2,
				WaitingSince: ago(time.Minute)},
			{Kind: kind, Key: "lost\x1b[2J", Session: "s2", Queued: 1, WaitingSince: ago(15 * time.Second)},
			{Kind: kind, Key: "loading", Session: "s1", Queued: 1, WaitingSince: ago(5 * time.Second)},
		}},
		failing: &adminv1.ListFailingMessagesResponse{SlowSteps: []*adminv1.SlowStep{{Kind: kind, Key: "slow", Method: "Fulfil",
			Step: "charge", Since: ago(2 * time.Minute)}}},
		timers: []*adminv1.Timer{{Kind: kind, Key: "a", Method: "Remind", Paused: true}},
	})
	code, stdout, stderr := cajun(t, "waiting")
	want := []string{
		"WHAT ", "node n4 ", "node n1 ", "node n2 ", "node n3 ", "2 shards of a.Cart ", "a.Cart/(hidden) ", "a.Cart/locked ",
		`a.Cart:lost%1B%5B2J `, "a.Cart/moving ", "a.Cart/loading ", "a.Cart/slow Fulfil ", "a.Cart Remind ",
	}
	why := []string{
		"WHY", "does not answer", "the store is full", "its lease has expired", "broken cable", "moving to n3", "Pay has run for 1h",
		"a transaction", "lease of its node", "its shard moves to n3", "no handler runs",
		`the step "charge" runs`, "the timer is paused",
	}
	lines := strings.Split(strings.TrimSpace(stdout), "\n")
	if code != 0 || stderr != "" || len(lines) != len(want) {
		t.Fatalf("exit code %d\n%s\n%s", code, stdout, stderr)
	}
	for i, line := range lines {
		if !strings.HasPrefix(line, want[i]) || !strings.Contains(line, why[i]) {
			t.Errorf("line %d is %q, want %q and %q", i, line, want[i], why[i])
		}
	}
	var report struct {
		Findings []struct {
			Type  string
			Since *time.Time
		}
	}
	if _, stdout, _ := cajun(t, "waiting -o json"); json.Unmarshal([]byte(stdout), &report) != nil ||
		len(report.Findings) != len(want)-1 || report.Findings[5].Type != "actor" || report.Findings[5].Since == nil {
		t.Errorf("in JSON:\n%s", stdout)
	}
}

func TestStalledBackgroundWork(t *testing.T) {
	start(t, &replies{cluster: new(adminv1.GetClusterResponse), actors: new(adminv1.ListActorsResponse),
		failing: &adminv1.ListFailingMessagesResponse{Stalled: []*adminv1.StalledWork{
			{Work: "sql_copy", Subject: "a.Cart", Since: ago(time.Hour), Error: "cart_copy refuses rows", Node: "n1"},
			{Work: "key_pruning", Since: ago(time.Hour), Node: "n2"}, // the operator may not see errors
		}}})
	for _, command := range []string{"waiting", "status"} {
		_, stdout, _ := cajun(t, command)
		for _, want := range []string{"sql_copy a.Cart", "cart_copy refuses rows", "key_pruning", "the log of the node"} {
			if !strings.Contains(stdout, want) {
				t.Errorf("%s lacks %q:\n%s", command, want, stdout)
			}
		}
	}
}

func TestNothingWaits(t *testing.T) {
	start(t, &replies{cluster: new(adminv1.GetClusterResponse), actors: new(adminv1.ListActorsResponse)})
	for line, want := range map[string]string{
		"waiting": "Nothing is stuck", "waiting -o json": `"findings": []`, "status": "No shards are moving",
	} {
		if code, stdout, _ := cajun(t, line); code != 0 || !strings.Contains(stdout, want) {
			t.Errorf("%s: exit code %d\n%s", line, code, stdout)
		}
	}
}

func TestIncompleteList(t *testing.T) {
	start(t, &replies{actors: &adminv1.ListActorsResponse{
		Missing: []string{"n4"}, Actors: []*adminv1.Actor{{Kind: "a.Cart", Key: "x"}},
	}})
	if code, stdout, stderr := cajun(t, "actors"); code != 0 || !strings.Contains(stdout, "a.Cart/x") ||
		stderr != "warning: node n4 did not answer, so its data is missing\n" {
		t.Errorf("exit code %d\n%s\n%s", code, stdout, stderr)
	}
}

func TestKindNames(t *testing.T) {
	api := &replies{Service: adminfake.New(), cluster: new(adminv1.GetClusterResponse)}
	start(t, api)
	for _, name := range []string{"a.v1.Cart", "b.v1.Cart", "b.v1.Order", "Order"} {
		api.cluster.Kinds = append(api.cluster.Kinds, &adminv1.Kind{Name: name})
	}
	for text, want := range map[string]string{
		"Order": "Order", "v1.order": "b.v1.Order", "a.v1.Cart": "a.v1.Cart", "cart": "use one of a.v1.Cart, b.v1.Cart",
		"art": "has no actor type art",
	} {
		if _, stdout, stderr := cajun(t, "passivate -y "+text+"/x"); !strings.Contains(stdout+stderr, want) {
			t.Errorf("%s: %s%s", text, stdout, stderr)
		}
	}
	_, stdout, _ := cajun(t, "__complete refresh ")
	if stdout != "a.v1.Cart\nb.v1.Cart\nb.v1.Order\nOrder\n:4\n" {
		t.Errorf("completion suggests\n%s", stdout)
	}
}

func TestNotPermitted(t *testing.T) {
	start(t, &replies{err: func(int32) error {
		return connect.Errorf(connect.CodePermissionDenied, "only for operators")
	}})
	code, _, stderr := cajun(t, "status")
	if code != 4 || !strings.Contains(stderr, "(only for operators): set a token in CAJUN_TOKEN") {
		t.Errorf("exit code %d\n%s", code, stderr)
	}
}

// screen is an output that a test reads while the command runs.
type screen chan string

func (s screen) Write(p []byte) (int, error) {
	s <- string(p)
	return len(p), nil
}

// await waits for a text.
func (s screen) await(t *testing.T, text string) {
	t.Helper()
	for seen := ""; !strings.Contains(seen, text); {
		select {
		case page := <-s:
			seen += page
		case <-time.After(time.Minute):
			t.Fatalf("%q is not in\n%s", text, seen)
		}
	}
}

// TestFollowing checks that a watch survives an error, and that commands end after an interrupt.
func TestFollowing(t *testing.T) {
	restart := func(call int32) error {
		if call == 2 {
			return connect.Errorf(connect.CodeUnavailable, "restarting")
		}
		return nil
	}
	start(t, &replies{Service: adminfake.New(), cluster: &adminv1.GetClusterResponse{Name: "shop"}, err: restart})
	for line, texts := range map[string][]string{
		"status --watch=20ms": {"Cluster shop", "restarting", "Cluster shop"},
		"events -f -n 3":      {"shop-2 has joined", "panicked", "shop-2 has joined"}, // the last one is new
	} {
		ctx, interrupt := context.WithCancel(t.Context())
		out := make(screen, 10_000)
		code := make(chan int, 1)
		var stderr bytes.Buffer
		go func() { code <- command.Run(ctx, strings.Fields(line), out, &stderr) }()
		for _, text := range texts {
			out.await(t, text)
		}
		interrupt()
		if n := <-code; n != 130 || stderr.Len() > 0 {
			t.Errorf("%s: exit code %d, %s", line, n, &stderr)
		}
	}
}

// endless is a cluster whose events never end.
type endless struct{ *adminfake.Service }

func (endless) WatchEvents(
	ctx context.Context, _ *adminv1.WatchEventsRequest, _ adminv1connect.AdminServiceWatchEventsServerStream,
) error {
	<-ctx.Done()
	return ctx.Err()
}

// TestEventsTimeout checks that the command without the flag -f does not wait forever.
func TestEventsTimeout(t *testing.T) {
	start(t, endless{adminfake.New()})
	if code, stdout, stderr := cajun(t, "events --timeout 50ms"); code != 1 || !strings.Contains(stderr, "--timeout") {
		t.Errorf("exit code %d\n%s\n%s", code, stdout, stderr)
	}
}

func TestWaitingShowsUnservedWork(t *testing.T) {
	start(t, &replies{cluster: new(adminv1.GetClusterResponse), actors: new(adminv1.ListActorsResponse),
		failing: &adminv1.ListFailingMessagesResponse{Unserved: []*adminv1.StoredWork{
			{Kind: "a.Bill", Actors: 3}, {Kind: "a.Cart", Method: "Close", Timers: 1, Processes: 2},
		}}})
	for _, command := range []string{"waiting", "status"} {
		_, stdout, _ := cajun(t, command)
		for _, want := range []string{"3 actors, which no node can serve", "cajun drop a.Bill", "a.Cart Close", "1 timer, 2 processes, which"} {
			if !strings.Contains(stdout, want) {
				t.Errorf("%q is missing in\n%s", want, stdout)
			}
		}
	}
}
