package messages

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/queues/v1/queuesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
)

// The tests of this file let one actor do several sorts of work. The number of a job says how many milliseconds its handler takes.
const (
	slowRun = time.Second
	slowJob = int64(slowRun / time.Millisecond)
	// probe is the quick job whose delay a test measures.
	probe = 0
)

// desk is an actor with a method for each sort of work. All of them run desks.work.
type desk struct{ *cajun.Self }

// desks is a cluster whose actor "w" has all sorts of work. All actors share one shard, where a mailbox knows least about senders.
type desks struct {
	*harness.World
	kind                 *cajun.Kind
	call, relay          *cajun.Method[*queuesv1.Job, *queuesv1.Done]
	message, job, flow   *cajun.OneWay[*queuesv1.Job]
	jobFlow, hint        *cajun.OneWay[*queuesv1.Job]
	scripts              harness.Scripts[func(context.Context, cajun.Caller) error]
	slowRuns, probes, id atomic.Int64
	// isOver makes the remaining work quick.
	isOver  atomic.Bool
	callers sync.WaitGroup
}

func withDesks(t *testing.T, test func(d *desks), opts ...cajun.Option) {
	harness.FakeTime(t, func(t *testing.T) {
		d := &desks{kind: &cajun.Kind{Name: "queues.v1.Desk", Delivery: guarantee.ExactlyOnce, Shards: 1}}
		d.World = harness.Start(t, 1, d.host(), cajun.Options(opts...))
		defer d.callers.Wait()
		defer d.isOver.Store(true)
		test(d)
	})
}

func (d *desks) host() cajun.Option {
	d.call = cajun.NewMethod[*queuesv1.Job, *queuesv1.Done](d.kind, "Call", cajun.MethodOptions{})
	d.relay = cajun.NewMethod[*queuesv1.Job, *queuesv1.Done](d.kind, "Relay", cajun.MethodOptions{})
	d.message = cajun.NewOneWay[*queuesv1.Job](d.kind, "Message", cajun.MethodOptions{})
	d.hint = cajun.NewOneWay[*queuesv1.Job](d.kind, "Hint", cajun.MethodOptions{Delivery: guarantee.AtMostOnce})
	d.job = cajun.NewOneWay[*queuesv1.Job](d.kind, "Job", cajun.MethodOptions{Queue: new(cajun.QueueOptions)})
	d.flow = cajun.NewOneWay[*queuesv1.Job](d.kind, "Flow", cajun.MethodOptions{})
	d.jobFlow = cajun.NewOneWay[*queuesv1.Job](d.kind, "JobFlow", cajun.MethodOptions{Queue: &cajun.QueueOptions{AtOnce: 100}})

	handle := func(_ desk, ctx context.Context, j *queuesv1.Job) error { return d.work(ctx, j) }
	flow := func(p *cajun.Process[desk], j *queuesv1.Job) error {
		return p.Turn("work", func(ctx context.Context, _ desk) error { return d.work(ctx, j) })
	}
	newDesk := func(self *cajun.Self, _ *queuesv1.Done) (desk, error) { return desk{self}, nil }
	return cajun.HostWithState(d.kind, newDesk,
		cajun.Handle(d.call, func(_ desk, ctx context.Context, j *queuesv1.Job) (*queuesv1.Done, error) {
			return new(queuesv1.Done), d.work(ctx, j)
		}),
		cajun.Handle(d.relay, func(a desk, ctx context.Context, j *queuesv1.Job) (*queuesv1.Done, error) {
			return new(queuesv1.Done), d.scripts.Get(j.GetNumber())(ctx, a.Self)
		}),
		cajun.HandleOneWay(d.message, handle), cajun.HandleOneWay(d.hint, handle), cajun.HandleOneWay(d.job, handle),
		cajun.HandleProcess(d.flow, flow), cajun.HandleProcess(d.jobFlow, flow))
}

func (d *desks) work(ctx context.Context, j *queuesv1.Job) error {
	switch {
	case j.GetNumber() == probe:
		d.probes.Add(1)
	case !d.isOver.Load():
		select {
		case <-time.After(time.Duration(j.GetNumber()) * time.Millisecond):
		case <-ctx.Done():
			return ctx.Err()
		}
		d.slowRuns.Add(j.GetNumber() / slowJob)
	}
	return nil
}

func (d *desks) pid(from cajun.Caller) cajun.Pid { return cajun.NewPid(from, d.kind, "w") }

// in runs code in a handler of an actor.
func (d *desks) in(ctx context.Context, key string, code func(context.Context, cajun.Caller) error) error {
	_, err := d.relay.Call(ctx, cajun.NewPid(d.Node(0), d.kind, key), job(d.scripts.Add(code)))
	return err
}

func (d *desks) newName() string { return fmt.Sprint("n", d.id.Add(1)) }

// giveWork gives the actor "w" one piece of work of some sort.
type giveWork func(d *desks, ctx context.Context, from cajun.Caller, j *queuesv1.Job) error

func giveCall(d *desks, ctx context.Context, from cajun.Caller, j *queuesv1.Job) error {
	_, err := d.call.Call(ctx, d.pid(from), j)
	return err
}

func giveMessage(d *desks, ctx context.Context, from cajun.Caller, j *queuesv1.Job) error {
	return d.message.Send(ctx, d.pid(from), j)
}

func giveJob(d *desks, ctx context.Context, from cajun.Caller, j *queuesv1.Job) error {
	return d.job.Send(ctx, d.pid(from), j)
}

func giveHint(d *desks, ctx context.Context, from cajun.Caller, j *queuesv1.Job) error {
	return d.hint.Send(ctx, d.pid(from), j)
}

func giveTimer(d *desks, ctx context.Context, from cajun.Caller, j *queuesv1.Job) error {
	to := queues.Sender{Method: d.message, Pid: d.pid(from)}
	return cajun.Schedule(ctx, to.Send, j, cajun.Timer{Name: d.newName(), After: time.Millisecond})
}

// byActor lets a new actor give the work.
func byActor(give giveWork) giveWork {
	return func(d *desks, ctx context.Context, _ cajun.Caller, j *queuesv1.Job) error {
		return d.in(ctx, d.newName(), func(ctx context.Context, self cajun.Caller) error { return give(d, ctx, self, j) })
	}
}

// sortOfWork is a way to give an actor work. Work of one line waits in order of arrival, unless the line is empty.
type sortOfWork struct {
	name, line string
	give       giveWork
}

func sortsOfWork() []sortOfWork {
	return []sortOfWork{
		{"calls", "calls", giveCall},
		{"calls of actors", "calls", byActor(giveCall)},
		{"one-way calls", "calls", giveHint},
		{"messages", "inbox", giveMessage},
		{"messages with calls behind them", "inbox", func(d *desks, ctx context.Context, from cajun.Caller, j *queuesv1.Job) error {
			if err := giveMessage(d, ctx, from, j); err != nil {
				return err
			}
			return giveCall(d, ctx, from, job(1))
		}},
		{"messages of actors", "outboxes", byActor(giveMessage)},
		{"timers", "timers", giveTimer},
		{"jobs", "queue", giveJob},
		{"jobs of actors", "queue", byActor(giveJob)},
		{"workflows", "workflows", func(d *desks, ctx context.Context, from cajun.Caller, j *queuesv1.Job) error {
			return d.flow.Send(ctx, d.pid(from), j)
		}},
		{"workflows in a queue", "workflows", func(d *desks, ctx context.Context, from cajun.Caller, j *queuesv1.Job) error {
			return d.jobFlow.Send(ctx, d.pid(from), j)
		}},
	}
}

// giveMany gives the actor some pieces of work at once. Their callers wait as long as it takes.
func (d *desks) giveMany(give giveWork, from cajun.Caller, count int, number int64) {
	for range count {
		d.callers.Go(func() {
			ctx, cancel := context.WithTimeout(d.Context(), 5*time.Minute)
			defer cancel()
			if err := give(d, ctx, from, job(number)); err != nil && !d.isOver.Load() {
				d.Error(err)
			}
		})
	}
}

// wantProbes waits until so many quick jobs have run, for at most the time of some slow ones.
func (d *desks) wantProbes(count int64, slowRuns int) {
	d.Helper()
	began := time.Now()
	harness.Until(d, time.Duration(slowRuns)*slowRun, "the quick work has run", func() bool { return d.probes.Load() >= count })
	d.Log("it has taken", time.Since(began))
}

// TestEachSortGetsItsTurn gives an actor a backlog of 40 slow runs, and then 20 quick pieces of another sort from another sender. They wait for
// one run until they are stored, and for one at each further stage. A workflow has the most stages: its start, its first entry, and its Turn.
func TestEachSortGetsItsTurn(t *testing.T) {
	const backlog, probes, stages = 40, 20, 3
	for _, busy := range sortsOfWork() {
		for _, other := range sortsOfWork() {
			if busy.line == other.line {
				continue
			}
			t.Run(other.name+" beside "+busy.name, func(t *testing.T) {
				withDesks(t, func(d *desks) {
					d.giveMany(busy.give, d.Node(0), backlog, slowJob)
					harness.Pass(5*slowRun + slowRun/2)

					count := probes
					if other.name == "workflows" { // they run one after the other
						count = 1
					}
					mostRuns := 1 + stages
					if busy.name == "messages with calls behind them" && other.line == "workflows" {
						mostRuns += stages // these run in two shares, that of stored work and that of the calls
					}
					before := d.slowRuns.Load()
					d.giveMany(other.give, d.Client(), count, probe)
					d.wantProbes(int64(count), mostRuns)
					if before == 0 || d.slowRuns.Load() > backlog/2 {
						d.Errorf("%d and then %d slow runs have ended, so there was no backlog", before, d.slowRuns.Load())
					}
				})
			})
		}
	}
}

// TestStoringWaitsForOneHandler has as many senders as one node can have. They get their answers right after the handler that runs.
func TestStoringWaitsForOneHandler(t *testing.T) {
	stores := map[string]giveWork{"jobs": giveJob, "messages": giveMessage, "timers": giveTimer}
	backlogs := map[string]giveWork{"calls": giveCall, "jobs": giveJob, "messages": giveMessage}
	limits := map[string]cajun.Option{"": cajun.Options(), " with one slot": cajun.WithMaxRunning(1)}
	for stored, store := range stores {
		for busy, give := range backlogs {
			for limited, limit := range limits {
				t.Run(stored+" beside "+busy+limited, func(t *testing.T) {
					withDesks(t, func(d *desks) {
						client := d.Client()
						d.giveMany(give, d.Node(0), 100, slowJob)
						harness.Pass(20*slowRun + slowRun/10)

						ctx, cancel := context.WithTimeout(d.Context(), slowRun+slowRun/10)
						defer cancel()
						errs := make([]error, guarantee.MaxOutstanding)
						var senders sync.WaitGroup
						for i := range errs {
							senders.Go(func() { errs[i] = store(d, ctx, client, job(slowJob)) })
						}
						senders.Wait()
						d.Must(errors.Join(errs...))
					}, limit)
				})
			}
		}
	}
}

// TestStoringNeedsNoSlotOfHandlers adds a job to an idle actor, while the job of another actor has the only slot of the method.
func TestStoringNeedsNoSlotOfHandlers(t *testing.T) {
	withDesks(t, func(d *desks) {
		d.Must(d.job.Send(d.Context(), cajun.NewPid(d.Node(0), d.kind, "other"), job(10*slowJob)))
		harness.Pass(slowRun)

		ctx, cancel := context.WithTimeout(d.Context(), slowRun)
		defer cancel()
		d.Must(giveJob(d, ctx, d.Node(0), job(probe)))
	}, cajun.WithMaxRunning(1))
}

// TestCallsFollowOwnBacklog checks that taking turns keeps the order of each sender, however long its calls wait.
func TestCallsFollowOwnBacklog(t *testing.T) {
	const backlog = 10
	firsts := map[string]giveWork{"messages": giveMessage, "one-way calls": giveHint}
	followers := map[string]giveWork{"call": giveCall, "one-way call": giveHint, "message": giveMessage, "job": giveJob}
	for first, send := range firsts {
		for second, follow := range followers {
			if first == "messages" && second == "job" { // it enters its queue at once
				continue
			}
			t.Run(second+" after "+first, func(t *testing.T) {
				withDesks(t, func(d *desks) {
					client := d.Client()
					d.giveMany(giveCall, d.Node(0), 1, slowJob)
					harness.Pass(slowRun / 2)
					d.giveMany(send, client, backlog, slowJob)
					harness.Pass(slowRun / 4)
					if first == "messages" {
						harness.Pass(slowRun / 2) // they are stored after the call
					}

					d.giveMany(follow, client, 1, probe)
					d.wantProbes(1, 2*backlog)
					if ended := d.slowRuns.Load(); ended != backlog+1 {
						d.Errorf("it has run after %d handlers, want %d", ended, backlog+1)
					}
				})
			})
		}
	}
}

// TestOwnMessagesDelayNoOtherSender has a backlog of messages that the actor has sent to itself.
func TestOwnMessagesDelayNoOtherSender(t *testing.T) {
	for name, give := range map[string]giveWork{"call": giveCall, "call of an actor": byActor(giveCall), "message": byActor(giveMessage)} {
		t.Run(name, func(t *testing.T) {
			withDesks(t, func(d *desks) {
				d.Must(d.in(d.Context(), "w", func(ctx context.Context, self cajun.Caller) (err error) {
					for range 30 {
						err = errors.Join(err, giveMessage(d, ctx, self, job(slowJob)))
					}
					return err
				}))
				harness.Pass(2*slowRun + slowRun/2)

				d.giveMany(give, d.Node(0), 1, probe)
				d.wantProbes(1, 2)
			})
		})
	}
}

// TestCallOfActorFollowsItsAcceptedBroadcasts has broadcasts that wait in the inbox, because the first one has failed once.
func TestCallOfActorFollowsItsAcceptedBroadcasts(t *testing.T) {
	withWorkers(t, func(w workers) {
		var hasFailed atomic.Bool
		w.Change(func(c *queues.Code) {
			c.Job = func(context.Context, queues.Run) error {
				if !hasFailed.Swap(true) {
					return cajun.RetryIn(errors.New("planned"), slowRun)
				}
				<-time.After(slowRun)
				return nil
			}
		})
		w.Must(w.handle("sender", func(ctx context.Context, _ *queues.Worker) (err error) {
			for _, n := range span(1, 6) {
				err = errors.Join(err, cajun.SendAll(ctx, queuesv1cajun.WorkerPid.Plain, job(n), cajun.Keys{"w"}))
			}
			return err
		}))
		harness.Until(w, time.Minute, "the second broadcast runs", func() bool { return len(w.Runs("Plain")) >= 3 })

		w.Must(w.handle("sender", func(ctx context.Context, a *queues.Worker) error {
			done, err := queuesv1cajun.NewWorkerPid(a.Self, "w").Get(ctx, new(emptypb.Empty))
			if got := done.GetNumbers(); !slices.Equal(got, span(1, 6)) {
				w.Errorf("the call has run after the broadcasts %v", got)
			}
			return err
		}))
	})
}
