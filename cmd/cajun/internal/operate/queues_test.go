//go:build slow

package operate_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/durationpb"
	"google.golang.org/protobuf/types/known/emptypb"

	actors "github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/adminfake"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/queues/v1/queuesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
)

// queueCluster is a cluster with queues and a console. The token of an operator names the rights.
type queueCluster struct {
	t *testing.T
	*cajuntest.Cluster
	*queues.Program
	client *actors.Node
}

func startQueues(t *testing.T) queueCluster {
	p := new(queues.Program)
	c := cajuntest.Start(t, 1, p.Host())
	addConsoleWithTokens(t, c, "data,changes")
	return queueCluster{t, c, p, c.Client()}
}

func (c queueCluster) worker(key string) queuesv1cajun.WorkerPid {
	return queuesv1cajun.NewWorkerPid(c.client, key)
}

// send adds the jobs from 1 to n.
func (c queueCluster) send(to func(context.Context, *queuesv1.Job) error, n int64) {
	c.t.Helper()
	for i := range n {
		if err := to(c.t.Context(), &queuesv1.Job{Number: i + 1}); err != nil {
			c.t.Fatal(err)
		}
	}
}

// want runs a command, and returns its output with single spaces. The output has to match the patterns, or not those that begin with "!".
func (c queueCluster) want(code int, line string, patterns ...string) string {
	c.t.Helper()
	got, stdout, stderr := cajun(c.t, line)
	output := regexp.MustCompile(" +").ReplaceAllString(stdout+stderr, " ")
	c.t.Logf("$ cajun %s\n%s%s", line, stdout, stderr)
	if got != code {
		c.t.Fatalf("%s: exit code %d, want %d", line, got, code)
	}
	for _, p := range patterns {
		if p, isUnwanted := strings.CutPrefix(p, "!"); regexp.MustCompile(p).MatchString(output) == isUnwanted {
			c.t.Errorf("%s: the output matches %q: %t", line, p, isUnwanted)
		}
	}
	return output
}

func (c queueCluster) wantDone(key string, numbers ...int64) {
	c.t.Helper()
	c.Advance(time.Second)
	if done, err := c.worker(key).Get(c.t.Context(), new(emptypb.Empty)); err != nil || !slices.Equal(done.GetNumbers(), numbers) {
		c.t.Fatalf("the jobs that are done: %v, want %v (%v)", done.GetNumbers(), numbers, err)
	}
}

func TestBlockedQueue(t *testing.T) {
	c := startQueues(t)
	var isMended atomic.Bool
	c.Change(func(code *queues.Code) {
		code.Job = func(_ context.Context, r queues.Run) error {
			if r.Number == 1 || (r.Number == 2 && !isMended.Load()) {
				return actors.Final(errors.New("410 Gone"))
			}
			return nil
		}
	})
	c.send(c.worker("w").StrictProcess, 4)
	c.Advance(72 * time.Hour)
	const blocked = `blocked by element (\d+) after 1 failed run`
	list := c.want(0, "queues", `Worker/w StrictProcess 3 3d 0 10/1s 1 `+blocked+": .*410 Gone")
	first := regexp.MustCompile(blocked).FindStringSubmatch(list)[1]
	const finding = `Worker/w StrictProcess \S+ 3d 3 queue ` + blocked + `: .*410 Gone; next: cajun queues retry queues.v1.Worker/w StrictProcess, or skip\n`
	c.want(0, "waiting", finding, "!(?s)410 Gone.*410 Gone")
	c.want(0, "status", finding)
	c.want(0, "waiting -o json", `"status": "blocked"`, `"command": "cajun queues retry queues.v1.Worker/w StrictProcess"`)
	c.want(0, "waiting --token changes", `Worker/\(hidden\) StrictProcess`, `!\b410\b`, "!next:")
	c.want(0, "dead", " "+first+` .* 3d 1 - \{"number":"1"\} \(blocks its queue\)`)
	c.want(0, "processes Worker/w", `StrictProcess \d+ 3d ago dead letter`)
	c.want(0, "show Worker/w", `\n StrictProcess 3 3d 0 10/1s 1 `+blocked, `\n Loose 0 - 0 - - empty\n`)
	c.want(0, "queues Worker/w --method StrictProcess -o json", `"length": "3"`, `"age": "2592\d\d`, "!Loose")
	c.want(0, "queues Relay", "No queue has elements")
	c.want(0, "queues --method Loose", "No queue has elements")
	c.want(0, "__complete queues skip Worker/w StrictP", "StrictProcess\tblocked")

	c.want(1, "queues skip Worker/w StrictProcess", "add --yes")
	c.want(4, "queues skip Worker/w StrictProcess --yes --token data", "may not change")
	c.want(1, "queues skip Worker/w Plain --yes", "has no queue Plain: it has Limited, Loose")
	c.want(1, "queues skip Worker/w StrictProcess --yes --element 0", "no element has the number 0")
	c.want(0, "queues skip Worker/w Loose --yes", "Nothing was changed")
	c.want(0, "queues skip Worker/w StrictProcess --yes", "Skipped element "+first)
	c.Advance(time.Second)
	c.want(0, "queues skip Worker/w StrictProcess --yes --element "+first, "Nothing was changed", "Now: 2 elements; "+blocked)
	c.want(1, "queues skip Worker/w StrictProcess --yes --element 9000000", "is not the first one that fails")
	c.want(1, "queues retry Worker/w StrictProcess --yes --element "+first, "is not the first one that fails")
	isMended.Store(true)
	c.want(0, "queues retry Worker/w StrictProcess --yes", "Retried element")
	c.wantDone("w", 2, 3, 4)
	c.want(0, "waiting", " 3d 1 dead letters: .*410 Gone", "!queue ")
	c.want(0, "dead", "410 Gone", "!blocks")
	c.want(0, "events", `Worker/w: olga asks to change queue \(method StrictProcess, skip, element `+first)
}

func TestPauseAndClearQueue(t *testing.T) {
	c := startQueues(t)
	c.want(1, "queues pause Worker/w Strict --yes", "has never stored anything", "--new")
	c.want(1, "queues Worker/w", "has never stored anything")
	c.want(1, "queues pause Worker/w Stirct --yes --new", "no method")
	c.want(0, "queues pause Worker/w Strict --yes --new", "Paused the queue Strict of queues.v1.Worker/w")
	c.want(0, "queues pause Worker/w Strict --yes", "is paused already")
	c.send(c.worker("w").Strict, 100)
	c.Advance(time.Hour)
	c.want(0, "waiting", `Worker/w Strict \S+ 1h 100 queue paused; next: cajun queues resume queues.v1.Worker/w Strict\n`)
	c.want(0, "status", "!Problems")
	c.want(1, "queues clear Worker/w Strict", "add --yes")
	c.want(0, "queues clear Worker/w Strict --yes", `Deleted \d+ waiting elements`, "Now: 0 elements; paused")
	c.send(c.worker("w").Strict, 2)
	c.want(0, "queues resume Worker/w Strict --yes -o json", `"changed": true`)
	c.wantDone("w", 1, 2)
	c.want(0, "waiting", "Nothing is stuck")

	// The node refuses a mistyped key, too, because the page and other programs have no such check.
	_, err := extend.Engine(c.Node(0)).Queues().ChangeQueue(t.Context(), &adminv1.ChangeQueueRequest{Kind: queuesv1cajun.WorkerKind, Key: "typo",
		Method: "Strict", Change: adminv1.QueueChange_QUEUE_CHANGE_PAUSE})
	if err == nil || !strings.Contains(err.Error(), "never stored anything") {
		t.Errorf("the pause of an unknown actor: %v", err)
	}
}

func TestQueuesThatWait(t *testing.T) {
	c := startQueues(t)
	c.Change(func(code *queues.Code) {
		code.Job = func(_ context.Context, r queues.Run) error {
			if r.Key == "failing" {
				return actors.RetryIn(errors.New("503 Busy"), 2*time.Hour)
			}
			return nil
		}
		code.Handler = func(ctx context.Context, w *queues.Worker) error {
			return queuesv1cajun.NewWorkerPid(w.Self, "full").Limited(ctx, new(queuesv1.Job))
		}
	})
	c.send(c.worker("failing").StrictProcess, 2)
	c.want(0, "queues pause Worker/full Limited --yes --new")
	c.send(c.worker("full").Limited, 3)
	c.Advance(time.Hour)
	if _, err := c.worker("sender").Run(t.Context(), new(queuesv1.Job)); err != nil {
		t.Fatal(err)
	}
	// The pause keeps the queue from becoming empty between two jobs, which would reset its count of runs.
	c.want(0, "queues pause Worker/rated RatedProcess --yes --new")
	c.send(c.worker("rated").RatedProcess, 12)
	c.want(0, "queues resume Worker/rated RatedProcess --yes")
	c.Advance(10 * time.Second)
	c.want(0, "waiting --longer-than 0s",
		`Worker/failing StrictProcess \S+ 1h 2 queue failing, element \d+ has 1 failed run, next run in 59m\S*, 0 runs/s \(rate 10/1s\): .*503 Busy`,
		"!(?s)503 Busy.*503 Busy", `Worker/rated RatedProcess \S+ 1\ds 7 queue throttled, next run in \d\ds, 0.08 runs/s \(rate 5/1m\)`,
		`Worker/full Limited \S+ 1h 3 queue paused, full`, `Worker/full Limited .* 1 cannot be delivered: .*max_length of 3`)
	c.want(0, "waiting --longer-than 1m", "!rated")
	c.want(0, "queues", `(?s)Worker/full .*Worker/failing .*Worker/rated `)
	c.want(0, "queues -L 1", "Worker/full", "!Worker/failing", "These are 1 of 3 queues", `Worker RatedProcess running 1 7 `)
	c.want(0, "processes Worker/rated", "waits, because its queue is throttled", "!running")
	c.want(0, "processes Worker/failing", "failed attempt, next in 59m")
	c.want(0, "queues pause Worker/failing StrictProcess --yes")
	c.want(0, "processes Worker/failing", "waits, because its queue is paused, after 1 failed attempt", "!running")
}

// countless is a cluster with more blocked queues than a list has. They hide the paused ones.
type countless struct{ adminfake.Queues }

func (countless) ListQueues(context.Context, *adminv1.ListQueuesRequest) (*adminv1.ListQueuesResponse, error) {
	const blocked, paused = adminv1.QueueStatus_QUEUE_STATUS_BLOCKED, adminv1.QueueStatus_QUEUE_STATUS_PAUSED
	reply := &adminv1.ListQueuesResponse{Totals: []*adminv1.QueueTotal{
		{Kind: adminfake.Account, Method: "Notify", Status: blocked, Queues: 5000, Length: 10000},
		{Kind: adminfake.Account, Method: "Bill", Status: paused, Queues: 7, Length: 70, Age: durationpb.New(time.Hour)}}}
	for i := range 1000 {
		reply.Queues = append(reply.Queues, &adminv1.Queue{Kind: adminfake.Account, Key: fmt.Sprint("acc-", i), Method: "Notify", Status: blocked,
			Length: 2, FailingElement: 1, Attempts: 1, Error: []string{"no such host", "gone"}[min(i, 1)]})
	}
	return reply, nil
}

func TestCountlessQueues(t *testing.T) {
	start(t, countless{adminfake.Queues{Service: adminfake.New()}})
	c := queueCluster{t: t}
	c.want(0, "waiting", `acc-0 Notify - - 2 queue blocked .*no such host`, `acc-1 Notify and 998 more - - 1998 999 queues, .*gone`,
		`Account Notify - - 8000 4000 more queues are blocked`, `Account Bill - 1h 70 7 queues are paused.*cajun queues bank.v1.Account --method Bill`)
	var r struct{ Findings []struct{ Type string } }
	if _, stdout, _ := cajun(t, "waiting -o json"); json.Unmarshal([]byte(stdout), &r) != nil || len(r.Findings) < 1002 {
		t.Errorf("JSON has %d findings", len(r.Findings))
	}
}
