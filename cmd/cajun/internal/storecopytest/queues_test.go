//go:build slow

package storecopytest

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"strings"
	"testing"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/cmd/cajun/internal/command"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/queues/v1/queuesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// TestQueues copies a paused queue with a backlog, and works it off from the copy. With a home, its actor changes its shard.
func TestQueues(t *testing.T) {
	const name, length = "queues.v1.Tenant", 200
	for _, home := range []string{"", "tenant"} {
		t.Run("home="+home, func(t *testing.T) {
			if home == "" {
				thorough.Only(t, "a database takes long")
			}
			from, to := databases(t)
			b := &billing{T: t}
			p := new(queues.Program)
			start := func(url, home string) func(context.Context, *queuesv1.Job) error {
				kind := &cajun.Kind{Name: name, Home: home, Shards: 4, Delivery: guarantee.ExactlyOnce}
				strict := cajun.NewOneWay[*queuesv1.Job](kind, "Strict", cajun.MethodOptions{Queue: &cajun.QueueOptions{StrictOrder: true}})
				b.start(cajunpg.With(url), cajun.WithLogger(slog.New(slog.DiscardHandler)), p.Host(),
					cajun.HostWithState(kind, p.NewWorker, cajun.HandleOneWay(strict, (*queues.Worker).Strict)))
				return queues.Sender{Method: strict, Pid: cajun.NewPid(b.node, kind, mover())}.Send
			}
			run := func(line string) string {
				var out strings.Builder
				if code := command.Run(t.Context(), strings.Fields(line), &out, &out); code != 0 {
					t.Fatalf("%s: exit code %d\n%s", line, code, &out)
				}
				return out.String()
			}
			send := start(from, "")
			b.check(cajun.QueueOf(send).Pause(t.Context()))
			b.check(send(t.Context(), &queuesv1.Job{Number: -1}))
			b.check(cajun.QueueOf(send).Clear(t.Context()))
			var want []int64
			for n := range int64(length) {
				b.check(send(t.Context(), &queuesv1.Job{Number: n}))
				want = append(want, n)
			}
			b.stop()

			line := "state copy --yes --from " + from + " --to " + to
			if home != "" {
				line += " --home " + name + "=" + home
			}
			if copied, checked := run(line), run("state check "+to); !strings.Contains(copied, checked[strings.LastIndex(checked, "hash"):]) {
				t.Errorf("the copy reports %s, and the check %s", copied, checked)
			}

			send = start(to, home)
			b.check(send(t.Context(), &queuesv1.Job{Number: length}))
			if s, err := cajun.QueueOf(send).Status(t.Context()); err != nil || !s.Paused || s.Length != length+1 {
				t.Fatalf("the queue in the copy is %+v: %v", s, err)
			}
			b.checkTablesBesideBacklog(to)
			b.check(cajun.QueueOf(send).Resume(t.Context()))
			pgtest.Until(t, "the queue is empty", func() bool {
				s, err := cajun.QueueOf(send).Status(t.Context())
				return err == nil && s.Length == 0
			})
			var got []int64
			for _, r := range p.Runs("Strict") {
				got = append(got, r.Number)
			}
			if !slices.Equal(got, append(want, length)) {
				t.Errorf("the jobs have run in the order %v", got)
			}
			b.stop()
		})
	}
}

// checkTablesBesideBacklog reads the state of an actor with a backlog from its view, and as CSV.
func (b *billing) checkTablesBesideBacklog(url string) {
	ctx := b.Context()
	worker := queuesv1cajun.NewWorkerPid(b.node, "w")
	b.check(errors.Join(cajun.QueueOf(worker.Rated).Pause(ctx), worker.Plain(ctx, &queuesv1.Job{Number: 7})))
	for range 100 {
		b.check(worker.Rated(ctx, new(queuesv1.Job)))
	}
	sql := pgtest.Connect(b.T, url)
	pgtest.Until(b, "the view has the state", func() bool {
		return sql.Number("select count(*) from pg_views where schemaname = 'actors' and viewname = 'worker'") == 1 &&
			sql.Number("select count(*) from actors.worker where numbers::text like '%7%'") == 1
	})
	admin := extend.Engine(b.node).Admin()
	table, err := admin.ReadTable(ctx, &adminv1.ReadTableRequest{Kind: queuesv1cajun.WorkerKind, Csv: true})
	b.check(err)
	if table.GetTotal() != 1 || !strings.Contains(table.GetCsv(), "7") {
		b.Errorf("the table is %v", table)
	}
	actor, err := admin.GetActor(ctx, &adminv1.GetActorRequest{Kind: queuesv1cajun.WorkerKind, Key: "w"})
	b.check(err)
	if len(actor.GetCollections()) > 0 {
		b.Errorf("the actor has the collections %v", actor.GetCollections())
	}
}
