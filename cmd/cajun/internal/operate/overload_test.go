//go:build slow

package operate_test

import (
	"context"
	"log/slog"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/durationpb"
	"google.golang.org/protobuf/types/known/timestamppb"

	framework "github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/approval"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun"
	"github.com/cajun-go/cajun/state/memstate"
)

// flooded returns what another node tells operators about a node that gets four times the calls that its store can take, and the
// metrics of that node.
func flooded(t *testing.T, timeout time.Duration) (api *replies, metrics string) {
	api = new(replies)
	bubble.Test(t, func(t *testing.T) {
		c := cajuntest.Start(t, 0, framework.WithState(dryrun.SlowStore(memstate.New())), framework.WithLogger(slog.New(slog.DiscardHandler)))
		node := c.Node(c.Add(new(dryrun.Lab).Host()))
		other := c.Node(c.Add())
		admin := approval.Admin{AdminServiceHandler: extend.Engine(other).Admin(), Node: other, Operator: func(context.Context) string { return "ada" }}
		defer dryrun.Flood(node, timeout)()
		time.Sleep(4 * time.Second)
		must := func(_ any, err error) {
			t.Helper()
			if err != nil {
				t.Fatal(err)
			}
		}
		var err error
		api.cluster, err = admin.GetCluster(t.Context(), new(adminv1.GetClusterRequest))
		must(nil, err)
		api.actors, err = admin.ListActors(t.Context(), &adminv1.ListActorsRequest{Busy: true, PageSize: 1000})
		must(nil, err)
		// The command has the real clock, by which a wait that has just begun in fake time has lasted for years.
		isNew := func(since *timestamppb.Timestamp) bool {
			return since != nil && time.Since(since.AsTime()) < time.Second
		}
		api.actors.Actors = slices.DeleteFunc(api.actors.Actors, func(a *adminv1.Actor) bool {
			return isNew(a.GetRunningSince()) || isNew(a.GetWaitingSince())
		})
		must(admin.GetActor(t.Context(), &adminv1.GetActorRequest{Kind: "lab.v1.Account", Key: "flood-0"}))
		must(admin.DeleteActor(t.Context(), &adminv1.DeleteActorRequest{Kind: "lab.v1.Account", Key: "flood-0"}))
		must(admin.CallActor(t.Context(), &adminv1.CallActorRequest{Kind: "lab.v1.Account", Key: "operator", Method: "Run", RequestJson: "{}",
			AnyEffect: true}))
		var text strings.Builder
		must(nil, node.WriteMetrics(&text))
		metrics = text.String()
	})
	return api, metrics
}

// TestOverloadOfMemory has full memory beside two methods that wait, one of them only for a moment.
func TestOverloadOfMemory(t *testing.T) {
	start(t, &replies{cluster: &adminv1.GetClusterResponse{Paused: true, Members: []*adminv1.Member{{Name: "a", Load: &adminv1.NodeLoad{
		Lanes: []*adminv1.Lane{{Refuses: true, Waiting: 2, Bottleneck: "memory", Reason: "it is full", Advice: "buy more"},
			{Method: "Atomically", Waiting: 5, LongestWait: durationpb.New(time.Minute), Bottleneck: "loads"},
			{Kind: "a.Cart", Method: "Pay", Waiting: 100, Bottleneck: "processor"}}}}}}})
	awaitLines(t, "waiting", "WHAT",
		`node a +a +1m +7 +overloaded \(memory\): it refuses new actors, because it is full: buy more; also other calls \(loads\)`, "timers")
}

func TestOverload(t *testing.T) {
	for verb, tt := range map[string]struct {
		timeout time.Duration
		metric  string
	}{
		"refuses": {time.Second, `cajun_admission_refused_total{cajun_bottleneck="commits"} [1-9]`},
		"delays":  {time.Minute, `cajun_admission_waiting [1-9]`},
	} {
		t.Run(verb, func(t *testing.T) {
			api, metrics := flooded(t, tt.timeout)
			if !regexp.MustCompile(tt.metric).MatchString(metrics) {
				t.Errorf("the metrics lack %s", tt.metric)
			}
			start(t, api)
			line := `node \S+ .* overloaded \(commits\): it ` + verb + ` calls of lab.v1.Account Run, because commits wait .*several databases\n`
			for command, want := range map[string]string{
				"waiting":         `\AWHAT.*\n` + line + `\z`,
				"waiting -o json": `"bottleneck": "commits"`,
				"status":          `Problems:\n.*\n *` + line,
			} {
				if _, stdout, stderr := cajun(t, command); !regexp.MustCompile(want).MatchString(stdout) {
					t.Errorf("%s:\n%.3000s%s", command, stdout, stderr)
				}
			}
			_, stdout, _ := cajun(t, "waiting --longer-than 1h")
			if isShown := strings.Contains(stdout, "overloaded"); isShown != (verb == "refuses") {
				t.Errorf("only long waits:\n%s", stdout)
			}
		})
	}
}
