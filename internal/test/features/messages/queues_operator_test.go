package messages

import (
	"bytes"
	"context"
	"encoding/json"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	effectv1 "github.com/cajun-go/cajun/gen/cajun/effect/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/admin/homeclient"
	"github.com/cajun-go/cajun/internal/approval"
	"github.com/cajun-go/cajun/internal/effect"
	"github.com/cajun-go/cajun/internal/extend"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/queues/v1/queuesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
	"github.com/cajun-go/cajun/runtime/engine"
)

// TestPreviewOfElement calls methods with a queue as operators and agents do. The call adds an element, and runs no handler.
func TestPreviewOfElement(t *testing.T) {
	withWorkers(t, func(w workers) {
		ctx := w.TB.Context()
		node := w.Node(0)
		api := approval.Admin{AdminServiceHandler: extend.Engine(node).Admin(), Node: node, Operator: func(context.Context) string { return "olga" }}
		kind, err := extend.Engine(node).Kind(ctx, queuesv1cajun.WorkerKind)
		w.Must(err)
		for name, m := range map[string]struct {
			send jobMethod
			want effectv1.Task_Type
		}{"Strict": {w.worker.Strict, effectv1.Task_TYPE_MESSAGE}, "StrictProcess": {w.worker.StrictProcess, effectv1.Task_TYPE_PROCESS}} {
			w.pause(m.send)
			w.send(m.send, span(1, 100)...) // the next ones enter the backlog
			r := &adminv1.CallActorRequest{Kind: queuesv1cajun.WorkerKind, Key: "w", Method: name, RequestJson: `{"number":101}`}
			shown, err := api.CallActor(ctx, r)
			w.Must(err)
			actors := shown.GetEffect().GetActors()
			if len(actors) != 1 || len(actors[0].GetChanges()) > 0 || len(actors[0].GetTasks()) != 1 || actors[0].GetTasks()[0].GetType() != m.want ||
				!strings.Contains(actors[0].GetTasks()[0].GetRequest(), "101") || w.status(m.send).Length != 100 {
				w.Fatalf("the preview of %s is %v, and the queue %+v", name, shown, w.status(m.send))
			}
			w.send(m.send, 0) // another element does not change the effect
			r.EffectId = shown.GetEffect().GetId()
			for range 2 {
				if stored, err := api.CallActor(ctx, r); err != nil || !stored.GetIsStored() {
					w.Fatalf("the call of %s: %v, %v", name, stored, err)
				}
			}

			proposal := effect.Proposal{Kind: kind, Key: "w", Principal: "agent", Name: "tool", Request: job(102)}
			proposal.Method, _ = kind.Method(name)
			preview, err := engine.PartsOf(extend.Engine(node)).Effects().Try(ctx, proposal)
			w.Must(err)
			id, err := approval.Ask(ctx, node, proposal, preview)
			w.Must(err)
			_, err = api.DecideApproval(ctx, &adminv1.DecideApprovalRequest{Id: id, EffectId: preview.ForOperators})
			w.Must(err)
			if len(w.Runs(name)) > 0 {
				w.Fatalf("%s has run in a paused queue: %v", name, w.Runs(name))
			}

			before := w.done()
			w.resume(m.send)
			w.Advance(time.Minute)
			w.wantDone(slices.Concat(before, span(1, 100), []int64{0, 101, 102})...)
		}
	}, approval.Host())
}

// TestDynamicCallOfQueue calls a method that has only the option queue, as gateways do.
func TestDynamicCallOfQueue(t *testing.T) {
	withWorkers(t, func(w workers) {
		kind, err := w.client.Kind(w.TB.Context(), queuesv1cajun.WorkerKind)
		w.Must(err)
		strict, _ := kind.Method("Strict")
		w.pause(w.worker.Strict)
		_, err = strict.Call(w.TB.Context(), w.client, "w", job(1))
		w.Must(err)
		if !strict.OneWay() || w.status(w.worker.Strict).Length != 1 || len(w.Runs("Strict")) > 0 {
			w.Errorf("one-way: %t, the queue is %+v, and the runs are %v", strict.OneWay(), w.status(w.worker.Strict), w.Runs("Strict"))
		}
	})
}

// exportedJobs returns the numbers of the jobs in the export of a home, by key.
func exportedJobs(t testing.TB, home cajun.Home) map[string][]int64 {
	t.Helper()
	var text bytes.Buffer
	if err := home.Export(t.Context(), &text); err != nil || strings.Contains(text.String(), "secret") {
		t.Fatalf("the export: %v\n%.2000s", err, &text)
	}
	jobs := make(map[string][]int64)
	for lines := json.NewDecoder(&text); lines.More(); {
		var line homeclient.Line
		var request struct {
			Number int64 `json:",string"`
		}
		if err := lines.Decode(&line); err != nil || (line.Type == "queued" && json.Unmarshal(line.Request, &request) != nil) {
			t.Fatalf("the line %+v: %v", line, err)
		} else if line.Type == "queued" {
			jobs[line.Key] = append(jobs[line.Key], request.Number)
		}
	}
	return jobs
}

// TestQueuesOfHome shows, exports and deletes a home with a paused and a blocked queue.
func TestQueuesOfHome(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		kind := &cajun.Kind{Name: "queues.v1.Tenant", Home: "tenant", Shards: 4, Delivery: guarantee.ExactlyOnce}
		strict := cajun.NewOneWay[*queuesv1.Job](kind, "Strict", cajun.MethodOptions{Queue: &cajun.QueueOptions{StrictOrder: true}})
		p := new(queues.Program)
		host := cajun.HostWithState(kind, p.NewWorker, cajun.HandleOneWay(strict, (*queues.Worker).Strict))
		w := newWorkers(harness.Start(t, 2, host), p)
		to := func(key string) jobMethod {
			return func(ctx context.Context, j *queuesv1.Job) error {
				j.Padding = make([]byte, 4000) // so that an export has several pages
				return strict.Send(cajun.WithPrincipal(ctx, "secret"), cajun.NewPid(w.client, kind, key), j)
			}
		}
		queue := func(key string) jobMethod {
			return queues.Sender{Method: strict, Pid: cajun.NewPid(w.client, kind, key)}.Send
		}
		w.failing(cajun.Final(errAway), 1)
		w.send(to("acme/blocked"), span(1, 300)...)
		for _, key := range []string{"acme/paused", "acme/empty", "other/1"} {
			w.pause(queue(key))
		}
		w.send(to("acme/paused"), span(2, 100)...)
		w.send(to("other/1"), 2)
		w.Advance(time.Second)

		home := w.client.Home("tenant", "acme")
		shown, err := home.Show(t.Context())
		w.Must(err)
		if shown.GetKinds()[0].GetQueued() != 299+99 || shown.GetKinds()[0].GetWithRows() != 0 {
			t.Errorf("the home has %v", shown)
		}
		if jobs := exportedJobs(t, home); len(jobs) != 2 || !slices.Equal(jobs["acme/blocked"], span(2, 300)) || !slices.Equal(jobs["acme/paused"], span(2, 100)) {
			t.Errorf("the export has %v", jobs)
		}

		w.Must(home.Delete(t.Context()))
		w.Advance(time.Minute)
		shown, err = home.Show(t.Context())
		w.Must(err)
		if shown.GetKinds()[0].GetActors() != 0 || len(w.Runs("Strict")) != 1 {
			t.Errorf("after the deletion, the home has %v, and the runs are %v", shown, w.Runs("Strict"))
		}
		left, err := extend.Engine(w.Node(0)).Queues().ListQueues(t.Context(), new(adminv1.ListQueuesRequest))
		w.Must(err)
		if len(left.GetQueues()) != 1 || left.GetQueues()[0].GetKey() != "other/1" {
			t.Errorf("after the deletion, the queues are %v", left)
		}
	})
}

// TestUrgentQueues lists and counts more queues than a reply has, also after a crash of their node.
func TestUrgentQueues(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	withWorkers(t, func(w workers) {
		w.failing(cajun.Final(errAway), 1)
		for key := 'z'; key >= 'a'; key-- {
			strict := queuesv1cajun.NewWorkerPid(w.client, string(key)).Strict
			if key > 'a' {
				w.pause(strict)
			}
			w.send(strict, 1, 2)
			w.Advance(time.Hour)
		}
		for crashes := range 2 {
			list, err := extend.Engine(w.client).Queues().ListQueues(w.TB.Context(), &adminv1.ListQueuesRequest{Limit: 3})
			w.Must(err)
			keys := ""
			totals := list.GetTotals()
			for _, q := range list.GetQueues() {
				keys += q.GetKey()
			}
			if keys != "azy" || len(totals) != 2 || totals[1].GetQueues() != 25 || totals[1].GetLength() != 50 ||
				totals[1].GetAge().AsDuration().Truncate(time.Hour) != 26*time.Hour {
				w.Fatalf("the list is %v", list)
			}
			metrics := neutral.Metrics(w.TB, w.Node(0), w.Node(1))
			sums := make(map[string]float64)
			for _, m := range regexp.MustCompile(`(?m)^cajun_queue_(\w+)\{.*Worker/Strict".* (\S+)$`).FindAllStringSubmatch(metrics, -1) {
				value, err := strconv.ParseFloat(m[2], 64)
				w.Must(err)
				if m[1] == "oldest_seconds" {
					sums[m[1]] = max(sums[m[1]], value)
				} else {
					sums[m[1]] += value
				}
			}
			if sums["length"] != 51 || sums["blocked"] != 1 || sums["paused"] != 25 || int(sums["oldest_seconds"]/3600) != 26 ||
				(crashes == 0 && sums["runs_total"] != 1) {
				w.Fatalf("the metrics are %v", sums)
			}
			w.crashOwner()
			w.Advance(time.Minute)
		}
	})
}
